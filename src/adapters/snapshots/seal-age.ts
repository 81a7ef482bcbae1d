/** Encrypts to https://c2sp.org/age. The library writes the header. Node encrypts the payload, ten times faster. */
import { createCipheriv, hkdfSync, randomBytes } from "node:crypto";
import { UserError } from "../../errors.ts";

export interface AgeSeal {
  readonly header: Uint8Array;
  /** Encrypts the next piece. Only the last one may be shorter than `agePieceBytes`. */
  seal(plaintext: Uint8Array, last: boolean): readonly Uint8Array[];
}

export const agePieceBytes = 64 * 1024;

const nonceBytes = 16;
const tagBytes = 16;

/** Needs at least one recipient. Throws `settings_invalid` for an invalid one. */
export async function sealAge(recipients: readonly string[]): Promise<AgeSeal> {
  const { header, fileKey } = await wrapFileKey(recipients);
  const nonce = randomBytes(nonceBytes);
  const key = Buffer.from(hkdfSync("sha256", fileKey, nonce, "payload", 32));
  let counter = 0;
  return {
    header: Buffer.concat([header, nonce]),
    seal(plaintext, last) {
      const cipher = createCipheriv("chacha20-poly1305", key, pieceNonce(counter, last), { authTagLength: tagBytes });
      counter += 1;
      return [cipher.update(plaintext), cipher.final(), cipher.getAuthTag()].filter(({ length }) => length > 0);
    },
  };
}

/** An 11 byte counter, and whether it is the last piece. */
function pieceNonce(counter: number, last: boolean): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeUIntBE(counter, 5, 6);
  nonce.writeUInt8(last ? 1 : 0, 11);
  return nonce;
}

/** The library passes the file key to every recipient. An extra recipient captures it and adds nothing to the header. */
async function wrapFileKey(recipients: readonly string[]): Promise<{ header: Uint8Array; fileKey: Uint8Array }> {
  const { Encrypter } = await import("age-encryption");
  const encrypter = new Encrypter();
  for (const recipient of recipients) attempt(recipient, () => encrypter.addRecipient(recipient));
  let fileKey: Uint8Array | undefined;
  encrypter.addRecipient({
    wrapFileKey: (key) => {
      fileKey = Uint8Array.from(key);
      return [];
    },
  });
  // The header is followed by a nonce and one empty piece. Drop both: our payload gets a new nonce.
  const empty = await encrypter.encrypt(new Uint8Array());
  if (fileKey === undefined) throw new TypeError("the library wrapped no key");
  return { header: empty.subarray(0, empty.length - nonceBytes - tagBytes), fileKey };
}

function attempt(recipient: string, add: () => void): void {
  try {
    add();
  } catch {
    // Omit the cause. It could quote a private key that was set by mistake.
    throw new UserError(`Cannot encrypt to ${describeRecipient(recipient)}: it isn't an age recipient`, {
      code: "settings_invalid",
      hint: "Set snapshots.recipients to public keys from age-keygen (age1…).",
    });
  }
}

const describeRecipient = (recipient: string): string =>
  /^age1[a-z0-9]+$/.test(recipient) ? `${recipient.slice(0, 12)}…` : "a recipient in the settings";
