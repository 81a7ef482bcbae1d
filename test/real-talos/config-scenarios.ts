/** Good and bad configs of each kind. Names with `no-such` exist neither on real nor on simulated nodes. */
import { bad, good } from "./judge-config.ts";
import { documentsOf, type SuiteNode, type Throwaway, valueAt } from "./open-throwaway.ts";
import { extension, type Scenario } from "./scenario.ts";

type Patch = (node: SuiteNode) => readonly object[];

export const document = (kind: string, fields: object) => ({ apiVersion: "v1alpha1", kind, ...fields });
export const machine = (fields: object) => () => [{ machine: fields }];

/** Selects the root document for a removal. */
export const root = { version: "v1alpha1" };

/** Talos 1.14 refuses a field of the root document if the config also has the document that replaces it. */
export function moved(kind: string, fields: object, classic: object): Patch {
  return ({ original }) => {
    const hasKind = documentsOf(original).some((one) => valueAt(one, "kind") === kind);
    return [hasKind ? document(kind, fields) : classic];
  };
}

export const kubeletConfig = (config: object) =>
  moved("KubeletConfig", { config }, { machine: { kubelet: { extraConfig: config } } });
const kubeletFlags = (extraArgs: object) =>
  moved("KubeletConfig", { extraArgs }, { machine: { kubelet: { extraArgs } } });
const nodeIp = (nodeIP: object) => moved("KubeNodeConfig", { nodeIP }, { machine: { kubelet: { nodeIP } } });
const apiServerFlags = (extraArgs: object) =>
  moved("KubeAPIServerConfig", { extraArgs }, { cluster: { apiServer: { extraArgs } } });
const schedulerFlags = (extraArgs: object) =>
  moved("KubeSchedulerConfig", { extraArgs }, { cluster: { scheduler: { extraArgs } } });
export const labels = (labels: object) => moved("KubeNodeConfig", { labels }, { machine: { nodeLabels: labels } });
const taints = (taints: object) => moved("KubeNodeConfig", { taints }, { machine: { nodeTaints: taints } });

function staticPod(metadata: object, image = "registry.k8s.io/pause:3.10"): Patch {
  const spec = { hostNetwork: true, containers: [{ name: "pause", image }] };
  return machine({
    pods: [{ apiVersion: "v1", kind: "Pod", metadata: { namespace: "kube-system", ...metadata }, spec }],
  });
}

// The address sorts after all private ones, so the kubelet doesn't move to it.
const [address, route] = ["203.0.113.7/32", "198.51.100.0/24"];
const link = (name: string) =>
  machine({ network: { interfaces: [{ interface: name, addresses: [address], routes: [{ network: route }] }] } });

const volume = (name: string, match: string) => () => [
  document("UserVolumeConfig", { name, provisioning: { diskSelector: { match }, minSize: "1GiB", maxSize: "1GiB" } }),
];
const service = (name: string) => () => [document("ExtensionServiceConfig", { name, environment: ["SUITE=1"] })];

/** Blocks by default, and opens every port to everyone, except the Talos API. */
function firewall(talosClients: readonly string[]): readonly object[] {
  const rule = (name: string, protocol: string, ports: readonly unknown[], subnets: readonly string[]) =>
    document("NetworkRuleConfig", {
      name,
      portSelector: { ports, protocol },
      ingress: subnets.map((subnet) => ({ subnet })),
    });
  return [
    document("NetworkDefaultActionConfig", { ingress: "block" }),
    rule("suite-talos", "tcp", [50000], talosClients),
    rule("suite-tcp", "tcp", ["1-49999", "50001-65535"], everyone),
    rule("suite-udp", "udp", ["1-65535"], everyone),
  ];
}

const everyone = ["0.0.0.0/0", "::/0"];

/** Closes the Talos API to everyone but the nodes. */
export const lockOutRunner = (cluster: Throwaway) => firewall(cluster.nodes.map(subnetOf));
const subnetOf = ({ address }: SuiteNode) => `${address}/${address.includes(":") ? 128 : 32}`;

