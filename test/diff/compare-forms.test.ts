import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { listKeptLines } from "../../src/diff/compare-forms.ts";
import { createProposalMarker } from "../../src/diff/limit-guesses.ts";
import { compareRevisions } from "../../src/diff/offline/compare-revisions.ts";
import type { Role } from "../../src/talos/role.ts";
import { mapScalars, type ScalarNode } from "../../src/talos/tree/config-node.ts";
import { type MachineConfig, parseMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { Secret } from "../../src/talos/tree/secret.ts";
import { validateConfig } from "../../src/talos/validation/validate-config.ts";

const parse = (text: string) => parseMachineConfig(text, { file: "base.yaml" });
const root = (path: string, value: string) => path.split(".").reduceRight((inner, key) => `{${key}: ${inner}}`, value);
const kind = (name: string, fields = "") => `\n---\n{apiVersion: v1alpha1, kind: ${name}Config, ${fields}}`;
const talosVersion = "v1.14.1";
const byTalos = (name: string) => readFileSync(`test/talos/generate/by-talos/${name}.yaml`, "utf8");

function compare(base: MachineConfig, head: MachineConfig, role: Role = "controlplane") {
  const revision = (config: MachineConfig) => ({
    node: { name: "m1", role, address: "" },
    config,
    talosVersion,
    notes: [],
  });
  const diff = compareRevisions(revision(head), revision(base));
  if (diff.kind !== "changed") throw new Error("the configs are the same");
  return { reboot: diff.reboot.kind, notes: diff.notes, messages: diff.notes.map(({ message }) => message) };
}

/** The second config gets an empty root document, unless it starts with its own. */
const move = (before: string, after: string) => compare(parse(before), parse(after.replace(/^\n/, "{}\n")));
const settingsOf = ({ notes }: ReturnType<typeof move>) =>
  notes.filter(({ code }) => code === "setting_changes").map(({ message }) => message.replaceAll("`", ""));

const authorizers = kind("KubeAuthorizer", "name: n, type: Node") + kind("KubeAuthorizer", "name: r, type: RBAC");
const anonymous = (settings: string) => kind("KubeAuthentication", `configuration: {anonymous: ${settings}}`);
const probesOnly = anonymous("{enabled: true, conditions: [{path: /livez}, {path: /readyz}]}");
const role = "node-role.kubernetes.io/control-plane";
const subnets = "podSubnets: [10.244.0.0/16], serviceSubnets: [10.96.0.0/12]";
const install = (match: string, wipe = "wipe: false,") =>
  kind("UnattendedInstall", `provisioning: {${wipe} diskSelector: {match: '${match}'}}`);
const file = (path: string, content: string, op = "create") =>
  root("machine.files", `[{op: ${op}, path: ${path}, permissions: 0o644, content: "${content}"}]`);

describe("a pure move", () => {
  test.each([
    [root("machine.sysctls", "{a: 1}"), kind("Sysctl", 'params: {a: "1"}')],
    [root("machine.env", "{A: b}"), kind("Environment", "variables: {A: b}")],
    [
      root("machine.kernel.modules", "[{name: a}, {name: b}]"),
      kind("KernelModule", "name: b") + kind("KernelModule", "name: a"),
    ],
    [root("machine.time", "{disabled: false, servers: [/dev/ptp0]}"), kind("TimeSync", "ptp: {devices: [/dev/ptp0]}")],
    [root("machine.features.stableHostname", "true"), kind("Hostname", "auto: stable")],
    [root("machine.features.kubePrism.enabled", "true"), kind("KubePrism", "port: 7445")],
    [
      root("machine.network.extraHostEntries", "[{ip: 192.0.2.1, aliases: [a, b]}]"),
      kind("StaticHost", "name: 192.0.2.1, hostnames: [b, a]"),
    ],
    [file("/etc/nfsmount.conf", "a", "overwrite"), kind("EtcFile", "name: nfsmount.conf, contents: a")],
    [
      file("/etc/cri/conf.d/20-customization.part", "[a]\\n  x = 1\\n  y = 2"),
      kind("CRICustomization", 'name: one, content: "a.y=2"') + kind("CRICustomization", 'name: two, content: "a.x=1"'),
    ],
    [root("machine.kernel.modules", "[{name: a}, {name: a}]"), kind("KernelModule", "name: a")],
    [
      root("machine.network", "{nameservers: [192.0.2.1], searchDomains: []}"),
      kind("Resolver", "nameservers: [{address: 192.0.2.1}], searchDomains: {domains: []}"),
    ],
    [
      root("machine.pods", "[{metadata: {name: a, namespace: x}}, {metadata: {name: a, namespace: y}}]"),
      kind("KubeStaticPod", "name: x, pod: {metadata: {name: a, namespace: x}}") +
        kind("KubeStaticPod", "name: y, pod: {metadata: {name: a, namespace: y}}"),
    ],
    [
      "{cluster: {network: {cni: {name: custom, urls: [https://a/b]}}, extraManifestHeaders: {a: b}}}",
      kind("KubeNetwork", subnets) + kind("KubeExternalManifest", "name: b, url: https://a/b, headers: {a: b}"),
    ],
    [root("machine.install.disk", "/dev/disk/by-id/a"), install('"/dev/disk/by-id/a" in disk.symlinks')],
    [
      root("machine.install.diskSelector", '{size: ">= 1TB", type: nvme}'),
      install('disk.size >= 1u * TB && disk.transport == "nvme"'),
    ],
    [root("machine.install.disk", "/dev/sda"), install('disk.dev_path == "/dev/sda"')],
    [
      root("machine.install.diskSelector", "{model: A B, type: ssd}"),
      install('!disk.rotational && disk.model == "A B"'),
    ],
    [
      root("machine.systemDiskEncryption.state", "{provider: luks2, keys: [{slot: 0, nodeID: {}}]}"),
      kind("Volume", "name: STATE, encryption: {provider: luks2, keys: [{slot: 0, nodeID: {}}]}"),
    ],
    [
      root(
        "machine.registries",
        "{mirrors: {a: {endpoints: [https://b]}}, config: {b: {auth: {password: op://a/b/c}}}}",
      ),
      kind("RegistryMirror", "name: a, endpoints: [{url: https://b}]") +
        kind("RegistryAuth", "name: b, password: op://a/b/c"),
    ],
    [
      root("machine.registries.config.a.tls.ca", btoa("-----A-----")),
      kind("RegistryTLS", 'name: a, ca: "-----A-----"'),
    ],
    [root("cluster.allowSchedulingOnControlPlanes", "true"), kind("KubeNode", `labels: {${role}: ""}`)],
    [root("cluster.proxy", "{disabled: true, mode: ipvs}"), kind("KubeProxy", "enabled: false")],
    [root("cluster.network.cni.name", "none"), kind("KubeNetwork", subnets)],
    [
      root("cluster.discovery", "{enabled: true, registries: {kubernetes: {disabled: true}}}"),
      kind("DiscoveryService", "name: a, endpoint: https://discovery.talos.dev"),
    ],
    [root("cluster.extraManifests", "[https://a/b]"), kind("KubeExternalManifest", "name: b, url: https://a/b")],
    [root("cluster.inlineManifests", "[{name: a, contents: b}]"), kind("KubeInlineManifest", "name: a, manifest: b")],
    [
      root("cluster.ca", "{crt: op://a/b/c, key: op://a/b/d}"),
      kind("KubeAPIServerCA", 'issuingCA: {cert: "op://a/b/c|b64dec", key: "op://a/b/d|b64dec"}'),
    ],
    [
      root("cluster.apiServer.certSANs", "[a, ref+op://a/b/c]"),
      kind("KubeAPIServer", "certExtraSANs: [ref+op://a/b/c, a]") + authorizers + probesOnly,
    ],
  ])("is one line, without a reboot: %s", (before, after) => {
    expect(move(before, after)).toMatchObject({
      reboot: "none",
      messages: [expect.stringMatching(/^\d fields? moves? to documents; nothing else changes$/)],
    });
    expect(move(after.replace(/^\n/, "{}\n"), before).messages).toEqual([
      expect.stringMatching(/back to v1alpha1; nothing else changes$/),
    ]);
  });

  test("may come with new versions", () => {
    const before = root("machine.install", "{disk: a, image: b:v1.13.9}");
    const after = install('disk.dev_path == "a"').replace(
      "provisioning",
      "installer: {image: b:v1.14.1}, provisioning",
    );
    expect(move(before, after).messages).toEqual(["2 fields move to documents; nothing else changes but versions"]);
  });

  test.each(["controlplane", "worker"] as const)("leads from Talos' old %s config to its new one", (role) => {
    const diff = compare(parse(byTalos(`1.13-${role}`)), parse(byTalos(`1.14-${role}`)), role);

    // The new form lacks the provider that reads unencrypted Secrets.
    expect(settingsOf(diff)).toEqual([
      ...(role === "controlplane" ? ["Turned off: reading of Secrets that were stored without encryption"] : []),
      "Turned on: SecurityProfileConfig workloadIsolation",
      "Turned on: nosuid and nodev for /var",
      "New: FilesystemTrimConfig with interval: 168h0m0s",
    ]);
  });
});

describe("a move that changes something", () => {
  const sysctl = kind("Sysctl", "params: {a: b}");
  const withSysctl = (cluster: string) => `{machine: {sysctls: {a: b}}, cluster: ${cluster}}`;

  test.each([
    [withSysctl("{proxy: {disabled: true}}"), sysctl, ["Turned on: KubeProxyConfig"]],
    [withSysctl("{coreDNS: {disabled: true}}"), sysctl, ["Turned on: KubeCoreDNSConfig"]],
    [
      withSysctl("{allowSchedulingOnControlPlanes: true}"),
      sysctl,
      [`New: KubeNodeConfig taints."${role}" is NoSchedule`],
    ],
    [
      withSysctl("{discovery: {enabled: true}}"),
      sysctl,
      ["Turned off: DiscoveryServiceConfig (of cluster.discovery)", "Turned off: discovery through Kubernetes"],
    ],
    [root("cluster.network", "{}"), kind("KubeNetwork", subnets), ["Turned off: KubeFlannelCNIConfig"]],
    [
      root("machine.nodeLabels", "{a: b}"),
      kind("KubeNode", "labels: {a: b}"),
      [`Lost: KubeNodeConfig labels."${role}"`, `Lost: KubeNodeConfig taints."${role}"`],
    ],
    [
      root("machine.kubelet", "{image: a, extraConfig: {maxPods: 150}, extraMounts: [{source: /var/a}]}"),
      kind("Kubelet", "image: a"),
      [
        "Lost: machine.kubelet.extraMounts",
        "Lost: KubeletConfig config.maxPods",
        "Turned off: static pods from /etc/kubernetes/manifests",
      ],
    ],
    [
      root("machine.kernel.modules", "[{name: a}, {name: b}]"),
      kind("KernelModule", "name: a"),
      ["Lost: KernelModuleConfig b"],
    ],
    [
      root("machine.install.disk", "a"),
      install('disk.dev_path == "a"', ""),
      ["Turned on: UnattendedInstallConfig provisioning.wipe"],
    ],
    [
      root("cluster.proxy.extraArgs", "{a: b}"),
      kind("KubeProxy", "extraArgs: {a: b}"),
      ["Turned on: a config file for kube-proxy, which then ignores most flags"],
    ],
    [
      root("cluster.apiServer.image", "a"),
      kind("KubeAPIServer", "image: a") + authorizers + kind("KubeAuthentication", "configuration: {jwt: []}"),
      ["Turned on: anonymous requests to the API server"],
    ],
    [
      root("cluster.apiServer", "{image: a, admissionControl: [{name: PodSecurity, configuration: {a: b}}]}"),
      kind("KubeAPIServer", "image: a") + authorizers + probesOnly,
      ["Lost: KubeAdmissionControlConfig PodSecurity"],
    ],
    [
      root("machine.network.interfaces", "[{interface: eth0, dhcp: true, mtu: 9000}]"),
      kind("DHCPv4", "name: eth0"),
      [
        "Lost: LinkConfig eth0",
        "Turned off: DHCP on the links that the config doesn't name",
        "Different: DHCPv4Config eth0 clientIdentifier",
      ],
    ],
  ])("names it: %s", (before, after, settings) => {
    expect(settingsOf(move(before, after))).toEqual(settings);
  });

  const links = (devices: string) => root("machine.network.interfaces", `[${devices}]`) + kind("DummyLink", "name: d");
  const linkDocuments = (...documents: string[]) => documents.join("") + kind("DummyLink", "name: d");
  const bond = (fields: string) => linkDocuments(kind("Bond", `name: b, ${fields}`));
  const alias = (match: string, name = "n") => kind("LinkAlias", `name: ${name}, selector: {match: '${match}'}`);
  const kubelet = (image: string) =>
    root("machine.kubelet", `{image: "${image}", clusterDNS: [a], disableManifestsDirectory: true}`);
  const kubeletDocument = (image: string) => kind("Kubelet", `image: "${image}", clusterDNS: [a]`);

  test.each([
    [
      root("machine.network", "{nameservers: [192.0.2.1], searchDomains: []}"),
      kind("Resolver", "nameservers: [{address: 192.0.2.1}]"),
      ["Lost: ResolverConfig searchDomains.domains"],
    ],
    [
      root("machine.kernel.modules", "[{name: a}, {name: b}]"),
      root("machine.kernel.modules", "[{name: a, parameters: [x]}]") +
        kind("KernelModule", "name: a") +
        kind("KernelModule", "name: b"),
      ["New: KernelModuleConfig a parameters", "New: KernelModuleConfig a"],
    ],
    [
      root("machine.files", "[{op: overwrite, path: /etc/a, content: a}]"),
      kind("EtcFile", "name: a, contents: a"),
      ["New: EtcFileConfig a mode"],
    ],
    [
      root("machine.install.diskSelector.type", "ssd"),
      install("!disk.rotational"),
      ["Different: UnattendedInstallConfig provisioning.diskSelector.match"],
    ],
    [
      root("machine.install.disk", "/dev/disk/by-id/a"),
      install('disk.dev_path == "/dev/disk/by-id/a"'),
      ["Different: UnattendedInstallConfig provisioning.diskSelector.match"],
    ],
    [kubelet(""), kubeletDocument("example.com/kubelet:v1.36.3"), ["New: KubeletConfig image"]],
    [kubelet(""), kubeletDocument("ghcr.io/siderolabs/kubelet:v1.36.3"), []],
    [kubelet("a:v1.36.3"), kubeletDocument("a:v1.36.3@sha256:00"), ["Different: KubeletConfig image"]],
    [kubelet("a:v1.36.3-fat"), kubeletDocument("a:v1.36.4"), ["Different: KubeletConfig image"]],
    [kubelet("a:v1.36.3@sha256:00"), kubeletDocument("a:v1.36.4@sha256:11"), []],
    [
      root("machine.nodeTaints", `{${role}: NoExecute}`),
      kind("KubeNode", `labels: {${role}: ""}, taints: {${role}: NoExecute}`),
      [`Different: KubeNodeConfig taints."${role}" is NoExecute`],
    ],
    [
      root("cluster.apiServer.auditPolicy", "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [a]}"),
      kind("KubeAuditPolicy", "configuration: {rules: [a]}"),
      ["Lost: KubeAuditPolicyConfig configuration.apiVersion", "Lost: KubeAuditPolicyConfig configuration.kind"],
    ],
    [
      links("{interface: a, ignore: true}, {interface: b, mtu: 1}"),
      linkDocuments(kind("Link", "name: b, mtu: 1")),
      ["Lost: LinkConfig a"],
    ],
    [
      links("{interface: a, routes: [{gateway: 192.0.2.1, metric: 0}]}"),
      linkDocuments(kind("Link", "name: a, routes: [{gateway: 192.0.2.1}]")),
      [],
    ],
    [links("{interface: b, bond: {interfaces: [x, y]}}"), bond("links: [y, x]"), ["Different: BondConfig b links"]],
    [
      links("{interface: b, bond: {interfaces: [x], useCarrier: false}}"),
      bond("links: [x], lpInterval: 1, adSelect: stable"),
      [],
    ],
    [
      links("{interface: b, bridge: {}}"),
      linkDocuments(kind("Bridge", "name: b")),
      ["Turned off: BridgeConfig b stp.enabled"],
    ],
    [
      links("{interface: b, bridge: {stp: {}}}"),
      linkDocuments(kind("Bridge", "name: b")),
      ["Turned off: BridgeConfig b stp.enabled"],
    ],
    [
      links("{interface: enp2s0f0np0, vlans: [{vlanId: 5}]}"),
      linkDocuments(kind("VLAN", "name: enp2s0f0np0.5, parent: enp2s0f0np0, vlanID: 5")),
      [expect.stringMatching(/^Lost: VLANConfig enp2[\da-f]{6}\.5$/), "New: VLANConfig enp2s0f0np0.5 with vlanID: 5"],
    ],
    [
      links('{deviceSelector: {hardwareAddr: "aa:bb"}, mtu: 1}'),
      linkDocuments(alias('mac(link.permanent_addr) == "AA:BB"'), kind("Link", "name: n, mtu: 1")),
      ["Lost: LinkConfig (of a deviceSelector)", "New: LinkConfig n with mtu: 1"],
    ],
    [
      withSysctl("{}") + alias("true", "n%d") + bond("links: [n0, n1]"),
      sysctl + alias("true", "n%d") + bond("links: [n0]"),
      ["Different: BondConfig b links"],
    ],
  ])("tells apart what only looks alike: %s → %s", (before, after, settings) => {
    expect(settingsOf(move(before, after))).toEqual(settings);
  });

  test("tells apart a disk selector that skips CD-ROMs from one that matches any model", () => {
    const before = root("machine.install.diskSelector", '{model: "*"}');
    expect(settingsOf(move(before, install('glob("*", disk.model)')))).not.toEqual([]);
  });

  test("doesn't treat the title of a default as a name that only the node has", () => {
    const [service] = move(withSysctl("{discovery: {enabled: true}}"), sysctl).notes;
    expect(service?.subject).toEqual({ kind: "live-setting" });
  });

  test.each([withSysctl("{}"), `{}${sysctl}`])("compares a new document with its defaults: %s", (before) => {
    const isolate = (value: boolean) => move(before, sysctl + kind("SecurityProfile", `workloadIsolation: ${value}`));

    expect(isolate(false).reboot).toBe("none");
    expect(isolate(false).messages.join()).not.toMatch(/isolation|SecurityProfile/i);
    expect(isolate(true).reboot).toBe("manual");
    expect(
      isolate(true)
        .notes.map(({ hint }) => hint)
        .join(),
    ).toContain("node-exporter");
  });

  test("shows a plain value, and none that may be a secret", () => {
    const fields = "config: {maxPods: 150, password: 123456, a: hunter2}, clusterDNS: [a]";
    const after = kind("Kubelet", fields) + kind("Environment", "variables: {A: 1234}");

    expect(settingsOf(move(kubelet(""), after)).filter((line) => / (is|with) /.test(line))).toEqual([
      "New: KubeletConfig config.maxPods is 150",
    ]);
  });

  test("survives TOML with very deep keys", () => {
    const deep = kind("CRICustomization", `name: a, content: "${"a.".repeat(20_000)}a = 1"`);
    expect(settingsOf(move(withSysctl("{}"), sysctl + deep))).toEqual(["New: CRICustomizationConfig"]);
  });

  test("doesn't count the line of a new image as kept, because its tag may hold a secret", () => {
    const desired = parse(`{}${kind("Kubelet", "image: a:v1.36.4@ref+op://a/b/c")}`);
    const image = desired.documents[1]?.root.entries.get("image");
    const live = parse(`{}${kind("Kubelet", "image: a:v1.36.3")}`);
    expect(listKeptLines(desired, live).has(image?.origin)).toBe(false);
  });

  test("reboots for a file that moves back, because Talos deletes it with its document", () => {
    expect(move(`{}${kind("EtcFile", "name: a, contents: a")}`, file("/etc/a", "a", "overwrite")).reboot).toBe(
      "manual",
    );
  });

  test("follows a bond, its VLAN and its virtual IP through their aliases", () => {
    const before = root(
      "machine.network.interfaces",
      `[{interface: bond0, bond: {mode: 802.3ad, deviceSelectors: [{hardwareAddr: "aa:*", driver: igc}]},
         addresses: [192.0.2.1/24], routes: [{network: 0.0.0.0/0, gateway: 192.0.2.254}], vip: {ip: 192.0.2.9},
         vlans: [{vlanId: 5, mtu: 1400}]}]`,
    );
    const via = (gateway: string) =>
      kind(
        "LinkAlias",
        `name: net%d, selector: {match: 'link.driver == "igc" && glob("aa:*", mac(link.permanent_addr))'}`,
      ) +
      kind(
        "Bond",
        `name: bond0, bondMode: 802.3ad, links: [net0, net1], addresses: [{address: 192.0.2.1/24}], routes: [{gateway: ${gateway}}]`,
      ) +
      kind("VLAN", "name: bond0.5, parent: bond0, vlanID: 5, mtu: 1400") +
      kind("Layer2VIP", "name: 192.0.2.9, link: bond0");

    const always = "Turned off: DHCP on the links that the config doesn't name";
    expect(settingsOf(move(before, via("192.0.2.254")))).toEqual([always]);
    expect(settingsOf(move(before, via("192.0.2.253")))).toEqual([always, "Different: BondConfig bond0 routes"]);
  });

  test("still reboots for a file that it loses", () => {
    const before = root("machine.files", "[{op: create, path: /etc/a, content: a}, {op: create, path: /etc/b}]");
    expect(move(before, kind("EtcFile", "name: a, contents: a, mode: 0")).reboot).toBe("manual");
  });
});

describe("a change without a move", () => {
  test.each([
    [
      "{}",
      kind("VLAN", "name: a.5, parent: a, vlanID: 5"),
      ["Turned off: DHCP on the links that the config doesn't name"],
    ],
    ["{}", kind("Volume", "name: EPHEMERAL"), ["Turned on: nosuid and nodev for /var"]],
    [`{}${kind("KubeCoreDNS", "enabled: false")}`, "{}", ["Turned on: KubeCoreDNSConfig"]],
    ["{}", kind("Hostname", "hostname: m1"), []],
    [root("machine.sysctls", "{a: b}"), `${root("machine.sysctls", "{a: b}")}${kind("Sysctl", "params: {c: d}")}`, []],
    [root("machine.sysctls", "{a: b}"), "{}", []],
  ])("names only the defaults that the diff doesn't show: %s → %s", (before, after, settings) => {
    expect(settingsOf(move(before, after))).toEqual(settings);
  });
});

describe("a move that guesses a secret", () => {
  const reference = "ref+op://lab/talos/name";
  const resolve = ({ documents }: MachineConfig, secret: string): MachineConfig => {
    const fill = (node: ScalarNode) =>
      node.text.includes(reference)
        ? { ...node, value: new Secret(node.text.replace(reference, secret), [reference]) }
        : node;
    return { documents: documents.map((one) => ({ ...one, root: mapScalars(one.root, fill) as typeof one.root })) };
  };
  const customization = (name: string, content: string) =>
    kind("CRICustomization", `name: "${name}", content: "${content}"`);
  const part = file("/etc/cri/conf.d/20-customization.part", "a = 1");

  test.each([
    [
      root("machine.kernel.modules", `[{name: "${reference}"}]`),
      (guess: string) => kind("KernelModule", "name: first") + kind("KernelModule", `name: ${guess}`),
    ],
    [
      root("cluster.apiServer.certSANs", "[x]"),
      (guess: string) => kind("KubeAPIServer", `certExtraSANs: [${guess},\n "${reference}"]`),
    ],
    [
      root("cluster.serviceAccount.key", "a"),
      (guess: string) =>
        kind("KubeServiceAccount", `issuer: {issuerURL: "${reference}"}, accepted: {audiences: [${guess}]}`),
    ],
    [part, (guess: string) => customization(guess, "a = 1") + customization(reference, "a = 2")],
    [
      part,
      (guess: string) => customization("a", `a = [{${guess} = 1, ${reference} = 1}]`) + customization("b", "a = 1"),
    ],
  ])("reads the same if the secret is equal, smaller or larger: %s", (base, head) => {
    const proposed = createProposalMarker([parse(base)])(parse(`{}${head("m")}`));
    const judge = (secret: string) => {
      const { notes } = compare(parse(base.replace(reference, secret)), resolve(proposed, secret));
      const own = notes.filter(({ code }) => code === "setting_changes");
      return own.map(({ message, location, subject }) => [subject ? "a name of the node" : message, location]);
    };

    expect(judge("a")).toEqual(judge("m"));
    expect(judge("z")).toEqual(judge("m"));
  });
});

test("a move compares only one guess with a value, however often it repeats the document", () => {
  const base = (secret: string) =>
    parse(`{cluster: {extraManifests: [https://a/b], extraManifestHeaders: {a: ${secret}}}}`);
  const guesses = ["x", "y", "z"].map((guess) =>
    kind("KubeExternalManifest", `name: ${guess}, url: https://a/b, headers: {a: ${guess}}`),
  );
  const head = createProposalMarker([base("op://a/b/c")])(parse(`{}${guesses.join("")}`));

  expect(compare(base("y"), head).messages).toEqual(compare(base("z"), head).messages);
});

describe("a config with which Kubernetes can't start", () => {
  const generated = byTalos("1.14-controlplane");
  const without = (name: string) =>
    generated
      .split(/^---\n/m)
      .filter((document) => !document.includes(`kind: ${name}Config\n`))
      .join("---\n");
  const errorsOf = async (text: string) =>
    (await validateConfig(parse(text), { talosVersion })).filter(({ code }) => code === "controller_refuses");

  test.each(["Authentication", "Authorizer", "Network", "Cluster", "AggregatorCA", "APIServerCA", "ServiceAccount"])(
    "is an error without its Kube%sConfig",
    async (name) => {
      expect(await errorsOf(without(`Kube${name}`))).toMatchObject([
        { severity: "error", message: expect.stringContaining(`a Kube${name}Config`) },
      ]);
    },
  );

  test("is an error if the probes can't reach the API server", async () => {
    const closed = `${without("KubeAuthentication")}${anonymous("{enabled: false}")}`;
    expect(await errorsOf(closed)).toMatchObject([{ message: expect.stringContaining("probes") }]);
    expect(await errorsOf(closed.replace("kind: KubeAPIServerConfig", "$&\nstartupProbes: false"))).toEqual([]);
  });

  test("is an error if the service account key stays behind its endpoint", async () => {
    const text = without("KubeServiceAccount").replace(/^cluster:\n( +)/m, "$&serviceAccount: {key: YQ==}\n$1");
    expect(await errorsOf(text)).toMatchObject([{ message: expect.stringContaining("KubeClusterConfig") }]);
  });

  test.each(["1.13-controlplane", "1.13-worker", "1.14-controlplane", "1.14-worker"])(
    "isn't Talos' own %s",
    async (name) => {
      expect(await errorsOf(byTalos(name))).toEqual([]);
    },
  );
});
