import { expect, test } from "vitest";
import { parseDocuments } from "../../../src/talos/tree/parse-documents.ts";

test.each([
  { name: "[", text: `a: ${"[".repeat(200_000)}` },
  { name: "{", text: `a: ${"{".repeat(200_000)}` },
  { name: "-", text: "- ".repeat(100_000) },
  { name: "]", text: `a: ${"]".repeat(200_000)}` },
  { name: ",", text: `a: [${",".repeat(70_000)}]` },
  { name: "\\q", text: `a: "${"\\q".repeat(100_000)}"` },
])("parseDocuments() parses a flood of $name once, and doesn't build an error for each", ({ text }) => {
  const parsed = parseDocuments(text);

  expect(parsed.documents.flatMap(({ errors }) => errors).length).toBeOneOf([1, 2]);
  expect(parseDocuments(text)).toBe(parsed);
});
