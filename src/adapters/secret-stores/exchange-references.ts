/** Formats references as a program's input, and reads their values from its output. */
import { randomBytes } from "node:crypto";
import { parse } from "yaml";
import type { SecretLookup } from "../../desired/secrets/secret-store.ts";
import { field, parseJson } from "../../shared/untrusted-json.ts";
import type { SecretReference } from "../../talos/references/find-references.ts";
import { missing, plainValue } from "./find-values.ts";

export interface Exchange {
  readonly request: string;
  /** Extracts one result for each reference. Returns undefined if the output doesn't match the request. */
  read(output: string): readonly SecretLookup[] | undefined;
}

/** Builds the input for a secrets program, and the reader for its output. All references must have the same scheme. */
export function exchangeReferences(references: readonly SecretReference[]): Exchange {
  return references[0]?.scheme.startsWith("ref+") ? exchangeWithVals(references) : exchangeLines(references);
}

/** Builds a YAML map, which `vals eval` writes back with the values filled in. */
function exchangeWithVals(references: readonly SecretReference[]): Exchange {
  return {
    request: references.map(({ text }, index) => `value${index}: ${JSON.stringify(text)}\n`).join(""),
    read: (output) => {
      try {
        const values: Map<string, unknown> = parse(output, { mapAsMap: true, logLevel: "error" });
        return references.map((_, index) => plainValue(values.get(`value${index}`), "its value"));
      } catch {
        return undefined; // The parser's message would quote the output.
      }
    },
  };
}

/**
 * Writes one reference per line, between boundary lines. The boundaries are random, so no value can imitate them.
 *
 *     talos-chatops-<random>-0
 *     op://vault/item/field      <- the program replaces this with the value, which may have several lines
 *     talos-chatops-<random>-1
 */
function exchangeLines(references: readonly SecretReference[]): Exchange {
  const boundary = `talos-chatops-${randomBytes(16).toString("hex")}`;
  const lines = references.flatMap(({ text }, index) => [`${boundary}-${index}`, formatReference(text)]);

  return {
    request: `${[...lines, `${boundary}-${references.length}`].join("\n")}\n`,
    read: (output) => readBetweenBoundaries(output, references, boundary) ?? readDocument(output, references),
  };
}

/** Wraps a reference in braces if it has spaces, because `op inject` may otherwise stop at the first space. */
function formatReference(text: string): string {
  return text.includes(" ") ? `{{ ${text} }}` : text;
}

/** Extracts the values between the boundary lines. Returns undefined if a boundary is missing. */
function readBetweenBoundaries(
  output: string,
  references: readonly SecretReference[],
  boundary: string,
): readonly SecretLookup[] | undefined {
  const values: SecretLookup[] = [];
  // `splitAtLine` needs a line break on both sides of a boundary, including the first and the last.
  let rest = `\n${output}\n`;
  for (const [index, { text }] of references.entries()) {
    const fromValue = splitAtLine(rest, `${boundary}-${index}`)?.after;
    if (fromValue === undefined) return undefined;
    const atNextBoundary = splitAtLine(fromValue, `${boundary}-${index + 1}`);
    if (atNextBoundary === undefined) return undefined;

    const isUnresolved = [text, formatReference(text)].includes(atNextBoundary.before.trim());
    if (isUnresolved) values.push(missing("the program didn't resolve it"));
    else values.push({ kind: "found", value: atNextBoundary.before.slice("\n".length) });
    rest = fromValue;
  }
  return values;
}

/** Splits the text at a line. `after` starts with that line's line break. */
function splitAtLine(text: string, line: string): { before: string; after: string } | undefined {
  const match = new RegExp(`\\r?\\n${line}\\r?(?=\\n)`).exec(text);
  if (match === null) return undefined;
  return { before: text.slice(0, match.index), after: text.slice(match.index + match[0].length) };
}

/** Looks up each reference as a path in JSON output, for programs such as `sops decrypt` that ignore their input. */
function readDocument(output: string, references: readonly SecretReference[]): readonly SecretLookup[] | undefined {
  const document = parseJson(output);
  if (typeof document !== "object" || document === null || Array.isArray(document)) return undefined;
  return references.map(({ path }) => valueAt(document, path));
}

function valueAt(document: object, path: string): SecretLookup {
  const value = path.split("/").reduce(field, document);
  return value === undefined ? missing(`the program's output has no ${path}`) : plainValue(value, path);
}
