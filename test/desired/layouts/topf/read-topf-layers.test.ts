import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { symlink } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { openGitRevision } from "../../../../src/adapters/workspace/git.ts";
import { openWorkspace } from "../../../../src/adapters/workspace/open-workspace.ts";
import { compareConfigs } from "../../../../src/diff/compare-configs.ts";
import { parseMachineConfig } from "../../../../src/talos/tree/machine-config.ts";
import { memoryFiles } from "../../../support/memory-files.ts";
import { readFolder, renderFirstNode } from "../../../support/render-repository.ts";
import { temporaryFolder } from "../../../support/temporary-folder.ts";

type Files = Record<string, string>;

const topf = `clusterName: lab
clusterEndpoint: https://192.0.2.1:6443
talosVersion: 1.13.9
kubernetesVersion: 1.35.1
nodes:
  - host: n1
    role: worker
`;
const bundle = readFileSync("examples/topf/talos/secrets.sops.yaml", "utf8");
const minimal = { "topf.yaml": topf, "secrets.yaml": bundle };
const config = { topf: "topf.yaml" };
const oddities = readFolder("test/desired/layouts/topf/oddities");
const render = (files: Files, settings = {}, environment = {}) =>
  renderFirstNode(memoryFiles({ ...minimal, ...files }), { config, ...settings }, environment);
const san = (name: string) => `machine: { certSANs: [${name}] }`;
const sansOf = ({ text }: { text: string }) => parseAllDocuments(text)[0]?.toJS().machine.certSANs;

