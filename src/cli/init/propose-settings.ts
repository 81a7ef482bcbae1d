/** A repository in, the text of its settings file out. */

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
import { ignoreUserError } from "../../shared/errors.ts";
import { isIpAddress } from "../../talos/fields/parse-scalar.ts";
import { askForAddresses } from "./ask-for-addresses.ts";
import { findVersions, type VersionMention } from "./find-versions.ts";
import { withBootstrap } from "./propose-bootstrap.ts";
import { withSafeguards } from "./propose-safeguards.ts";
import { type KnownCluster, type LiveCluster, proposeVersions, type VersionsProposal } from "./propose-versions.ts";
import { isWrittenByInit } from "./versions-file.ts";

/** One way to describe the repository's clusters. */
export interface ProposedSettings {
  readonly text: string;
  /** The files that the settings need, and that the repository lacks. */
  readonly newFiles: readonly NonNullable<VersionsProposal["newFile"]>[];
}

export interface Start extends ProposedSettings {
  readonly hasConfigs: boolean;
  /** Next to versions only: a draft with configs that can't be built yet. */
  readonly alternative?: ProposedSettings;
}

interface Surroundings {
  /** It also has the files that Git doesn't track. A new file must not replace one of them. */
  readonly workTree?: RepositoryFiles;
  readonly repositoryName?: string;
}

/** What `init` knows of a repository. All but `workTree` has only the files that Git tracks. */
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
 * Proposes the settings that work now: with configs if a node's config can be built, else with versions only.
 *
 * @param readLive asks the cluster. It is called only if the settings will have no configs.
 */
export async function proposeSettings(
  context: RenderContext,
  readLive: () => Promise<LiveCluster | undefined>,
  { workTree = context.files, repositoryName }: Surroundings = {},
): Promise<Start> {
  const survey = await surveyRepository(context, readLive, workTree);
  const drafts = await proposeDrafts(survey.texts, context);
  const withConfigs =
    drafts.length === 0 ? undefined : { text: formatSettings(renameMain(drafts, [repositoryName])), newFiles: [] };

  const tried = await pMap(drafts, (draft) => tryDraft(draft, context));
  const hasConfigs = tried.some(({ isBuilt }) => isBuilt);
  if (hasConfigs && withConfigs) return { ...withConfigs, hasConfigs };

  // One talosconfig can't tell which of several clusters it is for.
  const live = drafts.length > 1 ? undefined : await readLive();

  const clusters = tried.length > 0 ? tried : [{ name: "main", folder: "", nodes: [], isBuilt: false }];
  const proposals = await pMap(clusters, (cluster) => proposeVersionsFor({ ...cluster, live }, clusters, survey));
  // Without a draft, the nodes are those of the talosconfig, whose context is named after their cluster.
  const otherNames = [drafts.length === 0 ? live?.context : undefined, repositoryName];
  const versionsOnly = {
    text: formatSettings(
      renameMain(
        proposals.map(({ proposal }) => proposal),
        otherNames,
      ),
    ),
    newFiles: proposals.flatMap(({ newFile }) => newFile ?? []),
  };

  return { ...versionsOnly, hasConfigs, alternative: withConfigs };
}

/** Proposes versions only for one of the clusters, from the files that belong to it. */
export async function proposeVersionsFor(
  cluster: Omit<KnownCluster, "mentions" | "newFile">,
  clusters: readonly Place[],
  { context, paths, texts, workTree }: Survey,
): Promise<VersionsProposal> {
  const withVersions = paths.filter((path) => texts.has(path) || isVariablesFile(path));
  const own = textsOf(cluster, clusters, await readTexts(context, withVersions));
  const mentions = findVersions(own);

  const keptFiles = Object.values(cluster.kept ?? {}).map((source) => source !== "unset" && source?.file);
  const names = [...(clusters.length === 1 ? ["talos/versions.yaml"] : []), `talos/${cluster.name}-versions.yaml`];
  const unused = names.filter((name) => !keptFiles.includes(name));
  const newFile = (await findFreePath(unused, mentions, workTree)) ?? `talos/${cluster.name}-upgrade-versions.yaml`;

  const { proposal, ...rest } = proposeVersions({ ...cluster, newFile, mentions });
  return { ...rest, proposal: withSafeguards(proposal, own) };
}

/**
 * Gives a cluster that has no name, or is called `main`, the first usable one of the other names.
 *
 * Messages name both the cluster and the branch, and "changes to main" could mean either.
 */
function renameMain(proposals: readonly Proposal[], others: readonly (string | undefined)[]): readonly Proposal[] {
  const taken = proposals.map(({ name }) => name);
  const name = others.find((other) => other !== undefined && namePattern.test(other) && !taken.includes(other));
  return proposals.map((proposal) => (proposal.name === "main" && name ? { ...proposal, name } : proposal));
}

/** Returns a view of the files that also has the new ones. */
export function withNewFiles(
  files: RepositoryFiles,
  { newFiles }: Pick<ProposedSettings, "newFiles">,
): RepositoryFiles {
  const read: RepositoryFiles["read"] = async (path, options) =>
    newFiles.find((file) => file.path === path)?.text ?? files.read(path, options);
  return { ...files, read };
}

/** Finds a path without a file, or with one that an earlier `init` wrote and from which no version was read. */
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
  return pMap(proposals, async (proposal) => {
    const asked = await askForAddresses(proposal, context);
    return withBootstrap(withSafeguards(asked, textsOf(proposal, proposals, texts)), texts, context);
  });
}

/** Builds a draft's configs without the values that it asks for, and lists its nodes if all have an IP address. */
async function tryDraft({ name, folder, ...draft }: Proposal, context: RenderContext) {
  const settings = formatSettings([{ ...draft, name, folder, config: { ...draft.config, todo: [] } }]);
  const [cluster] = (await readProposed(settings, context.files).catch(ignoreUserError)) ?? [];
  if (cluster === undefined) return { name, folder, nodes: [], isBuilt: false };

  const identified = await identifyNodes(cluster, context);
  const lenient = { ...context, allowsPlaceholders: true };
  const built = await desireNodes(cluster, await identifyNodes(cluster, lenient), lenient, { concurrency: 8 });
  const nodes = identified.filter((node): node is Node => "address" in node && isIpAddress(node.address));
  const isBuilt = built.some(({ kind }) => kind === "built");
  return { name, folder, isBuilt, nodes: nodes.length === identified.length ? nodes : [] };
}

type Place = Pick<Proposal, "name" | "folder">;

/** Selects the files that belong to a cluster: no other cluster is nearer to them. A tie counts for both. */
function textsOf(proposal: Place, all: readonly Place[], texts: Texts): Texts {
  const isOwn = (file: string) => all.every((other) => nearness(other, file) <= nearness(proposal, file));
  return new Map([...texts].filter(([file]) => isOwn(file)));
}

/** Counts the folders that a file shares with a cluster's config. A folder with the cluster's name outweighs them. */
function nearness(proposal: Place, file: string): number {
  const folders = file.split("/");
  if (folders.includes(proposal.name)) return Infinity;

  const configFolders = proposal.folder.split("/");
  const shared = folders.findIndex((folder, index) => folder !== configFolders[index]);
  return shared < 0 ? folders.length : shared;
}
