import { expect, test } from "vitest";
import { parseDataFile } from "../../../src/desired/config/parse-data-file.ts";
import { parseEnvFile } from "../../../src/desired/config/parse-env-file.ts";

test.each(["DISK=/dev/sda\u200b", "\u200bDISK=/dev/sda", "DISK=/dev/\u00a0sda"])(
  "parseEnvFile() refuses %j",
  (line) => {
    expect(parseEnvFile(`A=b\n${line}\n`)[1]).toMatchObject({ name: undefined, line: 2, invisible: expect.anything() });
  },
);

test.each(["DISK=/dev/sda\u00a0", "\u00a0DISK=/dev/sda", "DISK=/dev/sda\u200b"])(
  "parseDataFile() refuses %j",
  (line) => {
    expect(() => parseDataFile(`A=b\n${line}\n`, "a.env")).toThrow(/U\+(00A0|200B)\) on line 2/);
  },
);

test("parseEnvFile() and parseDataFile() keep one in quotes, in a comment and between words", () => {
  const text = '# a\u200b\nA="b\u200b" # c\u00a0\nB=10\u00a0km\n';
  expect(parseEnvFile(text).map((line) => line.text)).toEqual(["b\u200b", "10\u00a0km"]);
  expect(parseDataFile(text, "a.env")).toEqual({ A: "b\u200b", B: "10\u00a0km" });
});

test("parseDataFile() doesn't take the apostrophes of two values for quotes", () => {
  const text = "OWNER=Ann's\nDISK=/dev/sda\u200b\nROOM=Bob's\n";
  expect(() => parseDataFile(text, "a.env")).toThrow(/U\+200B\) on line 2/);
});
