/** What Talos 1.15 adds to a config. See Talos v1.15.0, pkg/machinery/config/types/. */
import { describe, expect, test } from "vitest";
import { compareConfigs } from "../../../src/diff/compare-configs.ts";
import { compareSettings } from "../../../src/diff/compare-forms.ts";
import { findDangers } from "../../../src/diff/dangers/find-dangers.ts";
import { findDelays } from "../../../src/diff/delayed-changes.ts";
import { forecastRestarts } from "../../../src/diff/forecast-restarts.ts";
import { documentPlace, placeBelow } from "../../../src/diff/redaction/classify-path.ts";
import { applyPatches } from "../../../src/talos/merge/apply-patches.ts";
import { parsePatch } from "../../../src/talos/merge/parse-patch.ts";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { validateConfig } from "../../../src/talos/validation/validate-config.ts";
import { plainConfig } from "../../support/plain-config.ts";
import { configWith } from "../validation/cases.ts";

const [before, version] = ["v1.14.1", "v1.15.0"];
const origin = { file: "node.yaml" };
const parse = (change: string) => parseMachineConfig(configWith(change), origin);

const tmpfs = (fields: string) => `UserVolumeConfig {name: a, volumeType: tmpfs, ${fields}}`;
const extension = (...paths: string[]) =>
  `ExtensionServiceConfig {name: a, configFiles: [${paths.map((path) => `{content: a, mountPath: ${path}}`)}]}`;
const existing = (match: string) => `ExistingVolumeConfig {name: a, discovery: {volumeSelector: {match: "${match}"}}}`;
const inlineData = (fields: string) => `InlineDataVolumeConfig {name: a, ${fields}}`;
const directory = (mount: string) => `UserVolumeConfig {name: a, volumeType: directory, mount: {${mount}}}`;
const nothing = "debug: false";
const container = (fields: string, name = "a") =>
  `ContainerConfig {name: ${name}, image: "a.test/b@sha256:${"0".repeat(64)}", ${fields}}`;
const machine = (fields: string) => `VirtualMachineConfig {name: a, ${fields}}`;
const volume = (fields: string) => `VolumeConfig {name: EPHEMERAL, provisioning: {${fields}}}`;
const nfs = (fields: string) =>
  `ExternalVolumeConfig {name: a, filesystemType: nfs, mount: {nfs: {path: /a, version: 4.1, ${fields}}}}`;
const authorizer = (fields: string) => `KubeAuthorizerConfig {name: a, type: Webhook, ${fields}}`;
const authorizedBy = (kubeconfig: string) => authorizer(`webhook: {timeout: 3s}, kubeconfig: ${kubeconfig}`);
const tokenWebhook = "KubeAuthenticationWebhookConfig {kubeconfig: a, cacheTTL: 0s}";
const tokenFlag = "{authentication-token-webhook-version: v1}";
const vxlan = (fields = "") => `VXLANConfig {name: a, id: 7, parent: eth0, ${fields}}`;
const ingress = (fields = "") => `NetworkLinkIngressConfig {name: eth0, ${fields}}`;
const seccomp = (name: string, action = "SCMP_ACT_LOG") =>
  `SeccompProfileConfig {name: ${name}, profile: {defaultAction: ${action}}}`;
const seccompInRoot = "machine.seccompProfiles: [{name: a, value: {defaultAction: SCMP_ACT_LOG}}]";

