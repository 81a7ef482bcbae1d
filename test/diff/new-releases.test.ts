/** What a diff says about Talos 1.15, and about a release that we don't know. */
import { describe, expect, test } from "vitest";
import { compareNode } from "../../src/diff/compare-node.ts";
import type { LiveNode } from "../../src/diff/live-nodes.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { validateConfig } from "../../src/talos/validation/validate-config.ts";

const parse = (text: string) => parseMachineConfig(text, { file: "base.yaml" });
const root = (path: string, value: string) => path.split(".").reduceRight((inner, key) => `{${key}: ${inner}}`, value);
const kind = (name: string, fields = "") => `\n---\n{apiVersion: v1alpha1, kind: ${name}Config, ${fields}}`;
const node = { name: "m1", role: "controlplane", address: "192.0.2.11" } as const;
const running = { hostname: "m1", version: "v1.15.0", platform: "metal", extensions: [], secureBoot: false };

function compare(before: string, after: string) {
  const live = { ...running, config: Buffer.from(before), etcdAddresses: [node.address] };
  const diff = compareNode({ node, config: parse(after), notes: [] }, live, { config: parse(before) });
  if (diff.kind !== "changed") throw new Error("the configs are the same");

  const consents = diff.notes.flatMap(({ hint = "" }) => /--allow ([\w-]+)/.exec(hint)?.[1] ?? []);
  return { reboot: diff.reboot.kind, consents, codes: diff.notes.map(({ code }) => code) };
}

const pem = (type: string, name: string) => `-----BEGIN ${type}-----\n${btoa(name)}\n-----END ${type}-----\n`;
const cert = (name: string) => pem("CERTIFICATE", name);
const key = (name: string) => pem("EC PRIVATE KEY", name);
const inRoot = (fields = "") =>
  root("cluster.etcd", `{ca: {crt: ${btoa(cert("a"))}, key: ${btoa(key("a"))}}, ${fields}}`);
const authority = (name = "a", more = "") =>
  kind("EtcdCA", `issuingCA: ${JSON.stringify({ cert: cert(name), key: key(name) })}, ${more}`);
const inDocuments = (fields = "", ca = authority()) => `{}${ca}${kind("EtcdMember", fields)}`;
const flags = "extraArgs: {election-timeout: 5000, heartbeat-interval: 500}";

describe("etcd's settings", () => {
  const forms = { root: inRoot, documents: inDocuments };

  test.each(["", flags, "image: registry.k8s.io/etcd:v3.7.3, advertisedSubnets: [10.0.0.0/8]"])(
    "move to their documents and back without a consent or a reboot: %s",
    (fields) => {
      const quiet = { reboot: "none", consents: [], codes: ["fields_moved"] };
      expect(compare(inRoot(fields), inDocuments(fields))).toEqual(quiet);
      expect(compare(inDocuments(fields), inRoot(fields))).toEqual(quiet);
    },
  );

  describe.each([
    ["root", "root"],
    ["root", "documents"],
    ["documents", "documents"],
    ["documents", "root"],
  ] as const)("from %s to %s", (from, to) => {
    test.each([
      ["", flags, []],
      [flags, "", []],
      [flags, `${flags}, advertisedSubnets: [192.0.2.0/24]`, []],
      ["", "advertisedSubnets: [10.0.0.0/8]", ["control-plane"]],
      ["listenSubnets: [192.0.2.0/24]", "", ["control-plane"]],
      ["", "extraArgs: {force-new-cluster: true}", ["control-plane"]],
      ["image: registry.k8s.io/etcd:v3.7.3", "image: registry.k8s.io/etcd:v3.6.5", ["downgrade"]],
    ])("get one verdict for {%s} → {%s}", (before, after, consents) => {
      expect(compare(forms[from](before), forms[to](after))).toMatchObject({ reboot: "none", consents });
    });
  });

  test.each([
    ["another CA", inDocuments("", authority("b"))],
    ["one more accepted CA", inDocuments("", authority("a", `acceptedCAs: [${JSON.stringify(cert("b"))}]`))],
    ["no CA", "{}"],
  ])("need a consent for %s", (_, after) => {
    for (const before of [inRoot(), inDocuments()])
      expect(compare(before, after)).toMatchObject({ reboot: "none", consents: ["keys"] });
  });
});

