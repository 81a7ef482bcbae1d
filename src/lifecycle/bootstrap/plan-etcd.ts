/** The stage `kubernetes` bootstraps etcd unless it exists, and waits until all control plane nodes have joined. */
import { whyUnhealthy } from "../../health/etcd-members.ts";
import { findEtcdOutage } from "../../health/etcd-outage.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { awaitCluster, type Condition, whyMet } from "./await-cluster.ts";
import { bootstrapEtcd, type EtcdStart, firstControlPlane } from "./bootstrap-etcd.ts";
import type { Stage, StageSource } from "./stage.ts";

export function planEtcd({ cluster }: StageSource, { nodes }: ClusterObservation, start: EtcdStart): Stage {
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
      findings: [findEtcdOutage(nodes)].flatMap((outage) => (outage?.code === "etcd_split" ? [outage] : [])),
      run: (turn) => awaitCluster(haveJoined, turn),
    };
  }
  return {
    ...stage,
    summary: `bootstrap a new, empty etcd on ${first.name}`,
    pending: { etcd: "bootstrap" },
    async run(turn) {
      await bootstrapEtcd(turn, turn.detail, (node) =>
        turn.ports.nodeControl.bootstrap(node, { recover: false }, turn),
      );
      return awaitCluster(haveJoined, turn);
    },
  };
}

function haveJoined({ nodes }: ClusterObservation): Condition {
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  const problems = controlPlanes.flatMap((one) => {
    const why = whyUnhealthy(one);
    return why === undefined ? [] : [`${one.node.name}: ${why}`];
  });
  const problem = problems.join("; ") || findEtcdOutage(nodes)?.message;
  const names = controlPlanes.map(({ node }) => node.name).join(", ");
  return { isMet: problem === undefined, text: problem ?? `etcd is healthy on ${names}` };
}
