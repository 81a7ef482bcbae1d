import { describe, expect, test } from "vitest";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";

const secret = "9f8a7b6c5d4e3f2a1b0c";

function redactor() {
  const made = createRedactor();
  made.learnValue(secret);
  return made;
}

describe("Redactor.data()", () => {
  test("redacts a secret in values, in keys and inside other text", () => {
    const data = redactor().data({ list: [`token ${secret}`], deep: { [secret]: { value: secret } } });
    expect(JSON.stringify(data)).not.toContain(secret);
  });

  test("keeps the structure and values that aren't strings", () => {
    const value = { kind: "read", count: 3, big: 10n, yes: true, none: null, list: [1, { name: "talos-m01" }] };
    expect(redactor().data(value)).toEqual(value);
  });
});

test("data() redacts a secret in text that it passed before it learned the secret", () => {
  const redactor = createRedactor();
  expect(redactor.data(["correct-horse"])).toEqual(["correct-horse"]);
  redactor.learnValue("correct-horse");
  expect(redactor.data(["correct-horse"])).toEqual(["<secret>"]);
});
