/**
 * Assigns each patch to one of topf's folders: `all`, the role's folder or the node's folder.
 *
 * talhelper applies global patches last, but topf applies them first. A patch therefore moves to a narrower folder if
 * it must be applied after a patch in that folder.
 *
 * For example, a node's patch and a global patch both set `machine.time`. The global patch must still win, so it moves
 * from `all/` to `node/<host>/`, after the node's patch. Other nodes get copies in their role's or their own folder.
 */

import { type ConfigNode, isEmpty, scalarAt } from "../../../talos/tree/config-node.ts";
import type { ConvertedNode, TopfPatch } from "./convert-node.ts";

/** One node's use of a patch. `paths` are the config paths that the patch changes. */
interface PatchUse {
  readonly patch: TopfPatch;
  /** Identifies the same patch across nodes. */
  readonly key: string;
  readonly paths: readonly string[];
  /** The patch's current folder: 0 for `all`, 1 for the role, and 2 for the node. */
  depth: number;
}

/** Returns topf's name for a node's role. */
export const topfRole = ({ role }: ConvertedNode): string => (role === "worker" ? role : "control-plane");

/**
 * Returns the path of each patch, without the file extension.
 *
 * A patch moves to narrower folders until all nodes of its folder use it, and overlapping patches keep their order.
 */
export function placePatches(nodes: readonly ConvertedNode[]): ReadonlyMap<TopfPatch, string> {
  const stacks = nodes.map((node) => ({
    folders: ["all", topfRole(node), `node/${node.host}`],
    uses: node.patches.map(toUse),
  }));
  const findMisplaced = ({ folders, uses }: (typeof stacks)[number]) =>
    uses.filter((use, index) => {
      const nodesOfFolder = stacks.filter((other) => other.folders[use.depth] === folders[use.depth]);
      const isUsedByAll = nodesOfFolder.every((other) =>
        other.uses.some(({ key, depth }) => key === use.key && depth <= use.depth),
      );
      const mustFollow = (earlier: PatchUse) => earlier.depth > use.depth && overlap(earlier, use);
      return !isUsedByAll || uses.slice(0, index).some(mustFollow);
    });

  // One move can misplace other patches. The loop ends, because no patch is misplaced in its node's own folder.
  let misplaced = stacks.flatMap(findMisplaced);
  while (misplaced.length > 0) {
    for (const use of misplaced) use.depth += 1;
    misplaced = stacks.flatMap(findMisplaced);
  }

  return new Map(stacks.flatMap(({ folders, uses }) => numberPatches(folders, uses)));
}

/** Numbers a node's patches within each folder, so that their names sort in the order in which they apply. */
function numberPatches(folders: readonly string[], uses: readonly PatchUse[]) {
  return folders.flatMap((folder, depth) => {
    const inFolder = uses.filter((use) => use.depth === depth);
    const digits = Math.max(2, String(inFolder.length).length);
    return inFolder.map(({ patch }, index) => {
      const number = String(index + 1).padStart(digits, "0");
      const name = patch.name.replace(/[^\w.-]+/g, "-") || "patch";
      return [patch, `${folder}/${number}-${name}`] as const;
    });
  });
}

function toUse(patch: TopfPatch, index: number, all: readonly TopfPatch[]): PatchUse {
  const identify = ({ name, scope, text }: TopfPatch) => `${scope} ${name} ${text}`;
  // A node can apply the same patch twice. Each repetition is placed separately.
  const repeats = all.slice(0, index).filter((other) => identify(other) === identify(patch)).length;
  return {
    patch,
    key: `${repeats} ${identify(patch)}`,
    paths: patch.documents.flatMap(touchedPaths),
    depth: ["all", "role", "node"].indexOf(patch.scope),
  };
}

function touchedPaths(root: ConfigNode): readonly string[] {
  const kind = scalarAt(root, "kind")?.text;
  if (kind === undefined) return leafPaths(root);
  // A link gets the first alias that matches, so keep all aliases in order. Talos 1.12 tries aliases in document order,
  // but v1.13.9 sorts them by name. See Talos v1.12.0 and v1.13.9,
  // internal/app/machined/pkg/controllers/network/link_alias_config.go.
  return [`${kind}/${kind === "LinkAliasConfig" ? "" : scalarAt(root, "name")?.text}/`];
}

/** Lists paths such as `machine/time/servers/`. The final slash lets `overlap` compare whole keys by prefix. */
function leafPaths(node: ConfigNode): readonly string[] {
  if (node.kind !== "map" || isEmpty(node) || node.entries.has("$patch")) return [""];
  return [...node.entries].flatMap(([key, child]) => leafPaths(child).map((path) => `${key}/${path}`));
}

function overlap(a: PatchUse, b: PatchUse): boolean {
  return a.paths.some((path) => b.paths.some((other) => path.startsWith(other) || other.startsWith(path)));
}
