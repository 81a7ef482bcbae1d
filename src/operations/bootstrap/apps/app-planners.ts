/** The bootstrap stages that deploy into a running Kubernetes cluster, from `namespaces` to `flux`. */

import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import { openRenderContext } from "../../../desired/config/open-render-context.ts";
import { storesAt } from "../../../desired/secrets/secret-store.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { Stage, StageSource } from "../stage.ts";
import { findLeftovers } from "./find-leftovers.ts";
import { planApps } from "./plan-apps.ts";
import { planCrds } from "./plan-crds.ts";
import { planFlux } from "./plan-flux.ts";
import { planNamespaces, planResources } from "./plan-objects.ts";

type Planner = (source: StageSource) => Promise<Stage>;

/**
 * Returns a planner for each of these stages. They read the default branch, never a pull request.
 * @param defaultBranch set if `source` is another revision, such as a pull request
 */
export function appPlanners(source: StageSource, defaultBranch: RepositoryFiles | undefined) {
  const onDefaultBranch = (plan: Planner) => () => (defaultBranch ? planAt(defaultBranch, plan, source) : plan(source));
  return {
    namespaces: onDefaultBranch(planNamespaces),
    resources: onDefaultBranch(planResources),
    crds: onDefaultBranch(planCrds),
    apps: onDefaultBranch(planApps),
    flux: onDefaultBranch(planFlux),
  };
}

/** Warns about bootstrap files and recipe steps on the default branch that no stage covers. */
export async function warnOfLeftovers(source: StageSource, defaultBranch: RepositoryFiles | undefined) {
  const context = defaultBranch ? await openRenderContext(defaultBranch, source.context) : source.context;
  return findLeftovers({ ...source, context });
}

/**
 * Plans a stage from the default branch, and adds a warning that says so.
 *
 * Helmfile hooks run code on the runner, and Pods run code in the cluster, so neither may come from a pull request.
 */
async function planAt(defaultBranch: RepositoryFiles, plan: Planner, source: StageSource): Promise<Stage> {
  const stores = storesAt(defaultBranch, source.stores);
  const stage = await plan({ ...source, stores, context: await openRenderContext(defaultBranch, source.context) });

  const warning: GateFinding = {
    code: "default_branch_used",
    severity: "warning",
    message: `Namespaces, resources and helmfiles come from the default branch at ${defaultBranch.revision.slice(0, 7)}`,
    evidence: [],
    hint: "If this pull request changes them, merge it first.",
  };
  return {
    ...stage,
    findings: [warning, ...(stage.findings ?? [])],
    whyDone: (view) => stage.whyDone(view).then((reason) => reason && `${reason} (default branch)`),
  };
}
