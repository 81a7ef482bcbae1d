/** Whether a pull request counts as a revert must not confirm a guess at the value that a failed change has replaced. */

import { expect, it } from "vitest";
import type { SecretStore } from "../../src/desired/secrets/secret-store.ts";
import { revertsPart } from "../../src/operations/engine/planning/compare-digests.ts";
import { prepareOperation } from "../../src/operations/operate.ts";
import { buildPlanView } from "../../src/report/operation/operation-plan.ts";
import { memoryFiles } from "../support/memory-files.ts";
import { lacking, nodesNamed } from "../support/world/lacking.ts";
import { portsOf } from "../support/world/operate-scene.ts";
import { versionedConfig } from "../support/world/sync-configs.ts";

const reference = "ak://talos/SITE";
const { signal } = new AbortController();

const inField = (value: string, more = "") =>
  versionedConfig({ machine: `  sysctls: { kernel.domainname: "${value}", ${more} }\n` });
const inList = (value: string) => versionedConfig({ machine: `  certSANs: [home, "${value}"]\n` });
const asName = (value: string) =>
  versionedConfig({
    documents: `---\napiVersion: v1alpha1\nkind: ExtensionServiceConfig\nname: ${value}\nenvironment: [A=b]\n`,
  });

const filesOf = (config: string, encrypted = "old") =>
  memoryFiles({ "talos/base.yaml": config, "site.yaml": `site: ${encrypted}\n` });

interface PullRequest {
  readonly line?: string;
  readonly layout?: (value: string) => string;
  /** What the node had before `harmful`. */
  readonly replaced: string;
  readonly head: string;
  /** The values on the default branch, newest first. */
  readonly history: readonly string[];
  /** The pull request's SOPS file. */
  readonly encrypted?: string;
}

async function planAfterFailure({ line = "sync", layout = inField, replaced, head, history, encrypted }: PullRequest) {
  const settings = "    operations: { autoRevert: false, restartTimeout: 1m }\n";
  const options = {
    nodes: nodesNamed("m1"),
    version: "v1.13.8",
    config: layout(replaced),
    desired: layout("harmful"),
    settings,
  };
  const { world, operate, request } = await lacking(options, ["agent"], ({ config }) =>
    String(config).includes("harmful"),
  );
  await operate("sync");
  expect(String(world.at("m1").config)).toContain("harmful");

  const [defaultBranch, ...earlier] = history.map((value) => filesOf(layout(value)));
  async function* listEarlier() {
    yield* earlier;
  }
  const spec = { ...request(line), files: filesOf(head, encrypted), defaultBranch, listEarlier };
  const store: SecretStore = { scheme: "ak", read: async (all) => all.map(() => ({ kind: "found", value: replaced })) };
  const plan = await prepareOperation(
    spec,
    portsOf(world, world.process("run"), { stores: [store, { ...store, scheme: "ref+sops" }] }),
    { signal },
  );

  const view = buildPlanView({ ...plan, id: undefined }, { ...spec, risk: "change", next: { kind: "dry-run" } });
  return { isRevert: revertsPart in plan.digest.parts, shown: { ...view, plan: view.plan.nodes } };
}

it.each([
  { place: "a field", layout: inField, line: "sync" },
  { place: "a field", layout: inField, line: "apply all" },
  { place: "a list", layout: inList, line: "sync" },
  { place: "a document's name", layout: asName, line: "sync" },
])("prepareOperation() of $line confirms no guess at a replaced secret in $place", async ({ layout, line }) => {
  const guess = { line, layout, head: layout("orchard"), history: ["harmful", reference] };
  const right = await planAfterFailure({ ...guess, replaced: "orchard" });
  expect(right).toEqual(await planAfterFailure({ ...guess, replaced: "meadow" }));
});

it.each<Partial<PullRequest> & { name: string }>([
  { name: "a plain value", history: ["harmful", "harmful", "orchard"] },
  { name: "a value, with apply", line: "apply all" },
  { name: "a reference", head: inField(reference), history: ["harmful", reference] },
  { name: "a document", layout: asName, head: asName("orchard") },
  { name: "a value, beside another change", head: inField("orchard", 'vm.swappiness: "7"') },
  { name: "the default branch's value", history: ["orchard"] },
  { name: "any value, once it is merged", history: [] },
])("prepareOperation() takes it as a revert if a pull request brings back $name", async (pull) => {
  const honest = { replaced: "orchard", head: inField("orchard"), history: ["harmful", "orchard"] };
  expect((await planAfterFailure({ ...honest, ...pull })).isRevert).toBe(true);
});

it.each([
  { encrypted: "old", isRevert: true },
  { encrypted: "guessed", isRevert: false },
])(
  "prepareOperation() with the old SOPS reference and the $encrypted ciphertext reverts: $isRevert",
  async ({ encrypted, isRevert }) => {
    const sops = "ref+sops://site.yaml#/site";
    const pull = { replaced: "orchard", head: inField(sops), history: ["harmful", sops], encrypted };
    expect((await planAfterFailure(pull)).isRevert).toBe(isRevert);
  },
);
