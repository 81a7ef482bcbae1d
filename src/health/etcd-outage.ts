/** Diagnoses the states in which the control plane nodes don't form a single etcd cluster with a leader. */
import type { Problem } from "../shared/errors.ts";
import {
  type EtcdSource,
  etcdSources,
  etcdStateOf,
  explainUnhealthy,
  hasLeader,
  quorumOf,
  seesLeader,
} from "./etcd-members.ts";
import { isFailing, isStopped } from "./etcd-state.ts";
import type { GateCode, GateFinding } from "./gate.ts";
import type { ObservedNode } from "./observation.ts";
import type { Abortable } from "./probes.ts";

const outages = {
  etcd_not_bootstrapped: {
    message: "etcd is not bootstrapped: no control plane node has started it",
    hint: "If the nodes have just booted, wait. For a new cluster, run `bootstrap`. To recover an existing cluster, run `restore <snapshot>`.",
  },
  etcd_quorum_lost: {
    message: "etcd has lost its quorum",
    hint: "Run `etcd snapshot` before you restart a surviving node. Then bring the other members back, or run `restore <snapshot>`. If etcd's settings are the cause, correct them and run `sync` instead.",
  },
  etcd_no_leader: {
    message: "etcd has no leader",
    hint: "Try again in a few seconds. If no leader is elected, check that the members reach each other on port 2380.",
  },
  etcd_unreadable: {
    message: "Cannot read the etcd members from any control plane node",
    hint: "Check that the nodes are reachable, then run `talosctl service etcd`.",
  },
} satisfies Partial<Record<GateCode, Problem>>;

/** Reports that etcd is split, or why no node can list its members. Returns undefined if neither is the case. */
export function findEtcdOutage(nodes: readonly ObservedNode[]): GateFinding | undefined {
  const sources = etcdSources(nodes);
  if (sources.some(({ facts }) => facts.members !== undefined)) return findSplit(sources);

  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  const code = classifyOutage(controlPlanes, sources);
  const evidence = controlPlanes.map((observed) => `${observed.node.name}: ${explainUnhealthy(observed)}`);
  const { message, hint } = outages[code];
  const unstartedHint = code === "etcd_unreadable" ? findUnstartedHint(controlPlanes) : undefined;
  return { code, severity: "error", message, hint: findCredentialHint(nodes) ?? unstartedHint ?? hint, evidence };
}

/** Returns the advice for a node on which Talos hasn't started etcd, so that there is no service to look at. */
function findUnstartedHint(controlPlanes: readonly ObservedNode[]): string | undefined {
  const unstarted = controlPlanes.find((observed) => {
    const state = etcdStateOf(observed);
    return isStopped(state) && !state.hasService;
  });
  if (unstarted === undefined) return undefined;

  const { name, address } = unstarted.node;
  return `If ${name} has just booted, wait. Otherwise check etcd's settings in its config, and read \`talosctl -n ${address} logs controller-runtime\`.`;
}

/** Returns the advice for a talosconfig that no control plane node accepts, as after a rotation of the Talos CA. */
export function findCredentialHint(nodes: readonly ObservedNode[]): string | undefined {
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  const hints = controlPlanes.map(({ reading }) =>
    reading.kind === "problem" && reading.problem.kind === "credential" ? reading.problem.hint : undefined,
  );
  return hints.includes(undefined) ? undefined : hints[0];
}

function classifyOutage(controlPlanes: readonly ObservedNode[], sources: readonly EtcdSource[]): keyof typeof outages {
  if (awaitsBootstrap(controlPlanes)) return "etcd_not_bootstrapped";
  if (sources.some(({ facts }) => hasLeader(facts))) return "etcd_unreadable";

  // Without a leader, etcd doesn't list its members. The settings say how many there should be.
  const quorum = quorumOf(controlPlanes.length);
  if (sources.length > 0) {
    const voters = sources.filter(({ facts }) => !facts.isLearner);
    return voters.length < quorum ? "etcd_quorum_lost" : "etcd_no_leader";
  }

  // A member that starts without a quorum is running, but doesn't respond to requests.
  const running = controlPlanes.map(etcdStateOf).filter((state) => state?.kind === "running");
  const isStalled = running.length < quorum && running.some(isFailing);
  return isStalled ? "etcd_quorum_lost" : "etcd_unreadable";
}

/**
 * Checks that etcd is waiting on every node that isn't in maintenance mode.
 *
 * An unreachable node may run etcd. A bootstrap next to it would make a second cluster.
 */
function awaitsBootstrap(controlPlanes: readonly ObservedNode[]): boolean {
  const configured = controlPlanes.filter(({ reading }) => reading.kind !== "maintenance");
  return configured.length > 0 && configured.every((observed) => etcdStateOf(observed)?.kind === "waiting");
}

/**
 * Finds separate etcd clusters: a member doesn't list one that follows another leader.
 *
 * Their member lists can still overlap, because a node that is bootstrapped again gets its old member id.
 */
function findSplit(sources: readonly EtcdSource[]): GateFinding | undefined {
  const withLeader = sources.filter(({ facts }) => hasLeader(facts));
  const isSeparateFrom = ({ facts: one }: EtcdSource, { facts: other }: EtcdSource) =>
    one.leaderId !== other.leaderId && one.members?.every(({ id }) => id !== other.memberId);
  if (!withLeader.some((one) => withLeader.some((other) => isSeparateFrom(one, other)))) return undefined;

  const clusters = [...Map.groupBy(withLeader, ({ facts }) => facts.leaderId).values()];
  return {
    code: "etcd_split",
    severity: "error",
    message: `The control plane nodes run ${clusters.length} separate etcd clusters`,
    evidence: clusters.map(
      (cluster, index) => `cluster ${index + 1}: ${cluster.map(({ node }) => node.name).join(", ")}`,
    ),
    hint: "Check the node addresses. If they are right, save each cluster with `talosctl etcd snapshot` and choose one to keep. Save the local volumes of the other nodes, and wipe EPHEMERAL (or the ETCD partition) there, so that they join it.",
  };
}

/**
 * Runs `read` against Kubernetes, but aborts it and returns undefined as soon as `observing` shows that etcd is down.
 *
 * Without etcd, requests to the Kubernetes API hang until they time out.
 */
export async function unlessEtcdIsDown<Value>(
  observing: Promise<{ readonly nodes: readonly ObservedNode[] }>,
  read: (abortable: Abortable) => Promise<Value>,
  { signal }: Abortable,
): Promise<Value | undefined> {
  const down = new AbortController();
  const reading = read({ signal: AbortSignal.any([signal, down.signal]) }).catch((error: unknown) => {
    if (down.signal.aborted) return undefined;
    throw error;
  });
  const watching = observing.then(({ nodes }) => {
    if (isEtcdDown(nodes)) down.abort();
  });

  const [value] = await Promise.all([reading, watching]);
  return value;
}

/** Talos' health check lags behind etcd, so a member that knows a leader isn't down, whatever that check says. */
function isEtcdDown(nodes: readonly ObservedNode[]): boolean {
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  const isDown = (observed: ObservedNode) => isFailing(etcdStateOf(observed)) && !seesLeader(observed);
  if (controlPlanes.length > 0 && controlPlanes.every(isDown)) return true;

  const code = findEtcdOutage(nodes)?.code;
  return code === "etcd_not_bootstrapped" || code === "etcd_quorum_lost";
}
