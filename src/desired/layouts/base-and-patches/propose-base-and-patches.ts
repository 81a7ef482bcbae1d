/** Proposes settings that reproduce each node's layers. Whatever they can't express becomes a `config.todo` entry. */

import { posix } from "node:path";
import { layerPath } from "../../cluster/node-sources.ts";
import { usableName } from "../../cluster/settings-schema.ts";
import { clusterFolder } from "../../recipes/recipe.ts";
import type { Layer, Texts } from "../../recipes/trace.ts";
import { findInputs, type TemplateSettings } from "../../templates/jinja/index.ts";
import { stemOf, yamlEnding } from "../file-names.ts";
import type { Survey } from "../layout.ts";
import type { Proposal } from "../proposal.ts";
import { proposeSecrets } from "../propose-secrets.ts";
import { findTalconfigs } from "../talhelper/find-talconfigs.ts";
import { findTopfFiles } from "../topf/propose-topf.ts";
import { type ClusterBuild, filesOf, findBuilds, folderOf, isLayer, type NodeBuild, roleWords } from "./find-builds.ts";
import { proposeValues } from "./propose-values.ts";
import { isFollowedOption, templateSettingsOf } from "./read-template-options.ts";

/** Proposes a cluster for each folder with a base and per-node files, unless topf or talhelper owns the files. */
export function proposeBaseAndPatches({ texts, context, inTime }: Survey): readonly Proposal[] {
  const toolFiles = [...findTopfFiles(texts), ...findTalconfigs(texts)];
  const isTaken = (build: ClusterBuild) => toolFiles.some((file) => belongsToTool(build, file, texts));

  const builds = inTime(() => findBuilds(texts)).filter((build) => !isTaken(build));
  return builds.map((build) => inTime(() => proposeCluster(build, builds, texts, context.templates)));
}

/** Checks whether a guessed cluster's files are really the patches or output of a talconfig or topf file. */
function belongsToTool({ nodes, recipe }: ClusterBuild, toolFile: string, texts: Texts): boolean {
  if (recipe !== undefined) return false;

  return nodes.some(({ file }) => {
    const path = posix.relative(posix.dirname(toolFile), file);
    const isNear = !path.startsWith("../") && !path.endsWith(".j2");
    return isNear || texts.get(toolFile)?.includes(path);
  });
}

