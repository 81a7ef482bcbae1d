/** Changes that concern the network of pods. They expect DNS pods and a pod network with VXLAN, as Talos installs them. */
import assert from "node:assert/strict";
import { document, hasResource, kubeletConfig, machine, moved, root } from "./config-scenarios.ts";
import { type Change, failWith } from "./judge-config.ts";
import { assertInService, readBoot } from "./operation-scenarios.ts";
import { assertNoTestPods, assertSucceeded, type Scenario, type ScenarioContext } from "./scenario.ts";

/** An address for documentation, where nothing answers. */
const clusterDNS = ["203.0.113.53"];

const wrongNameserver: Change = {
  removals: [
    { from: root, path: "machine.kubelet.clusterDNS" },
    { from: { kind: "KubeletConfig" }, path: "clusterDNS" },
  ],
  patch: moved("KubeletConfig", { clusterDNS }, { machine: { kubelet: { clusterDNS } } }),
};

/** Closes the VXLAN ports of Flannel and Cilium to all nodes. The simulators go by the rule's name. */
const closedOverlay: Change = {
  patch: () => [
    document("NetworkRuleConfig", {
      name: "breaks-overlay",
      portSelector: { ports: [4789, 8472], protocol: "udp" },
      ingress: [{ subnet: "198.51.100.0/24" }],
    }),
  ],
};

export const podScenarios: readonly Scenario[] = [
  { name: "pods-cluster-dns", run: (scene) => stopAtFirstNode(wrongNameserver, scene) },
  { name: "pods-overlay", needs: ["peers"], run: (scene) => stopAtFirstNode(closedOverlay, scene) },
  { name: "pods-default-deny", run: changeUnderDefaultDeny },
  { name: "pods-disable-ipv6", needs: ["machine", "ipv4"], run: disableIpv6 },
];

/** The consent gets the change past the plan. All pods stay ready, so only a test pod can find the fault. */
async function stopAtFirstNode(change: Change, scene: ScenarioContext): Promise<void> {
  const { result, reached } = await failWith(change, "sync --yes --allow=network", scene);

  assert(reached.length === 1, `the config has reached ${reached.length} nodes instead of one`);
  assert(result.reason?.code === "canary_failed", `the command ended with ${result.reason?.code}`);
  await assertNoTestPods(scene.cluster);
}

/** The test pod reaches nothing, before and after a good change. Flannel needs `kubeNetworkPoliciesEnabled` for that. */
async function changeUnderDefaultDeny({ cluster, repository, node }: ScenarioContext): Promise<void> {
  const [group, kind] = ["networking.k8s.io", "NetworkPolicy"];
  const metadata = { namespace: "talos-chatops", name: "suite-default-deny" };
  const spec = { podSelector: {}, policyTypes: ["Ingress", "Egress"] };
  await cluster.applyObject({ apiVersion: "v1", kind: "Namespace", metadata: { name: metadata.namespace } });
  await cluster.applyObject({ apiVersion: `${group}/v1`, kind, metadata, spec });

  try {
    await repository.patch([node], kubeletConfig({ maxPods: 124 }));
    assertSucceeded(await repository.run("sync --yes"));
    await assertNoTestPods(cluster);
  } finally {
    await cluster.removeObject({ group, kind, ...metadata });
  }
}

/** Applied live, this setting cuts the connections that use `::1`. */
async function disableIpv6(scene: ScenarioContext): Promise<void> {
  const { cluster, repository, node } = scene;
  const key = "net.ipv6.conf.all.disable_ipv6";
  const isInEffect = hasResource("runtime/KernelParamStatuses.runtime.talos.dev", {
    id: `proc.sys.${key}`,
    "spec.current": "1",
  });
  const before = await readBoot(scene);

  await repository.patch([node], machine({ sysctls: { [key]: "1" } }));
  assertSucceeded(await repository.run("sync --yes --accept-downtime"));

  assert((await readBoot(scene)) !== before, `${node.name} hasn't rebooted`);
  assert(await isInEffect(node, cluster), `the config of ${node.name} is done, but isn't in effect`);
  await assertInService(scene, node.original.version);
  await assertNoTestPods(cluster);

  // The suite itself would remove the setting without a reboot.
  await repository.patch([]);
  assertSucceeded(await repository.run("sync --yes --accept-downtime"));
}
