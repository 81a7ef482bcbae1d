import { join } from "node:path";
import { expect, test } from "vitest";
import { findFile } from "../../../src/adapters/snapshots/folder.ts";
import { checkSignatures, isOwnSignature, signSnapshot } from "../../../src/adapters/snapshots/snapshot-signature.ts";
import { signer } from "../../support/signer.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

const abortable = { signal: new AbortController().signal };
const name = "main-20261123T084026Z.db";
const authentic = signSnapshot({ name, bytes: 4, hash: "abc" }, signer);

async function store(signatureText: string) {
  const folder = await temporaryFolder({ [name]: "etcd", [`${name}.sig`]: signatureText });
  const find = async (file: string) => (await findFile(join(folder, file))) ?? expect.unreachable();
  return { snapshot: await find(name), signature: await find(`${name}.sig`) };
}

test.each([
  { title: "accepts an authentic signature", text: authentic, check: { signedHash: "abc" } },
  { title: "ignores a forged format version", text: authentic.replace(/\d+\n$/, "99\n"), check: {} },
])("checkSignatures() $title", async ({ text, check }) => {
  const { snapshot, signature } = await store(text);
  expect(await checkSignatures(snapshot, [signature], signer, abortable)).toEqual(check);
});

test("isOwnSignature() rejects an unreadable file", async () => {
  const { signature } = await store(authentic);
  expect(await isOwnSignature(signature, signer, abortable)).toBe(true);

  await signature.remove(abortable);
  expect(await isOwnSignature(signature, signer, abortable)).toBe(false);
});
