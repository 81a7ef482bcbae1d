/** Runs every layout's detection on a repository without settings, and combines the results. */

import pMap from "p-map";
import { ignoreUserError } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import { isIpAddress } from "../../talos/fields/ip-address.ts";
import { type Cluster, defaultSettingsPath } from "../cluster/cluster.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import { usableName } from "../cluster/settings-schema.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import { discoverNodes } from "../layouts/discover-nodes.ts";
import { type IdentifiedNode, identifyNodes } from "../layouts/identify-nodes.ts";
import { formatSettings, type Proposal } from "../layouts/proposal.ts";
import { layouts } from "../layouts/table.ts";
import type { Texts } from "../recipes/trace.ts";
import { createTimeLimit } from "../templates/jinja/index.ts";
import { withOpFile } from "./propose-op-file.ts";
import { readSettings } from "./read-settings.ts";

/** The time limit for simulating recipes, because a pull request can add very slow recipes. */
const simulationLimitMs = 60_000;

/**
 * Finds the clusters in a repository's files, and proposes how to build their configs.
 *
 * @throws UserError `template_limit` if following the recipes takes too long
 */
export async function proposeClusters(texts: Texts, context: RenderContext): Promise<readonly Proposal[]> {
  const survey = { texts, context, inTime: createTimeLimit(simulationLimitMs) };
  const byLayout = await pMap(layouts, (layout) => layout.detect?.(survey) ?? [], { concurrency: 1 });
  const checkedProposals = byLayout.flatMap((own) => {
    const others = byLayout.filter((found) => found !== own).flat();
    return own.map((proposal) => flagFolderConflict(withOpFile(proposal, texts), others, context));
  });
  const proposals = (await Promise.all(checkedProposals)).filter((proposal) => proposal !== undefined);

  // Only the layout with `base` proposes nodes. topf and talhelper list them in their own files.
  const shorten = (proposal: Proposal) =>
    "base" in proposal.config ? omitDiscoverableSettings(proposal, context) : proposal;
  return withUniqueNames(await pMap(proposals, shorten));
}

/**
 * Marks a proposal as a guess and adds a question if another layout has found the same folder.
 *
 * Users who switch layouts often keep the old files, and nothing in Git shows which files are in use.
 * @returns undefined if the contested proposal's nodes can't be read, so that old files can't block the other layout
 */
async function flagFolderConflict(proposal: Proposal, others: readonly Proposal[], { files }: RenderContext) {
  const conflicting = others.filter(({ folder }) => folder === proposal.folder);
  if (conflicting.length === 0) return proposal;
  const readableClusters = await readProposed(formatSettings([proposal]), files).catch(ignoreUserError);
  if (!readableClusters) return undefined;

  const { config, offline = { config: {}, doubts: [] } } = proposal;
  const question = `Do you build the configs from ${sourceOf(proposal)}, or from ${conflicting.map(sourceOf).join(" or ")}? Keep only the cluster that you use in these settings.`;
  return {
    ...proposal,
    config: { ...config, todo: [question, ...(config.todo ?? [])] },
    offline: { ...offline, isGuess: true },
  };
}

/** Returns a proposal's main file, such as topf.yaml. A proposal has the setting of only one layout. */
function sourceOf({ config }: Proposal): string {
  return layouts.map(({ setting }) => config[setting] ?? "").join("");
}

function withUniqueNames(proposals: readonly Proposal[]): readonly Proposal[] {
  return proposals.map((proposal, index) => {
    const isTaken = proposals.findIndex(({ name }) => name === proposal.name) < index;
    return isTaken ? { ...proposal, name: `${proposal.name}-${index + 1}` } : proposal;
  });
}

/** Reads the clusters from proposed settings that haven't been written to a file yet. */
export async function readProposed(text: string, files: RepositoryFiles) {
  return (await readSettings(withSettings(text, files))).clusters;
}

/** Returns a view of the files in which the settings file has this text. */
export function withSettings(text: string, files: RepositoryFiles): RepositoryFiles {
  const read: RepositoryFiles["read"] = async (path, options) =>
    path === defaultSettingsPath ? text : files.read(path, options);
  return { ...files, read };
}

/**
 * Removes the roles, addresses and nodes that can be read from the nodes' files, so that the settings can't become
 * outdated. Adds a question for roles that can't be read.
 */
async function omitDiscoverableSettings(proposal: Proposal, context: RenderContext): Promise<Proposal> {
  // Identify the nodes without the proposed roles and addresses, to see what their files alone provide.
  const bare = proposal.nodes.map((node) => ({ ...node, role: undefined, address: undefined }));
  const [cluster] = await readProposed(formatSettings([{ ...proposal, nodes: bare }]), context.files);
  if (cluster === undefined) return proposal;

  const identified = await identifyNodes(cluster, context);
  const nodes = proposal.nodes.map((node) => {
    const found = identified.find(({ name }) => name === usableName(node.name));
    if (found === undefined || "error" in found) return node;
    // The recipe's address wins if it is an IP address, or if the files have none and the name would be used instead.
    const prefersRecipe = isIpAddress(node.address ?? "") || found.address === found.name;
    const needsExplicitAddress = prefersRecipe && node.address !== found.address;
    return { ...node, role: undefined, address: needsExplicitAddress ? node.address : undefined };
  });

  const namesWithoutRole = identified.some((node) => "error" in node) ? await findWithoutRole(cluster, context) : [];
  if (namesWithoutRole.length > 0) return askForRoles({ ...proposal, nodes }, namesWithoutRole);

  const discovered = await discoverNodes(cluster.config, context.files, context);
  const isDiscovered =
    discovered.ambiguous.length === 0 &&
    discovered.nodes.map(({ name }) => name).join() === nodes.map(({ name }) => usableName(name)).join();
  const hasSettings = nodes.some(
    ({ role, address, schematic, variables = {} }) => role || address || schematic || Object.keys(variables).length > 0,
  );
  const remarks = [...proposal.remarks, ...remarkOnNames(nodes, identified)];
  return { ...proposal, remarks, nodes: isDiscovered && !hasSettings ? [] : nodes };
}

function remarkOnNames(nodes: Proposal["nodes"], identified: readonly IdentifiedNode[]): readonly string[] {
  const isContactedByName = (name: string) => identified.some((node) => "address" in node && node.address === name);
  const names = nodes.flatMap(({ name, address }) =>
    !address && isContactedByName(name) && !isIpAddress(name) ? name : [],
  );
  const remark = `Nodes without a static address are contacted by name: ${shortList(names, 5)}. If these names don't resolve, list all nodes under nodes, and set address.`;
  return names.length === 0 ? [] : [remark];
}

/** Lists the nodes whose files have no role. With placeholders allowed, no other setting can be missing. */
async function findWithoutRole(cluster: Cluster, context: RenderContext): Promise<readonly string[]> {
  const nodes = await identifyNodes(cluster, { ...context, allowsPlaceholders: true });
  return nodes.flatMap((node) => ("error" in node && node.error.code === "settings_invalid" ? node.name : []));
}

/** Adds a question about the nodes' roles. A guessed role stays for offline diffs, but the question blocks an apply. */
function askForRoles(proposal: Proposal, names: readonly string[]): Proposal {
  const question = `Cannot detect the role of ${names.join(", ")}. Check that each has the right role under nodes: controlplane or worker.`;
  return { ...proposal, config: { ...proposal.config, todo: [question, ...(proposal.config.todo ?? [])] } };
}
