/** Plans `reset-cluster`, and lists what will be lost. */

import type { Node } from "../../cluster/cluster.ts";
import { UserError } from "../../errors.ts";
import type { GateFinding } from "../../health/gate.ts";
import { hostOf } from "../../health/gates/gate-access.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { resetCluster } from "../../lifecycle/recovery/reset-cluster.ts";
import { plural, shortList } from "../../report/text/plain-text.ts";
import { plannedWork, type RecoveryPlan, type RecoverySource } from "./recovery-plan.ts";

export async function planResetCluster({
  observation,
  access,
  revision,
  previous,
}: RecoverySource): Promise<RecoveryPlan> {
  // Its own snapshot has its journal, so a restore brings that back.
  if (previous !== undefined) {
    const hint = "Run `reset-cluster` again if you still want to wipe the cluster.";
    throw new UserError("Cannot resume reset-cluster: the cluster may have been restored since", {
      code: "nothing_to_continue",
      hint,
    });
  }
  const found = await Promise.all(
    observation.nodes.map(async ({ node, reading }) => ({
      node,
      kind: reading.kind === "read" ? reading.kind : (await access.machines.inspect(node, revision.context)).kind,
    })),
  );
  const nodesOf = (...kinds: readonly (typeof found)[number]["kind"][]) =>
    found.filter(({ kind }) => kinds.includes(kind)).map(({ node }) => node);
  const wiped = inWipeOrder(nodesOf("read"), observation);
  const unread = nodesOf("configured", "unreachable");
  return {
    works: [
      ...wiped.map((node) =>
        plannedWork(node, ["wipes STATE and EPHEMERAL, reboots into maintenance mode"], { wipes: true }),
      ),
      ...nodesOf("maintenance").map((node) => plannedWork(node, ["is in maintenance mode"], { unchanged: true })),
    ],
    findings: unread.map((node) => gateUnread(node, wiped.length === 0 ? "error" : "warning")),
    consequences: wiped.length === 0 ? [] : describeLosses(wiped, observation),
    pending: Object.fromEntries(wiped.map(({ name }) => [`wipe/${name}`, "STATE EPHEMERAL"])),
    run: (execution) => resetCluster(wiped, observation, execution),
  };
}

/** The talosconfig's endpoints come last, because they forward the calls to all others. */
function inWipeOrder(nodes: readonly Node[], { access }: ClusterObservation): readonly Node[] {
  const rank = ({ role, address }: Node) =>
    role === "worker" ? 0 : access.endpoints.map(hostOf).includes(address) ? 2 : 1;
  return nodes.toSorted((a, b) => rank(a) - rank(b));
}

function gateUnread({ name }: Node, severity: GateFinding["severity"]): GateFinding {
  const message = `${name} can't be read, so it won't be wiped`;
  const hint = "If it still has its config, wipe it from the Talos ISO before it runs again.";
  return { code: "node_unreachable", severity, message, evidence: [], hint, node: name };
}

function describeLosses(nodes: readonly Node[], { kubernetes }: ClusterObservation): readonly string[] {
  const pods = kubernetes.kind === "read" ? kubernetes.facts.pods : [];
  const namespaces = [...new Set(pods.map(({ namespace }) => namespace))].sort();
  return [
    `Wipes STATE and EPHEMERAL on ${nodes.map(({ name }) => name).join(", ")}. They lose their configs and keys.`,
    "Deletes etcd with all Kubernetes objects, including Secrets and the records of persistent volumes.",
    pods.length === 0
      ? "Stops all pods without a drain."
      : `Stops ${plural(pods.length, "pod")} without a drain, in ${shortList(namespaces, 30)}.`,
    "Deletes the pods' local data: host paths, local volumes and container images.",
    "User volumes and other disks aren't wiped. But storage such as Ceph or Longhorn may be unusable without the rest.",
  ];
}
