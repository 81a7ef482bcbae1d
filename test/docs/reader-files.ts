import { minimalConfig } from "../../simulators/talos/state/minimal-config.ts";

export const settingsPath = ".github/talos-chatops.yaml";
export const nodeNames = ["talos-m01", "talos-m02", "talos-m03", "talos-w01", "talos-w02"];

/** A small repository with the nodes and files that the pages name. */
export function readerFiles(factory: string): Readonly<Record<string, string>> {
  return {
    [settingsPath]: `clusters:
  main:
    factory: ${factory}
    config:
      base: talos/machineconfig.yaml.j2
      patches: ["talos/nodes/{node}.yaml.j2"]
      schematic: talos/schematic.yaml.j2
      variables:
        IS_CONTROLLER: "{{ 'true' if node.role == 'controlplane' else '' }}"
        SCHEMATIC: "{{ node.schematic }}"
    operations: { stabilization: 0s }
    snapshots: { directory: snapshots }
`,
    ".minijinja.toml": 'autoescape = "none"\n',
    "talos/machineconfig.yaml.j2": baseConfig(new URL(factory).host),
    "talos/schematic.yaml.j2": "customization: {}\n",
    "talos/cluster.yaml.j2": "schematic: {{ schematic }}\n",
    ...Object.fromEntries(nodeNames.map((name, index) => [`talos/nodes/${name}.yaml.j2`, nodePatch(name, index)])),
    ...Object.fromEntries(
      ["base.yaml", "base.yaml.j2", "controlplane.yaml"].map((name) => [name, minimalConfig("controlplane")]),
    ),
    "node.yaml": nodePatch("talos-m01", 0),
  };
}

const baseConfig = (registry: string) => `version: v1alpha1
machine:
  token: abcdef.0123456789abcdef
  ca: { crt: Y2VydGlmaWNhdGU={% if ENV.IS_CONTROLLER %}, key: cHJpdmF0ZSBrZXk={% endif %} }
  install: { disk: /dev/nvme0n1, image: "${registry}/metal-installer/{{ ENV.SCHEMATIC }}:v1.13.8" }
  kubelet: { image: "ghcr.io/siderolabs/kubelet:v1.34.1" }
  nodeLabels: { rack: new-rack }
cluster:
  clusterName: main
  controlPlane: { endpoint: "https://127.0.0.1:6443" }
{% if ENV.IS_CONTROLLER %}
  apiServer: { image: "registry.k8s.io/kube-apiserver:v1.34.1" }
  controllerManager: { image: "registry.k8s.io/kube-controller-manager:v1.34.1" }
  scheduler: { image: "registry.k8s.io/kube-scheduler:v1.34.1" }
  proxy: { disabled: true }
{% endif %}
`;

const nodePatch = (name: string, index: number) => `machine:
  type: ${name.includes("-m") ? "controlplane" : "worker"}
  network:
    hostname: ${name}
    interfaces: [{ interface: eth0, addresses: [192.168.5.${201 + index}/24] }]
`;
