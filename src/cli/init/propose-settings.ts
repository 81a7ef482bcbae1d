/**
 * Generates a first settings file from the contents of a repository.
 *
 * A draft is the proposed settings of one detected cluster, before we know whether its configs can be built.
 */

import pMap from "p-map";
import type { Node } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { namePattern } from "../../desired/cluster/settings-schema.ts";
import type { RenderContext } from "../../desired/config/open-render-context.ts";
import { desireNodes } from "../../desired/layouts/desire-nodes.ts";
import { identifyNodes } from "../../desired/layouts/identify-nodes.ts";
import { formatSettings, type Proposal } from "../../desired/layouts/proposal.ts";
import { isCandidate, readTexts } from "../../desired/layouts/read-texts.ts";
import type { Texts } from "../../desired/recipes/trace.ts";
import { proposeClusters, readProposed } from "../../desired/settings/propose-clusters.ts";
import { maySetVersion } from "../../diff/files/find-version-changes.ts";
import { isIpAddress } from "../../talos/fields/ip-address.ts";
import { findVersions, type VersionMention } from "./find-versions.ts";
import { withBootstrap } from "./propose-bootstrap.ts";
import { withSafeguards } from "./propose-safeguards.ts";
import { type KnownCluster, type LiveCluster, proposeVersions, type VersionsProposal } from "./propose-versions.ts";
import { isWrittenByInit } from "./versions-file.ts";

/** The text of a proposed settings file, with the files to add. */
export interface ProposedSettings {
  readonly text: string;
  /** The files that the settings refer to, but that don't exist yet. */
  readonly newFiles: readonly NonNullable<VersionsProposal["newFile"]>[];
}

/** The settings for a repository that has none yet. */
export interface InitialSettings extends ProposedSettings {
  readonly hasConfigs: boolean;
  /** If `text` only manages versions: draft settings for the detected configs, which can't be built yet. */
  readonly alternative?: ProposedSettings;
}

interface Surroundings {
  /** The working tree, including untracked files, which a new file must not overwrite. */
  readonly workTree?: RepositoryFiles;
  readonly repositoryName?: string;
}

/** The repository contents that `init` works with. Only `workTree` includes untracked files. */
export interface Survey {
  readonly context: RenderContext;
  readonly paths: readonly string[];
  readonly texts: Texts;
  readonly workTree: RepositoryFiles;
  readonly readLive: () => Promise<LiveCluster | undefined>;
}

/** Lists a repository's files, and reads those that can belong to Talos or to a recipe. */
export async function surveyRepository(
  context: RenderContext,
  readLive: Survey["readLive"],
  workTree: RepositoryFiles,
): Promise<Survey> {
  const paths = await context.files.list("", context);
  return { context, paths, texts: await readTexts(context, paths.filter(isCandidate)), workTree, readLive };
}

/**
 * Proposes settings that manage configs if any node's config can be built, and otherwise only versions.
 *
 * @param readLive reads the live cluster. Called only if the settings won't manage configs.
 */
export async function proposeSettings(
  context: RenderContext,
  readLive: () => Promise<LiveCluster | undefined>,
  { workTree = context.files, repositoryName }: Surroundings = {},
): Promise<InitialSettings> {
  const survey = await surveyRepository(context, readLive, workTree);
  const drafts = await proposeDrafts(survey.texts, context);
  const withConfigs =
    drafts.length === 0 ? undefined : { text: formatSettings(renameMain(drafts, [repositoryName])), newFiles: [] };

  const draftResults = await pMap(drafts, (draft) => tryDraft(draft, context));
  const hasConfigs = draftResults.some(({ isBuilt }) => isBuilt);
  if (hasConfigs && withConfigs) return { ...withConfigs, hasConfigs };

  // With several clusters, we can't tell which cluster the talosconfig is for.
  const live = drafts.length > 1 ? undefined : await readLive();

  const clusters = draftResults.length > 0 ? draftResults : [{ name: "main", folder: "", nodes: [], isBuilt: false }];
  const results = await pMap(clusters, (cluster) => proposeVersionsFor({ ...cluster, live }, clusters, survey));
  const proposals = results.map(({ proposal }) => proposal);
  // Without a draft, the nodes come from the talosconfig, whose context is named after the cluster.
  const otherNames = [drafts.length === 0 ? live?.context : undefined, repositoryName];
  return {
    text: formatSettings(renameMain(proposals, otherNames)),
    newFiles: results.flatMap(({ newFile }) => newFile ?? []),
    hasConfigs,
    alternative: withConfigs,
  };
}

