import pMap from "p-map";
import type { SecretLookup, SecretStore } from "../../desired/secrets/secret-store.ts";
import { UserError } from "../../shared/errors.ts";
import { field, textField } from "../../shared/untrusted-json.ts";
import { findValues, missing, plainValue } from "./find-values.ts";
import { replaceCredentialHint } from "./replace-credential-hint.ts";
import { type HttpOptions, type JsonServiceOptions, requestServiceJson } from "./request-json.ts";

export type AkeylessLogin =
  | { readonly kind: "api_key"; readonly accessId: string; readonly accessKey: string }
  | { readonly kind: "jwt"; readonly accessId: string; readonly getToken: () => Promise<string> };

export interface AkeylessOptions extends HttpOptions {
  readonly gateway: string;
  /** Returns the credentials for each read. Throws a UserError if a credential is missing. */
  readonly login: () => AkeylessLogin;
}

type ReadOptions = { readonly signal: AbortSignal };

const namesPerRequest = 50;
const concurrency = 8;

/** Reads static secrets: `ak://path/of/secret` or `ak://path/of/json/KEY` (https://docs.akeyless.io/reference). */
export function createAkeylessStore({ gateway, login, ...rest }: AkeylessOptions): SecretStore {
  const service: JsonServiceOptions = { name: "Akeyless", baseUrl: gateway, ...rest };
  return {
    scheme: "ak",
    read: async (references, options) => {
      const token = await authenticate(service, login(), options);
      return findValues(references, (names) => readNames(service, token, names, options));
    },
  };
}

async function authenticate(
  service: JsonServiceOptions,
  login: AkeylessLogin,
  { signal }: ReadOptions,
): Promise<string> {
  const credential =
    login.kind === "api_key"
      ? { "access-type": "access_key", "access-key": login.accessKey }
      : { "access-type": "jwt", jwt: await login.getToken() };
  const body = { "access-id": login.accessId, ...credential };
  const response = await requestServiceJson(service, { method: "POST", path: "/auth", body, signal });

  const token = textField(response.body, "token");
  if (response.status === 200 && token !== undefined && token !== "") return token;

  if (response.status >= 400 && response.status !== 404) throw refused(service, login, response.status);
  throw new UserError(`Cannot log in to Akeyless: ${new URL(service.baseUrl).host} isn't an Akeyless API endpoint`, {
    code: "secret_store_failed",
    hint: "Set secrets.akeyless.gateway to https://api.akeyless.io, or to your gateway's URL with /api/v2.",
  });
}

function refused(service: JsonServiceOptions, login: AkeylessLogin, status: number): UserError {
  const hint =
    login.kind === "api_key"
      ? `Check the access ID and $AKEYLESS_ACCESS_KEY. ${replaceCredentialHint}`
      : "Check the access ID, and that Akeyless accepts OIDC tokens with this repository, its default branch and this job's environment.";
  const message = `Cannot log in to Akeyless at ${new URL(service.baseUrl).host}: it rejected the credential (${status})`;
  return new UserError(message, { code: "secret_store_failed", hint });
}

/** Reads secrets in batches. One unknown name fails its whole batch, which is then read name by name. */
async function readNames(
  service: JsonServiceOptions,
  token: string,
  names: readonly string[],
  options: ReadOptions,
): Promise<ReadonlyMap<string, SecretLookup>> {
  const texts = new Map<string, SecretLookup>();
  const readOne = async (name: string) =>
    texts.set(name, textOf(name, await getSecretValue(service, token, [name], options)));

  for (let start = 0; start < names.length; start += namesPerRequest) {
    const batch = names.slice(start, start + namesPerRequest);
    const result = await getSecretValue(service, token, batch, options);
    if (result.kind === "read" || batch.length === 1) {
      for (const name of batch) texts.set(name, textOf(name, result));
    } else {
      await pMap(batch, readOne, { concurrency });
    }
  }
  return texts;
}

type BatchResult =
  { readonly kind: "read"; readonly values: unknown } | { readonly kind: "refused"; readonly reason: string };

async function getSecretValue(
  service: JsonServiceOptions,
  token: string,
  names: readonly string[],
  { signal }: ReadOptions,
): Promise<BatchResult> {
  const { status, body } = await requestServiceJson(service, {
    method: "POST",
    path: "/get-secret-value",
    body: { names, token },
    signal,
  });

  if (status === 200) return { kind: "read", values: body };
  // A name outside the role gets 401, even if it doesn't exist. The role may still allow its parent.
  if (status === 401 || status === 403) return { kind: "refused", reason: "access is denied" };
  return { kind: "refused", reason: status === 404 ? "there is no such secret" : `Akeyless responded with ${status}` };
}

/** Picks one secret from a batch. Akeyless may add a leading slash to the name. */
function textOf(name: string, response: BatchResult): SecretLookup {
  if (response.kind === "refused") return missing(response.reason);
  const value = field(response.values, name) ?? field(response.values, `/${name}`);
  return value === undefined ? missing("there is no such secret") : plainValue(value, name);
}
