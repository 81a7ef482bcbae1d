/**
 * The repository's files in, the clusters that `talosctl gen config` builds out, with each node's patches in order.
 *
 * A patch on the wrong node is worse than a missing one. So whatever has no evidence for its place is left out.
 */
import type { Role } from "../../../cluster/cluster.ts";
import type { Build } from "../../../recipes/follow-talosctl.ts";
import { isRecipeFile } from "../../../recipes/read-recipes.ts";
import type { Texts } from "../../../recipes/trace.ts";
import { stemOf } from "../find-layouts.ts";
import { agreeOn, buildRole, type GeneratedNode, guessNode } from "./build-nodes.ts";
import {
  clusterNamesOf,
  collectEvidence,
  type Evidence,
  hasCommittedBase,
  isFromRecipe,
  mostComplete,
  ownersOf,
  patchFilesOf,
  prefer,
  roleOf,
  roles,
} from "./evidence.ts";
import { listedRole, mentions, type NodePatches, onlyValue } from "./find-node-patches.ts";

export interface GeneratedCluster {
  readonly folder: string;
  readonly nodes: readonly GeneratedNode[];
  /** The nodes that are left out, because nothing tells their role. */
  readonly unplaced: readonly string[];
}

/** Finds the clusters in `folders`. `pages` are Markdown files, whose code blocks count where no recipe says more. */
export function findGenConfigs(texts: Texts, pages: Texts, folders: readonly string[]): readonly GeneratedCluster[] {
  return collectEvidence(texts, pages, folders).flatMap((evidence) => findCluster(evidence) ?? []);
}

function findCluster(evidence: Evidence): GeneratedCluster | undefined {
  const followed = evidence.nodes.map((node) => ({ node, ...followNode(node, evidence) }));
  const examples = followed.flatMap(({ builds }) => mostComplete(builds) ?? []);
  const isCommitted = examples.length === 0 && evidence.builds.some((build) => hasCommittedBase(build, evidence));
  if (isCommitted || clusterNamesOf(evidence.builds).length > 1) return undefined;

  const withPatches = followed.flatMap(({ node, role, builds }) => {
    if (role === undefined) return [];
    const built = agreeOn(builds, role, evidence);
    if (built !== undefined) return { ...built, name: node.name };

    // A recipe that builds other nodes leaves this one out on purpose.
    return examples.some(isFromRecipe) ? [] : guessNode(node, role, examples, evidence);
  });

  const placed = [...withPatches, ...nodesByOutput(evidence)];
  const nodes = [...placed, ...otherRoles(placed, evidence)];
  if (!nodes.some(({ patches }) => patches.some(({ file }) => file))) return undefined;

  const unplaced = followed.flatMap(({ node, role }) => (role === undefined ? node.name : []));
  return { folder: evidence.folder, nodes, unplaced };
}

/** Finds the nodes that have no patch of their own, but a numbered file that a recipe writes: `out/worker-1.yaml`. */
function nodesByOutput(evidence: Evidence): readonly GeneratedNode[] {
  const final = evidence.builds.filter(
    (build) => isFromRecipe(build) && !build.isIntermediate && ownersOf(build, evidence.nodes).length === 0,
  );
  const byName = Map.groupBy(final, ({ output = "" }) => /(?:^|\/)([a-z][\w-]*\d)\.ya?ml$/i.exec(output)?.[1]);

  return [...byName].flatMap(([name, builds]) => {
    const role = commonRole(builds);
    if (name === undefined || role === undefined || evidence.nodes.some((node) => node.name === name)) return [];

    const built = agreeOn(builds, role, evidence);
    return built ? { ...built, name } : [];
  });
}

