/** Finds the Namespace objects in each folder of `kubernetes/apps`, by emulating part of `kustomize build`. */
import { posix } from "node:path";
import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import type { ManifestObject } from "../../../health/probes.ts";
import { UserError } from "../../../shared/errors.ts";
import { type ConfigNode, itemsAt, nodeAt, type ScalarNode } from "../../../talos/tree/config-node.ts";
import { parseYaml } from "../../../talos/tree/parse-yaml.ts";
import { toPlain } from "../../../talos/tree/to-plain.ts";
import { resolveFrom } from "./find-layout.ts";
import { kustomizationNames } from "./read-kustomization.ts";
import { scalarsAt, textAt, toObject, unwrapList } from "./to-object.ts";

interface Search {
  readonly files: RepositoryFiles;
  /** The kustomizations that include the current one. */
  readonly parents: readonly string[];
  readonly warn: (problem: string) => void;
}

type Namespaces = readonly ManifestObject[];

/** Reads the Namespace objects of each folder in `directory`. `problems` lists what it couldn't find or evaluate. */
export async function readNamespaces(directory: string, files: RepositoryFiles) {
  const paths = (await files.list(directory)).filter((path) => /\.ya?ml$/.test(path));
  const pathSegments = paths.map((path) => path.slice(directory.length + 1).split("/"));
  const folders = new Set(pathSegments.filter(({ length }) => length > 1).map(([first]) => `${directory}/${first}`));

  const problems = new Set<string>();
  const search: Search = { files, parents: [], warn: (problem) => problems.add(problem) };
  const byName = new Map<string, ManifestObject>();
  for (const folder of folders) {
    const plainFiles = paths.filter((path) => posix.dirname(path) === folder);
    const found = (await build(folder, [], search)) ?? (await readPlain(plainFiles, search));
    if (found.length === 0) search.warn(`${folder} has no Namespace`);

    for (const { metadata, ...object } of found) {
      // If a transformer or Flux sets the name, it is still a placeholder such as `_`. Use the folder's name then.
      const name = /^[a-z0-9-]+$/.test(metadata.name) ? metadata.name : posix.basename(folder);
      byName.set(name, { ...object, metadata: { ...metadata, name } });
    }
  }
  return { namespaces: [...byName.values()], problems: [...problems] };
}

/**
 * Evaluates a folder's kustomization, but only for Namespaces.
 * @param inherited the Namespaces that a component receives from its parent
 * @returns undefined if the folder has no kustomization
 */
async function build(folder: string, inherited: Namespaces, search: Search): Promise<Namespaces | undefined> {
  for (const file of kustomizationNames.map((name) => `${folder}/${name}`)) {
    const text = await search.files.read(file);
    if (text === undefined) continue;
    if (search.parents.includes(file)) {
      throw new UserError(`Cannot read ${file}: it includes itself`, { code: "config_invalid", location: { file } });
    }

    const [root] = parseYaml(text, { file });
    const inner = { ...search, parents: [...search.parents, file] };
    let namespaces = inherited;
    for (const entry of [...scalarsAt(root, "resources"), ...scalarsAt(root, "bases")]) {
      namespaces = [...namespaces, ...(await include(entry, file, [], inner))];
    }
    for (const entry of scalarsAt(root, "components")) namespaces = await include(entry, file, namespaces, inner);

    const patches = namespaces.length > 0 ? itemsAt(root, "patches") : [];
    for (const patch of patches) namespaces = await applyPatch(patch, file, namespaces, search);
    return namespaces.map((namespace) => transform(namespace, root));
  }
  return undefined;
}

/** Evaluates one entry of `resources` or `components`. Returns `inherited` if the entry is skipped or missing. */
async function include(entry: ScalarNode, file: string, inherited: Namespaces, search: Search): Promise<Namespaces> {
  const path = resolveFrom(file, entry.text);
  // Skip ks.yaml to save a GitHub API call. The file only holds an app's Flux Kustomization.
  if (path?.endsWith("/ks.yaml")) return inherited;

  if (path) {
    const found = /\.(ya?ml|json)$/.test(path) ? await readFile(path, search) : await build(path, inherited, search);
    if (found) return found;
  }
  search.warn(`${file} includes ${entry.text}, which isn't in the repository`);
  return inherited;
}

async function readPlain(paths: readonly string[], search: Search): Promise<Namespaces> {
  return (await Promise.all(paths.map((path) => readFile(path, search)))).flatMap((found) => found ?? []);
}