describe("config.topf", () => {
  test("gives the same config as topf for odd file names, numbers and secrets", async () => {
    const real = parseMachineConfig(oddities["rendered-by-topf.yaml"] ?? "", { file: "real" });
    const desired = await render(oddities);
    for (const ours of [desired.config, parseMachineConfig(desired.text, { file: "ours" })])
      expect(compareConfigs(ours, real).flatMap(({ changes }) => changes)).toEqual([]);
  });

  test("merges classes in their order, between the role and the node", async () => {
    const folders = ["all", "worker", "class/z", "class/a", "node/n1"];
    const patches = [...folders, "control-plane", "class/b", "node/n10"].map((name) => [`p/${name}/a.yaml`, san(name)]);
    const files = { ...Object.fromEntries(patches), "topf.yaml": `${topf}    classes: [z, a]\npatchesDir: ./p/` };
    expect(sansOf(await render(files))).toEqual(folders);
  });

  test("prefers the node's version, and the address and bundle in the settings", async () => {
    const files = {
      "topf.yaml": `${topf}    talosVersion: v1.14.1\nsecretsProvider: ./vault`,
      "other.yaml": bundle,
      "secrets.yaml": "",
    };
    const settings = { config: { ...config, secretsBundle: "other.yaml" }, nodes: { n1: { address: "192.0.2.7" } } };
    expect(await render(files, settings)).toMatchObject({
      node: { role: "worker", address: "192.0.2.7" },
      image: expect.stringMatching(/:v1.14.1$/),
      text: expect.stringContaining("kind: KubeletConfig"),
    });
  });

  test("reads files, and the variables that the settings list", async () => {
    const files = {
      "all/a.yaml.tpl": san('{{ env "A" | upper }}, x{{ env "B" }}x, ref+file://name.txt'),
      "name.txt": "c",
    };
    const settings = { config: { ...config, variables: { A: "a" } }, secrets: { environment: ["B"] } };
    expect(sansOf(await render(files, settings, { B: "b" }))).toEqual(["A", "xbx", "c"]);
  });

  test("keeps the type of a ref+sops:// value", async () => {
    const data =
      "data:\n  enabled: ref+sops://other.yaml#/data/enabled\n  name: a.ref+sops://other.yaml#/data/domain+.b";
    const template = san("{{ if .Data.enabled }}wrong{{ else }}{{ .Data.name }}{{ end }}");
    const files = { "topf.yaml": topf + data, "other.yaml": oddities["topf.yaml"] ?? "", "all/a.yaml.tpl": template };
    expect(sansOf(await render(files))).toEqual(["a.example.org.b"]);
  });

  test("doesn't include a file from outside the folder of topf.yaml", async () => {
    const files = {
      "talos/topf.yaml": `${topf}data: { a: ref+file://../age.key }`,
      "talos/secrets.yaml": bundle,
      "age.key": "a",
    };
    await expect(render(files, { config: { topf: "talos/topf.yaml" } })).rejects.toMatchObject({
      location: { line: 8 },
    });
  });

  test("lets a patch replace a secret endpoint", async () => {
    const patch = "cluster: { controlPlane: { endpoint: https://a.test:6443 } }";
    const { text } = await render({ "topf.yaml": topf.replace("192.0.2.1", `${secret}+`), "all/a.yaml": patch });
    expect(text).toContain("endpoint: https://a.test:6443\n");
  });

  const withSecret = (files: Files, value: string) => render(files, { secrets: { environment: ["S"] } }, { S: value });
  const printing = (yaml: string) => ({
    "all/a.yaml.tpl": `{{ $s := env "S" }}machine:\n  certSANs:\n    - ${yaml}\n`,
  });

  test.each([
    ...["a #b", "a: b", "'a'", "!a b", "&a b", "a\nb", "1.10", "0123", "null", "True", "2026-01-01"].map((value) => [
      "{{ $s }}",
      value,
    ]),
    ["1.{{ $s }}", "10"],
    ['"{{ $s }}"', "a\\tb"],
    ["{{ squote $s }}", "a''b"],
    ["'{{ quote $s }}'", "a''b"],
    ["|\n      {{ $s }}", "a\nb"],
    ["|\n      {{ toJson $s }}", "a&b"],
  ])("inserts the secret as it is stored into %j, although topf would change %j", async (yaml = "", value = "") => {
    const [plain] = sansOf(await withSecret(printing(yaml), "x"));
    const inserted = /quote \$s }}'|toJson/.test(yaml) ? JSON.stringify(value).slice(1, -1) : value;
    expect(sansOf(await withSecret(printing(yaml), value))).toEqual([plain.replace("x", inserted)]);
  });

  test.each([
    ["{{ $s }}", "a#b:c\\'\"", "a#b:c\\'\""],
    ["{{ $s }}", "1500", 1500],
    ["10.0.0.{{ $s }}", "10", "10.0.0.10"],
    ["a{{ $s }}", "!b", "a!b"],
    ['"{{ $s }}"', "a #'b", "a #'b"],
    ["{{ squote $s }}", 'a\\"b', 'a\\"b'],
    ["{{ toJson $s }}", 'a&"\nb', 'a&"\nb'],
    ["ref+envsubst://$S", "a #b", "a #b"],
  ])("accepts %j for the secret %j", async (yaml, value, result) => {
    expect(sansOf(await withSecret(printing(yaml), value))).toEqual([result]);
  });

  test("keeps the text after a secret in data", async () => {
    const files = { "topf.yaml": `${topf}data: { a: ref+env://S+/ }`, ...printing("{{ .Data.a }}") };
    expect(sansOf(await withSecret(files, "a"))).toEqual(["a/"]);
  });

  const endpoints = (urls: readonly string[]) => ({
    "all/a.yaml": urls.map((url) => `cluster: { controlPlane: { endpoint: "${url}" } }`).join("\n---\n"),
  });

  const secretUrls = ["https://a.test", "https://a.test/path", "https://user@a.test?query#part"];

  test.each([
    [["https://b.test?query", "ref+env://S"]],
    [["https://b.test/old", "env://S"]],
    [["ref+env://S+/path", "https://b.test"]],
  ])("refuses to merge the URLs %j, whatever the secret is", async (urls) => {
    for (const url of secretUrls) await expect(withSecret(endpoints(urls), url)).rejects.toThrow("part by part");
  });

  test.each(secretUrls)("replaces the secret URL %s as a whole, and another URL by it", async (url) => {
    const endpointOf = async (...urls: string[]) =>
      parseAllDocuments((await withSecret(endpoints(urls), url)).text)[0]?.toJS().cluster.controlPlane.endpoint;
    expect(await endpointOf("env://S", "https://b.test", "https://c.test")).toBe("https://c.test");
    expect(await endpointOf("https://b.test", "env://S")).toBe(url);
  });

  const loop = "{{ range 30 }}{{ $a := indent 100000 `` }}{{ end }}";

  test.each<[string, Files]>([
    ["too many", { "all/a.yaml.tpl": san("{{ range 1001 }}ref+sops://secrets.yaml#/cluster/id, {{ end }}") }],
    ["too much", { "all/a.yaml.tpl": san("{{ range 50 }}ref+file://a, {{ end }}"), a: "a ".repeat(50_000) }],
    ["too much", { "all/a.yaml.tpl": loop, "all/b.yaml.tpl": loop, "all/c.yaml.tpl": loop }],
    ["age key", { "all/a.yaml": san("ref+file://a"), a: readFileSync("examples/secrets/age.txt", "utf8") }],
  ])("limits what a pull request can read and compute (%#)", async (reason, files) => {
    await expect(render(files).then(() => "rendered")).rejects.toThrow(reason);
  });

  test("replaces search domains on Talos 1.14", async () => {
    const patch = (name: string) =>
      `{ apiVersion: v1alpha1, kind: ResolverConfig, searchDomains: { domains: [${name}] } }`;
    const { text } = await render({
      "topf.yaml": topf.replace("1.13.9", "1.14.1"),
      "all/a.yaml": patch("a.test"),
      "all/b.yaml": patch("b.test"),
    });
    expect(text.match(/\w\.test/g)).toEqual(["b.test"]);
  });

  test.each<readonly [string, string, string, number]>([
    ...["secrets", "nodes", "patches"].map(
      (name) => [`${name}Provider`, "topf.yaml", `${topf}${name}Provider: ./run`, 8] as const,
    ),
    ["configDir", "topf.yaml", `${topf}configDir: a`, 8],
    ["no folder", "topf.yaml", `${topf}patchesDir: a`, 8],
    ["outside", "topf.yaml", `${topf}secretsPath: ../a.yaml`, 8],
    ["class", "topf.yaml", `${topf}    classes: [a]`, 8],
    ["same host", "topf.yaml", `${topf}  - { host: n1, role: worker }`, 8],
    ["role", "topf.yaml", topf.replace("worker", "controlplane"), 7],
    ["host", "topf.yaml", topf.replace("n1", "../n1"), 6],
    ["talosVersion", "topf.yaml", topf.replace(/talosVersion.*/, ""), 1],
    ["talosVersion", "topf.yaml", topf.replace("1.13.9", "ref+op://a/b/c"), 3],
    ["map", "all/a.yaml", "\n- { op: remove, path: /debug }", 2],
    ["date", "all/a.yaml", san("2026-01-01"), 1],
    ["SOPS_AGE_KEY", "all/a.yaml.tpl", '\n{{ env "SOPS_AGE_KEY" }}', 2],
    ["no single value", "all/a.yaml", san("ref+sops://secrets.yaml#/cluster"), 1],
    ["ref+exec", "all/a.yaml", san("ref+exec://id"), 1],
    ["ref+file", "all/a.yaml", san("ref+file:///etc/passwd"), 1],
  ])("refuses with a reason about %s, in %s", async (word, file, text, line) => {
    await expect(render({ [file]: text })).rejects.toMatchObject({
      message: expect.stringContaining(word),
      hint: expect.any(String),
      location: { file, line },
    });
  });

  test("warns that it can't match a document by an encrypted name", async () => {
    const plain = "{ apiVersion: v1alpha1, kind: ExtensionServiceConfig, name: tailscale, environment: [A=b] }";
    expect((await render({ ...oddities, "all/c.yaml": plain })).notes).toContainEqual(
      expect.objectContaining({ code: "merge_key_secret" }),
    );
  });

  const link = (name: string) => `machine: { network: { interfaces: [{ interface: ${name} }] } }`;
  const secret = "ref+sops://secrets.yaml#/cluster/id";

  test.each([
    ["topf_key_unknown", "topf.yaml", `${topf}secureBoot: true`, 8],
    ["address_secret", "topf.yaml", `${topf}    ip: ${secret}`, 8],
    ["merge_key_secret", "all/a.yaml", `${link("eth0")}\n---\n${link(secret)}`, 3],
    ["key_unknown", "all/a.yaml.tpl", "{{ if true -}}\nmachine:\n  sysctl: a\n{{ end }}", 3],
  ])("reports %s with its line", async (code, file, text, line) => {
    expect((await render({ [file]: text })).notes).toContainEqual(
      expect.objectContaining({ code, location: { file, line } }),
    );
  });

  test.each(["worker", "all/linked"])("doesn't skip the linked folder %s, on disk or in Git", async (file) => {
    const root = await temporaryFolder({ ...minimal, "all/a.yaml": "", "shared/a.yaml": san("a") });
    await symlink(join(root, "shared"), join(root, file));
    execFileSync(
      "sh",
      ["-c", "git init -q && git add . && git -c user.name=a -c user.email=a@example.com commit -qm a"],
      { cwd: root },
    );
    for (const files of [await openWorkspace(root), await openGitRevision(root, "HEAD")])
      await expect(files && renderFirstNode(files, { config })).rejects.toMatchObject({ location: { file } });
  });

  test("refuses settings that it would ignore", async () => {
    await expect(render({}, { config: { ...config, patches: ["a.yaml"] } })).rejects.toMatchObject({
      code: "settings_invalid",
    });
  });
});
