/** Builds in, each node's complete list of patches out. */
import { posix } from "node:path";
import type { Role } from "../../../cluster/cluster.ts";
import type { Build } from "../../../recipes/follow-talosctl.ts";
import { withoutComments } from "../../../recipes/read-recipes.ts";
import type { Recipe } from "../../../recipes/recipe.ts";
import type { Generation, Layer } from "../../../recipes/trace.ts";
import {
  type Evidence,
  hasCommittedBase,
  hasPatchFiles,
  isFromRecipe,
  isGenerated,
  mostComplete,
  ownersOf,
  prefer,
  roleOf,
} from "./evidence.ts";
import { findListedPatches } from "./find-listed-patches.ts";
import { type NodePatches, onlyValue, patchName } from "./find-node-patches.ts";

export interface GeneratedNode extends Generation {
  /** Absent if it stands for all nodes of its role. */
  readonly name?: string;
  readonly patches: readonly Layer[];
  readonly recipes: readonly Recipe[];
  readonly unclear: readonly string[];
  /** The patches that are placed by their names alone. */
  readonly guessed: readonly string[];
}

/** The names of the nodes that stand for a role. `controlplane` is taken: it is a selector. */
export const roleNodeNames = { controlplane: "control-plane", worker: "worker" };

/** Matches a command that edits the generated HostnameConfig, which conflicts with a node's own host name. */
export const hostnameEdit = /\b(g?sed|yq|awk|perl|grep)\b.*(HostnameConfig|auto: stable)/;

const namesForAll = /^(common|all([-_]nodes)?|global|shared)$/;
const namesForRole = { controlplane: /^(control[-_]?planes?|cp)$/, worker: /^workers?$/ };

/** Turns a build into a node. If it starts from a file that another recipe generates, that recipe's patches come first. */
function completeBuild(build: Build, role: Role, evidence: Evidence): GeneratedNode {
  const [base, ...patches] = build.layers;
  const own = { patches, recipes: [build.recipe], unclear: build.unclear, guessed: [] };
  if (base?.generation) return { ...base.generation, ...own };

  const start = generatedBase(role, base?.file, evidence);
  const replacesGuess = patches.some(({ file }) => start.guessed.includes(file));
  if (replacesGuess) return { ...start, ...own };
  return {
    ...start,
    patches: [...start.patches, ...patches],
    recipes: [...start.recipes, build.recipe],
    unclear: [...start.unclear, ...build.unclear],
  };
}

/** Finds what the recipes write to a role's file. If they don't say, it guesses the patches from their names. */
function generatedBase(role: Role, file: string | undefined, evidence: Evidence): GeneratedNode {
  const written = sharedBuilds(role, evidence).filter((build) => isGenerated(build) && build.output);
  const hasName = ({ output = "" }: Build) => posix.basename(output) === posix.basename(file ?? `${role}.yaml`);
  const build = mostComplete(prefer(written, hasPatchFiles, isFromRecipe, ({ output }) => output === file, hasName));

  const start = build
    ? completeBuild(build, role, evidence)
    : { role, options: {}, patches: [], recipes: [], unclear: [] };
  const hasNoDoubt = build !== undefined && isFromRecipe(build) && build.unclear.length === 0;
  const isFollowed = hasNoDoubt || evidence.builds.some((other) => isGenerated(other) && hasPatchFiles(other));
  const named = [namesForAll, namesForRole[role]].flatMap((names) => patchesNamed(names, evidence));
  const guessed = isFollowed ? [] : (patchesByWildcard(build, evidence) ?? named);
  return { ...start, patches: [...guessed.map((path) => ({ file: path })), ...start.patches], guessed };
}

