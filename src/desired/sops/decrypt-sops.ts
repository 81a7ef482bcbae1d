/** Decrypts SOPS files with age keys. See sops-file.ts for the format. */
import { createDecipheriv, createHash } from "node:crypto";
import { armor, Decrypter } from "age-encryption";
import { UserError } from "../../shared/errors.ts";
import {
  type ConfigNode,
  childrenOf,
  mapScalars,
  nodeAt,
  type ScalarNode,
  scalarAt,
  scalarsWithPaths,
} from "../../talos/tree/config-node.ts";
import { goScalar } from "../../talos/tree/go-scalar.ts";
import { type EncryptedValue, parseEncrypted, type SopsFile } from "./sops-file.ts";

/** The bytes, in hex, that the MAC's input starts with if the file has `mac_only_encrypted`. */
const onlyEncryptedPrefix = "8a3fd2ad54ce66527b1034f3d147be0b0b975b3bf44f72c6fdadec8176f27d69";
const restoreHint = "Restore the file from Git, and change it only with sops edit.";

/**
 * Decrypts a SOPS file and verifies its MAC. The result holds secrets as plain text.
 * @param keys the text of an age key file
 */
export async function decryptSops(source: SopsFile, keys: string): Promise<readonly ConfigNode[]> {
  const key = await decryptDataKey(source, keys);
  const macOnlyEncrypted = scalarAt(source.metadata, "mac_only_encrypted")?.value === true;
  const mac = createHash("sha512").update(macOnlyEncrypted ? onlyEncryptedPrefix : "", "hex");
  const byCiphertext = new Map<string, ReturnType<typeof toTypedScalar>>();

  // The MAC covers each value once, in the order of the file. That includes values that a merge key overrides.
  for (const { node, path } of source.unmerged.flatMap((root) => scalarsWithPaths(root))) {
    const encrypted = parseEncrypted(node);
    const names = path.filter((step) => typeof step === "string");
    if (encrypted === undefined) {
      if (needsEncryption(source, node, names))
        throw decryptionError(source, "a value isn't encrypted", restoreHint, node);
      if (!macOnlyEncrypted) mac.update(macText(node));
      continue;
    }

    // The value's map keys are authenticated with it, without list positions: `machine:ca:key:`.
    const bytes = decrypt(encrypted, key, `${names.join(":")}:`);
    if (bytes === undefined) throw decryptionError(source, "a value was changed or moved", restoreHint, node);
    mac.update(bytes);
    byCiphertext.set(node.text, toTypedScalar(bytes.toString(), encrypted.type));
  }

  if (readMac(source, key) !== mac.digest("hex").toUpperCase())
    throw decryptionError(source, "its MAC doesn't match its content", restoreHint);
  return source.documents.map((root) => mapScalars(root, (node) => ({ ...node, ...byCiphertext.get(node.text) })));
}

/** Decrypts the file's AES data key by trying each age key on each recipient's entry. */
async function decryptDataKey(source: SopsFile, keys: string): Promise<Uint8Array> {
  const entries = nodeAt(source.metadata, "age");
  const encryptedDataKeys = entries
    ? [...childrenOf(entries)].flatMap(([, entry]) => scalarAt(entry, "enc")?.text ?? [])
    : [];
  if (encryptedDataKeys.length === 0) {
    const hint = "Add an age recipient to .sops.yaml, and run sops updatekeys. Use only one key group.";
    throw decryptionError(source, "it isn't encrypted with SOPS and age", hint);
  }

  const identities = listIdentities(keys);
  const hint = "Set $SOPS_AGE_KEY or $SOPS_AGE_KEY_FILE to the key of one of its recipients.";
  if (identities.length === 0) throw decryptionError(source, "there is no age key", hint);

  for (const text of encryptedDataKeys) {
    for (const identity of identities) {
      // Discard the library's errors, because they may quote the key.
      const key = await decryptWithAge(text, identity).catch(() => undefined);
      if (key !== undefined) return key;
    }
  }
  throw decryptionError(source, "it is encrypted for other age keys", hint);
}

/** Lists the private keys in the text of an age key file, each once. */
export function listIdentities(keys: string): readonly string[] {
  return [...new Set(keys.replace(/#.*/g, "").match(/AGE-SECRET-KEY-[A-Z\d-]+/g))];
}

async function decryptWithAge(text: string, identity: string): Promise<Uint8Array> {
  const decrypter = new Decrypter();
  decrypter.addIdentity(identity);
  return decrypter.decrypt(armor.decode(text));
}

/**
 * Checks whether the file's `unencrypted_suffix` requires a value to be encrypted.
 *
 * Rules with a regular expression aren't evaluated, because a pull request could supply a pattern that hangs.
 */
function needsEncryption({ metadata }: SopsFile, { value }: ScalarNode, names: readonly string[]): boolean {
  const suffix = scalarAt(metadata, "unencrypted_suffix")?.text;
  return suffix !== undefined && value !== null && value !== "" && !names.some((name) => name.endsWith(suffix));
}

function macText(node: ScalarNode): string {
  const value = goScalar(node);
  if (typeof value === "boolean") return value ? "True" : "False";
  if (typeof value === "number") return value.toLocaleString("en", { useGrouping: false, maximumFractionDigits: 100 });
  return String(value ?? "");
}

/** Decrypts a value. Returns undefined if the value or its additional authenticated data was changed. */
function decrypt({ data, iv, tag }: EncryptedValue, key: Uint8Array, additionalData: string): Buffer | undefined {
  try {
    const cipher = createDecipheriv("aes-256-gcm", key, iv, { authTagLength: 16 });
    cipher.setAAD(Buffer.from(additionalData)).setAuthTag(tag);
    return Buffer.concat([cipher.update(data), cipher.final()]);
  } catch {
    return undefined;
  }
}

/**
 * Converts decrypted text to the type that SOPS recorded.
 *
 * The type isn't authenticated, so a forged type must not be able to change the text.
 */
function toTypedScalar(text: string, type: string): Pick<ScalarNode, "value" | "text" | "quoted"> {
  if (type === "bool" && /^(True|False)$/.test(text))
    return { value: text === "True", text: text.toLowerCase(), quoted: false };
  const isNumber = type === "int" || type === "float";
  return { value: isNumber ? Number(text) : text, text, quoted: !isNumber };
}

function readMac({ metadata }: SopsFile, key: Uint8Array): string | undefined {
  const mac = parseEncrypted(nodeAt(metadata, "mac"));
  return mac && decrypt(mac, key, scalarAt(metadata, "lastmodified")?.text ?? "")?.toString();
}

function decryptionError({ file }: SopsFile, reason: string, hint: string, node?: ConfigNode): UserError {
  const location = node?.origin ?? { file };
  return new UserError(`Cannot decrypt ${file}: ${reason}`, { code: "secret_store_failed", hint, location });
}
