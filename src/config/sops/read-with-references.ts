/** Reads a YAML file without decrypting it. Each secret becomes a reference, which is resolved after merging. */
import { posix } from "node:path";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import { UserError } from "../../errors.ts";
import { childField, documentFields } from "../fields/find-field.ts";
import {
  type ConfigNode,
  type MapNode,
  mapScalars,
  type ScalarNode,
  scalarsOf,
  withText,
} from "../tree/config-node.ts";
import { encodePath, parseEncrypted, parseSopsFile, withReferences } from "./sops-file.ts";

export interface ReferenceBase {
  readonly files: RepositoryFiles;
  /** Paths in references start here. If no file is there, they start at the repository root. */
  readonly folder: string;
}

/** @param hint what to do if the file is missing */
export async function readWithReferences(
  file: string,
  base: ReferenceBase,
  hint?: string,
): Promise<readonly ConfigNode[]> {
  const source = parseSopsFile(await readRequired(file, base.files, hint), file);
  return withReferences({ ...source, documents: await adaptReferences(source.documents.map(recoverStructure), base) });
}

export async function readRequired(
  file: string,
  files: RepositoryFiles,
  hint = "Add the file, or correct its path.",
): Promise<string> {
  const text = await files.read(file);
  if (text !== undefined) return text;
  throw new UserError(`Cannot read ${file}: there is no such file`, { code: "file_missing", hint });
}

/** Merging needs these values. Each can be only one word of its length, which SOPS doesn't hide. */
function recoverStructure(root: ConfigNode): ConfigNode {
  if (root.kind !== "map") return root;
  return mapScalars(root, (node, path) => {
    const length = parseEncrypted(node)?.data.length;
    const words =
      length === undefined ? undefined : path.at(-1) === "$patch" ? ["delete"] : wordsFor(path.join(), root);
    if (words === undefined) return node;
    const [word, other] = words.filter((one) => one.length === length);
    if (word !== undefined && other === undefined) return withText(node, word);
    throw new UserError(`Cannot merge a patch: its ${path.at(-1)} is encrypted`, {
      code: "config_invalid",
      hint: "Set unencrypted_regex to ^(apiVersion|kind|name)$ in .sops.yaml, and encrypt the file again.",
      location: node.origin,
    });
  });
}

function wordsFor(key: string, root: MapNode): readonly string[] | undefined {
  if (key === "apiVersion" || key === "version") return ["v1alpha1"];
  if (key !== "kind") return undefined;
  const keys = [...root.entries.keys()].filter((name) => !["apiVersion", "kind", "$patch"].includes(name));
  return [...documentFields].filter(([, field]) => keys.every((name) => childField(field, name))).map(([kind]) => kind);
}

const sopsPath = /(?<=ref\+sops:\/\/)[\w./-]+(?=#|\?format)/g;
const variable = /^ref\+envsubst:\/\/\$\{?(\w+)\}?\+?$/;
const includedPath = /(?<=^ref\+file:\/\/)[\w.][\w./-]*$/;

/**
 * Adapts the references that need no vals. Paths of `ref+sops://` start at the repository root, `ref+file://` becomes
 * the file's text, and `ref+envsubst://` reads only the variables in the settings.
 */
export async function adaptReferences(
  documents: readonly ConfigNode[],
  { files, folder }: ReferenceBase,
): Promise<readonly ConfigNode[]> {
  const found = new Map<string, { readonly path: string; readonly text: string }>();
  const names = documents
    .flatMap(scalarsOf)
    .flatMap(({ text }) => text.match(sopsPath) ?? text.match(includedPath) ?? []);
  for (const name of new Set(names)) {
    for (const path of [posix.join(folder, name), posix.normalize(name)]) {
      const text = found.has(name) || path.startsWith("../") ? undefined : await files.read(path);
      if (text !== undefined) found.set(name, { path: encodePath(path.split("/")), text });
    }
  }
  const locate = (node: ScalarNode): ScalarNode => {
    if (!node.text.includes("ref+")) return node;
    if (variable.test(node.text)) return withText(node, node.text.replace(variable, "ref+env://$1+"));
    const included = found.get(includedPath.exec(node.text)?.[0] ?? "");
    if (included !== undefined) return { ...withText(node, included.text), quoted: true };
    return withText(
      node,
      node.text.replace(sopsPath, (name) => found.get(name)?.path ?? name),
    );
  };
  return documents.map((root) => mapScalars(root, locate));
}