test.each([
  ["{}", `{}${kind("CPUPartition", 'system: {cpus: "0"}')}`],
  [`{}${kind("CPUPartition", 'system: {cpus: "0"}')}`, `{}${kind("CPUPartition", 'system: {cpus: "0-1"}')}`],
])("a CPU partition needs a reboot: %j ↔ %j", (one, other) => {
  expect([compare(one, other).reboot, compare(other, one).reboot]).toEqual(["manual", "manual"]);
});

describe("validateConfig()", () => {
  const controlPlane = root("machine.type", "controlplane");
  const prism = kind("KubePrism", "port: 7445, readinessCheck: true");
  const apiServer = (path: string) =>
    kind("KubeAPIServer") +
    kind("KubeAuthentication", `configuration: {anonymous: {enabled: true, conditions: [{path: ${path}}]}}`);
  const severityOf = async (text: string, problem: string, talosVersion = "v1.15.0") =>
    (await validateConfig(parse(text), { talosVersion })).find(({ message }) => message.includes(problem))?.severity;

  test.each([
    ["can't be used together", "error", inRoot() + authority()],
    ["can't be used together", "error", inRoot() + kind("EtcdMember")],
    ["needs an EtcdCAConfig", "error", controlPlane + kind("EtcdMember")],
    ["needs an EtcdMemberConfig", "error", controlPlane + authority()],
    ["Etcd", undefined, controlPlane + authority() + kind("EtcdMember", flags)],
    ["on a worker", "error", root("machine.type", "worker") + authority()],
    ["a flag that Talos manages", "error", inDocuments("extraArgs: {data-dir: /a}")],
    ["readinessCheck", "error", controlPlane + prism],
    ["readinessCheck", "error", controlPlane + prism + apiServer("/livez")],
    ["readinessCheck", undefined, controlPlane + prism + apiServer("/readyz")],
    ["advertisedSubnet", "error", inDocuments("advertisedSubnet: [10.0.0.0/8]")],
    ["teleport", "error", inDocuments("teleport: true")],
  ])("on Talos 1.15 rates '%s' as %s", async (problem, severity, text) => {
    expect(await severityOf(text, problem)).toBe(severity);
  });

  test("refuses etcd's documents on every Talos 1.14", async () => {
    expect(await severityOf(inDocuments(), "needs Talos 1.15", "v1.14.99")).toBe("error");
  });
});

test.each([
  [true, "", kind("Future")],
  [true, "", kind("NetworkDefaultAction", "ingress: future")],
  [false, "", kind("NetworkDefaultAction", "ingress: Block")],
  [true, kind("Future", "a: 1"), kind("Future", "a: 2")],
  [true, "", kind("Link", "name: eth0, routes: [{future: 1}]")],
  [true, kind("Link", "name: eth0"), kind("Link", "name: eth0, future: {}")],
  [true, root("machine.features.future", "true"), "{}"],
  [false, kind("Link", "name: eth0, future: 1"), kind("Link", "name: eth0, future: 1, mtu: 9000")],
  [false, kind("Future"), kind("Future") + kind("Sysctl", "params: {any.name: 1}")],
  [false, "{}", root("machine.kubelet", "{extraConfig: {free: {yaml: 1}}, extraArgs: {a: [b]}}")],
])("a change is unknown (%s): %j ↔ %j", (isUnknown, ...sides) => {
  const [one = "", other = ""] = sides.map((side) => (side.startsWith("{") ? side : `{}${side}`));
  expect(compare(one, other).codes.includes("change_unknown")).toBe(isUnknown);
  expect(compare(other, one).codes.includes("change_unknown")).toBe(isUnknown);
});

