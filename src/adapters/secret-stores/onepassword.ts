import type { SecretLookup, SecretStore } from "../../desired/secrets/secret-store.ts";
import { UserError } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import { field, textField } from "../../shared/untrusted-json.ts";
import type { SecretReference } from "../../talos/references/find-references.ts";
import { missing } from "./find-values.ts";
import { replaceCredentialHint } from "./replace-credential-hint.ts";
import { type HttpOptions, type JsonServiceOptions, requestServiceJson } from "./request-json.ts";

export interface OnePasswordOptions extends HttpOptions {
  /** Address of the Connect server. */
  readonly host: string;
  /** Returns the token for each read. Throws a UserError if the token is missing. */
  readonly token: () => string;
}

/**
 * Creates a store that reads from a 1Password Connect server
 * (https://developer.1password.com/docs/connect/api-reference).
 *
 * References are `op://vault/item/field` or `op://vault/item/section/field`. Each part is an ID or a case-insensitive
 * name.
 */
export function createOnePasswordStore({ host, token, ...rest }: OnePasswordOptions): SecretStore {
  const service: JsonServiceOptions = { name: "1Password Connect", baseUrl: host, ...rest };
  return {
    scheme: "op",
    read: async (references, { signal }) => {
      const session = new Session(service, token(), signal);
      return Promise.all(references.map((reference) => lookUp(session, reference)));
    },
  };
}

async function lookUp(session: Session, { path }: SecretReference): Promise<SecretLookup> {
  if (path.includes("?")) return missing("attributes are not supported; use secrets.commands.op instead");

  const parts = path.split("/");
  const [vaultName, itemName] = parts;
  const fieldName = parts.at(-1);
  const hasNoEmptyPart = vaultName && itemName && fieldName && parts.every((part) => part !== "");
  if (!hasNoEmptyPart || parts.length < 3 || parts.length > 4) {
    return missing("it is not of the form op://vault/item/field or op://vault/item/section/field");
  }

  const vaultId = await session.vault(vaultName);
  if (typeof vaultId !== "string") return vaultId;
  const item = await session.item(vaultId, itemName);
  if (item.kind !== "item") return item;

  const section = parts.length === 4 ? parts[2] : undefined;
  return fieldOf(item.body, section, fieldName);
}

type Item = { readonly kind: "item"; readonly body: unknown } | Extract<SecretLookup, { kind: "missing" }>;

/** Fetches each vault and item once. */
class Session {
  private readonly service: JsonServiceOptions;
  private readonly token: string;
  private readonly signal: AbortSignal;
  private vaults: Promise<readonly unknown[]> | undefined;
  private readonly items = new Map<string, Promise<Item>>();

  constructor(service: JsonServiceOptions, token: string, signal: AbortSignal) {
    this.service = service;
    this.token = token;
    this.signal = signal;
  }

  /** Returns the vault's ID, or the reason why it can't be found. */
  async vault(name: string): Promise<string | SecretLookup> {
    this.vaults ??= this.getList("/v1/vaults");
    const found = (await this.vaults).filter((vault) => isNamed(vault, "name", name));
    const id = textField(found[0], "id");
    if (id === undefined) return missing(`there is no vault ${name} that the token can read`);
    return found.length === 1 ? id : missing(`several vaults are called ${name}; use the vault's ID`);
  }

  item(vault: string, name: string): Promise<Item> {
    const key = `${vault}/${name.toLowerCase()}`;
    return once(this.items, key, () => this.readItem(vault, name));
  }

  private async readItem(vault: string, name: string): Promise<Item> {
    // Try the name as an ID first, but fall back to a search, because a title can look like an ID.
    const byId = /^[a-z0-9]{26}$/.test(name) ? await this.get(`/v1/vaults/${vault}/items/${name}`) : undefined;
    if (byId !== undefined) return { kind: "item", body: byId };

    const id = await this.findItem(vault, name);
    if (typeof id !== "string") return id;
    const body = await this.get(`/v1/vaults/${vault}/items/${id}`);
    return body === undefined ? missing(`there is no item ${name} in the vault`) : { kind: "item", body };
  }

  private async findItem(vault: string, name: string): Promise<string | Extract<Item, { kind: "missing" }>> {
    const found = await this.getList(`/v1/vaults/${vault}/items?filter=${encodeURIComponent(`title eq "${name}"`)}`);
    const id = textField(found[0], "id");
    if (id === undefined) return missing(`there is no item ${name} in the vault`);
    return found.length === 1 ? id : missing(`several items are called ${name}; use the item's ID`);
  }

  /** Fetches a list. Throws for any other response, because an empty list would mean that a secret doesn't exist. */
  private async getList(path: string): Promise<readonly unknown[]> {
    const body = await this.get(path);
    if (Array.isArray(body)) return body;
    throw this.failed(
      "it didn't respond with a list",
      "Set secrets.onepassword.host to the server's URL, without /v1.",
    );
  }

  /** Fetches a path. Returns undefined for 404. */
  private async get(path: string): Promise<unknown> {
    const headers = { authorization: `Bearer ${this.token}` };
    const { status, body } = await requestServiceJson(this.service, { path, headers, signal: this.signal });
    if (status === 200) return body;
    if (status === 404) return undefined;

    const hint = `Check that $OP_CONNECT_TOKEN can read the vault. ${replaceCredentialHint}`;
    throw this.failed(`it responded with ${status}`, hint);
  }

  private failed(reason: string, hint: string): UserError {
    const host = new URL(this.service.baseUrl).host;
    return new UserError(`Cannot read secrets from 1Password Connect at ${host}: ${reason}`, {
      code: "secret_store_failed",
      hint,
    });
  }
}

function list(body: unknown): readonly unknown[] {
  return Array.isArray(body) ? body : [];
}

function isNamed(body: unknown, key: string, name: string): boolean {
  return textField(body, key)?.toLowerCase() === name.toLowerCase() || textField(body, "id") === name;
}

/** Reads an item's field. If the reference names no section, a field without a section takes precedence. */
function fieldOf(item: unknown, section: string | undefined, name: string): SecretLookup {
  const named = list(field(item, "fields")).filter((entry) => isNamed(entry, "label", name));
  const withoutSection = named.filter((entry) => field(entry, "section") === undefined);
  const preferred = withoutSection.length > 0 ? withoutSection : named;
  const candidates = section === undefined ? preferred : named.filter((entry) => isInSection(item, entry, section));

  if (candidates.length > 1)
    return missing(`the item has several fields ${name}; add the section or use the field's ID`);
  if (candidates.length === 0)
    return missing(`the item has no field ${section === undefined ? name : `${section}/${name}`}`);
  const value = textField(candidates[0], "value");
  return value === undefined ? missing(`the field ${name} is empty`) : { kind: "found", value };
}

function isInSection(item: unknown, entry: unknown, section: string): boolean {
  const id = textField(field(entry, "section"), "id");
  const described = list(field(item, "sections")).find((candidate) => textField(candidate, "id") === id);
  return id !== undefined && (id === section || isNamed(described ?? field(entry, "section"), "label", section));
}
