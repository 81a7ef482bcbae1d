/** Reads the nodes again at the start of a round, and makes sure that only this operation has changed their configs. */

import pMap from "p-map";
import type { Node } from "../../desired/cluster/cluster.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { ignoreCodes } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import { pollCluster } from "../execution/poll-cluster.ts";
import { readOwnConfig } from "../steps/read-own-config.ts";
import { findDrift, type NodeDrift, type NodeGoal } from "./node-goal.ts";

const concurrency = 16;

/**
 * Observes the cluster and finds each node's current drift, retrying while a node is unreachable.
 * @throws UserError `plan_changed`, or `unreachable` after the reboot timeout
 */
export async function readDrifts(goals: readonly NodeGoal[], execution: Execution) {
  const { observer, cluster } = execution;
  const read = async (observation: ClusterObservation) => ({
    observation,
    drifts: await pMap(goals, (goal) => readDrift(goal, observation, execution), { concurrency }),
  });

  const attempt = (observation: ClusterObservation) => read(observation).catch(ignoreCodes("unreachable"));
  const start = await pollCluster(attempt, execution, { seconds: cluster.operations.rebootSeconds });
  // After the timeout, read once more without ignoring `unreachable`, so that the caller gets that error.
  return start ?? read(await observer.all());
}

async function readDrift(goal: NodeGoal, observation: ClusterObservation, execution: Execution): Promise<NodeDrift> {
  const { node } = goal.desired;
  const source = { ...execution, node, entry: execution.journal.entry(node.name) };
  return findDrift(goal, await readOwnConfig(source, approvedConfig(node, execution)), observation);
}

/** Returns the hash of the config that the node had when the sync was approved. */
export function approvedConfig({ name }: Node, { journal }: Execution): string | undefined {
  return journal.current().digestParts[`live/${name}`];
}
