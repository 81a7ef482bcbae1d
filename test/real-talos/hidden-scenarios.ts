/** Bad configs that leave the changed node Ready, because other nodes do its work or nothing asks it for that work. */
import { atLeast } from "../../src/talos/images/talos-version.ts";
import { document, kubeletConfig, machine, moved, root } from "./config-scenarios.ts";
import { hidden } from "./judge-config.ts";
import { documentsOf, type SuiteNode, valueAt } from "./open-throwaway.ts";
import { type Scenario, tightPodLimits } from "./scenario.ts";

/** The controller manager opens this file only when it has become the leader. */
const extraArgs = { "pv-recycler-pod-template-filepath-nfs": "/etc/no-such.yaml" };

/** Addresses for documentation, where nothing answers. */
const [virtualIp, nameserver] = ["203.0.113.10", "203.0.113.53"];

/** Without `skipFallback`, containerd would go on to the registry itself. */
const deadMirror = { endpoints: ["https://127.0.0.1:9"], skipFallback: true };

/** Moves the node's virtual IPs to a link that it lacks. A node without one gets a new one there. */
function virtualIpOnMissingLink({ original }: SuiteNode): readonly object[] {
  const link = "no-such0";
  if (!atLeast(original.version, "1.12")) {
    return machine({ network: { interfaces: [{ interface: link, vip: { ip: virtualIp } }] } })();
  }

  const own = documentsOf(original).filter((one) => valueAt(one, "kind") === "Layer2VIPConfig");
  const names = own.length > 0 ? own.map((one) => valueAt(one, "name")) : [virtualIp];
  return names.map((name) => document("Layer2VIPConfig", { name, link }));
}

export const hiddenScenarios: readonly Scenario[] = [
  hidden("node-authorizer", {
    role: "controlplane",
    needs: ["authorizer-document"],
    removals: [{ from: { kind: "KubeAuthorizerConfig", type: "Node" } }],
    patch: () => [],
    cause: /authorizer/i,
    flag: "--allow=control-plane",
  }),
  hidden("leader-flag", {
    role: "controlplane",
    patch: moved("KubeControllerManagerConfig", { extraArgs }, { cluster: { controllerManager: { extraArgs } } }),
    cause: /pv-recycler/,
  }),
  hidden("virtual-ip-link", { role: "controlplane", patch: virtualIpOnMissingLink, cause: /no-such0/ }),
  hidden("nameserver", {
    needs: ["nameserver"],
    removals: [
      { from: root, path: "machine.network.nameservers" },
      { from: { kind: "ResolverConfig" }, path: "nameservers" },
    ],
    patch: moved(
      "ResolverConfig",
      { nameservers: [{ address: nameserver }] },
      { machine: { network: { nameservers: [nameserver] } } },
    ),
    cause: /203\.0\.113\.53/,
  }),
  hidden("registry-mirror", {
    removals: [{ from: root, path: "machine.registries.mirrors" }, { from: { kind: "RegistryMirrorConfig" } }],
    patch: machine({ registries: { mirrors: { "*": deadMirror } } }),
    cause: /127\.0\.0\.1:9/,
  }),
  // A kubelet that restarts admits its pods again, and fails those above its limit.
  hidden("daemon-set", {
    needs: ["daemon-sets"],
    patch: (node) => kubeletConfig({ maxPods: tightPodLimits[node.role].maxPods })(node),
    cause: /maxPods/,
  }),
];
