/**
 * Proposes settings that reproduce each node's layers: the base and patches that the repository's recipe (a task or
 * script) merges for the node. Whatever the settings can't express becomes a question in `config.todo`.
 *
 * For example, if m01 is built from base.yaml and nodes/m01.yaml, and w01 from base.yaml, worker.yaml and
 * nodes/w01.yaml, the proposal has the base `base.yaml` and the patches `{role}.yaml?` and `nodes/{node}.yaml`.
 */

import { posix } from "node:path";
import { clusterFolder } from "../../recipes/recipe.ts";
import type { Layer, Texts } from "../../recipes/trace.ts";
import { findInputs, type TemplateSettings } from "../../templates/jinja/index.ts";
import { stemOf, yamlEnding } from "../file-names.ts";
import type { Survey } from "../layout.ts";
import type { Proposal } from "../proposal.ts";
import { proposeSecrets } from "../propose-secrets.ts";
import { findTalconfigs } from "../talhelper/find-talconfigs.ts";
import { findTopfFiles } from "../topf/propose-topf.ts";
import { type ClusterBuild, filesOf, findBuilds, folderOf, isLayer, type NodeBuild } from "./find-builds.ts";
import { proposePaths, toPattern } from "./propose-paths.ts";
import { proposeValues } from "./propose-values.ts";
import { isReproducibleOption, templateSettingsOf } from "./read-template-options.ts";
import { roleWords } from "./role-paths.ts";

/** Proposes a cluster for each folder with a base and per-node files, unless topf or talhelper owns the files. */
export function proposeBaseAndPatches({ texts, context, inTime }: Survey): readonly Proposal[] {
  const toolFiles = [...findTopfFiles(texts), ...findTalconfigs(texts)];
  const isOwnedByTool = (build: ClusterBuild) => toolFiles.some((file) => belongsToTool(build, file, texts));

  const builds = inTime(() => findBuilds(texts)).filter((build) => !isOwnedByTool(build));
  return builds.map((build) => inTime(() => proposeClusterSettings(build, builds, texts, context.templates)));
}

/** Checks whether a guessed cluster's files are really the patches or output of a talconfig or topf file. */
function belongsToTool({ nodes, recipe }: ClusterBuild, toolFile: string, texts: Texts): boolean {
  if (recipe !== undefined) return false;

  return nodes.some(({ file }) => {
    const path = posix.relative(posix.dirname(toolFile), file);
    const isInToolFolder = !path.startsWith("../");
    const isJinja = path.endsWith(".j2"); // neither tool renders Jinja
    return (isInToolFolder && !isJinja) || texts.get(toolFile)?.includes(path);
  });
}

