/** Configs share the subtrees that no patch changes. What was found for one config must not be taken for another. */
import { expect, test } from "vitest";
import { resolveSecrets } from "../../../src/desired/secrets/resolve-secrets.ts";
import type { SecretStore } from "../../../src/desired/secrets/secret-store.ts";
import { compareConfigs } from "../../../src/diff/compare-configs.ts";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { applyPatches } from "../../../src/talos/merge/apply-patches.ts";
import { parsePatch } from "../../../src/talos/merge/parse-patch.ts";
import { checkReferences } from "../../../src/talos/references/check-references.ts";
import { nodeAt } from "../../../src/talos/tree/config-node.ts";
import { encodeMachineConfig, type MachineConfig, parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { validateConfig } from "../../../src/talos/validation/validate-config.ts";

const parse = (text: string) => parseMachineConfig(text, { file: "base.yaml" });

function patched(base: MachineConfig, patch: string): MachineConfig {
  return applyPatches(base, [parsePatch(patch, { file: "patch.yaml" })], { talosVersion: "v1.11.5" }).config;
}

const named = (base: MachineConfig, name: string) => patched(base, `machine: {network: {hostname: ${name}}}`);
const moved = (base: MachineConfig, from: string, path: string) =>
  patched(base, JSON.stringify([{ op: "move", from, path }]));

test("applyPatches() doesn't copy what a patch leaves alone", () => {
  const base = parse("machine: {kubelet: {nodeIP: {validSubnets: [10.0.0.0/8]}}}");
  const [before, after] = [base, named(base, "one")].map(({ documents }) =>
    nodeAt(documents[0]?.root, "machine.kubelet"),
  );

  expect(after).toBe(before);
});

test("validateConfig() reports a shared mistake for each node", async () => {
  const base = parse("machine: {time: {disabled: perhaps}}");

  for (const name of ["one", "two"]) {
    const notes = await validateConfig(named(base, name), { talosVersion: "v1.11.5" });
    expect(notes.map(({ code }) => code)).toContain("type_wrong");
  }
});

test("validateConfig() checks a valid subtree again for another version or place", async () => {
  const base = parse("machine: {install: {grubUseUKICmdline: true}}");
  const codesOf = async (config: MachineConfig, talosVersion: string) =>
    (await validateConfig(config, { talosVersion })).map(({ code }) => code);

  expect(await codesOf(base, "v1.12.0")).not.toContain("talos_too_old");
  expect(await codesOf(moved(base, "/machine/install", "/machine/time"), "v1.12.0")).toContain("key_unknown");
  expect(await codesOf(base, "v1.12.0")).not.toContain("key_unknown");
  expect(await codesOf(base, "v1.11.5")).toContain("talos_too_old");
});

test("checkReferences() checks a subtree again for other stores", () => {
  const base = parse("machine: {env: {TOKEN: 'vault://a/b'}}");

  expect(checkReferences(base, ["vault"])).toEqual([]);
  expect(checkReferences(base, ["ak"])).toMatchObject([{ code: "secret_unresolvable" }]);
});

function resolve(configs: readonly MachineConfig[], value: string | undefined) {
  const lookup =
    value === undefined ? ({ kind: "missing", reason: "gone" } as const) : ({ kind: "found", value } as const);
  const store: SecretStore = { scheme: "ak", read: async (references) => references.map(() => lookup) };
  return resolveSecrets(configs, { stores: [store], signal: new AbortController().signal });
}

test("resolveSecrets() fails each node that shares a missing secret", async () => {
  const base = parse("cluster: {token: ak://token}");
  const results = await resolve([named(base, "one"), named(base, "two")], undefined);

  expect(results.map(({ kind }) => kind)).toEqual(["failed", "failed"]);
});

test("resolveSecrets() inserts the new value of a rotated secret", async () => {
  const base = parse("cluster: {token: ak://token}");
  await resolve([base], "old");
  const [result] = await resolve([base], "new");

  expect(result?.kind === "resolved" && encodeMachineConfig(result.config, { secrets: "reveal" })).toContain("new");
});

test("compareConfigs() finds a change in a subtree that equals another node's", () => {
  const text = "machine: {sysctls: {a: '1'}}";
  const desired = parse(text);

  expect(compareConfigs(desired, parse(text))).toEqual([]);
  expect(compareConfigs(desired, parse(text.replace("1", "2")))).toHaveLength(1);
});

test("a redactor learns a known subtree again in a place that is secret", () => {
  const base = parse("machine: {sysctls: {secretboxEncryptionSecret: abc123}}");
  const redactor = createRedactor();

  redactor.learn(base);
  expect(redactor.isClean("abc123")).toBe(true);

  redactor.learn(moved(base, "/machine/sysctls", "/cluster"));
  expect(redactor.isClean("abc123")).toBe(false);
});