/** Builds a check that one of a node's resources has these values. */
export function hasResource(path: string, values: Readonly<Record<string, unknown>>) {
  return async (node: SuiteNode, cluster: Throwaway) =>
    (await cluster.resources(node, path)).some((resource) =>
      Object.entries(values).every(([key, value]) => valueAt(resource, key) === value),
    );
}

/** Builds a check that a service has started after Talos wrote a resource with these values. */
function runsWith(id: string, path: string, key: string, value: unknown) {
  return async (node: SuiteNode, cluster: Throwaway) => {
    const config = (await cluster.resources(node, path)).find((resource) => valueAt(resource, key) === value);
    const running = (await cluster.resources(node, "runtime/Services.v1alpha1.talos.dev")).find((one) => one.id === id);
    return config !== undefined && running !== undefined && running.createdAt >= config.updatedAt;
  };
}

/** Builds a check that a part of the Kubernetes Node has this text. */
export function nodeHas(path: string, text: string) {
  return async ({ name }: SuiteNode, cluster: Throwaway) =>
    contains(valueAt(await cluster.object({ apiVersion: "v1", kind: "Node", name }), path), text);
}

/** Builds a check that the scheduler's manifest has a flag, and that the kubelet has started a pod from that manifest. */
function schedulerHas(flag: string) {
  return async (node: SuiteNode, cluster: Throwaway) => {
    const manifests = await cluster.resources(node, "k8s/StaticPods.kubernetes.talos.dev");
    const manifest = manifests.find(({ id }) => id === "kube-scheduler")?.spec;
    const name = `kube-scheduler-${node.name}`;
    const mirror = await cluster.object({ apiVersion: "v1", kind: "Pod", namespace: "kube-system", name });

    const versionOf = (pod: unknown) => Object(valueAt(pod, "metadata.annotations"))["talos.dev/config-version"];
    return contains(manifest, flag) && versionOf(mirror) === versionOf(manifest);
  };
}

const contains = (data: unknown, text: string) => JSON.stringify(data ?? "").includes(text);

