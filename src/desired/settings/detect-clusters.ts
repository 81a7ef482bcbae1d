/** Detects the clusters in a revision that has no settings file. */

import { isAboutFiles } from "../../shared/errors.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import { openRenderContext, type RenderContext } from "../config/open-render-context.ts";
import { formatSettings, type Proposal } from "../layouts/proposal.ts";
import { readLikelyTexts } from "../layouts/read-likely-texts.ts";
import { proposeClusters, readProposed } from "./propose-clusters.ts";

/** The limit on detected clusters. Each cluster gets a check and a comment, and a fork could add any number. */
const maxClusters = 20;

/**
 * Finds a revision's clusters as `init` does, but without asking questions. Unreadable layouts are skipped.
 *
 * The revision may come from a fork, so recipes are never executed, and the clusters are marked as `detected`.
 */
export async function detectClusters(files: RepositoryFiles, signal: AbortSignal): Promise<readonly Cluster[]> {
  // Rendering reports a broken .minijinja.toml.
  const context =
    (await unlessUnreadable(openRenderContext(files, { signal }))) ??
    (await openRenderContext(files, { signal, templateSettings: "" }));
  const proposals = await unlessUnreadable(proposeClusters(await readLikelyTexts({ files, signal }), context));
  if (proposals === undefined || proposals.length > maxClusters) return [];

  const clusters = await Promise.all(proposals.map((proposal) => unlessUnreadable(toCluster(proposal, context))));
  return clusters.filter((cluster) => cluster !== undefined);
}

async function toCluster({ offline, ...proposal }: Proposal, { files }: RenderContext): Promise<Cluster | undefined> {
  const { config: assumed, ...detected } = offline ?? { config: {}, doubts: proposal.config.todo ?? [] };
  const config = { ...proposal.config, ...assumed };
  const [cluster] = await readProposed(formatSettings([{ ...proposal, config }]), files);
  return cluster && { ...cluster, findsNodes: false, secrets: { commands: {} }, detected };
}

/**
 * Awaits `work`, but returns undefined if the repository's files cause an error.
 * That includes a RangeError, because a recipe can exceed the stack size or the maximum string length.
 */
async function unlessUnreadable<Result>(work: Promise<Result>): Promise<Result | undefined> {
  try {
    return await work;
  } catch (error) {
    if (isAboutFiles(error) || error instanceof RangeError) return undefined;
    throw error;
  }
}
