import { UserError } from "../../shared/errors.ts";

export type EncryptStream = (plaintext: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>;

/**
 * Creates a function that encrypts a stream to at least one recipient, in the format https://c2sp.org/age.
 *
 * @throws UserError `settings_invalid` for an invalid recipient
 */
export async function encryptAge(recipients: readonly string[]): Promise<EncryptStream> {
  const { Encrypter } = await import("age-encryption");
  const encrypter = new Encrypter();
  for (const recipient of recipients) attempt(recipient, () => encrypter.addRecipient(recipient));

  return async function* (plaintext) {
    yield* await encrypter.encrypt(ReadableStream.from(plaintext));
  };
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
