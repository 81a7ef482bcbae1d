/**
 * Finds the files that make up each node's config, in a repository without settings.
 *
 * A recipe is a just recipe, a task or a script in the repository. It is only simulated, never run. For this recipe:
 *
 *     apply node:
 *       talosctl apply-config -f talos/base.yaml -p @talos/nodes/{{node}}.yaml
 *
 * 1. Every file that looks like a config is a candidate for a node: `base` and, from talos/nodes/m01.yaml, `m01`.
 * 2. The recipe is simulated for each candidate. `m01` is a node, because its file is used only for that name. `base`
 *    is not, because its file is used for any name.
 * 3. The nodes are grouped into clusters by the folder that contains their files, here `talos/`.
 * 4. In folders that no recipe covers, each node's files are guessed from their names.
 */

import { posix } from "node:path";
import { once } from "../../../shared/memoize.ts";
import type { Role } from "../../../talos/role.ts";
import { compareNames } from "../../cluster/node-sources.ts";
import { followRecipe, readRecipes } from "../../recipes/read-recipes.ts";
import { clusterFolder, type Recipe, titleOf } from "../../recipes/recipe.ts";
import { type Layer, type NodeFile, type Texts, Trace, writtenRole } from "../../recipes/trace.ts";
import { stemOf, yamlEnding } from "../file-names.ts";
import {
  nodeFilePath,
  patchFilePath,
  roleFolderName,
  roleInPath,
  roleWords,
  sharedRoleFilePath,
} from "./role-paths.ts";

/** How one node's config is built. A layer is one of the files that are merged into the config. */
export interface NodeBuild extends NodeFile {
  /** The record of the simulation. For a guess, it only provides the repository's files. */
  readonly trace: Trace;
  /** The base, then the patches. */
  readonly layers: readonly Layer[];
  /** The address that the recipe applies the config to. */
  readonly address?: string;
  /** Describes the steps that change the config but couldn't be simulated. Empty or absent if there are none. */
  readonly unsimulatedSteps?: string;
  /** The recipe with the first of these steps. The recipe that builds the node may only call it. */
  readonly unsimulatedRecipe?: string;
  /** The role that was used to guess the layers. It defaults to `controlplane` if the node's role is unknown. */
  readonly assumedRole?: Role;
}

export interface ClusterBuild {
  /** The recipe that builds the nodes, such as `apply in justfile`. Undefined if the layers were guessed. */
  readonly recipe?: string;
  readonly nodes: readonly NodeBuild[];
  /** What the user has to check. Each question becomes an entry of `config.todo`. */
  readonly questions: readonly string[];
}

/** Matches the commands that make a recipe worth simulating, such as `talosctl apply-config` or `talosctl mc patch`. */
const applyOrPatchCommand = /apply-config|(machineconfig|mc) patch|talosctl .{0,1000}apply /;

/** Finds how each cluster is built. Simulates the recipes first, then guesses from file names for other folders. */
export function findBuilds(texts: Texts): readonly ClusterBuild[] {
  const recipes = readRecipes(texts);
  const candidates = findCandidates(texts);
  const applyRecipes = recipes.filter(({ text }) => applyOrPatchCommand.test(text));

  const preferredFirst = applyRecipes.toSorted((a, b) => rankRecipe(a) - rankRecipe(b));
  const clusterByKey = new Map<string, ClusterBuild>();
  for (const recipe of preferredFirst) {
    const title = titleOf(recipe);
    const simulate = (node: NodeFile) => simulateRecipe(recipe, recipes, new Trace(texts, node));
    const allBuilds = dropSharedFiles(
      dropSharedLayers(candidates, simulate).flatMap((node) => buildsOfNode(node, simulate)),
    );
    for (const [key, builds] of groupByCluster(allBuilds)) {
      // The first recipe that builds a cluster defines it. Later recipes can only add questions.
      const cluster = clusterByKey.get(key) ?? { recipe: title, nodes: oneBuildPerNode(builds), questions: [] };
      const questions = [...cluster.questions, ...questionsAboutConflict(cluster, title, builds)];
      clusterByKey.set(key, { ...cluster, questions });
    }
  }
  const clusters = [...clusterByKey.values()];

  const coveredFolders = clusters.flatMap(({ nodes }) => nodes.map(folderOf));
  const guesses = candidates
    .flatMap((node) => guessNode(new Trace(texts, node)))
    .filter((node) => !coveredFolders.includes(folderOf(node)));
  const guessedClusters = Array.from(groupByCluster(guesses).values(), (nodes) => {
    const culprit = findUninterpreted(preferredFirst, recipes, nodes);
    return { nodes, questions: [questionAboutGuess(culprit, texts)] };
  });
  return [...clusters, ...guessedClusters];
}

