import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Note } from "../../src/shared/errors.ts";
import { callCli } from "../support/call-cli.ts";
import { editFile, exampleRepository } from "../support/example-repository.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { configWith } from "../talos/validation/cases.ts";

describe("talos-chatops validate", () => {
  test.each(["talos-v1.11", "talos-v1.13"] as const)("finds nothing wrong with examples/%s", async (example) => {
    const { code, stdout, stderr } = await callCli(["validate", "--strict", "--root", `examples/${example}`]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toMatch(/^main:\n( {2}ok {6}\S+\n)+$/);
  });

  test("shows the problem of a node beside the others, with file and line", async () => {
    const { root } = await exampleRepository("talos-v1.11");
    await editFile(join(root, "talos/nodes/talos-m02.yaml.j2"), (text) =>
      text.replace("machine:", "machine: {% if %}"),
    );
    const { code, stdout } = await callCli(["validate", "--root", root]);
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /ok {6}talos-m01\n {2}failed {2}talos-m02\n +error: .*\n +at talos\/nodes\/talos-m02\.yaml\.j2:1/,
    );
    const json = await callCli(["validate", "--json", "--root", root]);
    expect(JSON.parse(json.stdout).clusters).toMatchObject([
      {
        cluster: "main",
        nodes: [
          { name: "talos-m01", ok: true, notes: [] },
          {
            name: "talos-m02",
            ok: false,
            error: { code: "template_invalid", location: { file: "talos/nodes/talos-m02.yaml.j2", line: 1 } },
          },
          { name: "talos-m03", ok: true },
        ],
      },
    ]);
  });

  test.each([
    { name: "assumes no Talos version if none is set", install: "{}", codes: [] },
    {
      name: "takes the Talos version from a patch",
      install: "{image: example.test/installer:v1.14.0}",
      codes: ["kubernetes_unsupported"],
    },
  ])("$name", async ({ install, codes }) => {
    const { root } = await exampleRepository("talos-v1.11");
    await writeFile(
      join(root, "talos/machineconfig.yaml.j2"),
      configWith("machine.kubelet.image: ghcr.io/siderolabs/kubelet:v1.31.0"),
    );
    await writeFile(
      join(root, "talos/nodes/talos-m01.yaml.j2"),
      `machine: {type: controlplane, install: ${install}, network: {interfaces: [{interface: a, addresses: [10.0.0.1/8]}]}}`,
    );
    const { stdout } = await callCli(["validate", "talos-m01", "--json", "--root", root]);
    const notes: Note[] = JSON.parse(stdout).clusters[0].nodes[0].notes;
    expect(notes.filter(({ severity }) => severity === "error").map(({ code }) => code)).toEqual(codes);
  });

  test("fails a node whose config Talos would refuse", async () => {
    const { root } = await exampleRepository("talos-v1.11");
    await editFile(join(root, "talos/nodes/talos-m03.yaml.j2"), (text) =>
      text.replace(/^machine:/m, "machien: {}\nmachine:"),
    );
    const { code, stdout } = await callCli(["validate", "--root", root]);
    expect(code).toBe(1);
    expect(stdout).toMatch(/failed {2}talos-m03\n +error: .*machien/);
  });

  test.each([
    { token: '"" # TODO: ask Ann', secrets: "{}", code: 1, text: "no value for variables.TOKEN" },
    { token: '"" # not needed', secrets: "{}", code: 0, text: "ok" },
    { token: "ak://a/b", secrets: "{}", code: 1, text: "secrets.akeyless" },
    { token: "op://a/b/c", secrets: "{ akeyless: {} }", code: 1, text: "secrets.onepassword" },
    { token: "ref+op://a/b/c", secrets: "{}", code: 1, text: "secrets.onepassword" },
    { token: "op://a/b/c", secrets: "{ commands: { op: [op, inject] } }", code: 0, text: "ok" },
    { token: "env://A", secrets: "{ environment: [B] }", code: 1, text: "secrets.environment" },
    { token: "env://A # TODO: rotate", secrets: "{ environment: [A] }", code: 0, text: "ok" },
  ])("exits with $code for the value $token and the stores $secrets", async ({ token, secrets, code, text }) => {
    const root = await temporaryFolder({
      ".github/talos-chatops.yaml": `clusters:
  main:
    nodes: { n: { address: n, role: worker } }
    secrets: ${secrets}
    config:
      base: base.yaml
      patches: [token.j2]
      variables:
        TOKEN: ${token}`,
      "base.yaml": configWith("machine.type: worker + machine.ca.key: null"),
      "token.j2": "machine: { token: '{{ ENV.TOKEN }}' }",
    });
    expect(await callCli(["validate", "--root", root])).toMatchObject({ code, stdout: expect.stringContaining(text) });
  });

  test("shows a shared problem once", async () => {
    const { root } = await exampleRepository("talos-v1.11");
    await editFile(join(root, "talos/machineconfig.yaml.j2"), (text) => `${text}{% if %}\n`);
    const { stdout } = await callCli(["validate", "--root", root]);
    expect(stdout.match(/failed/g)).toHaveLength(3);
    expect(stdout.match(/error: /g)).toHaveLength(1);
  });

  test("warns of a base that lost its content", async () => {
    const { root } = await exampleRepository("talos-v1.11");
    await writeFile(join(root, "talos/machineconfig.yaml.j2"), "");
    const { code, stdout } = await callCli(["validate", "--strict", "--json", "--root", root]);
    expect(code).toBe(1);
    expect(JSON.parse(stdout).clusters[0].nodes[0].notes[0]).toMatchObject({ code: "base_empty", severity: "warning" });
  });

  test("checks only the nodes named", async () => {
    const { root } = await exampleRepository("talos-v1.11");
    await rm(join(root, "talos/nodes/talos-m02.yaml.j2"));
    expect(await callCli(["validate", "talos-m01", "--root", root])).toMatchObject({ code: 0 });
    expect(await callCli(["validate", "--root", root])).toMatchObject({ code: 1 });
  });

  test("warns of a patch whose node the settings do not list; with --strict that is an error", async () => {
    const { root } = await exampleRepository("talos-v1.11");
    await writeFile(join(root, "talos/nodes/talos-m04.yaml.j2"), "machine: {}\n");
    const { code, stdout } = await callCli(["validate", "--root", root]);
    expect(code).toBe(0);
    expect(stdout).toMatch(/warning: .*talos-m04/);
    expect(await callCli(["validate", "--strict", "--root", root])).toMatchObject({ code: 1 });
  });

  test("warns of what can break the boot", async () => {
    const { root } = await exampleRepository("talos-v1.11");
    const patch = "machine: { install: { extraKernelArgs: [init=/bin/sh] } }\n";
    await writeFile(join(root, "talos/nodes/talos-m02.yaml.j2"), patch);
    expect((await callCli(["validate", "--root", root])).stdout).toMatch(/warning: .*how Talos starts/);
  });

  test("checks all clusters unless one is named", async () => {
    const cluster = (base: string) => `{ config: { base: ${base} }, nodes: { n: { address: n, role: worker } } }`;
    const root = await temporaryFolder({
      ".github/talos-chatops.yaml": `clusters:\n  one: ${cluster("one.yaml")}\n  two: ${cluster("two.yaml")}\n`,
      "one.yaml": configWith("machine.type: worker + machine.ca.key: null"),
      ".minijinja.toml": 'autoescape = "none"\n',
    });
    const all = await callCli(["validate", "--json", "--root", root]);
    expect(all.code).toBe(1);
    expect(JSON.parse(all.stdout).clusters).toMatchObject([
      { cluster: "one", nodes: [{ ok: true }] },
      { cluster: "two", nodes: [{ ok: false, error: { code: "file_missing" } }] },
    ]);
    expect(await callCli(["validate", "--cluster", "one", "--root", root])).toMatchObject({ code: 0 });
    expect(await callCli(["validate", "one/n", "--root", root])).toMatchObject({ code: 0 });
  });

  test("shows where the settings are invalid", async () => {
    const root = await temporaryFolder({
      ".github/talos-chatops.yaml": "clusters:\n  main:\n    config:\n      base: a.yaml\n      patchs: []\n",
    });
    const { code, stderr, stdout } = await callCli(["validate", "--root", root]);
    expect({ code, stdout }).toEqual({ code: 1, stdout: "" });
    expect(stderr).toBe(
      [
        "error: Cannot use .github/talos-chatops.yaml: clusters.main.config.patchs is an unknown setting",
        "  at .github/talos-chatops.yaml:5:7",
        "hint: Did you mean patches?",
        "",
      ].join("\n"),
    );
  });
});