describe("validateConfig()", () => {
  const codes = async (change: string, talosVersion = version) =>
    (await validateConfig(parse(change), { talosVersion })).map(({ code }) => code);

  test.each([
    "BGPInstanceConfig {name: a, localASN: 1, neighbors: [{link: eth0, authPassword: a, ebgpMultiHop: 2}]}",
    "ContentLibraryConfig {name: a, backing: {volume: a}}",
    "CPUPartitionConfig {kubepods: {cpus: 2-3}}",
    "CPUScalingConfig {name: a, selector: {match: true}, governor: powersave}",
    "EthernetConfig {name: eth0, flowControl: {rx: false}}",
    "FilesystemTrimConfig {interval: 24h, chunkSize: 1GiB, chunkDelay: 1s, minLength: 1MiB}",
    "KmsgLogConfig {name: a, url: 'udp://a.test:514', extraTags: {a: b}}",
    "KubeCredentialProviderConfig {configuration: {providers: []}, configFiles: [{name: a, content: b}]}",
    "KubeFlannelCNIConfig {backendType: vxlan, healthzPort: 8081}",
    "KubeSpanConfig {filters: {peerEndpoints: ['!10.0.0.0/8']}}",
    "MacVLANConfig {name: a, parent: eth0, mode: bridge}",
    "SecurityProfileConfig {ignoreCtrlAltDelete: true, selinuxCategories: true}",
    "StaticEndpointsConfig {addresses: [192.0.2.1], hostnames: [a.test]}",
    "StoragePoolConfig {name: a, volume: {name: a}}",
    "UserVolumeConfig {name: a, volumeType: disk, provisioning: {grow: true, diskSelector: {match: '!system_disk'}}}",
    tmpfs("provisioning: {maxSize: 64MiB}"),
    tmpfs("provisioning: {maxSize: 75%}, mount: {secure: true}"),
    "VirtualMachineProfileConfig {name: a, machine: q35, cpu: {mode: host-model}}",
    "VolumeConfig {name: EPHEMERAL, trim: {chunkDelay: 0s}}",
    "WorkloadResourceConfig {kubepods: {memory: {limit: 8GiB}}}",
    "WorkloadResourceConfig {reserved: {memory: 1GiB}, kubepods: {memory: {limit: 90%}}}",
    "InlineDataVolumeConfig {name: a, secret: true, files: {a.ini: {mode: 0o600, contents: b}}}",
    "EthernetConfig {name: a, selector: {match: 'link.mtu > 0u'}}",
    "LinkConfig {name: a, addresses: [{address: 10.0.0.1/8, scope: link}]}",
    "UserVolumeConfig {name: a, volumeType: directory, mount: {owner: 1, group: 1, mode: 0o750}}",
    container("security: {readOnlyRootFS: true}"),
    machine("powerState: running, cpu: {count: 2, slice: a}, memory: {size: 1GiB}, firmware: {type: uefi}"),
    container("mounts: [{volume: {name: a, destination: /a}, userVolume: {name: a, destination: /a}}]"),
    container("security: {seccompProfile: unconfined}"),
    `${container("lifecycle: {dependsOn: {containers: [{name: b, condition: running}]}}")} + ${container("", "b")}`,
    `${seccomp("b")} + ${seccompInRoot}`,
    existing("!system_disk"),
    existing("boot_disk.orValue(false)"),
    existing("boot_disk == optional.of(true)"),
    volume(`diskSelector: {match: "disk.device_mapper_kind == 'mpath'"}`),
    "LinkAliasConfig {name: a, selector: {match: 'has(link.vxlan) || has(link.mac_vlan)'}}",
    nfs("server: a.test"),
    authorizedBy("a"),
    tokenWebhook,
    vxlan(),
    ingress(),
  ])("accepts only since 1.15: %s", async (change) => {
    expect(await codes(change)).toEqual([]);
    expect(await codes(change, before)).not.toEqual([]);
  });

  test.each([
    ["value_forbidden", authorizer("webhook: {connectionInfo: {type: KubeConfigFile}}")],
    [
      "value_forbidden",
      `KubeAPIServerConfig {image: "registry.k8s.io/kube-apiserver:v1.37.0", extraArgs: ${tokenFlag}}`,
    ],
    ["value_invalid", "KubeAuthorizerConfig {name: RBAC, type: RBAC}"],
    ...["etc/a", "/", "/etc/", "/etc//a", "/etc/../a", "/./a"].map((path) => ["value_invalid", extension(path)]),
    ["value_duplicate", extension("/a", "/a")],
    ["value_conflict", extension("/a/b/c", "/a/b-c", "/a/b")],
  ])("finds %s only since 1.15: %s", async (code, change) => {
    expect(await codes(change)).toContain(code);
    expect(await codes(change, before)).not.toContain(code);
  });

  test.each([
    [container("runAs: {uid: 4294967294}"), version, []],
    [extension("/a/.b", "/a/..b", "/a/b", "/a/bc"), version, []],
    ["TimeSyncConfig {ptp: {devices: [/dev/clock]}}", "v1.13.11", ["value_invalid"]],
    ["TimeSyncConfig {ptp: {devices: [/dev/clock]}}", "v1.14.2", []],
    ["TimeSyncConfig {ptp: {devices: [/dev/clock]}}", "v1.14.3", ["value_invalid"]],
    ["EtcFileConfig {name: iscsi/iscsid.conf}", "v1.14.7", ["talos_too_old"]],
    ["EtcFileConfig {name: iscsi/iscsid.conf}", "v1.14.8", []],
    ["EtcFileConfig {name: nvme/discovery.conf}", version, []],
    ["EtcFileConfig {name: iscsi/initiatorname.iscsi}", version, ["value_forbidden"]],
    ["EtcFileConfig {name: nvme/hostnqn}", version, ["value_forbidden"]],
    ["EtcFileConfig {name: nvme}", version, ["value_forbidden"]],
  ])("finds in %s for %s: %j", async (change, talosVersion, expected) => {
    expect(await codes(change, talosVersion)).toEqual(expected);
  });

  test.each([
    ["value_conflict", `${seccomp("a")} + ${seccompInRoot}`],
    ["value_conflict", `${tokenWebhook} + cluster.apiServer.extraArgs: ${tokenFlag}`],
    ["value_conflict", container("dependsOn: {time: true}, lifecycle: {dependsOn: {time: true}}")],
    ["value_conflict", container("lifecycle: {dependsOn: {containers: [{name: a}]}}")],
    ["value_forbidden", tmpfs("provisioning: {minSize: 1MiB, maxSize: 2MiB}")],
    ["value_forbidden", tmpfs("provisioning: {maxSize: 2MiB}, filesystem: {type: xfs}")],
    ["value_invalid", tmpfs("provisioning: {maxSize: -2MiB}")],
    ["value_missing", tmpfs("mount: {secure: true}")],
    ["value_duplicate", `${vxlan()} + LinkConfig {name: a}`],
    ["value_forbidden", "ExternalVolumeConfig {name: a, filesystemType: nfs, mount: {virtiofs: {tag: a}}}"],
  ])("finds %s in %s", async (code, change) => {
    expect(await codes(change)).toEqual([code]);
  });

  test.each([
    "WorkloadResourceConfig {reserved: {memory: 5%}}",
    machine("cpu: {count: auto}"),
    "MacVLANConfig {name: a}",
  ])("refuses %s", async (change) => {
    expect(await validateConfig(parse(change), { talosVersion: version })).toMatchObject([{ severity: "error" }]);
  });
});

