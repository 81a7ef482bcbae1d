/** Chooses the pods that a test pod tries to reach. */

import { UserError } from "../../shared/errors.ts";
import { isDaemon } from "../daemon-pods.ts";
import type { KubernetesPod } from "../observation.ts";
import { observeWithRetry } from "../observe-cluster.ts";
import type { Abortable, KubernetesProbe, KubernetesScope } from "../probes.ts";

/** The pods that a test pod connects to. All are ready, and have an address on the pod network. */
export interface PodTargets {
  /** The DNS pods on the test pod's node. */
  readonly ownDns: readonly KubernetesPod[];
  /** The DNS pods on nodes with an unverified change. Failing to reach them says nothing about the tested node. */
  readonly suspectDns: readonly KubernetesPod[];
  /** The DNS pods on the remaining nodes. */
  readonly remoteDns: readonly KubernetesPod[];
  /** Other pods on those nodes. Only used if `remoteDns` is empty, because network policies block them more often. */
  readonly peers: readonly KubernetesPod[];
  /** Set with `peers`: the name of another Node that is Ready, if there is one. */
  readonly neighbor?: string;
}

interface TargetSearch extends Abortable {
  readonly kubernetes: Pick<KubernetesProbe, "observe">;
  /** Names of the Nodes whose change isn't verified. */
  readonly suspects?: readonly string[];
}

const maxTargets = 4;

/**
 * The names that Talos and the CoreDNS chart give to the DNS pods.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/internal/k8stemplates/coredns.go.
 */
const dnsApps = ["kube-dns", "coredns"];

/**
 * Finds the targets for a test pod on the named Node.
 * @throws UserError `kubernetes_unreachable`
 */
export async function findPodTargets(nodeName: string, search: TargetSearch): Promise<PodTargets> {
  const placeOf = (name = "") => {
    if (name === nodeName) return "own";
    return search.suspects?.includes(name) ? "suspect" : "far";
  };

  const dns = await read({ node: nodeName, podsOn: [], systemApps: dnsApps }, search);
  const { own = [], suspect = [], far = [] } = Object.groupBy(dns.pods.filter(isTarget), ({ node }) => placeOf(node));
  const targets: PodTargets = { ownDns: own, suspectDns: suspect, remoteDns: far.slice(0, maxTargets), peers: [] };
  if (far.length > 0) return targets;

  const { nodes, pods } = await read({}, search);
  const neighbors = nodes.filter(({ name, ready }) => ready && placeOf(name) === "far").map(({ name }) => name);
  const peers = pods.filter((pod) => isTarget(pod) && neighbors.includes(pod.node ?? ""));
  return {
    ...targets,
    peers: peers.sort((one, other) => rank(one) - rank(other)).slice(0, maxTargets),
    neighbor: neighbors[0],
  };
}

async function read(scope: KubernetesScope, { kubernetes, signal }: TargetSearch) {
  const reading = await observeWithRetry(kubernetes, { ...scope, signal });
  if (reading.kind === "problem") throw new UserError(reading.problem.message, { code: "kubernetes_unreachable" });
  return reading.facts;
}

function isTarget({ ready, address, hostNetwork, deleting }: KubernetesPod): boolean {
  return ready && address !== undefined && !hostNetwork && !deleting;
}

/** Ranks peers, best first. DaemonSet pods don't move, and pods in kube-system rarely have a network policy. */
const rank = (pod: KubernetesPod) => (isDaemon(pod) ? 0 : 2) + (pod.namespace === "kube-system" ? 0 : 1);
