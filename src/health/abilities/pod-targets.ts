/** Chooses the pods that a test pod tries to reach. */

import { UserError } from "../../shared/errors.ts";
import { isDaemon } from "../daemon-pods.ts";
import { isDnsPod } from "../kubernetes-objects.ts";
import type { KubernetesPod } from "../observation.ts";
import type { Abortable, KubernetesProbe, KubernetesScope } from "../probes.ts";

/** All are ready, and have an address on the pod network. */
export interface PodTargets {
  /** The DNS pods on the test pod's node. */
  readonly ownDns: readonly KubernetesPod[];
  /** Those on nodes whose change isn't verified. Nothing can be learned about another node through them. */
  readonly suspectDns: readonly KubernetesPod[];
  /** Those on the other nodes. */
  readonly farDns: readonly KubernetesPod[];
  /** Any pods on the other nodes, if no DNS pod is there. Network policies rarely close a DNS pod, but often these. */
  readonly peers: readonly KubernetesPod[];
}

interface TargetSearch extends Abortable {
  readonly kubernetes: Pick<KubernetesProbe, "observe">;
  /** Names of the Nodes whose change isn't verified. */
  readonly suspects?: readonly string[];
}

const maxTargets = 4;

/**
 * Finds the targets for a test pod on the named Node.
 * @throws UserError `kubernetes_unreachable`
 */
export async function findPodTargets(nodeName: string, search: TargetSearch): Promise<PodTargets> {
  const placeOf = ({ node = "" }: KubernetesPod) => {
    if (node === nodeName) return "own";
    return search.suspects?.includes(node) ? "suspect" : "far";
  };

  const dns = (await readReachable({ node: nodeName, podsOn: [], withDns: true }, search)).filter(isDnsPod);
  const { own = [], suspect = [], far = [] } = Object.groupBy(dns, placeOf);
  const others = far.length > 0 ? [] : await readReachable({ node: nodeName }, search);
  const peers = others.filter((pod) => placeOf(pod) === "far").sort((one, other) => rank(one) - rank(other));
  return { ownDns: own, suspectDns: suspect, farDns: far.slice(0, maxTargets), peers: peers.slice(0, maxTargets) };
}

async function readReachable(scope: KubernetesScope, { kubernetes, signal }: TargetSearch) {
  const reading = await kubernetes.observe({ ...scope, signal });
  if (reading.kind === "problem") throw new UserError(reading.problem.message, { code: "kubernetes_unreachable" });
  return reading.facts.pods.filter(
    ({ ready, address, hostNetwork, deleting }) => ready && address && !hostNetwork && !deleting,
  );
}

/** DaemonSets stay where they are, and the pods of the system rarely have a network policy. */
const rank = (pod: KubernetesPod) => (isDaemon(pod) ? 0 : 2) + (pod.namespace === "kube-system" ? 0 : 1);
