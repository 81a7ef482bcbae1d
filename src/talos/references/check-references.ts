/** Finds secret references and placeholders that would be sent to a node unresolved. No secret store is contacted. */

import type { Note } from "../../shared/errors.ts";
import type { Field, Visibility } from "../fields/field.ts";
import { childField, findField } from "../fields/find-field.ts";
import {
  type ConfigNode,
  type ConfigPath,
  childrenOf,
  formatPath,
  type Origin,
  type ScalarNode,
} from "../tree/config-node.ts";
import { type ConfigDocument, formatDocumentId, type MachineConfig } from "../tree/machine-config.ts";
import { SubtreeCache } from "../tree/subtree-cache.ts";
import { type FoundReference, findReferences, knownSchemes } from "./find-references.ts";

/** A problem with a reference. It never quotes the value, because the surrounding text may be a secret. */
interface BadReference {
  readonly subject: string;
  readonly hint: string;
}

/** Finds references and placeholders that can't be resolved. Reports each kind of problem once, at its first field. */
export function checkReferences(config: MachineConfig, schemes: readonly string[]): readonly Note[] {
  const notes = new Map<string, Note>();
  for (const document of config.documents) {
    for (const { subject, hint, path, origin } of findProblems(document, schemes)) {
      if (notes.has(subject)) continue;

      const message = `Cannot resolve ${subject} in ${formatField(document, path)}`;
      notes.set(subject, { code: "secret_unresolvable", severity: "error", message, hint, location: origin });
    }
  }
  return [...notes.values()];
}

interface PlacedReference extends BadReference {
  readonly path: ConfigPath;
  readonly origin: Origin | undefined;
}

const problemCache = new SubtreeCache<readonly PlacedReference[]>();

function findProblems({ id, root }: ConfigDocument, schemes: readonly string[]): readonly PlacedReference[] {
  const visit = (
    node: ConfigNode,
    path: ConfigPath,
    field: Field | undefined,
    inherited?: Visibility,
  ): readonly PlacedReference[] => {
    const visibility = field?.shown ?? inherited;
    if (node.kind === "scalar") {
      const problem = checkValue(node, visibility, schemes);
      return problem ? [{ ...problem, path, origin: node.origin }] : [];
    }

    return problemCache.get(node, JSON.stringify([id.kind, path, schemes]), () =>
      [...childrenOf(node)].flatMap(([step, child]) => {
        const problem = checkKey(String(step), schemes);
        if (problem) return [{ ...problem, path, origin: child.origin }];
        return visit(child, [...path, step], childField(field, step), visibility);
      }),
    );
  };

  return visit(root, [], findField(id.kind));
}

/** Names a field for a message. Outside the v1alpha1 document, the name starts with the document's id. */
export function formatField({ id }: Pick<ConfigDocument, "id">, path: ConfigPath): string {
  if (id.kind === undefined && path.length > 0) return formatPath(path);
  return `${formatDocumentId(id)} ${formatPath(path)}`.trimEnd();
}

/** The start of a value that SOPS has encrypted. */
export const sopsValue = "ENC[AES256_GCM,";
/** The start of `${NAME}` or `${NAME:-default}`. */
const variable = /\$\{[A-Z_][A-Z0-9_]*[}:-]/;
/** Captures the scheme of a secret tool, as in `ref+vault://` or `doppler://`. */
const knownScheme = new RegExp(`(ref\\+[a-z0-9]{1,30}|(?<![A-Za-z0-9])(?:${knownSchemes.join("|")}))://`);

function checkKey(text: string, schemes: readonly string[]): BadReference | undefined {
  const isPlaceholder = variable.test(text) || knownScheme.test(text);
  if (!isPlaceholder && findReferences({ text, quoted: false }, schemes).length === 0) return undefined;
  return { subject: "a reference in a key", hint: "Write the key as plain text. Only values can be secrets." };
}

/** Returns the first problem in a value's references, or else in the text around them. */
function checkValue(
  node: ScalarNode,
  visibility: Visibility | undefined,
  schemes: readonly string[],
): BadReference | undefined {
  const { value: text, quoted } = node;
  if (typeof text !== "string") return undefined;

  let plainText = "";
  let end = 0;
  for (const reference of findReferences({ text, quoted }, schemes)) {
    const problem = checkReference(reference, text, schemes);
    if (problem) return problem;
    plainText += `${text.slice(end, reference.index)} `;
    end = reference.end;
  }

  return checkPlainText(plainText + text.slice(end), visibility, schemes);
}

function checkReference(reference: FoundReference, text: string, schemes: readonly string[]): BadReference | undefined {
  const { scheme } = reference;
  if (!schemes.includes(scheme)) return noStore(scheme);
  if (isMalformed(reference, text)) return malformed(scheme);
  return scheme.startsWith("ref+") ? checkValsParameters(reference) : undefined;
}

