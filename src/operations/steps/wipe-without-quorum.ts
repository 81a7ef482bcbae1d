/**
 * The wipe for `restore` and `reset-cluster`, which can't ask the storage. `restore` looks for copies on the partitions
 * instead, and `reset-cluster` destroys all data on purpose. An import rule keeps other commands from using this file.
 */

import type { Node } from "../../desired/cluster/cluster.ts";
import type { StepContext } from "../execution/node-task.ts";
import { unsealPower } from "../execution/seal-power.ts";

export interface Wipe {
  readonly node: Node;
  readonly partitions: readonly string[];
}

/**
 * Tells the node to wipe the partitions and reboot, without waiting for the result.
 *
 * The node isn't drained and doesn't leave etcd, because both need a quorum.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer.go.
 */
export function wipeWithoutQuorum({ node, ports, signal }: StepContext, partitions: readonly string[]): Promise<void> {
  return unsealPower(ports.power).reset(node, { partitions, graceful: false, reboot: true }, { signal });
}