test.each([
  [
    version,
    "minSize: 1GB, diskSelector: {match: a}",
    "grow: true",
    "minSize: 1GB, diskSelector: {match: a}, grow: true",
    volume,
  ],
  ["v1.14.4", "minSize: 1GB", "grow: true", "grow: true", volume],
  ["v1.14.5", "minSize: 1GB", "maxSize: 2GB", "minSize: 1GB, maxSize: 2GB", volume],
  ["v1.14.9", "maxSize: 1GB", "maxSize: 50%", "maxSize: 1GB", volume],
  ["v1.14.4", "diskSelector: {match: a}", "grow: true", "diskSelector: {}, grow: true", volume],
  ["v1.14.5", "diskSelector: {match: a}", "grow: true", "diskSelector: {match: a}, grow: true", volume],
  [version, "maxSize: 1GB", "maxSize: 50%", "maxSize: 50%", volume],
  [version, "args: [a]", "args: [b]", "args: [b]", container],
  [version, "secret: true, files: {a: {}}", "files: {b: {}}", "files: {a: {}, b: {}}", inlineData],
  [
    version,
    "security: {machinedAccess: true}",
    "security: {profile: restricted}",
    "security: {profile: restricted}",
    container,
  ],
  [
    version,
    "{a: true}",
    "{b: true}",
    "{a: true, b: true}",
    (map: string) => `EthernetConfig {name: a, features: ${map}}`,
  ],
  [version, "4.1", "3", "4.1", (number: string) => nfs("server: a").replace("4.1", number)],
  ["v1.14.0", "a", "b", "a, b", (names: string) => `ResolverConfig {searchDomains: {domains: [${names}]}}`],
  [before, "args: [a]", "args: [b]", "args: [a, b]", container],
  [
    version,
    "security: {seccompProfile: {type: localhost, localhostProfile: a.json}}",
    "security: {seccompProfile: unconfined}",
    "security: {seccompProfile: {type: unconfined}}",
    container,
  ],
  [
    version,
    "lifecycle: {healthCheck: {tcp: {port: 1}, interval: 5s}}",
    "lifecycle: {healthCheck: {grpc: {port: 2}}}",
    "lifecycle: {healthCheck: {grpc: {port: 2}}}",
    container,
  ],
  [
    version,
    "disks: [{name: a, size: 1GB}]",
    "disks: [{name: a, bus: sata}, {name: b}]",
    "disks: [{name: a, size: 1GB, bus: sata}, {name: b}]",
    machine,
  ],
  [version, "destinationAddresses: [10.0.0.0/8]", "destinationAddresses: []", "destinationAddresses: []", ingress],
])("applyPatches() in %s merges %s and %s to %s", (talosVersion, base, patch, expected, write) => {
  const document = write(patch).replace(/^(\w+) \{/, "{apiVersion: v1alpha1, kind: $1, ");

  const { config } = applyPatches(parse(write(base)), [parsePatch(document, origin)], { talosVersion });

  expect(plainConfig(config)).toEqual(plainConfig(parse(write(expected))));
});

test.each([
  { live: seccompInRoot, desired: seccomp("a"), isSame: true },
  { live: seccompInRoot, desired: seccomp("a", "SCMP_ACT_ALLOW"), isSame: false },
  { live: authorizedBy("a"), desired: authorizedBy("b"), isSame: false },
])("compareSettings() of $live and $desired finds no difference: $isSame", ({ live, desired, isSame }) => {
  expect(compareSettings(parse(desired), parse(live)).length === 0).toBe(isSame);
});

test.each([
  [container("security: {seccompProfile: {type: default}}"), container("security: {seccompProfile: default}")],
  [container("dependsOn: {containers: [b]}"), container("dependsOn: {containers: [{name: b}]}")],
  [directory("mode: 0o750, owner: 16"), directory("mode: 0750, owner: 0x10")],
  [
    machine("networking: {interfaces: [{name: a}]}"),
    machine("networking: {interfaces: [{name: a, attachment: macvtap}]}"),
  ],
])("compareConfigs() finds no difference after Talos has written %s for %s", (live, desired) => {
  expect(compareConfigs(parse(desired), parse(live))).toEqual([]);
});

test.each([
  { live: nothing, desired: tokenWebhook, found: ["grant", "kube-apiserver"] },
  { live: authorizedBy("a"), desired: authorizedBy("b"), found: ["grant", "kube-apiserver"] },
  { live: nothing, desired: "WorkloadResourceConfig {kubepods: {memory: {limit: 8GiB}}}", found: ["kubelet"] },
  { live: nothing, desired: "WorkloadResourceConfig {virtualMachines: {memory: {limit: 8GiB}}}", found: [] },
  { live: ingress(), desired: ingress("destinationAddresses: []"), found: ["network"] },
  { live: ingress(), desired: nothing, found: [] },
  { live: nfs("server: a"), desired: nfs("server: b"), found: ["disks"] },
  { live: nfs("server: a"), desired: nfs("server: a, connections: 4"), found: [] },
  { live: "StoragePoolConfig {name: a, volume: {name: a}}", desired: nothing, found: ["disks"] },
  { live: vxlan("mtu: 1400"), desired: vxlan(), found: ["network", "reboot"] },
  { live: "EthernetConfig {name: eth0, flowControl: {rx: false}}", desired: nothing, found: ["reboot"] },
  { live: seccompInRoot, desired: seccomp("a"), found: [] },
])("a change from $live to $desired means $found", ({ live, desired, found }) => {
  const node = { name: "m1", role: "controlplane", address: "192.0.2.1" } as const;
  const current = { config: parse(live), hostname: node.name, version, platform: "metal" };
  const config = parse(desired);
  const documents = compareConfigs(config, current.config);

  const { dangers, grants } = findDangers(node, current, {
    config,
    bootConfig: config,
    image: undefined,
    schematic: undefined,
  });

  expect(
    new Set([
      ...[...dangers, ...grants].map(({ rule }) => rule.consent ?? "grant"),
      ...forecastRestarts(documents, node.role),
      ...findDelays(documents, version).map(({ waitsFor }) => waitsFor),
    ]),
  ).toEqual(new Set(found));
});

test.each([
  ["BGPInstanceConfig", "neighbors.0.authPassword", "secret"],
  ["KubeAuthenticationWebhookConfig", "kubeconfig", "text"],
  ["InlineDataVolumeConfig", "files.a.contents", "text"],
  ["KubeAuthorizerConfig", "kubeconfig", "text"],
  ["KubeCredentialProviderConfig", "configFiles.0.content", "text"],
  ["VirtualMachineConfig", "guest.cloudInit.userData", "text"],
])("placeBelow() hides what Talos redacts: %s %s", (kind, path, visibility) => {
  const place = path.split(".").reduce(placeBelow, documentPlace({ apiVersion: "v1alpha1", kind }));

  expect(place.class).toBe(visibility);
});

test.each([
  ["tmpfs", "", "restart"],
  ["partition", ", diskSelector: {match: a}", "new-volume"],
])("a new size of a %s volume waits for its own event", (type, selector, waitsFor) => {
  const sized = (size: string) =>
    parse(`UserVolumeConfig {name: a, volumeType: ${type}, provisioning: {maxSize: ${size}${selector}}}`);

  expect(findDelays(compareConfigs(sized("1GiB"), sized("2GiB")), version)).toMatchObject([{ waitsFor }]);
});
