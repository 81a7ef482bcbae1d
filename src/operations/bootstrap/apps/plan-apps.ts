/** The stage `apps`: installs the missing releases with `helmfile sync`, one at a time. It upgrades nothing. */
import type { Cluster } from "../../../desired/cluster/cluster.ts";
import { UserError } from "../../../shared/errors.ts";
import { plural } from "../../../shared/plain-text.ts";
import { retryOutage } from "../../execution/poll.ts";
import type { Stage, StageContext, StageSource } from "../stage.ts";
import { listLive, type ObjectReader, underLock } from "./live-objects.ts";
import { type HelmfilePlan, planHelmfiles, timeoutOf } from "./plan-helmfiles.ts";
import { type Release, releaseId } from "./read-releases.ts";
import { readNotes, writeNotes } from "./stage-notes.ts";

/** Plans the stage `apps`. It is done when all releases are installed. */
export async function planApps(source: StageSource): Promise<Stage> {
  const plan = await planHelmfiles("apps", source);
  const { directory, helmfiles, releases, digestText, findings } = plan;
  const releaseCount = plural(releases.length, "release");
  const ids = releases.map(({ id }) => id);

  return {
    summary: `install ${releaseCount} from ${helmfiles.join(", ")}`,
    graph: releases.map(({ id, needs }) => ({
      name: id,
      needs: ids.filter((other) => needs.some((need) => need.id === other)),
    })),
    digestText,
    findings,
    timeoutSeconds: timeoutOf(source.cluster) ?? 1800,
    async whyDone(view) {
      for (const release of releases) {
        const { isDone } = await readInstallStatus(release, source.cluster, view);
        if (!isDone) return undefined;
      }
      return releases.length === 0 ? `no helmfile for apps in ${directory}` : `${releaseCount} already installed`;
    },
    async run(context) {
      let installed = 0;
      for (const release of await listEnabled(plan, context)) {
        if (await retryOutage(() => install(release, plan, context), context)) installed += 1;
      }
      return `${installed} of ${releaseCount} installed`;
    },
  };
}

/**
 * Asks helmfile which of the planned releases are enabled.
 *
 * Templates and conditions can disable a release. They must not add one that the approver didn't see.
 */
async function listEnabled({ helmfiles, releases, callFor }: HelmfilePlan, context: StageContext) {
  const helmfile = await context.ports.openHelmfile();
  const enabled: string[] = [];
  for (const file of helmfiles) enabled.push(...(await helmfile.list(await callFor(file, context))).map(releaseId));

  const unplanned = enabled.find((id) => !releases.some((release) => release.id === id));
  if (unplanned === undefined) return releases.filter(({ id }) => enabled.includes(id));
  throw new UserError(`No release was installed: helmfile lists ${unplanned}, which isn't in the plan`, {
    code: "helmfile_invalid",
    hint: "Write each release with its name and namespace directly in the helmfile.",
  });
}

/** Installs one release. Returns false if there was nothing to do. */
async function install(release: Release, { callFor }: HelmfilePlan, context: StageContext): Promise<boolean> {
  const onLine = (line: string) => context.detail(`${release.name}: ${line}`);
  const { isDone, isInterrupted, pending } = await readInstallStatus(release, context.cluster, context);
  onLine(isDone ? "already installed" : "installing");
  if (isDone) return false;

  if (pending && !isInterrupted) throw pendingInstallError(release, pending.name);
  // A killed Helm leaves a pending revision that blocks retries. Once it is deleted, Helm adopts the objects.
  if (pending) await underLock(() => context.ports.kubernetesControl.removeObject(pending, context), context);

  // Record the start first: after an interruption, only this note shows that a pending revision is ours to delete.
  await writeNotes({ [noteKey(release)]: "started" }, context);
  const helmfile = await context.ports.openHelmfile();
  await helmfile.sync(release, { ...(await callFor(release.file, context)), onLine });
  await writeNotes({ [noteKey(release)]: "finished" }, context);
  return true;
}

/**
 * Reads a release's install status from Helm's revision Secrets and from our stage notes.
 *
 * The notes are needed because Helm reports `deployed` before helmfile has run the release's hooks.
 */
async function readInstallStatus(release: Release, cluster: Cluster, reader: ObjectReader) {
  const secrets = { kind: "Secret", namespace: namespaceOf(release) };
  const revisions = await listLive({ ...secrets, apiVersion: "v1", labels: `owner=helm,name=${release.name}` }, reader);
  const revisionWith = (status: string) =>
    revisions.find(({ metadata }) => metadata.labels["status"]?.startsWith(status));
  const isInterrupted = (await readNotes(cluster, reader))[noteKey(release)] === "started";
  const pending = revisionWith("pending"); // Such as `pending-install` or `pending-upgrade`.

  return {
    isDone: revisionWith("deployed") !== undefined && !isInterrupted,
    isInterrupted,
    pending: pending && { ...secrets, group: "", name: pending.metadata.name },
  };
}

const namespaceOf = ({ namespace }: Release) => namespace || "default";
const noteKey = (release: Release) => `release.${namespaceOf(release)}.${release.name}`;

/** Creates the error for another client's pending install. The hint avoids `helm uninstall`, which deletes volumes. */
function pendingInstallError(release: Release, secret: string): UserError {
  return new UserError(`Cannot install ${release.name}: another Helm client has started to install it`, {
    code: "helmfile_failed",
    hint: `Wait for it to finish. If it was interrupted, run \`kubectl -n ${namespaceOf(release)} delete secret ${secret}\`.`,
  });
}