/** Proposes the settings for one cluster. `all` has every cluster, so that files of the others aren't reported. */
function proposeCluster(
  layout: ClusterBuild,
  all: readonly ClusterBuild[],
  texts: Texts,
  templates: TemplateSettings,
): Proposal {
  const folder = layout.nodes.map(folderOf)[0] ?? "";
  const inner = all.flatMap(({ nodes }) => nodes.map(folderOf)).filter((other) => other.length > folder.length);
  const files = [...texts.keys()].filter(
    (file) => yamlEnding.test(file) && file.startsWith(folder) && !inner.some((other) => file.startsWith(other)),
  );

  const nodes = layout.nodes.map((node) => ({ ...node, schematic: findSchematic(node, files) }));
  const { questions, misbuilt, ...paths } = proposePaths(nodes, texts);
  const values = proposeValues(nodes, { isGuess: !layout.recipe, defined: Object.keys(templates.definitions) });
  const schematic = sharedSchematic(nodes);

  const sources = new Set(nodes.flatMap((node) => node.layers.concat(node.schematic ?? []).map(({ file }) => file)));
  const inputs = [...sources].flatMap((file) => findInputs(file, texts));
  const { include = [], unknown = [] } = Object.groupBy(inputs, ({ kind }) => kind);
  const used = [...sources, ...include.map(({ name }) => name)];
  const text = [...used.map((file) => texts.get(file)), JSON.stringify(values.config)].join("\n");

  const dataFiles = nodes.flatMap(({ layers }) => layers.flatMap(({ template }) => template?.dataFiles ?? []));
  const forWorkers = [paths.base, ...paths.patches].map((path) =>
    path.replaceAll("{role}", paths.roleNames["worker"] ?? "worker").replace("?", ""),
  );
  const placed = [...used, ...dataFiles, ...forWorkers, ...all.flatMap((other) => other.nodes.flatMap(filesOf))];
  const unused = files.filter((file) => !placed.includes(file) && !text.includes(`files['${file}']`));
  const { configs = [], others = [] } = Object.groupBy(unused, (file) =>
    isLayer(file, texts.get(file)) ? "configs" : "others",
  );

  const nodePatterns = new Set(nodes.map((node) => toPattern(node.file, node).replace(yamlEnding, "")));
  const steps = layout.recipe ? nodes.flatMap(checkSteps) : [];
  const options = [
    ...new Set(nodes.flatMap(({ layers }) => layers.flatMap(({ template }) => template?.options ?? []))),
  ];
  const { followed = [], unfollowed = [] } = Object.groupBy(checkOptions(nodes, templates), ({ option }) =>
    isFollowedOption(option, texts) ? "followed" : "unfollowed",
  );

  const doubts = [...new Set([...layout.questions, ...steps, ...unfollowed.map(({ question }) => question)])];
  const leftovers = [
    ...(nodePatterns.size > 1 ? ["The nodes are in different folders. Check that they form one cluster."] : []),
    ...unknown.map(({ file }) => `Cannot tell which values ${file} uses. Check that the settings have all of them.`),
    ...configs.map((file) => `No node uses ${file}. If it is a patch, add it to patches.`),
  ];

  const todo = [
    ...doubts,
    ...questions,
    ...followed.map(({ question }) => question),
    ...values.questions,
    ...leftovers,
  ];

  const name = /^[ \t]*clusterName: *(?:&\w+ )?["']?([\w.-]+)["']?\s*$/m.exec(text)?.[1];
  const origin = layout.recipe
    ? `Follows the recipe ${layout.recipe}.`
    : `Guessed from the file names in ${folder || "the repository root"}.`;

  return {
    name: (all.length > 1 ? (nodes[0]?.trace.cluster ?? clusterFolder(folder)) : name) ?? "main",
    folder,
    remarks: [
      origin,
      ...others.filter((file) => folder !== "" || file.includes("schematic")).map((file) => `Not used: ${file}`),
    ],
    config: { ...paths, schematic, ...values.config, todo: [...new Set(todo)] },
    nodes: nodes.map(({ name, role, address, schematic: nodeSchematic }) => {
      const usesShared = schematic?.includes("{") || nodeSchematic?.file === schematic;
      const variables = values.byNode.get(name) ?? {};
      return { name, role, address, variables, schematic: usesShared ? undefined : nodeSchematic?.file };
    }),
    secrets: proposeSecrets(text),
    offline: {
      config: { ...values.assumed, todo: [...new Set([...doubts, ...leftovers])] },
      doubts,
      isGuess: !layout.recipe,
      unset: values.unset,
      misbuilt,
      templateSettings: templateSettingsOf(options, texts),
    },
  };
}

/**
 * Finds a node's schematic. Prefers the schematic whose ID the recipe passes to the templates, then a schematic named
 * after the node or its role, then the folder's `schematic.yaml`.
 */
function findSchematic(node: NodeBuild, files: readonly string[]): Layer | undefined {
  const { trace, layers, name, role } = node;
  const values = layers.flatMap(({ template }) =>
    template ? [...template.definitions.values(), ...template.variables.values()] : [],
  );
  const passed = trace.marks(values.join()).find((mark) => mark.kind === "schematic");
  if (passed !== undefined) return passed.layer;

  const owner = (file: string) => stemOf(file).replace(/[._-]?schematic[._-]?/, "") || stemOf(posix.dirname(file));
  const schematics = files.filter((file) => file.includes("schematic"));
  const file =
    schematics.find((path) => owner(path) === name) ??
    schematics.find((path) => role && owner(path).replace(roleWords[role], "") === "") ??
    schematics.find((path) => /^(nodes\/)?schematic\.(ya?ml|j2)/.test(path.slice(folderOf(node).length)));
  return file === undefined ? undefined : { ...layers[0], file };
}

/** Returns the schematic path for the whole cluster, or undefined if the nodes need individual settings. */
function sharedSchematic(nodes: readonly (NodeBuild & { schematic: Layer | undefined })[]): string | undefined {
  const patterns = nodes.map((node) => node.schematic && toPattern(node.schematic.file, node));
  if (patterns.includes(undefined)) return undefined;
  if (new Set(patterns).size === 1) return patterns[0];
  return patterns.find((pattern) => /^[^{]*\bschematic\.(ya?ml|j2)/.test(pattern ?? ""));
}

/** Replaces the node's name and role in a path by `{node}` and `{role}`. */
function toPattern(file: string, { name, assumedRole, role = assumedRole, file: nodeFile }: NodeBuild): string {
  const last = new RegExp(`^(.*)(?<![a-z\\d])${name.replaceAll(".", "\\.")}(?![a-z\\d])`, "i");
  const isCoincidence = file !== nodeFile && nodeFile.split(name).length > 2;
  const pattern = isCoincidence ? file : file.replace(last, "$1{node}");
  return role === undefined ? pattern : pattern.replace(roleWords[role], "{role}");
}

/** Derives `base`, `patches` and `roleNames` from the layers. `misbuilt` lists the nodes that these don't reproduce. */
function proposePaths(nodes: readonly NodeBuild[], texts: Texts) {
  const seen = [...nodes.flatMap(filesOf), ...nodes.flatMap(({ trace }) => trace.probed)];
  const words = nodes.reduce((text, { name }) => text.replaceAll(`/${name}.`, "/"), seen.join(" "));
  const roleNames = {
    controlplane: words.match(roleWords.controlplane)?.[0] ?? "controlplane",
    worker: words.match(roleWords.worker)?.[0] ?? "worker",
  };

  const lists = nodes.map((node) => node.layers.map(({ file }) => toPattern(file, node)));
  const byBase = [...Map.groupBy(lists, ([first]) => first).values()];
  const commonestFirst = byBase.toSorted((a, b) => b.length - a.length).flat();
  const [base = "", ...rest] = commonestFirst.reduce(mergeInOrder);
  const patches = rest.map((path) => (lists.every((list) => list.includes(path)) ? path : `${path}?`));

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

/** Inserts each new patch of `list` after the path that precedes it there. The base stays first. */
function mergeInOrder(merged: string[], list: string[]): string[] {
  const result = [...merged];
  for (const [index, path] of list.entries()) {
    if (index === 0 || result.includes(path)) continue;

    const previousIndex = Math.max(0, result.indexOf(list[index - 1] ?? ""));
    result.splice(previousIndex + 1, 0, path);
  }
  return result;
}

/** Finds the options of minijinja-cli that differ from the repository's template settings. */
function checkOptions(nodes: readonly NodeBuild[], templates: TemplateSettings) {
  const { autoescape, trimBlocks, lstripBlocks } = templates;
  const same = [
    "config-file=.minijinja.toml",
    `autoescape=${autoescape}`,
    trimBlocks && "trim-blocks",
    lstripBlocks && "lstrip-blocks",
    "py-compat", // only adds methods, which rendering refuses by name
  ];

  return nodes.flatMap(({ layers, trace }) =>
    layers
      .flatMap(({ template }) => template?.options ?? [])
      .filter((option) => !same.includes(option))
      .map((option) => ({
        option,
        question: `The recipe renders with --${trace.describe(option)}. Set the same in .minijinja.toml at the repository root.`,
      })),
  );
}

/** Returns a question for each step of the recipe that talos-chatops can't reproduce. */
function checkSteps({ name, unclear, layers, trace }: NodeBuild): readonly string[] {
  const unrendered = layers.filter(
    ({ file, template }) => !template && /\{[{%#](?! *op:)/.test(trace.texts.get(file) ?? ""),
  );
  const step = unclear?.replaceAll(name, "<node>").replace(/\/tmp\/\d+\b/g, "<temporary file>");
  return [
    ...(step
      ? [`Cannot interpret this part of the recipe: ${step}. Check that the settings produce the same config.`]
      : []),
    ...unrendered.map(
      ({ file }) => `The recipe doesn't render ${file}, but talos-chatops does. Put literal braces in a raw block.`,
    ),
  ];
}