/** Builds one config for each role that has no node. Workers need a sign that they exist, such as a patch of their own. */
function otherRoles(placed: readonly GeneratedNode[], evidence: Evidence): readonly GeneratedNode[] {
  const missing = roles.filter((role) => !placed.some((node) => node.role === role));
  const built = missing.flatMap((role) => buildRole(role, evidence) ?? []);
  const filesFor = (role: Role) =>
    [...placed, ...built].flatMap((node) => (node.role === role ? node.patches.flatMap(({ file }) => file || []) : []));

  const hasWorkerPatch = filesFor("worker").some((file) => !filesFor("controlplane").includes(file));
  const hasWorkers = hasWorkerPatch || (placed.length + evidence.nodes.length === 0 && namesWorkers(evidence));
  const isUnread = (role: Role) =>
    filesFor(role).length === 0 && evidence.builds.some((build) => roleOf(build) === role && build.unclear.length > 0);
  return built.filter(({ role }) => (role === "controlplane" || hasWorkers) && !isUnread(role));
}

/** `gen config` writes a worker's config unasked, so only a recipe's or a page's own words count. */
function namesWorkers({ builds, pages }: Evidence): boolean {
  const texts = builds.flatMap(({ recipe }) => [recipe.text, pages.get(recipe.file) ?? ""]);
  const usesConfig = (text: string) => /(-f|--file)[ =]\S*worker/.test(text);
  return texts.some((text) => /worker/i.test(text)) || [...pages.values()].some(usesConfig);
}

/** Finds a node's role, and the builds that have its patches and no other node's. */
function followNode(node: NodePatches, evidence: Evidence): { role: Role | undefined; builds: readonly Build[] } {
  const isOwn = (build: Build) => {
    const files = patchFilesOf(build);
    return onlyValue(ownersOf(build, evidence.nodes)) === node && new Set(files).size === files.length;
  };

  const unasked = evidence.builds.filter(isOwn);
  const written = evidence.builds.filter(({ output = "" }) => stemOf(output) === node.name);
  const stated = node.writtenRole ?? commonRole(unasked) ?? commonRole(written) ?? node.namedRole;
  const likely = stated ?? hintedRole(node, evidence);
  const builds = [
    ...unasked,
    ...evidence.follow({ name: node.name, file: node.files[0] ?? "", role: likely }).filter(isOwn),
  ];

  const naming = builds.filter((build) => isFromRecipe(build) && mentions(build.recipe.text, node.name));
  const isAlone = evidence.nodes.length === 1 && unasked.length > 0;
  const hasNoWorkers = builds.length > 0 && commonRole([...evidence.builds, ...builds]) === "controlplane";
  const remaining = isAlone || hasNoWorkers ? "controlplane" : unnamedRole(evidence);
  const role = stated ?? commonRole(naming) ?? likely ?? remaining;

  const fitting = builds.filter((build) => (roleOf(build) ?? role) === role && !hasCommittedBase(build, evidence));
  const isAmong = (others: readonly Build[]) => (build: Build) => others.includes(build);
  const isFinal = ({ isIntermediate }: Build) => !isIntermediate;
  return { role, builds: prefer(fitting, isFromRecipe, isAmong(unasked), isAmong(naming), isFinal) };
}

/** If a full control plane has its role in its names, and no other node does, the others are workers. */
function unnamedRole({ nodes }: Evidence): Role | undefined {
  const named = nodes.flatMap(({ namedRole }) => namedRole ?? []);
  return named.length >= 3 && onlyValue(named) === "controlplane" ? "worker" : undefined;
}

function commonRole(builds: readonly Build[]): Role | undefined {
  return onlyValue(prefer(builds, isFromRecipe).flatMap((build) => roleOf(build) ?? []));
}

/** Reads a role from a list of the nodes, or from a field that only a control plane node can have. */
function hintedRole({ name, files }: NodePatches, { texts, pages }: Evidence): Role | undefined {
  const lists = [...texts].flatMap(([file, text]) => (isRecipeFile(file) || /\.(env|nix|tf)$/.test(file) ? text : []));
  const hasControlPlaneField = files.some((file) =>
    /^ +(vip|etcd):|^kind: *Layer2VIPConfig/m.test(texts.get(file) ?? ""),
  );
  return listedRole(name, [...pages.values(), ...lists]) ?? (hasControlPlaneField ? "controlplane" : undefined);
}
