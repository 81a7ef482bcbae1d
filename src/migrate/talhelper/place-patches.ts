/**
 * Gives each patch its folder. talhelper applies global patches last, but topf applies them first.
 * So a patch moves to a narrower folder if it has to follow a patch there.
 */
import { type ConfigNode, isEmpty, scalarAt } from "../../config/tree/config-node.ts";
import type { ConvertedNode } from "./convert-node.ts";
import type { Patch } from "./read-patch.ts";

interface Use {
  readonly patch: Patch;
  /** Equal for the same patch of different nodes. */
  readonly key: string;
  readonly paths: readonly string[];
  /** An index into the node's folders. */
  depth: number;
}

export const topfRole = ({ role }: ConvertedNode): string => (role === "worker" ? role : "control-plane");

/** Returns the path of each node's patches, without the file ending. */
export function placePatches(nodes: readonly ConvertedNode[]): ReadonlyMap<Patch, string> {
  const stacks = nodes.map((node) => ({
    folders: ["all", topfRole(node), `node/${node.host}`],
    uses: node.patches.map(toUse),
  }));
  const findMisplaced = ({ folders, uses }: (typeof stacks)[number]) =>
    uses.filter((use, index) => {
      const readers = stacks.filter((other) => other.folders[use.depth] === folders[use.depth]);
      const isShared = readers.every((other) =>
        other.uses.some(({ key, depth }) => key === use.key && depth <= use.depth),
      );
      return !isShared || uses.slice(0, index).some((earlier) => earlier.depth > use.depth && overlap(earlier, use));
    });
  for (let moved = stacks.flatMap(findMisplaced); moved.length > 0; moved = stacks.flatMap(findMisplaced))
    for (const use of moved) use.depth += 1;
  return new Map(
    stacks.flatMap(({ folders, uses }) =>
      folders.flatMap((folder, depth) =>
        uses
          .filter((use) => use.depth === depth)
          .map(({ patch }, index, { length }) => {
            const number = String(index + 1).padStart(Math.max(2, String(length).length), "0");
            return [patch, `${folder}/${number}-${patch.name.replace(/[^\w.-]+/g, "-") || "patch"}`] as const;
          }),
      ),
    ),
  );
}

function toUse(patch: Patch, index: number, all: readonly Patch[]): Use {
  const identify = ({ name, scope, text }: Patch) => `${scope} ${name} ${text}`;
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
  // A link gets the first alias that matches, so their order matters.
  return [`${kind}/${kind === "LinkAliasConfig" ? "" : scalarAt(root, "name")?.text}/`];
}

function leafPaths(node: ConfigNode): readonly string[] {
  if (node.kind !== "map" || isEmpty(node) || node.entries.has("$patch")) return [""];
  return [...node.entries].flatMap(([key, child]) => leafPaths(child).map((path) => `${key}/${path}`));
}

function overlap(a: Use, b: Use): boolean {
  return a.paths.some((one) => b.paths.some((other) => one.startsWith(other) || other.startsWith(one)));
}
