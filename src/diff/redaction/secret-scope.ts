/**
 * Limits the redaction of resolved secrets to the task that resolves them.
 *
 * A redactor that knew them for the whole run would confirm correct guesses by hiding them in a later command line,
 * node name or template error.
 */
import { isDeepStrictEqual } from "node:util";
import { UserError } from "../../shared/errors.ts";
import { KnownSecrets } from "./known-secrets.ts";
import { redactData, type SafeText } from "./redact-data.ts";

export interface SecretScope {
  onResolved(value: string): void;
  /** Records text that wasn't derived from a secret. The text stays visible even if it is a correct guess. */
  onVisible(text: string): void;
  /** Removes the resolved secrets from a text. */
  redactText(text: string): string;
  /** Removes the resolved secrets from a `UserError`. The text of any other error is never shown. */
  redactError(error: unknown): unknown;
}

/** Runs `work`, and removes the secrets that it has resolved from a `UserError` that it throws. */
export async function withSecretScope<T>(work: (scope: SecretScope) => Promise<T>): Promise<T> {
  const hidesUnknown = false;
  const secrets = new KnownSecrets(hidesUnknown);
  // Random-looking tokens are left to the redactor that shows the error. It knows which are public.
  const redactText = (text: string) => secrets.replace(text, "public");
  const redactError = (error: unknown) => rewriteError(error, redactText);

  try {
    return await work({
      onResolved: (value) => secrets.addEvenIfCommon(value),
      onVisible: (text) => secrets.addVisible([text]),
      redactText,
      redactError,
    });
  } catch (error) {
    throw redactError(error);
  }
}

/** Rewrites each text of a `UserError`. Returns the same error if nothing changes. */
export function rewriteError(error: unknown, rewrite: (text: string) => string): unknown {
  if (!(error instanceof UserError)) return error;

  const texts = [error.message, error.hint, error.log] as const;
  const rewritten = redactData(texts, (text) => rewrite(text) as SafeText);
  const [message, hint, log] = rewritten;

  if (isDeepStrictEqual(rewritten, texts)) return error;

  // Keep the error's class and fields, which tell callers things such as whether a write may have arrived.
  const copy = new UserError(message, { code: error.code, cause: error.cause });
  return Object.assign(Object.setPrototypeOf(copy, Object.getPrototypeOf(error)), error, { hint, log });
}