/** Proposes versions-only settings for one cluster, based on the files that belong to that cluster. */
export async function proposeVersionsFor(
  cluster: Omit<KnownCluster, "mentions" | "newFile">,
  clusters: readonly ClusterLocation[],
  { context, paths, texts, workTree }: Survey,
): Promise<VersionsProposal> {
  const withVersions = paths.filter((path) => texts.has(path) || isVariablesFile(path));
  const clusterTexts = textsOf(cluster, clusters, await readTexts(context, withVersions));
  const mentions = findVersions(clusterTexts);

  // Choose the path for a new versions file. It must not overwrite a file from which the settings still read a version.
  const keptFiles = Object.values(cluster.kept ?? {}).map((source) => source !== "unset" && source?.file);
  const names = [...(clusters.length === 1 ? ["talos/versions.yaml"] : []), `talos/${cluster.name}-versions.yaml`];
  const unused = names.filter((name) => !keptFiles.includes(name));
  const newFile = (await findFreePath(unused, mentions, workTree)) ?? `talos/${cluster.name}-upgrade-versions.yaml`;

  const { proposal, ...rest } = proposeVersions({ ...cluster, newFile, mentions });
  return { ...rest, proposal: withSafeguards(proposal, clusterTexts) };
}

/**
 * Renames a cluster that has the default name `main` to the first valid, unused name in `others`.
 *
 * Messages mention both clusters and branches, so "changes to main" would be ambiguous.
 */
function renameMain(proposals: readonly Proposal[], others: readonly (string | undefined)[]): readonly Proposal[] {
  const taken = proposals.map(({ name }) => name);
  const name = others.find((other) => other !== undefined && namePattern.test(other) && !taken.includes(other));
  return proposals.map((proposal) => (proposal.name === "main" && name ? { ...proposal, name } : proposal));
}

/** Returns a view of the files in which `read` also finds the new files. `list` is unchanged. */
export function withNewFiles(
  files: RepositoryFiles,
  { newFiles }: Pick<ProposedSettings, "newFiles">,
): RepositoryFiles {
  const read: RepositoryFiles["read"] = async (path, options) =>
    newFiles.find((file) => file.path === path)?.text ?? files.read(path, options);
  return { ...files, read };
}

/** Finds a path that is safe to write: no file exists, or `init` wrote the file and no version was found in it. */
async function findFreePath(paths: readonly string[], mentions: readonly VersionMention[], workTree: RepositoryFiles) {
  for (const path of paths) {
    const text = await workTree.read(path);
    if (text === undefined) return path;
    if (isWrittenByInit(text) && !mentions.some(({ file }) => file === path)) return path;
  }
  return undefined;
}

const isVariablesFile = (path: string) => /\.(tfvars|envrc|ini)$/.test(path) && maySetVersion(path);

async function proposeDrafts(texts: Texts, context: RenderContext): Promise<readonly Proposal[]> {
  const proposals = await proposeClusters(texts, context);
  return pMap(proposals, (proposal) =>
    withBootstrap(withSafeguards(proposal, textsOf(proposal, proposals, texts)), texts, context),
  );
}

/** Tries a draft, ignoring its TODOs. `isBuilt` if any node builds. `nodes` is empty unless all have an IP address. */
async function tryDraft({ name, folder, ...draft }: Proposal, context: RenderContext) {
  const settings = formatSettings([{ ...draft, name, folder, config: { ...draft.config, todo: [] } }]);
  const [cluster] = await readProposed(settings, context.files);
  if (cluster === undefined) return { name, folder, nodes: [], isBuilt: false };

  const identified = await identifyNodes(cluster, context);
  const lenient = { ...context, allowsPlaceholders: true };
  const built = await desireNodes(cluster, await identifyNodes(cluster, lenient), lenient);
  const nodes = identified.filter((node): node is Node => "address" in node && isIpAddress(node.address));
  const isBuilt = built.some(({ kind }) => kind === "built");
  return { name, folder, isBuilt, nodes: nodes.length === identified.length ? nodes : [] };
}

type ClusterLocation = Pick<Proposal, "name" | "folder">;

/** Selects the files that are nearest to this cluster. In a tie, a file belongs to both clusters. */
function textsOf(proposal: ClusterLocation, all: readonly ClusterLocation[], texts: Texts): Texts {
  const isOwn = (file: string) => all.every((other) => nearness(other, file) <= nearness(proposal, file));
  return new Map([...texts].filter(([file]) => isOwn(file)));
}

/** Counts the leading folders that a file shares with a cluster. Infinity if a folder has the cluster's name. */
function nearness(proposal: ClusterLocation, file: string): number {
  const folders = file.split("/");
  if (folders.includes(proposal.name)) return Infinity;

  const configFolders = proposal.folder.split("/");
  const shared = folders.findIndex((folder, index) => folder !== configFolders[index]);
  return shared < 0 ? folders.length : shared;
}
