/** Finds the files that make up each node's config, by simulating the repository's recipes or guessing from names. */

import { posix } from "node:path";
import type { Role } from "../../../talos/role.ts";
import { compareNames } from "../../cluster/node-sources.ts";
import { followRecipe, readRecipes } from "../../recipes/read-recipes.ts";
import { clusterFolder, type Recipe } from "../../recipes/recipe.ts";
import { type Layer, type NodeFile, type Texts, Trace, writtenRole } from "../../recipes/trace.ts";
import { stemOf, yamlEnding } from "../file-names.ts";

/** How one node's config is built. A layer is one of the files that are merged into the config. */
export interface NodeBuild extends NodeFile {
  readonly trace: Trace;
  /** The base, then the patches. */
  readonly layers: readonly Layer[];
  /** The address that the recipe applies the config to. */
  readonly address?: string;
  /** A description of the steps that change the config but couldn't be simulated. */
  readonly unclear?: string;
  /** The role that was used to guess the layers. It defaults to `controlplane` if the node's role is unknown. */
  readonly assumedRole?: Role;
}

export interface ClusterBuild {
  /** The recipe that builds the nodes, such as `apply in justfile`. Undefined if the layers were guessed. */
  readonly recipe?: string;
  readonly nodes: readonly NodeBuild[];
  readonly questions: string[];
}

export const roleWords = {
  controlplane: /\b(control-?plane|controller|master)s?\b|(?<=\bnodes\/)control(?=\/|$)/g,
  worker: /\bworkers?\b/g,
};

/** Guesses from a file's path and text whether it is a base or a patch of a machine config. */
export function isLayer(file: string, text = ""): boolean {
  const isAmongNodes = /(^|\/)(nodes|patches|controlplane|workers?)\/[^/]+$/.test(file) && !/^apiVersion:/m.test(text);
  return yamlEnding.test(file) && !/schematic|talconfig|topf\./.test(file) && (isAmongNodes || isTalosConfig(text));
}

