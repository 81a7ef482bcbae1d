import * as fc from "fast-check";
import { expect, test } from "vitest";
import { nodeAt } from "../../../src/talos/tree/config-node.ts";
import { parseMachineConfig, parseSimilarConfig } from "../../../src/talos/tree/machine-config.ts";

const file = "live config";

const sysctls = Array.from({ length: 16 }, (_, index) => `    net.option${index}: "1"`);
const lines = [
  ...["# A comment", "version: v1alpha1", "machine:", "  type: worker", "  network:", "    hostname: one"],
  ...["  files:", "  - content: |", "      text", "    op: create", "  sysctls:", ...sysctls, "  time: {}"],
  ...["cluster:", "  clusterName: main", "---", "apiVersion: v1alpha1", "kind: VolumeConfig", "name: EPHEMERAL"],
];

const parse = (edited: readonly string[]) => parseSimilarConfig(`${edited.join("\n")}\n`, file);

test("parseSimilarConfig() shares the sections that two nodes have in common", () => {
  const [one, two] = [lines, lines.with(5, "    hostname: two")].map((edited) => parse(edited).documents[0]?.root);

  expect(nodeAt(two, "machine.sysctls")).toBe(nodeAt(one, "machine.sysctls"));
  expect(nodeAt(two, "machine.network.hostname")).toMatchObject({ value: "two", origin: { line: 6 } });
});

test("parseSimilarConfig() names the node and the line of a key that two sections have", () => {
  const text = `${lines.toSpliced(10, 0, "  type: controlplane").join("\n")}\n`;

  expect(() => parseSimilarConfig(text, "active config of one")).toThrow(
    "Cannot read active config of one: a key occurs twice in one map (line 11, column 3)",
  );
});

test("parseSimilarConfig() refuses a tab that indents the first key of the next section", () => {
  expect(() => parse(lines.toSpliced(5, 1, "  \t"))).toThrow("a tab is used as indentation");
});

const insertions = [
  ...["", "# comment", "---", "...", "--- |", "%YAML 1.2", "- item", "text", "? key", ": value", "!!map", "\tkey: 1"],
  ...["key:", "key: 1", "key: # comment", "type: again", "machine:", "my-key:", '"quoted": 1', "key: |+", "key: >2"],
  ...['key: "open', 'close"', "key: [a,", "key: b]", "key: &a {b: 1}", "other: *a", "<<: {type: x}", "key: 1\r"],
];

const edit = fc.record({
  at: fc.nat(lines.length),
  removed: fc.nat(1),
  indent: fc.constantFrom("", "", " ", "  ", "  ", "    "),
  line: fc.constantFrom(...insertions),
});

function outcomeOf(read: () => unknown): string {
  try {
    return JSON.stringify(read(), (_, value) => (value instanceof Map ? [...value] : value));
  } catch (error) {
    return String(error);
  }
}

test("parseSimilarConfig() gives the values, lines and errors of parseMachineConfig()", async () => {
  const isSame = fc.property(fc.array(edit, { maxLength: 3 }), fc.constantFrom("\n", ""), (edits, end) => {
    const edited = edits.reduce(
      (all, { at, removed, indent, line }) => all.toSpliced(at, removed, indent + line),
      lines,
    );
    const text = edited.join("\n") + end;

    expect(outcomeOf(() => parseSimilarConfig(text, file))).toBe(outcomeOf(() => parseMachineConfig(text, { file })));
  });

  await fc.assert(isSame, { numRuns: 300 });
});