/** Lists a folder's patches if a recipe makes flags of them all, as with `ls patches/*.yaml | sed`, and tells no roles apart. */
function patchesByWildcard(build: Build | undefined, { patches, nodes }: Evidence): readonly string[] | undefined {
  const text = withoutComments(build?.recipe.text ?? "");
  const [, folder, ending = ""] =
    /\$\(ls (?:\S*\/)?([\w-]+)\/\*(\.ya?ml)[^|\n]*\| *sed [^\n]*--config-patch[ =]/.exec(text) ?? [];
  const files = patches.filter((file) => posix.basename(posix.dirname(file)) === folder && file.endsWith(ending));

  const isForAll = nodes.length === 0 && text.match(/--config-patch/g)?.length === 1;
  return isForAll && onlyValue(files.map((file) => posix.dirname(file))) ? files.toSorted() : undefined;
}

/** Lists the builds that any node of a role could get. */
function sharedBuilds(role: Role, evidence: Evidence): readonly Build[] {
  const isShared = (build: Build) => ownersOf(build, evidence.nodes).length === 0 && !hasCommittedBase(build, evidence);
  return evidence.builds.filter((build) => roleOf(build) === role && isShared(build));
}

/** Lists the patches that have one of the names, or are in a folder that has it. Those of a node are left out. */
function patchesNamed(names: RegExp, { folder, patches, nodes }: Evidence): readonly string[] {
  return patches.filter((file) => {
    const [first = "", second] = file
      .slice(folder.length)
      .replace(/^([\w-]*patch(es)?\/)?(roles\/)?/, "")
      .split("/");
    return (
      names.test(second === undefined ? patchName(first) : first) && !nodes.some(({ files }) => files.includes(file))
    );
  });
}

/** Builds a node that no command names: like the others of its role, with its own patches in place of theirs. */
export function guessNode(node: NodePatches, role: Role, others: readonly Build[], evidence: Evidence): GeneratedNode {
  const siblings = others
    .filter((build) => roleOf(build) === role)
    .map((build) => completeBuild(build, role, evidence));
  const model = siblings[0] ?? generatedBase(role, undefined, evidence);

  const isOfNode = ({ file }: Layer) => evidence.nodes.some(({ files }) => files.includes(file));
  const position = model.patches.findIndex(isOfNode);
  const before = position < 0 ? model.patches : model.patches.slice(0, position);
  const after = model.patches.slice(before.length).filter((layer) => !isOfNode(layer));

  const [first, last] = [sharedBy(siblings, before), sharedBy(siblings, after)];
  const placed = [...first, ...last].map(({ file }) => file).concat(node.files);
  const listed = findListedPatches(node.name, evidence).filter((file) => !placed.includes(file));
  const patches = [...first, ...[...listed, ...node.files].map((file) => ({ file })), ...last];
  return { ...model, name: node.name, patches, guessed: [...model.guessed, ...node.files] };
}

/** Builds the config that all nodes of a role share. Undefined if the recipes build only the other role. */
export function buildRole(role: Role, evidence: Evidence): GeneratedNode | undefined {
  const isBuilt = prefer(evidence.builds, hasPatchFiles, isFromRecipe).map(({ recipe }) => recipe.file);
  const isSkipped = !evidence.builds.some((build) => roleOf(build) === role && isBuilt.includes(build.recipe.file));
  if (isSkipped && evidence.builds.some(hasPatchFiles)) return undefined;

  const final = sharedBuilds(role, evidence).filter(({ isIntermediate }) => !isIntermediate);
  const patched = prefer(final.filter(hasPatchFiles), isFromRecipe, isGenerated);
  const recipes = patched.filter(isFromRecipe).map(({ recipe }) => recipe);
  const page = mostComplete(patched)?.recipe;

  // A script that applies a bare config has a node without patches. A page may just show the bare command first.
  const meant =
    recipes.length > 0
      ? final.filter(({ recipe }) => recipes.includes(recipe))
      : patched.filter(({ recipe }) => recipe === page);
  const certain = prefer(meant, ({ unclear }) => unclear.length === 0);
  return agreeOn(certain, role, evidence) ?? generatedBase(role, undefined, evidence);
}

/** Builds a node from the patches that all of its possible builds have. Undefined without builds. */
export function agreeOn(builds: readonly Build[], role: Role, evidence: Evidence): GeneratedNode | undefined {
  const longest = mostComplete(builds);
  if (longest === undefined) return undefined;

  const model = completeBuild(longest, role, evidence);
  const patches = sharedBy(
    builds.map((build) => completeBuild(build, role, evidence)),
    model.patches,
  );
  const disputed = model.patches.flatMap((layer) =>
    patches.includes(layer) ? [] : `which nodes get ${layer.file || "an inline patch"}`,
  );
  return { ...model, patches, unclear: [...model.unclear, ...disputed] };
}

/** Keeps the layers that each of the nodes has. */
function sharedBy(nodes: readonly GeneratedNode[], layers: readonly Layer[]): readonly Layer[] {
  return layers.filter(({ file, inline }) =>
    nodes.every(({ patches }) => patches.some((other) => other.file === file && other.inline === inline)),
  );
}
