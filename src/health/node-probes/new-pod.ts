/**
 * What a new pod has to be able to do on a node. One test pod answers all of these probes.
 *
 * A lookup through the DNS Service can end at any DNS pod. With one of two DNS pods behind a broken overlay, half of
 * the lookups fail on the healthy nodes, and half succeed on the broken one. So only the checks that go to a pod's own
 * address say which node is cut off.
 *
 * The DNS pods are grouped by where they run: `ownDns` on the tested node, `suspectDns` on other nodes whose change
 * isn't verified, and `remoteDns` on the rest. The outcome `gone` means that there was nothing to test.
 */

import type { KubernetesPod } from "../observation.ts";
import type { PodTargets } from "./pod-targets.ts";
import { type Outcome, type Probe, type ProbeSource, toOutcome } from "./probe.ts";
import type { PodCheck, TestPodResult } from "./test-pod.ts";

const startOutcomes: Readonly<Record<TestPodResult["kind"], Outcome>> = {
  ran: { state: "works" },
  "not-started": { state: "fails" },
  "no-room": { state: "no-room" },
  refused: { state: "fails", text: "the API server refuses a new pod", isByApiServer: true },
  // The kubelet only pulls once the pod's network is up, so the network works. The `registries` probe tests pulls.
  "lacks-image": {
    state: "unknown",
    lacksImage: true,
    text: "the image in the setting operations.testPod can't be pulled",
  },
};

export const podStart: Probe = {
  description: "Its own API server admits a new pod, and the pod starts on the node",
  use: "change",
  isSlow: true,
  podChecks: () => [],
  describeProbeFailure: () => "new pods don't start",
  test: async (_source, _subject, runPod) => {
    const { result } = await runPod();
    return { ...startOutcomes[result.kind], testPod: result.kind === "not-started" ? result.pod : undefined };
  },
};

const podEgress = inTestPod(
  ({ remoteDns, peers }) => [...toChecks("dns", remoteDns), ...toChecks("peer", peers)],
  (passed) => toOutcome(passed.size > 0),
);

export const podNetwork: Probe = {
  description: "A new pod reaches a pod on another node, by its address",
  use: "change",
  isSlow: true,
  describeProbeFailure: () => "new pods can't reach pods on other nodes",
  podChecks: podEgress.podChecks,
  test: async (source, subject, runPod) => {
    const outcome = await podEgress.test(source, subject, runPod);
    return outcome.state === "gone" ? testInbound(source, (await runPod()).targets) : outcome;
  },
};

/** Tests the pod network in reverse, from a neighbor to this node. In a small cluster, this node may have all pods. */
async function testInbound({ runTestPod, server }: ProbeSource, { neighbor, ownDns }: PodTargets): Promise<Outcome> {
  if (neighbor === undefined || ownDns.length === 0) return { state: "gone" };

  const result = await runTestPod?.({ nodeName: neighbor, server, checks: toChecks("dns", ownDns) });
  if (result?.kind === "no-room") return { state: "no-room" };
  return result?.kind === "ran" ? toOutcome(result.passed.length > 0) : { state: "unknown" };
}

/**
 * Looks up a name through the DNS Service. It also asks DNS pods directly, because the Service may choose any of them.
 *
 * For example, the lookup works on m02, but m02 has a DNS pod of its own and reaches none on other nodes. That was
 * luck, so the result is unknown. A failed lookup on the unchanged m03 is unknown too if m03 can't reach the DNS pod
 * on the changed m02, because the Service may have sent the lookup there.
 */
export const clusterNames: Probe = {
  description: "A new pod resolves `kubernetes.default`",
  use: "change",
  isSlow: true,
  describeProbeFailure: () => "new pods can't resolve Service names",
  ...inTestPod(
    ({ remoteDns, suspectDns }) => ["service", ...toChecks("dns", [...remoteDns, ...suspectDns])],
    (passed, { ownDns, remoteDns, suspectDns }) => {
      const isReached = ({ address }: KubernetesPod) => passed.has(`dns/${address}`);
      const mayHaveUsedOwnDns = ownDns.length > 0 && remoteDns.length > 0 && !remoteDns.some(isReached);
      if (passed.has("service")) return { state: mayHaveUsedOwnDns ? "unknown" : "works" };
      if (!suspectDns.every(isReached)) return { state: "unknown" };

      const hasDns = [...ownDns, ...remoteDns, ...suspectDns].length > 0;
      return { state: "fails", otherCause: hasDns ? undefined : "and no DNS pod is ready" };
    },
  ),
};

/**
 * Tests external name resolution through each DNS pod separately.
 * A DNS pod forwards queries through its own node, and a drain may have moved the pod to a changed node.
 */
export const outsideNames: Probe = {
  description: "The DNS pods resolve a name outside the cluster for a new pod",
  use: "change",
  isSlow: true,
  needsOtherHost: true,
  describeProbeFailure: () => "new pods can't resolve names outside the cluster",
  ...inTestPod(
    ({ ownDns, remoteDns }) => toChecks("upstream", [...ownDns, ...remoteDns]),
    (passed, { ownDns, remoteDns }) => {
      const failing = [...ownDns, ...remoteDns].find(({ address }) => !passed.has(`upstream/${address}`));
      if (failing === undefined) return { state: "works" };
      if (ownDns.includes(failing)) return { state: "fails" };
      return { state: "fails", otherCause: `through the DNS pod on ${failing.node}` };
    },
  ),
};

/**
 * Tests that the node's search domains don't break name resolution in pods.
 *
 * A pod inherits its node's search domains, and tries most names there first. With a record for `*.home.example`,
 * `github.com` resolves to the address of `github.com.home.example`.
 */
export const searchList: Probe = {
  description: "A new pod gets the right address for a name through its search domains",
  use: "change",
  isSlow: true,
  needsOtherHost: true,
  describeProbeFailure: () => "DNS lookups fail in new pods",
  ...inTestPod(
    () => ["search", "wildcard"],
    (passed) => {
      if (passed.has("search")) return { state: "works" };
      // The check `wildcard` passes if the lookup returns a wrong address.
      if (!passed.has("wildcard")) return { state: "fails" };
      const text =
        "a search domain from its config or from DHCP has a wildcard record, so new pods get wrong addresses";
      return { state: "fails", text, hasOtherHostAnswered: true };
    },
  ),
};

/**
 * Builds the methods of a probe that runs checks in the test pod. Without any checks, the outcome is `gone`.
 * @param evaluate receives the checks of this probe that passed. The pod also runs the checks of other probes.
 */
function inTestPod(
  podChecks: (targets: PodTargets) => readonly PodCheck[],
  evaluate: (passed: ReadonlySet<PodCheck>, targets: PodTargets) => Outcome,
): Pick<Probe, "podChecks" | "test"> {
  return {
    podChecks,
    test: async (_source, _subject, runPod) => {
      const { result, targets } = await runPod();
      if (result.kind === "no-room") return { state: "no-room" };
      if (result.kind !== "ran") return { state: "unknown" };

      const checks = podChecks(targets);
      if (checks.length === 0) return { state: "gone" };
      return evaluate(new Set(checks.filter((check) => result.passed.includes(check))), targets);
    },
  };
}

function toChecks(kind: "dns" | "upstream" | "peer", pods: readonly KubernetesPod[]): readonly PodCheck[] {
  return pods.map(({ address }) => `${kind}/${address}` as const);
}
