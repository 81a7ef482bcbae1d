import { expect, it } from "vitest";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { memoryFiles } from "../../support/memory-files.ts";

/** Each cluster takes one line, from line 2. */
function read(clusters: Readonly<Record<string, string>>) {
  const lines = Object.entries(clusters).map(
    ([name, settings]) => `  ${name}: { config: { base: base.yaml }, nodes: { one: }, ${settings} }\n`,
  );
  return readSettings(memoryFiles({ ".github/talos-chatops.yaml": `clusters:\n${lines.join("")}` }));
}

const sync = "onMerge: sync";

it("readSettings() takes one or several clusters under after", async () => {
  const { clusters } = await read({
    lab: sync,
    staging: "onMerge: ask, after: lab",
    production: `${sync}, after: [lab, staging], soak: 1h30m`,
  });
  expect(clusters).toMatchObject([{}, { after: ["lab"] }, { after: ["lab", "staging"], soakSeconds: 5400 }]);
});

it("readSettings() takes any soak without a reviewer, because nothing expires", async () => {
  const { clusters } = await read({ a: sync, b: `${sync}, approvals: { change: none }, after: a, soak: 720h` });
  expect(clusters[1]?.soakSeconds).toBe(720 * 3600);
});

it.each<[string, number, Record<string, string>]>([
  ["refers to the cluster itself", 2, { a: `${sync}, after: a` }],
  ["refers to an unknown cluster: stagin", 3, { staging: sync, b: `${sync}, after: [staging, stagin]` }],
  ["must list at least one cluster", 2, { a: `${sync}, after: []` }],
  [
    "is a cycle: b after d after c after b",
    3,
    { a: `${sync}, after: b`, b: `${sync}, after: d`, c: `${sync}, after: b`, d: `${sync}, after: c` },
  ],
  ["is disabled for a", 3, { a: "", b: `${sync}, after: a` }],
  ["is disabled for b", 3, { a: sync, b: "after: a" }],
  ["soak has no effect without after", 2, { a: `${sync}, soak: 1h` }],
  ["must be a duration", 3, { a: sync, b: `${sync}, after: a, soak: 2 days` }],
  [
    "until its approval expires",
    4,
    { a: sync, b: `${sync}, after: a, soak: 168h`, c: `${sync}, after: b, soak: 168h` },
  ],
])("readSettings() refuses an order with: %s", async (message, line, clusters) => {
  await expect(read(clusters)).rejects.toMatchObject({
    code: "settings_invalid",
    message: expect.stringContaining(message),
    location: { line },
  });
});
