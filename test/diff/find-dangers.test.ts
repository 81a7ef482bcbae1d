import { describe, expect, test } from "vitest";
import { createAuthority } from "../../simulators/certificates/authority.ts";
import { parseSecretsBundle } from "../../src/desired/layouts/read-secrets-bundle.ts";
import {
  type CurrentNode,
  dangerRules,
  findDangers,
  findDesiredDangers,
  warnOfBootDangers,
} from "../../src/diff/dangers/find-dangers.ts";
import { unreadableConfigRule } from "../../src/diff/dangers/image-rules.ts";
import { createProposalMarker } from "../../src/diff/limit-guesses.ts";
import { compareRevisions } from "../../src/diff/offline/compare-revisions.ts";
import { controlPlaneRole } from "../../src/talos/forms/kubernetes-forms.ts";
import { generateConfig } from "../../src/talos/generate/generate-config.ts";
import type { Role } from "../../src/talos/role.ts";
import { buildMap, buildScalar } from "../../src/talos/tree/build-map.ts";
import { mapScalars, type ScalarNode } from "../../src/talos/tree/config-node.ts";
import { type MachineConfig, parseMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { Secret } from "../../src/talos/tree/secret.ts";

const node = { name: "m1", role: "controlplane", address: "192.0.2.1" } as const;
const origin = { file: "base.yaml" };
const parse = (text: string) => parseMachineConfig(text, origin);
const running = { hostname: "m1", version: "v1.13.8", platform: "metal", arch: "amd64" };

const root = (path: string, value: string) => path.split(".").reduceRight((inner, key) => `{${key}: ${inner}}`, value);
const kind = (name: string, fields: string) => `{apiVersion: v1alpha1, kind: ${name}, ${fields}}`;
const edit = (path: string, from = "YQ==", to = "Yg==") => [root(path, from), root(path, to)] as const;
const volume = (fields: string) => kind("UserVolumeConfig", `name: data, ${fields}`);
const keys = (...list: string[]) => `{provider: luks2, keys: [${list.join()}]}`;
const stable = "machine.features.stableHostname";
const [tpm, nodeId] = ["{slot: 0, tpm: {}}", "{slot: 1, nodeID: {}}"];
const installOn = (match: string) =>
  kind("UnattendedInstallConfig", `provisioning: {wipe: false, diskSelector: {match: "${match}"}}`);
const secretbox = (name: string) =>
  kind(
    "KubeEtcdEncryptionConfig",
    `config: {resources: [{resources: [secrets], providers: [{secretbox: {keys: [{name: ${name}, secret: a}]}}]}]}`,
  );

function inConfig(live: MachineConfig, config: MachineConfig, role: Role = "controlplane") {
  const change = { config, bootConfig: config, image: undefined, schematic: undefined };
  return findDangers({ ...node, role }, { ...running, config: live }, change).dangers.map(({ rule }) => rule.change);
}

const issuedBy = (issuer: string, endpoint = "https://a") =>
  `cluster: {controlPlane: {endpoint: "${endpoint}"}, apiServer: {extraArgs: {service-account-issuer: "${issuer}"}}}`;

const [oldCa, newCa] = [2024, 2026].map((year) => btoa(createAuthority({ notBefore: new Date(year, 0) }).certificate));

const dangerous: readonly (readonly [change: string, live: string, desired: string])[] = [
  ["ingress filter", "", kind("NetworkLinkIngressConfig", "name: eth0")],
  ["MTU", "", "machine: {network: {interfaces: [{interface: eth0, mtu: 9000}]}}"],
  ["NTS", "", kind("TimeSyncConfig", "ntp: {useNTS: true, servers: [a.test]}")],
  ["from DHCP", kind("DHCPv4Config", "name: eth0"), kind("LinkConfig", "name: eth0")],
  ["Talos CA", ...edit("machine.ca.crt")],
  ["Talos CA", "", root("machine.acceptedCAs", "[{crt: YQ==}]")],
  ["Kubernetes CA", root("cluster.ca.crt", "YQ=="), kind("KubeAPIServerCAConfig", "acceptedCAs: [b]")],
  ["older Talos CA", ...edit("machine.ca.crt", newCa, oldCa)],
  ["older Kubernetes CA", ...edit("cluster.ca.crt", newCa, oldCa)],
  ["etcd CA", ...edit("cluster.etcd.ca.key")],
  ["aggregator CA", ...edit("cluster.aggregatorCA.key")],
  ["service account key", ...edit("cluster.serviceAccount.key")],
  ["lacks the key", root("cluster.aescbcEncryptionSecret", "a"), ""],
  ["lacks the key", root("cluster.secretboxEncryptionSecret", "a"), secretbox("key1")],
  ["encryption of Kubernetes Secrets", "", root("cluster.secretboxEncryptionSecret", "a")],
  ["join token", "{machine: {token: a}, cluster: {token: b}}", "{machine: {token: b}, cluster: {token: a}}"],
  ["ID or secret", ...edit("cluster.secret")],
  ["cluster's name", root("cluster.clusterName", "a"), kind("KubeClusterConfig", "clusterName: b")],
  ["endpoint", ...edit("cluster.controlPlane.endpoint")],
  ["issuer", "", root("cluster.apiServer.extraArgs.service-account-issuer", "a")],
  ["issuer", issuedBy("https://a"), issuedBy("https://b")],
  ["load balancers", "", root("machine.nodeLabels", '{node.kubernetes.io/exclude-from-external-load-balancers: ""}')],
  [
    "Pod Security",
    "",
    kind("KubeAdmissionControlConfig", "name: PodSecurity, configuration: {defaults: {enforce: baseline}}"),
  ],
  ["role", ...edit("machine.type", "controlplane", "worker")],
  ["hostname", "", kind("HostnameConfig", "hostname: m2")],
  ["hostname", root("machine.network.hostname", "m1"), kind("HostnameConfig", "auto: stable")],
  ["registers", kind("KubeNodeConfig", ""), kind("KubeNodeConfig", "registerWithFQDN: yes")],
  ["loses its label", root("machine.nodeLabels", "{a: b}"), kind("KubeNodeConfig", "labels: {a: b}")],
  [
    "becomes tainted",
    root("cluster.allowSchedulingOnControlPlanes", "true"),
    kind("KubeNodeConfig", `labels: {${controlPlaneRole}: ""}, taints: {${controlPlaneRole}: NoSchedule}`),
  ],
  [
    "cluster network config",
    "{machine: {sysctls: {a: b}}, cluster: {network: {dnsDomain: cluster.local}}}",
    `{}\n---\n${kind("SysctlConfig", "params: {a: b}")}`,
  ],
  ["kube-proxy or CoreDNS", kind("KubeProxyConfig", "enabled: false"), ""],
  ["SideroLink", kind("SideroLinkConfig", "apiUrl: a"), ""],
  ["subnets", "", root("cluster.network.podSubnets", "[10.42.0.0/16]")],
  ["subnets", root("cluster.network.serviceSubnets", "[10.43.0.0/16]"), ""],
  ["DNS domain", "", root("cluster.network.dnsDomain", "lab.local")],
  ["Flannel", root("cluster.network.cni.name", "none"), ""],
  ["virtual IP", kind("Layer2VIPConfig", "name: 192.0.2.9"), ""],
  ["KubePrism", ...edit("machine.features.kubePrism.enabled", "true", "false")],
  ["API server's port changes", "", kind("KubeAPIServerConfig", "apiPort: 443")],
  [
    "authorizer",
    "",
    `${kind("KubeAPIServerConfig", "")}\n---\n${kind("KubeAuthorizerConfig", "name: rbac, type: RBAC")}`,
  ],
  ["default profile", "", kind("KubeSchedulerConfig", "config: {profiles: [{schedulerName: packing}]}")],
  ["a controller is disabled", "", root("cluster.controllerManager.extraArgs.controllers", "'*,-deployment'")],
  ["default audience", "", root("cluster.apiServer.extraArgs.api-audiences", "sts.example.com")],
  ["scheduler", "", kind("KubeSchedulerConfig", "enabled: false")],
  ["storage location", "", root("cluster.apiServer.extraArgs.etcd-prefix", "/new")],
  ["storage of etcd", "", root("cluster.etcd.extraArgs.force-new-cluster", "true")],
  ["downgraded", ...edit("cluster.etcd.image", "etcd:v3.6.4", "etcd:v3.5.21")],
  ["volume's encryption", "", root("machine.systemDiskEncryption.state", keys(tpm))],
  ["volume's encryption", kind("VolumeConfig", `name: EPHEMERAL, encryption: ${keys(tpm)}`), ""],
  ["volume's encryption", volume(`encryption: ${keys(tpm)}`), volume(`encryption: ${keys("{nodeID: {}}")}`)],
  ["removed or renamed", volume(""), kind("UserVolumeConfig", "name: other")],
  ["file system", volume(""), volume("filesystem: {type: ext4}")],
  ["volume's disk", "", kind("VolumeConfig", "name: ETCD, provisioning: {maxSize: 8GB}")],
  ["entire disks", "", volume("volumeType: disk")],
  ["extra disks", "", root("machine.disks", "[{device: /dev/sdb}]")],
  ["install disk changes", ...edit("machine.install.disk")],
  ["install disk changes", ...edit("machine.install.diskSelector.serial")],
  ["install disk changes", root("machine.install.disk", "/dev/sda"), installOn("disk.dev_path == '/dev/sdb'")],
  ["install disk changes", installOn("disk.serial == 'a'"), installOn("disk.serial == 'b'")],
  ["downgraded", root("cluster.etcd.image", "etcd:v3.6.4"), ""],
  ["downgraded", "", root("cluster.etcd.image", "etcd:v3.6.4")],
  ["downgraded", ...edit("cluster.etcd.image", "etcd:v3.6.4", "etcd:latest")],
  ["Wiping", root("machine.install.disk", "/dev/sda"), kind("UnattendedInstallConfig", "")],
  ["may not exist", "", root("machine.files", "[{op: append, path: /etc/motd}]")],
  ["PCI", "", kind("PCIDriverRebindConfig", "name: a, targetDriver: vfio-pci")],
  ["BIOS", root("machine.install.legacyBIOSSupport", "true"), ""],
  ["wipes the system disk", "", root("machine.install.extraKernelArgs", "[talos.experimental.wipe=system]")],
  ["custom installer", ...edit("machine.install.image", "own/talos:v1.13.8", "ghcr.io/siderolabs/installer:v1.13.8")],
];

const harmless: readonly (readonly [live: string, desired: string])[] = [
  [
    root("cluster.controlPlane.endpoint", "'https://a:6443'"),
    "{version: v1alpha1, cluster: {controlPlane: {endpoint: 'https://a:6443'}, apiServer: {extraArgs: {api-audiences: 'sts.example.com,https://a:6443'}}}}",
  ],
  [
    "",
    kind("KubeSchedulerConfig", "config: {profiles: [{schedulerName: default-scheduler}, {schedulerName: packing}]}"),
  ],
  ["", kind("KubeSchedulerConfig", "config: {profiles: [{plugins: {}}]}")],
  ["", root("cluster.controllerManager.extraArgs.controllers", "'*,tokencleaner,-node-ipam-controller'")],
  edit("machine.sysctls.a"),
  [root("cluster.controlPlane.endpoint", "https://a"), issuedBy("https://a")],
  [root("machine.install.disk", "/dev/sda"), installOn("disk.serial == 'a'")],
  edit("machine.install.diskSelector", "{serial: a}", "{serial: a, model: null}"),
  edit("machine.install.image", "ghcr.io/siderolabs/installer:v1.13.8", "own/talos:v1.13.8"),
  ["", root("machine.install.wipe", "false")],
  [root("machine.install.disk", "/dev/sda"), installOn("disk.dev_path == '/dev/sda'")],
  edit("cluster.apiServer.extraArgs.v"),
  edit("machine.type", "init", "controlplane"),
  edit("cluster.etcd.image", "etcd:v3.6.4", "etcd:v3.6.5"),
  edit("machine.install.image", "own/talos:v1.13.8", "own/talos:v1.13.9"),
  ["", root("cluster.network", "{dnsDomain: cluster.local, podSubnets: [10.244.0.0/16]}")],
  ["", kind("HostnameConfig", "hostname: m1.lab")],
  ["", volume(`encryption: ${keys(tpm)}`)],
  ["", kind("VolumeConfig", "name: EPHEMERAL, provisioning: {maxSize: 80GB}")],
  ["", root("machine.files", "[{op: overwrite, path: /etc/nfsmount.conf}]")],
  ["", root("machine.files", "[{op: create, path: /var/a}, {op: append, path: /var/a}]")],
  [volume(""), volume("filesystem: {type: xfs}, provisioning: {maxSize: 1TB}")],
  [volume(`encryption: ${keys(tpm)}`), volume(`encryption: ${keys(nodeId, tpm)}`)],
  [
    root("machine.systemDiskEncryption.state", keys(tpm)),
    kind("VolumeConfig", `name: STATE, encryption: ${keys(tpm)}`),
  ],
  [root("machine.network.interfaces", "[{vip: {ip: 192.0.2.9}}]"), kind("Layer2VIPConfig", "name: 192.0.2.9")],
  [root("cluster.network.cni.name", "none"), kind("KubeNetworkConfig", "dnsDomain: cluster.local")],
];

const factory = (name = "metal", tag = "v1.13.8") => `factory.talos.dev/${name}-installer/${"b".repeat(64)}:${tag}`;
const board = (name: string) => `overlay: {image: siderolabs/sbc, name: ${name}}`;
const ownInstaller = parse(root("machine.install.image", "own/talos:v1.13.8"));
const pi = { arch: "arm64", schematic: board("rpi_generic") };

const upgrades: readonly { changes: string[]; live?: Partial<CurrentNode>; image?: string; schematic?: string }[] = [
  { changes: [] },
  { changes: [], live: pi, schematic: board("rpi_generic") },
  { changes: [], live: { ...pi, schematicId: "b".repeat(64) } },
  { changes: ["platform"], image: factory("digital-ocean") },
  { changes: ["platform"], live: { platform: "nocloud" }, image: factory("metal").replace("metal-", "") },
  { changes: ["platform"], live: { platform: "nocloud" }, image: "ghcr.io/siderolabs/installer:v1.13.8" },
  { changes: [], image: factory("metal").replace("metal-", "") },
  { changes: ["architecture"], schematic: board("rpi_generic") },
  { changes: ["architecture"], image: "own/talos-arm64:v1.13.8" },
  { changes: ["overlay"], live: pi, schematic: "customization: {}" },
  { changes: ["overlay"], live: pi, schematic: board("rock5b") },
  { changes: ["overlay"], live: pi },
  { changes: [], image: "own/talos-amd64:v1.13.8" },
  { changes: [], live: { schematic: "customization: {}" } },
  { changes: ["how Talos starts"], schematic: "customization: {extraKernelArgs: [talos.halt_if_installed=1]}" },
  { changes: ["kernel arguments"], live: { config: parse(root("machine.install.extraKernelArgs", "[quiet]")) } },
  { changes: ["custom installer"], live: { config: ownInstaller } },
  { changes: [], live: { config: ownInstaller }, image: "own/talos:v1.13.8-2" },
  { changes: [], live: { config: ownInstaller, schematicId: "a".repeat(64) } },
  { changes: [], live: { platform: "container" } },
  { changes: ["Kubernetes version"], image: factory("metal", "v1.14.0") },
  { changes: ["Kubernetes version"], image: factory("metal", "v1.13.9") },
  { changes: ["Kubernetes version"], live: { version: "v1.13.98" }, image: factory("metal", "v1.13.99") },
  { changes: [], live: { version: "v1.13.99-own" }, image: factory("metal", "v1.13.99") },
  { changes: [], live: { version: "v1.13.5" } },
];

function generate(version: string, role: Role, secret: (name: string) => string): MachineConfig {
  const pairs = ["os", "etcd", "k8s", "k8saggregator", "k8sserviceaccount"].map(
    (name) => [name, { crt: secret(`${name}-crt`), key: secret(`${name}-key`) }] as const,
  );
  const bundle = {
    cluster: { id: secret("id"), secret: secret("secret") },
    secrets: { bootstraptoken: secret("boot"), secretboxencryptionsecret: secret("box") },
    trustdinfo: { token: secret("trustd") },
    certs: Object.fromEntries(pairs),
  };
  return generateConfig({
    role,
    origin,
    bundle: parseSecretsBundle(buildMap(bundle, origin), origin.file),
    talosVersion: buildScalar(version, origin),
    kubernetesVersion: buildScalar("v1.34.1", origin),
    clusterName: buildScalar("main", origin),
    endpoint: buildScalar("https://192.0.2.9:6443", origin),
    installImage: buildScalar(factory("metal", version), origin),
    installDisk: "/dev/sda",
  });
}

describe("findDangers()", () => {
  test.each(dangerous)("finds '%s' in %s → %s", (change, live, desired) => {
    expect(inConfig(parse(live), parse(desired))).toEqual([expect.stringContaining(change)]);
    expect(inConfig(parse(desired), parse(desired))).toEqual([]);
  });

  test("finds a worker that is excluded from load balancers", () => {
    const excluded = root("machine.nodeLabels", '{node.kubernetes.io/exclude-from-external-load-balancers: ""}');
    expect(inConfig(parse(""), parse(excluded), "worker")).toEqual([expect.stringContaining("load balancers")]);
  });

  test.each(harmless)("accepts %s → %s", (live, desired) => {
    expect(inConfig(parse(live), parse(desired))).toEqual([]);
  });

  test.each(upgrades)("finds $changes in an upgrade (%#)", ({ changes, live, image = factory(), schematic }) => {
    const change = { config: undefined, bootConfig: parse(""), image, schematic };
    const found = findDangers(node, { ...running, config: parse(""), ...live }, change);
    expect(found.dangers.map(({ rule }) => rule.change)).toEqual(changes.map((text) => expect.stringContaining(text)));
  });

  test("accepts a new Talos if the Kubernetes version is pinned", () => {
    const config = generate("v1.13.8", "controlplane", btoa);
    const change = { config: undefined, bootConfig: config, image: factory("metal", "v1.14.0"), schematic: undefined };
    expect(findDangers(node, { ...running, config }, change).dangers).toEqual([]);
  });

  test("finds the dangers of a config and of an image together, each once", () => {
    const config = parse(`machine: {token: b, install: {image: "${factory()}"}}`);
    const live = parse("machine: {token: a, install: {image: own/talos:v1.13.8}}");
    const change = { config, bootConfig: config, image: factory("digital-ocean"), schematic: undefined };

    const found = findDangers(node, { ...running, config: live }, change);

    expect(found.dangers.map(({ rule }) => rule.change)).toEqual(
      ["join token", "custom installer", "platform"].map((text) => expect.stringContaining(text)),
    );
  });

  test("finds an installer whose registry lacks the node's architecture", () => {
    const change = { config: undefined, bootConfig: parse(""), image: factory(), schematic: undefined };
    const found = findDangers(node, { ...running, config: parse("") }, { ...change, architectures: ["arm64"] });
    expect(found.dangers).toMatchObject([{ place: "amd64 → arm64" }]);
  });

  test.each([
    { hostname: "talos-a1b-c2d", was: "true", desired: "true", places: [] },
    { hostname: "talos-a1b-c2d", was: "true", desired: "false", places: ["the generated hostname"] },
    { hostname: "talos-2001db81", was: "false", desired: "true", places: ["the generated hostname"] },
  ])("compares how $hostname is generated: stable is $desired", ({ hostname, was, desired, places }) => {
    const [live, config] = [parse(root(stable, was)), parse(root(stable, desired))];
    const change = { config, bootConfig: config, image: undefined, schematic: undefined };
    const found = findDangers(node, { ...running, hostname, config: live }, change);
    expect(found.dangers.map(({ place }) => place)).toEqual(places);
  });

  test("has a case for every rule but the one that only a plan checks", () => {
    const tested = [...dangerous.map(([change]) => change), ...upgrades.flatMap(({ changes }) => changes)];
    expect(dangerRules.filter(({ change }) => !tested.some((text) => change.includes(text)))).toEqual([
      unreadableConfigRule,
    ]);
  });

  test.each(["controlplane", "worker"] as const)("accepts a generated %s config in the form of any version", (role) => {
    for (const secret of [btoa, (name: string) => `ref+op://lab/talos/${name}`]) {
      const forms = ["v1.11.6", "v1.13.9", "v1.14.0", "v1.15.0"].map((version) => generate(version, role, secret));
      expect(forms.flatMap((live) => forms.flatMap((desired) => inConfig(live, desired, role)))).toEqual([]);
    }
  });
});

describe("findDangers() for a pull request that guesses a secret", () => {
  const reference = "ref+op://lab/talos/name";

  function resolve({ documents }: MachineConfig, secret: string): MachineConfig {
    const fill = (scalar: ScalarNode) =>
      scalar.text === reference ? { ...scalar, value: new Secret(secret, [reference]) } : scalar;
    return {
      documents: documents.map((document) => {
        const root = mapScalars(document.root, fill);
        return root.kind === "map" ? { ...document, root } : document;
      }),
    };
  }

  const endpointAt = (url: string) => root("cluster.controlPlane.endpoint", `"${url}"`);
  const appendTo = (...paths: string[]) =>
    root("machine.files", `[${paths.map((path) => `{op: append, path: "${path}"}`)}]`);

  test.each([
    { change: "issuer", secret: "https://a", base: endpointAt, head: (guess: string) => issuedBy(guess, reference) },
    { change: "may not exist", secret: "/var/a", base: appendTo, head: (guess: string) => appendTo(reference, guess) },
  ])("finds '$change' for a right guess as for a wrong one", ({ change, secret, base, head }) => {
    const markProposals = createProposalMarker([parse(base(reference))]);
    const judge = (guess: string) => inConfig(parse(base(secret)), resolve(markProposals(parse(head(guess))), secret));

    expect(judge(secret)).toEqual([expect.stringContaining(change)]);
    expect(judge(`${secret}b`)).toEqual(judge(secret));
  });

  test("accepts an existing file whose path is a secret", () => {
    expect(inConfig(parse(appendTo("/var/a")), resolve(parse(appendTo(reference)), "/var/a"))).toEqual([]);
  });

  test("accepts an issuer that repeats an endpoint which is no secret", () => {
    const [live, desired] = [parse(""), parse(issuedBy("https://a"))];
    expect(inConfig(live, createProposalMarker([live])(desired))).toEqual([]);
  });
});

test.each([
  { name: "reads the schematic of the image", id: "b", places: [] },
  { name: "doesn't take another schematic for that of the image", id: "c", places: ["rpi_generic → unknown"] },
])("findDesiredDangers() $name", ({ id, places }) => {
  const config = parse("");
  const schematic = { id: id.repeat(64), text: pi.schematic, file: "schematic.yaml" };
  const desired = { node, config, image: factory(), schematic, notes: [] };

  const { dangers } = findDesiredDangers(desired, { ...running, ...pi, config }, { config: false, image: true });

  expect(dangers.map(({ place }) => place)).toEqual(places);
});

test("warnOfBootDangers() warns only of what can stop a new machine's boot", () => {
  const config = parse("machine: {install: {wipe: true}, files: [{op: append, path: /etc/motd}]}");
  expect(warnOfBootDangers({ node, config })).toMatchObject([{ message: expect.stringContaining("may not exist") }]);
});

test("compareRevisions() warns of a danger at its line, without its value", () => {
  const revision = (token: string) => ({ node, config: parse(`machine:\n  token: ${token}\n`), notes: [] });
  expect(compareRevisions(revision("new"), revision("old"))).toMatchObject({
    notes: [{ severity: "warning", message: "A join token changes (machine.token)", location: { line: 2 } }],
  });
});

test.each([
  { from: "op://home/talos/NEW", to: "op://home/talos/KEY", name: "key2", says: "Secrets changes" },
  { from: "YQ==", to: "op://home/talos/KEY", name: "key2", says: "Secrets changes" },
  { from: "op://home/talos/KEY", to: "op://home/talos/KEY", name: "key1", says: "lacks the key" },
  { from: "YQ==", to: "Yg==", name: "key2", says: "lacks the key" },
])("compareRevisions() says `$says` if the Secrets key $from becomes $name with $to", ({ from, to, name, says }) => {
  const base = { node, config: parse(root("cluster.secretboxEncryptionSecret", `"${from}"`)), notes: [] };
  const head = { ...base, config: parse(secretbox(name).replace("secret: a", `secret: "${to}"`)) };

  expect(compareRevisions(head, base)).toMatchObject({
    notes: expect.arrayContaining([expect.objectContaining({ message: expect.stringContaining(says) })]),
  });
});
