import { expect, test } from "vitest";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { validateConfig } from "../../../src/talos/validation/validate-config.ts";

async function severityOf(code: string, machine: string, talosVersion = "v1.13.8") {
  const notes = await validateConfig(parseMachineConfig(`machine: {${machine}}`, { file: "a.yaml" }), { talosVersion });
  return notes.find((note) => note.code === code)?.severity;
}

test.each([
  ["op: create, path: /etc/orchard/banner.txt", "error"],
  ["op: create, path: /variable/a", "error"],
  ["op: create, path: /etc/cri/conf.d/21-more.part", "error"],
  ["path: /var/a", "error"],
  ["op: create, path: /var/a", undefined],
  ["op: create, path: /etc/kubernetes/manifests/a.yaml", undefined],
  ["op: create, path: /etc/cri/conf.d/20-customization.part", undefined],
  ["op: overwrite, path: /etc/nfsmount.conf", undefined],
])("validateConfig() rates the file {%s} as %s", async (file, severity) => {
  expect(await severityOf("file_breaks_boot", `files: [{${file}}]`)).toBe(severity);
});

test.each([
  ["v1.13.9", undefined],
  ["v1.14.0", "error"],
])("validateConfig() rates the stock installer %s as %s", async (tag, severity) => {
  expect(await severityOf("install_image_invalid", `install: {image: ghcr.io/siderolabs/installer:${tag}}`)).toBe(
    severity,
  );
});

test.each([
  ["teleport", "v1.14.1", "error"],
  ["teleport", "v1.14.99", "warning"],
  ["sysctl", "v1.14.99", "warning"],
])("validateConfig() rates the unknown key %s on %s as %s", async (key, version, severity) => {
  expect(await severityOf("key_unknown", `${key}: {}`, version)).toBe(severity);
});

/** Lists the findings that mention the subject, as `error controller_refuses 3`, where 3 is the line. */
async function findingsAbout(subject: RegExp, text: string, talosVersion = "v1.13.8") {
  const notes = await validateConfig(parseMachineConfig(text, { file: "a.yaml" }), { talosVersion });
  expect(JSON.stringify(notes)).not.toContain("hunter2");
  return notes
    .filter(({ message }) => subject.test(message))
    .map(({ severity, code, location }) => `${severity} ${code} ${location?.line}`);
}

const customization = "/etc/cri/conf.d/20-customization.part";
const file = (path: string, content: string, op = "create") => `    - ${JSON.stringify({ op, path, content })}\n`;
const withFiles = (...files: string[]) => `machine:\n  files:\n${files.join("")}`;
const document = (kind: string, fields: string) => `apiVersion: v1alpha1\nkind: ${kind}\n${fields}\n`;

test.each([
  ["v1.13.8", customization, "create", "b = 1", ["error file_breaks_boot 4"]],
  ["v1.13.8", customization, "append", "b = 1", ["error file_breaks_boot 4"]],
  ["v1.13.8", customization, "create", "a = 1", ["error file_breaks_boot 4"]],
  ["v1.14.1", customization, "create", "b = 1", ["error controller_refuses 4"]],
  ["v1.14.1", customization, "create", "a = 1", []],
  ["v1.13.8", "/var/a", "create", "b = 1", ["warning value_doubtful 4"]],
  ["v1.13.8", "/var/a", "create", "a = 1", []],
  ["v1.13.8", "/var/a", "append", "b = 1", []],
])("validateConfig() on %s rates a second entry for %s: %s %j", async (version, path, op, content, expected) => {
  const config = withFiles(file(path, "a = 1"), file(path, content, op));
  expect(await findingsAbout(/\[1\]/, config, version)).toEqual(expected);
});

test.each([
  `${withFiles(file("/etc/a", "1", "overwrite"))}---\n${document("EtcFileConfig", "name: a\ncontents: b")}`,
  document(
    "ExtensionServiceConfig",
    "configFiles: [{mountPath: /a, content: a}, {mountPath: /a, content: b}]\nname: a",
  ),
])("validateConfig() warns of a document's file that is replaced: %#", async (config) => {
  expect(await findingsAbout(/replaces/, config, "v1.14.1")).toEqual(["warning value_doubtful 3"]);
});

// go-toml 2.2.4 and 2.4.3 give the same verdicts.
test.each([
  ['[plugins."a.b"]\n  c = [\n{ d = "{,}" }, # {\n]\ne = 9007199254740993', "valid", "valid"],
  ["a = { b = [\n1,\n] }\nc = '\\x'\nd = \"\\\\x\"", "valid", "valid"],
  ["[plugins.“a”]", "error", "error"],
  ["password = hunter2", "error", "error"],
  ["[a]\n[a]", "error", "error"],
  ["\ufeffa = 1", "error", "error"],
  ["a = {\n  b = 1\n}", "error", "valid"],
  ["a = { b = 1, }", "error", "valid"],
  ['a = "\\x41"', "error", "valid"],
  ["[a.b.c]\n[a]\nb.d = 1", "warning", "error"],
  ["a = ref+vault://a#b+", "valid", "valid"],
])("validateConfig() rates the TOML %j as %s, and from 1.14 as %s", async (toml, ...expected) => {
  const rate = async (config: string, version: string) =>
    (await findingsAbout(/TOML/, config, version))[0]?.split(" ")[0] ?? "valid";
  const inRoot = withFiles(file(customization, toml));
  const inDocument = document("CRICustomizationConfig", `name: a\ncontent: ${JSON.stringify(toml)}`);

  expect([await rate(inRoot, "v1.13.8"), await rate(inRoot, "v1.14.1")]).toEqual(expected);
  expect(await rate(inDocument, "v1.14.1")).toBe(expected[1]);
});

test.each([
  ["machine:\n  files:\n    -\n", [3]],
  ["machine:\n  certSANs:\n    - a\n    - # b\n    - ~\n", [4, 5]],
  ["machine:\n  pods:\n    -\n", [3]],
  ["machine:\n  network:\n    interfaces:\n      -\n", [4]],
  [document("ResolverConfig", "nameservers:\n  -"), [4]],
  ["machine:\n  kubelet:\n    extraConfig: {a: [null]}\n  pods: [{spec: {args: [null]}}]\n", []],
])("validateConfig() finds the empty items of %j in the lines %j", async (config, lines) => {
  expect(await findingsAbout(/empty/, config)).toEqual(lines.map((line) => `error controller_refuses ${line}`));
});

test.each([
  ["sysctls: {a: “hunter2”}", true],
  ["sysctls: {a: ‘1’}", true],
  ["sysctls: {a: „1“}", true],
  ["sysctls: {a: «1»}", true],
  ['sysctls: {a: “1"}', true],
  ["sysctls: {“hunter2”: 1}", true],
  ["token: “op://vault/hunter2/token”", true],
  ["install: {extraKernelArgs: [console=“ttyS0”]}", true],
  ["kubelet: {extraConfig: {a: [{b: “1”}]}}", true],
  ['sysctls: {a: "“1”"}', false],
  ["nodeAnnotations: {a: Bob’s “big” node}", false],
])("validateConfig() warns of curly quotes in %s: %s", async (line, warns) => {
  expect(await findingsAbout(/curly/, `machine:\n  ${line}\n`)).toEqual(warns ? ["warning value_doubtful 2"] : []);
});
