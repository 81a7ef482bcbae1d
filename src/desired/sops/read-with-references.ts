/** Reads a YAML file without decrypting it. Each secret becomes a reference, which is resolved after merging. */

import { UserError } from "../../shared/errors.ts";
import { movedFileHint } from "../../shared/init-hints.ts";
import { once } from "../../shared/memoize.ts";
import { childField, documentFields } from "../../talos/fields/find-field.ts";
import { type ConfigNode, type MapNode, mapScalars, withText } from "../../talos/tree/config-node.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import { adaptReferences, type ReferenceBase } from "./adapt-references.ts";
import { parseEncrypted, parseSopsFile, withReferences } from "./sops-file.ts";

/**
 * Reads the documents of a YAML file, with a reference in place of each encrypted value.
 * @param hint what to do if the file is missing
 */
export function readWithReferences(file: string, base: ReferenceBase, hint?: string): Promise<readonly ConfigNode[]> {
  const results = once(resultsByRevision, base.files, () => new Map());
  return once(results, JSON.stringify([file, base.folder, hint]), () => readAnew(file, base, hint));
}

/** Caches each file's documents or error, so that all nodes share them. */
const resultsByRevision = new WeakMap<RepositoryFiles, Map<string, Promise<readonly ConfigNode[]>>>();

async function readAnew(file: string, base: ReferenceBase, hint?: string): Promise<readonly ConfigNode[]> {
  const source = parseSopsFile(await readRequired(file, base.files, hint), file, { isSource: true });
  return withReferences({ ...source, documents: await adaptReferences(source.documents.map(recoverStructure), base) });
}

/** Reads a file of the repository, or throws `file_missing`. */
export async function readRequired(
  file: string,
  files: RepositoryFiles,
  hint = `Add the file, or correct its path. ${movedFileHint}`,
): Promise<string> {
  const text = await files.read(file);
  if (text !== undefined) return text;
  throw new UserError(`Cannot read ${file}: there is no such file`, { code: "file_missing", hint });
}

/**
 * Recovers an encrypted `apiVersion`, `version`, `kind` or `$patch` without the key, because merging needs them.
 *
 * SOPS doesn't hide lengths, so the value is known if only one valid word has that length. Otherwise, throws.
 */
function recoverStructure(root: ConfigNode): ConfigNode {
  if (root.kind !== "map") return root;
  return mapScalars(root, (node, path) => {
    const length = parseEncrypted(node)?.data.length;
    if (length === undefined) return node;

    const words = path.at(-1) === "$patch" ? ["delete"] : wordsFor(path.join(), root);
    if (words === undefined) return node;

    const [word, other] = words.filter((candidate) => candidate.length === length);
    if (word !== undefined && other === undefined) return withText(node, word);
    throw new UserError(`Cannot merge a patch: its ${path.at(-1)} is encrypted`, {
      code: "config_invalid",
      hint: "Set unencrypted_regex to ^(apiVersion|kind|name)$ in .sops.yaml, and encrypt the file again.",
      location: node.origin,
    });
  });
}

/** Lists the possible values of a top-level key. For `kind`, these are the kinds that have all the document's keys. */
function wordsFor(key: string, root: MapNode): readonly string[] | undefined {
  if (key === "apiVersion" || key === "version") return ["v1alpha1"];
  if (key !== "kind") return undefined;
  const keys = [...root.entries.keys()].filter((name) => !["apiVersion", "kind", "$patch"].includes(name));
  return [...documentFields].filter(([, field]) => keys.every((name) => childField(field, name))).map(([kind]) => kind);
}
