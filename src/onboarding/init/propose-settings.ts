/** A repository in, the text of its settings file out. */

import pMap from "p-map";
import { discoverNodes } from "../../cluster/discover-nodes.ts";
import { defaultSettingsPath, readSettings } from "../../cluster/read-settings.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import { usableName } from "../../cluster/settings-schema.ts";
import { isIpAddress } from "../../config/fields/parse-scalar.ts";
import { identifyNodes } from "../../config/identify-nodes.ts";
import type { RenderContext } from "../../config/open-render-context.ts";
import type { Texts } from "../../recipes/trace.ts";
import { UserError } from "../../shared/errors.ts";
import { createTimeLimit } from "../../templates/jinja/index.ts";
import { findLayouts, folderOf } from "./find-layouts.ts";
import { proposeGenConfigs } from "./gen-config/propose-gen-config.ts";
import { formatSettings, mainPath, type Proposal } from "./proposal.ts";
import { withBootstrap } from "./propose-bootstrap.ts";
import { proposeCluster } from "./propose-cluster.ts";
import { withSafeguards } from "./propose-safeguards.ts";
import { belongsToTalconfig, findTalconfigs, proposeTalhelper } from "./propose-talhelper.ts";
import { findTopfFiles, proposeTopf } from "./propose-topf.ts";
import { isCandidate, readTexts } from "./read-texts.ts";

/**
 * Finds the repository's clusters, and returns the text of a settings file for them.
 *
 * @throws UserError `layout_unknown`
 */
export async function proposeSettings(context: RenderContext): Promise<string> {
  const texts = await readTexts(context, (await context.files.list("", context)).filter(isCandidate));
  const proposals = await proposeClusters(texts, context);

  const completed = await pMap(proposals, (proposal) =>
    withBootstrap(withSafeguards(proposal, textsOf(proposal, proposals, texts)), texts, context),
  );
  return formatSettings(completed);
}

/** A pull request can write recipes that take very long to follow. */
const followLimitMs = 60_000;

/**
 * Finds the clusters in a repository's files, and proposes how to build their configs.
 *
 * @throws UserError `layout_unknown`, or `template_limit` if following the recipes takes too long
 */
export async function proposeClusters(texts: Texts, context: RenderContext): Promise<readonly Proposal[]> {
  const inTime = createTimeLimit(followLimitMs);
  const topfFiles = findTopfFiles(texts);
  const topfFolders = topfFiles.map(folderBefore);

  const talconfigs = findTalconfigs(texts).filter((file) => !topfFolders.includes(folderBefore(file)));

  const found = inTime(() => findLayouts(texts)).filter(
    (layout) =>
      !layout.nodes.some(({ file }) => topfFolders.some((folder) => file.startsWith(folder))) &&
      !talconfigs.some((file) => belongsToTalconfig(layout, file, texts)),
  );
  const toolFolders = [...topfFolders, ...talconfigs.map(folderBefore)];
  const { genConfigs, layouts } = await proposeGenConfigs(texts, found, { toolFolders, inTime }, context);
  const rendered = await pMap(layouts, (layout) =>
    shortenNodes(
      inTime(() => proposeCluster(layout, layouts, texts, context.templates)),
      context,
    ),
  );

  const folders = layouts.flatMap(({ nodes }) => nodes.map(folderOf));
  const proposals = [
    ...topfFiles.map((file) => proposeTopf(file, texts)),
    ...rendered,
    ...genConfigs,
    ...talconfigs.filter((file) => !folders.includes(folderBefore(file))).map((file) => proposeTalhelper(file, texts)),
  ];
  if (proposals.length === 0) {
    throw new UserError("Cannot find the nodes: no recipe or folder has a Talos config file for each node", {
      code: "layout_unknown",
      hint: `Add new files with git add, or write ${defaultSettingsPath} by hand. Start from the example in docs/reference/settings.md, or in docs/guides/topf.md for talosctl gen config.`,
    });
  }

  return withUniqueNames(proposals);
}

/** Returns a file's folder with its final slash, or "" for the root. */
const folderBefore = (file: string) => file.replace(/[^/]+$/, "");

/** Selects the files that belong to a cluster: no other cluster is nearer to them. A tie counts for both. */
function textsOf(proposal: Proposal, all: readonly Proposal[], texts: Texts): Texts {
  const isOwn = (file: string) => all.every((other) => nearness(other, file) <= nearness(proposal, file));
  return new Map([...texts].filter(([file]) => isOwn(file)));
}

/** Counts the folders that a file shares with a cluster's config. A folder with the cluster's name outweighs them. */
function nearness(proposal: Proposal, file: string): number {
  const folders = file.split("/");
  if (folders.includes(proposal.name)) return Infinity;

  const configFolders = mainPath(proposal).split("/");
  const shared = folders.findIndex((folder, index) => folder !== configFolders[index]);
  return shared < 0 ? folders.length : shared;
}

function withUniqueNames(proposals: readonly Proposal[]): readonly Proposal[] {
  return proposals.map((proposal, index) => {
    const isTaken = proposals.findIndex(({ name }) => name === proposal.name) < index;
    return isTaken ? { ...proposal, name: `${proposal.name}-${index + 1}` } : proposal;
  });
}

/** Reads settings that aren't written yet. */
export async function readProposed(text: string, files: RepositoryFiles) {
  return (await readSettings(withSettings(text, files))).clusters;
}

/** Returns a view of the files in which the settings file has this text. */
export function withSettings(text: string, files: RepositoryFiles): RepositoryFiles {
  const read: RepositoryFiles["read"] = async (path, options) =>
    path === defaultSettingsPath ? text : files.read(path, options);
  return { ...files, read };
}

/** Leaves out what the nodes' files already say, so that it can't get out of date. */
async function shortenNodes(proposal: Proposal, context: RenderContext): Promise<Proposal> {
  const bare = proposal.nodes.map((node) => ({ ...node, role: undefined, address: undefined }));
  const [cluster] = await readProposed(formatSettings([{ ...proposal, nodes: bare }]), context.files);
  if (cluster === undefined) return proposal;

  const identified = await identifyNodes(cluster, context);
  const nodes = proposal.nodes.map((node) => {
    const found = identified.find(({ name }) => name === usableName(node.name));
    if (found === undefined || "error" in found) return node;
    const isOther = isIpAddress(node.address ?? "") && node.address !== found.address;
    return { ...node, role: undefined, address: isOther ? node.address : undefined };
  });

  const discovered = await discoverNodes(cluster.config, context.files, context);
  const isDiscovered =
    discovered.ambiguous.length === 0 &&
    discovered.nodes.map(({ name }) => name).join() === nodes.map(({ name }) => usableName(name)).join();
  const hasSettings = nodes.some(
    ({ role, address, schematic, variables = {} }) => role || address || schematic || Object.keys(variables).length > 0,
  );
  return { ...proposal, nodes: isDiscovered && !hasSettings ? [] : nodes };
}
