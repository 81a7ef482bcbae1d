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
  ["teleport", "v1.14.9", "warning"],
  ["sysctl", "v1.14.9", "warning"],
])("validateConfig() rates the unknown key %s on %s as %s", async (key, version, severity) => {
  expect(await severityOf("key_unknown", `${key}: {}`, version)).toBe(severity);
});