export const configScenarios: readonly Scenario[] = [
  good("kubelet", {
    patch: kubeletConfig({ maxPods: 123 }),
    isInEffect: runsWith("kubelet", "k8s/KubeletSpecs.kubernetes.talos.dev", "spec.config.maxPods", 123),
  }),
  bad("kubelet-type", { patch: kubeletConfig({ maxPods: "200" }), refused: /maxPods/ }),
  bad("kubelet-flag", { patch: kubeletFlags({ "no-such-flag": "x" }), reverted: /kubelet/ }),
  bad("kubelet-address", {
    removals: [
      { from: root, path: "machine.kubelet.nodeIP.validSubnets" },
      { from: { kind: "KubeNodeConfig" }, path: "nodeIP.validSubnets" },
    ],
    patch: nodeIp({ validSubnets: [route] }),
    reverted: /kubelet/,
  }),

  good("control-plane", {
    role: "controlplane",
    patch: schedulerFlags({ v: "1" }),
    isInEffect: schedulerHas("--v=1"),
  }),
  bad("control-plane-managed-flag", {
    role: "controlplane",
    patch: apiServerFlags({ "tls-cert-file": "/etc/no-such.crt" }),
    refused: /tls-cert-file/,
  }),
  bad("control-plane-flag", {
    role: "controlplane",
    patch: schedulerFlags({ "no-such-flag": "x" }),
    reverted: /kube-scheduler/,
  }),

  good("static-pod", {
    patch: staticPod({ name: "suite" }),
    isInEffect: async (node, cluster) =>
      (await cluster.pods(node)).some(
        (pod) => valueAt(pod, "metadata.name") === `suite-${node.name}` && valueAt(pod, "status.phase") === "Running",
      ),
  }),
  bad("static-pod-name", { patch: staticPod({}), reverted: /StaticPodConfigController/ }),
  bad("static-pod-image", {
    patch: staticPod({ name: "suite-image" }, "registry.k8s.io/no-such:missing"),
    reverted: /static pod/,
  }),

  // On a control plane node, etcd could advertise the new address.
  good("network", {
    role: "worker",
    patch: link("lo"),
    isInEffect: async (node, cluster) =>
      (await hasResource("network/AddressStatuses.net.talos.dev", { "spec.address": address })(node, cluster)) &&
      (await hasResource("network/RouteStatuses.net.talos.dev", { "spec.dst": route })(node, cluster)),
  }),
  bad("network-link", { patch: link("no-such0"), reverted: /link/ }),

  good("volume", {
    needs: ["machine", "spare-disk"],
    patch: volume("suite", "!system_disk"),
    removalFlag: "--allow=disks",
    isInEffect: hasResource("runtime/VolumeStatuses.block.talos.dev", { id: "u-suite", "spec.phase": "ready" }),
  }),
  // Talos would find the partition of the good volume again by its name.
  bad("volume-disk", { needs: ["machine"], patch: volume("other", 'disk.model == "no-such"'), reverted: /volume/ }),

  good("extension-service", {
    needs: ["machine", "extension"],
    patch: service(extension),
    isInEffect: runsWith(`ext-${extension}`, "runtime/ExtensionServiceConfigs.runtime.talos.dev", "id", extension),
  }),
  bad("extension-service-name", { needs: ["machine"], patch: service("no-such"), reverted: /extension/ }),

  good("kernel-module", {
    needs: ["machine"],
    patch: machine({ kernel: { modules: [{ name: "nbd" }] } }),
    // Only a reboot unloads a module.
    removalFlag: "--accept-downtime",
    isInEffect: hasResource("runtime/KernelModuleSpecs.runtime.talos.dev", { id: "nbd" }),
  }),
  bad("kernel-module-name", {
    needs: ["machine"],
    patch: machine({ kernel: { modules: [{ name: "no_such" }] } }),
    reverted: /KernelModuleSpecController/,
  }),

  good("sysctl", {
    patch: machine({ sysctls: { "net.ipv4.tcp_fin_timeout": "45" } }),
    isInEffect: hasResource("runtime/KernelParamStatuses.runtime.talos.dev", {
      id: "proc.sys.net.ipv4.tcp_fin_timeout",
      "spec.current": "45",
    }),
  }),
  bad("sysctl-name", { patch: machine({ sysctls: { "net.ipv4.no_such": "1" } }), reverted: /KernelParam|parameter/ }),

  good("label", {
    patch: labels({ "example.com/suite": "yes" }),
    isInEffect: nodeHas("metadata.labels", "example.com/suite"),
  }),
  bad("label-of-worker", {
    role: "worker",
    patch: labels({ "node-role.kubernetes.io/suite": "" }),
    reverted: /NodeApplyController|label/,
  }),

  good("taint", {
    role: "controlplane",
    patch: taints({ "example.com/suite": "yes:PreferNoSchedule" }),
    isInEffect: nodeHas("spec.taints", "example.com/suite"),
  }),
  bad("taint-of-worker", {
    role: "worker",
    patch: taints({ "example.com/suite": "yes:PreferNoSchedule" }),
    reverted: /NodeApplyController|taint/,
  }),

  // These rules admit everyone, so the node must still answer. `bad-firewall-runner` shows that rules have an effect.
  good("firewall", {
    patch: () => firewall(everyone),
    isInEffect: async (node, cluster) => contains(documentsOf(await cluster.read(node)), "suite-talos"),
  }),
  bad("firewall-peer", { role: "worker", patch: () => firewall([route]), refused: /--allow/ }),
  bad("firewall-runner", {
    role: "controlplane",
    patch: (_, cluster) => lockOutRunner(cluster),
    // The rule closes only new connections, or also the open one if the kernel didn't track it.
    reverted: /connect|answer|respond|reach/,
  }),
];
