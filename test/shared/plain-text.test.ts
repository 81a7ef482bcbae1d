import { expect, test } from "vitest";
import { shortLines, shortList } from "../../src/shared/plain-text.ts";

test.each([
  { items: ["a", "b"], list: "a, b", lines: ["a", "b"] },
  { items: ["a", "b", "c"], list: "a, b, c", lines: ["a", "b", "c"] },
  { items: ["a", "b", "c", "d"], list: "a, b and 2 more", lines: ["a", "b", "and 2 more"] },
])("shortList() and shortLines() count only two or more items: $list", ({ items, list, lines }) => {
  expect([shortList(items, 2), shortLines(items, 2)]).toEqual([list, lines]);
});
