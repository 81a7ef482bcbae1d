/**
 * Finds the files that a kustomization reads. kustomize gets only these, so it builds the planned revision.
 *
 * kustomize has no offline mode: it downloads any path that looks like a URL, and runs git for some. So every path is
 * checked here, and a field that isn't known to be harmless is refused.
 */
import { posix } from "node:path";
import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import { UserError } from "../../../shared/errors.ts";
import { type ConfigNode, itemsAt, nodeAt, type ScalarNode, scalarAt } from "../../../talos/tree/config-node.ts";
import { parseYaml } from "../../../talos/tree/parse-yaml.ts";
import { toPlain } from "../../../talos/tree/to-plain.ts";
import { resolveFrom } from "./find-layout.ts";
import { scalarsAt, textAt } from "./to-object.ts";

export interface Kustomization {
  readonly folder: string;
  /** The contents of the files that the kustomization reads, by path. */
  readonly inputs: ReadonlyMap<string, string>;
}

/** What has been read so far, by path. */
interface Collection {
  readonly files: RepositoryFiles;
  readonly texts: Map<string, string>;
  /**
   * The kustomizations, re-encoded as JSON. kustomize's YAML parser accepts more kinds of line breaks than ours, so the
   * original text could hide fields from our checks.
   */
  readonly kustomizations: Map<string, string>;
}

export const kustomizationNames = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/**
 * Reads a kustomization and all that it includes. `path` is its folder or its file.
 * @returns undefined if the path is something else
 * @throws UserError `file_missing` if it includes something that isn't in the repository, or `config_invalid`
 */
export async function readKustomization(path: string, files: RepositoryFiles): Promise<Kustomization | undefined> {
  const folder = kustomizationNames.includes(posix.basename(path)) ? posix.dirname(path) : path;
  const collection: Collection = { files, texts: new Map(), kustomizations: new Map() };
  if (!(await addFolder(folder, collection))) return undefined;

  // The checked JSON must come last, so that it replaces a kustomization that was also included as a plain file.
  return { folder, inputs: new Map([...collection.texts, ...collection.kustomizations]) };
}

/** Adds a folder's kustomization and its inputs. Returns false if it has none. */
async function addFolder(folder: string, collection: Collection): Promise<boolean> {
  const { files, kustomizations } = collection;
  const paths = await files.list(folder);
  const file = kustomizationNames.map((name) => `${folder}/${name}`).find((path) => paths.includes(path));
  if (file === undefined) return false;
  if (kustomizations.has(file)) return true;

  const [root] = parseYaml((await files.read(file)) ?? "", { file });
  requireKnownFields(root);
  const transformers = await readTransformers(root, file, collection);
  // Record the file before following its paths, so that a cycle ends.
  kustomizations.set(file, JSON.stringify(Object.assign({}, root && toPlain(root), { transformers })));

  for (const entry of listPaths(root)) {
    const path = resolveEntry(file, entry);
    const isAdded = (await addFile(path, collection)) !== undefined || (await addFolder(path, collection));
    if (!isAdded) throw notInRepository(entry);
  }
  return true;
}

/** Adds a file and returns its text, or undefined if there is no such file. */
async function addFile(path: string, { files, texts }: Collection): Promise<string | undefined> {
  const text = await files.read(path);
  if (text !== undefined) texts.set(path, text);
  return text;
}

/** Matches paths that kustomize treats as Git repositories, even if a folder of that name exists. */
const gitAddress = /^([\w-]+@|github\.com)/i;

function resolveEntry(file: string, entry: ScalarNode): string {
  const path = resolveFrom(file, entry.text);
  if (path === undefined || gitAddress.test(entry.text)) throw notInRepository(entry);
  return path;
}

// The fields: https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/
const pathLists = ["resources", "bases", "components", "crds", "configurations"];
const patchLists = ["patches", "patchesJson6902", "replacements"];
const generatorLists = ["configMapGenerator", "secretGenerator"];

/** The allowed fields. One that can hold a path must also be handled by `listPaths` or `readTransformers`. */
const rootFields = [
  ...[...pathLists, ...patchLists, ...generatorLists, "patchesStrategicMerge", "transformers", "openapi"],
  // These hold no paths.
  ...["apiVersion", "kind", "metadata", "namespace", "namePrefix", "nameSuffix", "images", "replicas", "vars"],
  ...["labels", "commonLabels", "commonAnnotations", "generatorOptions", "sortOptions", "buildMetadata"],
];
const patchFields = ["path", "patch", "target", "options", "source", "sourceValue", "targets"];
const generatorFields = ["name", "namespace", "type", "behavior", "options", "literals", "files", "envs", "env"];

