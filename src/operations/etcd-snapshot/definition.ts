import type { OperationCommandOf } from "../../chatops/command.ts";
import { etcdSources } from "../../health/etcd-members.ts";
import { findEtcdOutage } from "../../health/etcd-outage.ts";
import type { GateFinding } from "../../health/gate.ts";
import { gateOperation } from "../../health/gates/gate-operation.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { bindParts } from "../engine/planning/bind-plan.ts";
import { extraParts } from "../engine/planning/choose-tasks.ts";
import { intentOf, toPrepared } from "../engine/planning/executable-plan.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { takeSnapshot } from "../steps/take-snapshot.ts";

/** Saves a snapshot of etcd. */
export const snapshotOperation: OperationDefinition<OperationCommandOf<"etcd snapshot">> = {
  // Takes no lock, because the lock is stored in etcd, and a snapshot is needed most when etcd has no quorum.
  traits: { lock: "none", otherRoles: ["os:operator", "os:etcd:backup"], gate: gateSource },

  async plan(spec, { traits, nodes, bound, observation, place }) {
    const intent = intentOf(spec.command, { traits, absences: [] }, []);
    const findings = gateOperation(observation, intent);
    const parts = extraParts(spec, intent, []);

    return {
      prepared: toPrepared(spec.command, bindParts(bound, parts), { observation, tasks: [], findings }),
      intent,
      nodes,
      runnerNode: place.name,
      takesSnapshot: true,
      async changeNodes(execution) {
        await takeSnapshot(observation, execution);
        return { state: "succeeded" };
      },
    };
  },
};

/** Checks that a snapshot can be taken. Any member that reports its status will do, even without a quorum. */
function gateSource({ nodes }: ClusterObservation): readonly GateFinding[] {
  const outage = findEtcdOutage(nodes);
  if (outage === undefined) return [];

  const { code, message, evidence } = outage;
  if (etcdSources(nodes).length > 0) return [{ code, severity: "warning", message, evidence }];
  if (code !== "etcd_quorum_lost") return [outage];

  const hint = "Copy the database file instead: `talosctl copy /var/lib/etcd/member/snap/db .`";
  return [{ ...outage, message: `${message}, and no member can provide a snapshot`, hint }];
}
