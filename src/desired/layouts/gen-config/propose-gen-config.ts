/** The repository's files in, settings for its clusters that `talosctl gen config` builds out. */

import { posix } from "node:path";
import { placeholder } from "../../../talos/tree/placeholder.ts";
import { roleDomain } from "../../cluster/node-group.ts";
import { namePattern } from "../../cluster/settings-schema.ts";
import { isRecipeFile } from "../../recipes/read-recipes.ts";
import { clusterFolder, type Recipe } from "../../recipes/recipe.ts";
import type { Texts } from "../../recipes/trace.ts";
import type { Survey } from "../layout.ts";
import type { Proposal, ProposedNode } from "../proposal.ts";
import { proposeSecrets } from "../propose-secrets.ts";
import { type GeneratedNode, hostnameEdit, nameOf } from "./build-nodes.ts";
import { findGenConfigs, type GeneratedCluster } from "./find-gen-configs.ts";
import { clusterFolderOf, isPatch, onlyValue } from "./find-node-patches.ts";
import { listQuestions } from "./list-questions.ts";

const deleteHostname = { inline: "{apiVersion: v1alpha1, kind: HostnameConfig, $patch: delete}" };

/** Proposes a cluster for each folder whose patches go to `talosctl gen config`, unless another layout has that folder. */
export function proposeGenConfig({ texts, found, inTime }: Survey): readonly Proposal[] {
  const patches = [...texts].flatMap(([file, text]) => (isPatch(file, text) ? file : []));
  const isFree = (folder: string) => found.every((other) => other.offline?.isGuess || !folder.startsWith(other.folder));
  const folders = [...new Set(patches.map(clusterFolderOf))].filter(isFree);
  if (folders.length === 0) return [];

  return inTime(() => findGenConfigs(texts, folders).map((cluster) => proposeCluster(cluster, texts)));
}

function proposeCluster(cluster: GeneratedCluster, texts: Texts): Proposal {
  const { folder } = cluster;
  const files = [...new Set(cluster.nodes.flatMap(({ patches }) => patches.flatMap(({ file }) => file || [])))];
  const recipes = [...new Set(cluster.nodes.flatMap((node) => node.recipes))];

  const nearby = [...texts].flatMap(([file, text]) => (file.startsWith(folder) && isRecipeFile(file) ? text : []));
  const editsHostname = [...recipes.map(({ text }) => text), ...nearby].some((text) => hostnameEdit.test(text));
  const nodes = cluster.nodes.map((node) => proposeNode(node, editsHostname && !deletesHostname(node, texts)));
  const shared = onlyValue(nodes.map(({ patches }) => JSON.stringify(patches))) ? nodes[0]?.patches : undefined;

  const text = files.map((file) => texts.get(file)).join("\n");
  const inlines = nodes.flatMap(({ patches }) =>
    patches.flatMap((patch) => (typeof patch === "string" ? [] : patch.inline)),
  );
  const images = cluster.nodes.flatMap(({ options }) => options["installImage"] ?? []);
  const forms = guessForms([text, ...inlines, ...images].join("\n"));
  const generate = proposeOptions(cluster, texts, forms[0]);
  const guessedForms = cluster.nodes.some(({ options }) => options["talosVersion"]) ? undefined : forms;
  const { todo, doubts } = listQuestions(cluster, generate, texts);

  return {
    name: namePattern.exec(generate.clusterName)?.[0] ?? clusterFolder(folder) ?? "main",
    folder,
    remarks: [describeOrigin(recipes)],
    config: { generate, patches: shared, plainPatches: /\{[{%#](?! *op:)/.test(text), todo },
    nodes: nodes.map((node) => ({ ...node, patches: shared ? undefined : node.patches })),
    secrets: proposeSecrets(`${text}\n${texts.get(generate.secretsBundle)}`),
    offline: { config: { todo: [] }, doubts, isGuess: doubts.length > 0, recipeFile: recipes[0]?.file, guessedForms },
  };
}

function describeOrigin(recipes: readonly Recipe[]): string {
  const titles = recipes.map(({ tool, name, file }) => (tool === "script" ? file : `${name} in ${file}`));
  return `Follows ${titles.join(", ")}.`;
}

function deletesHostname({ patches }: GeneratedNode, texts: Texts): boolean {
  return patches.some(({ file }) => /HostnameConfig\s+\$patch: *delete/.test(texts.get(file) ?? ""));
}

function proposeNode(node: GeneratedNode, withoutHostname: boolean) {
  const { name, role, patches: layers } = node;
  const own = new RegExp(`(?<![a-z\\d])${name?.replaceAll(".", "\\.")}(?![a-z\\d])(?=[^/]*(/[^/]+)?$)`, "i");
  const patches: NonNullable<ProposedNode["patches"]> = [
    ...(withoutHostname ? [deleteHostname] : []),
    ...layers.map(({ file, inline }) => {
      if (inline !== undefined) return { inline };
      return name !== undefined && own.exec(file)?.[0] === name ? file.replace(own, "{node}") : file;
    }),
  ];

  return { name: nameOf(node), role, address: name === undefined ? `${role}${roleDomain}` : undefined, patches };
}

/** Proposes `config.generate`. What the recipes don't say becomes a placeholder, which only an offline diff accepts. */
function proposeOptions({ folder, nodes }: GeneratedCluster, texts: Texts, form: string) {
  const option = (name: string, fallback = placeholder(name)) => {
    const byNode = nodes.map((node) => [nameOf(node), node.options[name] ?? fallback] as const);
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
