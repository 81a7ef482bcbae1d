import { formatLocation, type Note, type SourceLocation, UserError } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import { checkReferences, formatField } from "../../talos/references/check-references.ts";
import {
  builtInSchemes,
  type FoundReference,
  findReferences,
  knownSchemes,
  type SecretReference,
} from "../../talos/references/find-references.ts";
import {
  type ConfigNode,
  type ConfigPath,
  childrenOf,
  mapChildren,
  type ScalarNode,
} from "../../talos/tree/config-node.ts";
import type { ConfigDocument, MachineConfig } from "../../talos/tree/machine-config.ts";
import { joinPieces, Secret, type SecretPiece } from "../../talos/tree/secret.ts";
import { SubtreeCache } from "../../talos/tree/subtree-cache.ts";
import type { SecretSettings } from "../cluster/cluster.ts";
import { configuredSchemes } from "./configured-schemes.ts";
import { lookUpReferences, settingFor } from "./look-up-references.ts";
import type { SecretLookup, SecretStore } from "./secret-store.ts";

export type ResolvedConfig =
  | { readonly kind: "resolved"; readonly config: MachineConfig }
  /** The error lists the references that have no value. */
  | { readonly kind: "failed"; readonly error: UserError };

export interface ResolveOptions {
  readonly stores: readonly SecretStore[];
  readonly signal: AbortSignal;
  /** The time limit for all lookups together (default: 30 seconds). */
  readonly timeoutMs?: number;
}

/**
 * Replaces each scalar that holds references by a `Secret`. Every reference is looked up once for all configs.
 * A config fails if anything that looks like a reference would be left in it.
 *
 * @returns one result for each config, in order.
 * @throws UserError `secret_store_failed`, `secret_store_unreachable`
 */
export async function resolveSecrets(
  configs: readonly MachineConfig[],
  options: ResolveOptions,
): Promise<readonly ResolvedConfig[]> {
  const { stores, signal, timeoutMs = 30_000 } = options;
  const schemes = [...new Set([...builtInSchemes, ...stores.map((store) => store.scheme)])];

  const problems = configs.map((config) => checkReferences(config, schemes)[0]);
  const accepted = configs.filter((_, index) => problems[index] === undefined);
  const lookups = await lookUpReferences(collectReferences(accepted, schemes), stores, { signal, timeoutMs });

  const lookUp: LookUp = (text) => lookups.get(text);
  const cache = new SubtreeCache<ConfigNode>();
  return configs.map((config, index) => {
    const problem = problems[index];
    if (problem)
      return { kind: "failed", error: new UserError(problem.message, { ...problem, code: "secret_missing" }) };

    const { documents, missing } = replaceReferences(config, schemes, lookUp, cache);
    if (missing.length > 0) return { kind: "failed", error: missingError(missing) };
    return { kind: "resolved", config: { documents } };
  });
}

const markingCache = new SubtreeCache<ConfigNode>();

/** Wraps each reference in a `Secret` without resolving it, so that redaction knows where the secrets are. */
export function markReferences(config: MachineConfig, stores: readonly SecretStore[]): MachineConfig {
  const schemes = [...knownSchemes, ...stores.map((store) => store.scheme)];
  const resolveToItself: LookUp = (reference) => ({ kind: "found", value: reference });
  return { documents: replaceReferences(config, schemes, resolveToItself, markingCache).documents };
}

/** Finds `ak://`, `op://` and `env://` references that the settings have no store for. No store is contacted. */
export function checkStores(config: MachineConfig, settings: SecretSettings): readonly Note[] {
  const { akeyless, onepassword, environment, commands } = settings;
  const lacksStore = ({ scheme, path }: SecretReference) => {
    if (commands[scheme]) return false;
    if (scheme === "ak") return !akeyless;
    if (scheme === "op") return !onepassword;
    return scheme === "env" && !environment?.includes(path);
  };

  const references = collectReferences([config], configuredSchemes(settings)).filter(lacksStore);
  return [...Map.groupBy(references, ({ scheme }) => scheme)].map(([scheme, group]) => {
    const subject = scheme === "env" ? group.map(({ text }) => text).join(", ") : `${scheme}:// references`;
    const action = scheme === "env" ? "Add each name to" : "Set";
    return {
      code: "secret_unresolvable",
      severity: "error",
      message: `The settings have no store for ${subject}`,
      hint: `${action} ${settingFor.get(scheme)}.`,
    };
  });
}

type LookUp = (reference: string) => SecretLookup | undefined;

