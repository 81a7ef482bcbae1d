import { readFile } from "node:fs/promises";
import { decodeFile } from "../../shared/decode-text.ts";
import { UserError } from "../../shared/errors.ts";
import type { Environment } from "../../shared/proxy/choose-proxy.ts";

const keyVariable = "TALOS_SNAPSHOT_KEY";
const fileVariable = "TALOS_SNAPSHOT_KEY_FILE";

/** Reads age private keys in the format of age-keygen. */
export async function readIdentities(name: string, environment: Environment): Promise<readonly string[]> {
  const path = environment[fileVariable];
  // Don't show the path. It could be a key that was set by mistake.
  const unreadable = () => Promise.reject(keyError(name, `the file in ${fileVariable} can't be read`));
  const readKeyFile = async (file: string) =>
    decodeFile(await readFile(file).catch(unreadable), file, "snapshot_key_invalid");
  const text = environment[keyVariable] || (path ? await readKeyFile(path) : "");

  const identities = text.match(/AGE-SECRET-KEY-[A-Z0-9-]+/g);
  if (identities === null) throw keyError(name, "no age private key is set");
  return identities;
}

/** Decrypts a stream with the first identity that fits. Drops the library's errors, because they can quote a key. */
export async function* decryptAge(
  name: string,
  chunks: AsyncIterable<Uint8Array>,
  identities: readonly string[],
): AsyncGenerator<Uint8Array> {
  const { Decrypter } = await import("age-encryption");
  const decrypter = new Decrypter();
  try {
    for (const identity of identities) decrypter.addIdentity(identity);
  } catch {
    throw keyError(name, "the age private key is invalid");
  }

  // The library tries identities in order, so it reaches this one only if no other fits.
  decrypter.addIdentity({
    unwrapFileKey: () => Promise.reject(keyError(name, "it is encrypted to another key")),
  });

  try {
    yield* await decrypter.decrypt(ReadableStream.from(chunks));
  } catch (error) {
    if (error instanceof UserError) throw error;
    const hint = "Choose another snapshot from `etcd snapshots`.";
    throw new UserError(`Cannot decrypt the snapshot ${name}: it is damaged`, { code: "snapshot_invalid", hint });
  }
}

function keyError(name: string, reason: string): UserError {
  return new UserError(`Cannot decrypt the snapshot ${name}: ${reason}`, {
    code: "snapshot_key_invalid",
    hint: `Set ${keyVariable} to the private key of one of snapshots.recipients, or ${fileVariable} to its file.`,
  });
}
