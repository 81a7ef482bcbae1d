/** A small repository whose configs read files from all over its tree. */

const justfile = `version := \`yq .spec.talos.version kubernetes/apps/upgrades/versions.yaml\`

apply node:
    minijinja-cli -D version={{version}} metal/machineconfig.yaml.j2 | talosctl apply-config -n {{node}} -f /dev/stdin -p @metal/nodes/{{node}}.yaml
`;

const machineConfig = `version: v1alpha1
machine:
  type: controlplane
  token: op://orchard/talos/token
  ca: { crt: op://orchard/talos/crt, key: op://orchard/talos/key }
  install:
    disk: /dev/vda
    image: ghcr.io/siderolabs/installer:{{ version }}
  sysctls:
    {% include "tuning/sysctls.txt" %}
cluster:
  clusterName: orchard
  controlPlane: { endpoint: "https://192.0.2.10:6443" }
  inlineManifests:
    - name: dns
      contents: |
        {% filter indent(8) %}{% include "dns/helmrelease.yaml" %}{% endfilter %}
`;

export const release = (version: string) =>
  `apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nspec: { chart: { spec: { version: ${version} } } }\n`;

export const nodeFile = (name: string) => `machine:\n  network:\n    hostname: ${name}\n`;

export const orchard = {
  justfile,
  ".mise.toml": '[env]\nTALOSCONFIG = "talosconfig"\n\n[tools]\ntalosctl = "1.11.1"\n',
  ".minijinja.toml": 'autoescape = "none"\n',
  "metal/machineconfig.yaml.j2": machineConfig,
  "metal/nodes/fig.yaml": nodeFile("fig"),
  "metal/nodes/plum.yaml": nodeFile("plum"),
  "metal/tuning/sysctls.txt": 'vm.swappiness: "10"\n',
  "kubernetes/apps/upgrades/versions.yaml": "spec: { talos: { version: v1.11.1 } }\n",
  "metal/dns/helmrelease.yaml": release("1.0.0"),
  "kubernetes/apps/web/helmrelease.yaml": release("2.0.0"),
};

/** Settings with one cluster for each name. All use the same files. */
export function orchardSettings(...names: readonly string[]): string {
  const version = "{{ files['kubernetes/apps/upgrades/versions.yaml'].spec.talos.version }}";
  const config = {
    base: "metal/machineconfig.yaml.j2",
    patches: ["metal/nodes/{node}.yaml"],
    definitions: { version },
  };
  return JSON.stringify({ clusters: Object.fromEntries(names.map((name) => [name, { config }])) });
}