function isTalosConfig(text = ""): boolean {
  return (
    /^(machine|cluster):|^apiVersion: *["']?v1alpha1|path: *["']?\/(machine|cluster)\//m.test(text) &&
    !/^trustdinfo:/m.test(text)
  );
}

/** Finds how each cluster is built. Simulates the recipes first, then guesses from file names for other folders. */
export function findBuilds(texts: Texts): readonly ClusterBuild[] {
  const recipes = readRecipes(texts);
  const candidates = findCandidates(texts);
  const entries = recipes.filter(({ text }) =>
    /apply-config|(machineconfig|mc) patch|talosctl .{0,1000}apply /.test(text),
  );

  const layouts: ClusterBuild[] = [];
  for (const recipe of entries.toSorted((a, b) => rank(a) - rank(b))) {
    const builds = candidates.flatMap((node) =>
      buildsOfNode(node, (candidate) => followNode(recipe, recipes, new Trace(texts, candidate))),
    );
    const hasExclusiveFile = (build: NodeBuild) =>
      builds.every((other) => other.name === build.name || !filesOf(other).includes(build.file));
    for (const nodes of byCluster(builds.filter(hasExclusiveFile))) addLayout(layouts, titleOf(recipe), nodes);
  }

  const placed = layouts.flatMap(({ nodes }) => nodes.map(folderOf));
  const unread =
    entries.map(titleOf)[0] ??
    [...texts].find(([, text]) =>
      /apply-config|talosctl.{0,300}gen.{0,20}config|talos_machine_configuration/.test(text),
    )?.[0];
  const questions = [
    unread
      ? `Cannot interpret ${unread}. Check that base, patches and values match it.`
      : "Each node's files were guessed from their names. Check base and patches.",
  ];

  const guesses = candidates
    .flatMap((node) => guessNode(new Trace(texts, node)))
    .filter((node) => !placed.includes(folderOf(node)));
  return [...layouts, ...byCluster(guesses).map((nodes) => ({ nodes, questions }))];
}

const titleOf = ({ name, file }: Recipe) => `${name} in ${file}`;
/** Lists the files of a node's layers, base first. */
export const filesOf = ({ layers }: NodeBuild) => layers.map(({ file }) => file);
const clusterOf = (node: NodeBuild) => `${folderOf(node)} ${node.trace.cluster ?? clusterFolder(folderOf(node))}`;

/** Finds the folder that contains all of a node's layers, above any role folder. Ends in `/`, or is "" for the root. */
export function folderOf(node: NodeBuild): string {
  const [first = "", ...rest] = filesOf(node);
  let folder = posix.dirname(first);
  const isTooDeep = () => roleInPath(posix.basename(folder)) || rest.some((file) => !file.startsWith(`${folder}/`));
  while (folder !== "." && isTooDeep()) folder = posix.dirname(folder);
  return folder === "." ? "" : `${folder}/`;
}

/** Ranks a recipe by its name. The recipe for everyday changes comes first. */
function rank({ name }: Recipe): number {
  return [/^apply(-node|-config)?$/, /apply/, /render/, /^/].findIndex((pattern) => pattern.test(name));
}

/** Lists the files that may belong to a node. A node is named after its file or its folder. */
function findCandidates(texts: Texts): readonly NodeFile[] {
  const layers = [...texts].filter(([file, text]) => isLayer(file, text));
  const mayHaveWorkers = layers.some((layer) => /worker|type: *["']?\{/i.test(layer.join()));
  const onlyRole = !mayHaveWorkers && layers.some(([, text]) => writtenRole(text)) ? "controlplane" : undefined;

  return layers.flatMap(([file, text]) => {
    if (/\b(controlplane|worker)\/\1\./.test(file)) return [];
    const role = writtenRole(text) ?? roleInPath(posix.dirname(file)) ?? onlyRole;
    const names = [
      stemOf(file),
      ...(/(?<=\bnodes?\/)[^/]+(?=\/)/.exec(file) ?? []).filter((name) => !/^(control(-?plane)?|worker)s?$/.test(name)),
    ];
    return names.filter((name) => /^[a-z\d]([\w.-]*[a-z\d])?$/i.test(name)).map((name) => ({ name, file, role }));
  });
}

function roleInPath(path: string): Role | undefined {
  return (["controlplane", "worker"] as const).find((role) => path.match(roleWords[role]));
}

function followNode(recipe: Recipe, recipes: readonly Recipe[], trace: Trace): readonly NodeBuild[] {
  const output = followRecipe(recipe, recipes, trace);
  const results = trace.applied.length > 0 ? trace.applied : [{ config: output, address: undefined }];
  return results.map(({ config, address }) => ({
    ...trace.node,
    trace,
    layers: trace.layers(config),
    address,
    unclear: trace.describe(config),
  }));
}

/**
 * Simulates a recipe for a candidate node, and returns the builds that use the candidate's file exactly once.
 *
 * If the recipe also uses the file for a made-up node name, the file is a shared layer and doesn't define a node.
 */
function buildsOfNode(node: NodeFile, follow: (node: NodeFile) => readonly NodeBuild[]): readonly NodeBuild[] {
  const uses = (build: NodeBuild) => filesOf(build).filter((file) => file === node.file).length;
  const builds = follow(node).filter((build) => uses(build) === 1 && build.trace.texts.has(filesOf(build)[0] ?? ""));
  if (builds.length === 0) return [];

  const isSharedLayer = follow({ ...node, name: "another-node" }).some(uses);
  return isSharedLayer ? [] : builds;
}

function byCluster(builds: readonly NodeBuild[]): readonly (readonly NodeBuild[])[] {
  const sorted = builds.toSorted((a, b) => compareNames(a.name, b.name) || Number(!a.role) - Number(!b.role));
  return [...Map.groupBy(sorted, clusterOf).values()];
}

/** Adds a cluster to `layouts` if it is new. If a recipe builds a known node from other files, adds a question. */
function addLayout(layouts: ClusterBuild[], recipe: string, builds: readonly NodeBuild[]): void {
  const nodes = builds.filter((build, index) => build.name !== builds[index - 1]?.name);
  const folders = builds.map(clusterOf);

  let layout = layouts.find((known) => known.nodes.some((node) => folders.includes(clusterOf(node))));
  if (layout === undefined) {
    layout = { recipe, nodes, questions: [] };
    layouts.push(layout);
  }

  const other = builds.find(
    (build) =>
      !build.unclear &&
      layout.nodes.some((node) => node.name === build.name && filesOf(node).join() !== filesOf(build).join()),
  );
  if (other)
    layout.questions.push(
      `${recipe} can also build ${other.name} from ${filesOf(other).join(", ")}. Check which files you use.`,
    );
}

/** Guesses a node's layers from file names: a base, a file for its role, then its own file. */
function guessNode(trace: Trace): readonly NodeBuild[] {
  const { node, texts } = trace;
  const folder =
    /^((?:[^/]+\/)*?)(?:nodes?\/(?:control\/)?|(?:nodes\/)?(?:control-?plane|controller|worker)s?\/)[^/]+$/.exec(
      node.file,
    )?.[1];
  if (folder === undefined || node.name === posix.basename(posix.dirname(node.file))) return [];

  const inFolder = (path: string) =>
    [...texts.keys()].filter((file) => posix.dirname(file) === posix.join(path, ".") && yamlEnding.test(file));
  const role = node.role ?? "controlplane";
  const base = [`${role}config`, "machineconfig", "cluster", role].flatMap((name) =>
    inFolder(folder)
      .filter((file) => stemOf(file) === name)
      .reverse(),
  );
  const ofRole = [
    ...inFolder(folder),
    ...inFolder(posix.dirname(node.file)).filter((file) => file.includes(`${stemOf(file)}/`)),
  ].filter((file) => node.role && stemOf(file).replace(roleWords[node.role], "") === "");

  const shared = [...new Set([...base.slice(0, 1), ...ofRole.slice(-1)])];
  if (!shared.some((file) => isTalosConfig(texts.get(file)))) return [];
  return [{ ...node, trace, assumedRole: role, layers: [...shared, node.file].map((file) => ({ file })) }];
}
