/** Finds the files that a kustomization reads. kustomize gets only these, so it builds the planned revision. */
import { posix } from "node:path";
import type { RepositoryFiles } from "../../../cluster/repository-files.ts";
import { type ConfigNode, itemsAt, type ScalarNode, scalarAt } from "../../../config/tree/config-node.ts";
import { parseYaml } from "../../../config/tree/parse-yaml.ts";
import { UserError } from "../../../shared/errors.ts";
import { resolveFrom } from "./find-layout.ts";
import { scalarsAt } from "./to-object.ts";

export interface Kustomization {
  readonly folder: string;
  /** Text by path. */
  readonly inputs: ReadonlyMap<string, string>;
}

export const kustomizationNames = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/**
 * Reads a kustomization and all that it includes. `path` is its folder or its file.
 * @returns undefined if the path is something else
 * @throws UserError `file_missing` if it includes something that isn't in the repository
 */
export async function readKustomization(path: string, files: RepositoryFiles): Promise<Kustomization | undefined> {
  const folder = kustomizationNames.includes(posix.basename(path)) ? posix.dirname(path) : path;
  const inputs = new Map<string, string>();
  return (await addFolder(folder, inputs, files)) ? { folder, inputs } : undefined;
}

/** Adds a folder's kustomization and its inputs. Returns false if it has none. */
async function addFolder(folder: string, inputs: Map<string, string>, files: RepositoryFiles): Promise<boolean> {
  const paths = await files.list(folder);
  const file = kustomizationNames.map((name) => `${folder}/${name}`).find((path) => paths.includes(path));
  if (file === undefined) return false;
  if (inputs.has(file)) return true;

  const text = (await files.read(file)) ?? "";
  inputs.set(file, text);
  for (const entry of listPaths(parseYaml(text, { file })[0])) {
    const path = resolveFrom(file, entry.text);
    if (path === undefined) throw notInRepository(entry);

    const content = await files.read(path);
    if (content !== undefined) inputs.set(path, content);
    else if (!(await addFolder(path, inputs, files))) throw notInRepository(entry);
  }
  return true;
}

const pathLists = [
  ...["resources", "bases", "components", "crds", "configurations"],
  ...["generators", "transformers", "validators", "patchesStrategicMerge"],
];

/** Lists the fields that name a file or a folder: https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/ */
function listPaths(root: ConfigNode | undefined): readonly ScalarNode[] {
  const entriesOf = (...fields: string[]) => fields.flatMap((field) => itemsAt(root, field));
  const generators = entriesOf("configMapGenerator", "secretGenerator");
  const withoutKey = (entry: ScalarNode) => ({ ...entry, text: entry.text.replace(/^[^=]*=/, "") });
  const isInlineYaml = ({ text }: ScalarNode) => /:\s/.test(text);

  return [
    ...pathLists.flatMap((field) => scalarsAt(root, field)).filter((entry) => !isInlineYaml(entry)),
    ...entriesOf("patches", "patchesJson6902", "replacements").map((entry) => scalarAt(entry, "path")),
    ...generators.flatMap((entry) => [...scalarsAt(entry, "files").map(withoutKey), ...scalarsAt(entry, "envs")]),
    scalarAt(root, "openapi.path"),
  ].filter((entry) => entry !== undefined);
}

/** The entry isn't quoted, because a URL can hold a token. */
function notInRepository({ origin }: ScalarNode): UserError {
  return new UserError("Cannot build the kustomization: it includes something that isn't in the repository", {
    code: "file_missing",
    location: origin,
    hint: "Check the path. For a remote resource, add a copy to the repository.",
  });
}
