/** The repository's files in, settings for its clusters that `talosctl gen config` builds out. */
import { posix } from "node:path";
import { namePattern } from "../../../cluster/settings-schema.ts";
import type { RenderContext } from "../../../config/open-render-context.ts";
import { placeholder } from "../../../config/placeholder.ts";
import { isRecipeFile } from "../../../recipes/read-recipes.ts";
import { clusterFolder, type Recipe } from "../../../recipes/recipe.ts";
import type { Texts } from "../../../recipes/trace.ts";
import { isLikelyFile } from "../../../shared/likely-files.ts";
import { filesOf, folderOf, type Layout } from "../find-layouts.ts";
import type { Proposal, ProposedNode } from "../proposal.ts";
import { proposeSecrets } from "../propose-secrets.ts";
import { readTexts } from "../read-texts.ts";
import { type GeneratedNode, hostnameEdit, roleNodeNames } from "./build-nodes.ts";
import { generates } from "./evidence.ts";
import { findGenConfigs, type GeneratedCluster } from "./find-gen-configs.ts";
import { clusterFolderOf, isPatch, onlyValue } from "./find-node-patches.ts";
import { listQuestions } from "./list-questions.ts";

interface SearchLimits {
  /** The folders of topf and talhelper. */
  readonly toolFolders: readonly string[];
  /** Ends work that takes too long. */
  inTime<Result>(work: () => Result): Result;
}

const maxPages = 20;
const deleteHostname = { inline: "{apiVersion: v1alpha1, kind: HostnameConfig, $patch: delete}" };

/**
 * Proposes a cluster for each folder whose patches go to `talosctl gen config`, unless another layout has that folder.
 *
 * @returns these clusters, and the `layouts` that remain: a guess that took a patch for the base gives way
 */
export async function proposeGenConfigs(
  texts: Texts,
  layouts: readonly Layout[],
  { toolFolders, inTime }: SearchLimits,
  context: RenderContext,
) {
  const isGuess = ({ recipe, nodes }: Layout) =>
    !recipe && nodes.flatMap(filesOf).every((file) => isPatch(file, texts.get(file)));
  const taken = [...toolFolders, ...layouts.flatMap((layout) => (isGuess(layout) ? [] : layout.nodes.map(folderOf)))];

  const patches = [...texts].flatMap(([file, text]) => (isPatch(file, text) ? file : []));
  const folders = [...new Set(patches.map(clusterFolderOf))].filter(
    (folder) => !taken.some((other) => folder.startsWith(other)),
  );
  if (folders.length === 0) return { genConfigs: [], layouts };

  const pages = await readTexts(context, selectPages(await context.files.list("", context), folders));
  // Next to another layout, patches that no command names are more likely to belong to that one.
  const isCertain = ({ nodes }: GeneratedCluster) =>
    taken.length === 0 || nodes.some(({ recipes }) => recipes.length > 0);
  const clusters = inTime(() => findGenConfigs(texts, pages, folders)).filter(isCertain);
  const isReplaced = (layout: Layout) =>
    isGuess(layout) && layout.nodes.some(({ file }) => clusters.some(({ folder }) => folder === clusterFolderOf(file)));

  return {
    genConfigs: inTime(() => clusters.map((cluster) => proposeCluster(cluster, texts))),
    layouts: layouts.filter((layout) => !isReplaced(layout)),
  };
}

/** Selects the Markdown pages that may explain the patches: those next to them, the main README, and pages on Talos. */
function selectPages(paths: readonly string[], folders: readonly string[]): readonly string[] {
  const pages = paths.filter((path) => /\.md$/i.test(path) && isLikelyFile(path) && !/(^|\/)(\.|_?archive)/.test(path));
  const near = pages.filter((path) => folders.includes(path.replace(/[^/]+$/, "")));
  const others = pages.filter((path) => /^readme\.md$|talos|(bootstrap|install|setup)[^/]*$/i.test(path));
  return [...new Set([...near, ...others])].slice(0, maxPages);
}

