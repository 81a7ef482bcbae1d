import { readFileSync } from "node:fs";
import { generateX25519Identity } from "age-encryption";
import { describe, expect, test } from "vitest";
import { decryptSops } from "../../../src/desired/sops/decrypt-sops.ts";
import { parseSopsFile } from "../../../src/desired/sops/sops-file.ts";
import { parseYaml } from "../../../src/talos/tree/parse-yaml.ts";
import { plainNode } from "../../support/plain-config.ts";

// The real sops encrypted plain.yaml twice: partial.sops.yaml has mac_only_encrypted.
const read = (name: string) => readFileSync(`test/desired/sops/${name}.yaml`, "utf8");
const key = readFileSync("examples/secrets/age.txt", "utf8");
const otherKey = await generateX25519Identity();
const decrypt = (text: string, keys = key) => decryptSops(parseSopsFile(text, "a.yaml"), keys);
const refusal = { code: "secret_store_failed", location: { file: "a.yaml" } };

describe.each(["whole.sops", "partial.sops"])("decryptSops() of %s", (name) => {
  test("gives the plain documents with any key that fits", async () => {
    const documents = await decrypt(read(name), `${otherKey}\n${key}`);
    expect(documents.map(plainNode)).toEqual(parseYaml(read("plain"), { file: "plain" }).map(plainNode));
  });

  test.each([
    ["a removed value", /^digits:.*\n/m, ""],
    ["a moved value", /^digits:/m, "other:"],
    ["swapped items", /(.*type:int\]\n)(.*\n)/, "$2$1"],
    ["an added value", /^digits:/m, "added: a\ndigits:"],
    ["a shortened tag", /^(digits:.*tag:.{16})[^,]*/m, "$1"],
    ["another date", /lastmodified: "2/, 'lastmodified: "1'],
    ["a removed MAC", /^ +mac:.*\n/m, ""],
    ["a file without age", /^( +)age:/m, "$1pgp:"],
  ])("refuses %s", async (_, pattern, replacement) => {
    await expect(decrypt(read(name).replace(pattern, replacement))).rejects.toMatchObject(refusal);
  });

  test.each([
    ["no", ""],
    ["another", otherKey],
    ["a damaged", otherKey.slice(0, -1)],
  ])("refuses %s key without showing it", async (_, keys) => {
    await expect(decrypt(read(name), keys)).rejects.toMatchObject({
      ...refusal,
      message: expect.not.stringMatching(/AGE-SECRET/i),
    });
  });
});

test("decryptSops() refuses a changed plain value only if the MAC covers it", async () => {
  await expect(decrypt(read("whole.sops").replace("- word", "- other"))).rejects.toMatchObject(refusal);
  await expect(decrypt(read("partial.sops").replace("- word", "- other"))).resolves.toHaveLength(2);
});

// The real sops encrypted merge-keys.yaml.
test("decryptSops() applies merge keys after it has verified the file", async () => {
  const expected = parseYaml(read("merge-keys"), { file: "plain" }).map(plainNode);
  expect((await decrypt(read("merge-keys.sops"))).map(plainNode)).toEqual(expected);
});

test("decryptSops() refuses a value that was moved out of a merge key", async () => {
  const moved = read("merge-keys.sops").replace(/( +!!merge <<:\n) {4}( +user:.*\n)/, "$2$1");
  await expect(decrypt(moved)).rejects.toMatchObject(refusal);
});