/** Lists the files that may belong to a node, once for each name that the node may have. */
function findCandidates(texts: Texts): readonly NodeFile[] {
  const layers = [...texts].filter(([file, text]) => isLayer(file, text));

  // If some file sets a role, and nothing suggests workers, every node is a control plane node.
  const workerOrTemplatedType = /worker|type: *["']?\{/i;
  const mayHaveWorkers = layers.flat().some((pathOrText) => workerOrTemplatedType.test(pathOrText));
  const defaultRole = !mayHaveWorkers && layers.some(([, text]) => writtenRole(text)) ? "controlplane" : undefined;

  return layers.flatMap(([file, text]) => {
    if (sharedRoleFilePath.test(file)) return [];

    const role = writtenRole(text) ?? roleInPath(posix.dirname(file)) ?? defaultRole;
    return possibleNodeNames(file).map((name) => ({ name, file, role }));
  });
}

const folderBelowNodes = /(?<=\bnodes?\/)[^/]+(?=\/)/;
const validNodeName = /^[a-z\d]([\w.-]*[a-z\d])?$/i;

/** Names a node after its file and its folder: `nodes/m01/patch.yaml` gives `patch` and `m01`. */
function possibleNodeNames(file: string): readonly string[] {
  const names = [stemOf(file)];
  const folder = folderBelowNodes.exec(file)?.[0];
  if (folder !== undefined && !roleFolderName.test(folder)) names.push(folder);
  return names.filter((name) => validNodeName.test(name));
}

/** Guesses from a file's path and text whether it is a base or a patch of a machine config. */
export function isLayer(file: string, text = ""): boolean {
  if (!yamlEnding.test(file) || /schematic|talconfig|topf\./.test(file)) return false;

  const isInPatchFolder = patchFilePath.test(file);
  return (isInPatchFolder && !/^apiVersion:/m.test(text)) || isTalosConfig(text);
}

/** Matches `machine:` or `cluster:`, a Talos document's `apiVersion: v1alpha1`, or a JSON patch's `path: /machine/`. */
const configContent = /^(machine|cluster):|^apiVersion: *["']?v1alpha1|path: *["']?\/(machine|cluster)\//m;
/** Tells a secrets bundle from a config. Both have a `cluster:` section. */
const secretsBundleKey = /^trustdinfo:/m;

function isTalosConfig(text = ""): boolean {
  return configContent.test(text) && !secretsBundleKey.test(text);
}

/** Ranks a recipe by its name, from 0 for the recipe for everyday changes. */
function rankRecipe({ name }: Recipe): number {
  const preferredNames = [/^apply(-node|-config)?$/, /apply/, /render/];
  const rank = preferredNames.findIndex((pattern) => pattern.test(name));
  return rank === -1 ? preferredNames.length : rank;
}

/** Returns a build for each config that a recipe applies. If it applies none, its output counts as the config. */
function simulateRecipe(recipe: Recipe, recipes: readonly Recipe[], trace: Trace): readonly NodeBuild[] {
  // `followRecipe` fills `trace.applied`, so each simulation needs a new trace.
  const output = followRecipe(recipe, recipes, trace);
  const results = trace.applied.length > 0 ? trace.applied : [{ config: output, address: undefined }];
  return results.map(({ config, address }) => ({
    ...trace.node,
    trace,
    layers: trace.layers(config),
    address,
    unsimulatedSteps: trace.describe(config),
    unsimulatedRecipe: trace.blame(config),
  }));
}

type Simulate = (node: NodeFile) => readonly NodeBuild[];

/** Drops the candidates whose file the recipe also uses for a made-up node name. Such a file doesn't define a node. */
function dropSharedLayers(candidates: readonly NodeFile[], simulate: Simulate): readonly NodeFile[] {
  const sharedFiles = new Map<string, readonly string[]>();
  return candidates.filter((node) => {
    // Besides its name, a recipe only learns a node's role and cluster (see `guessArguments`).
    const key = JSON.stringify([node.role, clusterFolder(node.file)]);
    const files = once(sharedFiles, key, () => simulate({ ...node, name: "another-node" }).flatMap(filesOf));
    return !files.includes(node.file);
  });
}

/** Simulates a recipe for a candidate node, and returns the builds that use the candidate's file exactly once. */
function buildsOfNode(node: NodeFile, simulate: Simulate): readonly NodeBuild[] {
  const countUses = (build: NodeBuild) => filesOf(build).filter((file) => file === node.file).length;
  const baseExists = (build: NodeBuild) => build.trace.texts.has(filesOf(build)[0] ?? "");
  return simulate(node).filter((build) => countUses(build) === 1 && baseExists(build));
}

/** Drops the candidates whose file is also a layer of another node, such as the patch for a role. */
function dropSharedFiles(builds: readonly NodeBuild[]): readonly NodeBuild[] {
  return builds.filter(({ name, file }) =>
    builds.every((other) => other.name === name || !filesOf(other).includes(file)),
  );
}

function groupByCluster(builds: readonly NodeBuild[]): ReadonlyMap<string, readonly NodeBuild[]> {
  return Map.groupBy(builds.toSorted(byNameThenKnownRole), clusterKeyOf);
}

function byNameThenKnownRole(a: NodeBuild, b: NodeBuild): number {
  const roleRank = ({ role }: NodeBuild) => (role ? 0 : 1);
  return compareNames(a.name, b.name) || roleRank(a) - roleRank(b);
}

/** Identifies a node's cluster. One folder can hold several clusters if the recipe takes the cluster as an argument. */
const clusterKeyOf = (node: NodeBuild) => `${folderOf(node)} ${node.trace.cluster ?? clusterFolder(folderOf(node))}`;

/** Lists the files of a node's layers, base first. */
export const filesOf = ({ layers }: NodeBuild) => layers.map(({ file }) => file);

/** Finds the folder that contains all of a node's layers, above any role folder. Ends in `/`, or is "" for the root. */
export function folderOf(node: NodeBuild): string {
  const [base = "", ...patches] = filesOf(node);
  for (let folder = posix.dirname(base); folder !== "."; folder = posix.dirname(folder)) {
    const isRoleFolder = roleInPath(posix.basename(folder)) !== undefined;
    if (!isRoleFolder && patches.every((file) => file.startsWith(`${folder}/`))) return `${folder}/`;
  }
  return "";
}

/** Keeps the first build of each node. `groupByCluster` has put those that know the node's role first. */
function oneBuildPerNode(sorted: readonly NodeBuild[]): readonly NodeBuild[] {
  return sorted.filter((build, index) => build.name !== sorted[index - 1]?.name);
}

/** Asks about a node that the recipe builds from other files. Even a cluster's own recipe can build it in two ways. */
function questionsAboutConflict(cluster: ClusterBuild, recipe: string, builds: readonly NodeBuild[]): string[] {
  const usesOtherFiles = (build: NodeBuild) =>
    cluster.nodes.some((node) => node.name === build.name && filesOf(node).join() !== filesOf(build).join());
  const conflicting = builds.find((build) => !build.unsimulatedSteps && usesOtherFiles(build));
  if (conflicting === undefined) return [];

  const files = filesOf(conflicting).join(", ");
  return [`${recipe} can also build ${conflicting.name} from ${files}. Check which files you use.`];
}

/** Names the recipe that keeps the preferred recipe from building a guessed cluster: one that it calls, or else itself. */
function findUninterpreted(
  [preferred]: readonly Recipe[],
  recipes: readonly Recipe[],
  [node]: readonly NodeBuild[],
): string | undefined {
  if (preferred === undefined || node === undefined) return undefined;

  const builds = simulateRecipe(preferred, recipes, new Trace(node.trace.texts, node.trace.node));
  return builds.find((build) => build.unsimulatedRecipe)?.unsimulatedRecipe ?? titleOf(preferred);
}

/** Matches code in any language that builds or applies configs, including Terraform's Talos provider. */
const configBuildingCode = /apply-config|talosctl.{0,300}gen.{0,20}config|talos_machine_configuration/;

/** Asks the user to check guessed layers, against the recipe or file that seems to build the configs, if any. */
function questionAboutGuess(recipe: string | undefined, texts: Texts): string {
  const builder = recipe ?? [...texts].find(([, text]) => configBuildingCode.test(text))?.[0];
  if (builder) return `Cannot interpret ${builder}. Check that base, patches and values match it.`;
  return "Each node's files were guessed from their names. Check base and patches.";
}

/** Guesses a node's layers from file names: a base, a file for its role, then its own file. Empty for other files. */
function guessNode(trace: Trace): readonly NodeBuild[] {
  const { node, texts } = trace;
  const folder = nodeFilePath.exec(node.file)?.[1];
  const isNamedAfterFolder = node.name === posix.basename(posix.dirname(node.file)); // such as workers/workers.yaml
  if (folder === undefined || isNamedAfterFolder) return [];

  const assumedRole = node.role ?? "controlplane";
  const clusterFiles = yamlFilesIn(folder, texts);
  const base = guessBase(clusterFiles, assumedRole);
  const roleFile = guessRoleFile(clusterFiles, node, texts);

  // One file, such as worker.yaml, can be both.
  const sharedFiles = [...new Set([base, roleFile])].filter((file) => file !== undefined);
  if (!sharedFiles.some((file) => isTalosConfig(texts.get(file)))) return [];
  return [{ ...node, trace, assumedRole, layers: [...sharedFiles, node.file].map((file) => ({ file })) }];
}

/** Picks the base by its name. Among equal names the last file wins, such as cluster.yaml.j2 over cluster.yaml. */
function guessBase(clusterFiles: readonly string[], role: Role): string | undefined {
  const preferredNames = [`${role}config`, "machineconfig", "cluster", role];
  return preferredNames.flatMap((name) => clusterFiles.findLast((file) => stemOf(file) === name) ?? []).at(0);
}

/** Picks the file that is named after the node's role. talos/workers/workers.yaml wins over talos/worker.yaml. */
function guessRoleFile(clusterFiles: readonly string[], node: NodeFile, texts: Texts): string | undefined {
  const { role } = node;
  if (role === undefined) return undefined;

  const siblings = yamlFilesIn(posix.dirname(node.file), texts);
  const namedAfterFolder = siblings.filter((file) => file.includes(`${stemOf(file)}/`));
  const isNamedAfterRole = (file: string) => stemOf(file).replace(roleWords[role], "") === "";
  return [...clusterFiles, ...namedAfterFolder].findLast(isNamedAfterRole);
}

function yamlFilesIn(folder: string, texts: Texts): readonly string[] {
  const dirname = posix.join(folder, "."); // `talos/` becomes `talos`, and "" becomes `.`
  return [...texts.keys()].filter((file) => posix.dirname(file) === dirname && yamlEnding.test(file));
}