function proposeCluster(cluster: GeneratedCluster, texts: Texts): Proposal {
  const { folder } = cluster;
  const files = [...new Set(cluster.nodes.flatMap(({ patches }) => patches.flatMap(({ file }) => file || [])))];
  const recipes = [...new Set(cluster.nodes.flatMap((node) => node.recipes))];

  const nearby = [...texts].flatMap(([file, text]) => (file.startsWith(folder) && isRecipeFile(file) ? text : []));
  const editsHostname = [...recipes.map(({ text }) => text), ...nearby].some((text) => hostnameEdit.test(text));
  const nodes = cluster.nodes.map((node) =>
    proposeNode(node, (editsHostname || needsEditedBase(node, texts)) && !deletesHostname(node, texts)),
  );
  const shared = onlyValue(nodes.map(({ patches }) => JSON.stringify(patches))) ? nodes[0]?.patches : undefined;

  const text = files.map((file) => texts.get(file)).join("\n");
  const inlines = nodes.flatMap(({ patches }) =>
    patches.flatMap((patch) => (typeof patch === "string" ? [] : patch.inline)),
  );
  const images = cluster.nodes.flatMap(({ options }) => options["installImage"] ?? []);
  const forms = guessForms([text, ...inlines, ...images].join("\n"));
  const generate = proposeOptions(cluster, texts, forms[0]);
  const guessedForms = cluster.nodes.some(({ options }) => options["talosVersion"]) ? undefined : forms;
  const guessesPatches = cluster.nodes.some(({ guessed }) => guessed.length > 0);
  const unreadPatches = cluster.nodes.flatMap(({ unclear }) =>
    unclear.filter((step) => /^(the|an?) (\w+ )?patch\b/.test(step)),
  );
  const { todo, notes, doubts } = listQuestions(cluster, generate, texts);
  const partlyFollowed = doubts.length > 0 ? recipes.flatMap(({ tool, file }) => (tool === "page" ? [] : file)) : [];

  return {
    name: namePattern.exec(generate.clusterName)?.[0] ?? clusterFolder(folder) ?? "main",
    folder,
    remarks: [describeOrigin(recipes)],
    config: { generate, patches: shared, plainPatches: /\{[{%#](?! *op:)/.test(text), todo },
    nodes: nodes.map((node) => ({ ...node, patches: shared ? undefined : node.patches })),
    secrets: proposeSecrets(`${text}\n${texts.get(generate.secretsBundle)}`),
    offline: {
      config: { todo: notes },
      doubts,
      recipeFile: recipes[0]?.file,
      partlyFollowed,
      guessedForms,
      guessesPatches,
      unreadPatches: [...new Set(unreadPatches)],
    },
  };
}

function describeOrigin(recipes: readonly Recipe[]): string {
  const titles = recipes.map(({ tool, name, file }) =>
    tool === "script" || tool === "page" ? file : `${name} in ${file}`,
  );
  return titles.length > 0 ? `Follows ${titles.join(", ")}.` : "Guessed from the file names.";
}

/** Checks whether a node's host name conflicts with a default of a base that no known command generates. */
function needsEditedBase({ patches, recipes }: GeneratedNode, texts: Texts): boolean {
  const text = patches.map(({ file }) => texts.get(file)).join("\n");
  const conflicts = /^hostname:/m.test(text) && !/^auto: *["']?off/m.test(text);
  return conflicts && !recipes.some((recipe) => generates.test(recipe.text));
}

function deletesHostname({ patches }: GeneratedNode, texts: Texts): boolean {
  return patches.some(({ file }) => /HostnameConfig\s+\$patch: *delete/.test(texts.get(file) ?? ""));
}

function proposeNode({ name, role, patches: layers }: GeneratedNode, withoutHostname: boolean) {
  const own = new RegExp(`(?<![a-z\\d])${name?.replaceAll(".", "\\.")}(?![a-z\\d])(?=[^/]*(/[^/]+)?$)`, "i");
  const patches: NonNullable<ProposedNode["patches"]> = [
    ...(withoutHostname ? [deleteHostname] : []),
    ...layers.map(({ file, inline }) => {
      if (inline !== undefined) return { inline };
      return name !== undefined && own.exec(file)?.[0] === name ? file.replace(own, "{node}") : file;
    }),
  ];

  // The domain .invalid never resolves, so no command can take a role for a machine.
  if (name === undefined) return { name: roleNodeNames[role], role, address: `${role}.invalid`, patches };
  return { name, role, address: undefined, patches };
}

/** Proposes `config.generate`. What the recipes don't say becomes a placeholder, which only an offline diff accepts. */
function proposeOptions({ folder, nodes }: GeneratedCluster, texts: Texts, form: string) {
  const option = (name: string, fallback = placeholder(name)) => {
    const byNode = nodes.map(
      (node) => [node.name ?? roleNodeNames[node.role], node.options[name] ?? fallback] as const,
    );
    const same = onlyValue(byNode.map(([, value]) => value));
    if (same !== undefined) return same;
    return byNode.map(([node, value]) => `{% if node.name == '${node}' %}${value}{% endif %}`).join("");
  };

  const bundles = [...texts].filter(([file, text]) => file.startsWith(folder) && /^trustdinfo:/m.test(text));
  const bundle = nodes[0]?.options["secretsBundle"] ?? onlyValue(bundles.map(([file]) => file));
  const installDisk = option("installDisk", "/dev/sda");
  return {
    secretsBundle: bundle ?? posix.join(folder, "secrets.sops.yaml"),
    clusterName: option("clusterName"),
    endpoint: option("endpoint", `https://${placeholder("endpoint")}:6443`),
    talosVersion: option("talosVersion", form),
    kubernetesVersion: option("kubernetesVersion"),
    installImage: option("installImage"),
    installDisk: installDisk === "/dev/sda" ? undefined : installDisk,
    additionalSans: onlyValue(nodes.map(({ options }) => options["additionalSans"]))?.split(","),
  };
}

/**
 * Lists the forms of the generated config that the patches and the install image fit, the most likely one first.
 *
 * Without --talos-version, it depends on the talosctl that you have installed.
 */
function guessForms(patches: string): readonly [string, ...string[]] {
  if (/^kind: *(Kube(?!Span)\w+|UnattendedInstall)Config/m.test(patches)) return ["v1.14"];
  if (patches.includes("HostnameConfig")) return ["v1.13", "v1.14"];

  const needsOneDocument = /^ {2,}(hostname|stableHostname):|\bop"?: *"?(add|replace|remove)/m.test(patches);
  const installsOldTalos = /^[^#\n]*installer\S*:v1\.(\d|1[01])\./m.test(patches);
  return needsOneDocument || installsOldTalos ? ["v1.11"] : ["v1.13", "v1.11", "v1.14"];
}
