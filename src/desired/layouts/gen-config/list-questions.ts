import { hasPlaceholder } from "../../../talos/tree/placeholder.ts";
import type { Texts } from "../../recipes/trace.ts";
import { hostnameEdit, nameOf } from "./build-nodes.ts";
import type { GeneratedCluster } from "./find-gen-configs.ts";
import { clusterFolderOf, isPatch } from "./find-node-patches.ts";

type Options = { readonly secretsBundle: string };

/**
 * Lists what is uncertain about a cluster.
 *
 * @returns `todo` for the settings, and among those the `doubts` about which node gets which layers
 */
export function listQuestions(cluster: GeneratedCluster, generate: Options, texts: Texts) {
  const { nodes, unplaced } = cluster;
  const unclear = nodes.flatMap((node) => node.unclear).filter((step) => step !== "" && !hostnameEdit.test(step));
  const withoutRole = nodes.flatMap((node) => (node.role === undefined ? nameOf(node) : []));
  const roles = nodes.flatMap((node) => (node.name === undefined ? nameOf(node) : []));

  const doubts = [
    ...ask(
      unclear,
      (steps) => `Cannot follow a part of the recipe: ${steps}. Check that the patches give the same config.`,
    ),
    ...ask(
      withoutRole,
      (names) => `Nothing tells the role of ${names}. Set role to controlplane or worker for each node.`,
    ),
    ...ask(unplaced, (names) => `No recipe tells the role and the patches of ${names}. Add each to nodes.`),
  ];
  const todo = [
    ...ask(roles, (names) => `These are roles, not nodes: ${names}. List your nodes in their place.`),
    ...doubts,
    ...askAboutOptions(cluster, generate, texts),
    ...ask(findUnused(cluster, texts), (files) => `No node uses ${files}. Add each patch that you use to patches.`),
  ];
  return { todo, doubts };
}

function askAboutOptions({ nodes }: GeneratedCluster, generate: Options, texts: Texts): readonly string[] {
  const unknown = Object.entries(generate).flatMap(([name, value]) => (hasPlaceholder(String(value)) ? name : []));
  if (nodes.some(({ options }) => !options["talosVersion"])) unknown.unshift("talosVersion");
  const missing = texts.has(generate.secretsBundle) ? [] : [generate.secretsBundle];

  return [
    ...ask(unknown, () => `Cannot tell the cluster's ${unknown.join(", ")}. Set the values under generate.`),
    ...ask(missing, (file) => `Cannot find the secrets bundle. Encrypt it with SOPS, then save it as ${file}.`),
  ];
}

function findUnused({ folder, nodes }: GeneratedCluster, texts: Texts): readonly string[] {
  const used = nodes.flatMap(({ patches }) => patches.map(({ file }) => file));
  const isUnused = (file: string) => clusterFolderOf(file) === folder && !used.includes(file);
  return [...texts].flatMap(([file, text]) => (isUnused(file) && isPatch(file, text) ? file : []));
}

/** Asks one question about all the items, and names the first three. Without items, there is no question. */
function ask(items: readonly string[], question: (list: string) => string): readonly string[] {
  const distinct = [...new Set(items)];
  const more = distinct.length > 3 ? ` and ${distinct.length - 3} more` : "";
  return distinct.length === 0 ? [] : [question(distinct.slice(0, 3).join(", ") + more)];
}
