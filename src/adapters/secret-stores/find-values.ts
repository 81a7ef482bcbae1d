import type { SecretLookup } from "../../desired/secrets/secret-store.ts";
import { field, parseJson } from "../../shared/untrusted-json.ts";
import type { SecretReference } from "../../talos/references/find-references.ts";

/** Reads secrets by name. The result must have an entry for every name. */
export type ReadNames = (names: readonly string[]) => Promise<ReadonlyMap<string, SecretLookup>>;

/**
 * Looks up each reference in a store of named secrets.
 * Tries the whole path as a secret's name. If that fails, the last segment is a key in its parent's JSON.
 */
export async function findValues(
  references: readonly SecretReference[],
  readNames: ReadNames,
): Promise<readonly SecretLookup[]> {
  const byFullPath = await readNames(unique(references.map(({ path }) => path)));

  const parentNames = references.flatMap(({ path }) => {
    if (byFullPath.get(path)?.kind === "found") return [];
    const parts = splitPath(path);
    return parts === undefined ? [] : [parts.parent];
  });
  const parents = parentNames.length === 0 ? new Map<string, SecretLookup>() : await readNames(unique(parentNames));

  return references.map(({ path }) => {
    const value = byFullPath.get(path);
    if (value?.kind === "found") return value;

    const parts = splitPath(path);
    if (parts === undefined) return value ?? missing("there is no such secret");
    return keyOf(parts.parent, parts.key, parents.get(parts.parent) ?? missing("there is no such secret"));
  });
}

/** Creates the result for a secret that wasn't found. */
export function missing(reason: string): Extract<SecretLookup, { kind: "missing" }> {
  return { kind: "missing", reason };
}

function unique(names: readonly string[]): readonly string[] {
  return [...new Set(names)];
}

function splitPath(path: string): { parent: string; key: string } | undefined {
  const slash = path.lastIndexOf("/");
  if (slash <= 0 || slash === path.length - 1) return undefined;
  return { parent: path.slice(0, slash), key: path.slice(slash + 1) };
}

function keyOf(parent: string, key: string, stored: SecretLookup): SecretLookup {
  if (stored.kind === "missing") return missing(`neither it nor ${parent} can be read: ${stored.reason}`);

  const object = parseJson(stored.value);
  if (typeof object !== "object" || object === null || Array.isArray(object)) {
    return missing(`there is no such secret, and ${parent} isn't a JSON object with the key ${key}`);
  }
  if (!Object.hasOwn(object, key)) return missing(`there is no such secret, and ${parent} has no key ${key}`);
  return plainValue(field(object, key), `the key ${key} of ${parent}`);
}

/** Turns a string, safe integer or boolean into a secret's text. Any other value counts as missing. */
export function plainValue(value: unknown, name: string): SecretLookup {
  if (typeof value === "string") return { kind: "found", value };
  if (typeof value === "boolean" || Number.isSafeInteger(value)) return { kind: "found", value: String(value) };
  if (typeof value === "number") return missing(`${name} isn't a safe integer; store it as a string`);
  return missing(value === null ? `${name} is null` : `${name} isn't a scalar`);
}
