/** What the recipes of a repository say about the configs of one folder. */
import { posix } from "node:path";
import { readRecipes, withoutComments } from "../../recipes/read-recipes.ts";
import type { Recipe } from "../../recipes/recipe.ts";
import { type NodeFile, type Texts, Trace } from "../../recipes/trace.ts";
import { clusterFolderOf, findNodePatches, type NodePatches, roleIn } from "./find-node-patches.ts";
import { type Build, followBuilds } from "./follow-talosctl.ts";

export interface Clues {
  readonly folder: string;
  readonly texts: Texts;
  readonly nodes: readonly NodePatches[];
  /** What the recipes build if you name no node. */
  readonly builds: readonly Build[];
  /** What they build if you name this node. */
  follow(node: NodeFile): readonly Build[];
}

export const roles = ["controlplane", "worker"] as const;

const generates = /\bgen\s+config\b/;
const appliesPatches = /apply-config|(machineconfig|mc) patch|talosctl .*\bapply /;
const noNode = { name: "another-node", file: "", role: undefined };

/** Follows the recipes, and sorts what they build into `folders`. It is empty unless a recipe generates configs. */
export function collectClues(texts: Texts, folders: readonly string[]): readonly Clues[] {
  const recipes = readRecipes(texts);
  const has = (pattern: RegExp) => (recipe: Recipe) => pattern.test(withoutComments(recipe.text));
  if (!recipes.some(has(generates))) return [];

  const entries = recipes.filter((recipe) => [generates, appliesPatches].some((pattern) => has(pattern)(recipe)));
  const follow = (node: NodeFile) =>
    entries.flatMap((recipe) =>
      argumentsFor(recipe, node).flatMap((args) => followBuilds(recipe, recipes, new Trace(texts, node), args)),
    );

  const allNodes = findNodePatches(texts);
  const allBuilds = follow(noNode);
  const known = { nodes: allNodes, folders, isOneCluster: clusterNamesOf(allBuilds).length <= 1 };

  return folders.map((folder) => {
    const nodes = allNodes.filter((node) => node.folder === folder);
    const builds = allBuilds.filter((build) => (folderOf(build, known) ?? folder) === folder);
    return { folder, texts, nodes, builds, follow };
  });
}

/** Lists the ways to call a recipe. A script may want a subcommand, or a role next to the node. */
function argumentsFor({ tool, text }: Recipe, { name, role }: NodeFile): readonly (readonly string[] | undefined)[] {
  if (tool !== "script") return [undefined];

  const subcommands = new Set(text.match(/(?<=^[ \t]*)(gen|render|config|apply|build)[\w-]*(?=[|)])/gm));
  if (subcommands.size > 0) return [...subcommands].map((subcommand) => [subcommand, name]);

  const rolePosition = /(?:role|type)=["']?\$\{?([12])/i.exec(text)?.[1];
  if (rolePosition === undefined) return [[name], []];
  return (role ? [role] : roles).map((word) => [name].toSpliced(Number(rolePosition) - 1, 0, word));
}

/** Lists the names that the builds with patches give their clusters. */
export function clusterNamesOf(builds: readonly Build[]): readonly string[] {
  const patched = builds.filter(hasPatchFiles);
  return [...new Set(patched.flatMap(({ layers }) => layers[0]?.generation?.options["clusterName"] ?? []))];
}

/** Finds a build's cluster: by its node, its patches, or where it is written. Undefined if it may be any. */
function folderOf(
  build: Build,
  {
    nodes,
    folders,
    isOneCluster,
  }: { nodes: readonly NodePatches[]; folders: readonly string[]; isOneCluster: boolean },
): string | undefined {
  // Several clusters may share the first patches. The patches of one cluster may be in several folders.
  const ofPatches = patchFilesOf(build).map(clusterFolderOf);
  const byPatch = isOneCluster ? ofPatches.toSorted((a, b) => a.length - b.length)[0] : ofPatches.at(-1);
  const found = ownersOf(build, nodes)[0]?.folder ?? byPatch;
  if (found !== undefined) return found;

  const places = [build.output ?? "", build.recipe.file];
  const around = folders.filter((folder) => folder !== "" && places.some((place) => place.startsWith(folder)));
  return around.toSorted().at(-1);
}

/** Lists the files of a build's patches. */
export const patchFilesOf = ({ layers }: Build) => layers.slice(1).flatMap(({ file }) => file || []);
/** Checks whether a build has a patch from a file. */
export const hasPatchFiles = (build: Build) => patchFilesOf(build).length > 0;
/** Checks whether a build starts with `gen config`, and not with a file. */
export const isGenerated = ({ layers }: Build) => layers[0]?.generation !== undefined;
/** Returns the role that a build's base is generated for, or named after. */
export const roleOf = ({ layers: [base] }: Build) => base?.generation?.role ?? roleIn(posix.basename(base?.file ?? ""));

/** Lists the nodes whose patches a build has. */
export function ownersOf(build: Build, nodes: readonly NodePatches[]): readonly NodePatches[] {
  const files = patchFilesOf(build);
  return nodes.filter((node) => node.files.some((file) => files.includes(file)));
}

/** Checks whether a build starts from a file in Git that no recipe writes. Generating it would give another config. */
export function hasCommittedBase({ layers: [base] }: Build, { texts, builds }: Clues): boolean {
  const file = base?.file ?? "";
  return texts.has(file) && !builds.some(({ output }) => output === file);
}

/** Narrows the builds by each test in turn. A test that none of them passes is skipped. */
export function prefer(builds: readonly Build[], ...tests: readonly ((build: Build) => boolean)[]): readonly Build[] {
  return tests.reduce((left, test) => (left.some(test) ? left.filter(test) : left), builds);
}

/** Picks the most complete build: one that starts with `gen config`, then the one with the most layers. */
export function mostComplete(builds: readonly Build[]): Build | undefined {
  const generated = prefer(builds, isGenerated);
  return generated.toSorted((a, b) => b.layers.length - a.layers.length || a.unclear.length - b.unclear.length)[0];
}