async function readFile(file: string, { files }: Search): Promise<Namespaces | undefined> {
  const text = await files.read(file);
  if (text === undefined) return undefined;
  if (!/\bNamespace\b/.test(text)) return [];
  return parseYaml(text, { file }).flatMap(unwrapList).filter(isNamespace).map(toObject);
}

const isNamespace = (node: ConfigNode | undefined) => textAt(node, "kind") === "Namespace";

/**
 * Applies a kustomize patch to the Namespaces.
 *
 * Supports changes to labels and annotations. Pod security labels are often set this way, and a CNI needs them.
 */
async function applyPatch(
  patch: ConfigNode,
  file: string,
  namespaces: Namespaces,
  search: Search,
): Promise<Namespaces> {
  const target = nodeAt(patch, "target");
  if (target && !isNamespace(target)) return namespaces;

  const path = resolveFrom(file, textAt(patch, "path") ?? "");
  const patchText = textAt(patch, "patch") ?? (path && (await search.files.read(path)));
  const [content] = parseYaml(patchText ?? "", { file });
  // Without a `target`, the patch's own kind and name select the object.
  if (!isNamespace(target ?? content)) return namespaces;

  // A list is a JSON patch, and a map is a strategic merge patch.
  const operations: readonly (MetadataChange | "unsupported")[] =
    content?.kind === "list" ? content.items.map(parseJsonPatchOperation) : [plainAt(content, "metadata")];
  const changes = operations.filter((operation) => operation !== "unsupported");
  const name = target ? textAt(target, "name") : textAt(content, "metadata.name");
  const hasSelector = nodeAt(target, "labelSelector") ?? nodeAt(target, "annotationSelector");
  const targetsAll = name === undefined || name === ".*";
  const matching = namespaces.filter(({ metadata }) => targetsAll || metadata.name === name);
  const needsKustomize =
    hasSelector || nodeAt(content, "$patch") || matching.length === 0 || operations.includes("unsupported");
  if (needsKustomize) {
    search.warn(`${file} has a patch for a Namespace that only kustomize can apply`);
    return namespaces;
  }

  return namespaces.map((namespace) =>
    matching.includes(namespace) ? changes.reduce(withMetadata, namespace) : namespace,
  );
}

/** A null value removes its key. The field in `replaces` is replaced instead of merged. */
type MetadataChange = { readonly labels?: object; readonly annotations?: object; readonly replaces?: string };

/** Captures the field and the optional key of `/metadata/labels/example.com~1team`, where `~1` is an escaped `/`. */
const metadataPointer = /^\/metadata\/(labels|annotations)(?:\/(.+))?$/;

function parseJsonPatchOperation(operation: ConfigNode): MetadataChange | "unsupported" {
  const [, field, key] = metadataPointer.exec(textAt(operation, "path") ?? "") ?? [];
  const supported = key === undefined ? ["add", "replace"] : ["add", "replace", "remove"];
  if (field === undefined || !supported.includes(textAt(operation, "op") ?? "")) return "unsupported";

  if (key === undefined) return { [field]: plainAt(operation, "value"), replaces: field };
  const value = nodeAt(operation, "value");
  return { [field]: { [key.replaceAll("~1", "/")]: value?.kind === "scalar" ? value.text : null } };
}

/**
 * Applies a kustomization's labels and annotations.
 *
 * The `namespace` of a kustomization also renames its Namespace objects.
 */
function transform(namespace: ManifestObject, root: ConfigNode | undefined): ManifestObject {
  const name = textAt(root, "namespace") ?? namespace.metadata.name;
  return [
    ...itemsAt(root, "labels").map((entry) => ({ labels: plainAt(entry, "pairs") })),
    { labels: plainAt(root, "commonLabels"), annotations: plainAt(root, "commonAnnotations") },
  ].reduce(withMetadata, { ...namespace, metadata: { ...namespace.metadata, name } });
}

function withMetadata({ metadata, ...object }: ManifestObject, change: MetadataChange): ManifestObject {
  const merge = (field: "labels" | "annotations") => {
    const kept = change.replaces === field ? {} : Object(metadata[field]);
    const entries = Object.entries({ ...kept, ...change[field] });
    return Object.fromEntries(entries.flatMap(([key, value]) => (value === null ? [] : [[key, String(value)]])));
  };
  return { ...object, metadata: { ...metadata, labels: merge("labels"), annotations: merge("annotations") } };
}

function plainAt(node: ConfigNode | undefined, path: string): object {
  const found = nodeAt(node, path);
  return Object(found && toPlain(found));
}
