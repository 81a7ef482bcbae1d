/** The last step of a sync: a new diff, because a node can change after it was processed. */

import { compareConfigs } from "../../diff/compare-configs.ts";
import { compareKubernetes } from "../../diff/compare-kubernetes.ts";
import { describePending, pendingInstall } from "../../diff/install-record.ts";
import { runsTarget } from "../../health/node-state.ts";
import { UserError } from "../../shared/errors.ts";
import { type Execution, type ExecutionResult, pauseOrFail } from "../execution/execution.ts";
import { type NodeDrift, type NodeGoal, replacesStaged } from "./node-goal.ts";
import { readDrifts } from "./read-drifts.ts";

export interface SyncGoals {
  readonly goals: readonly NodeGoal[];
  /** A change from this sync or an earlier operation won't take effect during the sync. */
  readonly hasInactiveChanges: boolean;
}

/**
 * Compares the nodes with the repository once more.
 *
 * Fails or pauses if a planned node is unreachable, or still differs in what the sync changes. Never rejects.
 */
export async function compareAgain(sync: SyncGoals, execution: Execution): Promise<ExecutionResult> {
  try {
    await execution.progress.step(undefined, "diff", async (detail) => detail(await requireMatch(sync, execution)));
    return { state: "succeeded" };
  } catch (error) {
    return pauseOrFail(error, execution);
  }
}

async function requireMatch({ goals, hasInactiveChanges }: SyncGoals, execution: Execution): Promise<string> {
  const { drifts } = await readDrifts(goals, execution);
  const { absent = [] } = execution.intent;
  // A sync of selected nodes doesn't change the Kubernetes version.
  const isWholeCluster = goals.length + absent.length === execution.nodes.length;

  const differences = drifts.flatMap((drift) => findDifference(drift, isWholeCluster) ?? []);
  if (differences.length > 0) {
    throw new UserError(`The nodes still differ from the repository: ${differences.join("; ")}`, {
      code: "plan_changed",
      hint: "Run `sync` again.",
    });
  }

  if (drifts.some(hasOtherKubernetes)) return "only the Kubernetes version differs from the repository";
  const scope = absent.length === 0 ? "" : ", apart from the skipped workers";
  return `${hasInactiveChanges ? "the configs match, but not all changes are active yet" : "the nodes match the repository"}${scope}`;
}

function findDifference(drift: NodeDrift, withKubernetes: boolean): string | undefined {
  const { desired, target, facts, documents } = drift;
  const { name } = desired.node;
  const pending = pendingInstall(facts);

  if (target !== undefined && !runsTarget(facts, target))
    return `${name} runs a different image, with Talos ${facts.version}`;
  if (target !== undefined && pending !== undefined) return describePending(name, pending);
  if (documents.length > 0) return `${name} has a different config`;
  if (replacesStaged(drift)) return `${name} has a different config on disk`;
  return withKubernetes && hasOtherKubernetes(drift) ? `${name} has a different Kubernetes version` : undefined;
}

/** Checks whether the desired config differs from its copy that keeps the node's current Kubernetes versions. */
function hasOtherKubernetes({ desired, config: withLiveKubernetes }: NodeDrift): boolean {
  if (desired.config !== undefined) return compareConfigs(desired.config, withLiveKubernetes).length > 0;
  // Git has only versions. Ignore the components for which the node's config sets no version.
  return compareKubernetes(desired, withLiveKubernetes).some(({ live }) => live !== undefined);
}