const entriesOf = (root: ConfigNode | undefined, lists: readonly string[]) =>
  lists.flatMap((list) => itemsAt(root, list));

/** Rejects unknown fields in every map that can hold a path. `Resources` is unknown too, though kustomize reads it. */
function requireKnownFields(root: ConfigNode | undefined): void {
  requireOnly(rootFields, root);
  requireOnly(["path", "version"], nodeAt(root, "openapi"));
  for (const patch of entriesOf(root, patchLists)) requireOnly(patchFields, patch);
  for (const generator of entriesOf(root, generatorLists)) requireOnly(generatorFields, generator);
}

function requireOnly(fields: readonly string[], node: ConfigNode | undefined): void {
  if (node?.kind !== "map") return;

  for (const [field, value] of node.entries) {
    if (!fields.includes(field)) throw unsupported(`the field ${JSON.stringify(field)}`, value);
  }
}

/** Lists the values that name a file or a folder. */
function listPaths(root: ConfigNode | undefined): readonly ScalarNode[] {
  const generators = entriesOf(root, generatorLists);
  // A generator's file can be written as `key=path`.
  const withoutKey = (entry: ScalarNode) => ({ ...entry, text: entry.text.replace(/^[^=]*=/, "") });

  return [
    ...pathLists.flatMap((field) => scalarsAt(root, field)),
    ...scalarsAt(root, "patchesStrategicMerge").filter((entry) => !isInlineYaml(entry)),
    ...entriesOf(root, patchLists).map((entry) => scalarAt(entry, "path")),
    ...generators.flatMap((entry) => scalarsAt(entry, "files").map(withoutKey)),
    ...generators.flatMap((entry) => [...scalarsAt(entry, "envs"), scalarAt(entry, "env")]),
    scalarAt(root, "openapi.path"),
  ].filter((entry) => entry !== undefined);
}

/** Tells inline YAML (`kind: Secret`) from a path. A URL always counts as a path, so that `resolveEntry` refuses it. */
const isInlineYaml = ({ text }: ScalarNode) => /:\s/.test(text) && !/^https?:/i.test(text);

/** The built-in transformers that read no file. */
const harmlessTransformer =
  /^(Namespace|Label|Annotations|Prefix|Suffix|PrefixSuffix|ImageTag|ReplicaCount)Transformer$/;

/** Reads the transformers, from their files or inline, and returns each as inline JSON. */
async function readTransformers(root: ConfigNode | undefined, file: string, collection: Collection) {
  const transformers: string[] = [];
  for (const entry of itemsAt(root, "transformers")) {
    if (entry.kind !== "scalar") throw unsupported("a transformer that isn't text or a file", entry);
    const text = isInlineYaml(entry) ? entry.text : await addFile(resolveEntry(file, entry), collection);
    if (text === undefined) throw unsupported("a transformer that isn't text or a file", entry);

    for (const config of parseYaml(text, { file, origins: text.split("\n").map(() => entry.origin ?? { file }) })) {
      const isBuiltIn = textAt(config, "apiVersion") === "builtin";
      const isHarmless = isBuiltIn && harmlessTransformer.test(textAt(config, "kind") ?? "");
      if (!isHarmless) throw unsupported("a transformer that can read files or run a program", entry);

      // Escape slashes, because kustomize tries the text as a path if it isn't a valid object.
      transformers.push(JSON.stringify(toPlain(config)).replaceAll("/", "\\u002f"));
    }
  }
  return transformers;
}

function unsupported(what: string, { origin }: ConfigNode): UserError {
  return new UserError(`Cannot build the kustomization: ${what} isn't supported`, {
    code: "config_invalid",
    location: origin,
    hint: "Check the spelling. Instead of a plugin or a chart, use patches, a helmfile or plain manifests.",
  });
}

/** Creates the error for a path. It doesn't quote the path, because a URL can hold a token. */
function notInRepository({ origin }: ScalarNode): UserError {
  return new UserError("Cannot build the kustomization: it includes something that isn't in the repository", {
    code: "file_missing",
    location: origin,
    hint: "Check the path. For a remote resource, add a copy to the repository.",
  });
}
