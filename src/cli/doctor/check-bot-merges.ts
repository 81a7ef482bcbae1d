import type { BranchRules } from "../../adapters/github/branch-rules.ts";
import type { Cluster, Settings } from "../../desired/cluster/cluster.ts";
import { isBranchApproval } from "../../desired/cluster/is-branch-approval.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { isWatched, watchedPaths } from "../../desired/layouts/watched-paths.ts";
import type { Abortable } from "../../health/probes.ts";
import { ownersOf, parseOwnerRules, readCodeOwners } from "./code-owners.ts";
import { findRenovateConfig } from "./find-renovate-config.ts";
import { type Finding, findingsOf } from "./finding.ts";

type Rules = Exclude<BranchRules, { kind: "unavailable" }>;

interface Subject extends Settings {
  readonly defaultBranch: string;
  readonly files: RepositoryFiles;
}

/** Warns if a cluster syncs automatically, but a required review prevents Renovate from merging its updates. */
export async function checkBotMerges(rules: Rules, subject: Subject, options: Abortable): Promise<readonly Finding[]> {
  // A ruleset identifies an App only by its ID, so any App on the bypass list may be Renovate.
  if (rules.kind === "reviewed" && rules.exempt?.some((actor) => /^(App|Integration) /.test(actor))) return [];

  const findings: Finding[] = [];
  for (const cluster of subject.clusters.filter(isBranchApproval)) {
    if (!(await needsReview(cluster, rules, subject, options))) continue;
    if (!(await findRenovateConfig(subject.files, options))) continue;

    const message = `Renovate can't merge updates for the cluster ${cluster.name}: the branch ${subject.defaultBranch} requires a review of the cluster's files`;
    const hint =
      "Run talos-chatops setup, which removes its own rule if no second reviewer is required. Edit other rules in Settings, Rules or Branches.";
    findings.push(findingsOf("credentials").warning("bot_cannot_merge", message, hint));
  }
  return findings;
}

/** Checks whether a change to the cluster's files, other than the settings, can require a review. */
async function needsReview(cluster: Cluster, rules: Rules, { files, path: settingsPath }: Subject, options: Abortable) {
  if (rules.reviewsAll) return true;
  const requiresCodeOwners = rules.kind === "reviewed" || rules.reviewsOwned;
  if (!requiresCodeOwners) return false;

  const ownerRules = parseOwnerRules((await readCodeOwners(files, options)).text, []);
  const watched = (await watchedPaths(cluster, files, settingsPath)).filter((path) => path !== settingsPath);
  const clusterFiles = (await files.list("", options)).filter((file) => isWatched(file, watched));
  return clusterFiles.some((file) => ownersOf(file, ownerRules).flat().length > 0);
}
