// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Terraform and the shell have this syntax too
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readVersions } from "../../../src/desired/layouts/versions/read-versions.ts";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { memoryFiles } from "../../support/memory-files.ts";

async function read(file: string, key: string, text: string) {
  const reading = { files: memoryFiles({ [file]: text }), signal: new AbortController().signal };
  return (await readVersions({ talos: { file, key } }, reading)).talos;
}

describe("readVersions()", () => {
  it.each([
    ["talconfig.yaml", "talosVersion", "clusterName: a\ntalosVersion: v1.13.9\n", 2],
    ["upgrade.yaml", "talos.version", "kind: A\n---\nspec:\n  talos: { version: '1.13.9' }\n", 4],
    ["anchors.yaml", "talos", "default: &version v1.13.9\ntalos: *version\n", 2],
    ["play.yml", "talos_version", "- vars:\n    token: !vault abc\n    talos_version: v1.13.9\n", 3],
    ["group_vars/all", "talos_version", "talos_version: v1.13.9\n", 1],
    ["hosts.ini", "talos_version", "[all:vars]\ntalos_version=v1.13.9\n", 2],
    ["a.tfvars.json", "talos", '{\n"talos": "v1.13.9"}', 2],
    ["mise.toml", "TALOS_VERSION", '[env]\n# TALOS_VERSION = "v1.13.9"\nTALOS_VERSION = "v1.13.9"\n', 3],
    [".envrc", "TALOS_VERSION", "# TALOS_VERSION=v1.0.0\nexport TALOS_VERSION=v1.13.9 # newest\r\n", 2],
    ["justfile", "talos", 'talos := "v1.13.9"\n', 1],
    ["terraform.tfvars", "talos_version", '/* talos_version = "v1.0.0" */\ntalos_version = "v1.13.9" # x\n', 2],
    ["main.tf", "v", 'variable "v" {\n  type = string\n  default = "v1.13.9"\n}\nmodule "a" { v = var.v }\n', 3],
    ["main.tf", "talos.version", 'variable "talos" {\n  default = { name = "a", version = "v1.13.9" }\n}\n', 2],
    ["main.tf", "c.v", 'variable "c" {\n  type = object({\n    v = optional(string, "1.13.9")\n  })\n}\n', 3],
    [
      "main.tf",
      "c.v",
      'variable "c" {\n  type = object({ v = optional(string, "1.0.0") })\n  default = { v = "1.13.9" }\n}',
      3,
    ],
    ["main.tf", "v", 'locals {\n  a = "${f("}")} #"\n  b = <<-EOT\n    v = "v1.0.0"\n  EOT\n  v = "v1.13.9"\n}\n', 6],
    ["terragrunt.hcl", "inputs.talos.version", 'inputs = {\n  talos = {\n    "version": "v1.13.9"\n  }\n}\n', 3],
  ])("reads %s at %s", async (file, key, text, line) => {
    expect(await read(file, key, text)).toEqual({ version: "v1.13.9", location: { file, line } });
  });

  it.each([
    ["a.yaml", "talos", "talosVersion: v1.13.9\n", "a.yaml has no value for talos", 1],
    [
      "a.yaml",
      "version",
      "a: { version: v1.13.9 }\nb: { version: v1.13.9 }\n",
      "version matches a.version (line 1), b.version (line 2)",
      1,
    ],
    ["a.yaml", "talos", "\ntalos: v1.13\n", "talos isn't a version", 2],
    ["a.yaml", "talos", "talos: hunter2\n", "talos isn't a version", 1],
    ["a.yaml", "talos", "a: b\n  c: d\n", "a.yaml isn't valid YAML", 1],
    ["a.toml", "talos", "\ntalos = \n", "a.toml isn't valid TOML", 2],
    ["a.tf", "v", 'locals {\n  v = var.new ? "v1.13.9" : "v1.13.8"\n}\n', "v isn't a version", 2],
    ["a.tf", "v", 'locals {\n  v = "v${var.number}"\n}\n', "v isn't a version", 2],
    ["a.sh", "V", "V=${V:-v1.13.9}\n", "V isn't a version", 1],
    ["a.tf", "v", 'variable "v" {}\nmodule "old" { v = "1.2.3" }\n', "v isn't a version", 1],
    ["a.tf", "v", 'locals {\n  c = merge({ v = "1.2.3" }, var.c)\n}\n', "a.tf has no value for v", undefined],
    ["a.sh", "V", "V=v1.13.8\nV=v1.13.9\n", "V matches V (line 1), V (line 2)", 1],
  ])("refuses %s at %s: %j", async (file, key, text, reason, line) => {
    await expect(read(file, key, text)).rejects.toMatchObject({
      code: "version_invalid",
      message: expect.stringMatching(new RegExp(`: ${RegExp.escape(reason)}$`)),
      location: { file, line },
    });
  });

  it("gives a version or a clear error for any text", async () => {
    const pieces = fc.constantFrom(
      ...'{ } [ ] ( ) " ${ = : , \n # /* <<A A v variable default "v1.13.9"'.split(" "),
      " ",
    );
    // Random pieces never spell an assignment, so the text has one between them.
    const noise = fc.oneof(fc.constant(""), fc.string({ unit: pieces, maxLength: 50, size: "max" }));
    const property = fc.property(
      fc.constantFrom("a.tf", "a.yaml", "a.toml", "a.sh"),
      fc.tuple(noise, fc.constantFrom('v="v1.13.9"', 'v: "v1.13.9"'), noise),
      (file, text) =>
        read(file, "v", text.join("\n")).then(
          (found) => found?.version === "v1.13.9",
          (error: unknown) => error instanceof UserError,
        ),
    );
    await fc.assert(property);
  });
});

describe("readSettings() without configs", () => {
  const node = "    nodes:\n      apple: { role: controlplane, address: 192.0.2.11 }\n";
  const versions = "    versions:\n      talos: { file: versions.yaml, key: talos }\n";
  const settings = (lines: string) =>
    readSettings(memoryFiles({ ".github/talos-chatops.yaml": `clusters:\n  main:\n${lines}` }));

  it.each([node, versions + node, `    config:\n${node}`, "    config: { todo: [List the nodes.] }\n"])(
    "accepts %j",
    async (lines) => {
      await expect(settings(lines)).resolves.toMatchObject({ clusters: [{ name: "main" }] });
    },
  );

  it.each([
    ["two sources of versions", `${versions}    config: { talhelper: talconfig.yaml }\n`, "versions can't be used"],
    ["patches without a base", `${versions}    config: { patches: [a.yaml] }\n${node}`, "config.base is missing"],
    ["a node without an address", `${versions}    nodes:\n      apple: { role: worker }\n`, "apple.address is missing"],
    ["no nodes", versions, "has no nodes"],
  ])("refuses %s", async (_, lines, text) => {
    await expect(settings(lines)).rejects.toMatchObject({
      code: "settings_invalid",
      message: expect.stringContaining(text),
    });
  });
});
