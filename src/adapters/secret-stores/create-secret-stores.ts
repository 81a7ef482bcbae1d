/** Creates the secret stores in the settings. Add a new store here. */
import { join, resolve, sep } from "node:path";
import type { SecretSettings } from "../../desired/cluster/cluster.ts";
import type { SecretLookup, SecretStore } from "../../desired/secrets/secret-store.ts";
import { UserError } from "../../shared/errors.ts";
import type { Fetch } from "../../shared/network/fetch-retrying.ts";
import { type AkeylessLogin, createAkeylessStore } from "./akeyless.ts";
import { createCommandStore } from "./command.ts";
import { createFileStore, type FileStoreOptions } from "./file.ts";
import { missing } from "./find-values.ts";
import { createOnePasswordStore } from "./onepassword.ts";

export interface SecretStoresOptions {
  /** Holds the credentials: AKEYLESS_ACCESS_ID, AKEYLESS_ACCESS_KEY, OP_CONNECT_TOKEN. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The base for relative paths in the settings, and the working directory of programs. */
  readonly root: string;
  /** Set if `root` contains untrusted files. Programs then run in another folder, and only see the listed files. */
  readonly trustedFiles?: readonly string[];
  /** Fetches the job's OIDC token. Only available in GitHub Actions. */
  readonly getIdToken?: (audience?: string) => Promise<string>;
  readonly fetch?: Fetch;
}

/** Returns one store per scheme. No store is contacted before its first lookup. */
export function createSecretStores(settings: SecretSettings, options: SecretStoresOptions): readonly SecretStore[] {
  const { environment, root, trustedFiles, fetch } = options;
  const { akeyless, onepassword, file, commands } = settings;

  const stores = [
    akeyless &&
      createAkeylessStore({ gateway: akeyless.gateway, login: () => akeylessLogin(akeyless, options), fetch }),
    onepassword && createOnePasswordStore({ host: onepassword.host, token: () => connectToken(environment), fetch }),
    file && createFileStore(fileStoreOptions(file.directory, root)),
    settings.environment && createEnvironmentStore(settings.environment, environment),
    ...Object.entries(commands).map(([scheme, command]) =>
      createCommandStore({
        scheme,
        command,
        root,
        trustedFiles,
        environment,
        variables: settings.commandEnvironment ?? [],
      }),
    ),
  ].filter((store) => store !== undefined);

  refuseDuplicates(stores);
  return stores;
}

/**
 * Resolves the secrets folder.
 * A folder outside the repository is allowed. A folder inside it must not link to the outside.
 */
function fileStoreOptions(directory: string, root: string): FileStoreOptions {
  const path = resolve(root, directory);
  const isInRepository = path.startsWith(join(resolve(root), sep));
  return { directory: path, within: isInRepository ? root : undefined };
}

function refuseDuplicates(stores: readonly SecretStore[]): void {
  const schemes = stores.map(({ scheme }) => scheme);
  const duplicate = schemes.find((scheme, index) => schemes.indexOf(scheme) !== index);
  if (duplicate === undefined) return;

  throw new UserError(`Cannot use the settings: two stores are set up for ${duplicate}:// references`, {
    code: "settings_invalid",
    hint: `Remove secrets.commands.${duplicate} or the other store.`,
  });
}

function akeylessLogin(
  settings: NonNullable<SecretSettings["akeyless"]>,
  { environment, getIdToken }: SecretStoresOptions,
): AkeylessLogin {
  const accessId = settings.accessId ?? environment["AKEYLESS_ACCESS_ID"];
  if (!accessId) throw noCredential("the access ID", "Set secrets.akeyless.accessId, or $AKEYLESS_ACCESS_ID.");

  const accessKey = environment["AKEYLESS_ACCESS_KEY"];
  const hasOnlyIdToken = !accessKey && getIdToken !== undefined;
  const type = settings.accessType ?? (hasOnlyIdToken ? "github" : "api_key");
  if (type === "api_key") {
    if (accessKey) return { kind: "api_key", accessId, accessKey };
    throw noCredential(
      "the access key",
      "Set $AKEYLESS_ACCESS_KEY, or accessType: github to use the job's OIDC token. The role must then require the default branch and the environment.",
    );
  }

  if (getIdToken === undefined) throw noIdToken();
  return {
    kind: "jwt",
    accessId,
    getToken: () => getIdToken(settings.audience).catch((error: unknown) => Promise.reject(idTokenFailed(error))),
  };
}

/** Explains a failure of `getIDToken`. @actions/core 3 uses this text if its request has failed (oidc-utils.js). */
function idTokenFailed(error: unknown): UserError {
  if (!String(error).includes("Failed to get ID Token")) return noIdToken();
  const message = "Cannot log in to Akeyless: the request for the job's OIDC token failed";
  return new UserError(message, { code: "secret_store_unreachable", isOutage: true });
}

function noIdToken(): UserError {
  return noCredential(
    "the job's OIDC token",
    "Add `id-token: write` to the job's permissions. The token only exists in GitHub Actions.",
  );
}

function noCredential(what: string, hint: string): UserError {
  return new UserError(`Cannot log in to Akeyless: ${what} is missing`, { code: "secret_store_failed", hint });
}

function connectToken(environment: Readonly<Record<string, string | undefined>>): string {
  const token = environment["OP_CONNECT_TOKEN"];
  if (token) return token;
  throw new UserError("Cannot read secrets from 1Password Connect: its token is missing", {
    code: "secret_store_failed",
    hint: "Set $OP_CONNECT_TOKEN. Without a Connect server, set secrets.commands.op to [op, inject] instead of secrets.onepassword.",
  });
}

/** Reads `env://NAME`. Only the listed names can be read, because any pull request can add a reference. */
function createEnvironmentStore(
  names: readonly string[],
  environment: SecretStoresOptions["environment"],
): SecretStore {
  const lookUp = (name: string): SecretLookup => {
    if (!names.includes(name)) return missing(`${name} is not listed as secrets.environment in the settings`);
    const value = environment[name];
    return value === undefined ? missing(`the environment variable ${name} is not set`) : { kind: "found", value };
  };
  return { scheme: "env", read: async (references) => references.map(({ path }) => lookUp(path)) };
}
