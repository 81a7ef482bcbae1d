/** The repository's files in, the clusters that its recipes build with `talosctl gen config` out. Nothing is guessed. */
import { isDeepStrictEqual } from "node:util";
import type { Role } from "../../../talos/role.ts";
import type { Texts } from "../../recipes/trace.ts";
import { agreeOn, buildRole, type GeneratedNode } from "./build-nodes.ts";
import {
  type Clues,
  clusterNamesOf,
  collectClues,
  hasCommittedBase,
  ownersOf,
  patchFilesOf,
  prefer,
  roleOf,
  roles,
} from "./clues.ts";
import { type NodePatches, onlyValue } from "./find-node-patches.ts";
import type { Build } from "./follow-talosctl.ts";

export interface GeneratedCluster {
  readonly folder: string;
  readonly nodes: readonly GeneratedNode[];
  /** The nodes that are left out, because no recipe tells which patches they get. */
  readonly unplaced: readonly string[];
}

/** Finds the clusters in `folders`, with each node's patches in order. */
export function findGenConfigs(texts: Texts, folders: readonly string[]): readonly GeneratedCluster[] {
  return collectClues(texts, folders).flatMap((clues) => findCluster(clues) ?? []);
}

function findCluster(clues: Clues): GeneratedCluster | undefined {
  const followed = clues.nodes.flatMap((node) => followNode(node, clues) ?? []);
  const isCommitted = followed.length === 0 && clues.builds.some((build) => hasCommittedBase(build, clues));
  if (isCommitted || clusterNamesOf(clues.builds).length > 1) return undefined;

  const placed = [...followed, ...nodesByOutput(clues)];
  const nodes = [...placed, ...otherRoles(placed, clues)];
  if (!nodes.some(({ patches }) => patches.some(({ file }) => file))) return undefined;

  const unplaced = clues.nodes.map(({ name }) => name).filter((name) => !placed.some((node) => node.name === name));
  return { folder: clues.folder, nodes, unplaced };
}

/** Builds a node from the recipes that pass its patches. If its role is unknown, both roles must get the same ones. */
function followNode(node: NodePatches, clues: Clues): GeneratedNode | undefined {
  const isOwn = (build: Build) => {
    const files = patchFilesOf(build);
    const hasOnlyItsPatches = onlyValue(ownersOf(build, clues.nodes)) === node && new Set(files).size === files.length;
    return hasOnlyItsPatches && !hasCommittedBase(build, clues);
  };
  const ask = (role?: Role) => clues.follow({ name: node.name, file: node.files[0] ?? "", role }).filter(isOwn);

  const unasked = clues.builds.filter(isOwn);
  const build = (role: Role) => {
    const fitting = [...unasked, ...ask(role)].filter((one) => (roleOf(one) ?? role) === role);
    const preferred = prefer(
      fitting,
      (one) => unasked.includes(one),
      ({ isIntermediate }) => !isIntermediate,
    );
    const built = agreeOn(preferred, role, clues);
    return built && { ...built, name: node.name };
  };

  const role = node.role ?? commonRole(unasked);
  if (role !== undefined) return build(role);

  const [first, second] = roles.flatMap((one) => build(one) ?? []);
  if (first === undefined) return undefined;

  // A recipe that takes any node's name doesn't tell the node's role, unless the cluster has no other role.
  if (second === undefined && first.role === "controlplane" && !namesWorkers(clues)) return first;
  const isSame = isDeepStrictEqual([first.patches, first.options], [second?.patches, second?.options]);
  return isSame ? { ...first, role: undefined } : undefined;
}

/** Finds the nodes that have no patch of their own, but a numbered file that a recipe writes: `out/worker-1.yaml`. */
function nodesByOutput(clues: Clues): readonly GeneratedNode[] {
  const final = clues.builds.filter((build) => !build.isIntermediate && ownersOf(build, clues.nodes).length === 0);
  const byName = Map.groupBy(final, ({ output = "" }) => /(?:^|\/)([a-z][\w-]*\d)\.ya?ml$/i.exec(output)?.[1]);

  return [...byName].flatMap(([name, builds]) => {
    const role = commonRole(builds);
    if (name === undefined || role === undefined || clues.nodes.some((node) => node.name === name)) return [];

    const built = agreeOn(builds, role, clues);
    return built ? { ...built, name } : [];
  });
}

/** Builds one config for each role that has no node. Workers need a sign that they exist, such as a patch of their own. */
function otherRoles(placed: readonly GeneratedNode[], clues: Clues): readonly GeneratedNode[] {
  const missing = roles.filter((role) => !placed.some((node) => (node.role ?? role) === role));
  const built = missing.flatMap((role) => buildRole(role, clues) ?? []);
  const filesFor = (role: Role) =>
    [...placed, ...built].flatMap((node) => (node.role === role ? node.patches.flatMap(({ file }) => file || []) : []));

  const hasWorkerPatch = filesFor("worker").some((file) => !filesFor("controlplane").includes(file));
  return built.filter(({ role }) => role === "controlplane" || hasWorkerPatch || namesWorkers(clues));
}

/** `gen config` writes a worker's config unasked, so only a recipe's own words count. */
function namesWorkers({ builds }: Clues): boolean {
  return builds.some(({ recipe }) => /worker/i.test(recipe.text));
}

function commonRole(builds: readonly Build[]): Role | undefined {
  return onlyValue(builds.flatMap((build) => roleOf(build) ?? []));
}
