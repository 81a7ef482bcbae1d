/** The stage `flux`: waits until Flux has applied the repository. It changes nothing. */
import { waitWhile } from "../../execution/poll.ts";
import type { Stage, StageContext, StageSource } from "../stage.ts";
import { findAppsLayout } from "./find-layout.ts";
import { conditionOf, type LiveObject, listLive, type ObjectReader } from "./live-objects.ts";
import { timeoutOf } from "./plan-helmfiles.ts";
import { readReleases } from "./read-releases.ts";

const done = "Flux has applied the repository";
const kustomizations = { apiVersion: "kustomize.toolkit.fluxcd.io/v1", kind: "Kustomization" };

/**
 * The reasons for which Flux couldn't apply a Kustomization, as opposed to waiting for its apps or dependencies.
 * See https://fluxcd.io/flux/components/kustomize/kustomizations/#failed-kustomization.
 */
const failureReasons = ["ArtifactFailed", "BuildFailed", "ReconciliationFailed"];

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
      const problem = (await findProblem(view)) ?? (await findUnapplied(view, { isPublished: true }));
      return problem === undefined ? done : undefined;
    },
    async run(context) {
      await waitWhile(() => findProblem(context), context, Infinity, context.detail);

      // A failed app doesn't fail the stage, because it may only lack a CRD or a Secret that another app will create.
      const seconds = cluster.operations.stabilizationSeconds;
      const problem = await waitWhile(() => findUnapplied(context, context), context, seconds, context.detail);
      return problem === undefined ? done : `Flux is running, but ${problem}`;
    },
  };
}

/** Lists the top-level Kustomizations. Their children aren't awaited, because restoring app data can take hours. */
async function listRoots(reader: ObjectReader): Promise<readonly LiveObject[]> {
  const all = await listLive(kustomizations, reader);
  return all.filter(({ metadata: { name, labels } }) => {
    const parent = labels["kustomize.toolkit.fluxcd.io/name"];
    return parent === undefined || parent === name;
  });
}

async function findProblem(reader: ObjectReader): Promise<string | undefined> {
  const roots = await listRoots(reader);
  if (roots.length === 0) return "Flux has no Kustomization yet";

  for (const root of roots) {
    const problem = whyNotReady(root);
    if (problem === undefined) continue;

    // Prefer the source's error, which shows the cause, such as a wrong deploy key.
    const [source] = await listSource(root, reader);
    return (source && whyNotReady(source)) ?? problem;
  }
  return undefined;
}

/**
 * Describes a Kustomization that Flux has failed to apply, or else one that has no result yet.
 * A public report omits Flux's message, which can quote a value that Flux has substituted from a Secret.
 */
async function findUnapplied(reader: ObjectReader, { isPublished }: Pick<StageContext, "isPublished">) {
  const active = (await listLive(kustomizations, reader)).filter(({ spec }) => !Object(spec).suspend);
  const reasonOf = (object: LiveObject) => conditionOf(object, "Ready")?.reason ?? "Progressing";
  const isNew = (object: LiveObject) =>
    (conditionOf(object, "Ready")?.status ?? "Unknown") === "Unknown" && !object.status["lastAppliedRevision"];

  const unapplied = active.find((object) => failureReasons.includes(reasonOf(object))) ?? active.find(isNew);
  if (unapplied === undefined) return undefined;
  return isPublished
    ? `Kustomization ${unapplied.metadata.name} isn't ready: ${reasonOf(unapplied)}`
    : whyNotReady(unapplied);
}

function listSource({ spec, metadata }: LiveObject, reader: ObjectReader) {
  const { kind, name, namespace = metadata.namespace } = Object(Object(spec).sourceRef);
  return listLive({ apiVersion: "source.toolkit.fluxcd.io/v1", kind, name, namespace }, reader);
}

function whyNotReady(object: LiveObject): string | undefined {
  const { status, message = "it has no status yet" } = conditionOf(object, "Ready") ?? {};
  return status === "True" ? undefined : `${object["kind"]} ${object.metadata.name} isn't ready: ${message}`;
}