describe("the release notes", () => {
  function notesOn(from: string, to: string, config: string, more: Partial<LiveNode> = {}): string {
    const image = `factory.talos.dev/metal-installer${more.secureBoot ? "-secureboot" : ""}/${"a".repeat(64)}:${to}`;
    const live = { ...running, version: from, config: Buffer.from(config), ...more };
    const diff = compareNode({ node, image, notes: [] }, live, { config: parse(config) });
    const notes = diff.kind === "invalid" ? [] : diff.notes;
    return notes.flatMap(({ code, message }) => (code === "release_changes" ? message : [])).join("\n");
  }
  const all = (config: string, more?: Partial<LiveNode>) => notesOn("v1.13.9", "v1.15.0", config, more);
  const having = (name: string) => ({ extensions: [{ name, version: "1" }] });
  const link = (fields: string) => root("machine.network.interfaces", `[{interface: eth0, ${fields}}]`);
  const encrypted = (stem: string, name: string, key: string) =>
    kind(stem, `name: ${name}, encryption: {keys: [{slot: 0, ${key}: {}}]}`);
  const ipvs = root("cluster.proxy.mode", "ipvs");
  const cri = (content: string) =>
    root("machine.files", `[{path: /etc/cri/conf.d/20-customization.part, content: "${content}"}]`);

  test.each([
    ["DHCP", "{}", kind("Link", "name: eth0")],
    ["DHCP", link("dhcp: true"), link("addresses: [192.0.2.11/24]")],
    [
      "DHCP",
      kind("DHCPv4", "name: eth0"),
      kind("DHCPv4", "name: eth0") + kind("Resolver", "searchDomains: {domains: []}"),
    ],
    ["2383", kind("NetworkRule", "name: etcd, portSelector: {ports: [2379-2380]}"), "{}"],
    ["NTS", "{}", root("machine.time.servers", "[192.0.2.1]")],
    ["IPVS", ipvs, ipvs + kind("KernelModule", "name: ip_vs")],
    ["IPVS", kind("KubeProxy", "mode: ipvs"), kind("KubeProxy", "mode: ipvs, enabled: false")],
    ["containerd", cri("[metrics]"), cri("[plugins]")],
    ["TPM key", encrypted("UserVolume", "data", "tpm"), encrypted("UserVolume", "data", "nodeID")],
    ["TPM key", encrypted("Volume", "IMAGECACHE", "tpm"), encrypted("Volume", "EPHEMERAL", "tpm")],
    ["metric 20", kind("BGPInstance", "name: fabric"), "{}"],
    ["unused images", "{}", kind("Kubelet", "config: {imageGCHighThresholdPercent: 60}")],
  ])("name %s for %j, but not for %j", (topic, concerned, other) => {
    expect(all(concerned)).toContain(topic);
    expect(all(other)).not.toContain(topic);
  });

  test.each([
    ["LTS driver", having("nonfree-kmod-nvidia"), having("nonfree-kmod-nvidia-production")],
    ["no longer includes the toolkit", having("nvidia-container-toolkit-production"), having("i915")],
    ["multipathd", having("multipath-tools"), {}],
    ["SELinux", { schematic: "customization: {extraKernelArgs: [enforcing=1]}" }, {}],
    ["lockdown", { secureBoot: true }, {}],
  ])("name %s only for such an image", (topic, concerned, other) => {
    expect(all("{}", concerned)).toContain(topic);
    expect(all("{}", other)).not.toContain(topic);
  });

  test.each([
    ["v1.14.8", "v1.14.9", true],
    ["v1.14.8", "v1.15.0", true],
    ["v1.14.9", "v1.15.0", false],
    ["v1.13.14", "v1.14.8", false],
  ])("name a backported change from %s to %s: %s", (from, to, isNamed) => {
    expect(notesOn(from, to, encrypted("UserVolume", "data", "tpm")).includes("TPM key")).toBe(isNamed);
  });

  test("are only about the minor versions on the way up", () => {
    expect(notesOn("v1.14.1", "v1.15.0", "{}")).not.toContain("1.14");
    expect(notesOn("v1.15.0", "v1.15.1", "{}") + notesOn("v1.15.0", "v1.14.1", "{}")).toBe("");
  });
});
