/** A plan only says what its own operation does. */

import { expect, it } from "vitest";
import { buildPlanView } from "../../src/report/operation/operation-plan.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../support/world/sync-configs.ts";

it.each([
  { line: "apply w1", promise: "at least 30 s, " },
  { line: "apply m1", promise: "at least 45 s, " },
  { line: "sync", promise: "at least 30 s (45 s for a control plane node), " },
])("$line promises a watch of $promise", async ({ line, promise }) => {
  const { prepare } = await operateScene(syncing({}, { machine: needsNoReboot }));
  const details = { commandText: line, requester: "", risk: "change", next: { kind: "starts" } } as const;

  expect(buildPlanView(await prepare(line), details).safeguard).toContain(promise);
});

const prism = "---\n{apiVersion: v1alpha1, kind: KubePrismConfig, port: 7445, readinessCheck: true}\n";
const legacyPrism = "  features: { kubePrism: { enabled: true, port: 7445 } }\n";

it.each([
  { line: "upgrade m1", other: "sync", code: "setting_changes", talos: "v1.15.0" },
  { line: "apply m1", other: "upgrade m1", code: "version_skips_minor", talos: "v1.16.0" },
])("$line omits $code, which only concerns $other", async ({ line, other, code, talos }) => {
  const configs = syncing({ talos: "v1.14.8", machine: legacyPrism }, { talos, machine: "", documents: prism });
  const { prepare } = await operateScene(configs);
  const codesOf = async (one: string) =>
    (await prepare(one)).safe.nodes.flatMap(({ notes }) => notes.map((note) => note.code));

  expect(await codesOf(other)).toContain(code);
  expect(await codesOf(line)).not.toContain(code);
});
