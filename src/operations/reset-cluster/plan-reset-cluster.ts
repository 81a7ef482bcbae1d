/** Plans `reset-cluster`, and lists what will be lost. */

import pMap from "p-map";
import * as z from "zod/mini";
import type { Node } from "../../desired/cluster/cluster.ts";
import type { GateFinding } from "../../health/gate.ts";
import { hostOf } from "../../health/gates/gate-access.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import { plural, shortList } from "../../shared/plain-text.ts";
import { gateReinstall, type PlannedWipe, planWipe } from "../engine/planning/plan-wipe.ts";
import { plannedTask, type RecoveryPlan, type RecoverySource } from "../engine/recovery-plan.ts";
import { resetCluster } from "./reset-cluster.ts";

/**
 * Plans the wipe of every node that can be read.
 * @throws UserError `nothing_to_continue`, because this operation can't be resumed
 */
export async function planResetCluster(source: RecoverySource): Promise<RecoveryPlan> {
  const { observation, access, revision, previous } = source;
  // The snapshot taken before the wipe contains this operation's journal, so a restore makes it look unfinished.
  if (previous !== undefined) {
    const hint = "Run `reset-cluster` again if you still want to wipe the cluster.";
    throw new UserError("Cannot resume reset-cluster: the cluster may have been restored since", {
      code: "nothing_to_continue",
      hint,
    });
  }

  const nodeStates = await Promise.all(
    observation.nodes.map(async ({ node, reading }) => ({
      node,
      kind: reading.kind === "read" ? reading.kind : (await access.machines.inspect(node, revision.context)).kind,
    })),
  );
  const nodesInState = (...kinds: readonly (typeof nodeStates)[number]["kind"][]) =>
    nodeStates.filter(({ kind }) => kinds.includes(kind)).map(({ node }) => node);

  const nodesToWipe = inWipeOrder(nodesInState("read"), observation);
  const planOne = (node: Node) => planWipe(node, ["STATE", "EPHEMERAL"], access.machines, revision.context);
  const wipes = await pMap(nodesToWipe, planOne, { concurrency: 16 });
  const unreadable = nodesInState("configured", "unreachable");

  return {
    tasks: [
      ...wipes.map(({ node, partitions }) =>
        plannedTask(node, [`wipes ${partitions.join(" and ")}, reboots into maintenance mode`], { wipes: true }),
      ),
      ...nodesInState("maintenance").map((node) => plannedTask(node, ["is in maintenance mode"], { unchanged: true })),
    ],
    findings: [
      ...wipes.flatMap(({ findings }) => findings),
      ...gateReinstall(revision.cluster),
      ...unreadable.map((node) => gateUnread(node, nodesToWipe.length === 0 ? "error" : "warning")),
    ],
    consequences: nodesToWipe.length === 0 ? [] : await describeDataLoss(wipes, source),
    pending: Object.fromEntries(wipes.map(({ node, partitions }) => [`wipe/${node.name}`, partitions.join(" ")])),
    run: (execution) => resetCluster(wipes, observation, execution),
    risksEtcd: true,
  };
}

/**
 * Sorts workers before control plane nodes.
 *
 * The talosconfig's endpoints come last, because they forward the calls to all others.
 */
function inWipeOrder(nodes: readonly Node[], { access }: ClusterObservation): readonly Node[] {
  const rank = ({ role, address }: Node) => {
    if (role === "worker") return 0;
    const isEndpoint = access.endpoints.map(hostOf).includes(address);
    return isEndpoint ? 2 : 1;
  };
  return nodes.toSorted((a, b) => rank(a) - rank(b));
}

function gateUnread({ name }: Node, severity: GateFinding["severity"]): GateFinding {
  const message = `${name} can't be read, so it won't be wiped`;
  const hint = "If it still has its config, wipe it from the Talos ISO before it runs again.";
  return { code: "node_unreachable", severity, message, evidence: [], hint, node: name };
}

async function describeDataLoss(wipes: readonly PlannedWipe[], source: RecoverySource): Promise<readonly string[]> {
  const { kubernetes } = source.observation;
  const pods = kubernetes.kind === "read" ? kubernetes.facts.pods : [];
  const byPartitions = Map.groupBy(wipes, ({ partitions }) => partitions.join(" and "));
  const namespaces = [...new Set(pods.map(({ namespace }) => namespace))].sort();

  return [
    ...[...byPartitions].map(
      ([labels, group]) =>
        `Wipes ${labels} on ${group.map(({ node }) => node.name).join(", ")}. They lose their configs and keys.`,
    ),
    "Deletes etcd with all Kubernetes objects, including Secrets.",
    ...(await describeVolumes(source)),
    pods.length === 0
      ? "Stops all pods without a drain."
      : `Stops ${plural(pods.length, "pod")} without a drain, in ${shortList(namespaces, 30)}.`,
    "Deletes the pods' local data: host paths, local volumes and container images.",
    "User volumes and other disks aren't wiped. But storage such as Ceph or Longhorn may be unusable without the rest.",
  ];
}

const volumeSchema = z.object({
  metadata: z.object({ name: z.string() }),
  spec: z.object({
    capacity: z.optional(z.object({ storage: z.string() })),
    claimRef: z.catch(z.optional(z.object({ namespace: z.string(), name: z.string() })), undefined),
  }),
});

async function describeVolumes({ observation, access, revision }: RecoverySource): Promise<readonly string[]> {
  if (observation.kubernetes.kind !== "read")
    return ["Deletes all PersistentVolumes. They can't be listed, because Kubernetes is unreachable."];

  const found = await access.kubernetes.resources({ apiVersion: "v1", kind: "PersistentVolume" }, revision.context);
  const volumes = found.map((object) => {
    const { metadata, spec } = volumeSchema.parse(object);
    const name = spec.claimRef ? `${spec.claimRef.namespace}/${spec.claimRef.name}` : metadata.name;
    return spec.capacity ? `${name} (${spec.capacity.storage})` : name;
  });

  if (volumes.length === 0) return [];
  return [`Deletes ${plural(volumes.length, "PersistentVolume")}: ${shortList(volumes.sort(), 100)}.`];
}
