/** sops encrypts and decrypts each file. We must read the same values from it. */
import { globSync, readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decryptSops } from "../../src/desired/sops/decrypt-sops.ts";
import { parseSopsFile } from "../../src/desired/sops/sops-file.ts";
import { parseYaml } from "../../src/talos/tree/parse-yaml.ts";
import { awkwardText } from "../support/arbitrary-config.ts";
import { plainNode } from "../support/plain-config.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { generateAgeKey } from "./support/generate-age-key.ts";
import { quoteInAscii } from "./support/quote-in-ascii.ts";
import { outputOf } from "./support/run-program.ts";

const plain = readFileSync("test/desired/sops/plain.yaml", "utf8");
const asYaml = ["--input-type", "yaml", "--output-type", "yaml"];

const encrypt = async (text: string, flags: readonly string[]) =>
  outputOf("sops", ["--encrypt", ...flags, "a.yaml"], { directory: await temporaryFolder({ "a.yaml": text }) });

async function theirs(encrypted: string, SOPS_AGE_KEY_FILE: string) {
  const options = { stdin: encrypted, environment: { SOPS_AGE_KEY_FILE } };
  return parseYaml(await outputOf("sops", ["decrypt", ...asYaml], options), { file: "a.yaml" }).map(plainNode);
}

async function ours(encrypted: string, keyFile: string) {
  return (await decryptSops(parseSopsFile(encrypted, "a.yaml"), readFileSync(keyFile, "utf8"))).map(plainNode);
}

test.for(globSync("examples/**/*.sops.yaml"))("decryptSops() agrees with sops on %s", async (path) => {
  const [encrypted, key] = [readFileSync(path, "utf8"), "examples/secrets/age.txt"];

  expect(await ours(encrypted, key)).toEqual(await theirs(encrypted, key));
});

test.for([
  "--indent=2",
  "--mac-only-encrypted",
  "--encrypted-regex=^(text|values)$",
  "--encrypted-regex=^lines$ --mac-only-encrypted",
  "--unencrypted-regex=^(text|values)$",
  "--encrypted-suffix=s",
  "--unencrypted-suffix=s",
  "--encrypted-comment-regex=list",
  "--unencrypted-comment-regex=comment",
])("decryptSops() agrees with sops after %s", async (flags) => {
  const { file, recipient } = await generateAgeKey();

  const encrypted = await encrypt(plain, ["--age", recipient, ...flags.split(" ")]);

  expect(await ours(encrypted, file)).toEqual(await theirs(encrypted, file));
});

test("decryptSops() opens a file for several recipients with the last one's post-quantum key", async () => {
  const [other, own] = [await generateAgeKey(), await generateAgeKey(["-pq"])];

  const encrypted = await encrypt(plain, ["--age", `${other.recipient},${own.recipient}`]);

  expect(await ours(encrypted, own.file)).toEqual(await theirs(encrypted, own.file));
});

test("decryptSops() agrees with sops on numbers, times and other values that YAML readers disagree on", async () => {
  const { file, recipient } = await generateAgeKey();
  const numbers = "[0x1f, 0o17, 017, 1_000, 1e3, 1.0, .5, 1e21, 1e-7]";
  const times = "[2020-01-01, 2020-01-01T10:00:00Z, 2020-01-01T10:00:00.50+02:00, 1:30]";
  const values = `[${numbers}, ${times}, yes, off, True, ~, !!binary YWJj, !!str 1, {}, []]`;

  const encrypted = await encrypt(`secret: ${values}\nopen_unencrypted: ${values}\n`, ["--age", recipient]);

  expect(await ours(encrypted, file)).toEqual(await theirs(encrypted, file));
});

test("decryptSops() agrees with sops on awkward keys and texts", async () => {
  const { file, recipient } = await generateAgeKey();
  // sops can't read these back itself.
  const text = awkwardText.filter((one) => one !== "<<" && !(/^\s/.test(one) && one.includes("\n")));
  const entries = await fc.sample(fc.tuple(text, text), { numRuns: 300, seed: 1 });
  const maps = entries.map(([key, value]) => `{${quoteInAscii(key)}: ${quoteInAscii(value)}}`).join(", ");

  const encrypted = await encrypt(`secret: [${maps}]\nopen_unencrypted: [${maps}]\n`, ["--age", recipient]);

  expect(await ours(encrypted, file)).toEqual(await theirs(encrypted, file));
});
