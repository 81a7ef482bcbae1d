import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  withTimeout
} from "./chunk-IUVJNCI5.mjs";
import {
  etcdSources,
  factsIn,
  findKubernetesNode,
  hasLeader
} from "./chunk-UYZ55EK4.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/operate/order-nodes.ts
function findRunnerNode(runner, observation) {
  if (runner === void 0) return { kind: "outside" };
  const { node: place, inCluster } = runner;
  const found = place === void 0 ? void 0 : observation.nodes.find((observed) => namesOf(observed, observation).has(place));
  if (found !== void 0) return { kind: "node", name: found.node.name };
  return { kind: inCluster ? "unknown" : "outside" };
}
function namesOf(observed, { kubernetes }) {
  const { node, reading } = observed;
  const known = findKubernetesNode(observed, kubernetes);
  const facts = reading.kind === "read" ? [reading.facts.hostname, reading.facts.kubernetesName] : [];
  return /* @__PURE__ */ new Set([node.name, node.address, ...facts, known?.name, known?.internalAddress]);
}
function orderNodes(nodes, observation, place) {
  const rank = (node) => {
    if (node.name === place.name) return 3;
    if (node.role === "worker") return 0;
    const etcd = factsIn(observation, node.name)?.etcd;
    return etcd !== void 0 && etcd.memberId === etcd.leaderId ? 2 : 1;
  };
  return nodes.toSorted((a, b) => rank(a) - rank(b));
}

// src/lifecycle/take-snapshot.ts
async function snapshotOnce(observation, execution) {
  if (execution.cluster.snapshots.beforeControlPlanes && !execution.snapshot)
    await takeSnapshot(observation, execution);
}
async function takeSnapshot(observation, execution) {
  execution.snapshot = await execution.progress.step(
    void 0,
    "snapshot",
    (detail) => withTimeout(
      "The snapshot",
      execution,
      execution.cluster.operations.installSeconds,
      (signal) => saveFromFirst(rankMembers(observation), { ...execution, signal }, detail)
    )
  );
}
async function saveFromFirst(nodes, { cluster, intent, ports, pace, signal }, detail) {
  let failure = new UserError("Cannot take a snapshot: no etcd member answers", {
    code: "operation_refused",
    hint: "Run `etcd status`."
  });
  for (const node of nodes) {
    const name = `${cluster.name}-${compactTime(pace.now())}${intent.kind === "restore" ? "-before-restore" : ""}`;
    detail(`from ${node.name}`);
    try {
      const chunks = ports.nodeControl.snapshot(node, { signal });
      const kept = await ports.snapshots.keep(
        { name, chunks, keepsOld: intent.kind === "restore" || intent.kind === "reset-cluster" },
        { signal }
      );
      detail(`${name} from ${node.name}${kept.temporary ? ", temporary" : ""}`);
      return kept;
    } catch (error) {
      if (signal.aborted || !(error instanceof UserError)) throw error;
      if (error.code === "snapshot_store_failed") throw error;
      failure = error;
    }
  }
  throw failure;
}
function rankMembers({ nodes }) {
  const sources = etcdSources(nodes);
  const alarms = sources.flatMap(({ facts }) => facts.alarms ?? []);
  const criteria = [
    (facts) => alarms.some(({ kind, memberId }) => kind === "CORRUPT" && memberId === facts.memberId),
    (facts) => facts.isLearner,
    (facts) => !hasLeader(facts),
    // Without a leader, members no longer catch up with each other.
    (facts) => hasLeader(facts) ? 0 : -Number(facts.raftAppliedIndex),
    // Of two clusters, the smaller one is more likely the accident.
    (facts) => -(facts.members?.length ?? 0),
    // The leader has enough to do.
    (facts) => facts.leaderId === facts.memberId
  ];
  const compare = (a, b) => criteria.reduce((order, by) => order || Number(by(a)) - Number(by(b)), 0);
  return sources.toSorted((a, b) => compare(a.facts, b.facts)).map(({ node }) => node);
}
function compactTime(now) {
  return new Date(now).toISOString().replaceAll(/[-:]|\.\d+/g, "");
}

export {
  snapshotOnce,
  takeSnapshot,
  compactTime,
  findRunnerNode,
  orderNodes
};
