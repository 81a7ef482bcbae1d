/** Encrypts the journal's `previousNetworks`, because network settings can contain secrets, such as a WireGuard key. */

import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";
import type { KeyedHash } from "../../diff/keyed-hash.ts";
import { packJournal, unpackJournal } from "../../shared/pack-journal.ts";

/** The YAML of each node's network settings, by node name. */
type Networks = ReadonlyMap<string, string>;

const keyOf = (operation: string, hash: KeyedHash) => Buffer.from(hash("previous networks", operation), "hex");

/** Returns the nonce, the authentication tag and the ciphertext in base64, joined by dots. */
export function sealNetworks(networks: Networks, operation: string, hash: KeyedHash): string {
  const nonce = randomBytes(12);
  const cipher = createCipheriv("aes-256-gcm", keyOf(operation, hash), nonce);
  const data = Buffer.concat([cipher.update(packJournal(JSON.stringify([...networks])), "base64"), cipher.final()]);
  return [nonce, cipher.getAuthTag(), data].map((part) => part.toString("base64")).join(".");
}

/** Returns no settings if they were edited, or belong to another operation or to an earlier Talos CA. */
export function unsealNetworks(sealed: string, operation: string, hash: KeyedHash): Networks {
  const [nonce = "", tag = "", data = ""] = sealed.split(".");
  try {
    const options = { authTagLength: 16 };
    const decipher = createDecipheriv("aes-256-gcm", keyOf(operation, hash), Buffer.from(nonce, "base64"), options);
    decipher.setAuthTag(Buffer.from(tag, "base64"));
    const packed = Buffer.concat([decipher.update(data, "base64"), decipher.final()]);
    return new Map(JSON.parse(unpackJournal(packed.toString("base64")) ?? "[]"));
  } catch {
    return new Map();
  }
}
