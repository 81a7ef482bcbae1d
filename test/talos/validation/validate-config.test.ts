import { describe, expect, test } from "vitest";
import { documentFields, existsIn } from "../../../src/talos/fields/find-field.ts";
import type { Role } from "../../../src/talos/role.ts";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { validateConfig } from "../../../src/talos/validation/validate-config.ts";
import { accepted, configWith, refused } from "./cases.ts";

const schematic = "376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba";

function validate(text: string, talosVersion = "v1.13.8", role?: Role) {
  return validateConfig(parseMachineConfig(text, { file: "node.yaml" }), { talosVersion, ...(role && { role }) });
}

const codes = async (text: string, talosVersion?: string, role?: Role) =>
  (await validate(text, talosVersion, role)).map((note) => [note.code, note.location?.line]);

describe("validateConfig()", () => {
  test.each(["__proto__", "constructor", "toString"])("refuses the Object property %s as a kind", async (kind) => {
    expect(await codes(`apiVersion: v1alpha1\nkind: ${kind}\n`)).toContainEqual(["document_kind_unknown", 1]);
  });

  test.each(["v1.11.6", "v1.12.0", "v1.13.8", "v1.14.0"])(
    "finds nothing wrong with a plain config for Talos %s",
    async (version) => {
      const text = `
version: v1alpha1
debug: false
persist: true
machine:
  type: controlplane
  token: ak://talos/MACHINE_TOKEN
  ca: {crt: YWJj, key: ak://talos/CA_KEY}
  certSANs: []
  kubelet: {image: "ghcr.io/siderolabs/kubelet:v1.34.1", extraArgs: {v: "2"}, nodeIP: {validSubnets: [192.168.5.0/24]}}
  network:
    hostname: talos-m01
    nameservers: [192.168.5.1, "fd00::1"]
    interfaces:
      - deviceSelector: {hardwareAddr: "00:30:93:*"}
        mtu: 9000
        dhcp: yes
        addresses: [192.168.5.201/24, "fd00::2/64", 10.0.0.1]
        routes: [{network: 0.0.0.0/0, gateway: 192.168.5.1}]
        vip: {ip: 192.168.5.200}
  install: {disk: /dev/nvme0n1, image: "factory.talos.dev/metal-installer/${schematic}:${version}", wipe: false}
  files: [{path: /etc/cri/conf.d/20-customization.part, op: create, permissions: 0o666, content: "[a]\\nb = 1"}]
  sysctls: {vm.nr_hugepages: 1024}
  time: {bootTimeout: 2m}
  env: {GRPC_GO: 1, SECRET: ~}
cluster:
  controlPlane: {endpoint: "https://192.168.5.200:6443"}
  network: {cni: {name: none}, podSubnets: [10.42.0.0/16], serviceSubnets: [10.43.0.0/16]}
  apiServer: {image: "registry.k8s.io/kube-apiserver:v1.34.1@sha256:${"0".repeat(64)}"}
---
apiVersion: v1alpha1
kind: VolumeConfig
name: EPHEMERAL
`;
      expect(await codes(text, version, "controlplane")).toEqual(version === "v1.14.0" ? [["key_deprecated", 22]] : []);
    },
  );

  test.each(accepted)("accepts for $version: $change", async ({ change, version }) => {
    expect(await validate(configWith(change), version)).toEqual([]);
  });

  test("refuses what Talos refuses, and says where and why", async () => {
    const results = await Promise.all(
      refused.map(async ({ change, version }) => ({
        title: `${version} ${change}`,
        errors: (await validate(configWith(change), version)).filter(({ severity }) => severity === "error"),
      })),
    );
    expect(results.filter(({ errors }) => errors.length === 0)).toEqual([]);
    const lines = results.flatMap(({ title, errors }) => [
      title,
      ...errors.map(({ location, code, message, hint = "" }) =>
        `  ${location?.line} ${code}: ${message}. ${hint}`.trimEnd(),
      ),
    ]);
    await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot("goldens/refused.txt");
  });

  test.each([
    ["machine.network.nameservers: [1.1.1.256]", "warning", "value_doubtful"],
    ["cluster.network.podSubnets: [10.0.0.0/33]", "warning", "value_doubtful"],
    ["machine.network.hostname: talos_m01", "warning", "value_doubtful"],
    ["HostnameConfig {hostname: -a}", "warning", "value_doubtful"],
    ["cluster.controlPlane.endpoint: http://a:6443", "warning", "value_doubtful"],
    ["machine.install.image: ghcr.io/siderolabs/installer", "error", "image_tag_missing"],
    ["machine.install.image: factory.talos.dev/metal-installer/null:v1.13.8", "error", "install_image_invalid"],
    ["machine.install.image: factory.talos.dev/installer/abc:v1.13.8", "error", "install_image_invalid"],
    ["machine.install.image: a b", "error", "install_image_invalid"],
    ["machine.kubelet.image: ghcr.io/siderolabs/kubelet", "error", "image_tag_missing"],
  ])("reports what would fail later on the node: %s", async (change, severity, code) => {
    expect(await validate(configWith(change))).toMatchObject([{ severity, code, location: { file: "node.yaml" } }]);
  });

  test("points at an unknown key, not at its content", async () => {
    expect(await codes("machine:\n  sysctl:\n    # comment\n    a: b")).toContainEqual(["key_unknown", 2]);
  });

  test.each([
    ["apiVersion: v1\nkind: HostnameConfig", "value_invalid"],
    ["kind: HostnameConfig", "value_invalid"],
    ["apiVersion: v1alpha1\nhostname: a", "value_missing"],
  ])("refuses the header of %j", async (text, code) => {
    expect(await codes(text)).toContainEqual([code, 1]);
  });

  test("refuses a repeated document", async () => {
    const { documents } = parseMachineConfig(configWith("debug: false"), { file: "node.yaml" });
    expect(await validateConfig({ documents: [...documents, ...documents] }, { talosVersion: "1.13" })).toMatchObject([
      { code: "document_duplicate" },
    ]);
  });

  test("compares the machine type with the role in the settings", async () => {
    expect(await codes(configWith("machine.type: controlplane"), "1.13", "worker")).toEqual([["role_mismatch", 2]]);
    expect(await codes(configWith("machine.type: init"), "1.13", "controlplane")).toEqual([]);
  });

  test("concludes nothing from a tag that isn't a version", async () => {
    expect(await validate(configWith("cluster.ca.crt: YWJj + KubeNodeConfig {}"), "latest")).toEqual([]);
  });

  test("reads a version without a patch number as its last patch release", async () => {
    const config = configWith("OOMConfig {strictCgroupClassOrdering: true}");
    expect(await validate(config, "v1.13.3")).toMatchObject([{ code: "talos_too_old" }]);
    expect(await validate(config, "v1.13")).toEqual([]);
  });

  test("only warns about unknown names if Talos is newer than the table", async () => {
    expect(await validate(configWith("machine.future: 1 + FutureConfig {}"), "v1.99.0")).toMatchObject([
      { severity: "warning" },
      { severity: "warning" },
    ]);
  });

  test("never quotes a value, even if a typo made it part of a key", async () => {
    const notes = await validate(
      configWith(
        [
          "machine.type: hunter2",
          "machine.certSANs: hunter2",
          "machine.ca.key: hunter2",
          "machine.install.image: hunter2 x",
          "machine.install.wipe: hunter2",
          "RegistryAuthConfig {name: a, password:hunter2}",
          "RegistryAuthConfig {name: b, password: a,hunter2}",
          "OOMConfig {triggerExpression: hunter2}",
        ].join(" + "),
      ),
    );
    expect(notes).toHaveLength(8);
    expect(JSON.stringify(notes)).not.toContain("hunter2");
  });
});

describe("documentFields", () => {
  test.each([
    { version: "1.10.0", count: 13 },
    { version: "1.11.0", count: 17 },
    { version: "1.12.0", count: 36 },
    { version: "1.13.0", count: 44 },
    { version: "1.14.0-rc.1", count: 89 },
  ])("Talos $version knows $count kinds", async ({ version, count }) => {
    expect([...documentFields].filter(([kind, field]) => kind !== "v1alpha1" && existsIn(field, version))).toHaveLength(
      count,
    );
  });
});
