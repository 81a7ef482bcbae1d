import { expect, test } from "vitest";
import { memoize } from "../../src/shared/memoize.ts";

test.each([
  { name: "many texts", count: 300, length: 1 },
  { name: "long texts", count: 20, length: 60_000 },
])("memoize() keeps the text in use and drops the oldest of $name", ({ count, length }) => {
  const wrap = memoize((text) => ({ text }));
  const [used, unused] = [wrap("used"), wrap("unused")];

  for (let index = 0; index < count; index++) {
    wrap(String(index).padEnd(length));
    expect(wrap("used")).toBe(used);
  }
  expect(wrap("unused")).not.toBe(unused);
});
