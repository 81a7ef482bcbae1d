/** Reads topf.yaml: https://postfinance.github.io/topf/main/configuration/ */
import { posix } from "node:path";
import type { Note, UserError } from "../../../shared/errors.ts";
import { nearestName } from "../../../shared/nearest-name.ts";
import { parseBoolean } from "../../../talos/fields/parse-scalar.ts";
import {
  type ConfigNode,
  childrenOf,
  nodeAt,
  type ScalarNode,
  scalarAt,
  withText,
} from "../../../talos/tree/config-node.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import { refusal } from "../../config/remarks.ts";
import type { ReferenceBase } from "../../sops/adapt-references.ts";
import { readWithReferences } from "../../sops/read-with-references.ts";

export interface TopfFile extends ReferenceBase {
  readonly file: string;
  readonly root: ConfigNode;
  readonly nodes: readonly ConfigNode[];
}

/**
 * Reads topf.yaml, with references for its secrets. Refuses all providers but `secretsProvider`, which the settings
 * can replace.
 */
export async function readTopfFile(file: string, files: RepositoryFiles): Promise<TopfFile> {
  const base = { files, folder: posix.dirname(file) };
  const [root] = await readWithReferences(file, base);
  if (root?.kind !== "map") throw topfError({ origin: { file } }, "it isn't a map", "Start from examples/topf.");

  for (const [key, node] of root.entries) {
    const isRefusedProvider = key.endsWith("Provider") && key !== "secretsProvider";
    const isEmptyText = node.kind === "scalar" && node.text === "";
    if (isRefusedProvider && nodeAt(root, key) !== undefined && !isEmptyText) throw providerError(key, node);
    if (key === "configDir") throw topfError(node, "topf no longer supports configDir", "Rename it to patchesDir.");
  }

  return { ...base, file, root, nodes: listAt(root, "nodes") };
}

const insteadOfProvider: ReadonlyMap<string, string> = new Map([
  [
    "secretsProvider",
    "Commit a secrets bundle with SOPS or secret references, and set config.secretsBundle to its path.",
  ],
  ["nodesProvider", "List the nodes under nodes instead."],
  ["patchesProvider", "Commit its patches as files instead. Use SOPS or secret references for their secrets."],
]);

/** Builds the error for a provider setting, with a hint about what to use instead. */
export function providerError(key: string, node: ConfigNode): UserError {
  const hint = insteadOfProvider.get(key) ?? "Commit what the program prints instead.";
  return topfError(node, `${key} is never run, because a pull request could change the program`, hint);
}

const sharedKeys = ["talosVersion", "schematicId", "factory", "platform", "secureboot", "data"];
const nodeKeys = [...sharedKeys, "host", "ip", "role", "classes"];
const clusterKeys = [
  ...sharedKeys,
  ...insteadOfProvider.keys(),
  "clusterName",
  "clusterEndpoint",
  "kubernetesVersion",
  "nodes",
  "patchesDir",
  "secretsPath",
  "versionContract",
];

/**
 * Warns about unknown keys at the top of topf.yaml and in one node's entry.
 *
 * topf ignores a misspelled key, and a newer topf may give it a meaning. Keys such as `x-disks` only hold anchors.
 */
export function checkKeys({ root }: TopfFile, node: ConfigNode): readonly Note[] {
  const check = (map: ConfigNode, validKeys: readonly string[]) =>
    [...childrenOf(map)].flatMap(([step, { origin }]): Note[] => {
      const key = String(step);
      if (validKeys.includes(key) || /^(x-|[._])/.test(key)) return [];

      const nearest = nearestName(key, validKeys);
      const hint = nearest && `Did you mean ${nearest}?`;
      const message = `Unknown key ${key} is ignored`;
      return [{ code: "topf_key_unknown", severity: "warning", message, hint, location: origin }];
    });
  return [...check(root, clusterKeys), ...check(node, nodeKeys)];
}

/** Reads an optional list. Throws if the value is something else. */
export function listAt(map: ConfigNode, key: string): readonly ConfigNode[] {
  const list = nodeAt(map, key);
  if (list === undefined || list.kind === "list") return list?.items ?? [];
  throw topfError(list, `${key} isn't a list`, "Write it in square brackets.");
}

/** Reads an optional scalar that rendering needs. Throws if it is a secret, a list or a map. */
export function plainAt(map: ConfigNode, key: string): ScalarNode | undefined {
  const node = nodeAt(map, key);
  if (node === undefined || (node.kind === "scalar" && !isSecret(node))) return scalarAt(map, key);
  throw topfError(node, `${key} isn't plain text`, "Write one value, without SOPS or a reference.");
}

/** Reads a scalar as a string, and throws if it is missing. By default, it also refuses a secret. */
export function requiredAt(map: ConfigNode, key: string, read = plainAt): ScalarNode {
  const node = read(map, key);
  if (node !== undefined) return withText(node, node.text);
  throw topfError(map, `${key} is missing`, `Add ${key}.`);
}

/** Reads `secureboot` (default: false). Throws if it isn't a boolean. */
export function hasSecureBoot(map: ConfigNode): boolean {
  const node = plainAt(map, "secureboot");
  const value = parseBoolean(node?.text ?? "false");
  if (value !== undefined) return value;
  throw topfError(node ?? map, "secureboot isn't a boolean", "Write true or false.");
}

/** Checks whether a scalar contains a `ref+…://` reference. */
export const isSecret = ({ text }: ScalarNode): boolean => /ref\+\w+:\/\//.test(text);

/** Resolves a path that is relative to topf.yaml. Throws if the path leaves the repository. */
export function pathOf({ folder }: TopfFile, node: Pick<ScalarNode, "text" | "origin">): string {
  const path = posix.join(folder, node.text, ".");
  const isInRepository = !node.text.startsWith("/") && !/^\.\.(\/|$)/.test(path);
  if (isInRepository) return path === "." ? "" : path;
  throw topfError(
    node,
    `${node.text} is outside the repository`,
    "Move it into the repository, and use a relative path.",
  );
}

/** Builds a `config_invalid` error at the file and line of a value. */
export function topfError({ origin }: Pick<ConfigNode, "origin">, reason: string, hint: string): UserError {
  return refusal({ origin }, `Cannot use ${origin?.file ?? "topf.yaml"}: ${reason}`, hint);
}
