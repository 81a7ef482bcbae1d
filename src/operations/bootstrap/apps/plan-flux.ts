/** The stage `flux`: waits until Flux has applied the repository. It changes nothing. */
import { waitWhile } from "../../execution/poll.ts";
import type { Stage, StageSource } from "../stage.ts";
import { findAppsLayout } from "./find-layout.ts";
import { conditionOf, type LiveObject, listLive, type ObjectReader } from "./live-objects.ts";
import { timeoutOf } from "./plan-helmfiles.ts";
import { readReleases } from "./read-releases.ts";

const done = "Flux has applied the repository";

/** Plans the stage `flux`. It is done when the root Kustomizations are ready, or if the cluster doesn't use Flux. */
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
      return (await findProblem(view)) === undefined ? done : undefined;
    },
    async run(context) {
      await waitWhile(() => findProblem(context), context, Infinity, context.detail);
      return done;
    },
  };
}

/** Lists the top-level Kustomizations. Their children aren't awaited, because restoring app data can take hours. */
async function listRoots(reader: ObjectReader): Promise<readonly LiveObject[]> {
  const all = await listLive({ apiVersion: "kustomize.toolkit.fluxcd.io/v1", kind: "Kustomization" }, reader);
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

function listSource({ spec, metadata }: LiveObject, reader: ObjectReader) {
  const { kind, name, namespace = metadata.namespace } = Object(Object(spec).sourceRef);
  return listLive({ apiVersion: "source.toolkit.fluxcd.io/v1", kind, name, namespace }, reader);
}

function whyNotReady(object: LiveObject): string | undefined {
  const { status, message = "it has no status yet" } = conditionOf(object, "Ready") ?? {};
  return status === "True" ? undefined : `${object["kind"]} ${object.metadata.name} isn't ready: ${message}`;
}
