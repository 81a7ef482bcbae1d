/** Reads the nodes again at the start of a round, and makes sure that only this operation has changed their configs. */

import pMap from "p-map";
import { sha256 } from "../../diff/digest-plan.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import { guardedWrite } from "../execution/guarded-write.ts";
import { pollCluster } from "../execution/poll-cluster.ts";
import type { NodeControl } from "../ports/node-control.ts";
import { isSameHash, keptConfigs, shortHash } from "../state/operation-record.ts";
import { findGap, type NodeGap, type NodeGoal } from "./node-goal.ts";

export interface RoundStart {
  readonly observation: ClusterObservation;
  readonly gaps: readonly NodeGap[];
}

const concurrency = 16;

/**
 * Observes the cluster and finds each node's current gap. It retries while a node doesn't answer.
 * @throws UserError `plan_changed`, or `unreachable` if a node stays silent
 */
export async function readGaps(goals: readonly NodeGoal[], execution: Execution): Promise<RoundStart> {
  const { observer, cluster } = execution;
  const read = async (observation: ClusterObservation) => ({
    observation,
    gaps: await pMap(goals, (goal) => readGap(goal, observation, execution), { concurrency }),
  });
  const ignoreSilence = (error: unknown): undefined => {
    if (!(error instanceof UserError) || error.code !== "unreachable") throw error;
  };

  const attempt = (observation: ClusterObservation) => read(observation).catch(ignoreSilence);
  const start = await pollCluster(attempt, execution, { seconds: cluster.operations.rebootSeconds });
  return start ?? read(await observer.all());
}

async function readGap(goal: NodeGoal, observation: ClusterObservation, execution: Execution): Promise<NodeGap> {
  const { node } = goal.desired;
  const reading = await execution.ports.liveNodes.read(node, { signal: execution.signal });
  if (reading.kind === "problem") {
    const { message, hint } = reading.problem;
    throw new UserError(`Cannot sync ${node.name}: ${message}`, { code: "unreachable", hint });
  }

  requireKnownConfig(node.name, reading.live.config, execution);
  return findGap(goal, reading.live, observation);
}

/**
 * Requires the node's config to be the one from the plan, or one that this operation has sent.
 * @throws UserError `plan_changed`
 */
export function requireKnownConfig(name: string, config: Uint8Array, execution: Execution): void {
  if (isOriginalConfig(name, config, execution) || sentTo(name, execution).includes(shortHash(sha256(config)))) return;

  throw new UserError(`Cannot sync ${name}: its config has changed since the plan`, {
    code: "plan_changed",
    hint: "Run `<command>` and approve the new plan.",
  });
}

/** Checks whether the node had this config when the plan was approved. */
function isOriginalConfig(name: string, config: Uint8Array, { journal }: Execution): boolean {
  return isSameHash(journal.current().digestParts[`live/${name}`], sha256(config));
}

/** Records each config's hash before it is sent. A sync can be resumed days later, by another process. */
export function recordConfigs(execution: Execution): NodeControl {
  const { ports } = execution;
  return {
    ...ports.nodeControl,
    apply: async (node, request, abortable) => {
      const latest = shortHash(sha256(request.config));
      const earlier = sentTo(node.name, execution).filter((hash) => hash !== latest);
      const sent = [...earlier, latest].slice(-keptConfigs);
      const entry = request.dryRun ? undefined : { name: node.name, sent };
      return guardedWrite(execution, entry, () => ports.nodeControl.apply(node, request, abortable));
    },
  };
}

function sentTo(name: string, { journal }: Execution): readonly string[] {
  return journal.entry(name)?.sent?.map(shortHash) ?? [];
}