/** Captures the name in `clusterName: main`, also with quotes or a YAML anchor. */
const clusterNameLine = /^[ \t]*clusterName: *(?:&\w+ )?["']?([\w.-]+)["']?\s*$/m;

/** Proposes the settings for one cluster. `allBuilds` keeps the files of other clusters from being reported. */
function proposeClusterSettings(
  build: ClusterBuild,
  allBuilds: readonly ClusterBuild[],
  texts: Texts,
  templates: TemplateSettings,
): Proposal {
  const folder = build.nodes.map(folderOf)[0] ?? "";
  const files = listClusterFiles(folder, allBuilds, texts);

  const nodes = build.nodes.map((node) => ({ ...node, schematic: findSchematic(node, files) }));
  const { questions: pathQuestions, misbuilt, ...paths } = proposePaths(nodes, texts);
  const values = proposeValues(nodes, { isGuess: !build.recipe, defined: Object.keys(templates.definitions) });
  const schematic = sharedSchematic(nodes);

  const { usedFiles, unknownInputs } = findUsedFiles(nodes, texts);
  const usedText = [...usedFiles.map((file) => texts.get(file)), JSON.stringify(values.config)].join("\n");

  const expectedFiles = [...usedFiles, ...listOtherExpectedFiles(build, allBuilds, paths)];
  const unused = files.filter((file) => !expectedFiles.includes(file) && !usedText.includes(`files['${file}']`));
  const { unusedLayers = [], unusedOthers = [] } = Object.groupBy(unused, (file) =>
    isLayer(file, texts.get(file)) ? "unusedLayers" : "unusedOthers",
  );

  const { doubts, optionQuestions } = checkRecipe(build, texts, templates);
  const fileQuestions = [
    ...checkNodeFolders(nodes),
    ...unknownInputs.map(
      ({ file }) => `Cannot tell which values ${file} uses. Check that the settings have all of them.`,
    ),
    ...unusedLayers.map((file) => `No node uses ${file}. If it is a patch, add it to patches.`),
  ];
  const todo = [...doubts, ...pathQuestions, ...optionQuestions, ...values.questions, ...fileQuestions];

  const options = nodes.flatMap(({ layers }) => layers.flatMap(({ template }) => template?.options ?? []));
  const nameInConfig = clusterNameLine.exec(usedText)?.[1];
  const clusterName = allBuilds.length > 1 ? (nodes[0]?.trace.cluster ?? clusterFolder(folder)) : nameInConfig;

  return {
    name: clusterName ?? "main",
    folder,
    remarks: listRemarks(build, folder, unusedOthers),
    config: { ...paths, schematic, ...values.config, todo: [...new Set(todo)] },
    nodes: nodes.map(({ name, role, address, schematic: nodeSchematic }) => {
      // A path with `{node}` or `{role}` is only shared if it fits every node.
      const usesShared = schematic?.includes("{") || nodeSchematic?.file === schematic;
      const variables = values.byNode.get(name) ?? {};
      return { name, role, address, variables, schematic: usesShared ? undefined : nodeSchematic?.file };
    }),
    secrets: proposeSecrets(usedText),
    offline: {
      config: { ...values.assumed, todo: [...new Set([...doubts, ...fileQuestions])] },
      doubts,
      isGuess: !build.recipe,
      unset: values.unset,
      misbuilt,
      templateSettings: templateSettingsOf([...new Set(options)], texts),
    },
  };
}

type NodeWithSchematic = NodeBuild & { readonly schematic: Layer | undefined };

/** Lists the nodes' layers and schematics with the files that they include, and the inputs that can't be identified. */
function findUsedFiles(nodes: readonly NodeWithSchematic[], texts: Texts) {
  const sources = new Set(nodes.flatMap((node) => node.layers.concat(node.schematic ?? []).map(({ file }) => file)));
  const inputs = [...sources].flatMap((file) => findInputs(file, texts));
  const includedFiles = inputs.filter(({ kind }) => kind === "include").map(({ name }) => name);
  return { usedFiles: [...sources, ...includedFiles], unknownInputs: inputs.filter(({ kind }) => kind === "unknown") };
}

/** Lists the YAML files below a cluster's folder, except those in the folder of a nested cluster. */
function listClusterFiles(folder: string, allBuilds: readonly ClusterBuild[], texts: Texts): readonly string[] {
  const deeperFolders = allBuilds
    .flatMap(({ nodes }) => nodes.map(folderOf))
    .filter((other) => other.length > folder.length);
  return [...texts.keys()].filter(
    (file) =>
      yamlEnding.test(file) && file.startsWith(folder) && !deeperFolders.some((other) => file.startsWith(other)),
  );
}

/** Lists more files that don't count as unused: data files, the files for future workers, and any cluster's layers. */
function listOtherExpectedFiles(
  { nodes }: ClusterBuild,
  allBuilds: readonly ClusterBuild[],
  { base, patches, roleNames }: Pick<ReturnType<typeof proposePaths>, "base" | "patches" | "roleNames">,
): readonly string[] {
  const dataFiles = nodes.flatMap(({ layers }) => layers.flatMap(({ template }) => template?.dataFiles ?? []));
  const workerFiles = [base, ...patches].map((path) =>
    path.replaceAll("{role}", roleNames["worker"] ?? "worker").replace("?", ""),
  );
  return [...dataFiles, ...workerFiles, ...allBuilds.flatMap((other) => other.nodes.flatMap(filesOf))];
}

/**
 * Lists the questions about a recipe. `doubts` can make even an offline diff wrong. `optionQuestions` can't, because
 * an offline diff reproduces those minijinja-cli options.
 */
function checkRecipe({ recipe, nodes, questions }: ClusterBuild, texts: Texts, templates: TemplateSettings) {
  const stepQuestions = recipe ? nodes.flatMap(checkSteps) : [];
  const { reproduced = [], unsupported = [] } = Object.groupBy(checkOptions(nodes, templates), ({ option }) =>
    isReproducibleOption(option, texts) ? "reproduced" : "unsupported",
  );
  return {
    doubts: [...new Set([...questions, ...stepQuestions, ...unsupported.map(({ question }) => question)])],
    optionQuestions: reproduced.map(({ question }) => question),
  };
}

function checkNodeFolders(nodes: readonly NodeBuild[]): readonly string[] {
  const patterns = new Set(nodes.map((node) => toPattern(node.file, node).replace(yamlEnding, "")));
  return patterns.size > 1 ? ["The nodes are in different folders. Check that they form one cluster."] : [];
}

function listRemarks({ recipe }: ClusterBuild, folder: string, unusedFiles: readonly string[]): readonly string[] {
  const origin = recipe
    ? `Follows the recipe ${recipe}.`
    : `Guessed from the file names in ${folder || "the repository root"}.`;
  // For a cluster in the repository root, the unused files would include all unrelated YAML.
  const relevantFiles = unusedFiles.filter((file) => folder !== "" || file.includes("schematic"));
  return [origin, ...relevantFiles.map((file) => `Not used: ${file}`)];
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

  // Both m01.schematic.yaml and m01/schematic.yaml have the owner `m01`.
  const owner = (file: string) => stemOf(file).replace(/[._-]?schematic[._-]?/, "") || stemOf(posix.dirname(file));
  const schematics = files.filter((file) => file.includes("schematic"));
  const file =
    schematics.find((path) => owner(path) === name) ??
    schematics.find((path) => role && owner(path).replace(roleWords[role], "") === "") ??
    schematics.find((path) => /^(nodes\/)?schematic\.(ya?ml|j2)/.test(path.slice(folderOf(node).length)));
  // Assume that the schematic is rendered with the same values as the base.
  return file === undefined ? undefined : { ...layers[0], file };
}

/**
 * Chooses `config.schematic`: the pattern that fits all nodes, or else a fixed `schematic.yaml` that some nodes
 * override. Returns undefined if there is neither, or if a node has no schematic.
 */
function sharedSchematic(nodes: readonly NodeWithSchematic[]): string | undefined {
  const patterns = nodes.map((node) => node.schematic && toPattern(node.schematic.file, node));
  if (patterns.includes(undefined)) return undefined;
  if (new Set(patterns).size === 1) return patterns[0];
  return patterns.find((pattern) => /^[^{]*\bschematic\.(ya?ml|j2)/.test(pattern ?? ""));
}

/** Finds the options of minijinja-cli that differ from the repository's template settings. */
function checkOptions(nodes: readonly NodeBuild[], templates: TemplateSettings) {
  const { autoescape, trimBlocks, lstripBlocks } = templates;
  const matchingOptions = [
    "config-file=.minijinja.toml",
    `autoescape=${autoescape}`,
    trimBlocks && "trim-blocks",
    lstripBlocks && "lstrip-blocks",
    "py-compat", // only adds methods, which rendering refuses by name
  ];

  return nodes.flatMap(({ layers, trace }) =>
    layers
      .flatMap(({ template }) => template?.options ?? [])
      .filter((option) => !matchingOptions.includes(option))
      .map((option) => ({
        option,
        question: `The recipe renders with --${trace.describe(option)}. Set the same in .minijinja.toml at the repository root.`,
      })),
  );
}

/** Returns a question for each step of the recipe that talos-chatops can't reproduce. */
function checkSteps({ name, unsimulatedSteps, unsimulatedRecipe, layers, trace }: NodeBuild): readonly string[] {
  const jinjaTagStart = /\{[{%#](?! *op:)/; // but not 1Password's `{{ op://… }}`
  const unrendered = layers.filter(
    ({ file, template }) => !template && jinjaTagStart.test(trace.texts.get(file) ?? ""),
  );
  // Without the parts that differ between nodes, all nodes give the same question, which is then listed once.
  const step = unsimulatedSteps?.replaceAll(name, "<node>").replace(/\/tmp\/\d+\b/g, "<temporary file>");
  const recipe = unsimulatedRecipe ?? "your recipe";

  return [
    // note-gaps.ts relies on "part of the recipe: " to hide the arguments, which can contain secrets.
    ...(step
      ? [
          `Cannot interpret this part of the recipe: ${step}. Check that the settings produce the same config as ${recipe}.`,
        ]
      : []),
    ...unrendered.map(
      ({ file }) => `The recipe doesn't render ${file}, but talos-chatops does. Put literal braces in a raw block.`,
    ),
  ];
}
