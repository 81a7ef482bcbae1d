/** The stage `flux`: waits until Flux has applied the repository. It changes nothing. */
import { waitWhile } from "../../execution/poll.ts";
import type { Stage, StageSource } from "../stage.ts";
import { findAppsLayout } from "./find-layout.ts";
import { conditionOf, isManagedByFlux, type LiveObject, listLive, type ObjectReader } from "./live-objects.ts";
import { timeoutOf } from "./plan-helmfiles.ts";
import { readReleases } from "./read-releases.ts";

const done = "Flux has applied the repository";
const parentLabel = "kustomize.toolkit.fluxcd.io/name";
const kustomizations = { apiVersion: "kustomize.toolkit.fluxcd.io/v1", kind: "Kustomization" };

/**
 * The reasons of a Kustomization that is waiting for its apps or its dependencies. Any other reason is a failure.
 * See https://fluxcd.io/flux/components/kustomize/kustomizations/#failed-kustomization.
 */
const waitingReasons = ["DependencyNotReady", "HealthCheckFailed"];
/** The longest wait for the first results of the Kustomizations below the roots. */
const maxSettleSeconds = 30;

/** Plans the stage `flux`. It waits for the root Kustomizations, and reports others that Flux hasn't applied. */
export async function planFlux({ cluster, context: { files } }: StageSource): Promise<Stage> {
  const releases = await readReleases((await findAppsLayout(cluster, files)).apps, files);
  const installsFlux = releases.some(({ name }) => /\bflux(2|cd)?\b/.test(name));

  return {
    summary: installsFlux ? "wait until Flux has applied the repository" : "wait for Flux, if the cluster has it",
    digestText: String(installsFlux),
    timeoutSeconds: timeoutOf(cluster) ?? 600,
    async whyDone(view) {
      if (!installsFlux && (await listRoots(view)).length === 0)
        return "Flux isn't installed, and no release installs it";
      const problem = (await findProblem(view)) ?? (await findUnapplied(view));
      return problem === undefined ? done : undefined;
    },
    async run(context) {
      await waitWhile(() => findProblem(context), context, Infinity, context.detail);

      // A failed app doesn't fail the stage, because it may only lack a CRD or a Secret that another app will create.
      const seconds = Math.min(cluster.operations.stabilizationSeconds, maxSettleSeconds);
      const problem = await waitWhile(() => findUnapplied(context), context, seconds, context.detail);
      return problem === undefined ? done : `Flux is running, but ${problem}`;
    },
  };
}

/** Lists the top-level Kustomizations. Their children aren't awaited, because restoring app data can take hours. */
async function listRoots(reader: ObjectReader): Promise<readonly LiveObject[]> {
  const all = await listLive(kustomizations, reader);
  return all.filter(({ metadata: { name, labels } }) => {
    const parent = labels[parentLabel];
    return parent === undefined || parent === name;
  });
}

async function findProblem(reader: ObjectReader): Promise<string | undefined> {
  const roots = await listRoots(reader);
  if (roots.length === 0) return "Flux has no Kustomization yet";

  for (const root of roots) {
    if (isReady(root)) continue;

    // Prefer the source's error, which shows the cause, such as a wrong deploy key.
    const [source] = await listSource(root, reader);
    return whyNotReady(source && !isReady(source) ? source : root, reader);
  }
  return undefined;
}

/** Describes a Kustomization that Flux has failed to apply, or else one that has no result yet. */
async function findUnapplied(reader: ObjectReader): Promise<string | undefined> {
  const active = (await listLive(kustomizations, reader)).filter(({ spec }) => !Object(spec).suspend);
  const unapplied = active.find(hasFailed) ?? active.find(hasNoResult);
  return unapplied && whyNotReady(unapplied, reader);
}

function isReady(object: LiveObject): boolean {
  return conditionOf(object, "Ready")?.status === "True";
}

function hasFailed(kustomization: LiveObject): boolean {
  const { status, reason } = conditionOf(kustomization, "Ready") ?? {};
  return status === "False" && reason !== undefined && !waitingReasons.includes(reason);
}

function hasNoResult(kustomization: LiveObject): boolean {
  const { status = "Unknown", reason } = conditionOf(kustomization, "Ready") ?? {};
  return (status === "Unknown" || reason === "DependencyNotReady") && !kustomization.status["lastAppliedRevision"];
}

function listSource({ spec, metadata }: LiveObject, reader: ObjectReader) {
  const { kind, name, namespace = metadata.namespace } = Object(Object(spec).sourceRef);
  return listLive({ apiVersion: "source.toolkit.fluxcd.io/v1", kind, name, namespace }, reader);
}

/**
 * Quotes Flux's message about an object that isn't ready, redacted like the log of a Job.
 *
 * If Flux may have substituted or decrypted a secret for the object, only the reason is shown. Such a secret is in no
 * machine config, so it can't be redacted.
 */
async function whyNotReady(object: LiveObject, reader: ObjectReader): Promise<string> {
  const { reason, message } = conditionOf(object, "Ready") ?? {};
  const title = `${object["kind"]} ${object.metadata.name} isn't ready`;

  if (message === undefined) return `${title}: ${reason ?? "it has no status yet"}`;

  // A secret can pass through a chain of owners, so every Kustomization counts for an object that Flux manages.
  const sources = isManagedByFlux(object) ? await listLive(kustomizations, reader) : [object];
  // Only a running stage can redact the message. `whyDone` doesn't show the result.
  if (sources.some(usesSecrets) || !("ports" in reader))
    return `${title}: ${reason ?? "no reason"} (see \`${describeCommand(object)}\`)`;

  const text = await reader.ports.redactJobText(message.split("\n"), reader);
  if (text.kind === "redacted") return `${title}: ${text.lines.join("\n")}`;
  return `${title} (Flux's message isn't shown, because ${text.node} is unreachable and its secrets are unknown)`;
}

function usesSecrets({ spec }: LiveObject): boolean {
  const { postBuild, decryption } = Object(spec);
  return Boolean(postBuild || decryption);
}

function describeCommand({ kind, metadata: { name, namespace } }: LiveObject): string {
  return `kubectl -n ${namespace} describe ${String(kind).toLowerCase()} ${name}`;
}
