/** The stage `kubernetes` bootstraps etcd unless it exists, and waits until all control plane nodes have joined. */

import { whyUnhealthy } from "../../health/etcd-members.ts";
import { findEtcdOutage } from "../../health/etcd-outage.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { bootstrapEtcd, findEtcdStart, firstControlPlane } from "../steps/bootstrap-etcd.ts";
import { awaitCluster, type Condition, describeNodes, whyMet } from "./await-cluster.ts";
import { haveBooted } from "./plan-talos.ts";
import type { Stage, StageSource } from "./stage.ts";

const onControlPlane = { role: "controlplane" } as const;
const controlPlanesOf = (nodes: ClusterObservation["nodes"]) =>
  nodes.filter(({ node }) => node.role === "controlplane");

/** Plans the stage `kubernetes`. If a node has started etcd already, the stage only waits. */
export function planEtcd({ cluster }: StageSource, { nodes }: ClusterObservation): Stage {
  const start = findEtcdStart(nodes);
  const first = firstControlPlane(nodes.map(({ node }) => node));
  const stage = {
    digestText: first.name,
    timeoutSeconds: cluster.operations.rebootSeconds,
    whyDone: whyMet(haveJoined),
  };

  if (start.kind === "started") {
    return {
      ...stage,
      summary: `wait until all control plane nodes have joined the etcd of ${start.node.name}`,
      findings: gateOutage(nodes),
      run: (context) => awaitCluster(haveJoined, context, onControlPlane),
    };
  }

  return {
    ...stage,
    summary: `bootstrap a new, empty etcd on ${first.name}`,
    pending: { etcd: "bootstrap" },
    async run(context) {
      await awaitCluster(({ nodes }) => haveBooted({ nodes: controlPlanesOf(nodes) }), context, onControlPlane);
      await bootstrapEtcd(context, context.detail, (node) =>
        context.ports.nodeControl.bootstrap(node, { recover: false }, context),
      );
      return awaitCluster(haveJoined, context, onControlPlane);
    },
  };
}

/**
 * Refuses to continue if etcd is split, or has no quorum while a control plane node is unreachable.
 *
 * A missing quorum alone is accepted, because a new etcd has no leader at first.
 */
function gateOutage(nodes: ClusterObservation["nodes"]): readonly GateFinding[] {
  const outage = findEtcdOutage(nodes);
  const lacksNode = nodes.some(({ node, reading }) => node.role === "controlplane" && reading.kind !== "read");
  if (outage?.code === "etcd_split") return [outage];
  if (outage?.code === "etcd_quorum_lost" && lacksNode) return [outage];
  return [];
}

function haveJoined({ nodes }: ClusterObservation): Condition {
  const controlPlanes = controlPlanesOf(nodes);
  const problem = describeNodes(controlPlanes, whyUnhealthy) || findEtcdOutage(nodes)?.message;
  const names = controlPlanes.map(({ node }) => node.name).join(", ");
  return { isMet: problem === undefined, text: problem ?? `etcd is healthy on ${names}` };
}
