/** Reads a GitHub App's ID and private key from the environment. */

import { createPrivateKey, type KeyObject } from "node:crypto";
import { readFile } from "node:fs/promises";
import { decodeFile } from "../../shared/decode-text.ts";
import { systemErrorCode, UserError } from "../../shared/errors.ts";

export interface AppCredentials {
  readonly appId: number;
  /** The App's RSA key as PEM. */
  readonly privateKey: string;
}

/** The same variable names as in Probot. */
export interface AppEnvironment {
  readonly APP_ID?: string;
  readonly PRIVATE_KEY?: string;
  readonly PRIVATE_KEY_PATH?: string;
}

/**
 * Reads the App's ID and private key from the environment.
 *
 * @returns undefined if none of the variables is set. Errors name a variable but never show its value.
 */
export async function readAppCredentials(environment: AppEnvironment): Promise<AppCredentials | undefined> {
  const { APP_ID = "", PRIVATE_KEY = "", PRIVATE_KEY_PATH = "" } = environment;
  if (APP_ID === "" && PRIVATE_KEY === "" && PRIVATE_KEY_PATH === "") return undefined;

  if (!/^[1-9][0-9]{0,14}$/.test(APP_ID)) {
    throw invalid("APP_ID isn't a number", "Copy the App ID from the App's settings page.");
  }
  if (PRIVATE_KEY === "" && PRIVATE_KEY_PATH === "") {
    throw invalid(
      "APP_ID is set, but there is no private key",
      "Set PRIVATE_KEY_PATH to the .pem file that GitHub gave you, or PRIVATE_KEY to its text.",
    );
  }

  const name = PRIVATE_KEY === "" ? "PRIVATE_KEY_PATH" : "PRIVATE_KEY";
  const text = PRIVATE_KEY === "" ? await readKeyFile(PRIVATE_KEY_PATH) : PRIVATE_KEY;
  return { appId: Number(APP_ID), privateKey: checkKey(name, text) };
}

async function readKeyFile(path: string): Promise<string> {
  const bytes = await readFile(path).catch((cause: unknown) => {
    const code = systemErrorCode(cause) || "unknown error";
    throw invalid(`cannot read PRIVATE_KEY_PATH (${code})`, "Set it to the App's .pem file.", cause);
  });
  return decodeFile(bytes, path);
}

function checkKey(name: string, text: string): string {
  const key = parsePrivateKey(text);
  if (key.kind === "key") return key.pem;
  const reason = key.kind === "not-rsa" ? `${name} isn't an RSA key` : `${name} doesn't contain a private key`;
  throw invalid(reason, "Generate a private key on the App's settings page and use the .pem file unchanged.");
}

function invalid(reason: string, hint: string, cause?: unknown): UserError {
  return new UserError(`Cannot sign in as the GitHub App: ${reason}`, { code: "credential_invalid", hint, cause });
}

export type PrivateKey =
  | {
      readonly kind: "key";
      readonly key: KeyObject;
      readonly pem: string;
    }
  | { readonly kind: "no-key" }
  | { readonly kind: "not-rsa" };

/**
 * Parses an RSA private key in PEM.
 * Environment files can't hold line breaks, so this also accepts `\n` escapes and base64.
 */
export function parsePrivateKey(text: string): PrivateKey {
  try {
    const pem = toPem(text);
    const key = createPrivateKey(pem);
    return key.asymmetricKeyType === "rsa" ? { kind: "key", key, pem } : { kind: "not-rsa" };
  } catch {
    return { kind: "no-key" };
  }
}

function toPem(text: string): string {
  const plain = text.includes("-----BEGIN") ? text : Buffer.from(text, "base64").toString();
  return `${plain.replaceAll("\\n", "\n").trim()}\n`;
}