/** Checks for a reference that wouldn't resolve as its author intends. `text` is the whole value around it. */
function isMalformed({ scheme, path, index, end, filter }: FoundReference, text: string): boolean {
  // `${ak://TOKEN}`, `$(ak://TOKEN)` or `{{ ak://TOKEN }}`
  const isWrapped = /(?:\{\{|\$[{(]) *["']?$/.test(text.slice(Math.max(0, index - 8), index));

  // `ak://talos/${NODE}` or `ak://talos/clé`: the match stops at a character that was meant to be in the path.
  // A filter, the closing `+` of vals and 1Password's `}}` each mark where the reference ends.
  const hasExplicitEnd = Boolean(filter) || "+}".includes(text.charAt(end - 1));
  const isCutShort = !hasExplicitEnd && /[$*[{\p{L}]/u.test(text.charAt(end));

  // `ref+vault://talos/ref+env://NODE`
  const isNested = text.endsWith("ref+", end) && /^\w+:\/\//.test(text.slice(end, end + 30));

  // 1Password needs `vault/item/field` or `vault/item/section/field`.
  const hasWrongDepth = scheme === "op" && !/^[^/]+(?:\/[^/]+){2,3}$/.test(path);
  return isWrapped || isCutShort || isNested || hasWrongDepth;
}

/** A path without a query, or one such as `talos?region=eu&version=2#/token`. A second `?` never matches. */
const withAllowedParameters = /^[^?]*(?:\?(?:(?:format|region|version)=[\w-]+(?:&|(?=#|$)))+(?:#[^?]*)?)?$/;

/**
 * Refuses all parameters of a vals reference except format, region and version.
 *
 * With `?address=…`, a pull request could make vals send its token to any server.
 */
function checkValsParameters({ scheme, path }: FoundReference): BadReference | undefined {
  if (withAllowedParameters.test(path)) return undefined;
  return {
    subject: `the parameters of a ${scheme}:// reference`,
    hint: "Configure vals with environment variables. A reference may only set format, region and version.",
  };
}

/** Checks the text outside of valid references. Anything there that resembles a reference would stay unresolved. */
function checkPlainText(
  text: string,
  visibility: Visibility | undefined,
  schemes: readonly string[],
): BadReference | undefined {
  if (text.includes(sopsValue)) {
    return {
      subject: "a SOPS-encrypted value",
      hint: "Keep it in a SOPS file of its own, and refer to it as ref+sops://FILE#/path/of/key.",
    };
  }

  const isCredential = visibility === "secret" || visibility === "certificate";
  let scheme = knownScheme.exec(text)?.[1];
  // A key or token is never a URL, so there even an unknown scheme is meant as a reference.
  if (isCredential) scheme ??= /^([a-z][a-z0-9+-]{0,20}):\/\//i.exec(text)?.[1];
  if (scheme !== undefined) {
    // `ref+op://` is read by the built-in `op` store.
    const hasStore = schemes.includes(scheme) || scheme === "ref+op";
    return hasStore ? malformed(scheme) : noStore(scheme);
  }

  const isPlaceholder = hasVariable(text, visibility) || (isCredential && credentialPlaceholder.test(text));
  if (!isPlaceholder) return undefined;
  return {
    subject: "a placeholder for envsubst or a similar tool",
    hint: "Use a reference such as env://NAME for a secret, or {{ ENV.NAME }} for any other value.",
  };
}

/** A whole value such as `$TOKEN`, `${token}`, `$(command)`, `{{ token }}` or `<your token>`. */
const credentialPlaceholder = /^(?:\$[A-Z_][A-Z0-9_]*|\$\{.*\}|\$\(.*\)|\{\{.*\}\}|<[\w:/#. -]+>)\n?$/;

/**
 * Checks for a `${VARIABLE}` that a tool like envsubst should have replaced.
 *
 * Some values have variables of their own. Pods (`opaque`) and the `talos.config` URL are never reported. Scripts and
 * manifests (`text`) and udev rules (`public`) are reported only if the whole value is `${NAME}` or `KEY=${NAME}`.
 */
function hasVariable(text: string, visibility: Visibility | undefined): boolean {
  if (!variable.test(text) || visibility === "opaque" || text.startsWith("talos.config=")) return false;
  const isFreeText = visibility === "text" || visibility === "public";
  return !isFreeText || /^(?:\w+=)?\$\{[^}]*\}$/.test(text);
}

function noStore(scheme: string): BadReference {
  const subject = `the ${scheme}:// reference`;
  const isUnsafe = /^ref\+(?:exec|file|envsubst|http)/.test(scheme);
  if (isUnsafe) {
    const hint = "Use env:// or file:// instead. This backend would give pull requests access to the runner.";
    return { subject, hint };
  }

  const program = scheme.startsWith("ref+") ? '[vals, eval, -f, "-"]' : "a program that reads such references";
  const setting = scheme === "file" ? "secrets.file" : `secrets.commands.${scheme} to ${program}`;
  return { subject, hint: `Set ${setting} in the settings.` };
}

function malformed(scheme: string): BadReference {
  const path = /^(?:ref\+)?op$/.test(scheme) ? "vault/item/field" : "path";
  return {
    subject: `a malformed ${scheme}:// reference`,
    hint: `Write it as ${scheme}://${path}. For a variable part, use {{ ENV.NAME }}.`,
  };
}
