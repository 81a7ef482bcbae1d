import { layerPath } from "../../cluster/node-sources.ts";
import { usableName } from "../../cluster/settings-schema.ts";
import type { Texts } from "../../recipes/trace.ts";
import { filesOf, type NodeBuild } from "./find-builds.ts";
import { roleWords } from "./role-paths.ts";

/** Derives `base`, `patches` and `roleNames` from the layers. `misbuilt` lists the nodes that these don't reproduce. */
export function proposePaths(nodes: readonly NodeBuild[], texts: Texts) {
  const roleNames = findRoleNames(nodes);
  const { base, patches } = chooseLayers(nodes);
  const misbuilt = nodes.filter(({ name, role = "controlplane", layers }) => {
    const files = [base, ...patches]
      .map((path) => layerPath(path, { name, role }, roleNames))
      .filter((path) => !path.endsWith("?") || texts.has(path.slice(0, -1)));
    return files.join().replaceAll("?", "") !== layers.map(({ file }) => file).join();
  });

  return {
    base,
    patches,
    roleNames: Object.fromEntries(Object.entries(roleNames).filter(([role, word]) => role !== word)),
    misbuilt: misbuilt.map(({ name }) => usableName(name)),
    questions: misbuilt.map(
      (node) => `${node.name} is built from ${filesOf(node).join(", ")}. Change base and patches to match.`,
    ),
  };
}

/** Replaces the node's name and role in a path by `{node}` and `{role}`. */
export function toPattern(file: string, { name, assumedRole, role = assumedRole, file: nodeFile }: NodeBuild): string {
  const upToLastName = new RegExp(`^(.*)(?<![a-z\\d])${RegExp.escape(name)}(?![a-z\\d])`, "i");
  // For the node in talos/nodes/talos.yaml, the folder of talos/base.yaml has the node's name only by coincidence.
  const isNameRepeated = nodeFile.split(name).length > 2;
  const pattern = file !== nodeFile && isNameRepeated ? file : file.replace(upToLastName, "$1{node}");
  return role === undefined ? pattern : pattern.replace(roleWords[role], "{role}");
}

/** Finds the word that the repository's paths use for each role, such as `master` for `controlplane`. */
function findRoleNames(nodes: readonly NodeBuild[]) {
  const paths = [...nodes.flatMap(filesOf), ...nodes.flatMap(({ trace }) => trace.testedPaths)];
  // A node name such as `master-1` must not be taken for the name of a role.
  const withoutNodeNames = nodes.reduce((text, { name }) => text.replaceAll(`/${name}.`, "/"), paths.join(" "));
  return {
    controlplane: withoutNodeNames.match(roleWords.controlplane)?.[0] ?? "controlplane",
    worker: withoutNodeNames.match(roleWords.worker)?.[0] ?? "worker",
  };
}

/** Chooses the most common base, and all nodes' patches. A patch that some node lacks gets `?`, for optional. */
function chooseLayers(nodes: readonly NodeBuild[]) {
  const patternsByNode = nodes.map((node) => node.layers.map(({ file }) => toPattern(file, node)));
  const byBase = [...Map.groupBy(patternsByNode, ([nodeBase]) => nodeBase).values()];
  const commonestFirst = byBase.toSorted((a, b) => b.length - a.length).flat();
  const [base = "", ...rest] = commonestFirst.reduce(mergeInOrder);
  const patches = rest.map((path) => (patternsByNode.every((list) => list.includes(path)) ? path : `${path}?`));
  return { base, patches };
}

/** Inserts each new patch after its predecessor in `list`: [base, b] and [otherBase, a, b] give [base, a, b]. */
function mergeInOrder(merged: string[], list: string[]): string[] {
  const result = [...merged];
  for (const [index, path] of list.entries()) {
    if (index === 0 || result.includes(path)) continue;

    const previousIndex = Math.max(0, result.indexOf(list[index - 1] ?? ""));
    result.splice(previousIndex + 1, 0, path);
  }
  return result;
}
