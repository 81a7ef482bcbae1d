/**
 * Keeps resolved secrets with the work that reads them. A redactor that knew them for the whole run
 * would confirm each right guess in a later command line, node name or template error.
 */
import { isDeepStrictEqual } from "node:util";
import { UserError } from "../shared/errors.ts";
import { KnownSecrets } from "./known-secrets.ts";
import { redactData, type SafeText } from "./redact-data.ts";

export interface SecretScope {
  onResolved(value: string): void;
  /** Takes text that was made without any secret. It stays readable, even if it is a right guess. */
  onVisible(text: string): void;
}

/** Runs `work`, and removes the secrets that it has resolved from a `UserError` that it throws. */
export async function withSecretScope<T>(work: (scope: SecretScope) => Promise<T>): Promise<T> {
  const secrets = new KnownSecrets(false);
  try {
    return await work({
      onResolved: (value) => secrets.addEverywhere(value),
      onVisible: (text) => secrets.addVisible([text]),
    });
  } catch (error) {
    throw error instanceof UserError ? withoutSecrets(error, secrets) : error;
  }
}

function withoutSecrets(error: UserError, secrets: KnownSecrets): UserError {
  const texts = [error.message, error.hint, error.log] as const;
  // Random-looking tokens are left to the redactor that shows the error. It knows which are public.
  const redacted = redactData(texts, (text) => secrets.replace(text, "public") as SafeText);
  const [message, hint, log] = redacted;

  if (isDeepStrictEqual(redacted, texts)) return error;
  return new UserError(message, { code: error.code, location: error.location, hint, log });
}
