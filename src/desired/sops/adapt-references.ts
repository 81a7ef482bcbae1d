/** Handles the references of vals that need no program: `ref+sops://`, `ref+file://` and `ref+envsubst://`. */
import { posix } from "node:path";
import { UserError } from "../../shared/errors.ts";
import { type FoundReference, findReferences } from "../../talos/references/find-references.ts";
import { type ConfigNode, mapScalars, type ScalarNode, scalarsOf, withText } from "../../talos/tree/config-node.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import { parseSopsFile, scalarBelow, withReferences } from "./sops-file.ts";

export interface ReferenceBase {
  readonly files: RepositoryFiles;
  /** The folder that paths in references are relative to. If the file isn't there, the repository root is tried. */
  readonly folder: string;
}

interface ReadContext extends ReferenceBase {
  /** Caches the first document of each SOPS file by path, with references in place of encrypted values. */
  readonly sopsFiles: Map<string, ConfigNode | undefined>;
}

const maxReferences = 1000;
const maxLength = 4_000_000;
const limitHint = "Look for a runaway loop, or split the file.";

/**
 * Inlines `ref+file://`, turns `ref+envsubst://` into `ref+env://`, and pins `ref+sops://` to its file and version.
 * Throws `secret_missing` if a target is missing or not allowed.
 */
export async function adaptReferences(
  documents: readonly ConfigNode[],
  base: ReferenceBase,
): Promise<readonly ConfigNode[]> {
  const adapted = new Map<ScalarNode, ScalarNode>();
  const context = { ...base, sopsFiles: new Map() };
  let references = 0;
  let length = 0;

  for (const node of documents.flatMap(scalarsOf).filter(({ text }) => text.includes("ref+"))) {
    references += node.text.split("ref+").length - 1;
    if (references > maxReferences) throw unresolvedError(node, "the file has too many", limitHint);
    const result = await adapt(node, context);
    length += result.text.length;
    if (length > maxLength) throw unresolvedError(node, "the file includes too much text", limitHint);
    adapted.set(node, result);
  }

  return documents.map((root) => mapScalars(root, (node) => adapted.get(node) ?? node));
}

async function adapt(node: ScalarNode, base: ReadContext): Promise<ScalarNode> {
  const variable = /^ref\+envsubst:\/\/\$\{?(\w+)\}?\+?$/.exec(node.text)?.[1];
  if (variable !== undefined) return withText(node, `ref+env://${variable}+`);

  const included = /^ref\+file:\/\/([\w.][\w./-]*)$/.exec(node.text)?.[1];
  if (included !== undefined) return { ...withText(node, await readIncluded(included, node, base)), quoted: true };

  let { text } = node;
  // Go backwards, so that a replacement doesn't shift the positions of the remaining references.
  for (const reference of findReferences(node, ["ref+sops"]).toReversed()) {
    const target = await findSopsValue(reference, node, base);
    if (target === undefined) continue;
    const { index, end, filter } = reference;
    // A reference that is the whole value also takes on the target's type, such as a number.
    const isWholeValue = end - index === node.text.length;
    if (isWholeValue && !filter) return { ...target, origin: node.origin };
    text = text.slice(0, index) + target.text + (filter ? `|${filter}` : "") + text.slice(end);
  }
  return withText(node, text);
}

/**
 * Reads the file of a `ref+file://`. Refuses age keys, and files outside the base folder.
 *
 * A working tree may hold keys that aren't in Git, such as age.key in its root.
 */
async function readIncluded(name: string, node: ScalarNode, base: ReferenceBase): Promise<string> {
  const { file, text } = await findFile(name, node, base);
  if (text.includes("AGE-SECRET-KEY-"))
    throw unresolvedError(node, `${file} contains an age key`, "Use ref+sops:// for secrets.");
  if (!posix.relative(base.folder, file).startsWith("../")) return text;
  throw unresolvedError(node, `${file} is outside ${base.folder}/`);
}

/** Captures the file and the path in `ref+sops://secrets.yaml#/a/b`. It skips references that have a `?version=`. */
const unpinnedSopsReference = /^ref\+sops:\/\/([\w./-]+)(?:\?format=\w+)?(?:#\/?(.*))?$/;

/**
 * Finds the value that a `ref+sops://` points to, and returns a reference with that value's type and version.
 *
 * Nothing is decrypted, so a wrong path is detected even without the key.
 */
async function findSopsValue({ text }: FoundReference, node: ScalarNode, base: ReadContext) {
  const [, name, pointer = ""] = unpinnedSopsReference.exec(text) ?? [];
  if (name === undefined) return undefined;

  const found = await findFile(name, node, base);
  if (!base.sopsFiles.has(found.file)) {
    const source = parseSopsFile(found.text, found.file);
    if (source.metadata === undefined) throw unresolvedError(node, `${found.file} isn't encrypted with SOPS`);
    base.sopsFiles.set(found.file, withReferences(source)[0]);
  }

  const target = scalarBelow(base.sopsFiles.get(found.file), pointer.split("/"));
  if (target === undefined) throw unresolvedError(node, `${found.file} has no single value at #/${pointer}`);
  return target;
}

async function findFile(name: string, node: ScalarNode, { files, folder }: ReferenceBase) {
  for (const file of [posix.join(folder, name), posix.normalize(name)]) {
    const isOutsideRepository = name.startsWith("/") || file.startsWith("../");
    if (isOutsideRepository) continue;

    const text = await files.read(file);
    if (text !== undefined) return { file, text };
  }
  throw unresolvedError(node, `the repository has no file ${name}`);
}

function unresolvedError(
  { origin }: ScalarNode,
  reason: string,
  hint = "Correct the reference, or commit what it refers to.",
): UserError {
  return new UserError(`Cannot resolve a reference: ${reason}`, { code: "secret_missing", hint, location: origin });
}
