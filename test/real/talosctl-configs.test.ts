/** talosctl judges how we validate, merge and write configs. */
import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import { UserError } from "../../src/shared/errors.ts";
import { applyPatches } from "../../src/talos/merge/apply-patches.ts";
import { parsePatch } from "../../src/talos/merge/parse-patch.ts";
import { encodeMachineConfig, parseMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { validateConfig } from "../../src/talos/validation/validate-config.ts";
import { awkwardText } from "../support/arbitrary-config.ts";
import { accepted, configWith, refused } from "../talos/validation/cases.ts";
import { mutateConfigs } from "./support/mutate-config.ts";
import { quoteInAscii } from "./support/quote-in-ascii.ts";
import {
  formatWithTalosctl,
  patchWithTalosctl,
  readReferenceExamples,
  talosctlVersion,
  validateWithTalosctl,
} from "./support/talosctl.ts";

const version = { talosVersion: talosctlVersion };
const read = (text: string) => parseMachineConfig(text, { file: "config.yaml" });
const examples = await readReferenceExamples();

/** What we refuse although talosctl accepts it, because the node would fail later. */
const stricterCodes = ["component_refuses", "file_breaks_boot", "image_tag_missing", "install_image_invalid"];
/** Go takes a fraction for a whole number, and `{}` for some single values. We refuse both. */
const bentValue = /: (1\.5|\[?\{\}\]?)$/;

// The table has what Talos says in other versions, and talosctl says it for its own.
const tableRows = [...refused, ...accepted].filter((row) => row.version !== "v1.14.0");

test.for(tableRows)("validateConfig() agrees with talosctl on $change", ({ change }) =>
  expectSameVerdict(configWith(change)),
);

test.for(examples)("validateConfig() agrees with talosctl on example %# of its reference", (example) =>
  expectSameVerdict(complete(example)),
);

test.for(mutateConfigs(examples.map(complete), { count: 100, seed: 1 }))(
  "validateConfig() agrees with talosctl on the mutant $change",
  ({ text, change }) => expectSameVerdict(text, bentValue.test(change) ? ["type_wrong"] : []),
);

test.for(globSync("test/talos/merge/cases/*").map((folder) => basename(folder)))(
  "applyPatches() agrees with talosctl on %s",
  (name) => {
    const texts = (pattern: string) =>
      globSync(join("test/talos/merge/cases", name, pattern))
        .toSorted()
        .map((file) => readFileSync(file, "utf8"));
    return expectSameMerge(texts("config.yaml").join(), texts("patch-*"));
  },
);

test.for(mutateConfigs(examples, { count: 100, seed: 2, deletion: "{$patch: delete}" }))(
  "applyPatches() agrees with talosctl on the mutant $change",
  ({ original, text }) => expectSameMerge(complete(original), [text]),
);

test.for([
  { set: "machine.time.bootTimeout: 2m", patch: 'machine: {time: {bootTimeout: ""}}' },
  { set: "machine.features.kubePrism.port: 7445", patch: 'machine: {features: {kubePrism: {port: ""}}}' },
  { set: "machine.install.wipe: true", patch: 'machine: {install: {wipe: ""}}' },
  { set: "LinkConfig {name: a, mtu: 9000}", patch: '{apiVersion: v1alpha1, kind: LinkConfig, name: a, mtu: ""}' },
])("applyPatches() agrees with talosctl on an empty text over $set", ({ set, patch }) =>
  expectSameMerge(configWith(set), [patch]),
);

test("talosctl reads every text as encodeMachineConfig() meant it", async () => {
  const texts = await fc.sample(awkwardText, { numRuns: 500, seed: 3 });
  const entries = texts.map((text, index) => `    key${index}: ${quoteInAscii(text)}\n`);
  const escaped = `version: v1alpha1\nmachine:\n  sysctls:\n${entries.join("")}`;

  const ours = encodeMachineConfig(read(escaped), { secrets: "reveal" });

  expect(await formatWithTalosctl(ours)).toBe(await formatWithTalosctl(escaped));
});

/** Fills a section of the root document up to a valid config. Other documents are valid on their own. */
function complete(example: string): string {
  const given = parse(example);
  if (given.kind !== undefined) return example;

  const { machine, cluster } = parse(configWith("version: v1alpha1"));
  return stringify({
    version: "v1alpha1",
    machine: { ...machine, ...given.machine },
    cluster: { ...cluster, ...given.cluster },
  });
}

async function expectSameVerdict(config: string, tolerated: readonly string[] = []): Promise<void> {
  const [ours, theirs] = [await errorsOf(config), await validateWithTalosctl(config)];

  if (theirs === undefined)
    expect(ours.filter(({ code }) => ![...stricterCodes, ...tolerated].includes(code))).toEqual([]);
  else expect(ours, theirs).not.toEqual([]);
}

/** talosctl checks types while it merges, and we afterwards. So a config that we refuse later counts as refused. */
async function expectSameMerge(base: string, patches: readonly string[]): Promise<void> {
  const [ours, theirs] = [merge(base, patches), await patchWithTalosctl(base, patches)];

  if (ours === undefined) {
    expect(theirs.code === 0 ? await validateWithTalosctl(theirs.stdout) : theirs.stderr).toBeDefined();
  } else if (theirs.code !== 0) {
    expect(await errorsOf(ours), theirs.stderr).not.toEqual([]);
  } else {
    expect(await formatWithTalosctl(ours)).toBe(await formatWithTalosctl(theirs.stdout));
    expect(compareConfigs(read(ours), read(theirs.stdout))).toEqual([]);
  }
}

async function errorsOf(config: string): Promise<readonly { readonly code: string }[]> {
  try {
    return (await validateConfig(read(config), version)).filter(({ severity }) => severity === "error");
  } catch (error) {
    if (error instanceof UserError) return [error];
    throw error;
  }
}

/** Returns undefined if we refuse the patches. */
function merge(base: string, patches: readonly string[]): string | undefined {
  try {
    const parsed = patches.map((patch) => parsePatch(patch, { file: "patch.yaml" }));
    return encodeMachineConfig(applyPatches(read(base), parsed, version).config, { secrets: "reveal" });
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}
