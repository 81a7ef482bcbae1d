import { expect } from "vitest";
import type { InvariantRule } from "../../simulators/invariants/cluster-invariants.ts";
import { requireGate, type WorkerLimit } from "../../simulators/invariants/gate-invariants.ts";
import { requireLock } from "../../simulators/invariants/lock-invariants.ts";
import { requirePlan } from "../../simulators/invariants/plan-invariants.ts";
import type { SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";

export interface WatchOptions {
  /** The invariants that this test expects to violate, each listed once. */
  readonly violations?: readonly InvariantRule[];
  /** Set to false if the test writes to nodes or Kubernetes without the lock or gates. */
  readonly operated?: boolean;
  /** Default: one worker at a time. */
  readonly workerLimit?: WorkerLimit;
}

/** @returns a function that stops the cluster, and fails unless the violations are the expected ones */
export function watchCluster(
  cluster: SimulatedCluster,
  { violations = [], operated = true, workerLimit }: WatchOptions = {},
): () => Promise<void> {
  if (operated) {
    requireLock(cluster);
    requireGate(cluster, workerLimit);
    requirePlan(cluster);
  }
  return async () => {
    const happened = cluster.invariants.violations;
    await cluster.stop();
    const rules = [...new Set(happened.map(({ rule }) => rule))].toSorted();
    expect(rules, JSON.stringify(happened, undefined, 2)).toEqual(violations.toSorted());
  };
}
