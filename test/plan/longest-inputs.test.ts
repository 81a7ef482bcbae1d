/**
 * Each input overflows a stack if it meets a regular expression that repeats a group, or a call that spreads a list.
 *
 * V8 stops optimizing expressions in a long-running process, and then needs more stack. So the texts are longer than the
 * 4 MiB that a file can have, which makes them overflow in a fresh process too.
 */
import { expect, test } from "vitest";
import { compareTrees } from "../../src/diff/compare-trees.ts";
import { listMentions } from "../../src/diff/files/find-version-changes.ts";
import { maskTemplate } from "../../src/diff/files/mask-template.ts";
import { strictPem } from "../../src/diff/redaction/pem.ts";
import type { ConfigNode } from "../../src/talos/tree/config-node.ts";

test("maskTemplate() reads a line of two million marks", () => {
  const { yaml, statements } = maskTemplate("\uE000".repeat(2_000_000));
  expect([yaml, statements.map(({ text }) => text.length)]).toEqual(["", [2_000_000]]);
});

test("listMentions() skips millions of lines in mise's tools", () => {
  const text = `[tools]\ntalos = "1.11.0"\n${"\n".repeat(4_200_000)}[env]\nTALOS_VERSION = "1.12.0"\n`;
  expect(listMentions(text).map(({ version }) => version)).toEqual(["1.12.0"]);
});

test("strictPem matches a block with millions of spaces", () => {
  const block = `-----BEGIN KEY-----${" ".repeat(16_000_000)}${"A".repeat(64)}\n-----END KEY-----`;
  expect(block.replace(strictPem, "").length).toBe(0);
});

test("compareTrees() lists 190,000 changes below one key", () => {
  const item: ConfigNode = { kind: "list", items: [] };
  const mapWith = (length: number): ConfigNode => ({
    kind: "map",
    entries: new Map([["items", { kind: "list", items: Array.from({ length }, () => item) }]]),
  });
  expect(compareTrees(mapWith(190_000), mapWith(0), []).length).toBe(190_000);
});
