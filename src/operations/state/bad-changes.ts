/** Tracks *bad changes*: changes that failed on one node, and that other nodes still have. */

import { sha256 } from "../../diff/digest-plan.ts";
import type { LiveNode } from "../../diff/live-nodes.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { factsIn } from "../../health/observe-cluster.ts";
import type { Problem } from "../../shared/errors.ts";
import type { Stored } from "../../shared/stored-schema.ts";
import type { affectedNodeSchema, badChangeSchema } from "./bad-change-schema.ts";
import { shortHash } from "./operation-record.ts";
import { pendingReboot, pendingRebootFinding } from "./pending-reboot.ts";

export type BadChange = Stored<typeof badChangeSchema>;
export type AffectedNode = Stored<typeof affectedNodeSchema>;

/** Hashes a node's active config and the Talos that it runs. */
export function hashState({ config, version, schematicId }: LiveNode): string {
  return shortHash(sha256(`${sha256(config)} ${version} ${schematicId}`));
}

/** Lists the names of all nodes that are recorded as having a bad change. */
export function listAffectedNodes(changes: readonly BadChange[]): readonly string[] {
  return changes.flatMap(({ nodes }) => nodes.map(({ name }) => name));
}

/** Removes the given nodes, and drops the changes that have no nodes left. */
export function withoutNodes(changes: readonly BadChange[], names: readonly string[]): readonly BadChange[] {
  return changes
    .map((change) => ({ ...change, nodes: change.nodes.filter(({ name }) => !names.includes(name)) }))
    .filter(({ nodes }) => nodes.length > 0);
}

/**
 * Reports each node that still has its bad change, which is assumed until its config or Talos system changes.
 * A setting that Talos keeps after a revert is reported until the node reboots.
 *
 * @param nodes the nodes to evaluate, by name. The value is undefined if the node couldn't be read.
 */
export function describeBadChanges(
  changes: readonly BadChange[],
  nodes: ReadonlyMap<string, LiveNode | undefined>,
  observation: ClusterObservation,
): readonly GateFinding[] {
  const stillHas = ({ name, nodeStateHash, keptUntilReboot }: AffectedNode) => {
    const live = nodes.get(name);
    const mayBeUnchanged = live === undefined || nodeStateHash === undefined || hashState(live) === nodeStateHash;
    return nodes.has(name) && (mayBeUnchanged || keptUntilReboot !== undefined);
  };

  return changes.flatMap(({ operation, failedOn, nodes: affectedNodes }) =>
    affectedNodes.filter(stillHas).flatMap(({ name, keptUntilReboot }): readonly GateFinding[] => {
      const finding = { severity: "error", node: name, evidence: [`operation ${operation}`] } as const;
      if (!keptUntilReboot)
        return [{ ...finding, code: "node_keeps_bad_change", ...describeAffectedNode(name, failedOn) }];

      const pending = pendingReboot({ keptUntilReboot }, factsIn(observation, name));
      return pending ? [pendingRebootFinding(name, pending, finding.evidence)] : [];
    }),
  );
}

/** Builds the message and the hint for a node that still has a bad change. */
export function describeAffectedNode(name: string, failedOn: string | undefined): Problem {
  return {
    message: `${name} still has the change that failed on ${failedOn}`,
    hint: "Revert the commit, then run `sync`.",
  };
}