/** Lists the distinct references in the configs that use one of `schemes` or vals' `ref+` syntax. */
export function collectReferences(
  configs: readonly MachineConfig[],
  schemes: readonly string[],
): readonly SecretReference[] {
  const found = new Map<string, SecretReference>();
  const visited = new Set<ConfigNode>();
  const visit = (node: ConfigNode): void => {
    if (visited.has(node)) return;
    if (node.kind !== "scalar") {
      visited.add(node);
      for (const [, child] of childrenOf(node)) visit(child);
      return;
    }

    for (const { scheme, path, text } of referencesOf(node, schemes)) found.set(text, { scheme, path, text });
  };

  for (const { documents } of configs) for (const { root } of documents) visit(root);
  return [...found.values()];
}

function referencesOf(node: ScalarNode, schemes: readonly string[]) {
  return typeof node.value === "string" ? findReferences({ text: node.value, quoted: node.quoted }, schemes) : [];
}

interface MissingReference {
  readonly text: string;
  readonly reason: string;
  readonly place: string;
  readonly origin: SourceLocation | undefined;
}

/**
 * Replaces a config's references with `Secret` values. The documents must not be used if any reference is `missing`.
 * @param cache the subtrees that are already replaced. Only share it between calls whose `lookUp` gives equal results.
 */
function replaceReferences(
  config: MachineConfig,
  schemes: readonly string[],
  lookUp: LookUp,
  cache: SubtreeCache<ConfigNode>,
) {
  const cacheKey = schemes.join();
  const missing: MissingReference[] = [];
  const documents = config.documents.map((document): ConfigDocument => {
    const root = replace(document.root, []);
    return root.kind === "map" ? { ...document, root } : document;

    function replace(node: ConfigNode, path: ConfigPath): ConfigNode {
      if (node.kind === "scalar") return insertSecrets(node, path);

      const missingBefore = missing.length;
      const result = cache.get(node, cacheKey, () =>
        mapChildren(node, (child, step) => replace(child, [...path, step])),
      );
      // Each config has to report its own missing references.
      if (missing.length > missingBefore) cache.forget(node);
      return result;
    }

    function insertSecrets(node: ScalarNode, path: ConfigPath): ScalarNode {
      const references = referencesOf(node, schemes);
      if (references.length === 0 || typeof node.value !== "string") return node;

      const original = node.value;
      const pieces: SecretPiece[] = [];
      let copiedUpTo = 0;
      for (const reference of references) {
        const { text, index, end } = reference;
        const lookup = lookUp(text);
        if (lookup === undefined) throw new Error("a reference was not looked up");
        if (lookup.kind === "missing") {
          missing.push({ text, reason: lookup.reason, place: formatField(document, path), origin: node.origin });
          continue;
        }

        const inserted = insertedText(lookup, reference, node);
        pieces.push({ text: original.slice(copiedUpTo, index) }, { text: inserted, reference: text });
        copiedUpTo = end;
      }
      pieces.push({ text: original.slice(copiedUpTo) });

      const texts = references.map(({ text }) => text);
      const secret = new Secret(joinPieces(pieces), texts, pieces);
      return { ...node, value: secret, text: secret.toString() };
    }
  });
  return { documents, missing };
}

/** Returns the text that replaces a reference. `value` has no trailing newlines, but `exact` keeps them. */
function insertedText(
  { value, exact = value }: SecretLookup & { readonly kind: "found" },
  { text, filter, index, end }: FoundReference,
  node: ScalarNode,
): string {
  // `markReferences` passes the reference as its own value, which must stay unchanged.
  if (value === text) return text;
  if (filter === "quote") return JSON.stringify(exact).slice(1, -1);
  if (filter === "b64dec") return decodePem(value);

  const isWholeQuotedValue = node.quoted && index === 0 && end === node.text.length;
  return isWholeQuotedValue ? exact : value;
}

/** Decodes base64-encoded PEM. Any other secret stays encoded, as redaction might not recognize the decoded bytes. */
function decodePem(base64: string): string {
  const text = Buffer.from(base64, "base64").toString();
  return text.includes("-----BEGIN ") ? text : base64;
}

const maxListed = 5;

/** Builds the error for unresolved references. They are grouped by reason, which is usually the same for all. */
function missingError(missing: readonly MissingReference[]): UserError {
  const described = [...Map.groupBy(missing, ({ reason }) => reason)].map(([reason, references]) => {
    const named = references.map((reference) => nameReference(reference, missing.length === 1));
    return `${shortList(named, maxListed)}: ${reason}`;
  });

  const what = missing.length === 1 ? "the secret reference" : `${missing.length} secret references:`;
  const message = `Cannot resolve ${what} ${described.join("; ")}`;
  const location = missing.find(({ origin }) => origin !== undefined)?.origin;
  return new UserError(message, {
    code: "secret_missing",
    hint: "Create the secret in its store, or correct the reference.",
    location,
  });
}

/** Formats a reference with its field and line. For a single reference, the error's location already has the line. */
function nameReference({ text, place, origin }: MissingReference, isSingle: boolean): string {
  if (origin === undefined || isSingle) return `${text} (${place})`;
  return `${text} (${place}, ${formatLocation(origin)})`;
}
