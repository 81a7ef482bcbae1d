/**
 * Checks that the approvers are code owners of the workflows and the clusters' files.
 *
 * Requiring a number of reviews isn't enough, because a user with write access can approve a pull request from their
 * own second account.
 */

import { listRejectedOwners } from "../../adapters/github/branch-rules.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import { type EnvironmentRules, readEnvironmentRules } from "../../adapters/github/environment.ts";
import { findUserId, readRole } from "../../adapters/github/people.ts";
import type { Cluster, Settings } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { reviewedEnvironment } from "../../desired/cluster/reviewed-environment.ts";
import type { Abortable } from "../../health/probes.ts";
import { ruleForSync } from "./check-settings.ts";
import { covers, ownersOf, parseOwnerRules, readCodeOwners } from "./code-owners.ts";
import { type Findings, findingsOf } from "./finding.ts";
import { trustedPaths } from "./trusted-paths.ts";

export interface OwnersSubject {
  readonly settings: Settings;
  /** The files of a commit that exists on GitHub. */
  readonly files: RepositoryFiles;
  readonly reviews: Reviews;
}

export type Review = Pick<EnvironmentRules, "reviewers" | "preventsSelfReview">;

/** The review rules, by environment name. */
export type Reviews = ReadonlyMap<string, Review>;

export type Ownership = Awaited<ReturnType<typeof readOwnership>>;

const { ok, warning, error } = findingsOf("credentials");

/** Checks whether any command requires approval, which a user could bypass by changing the default branch. */
export function needsApproval({ clusters }: Settings): boolean {
  return clusters.some(({ approvals }) => approvals.change !== "none" || approvals.destroy !== "cli");
}

/**
 * Checks whether any command requires a second user's approval. Only then must the default branch be protected.
 *
 * An environment that couldn't be read is assumed to require a second user.
 */
export function needsSecondPerson({ clusters }: Settings, reviews: Reviews): boolean {
  const isSelfReview = (review?: Review) => review && !review.preventsSelfReview && isOnePerson(review.reviewers);
  return clusters.some((cluster) => {
    const methods = Object.values(cluster.approvals);
    if (methods.includes("comment")) return true;
    return methods.includes("environment") && !isSelfReview(reviews.get(cluster.environment ?? ""));
  });
}

/** Reads the required reviewers of each cluster's environment. A missing or unreadable one has no reviewers. */
export async function readReviews(github: GitHub, { clusters }: Settings, options: Abortable): Promise<Reviews> {
  const reviews = new Map<string, Review>();
  for (const name of new Set(clusters.flatMap((cluster) => reviewedEnvironment(cluster) ?? []))) {
    const found = await readEnvironmentRules(github, name, options);
    reviews.set(name, found.kind === "found" ? found.value : { reviewers: [], preventsSelfReview: false });
  }
  return reviews;
}

/**
 * Reads CODEOWNERS and compares it with the clusters' approvers. The result includes:
 * - `needed`: the paths that need a code owner
 * - `rejected`: the numbers of the lines that GitHub rejects
 * - `approvers`: one list for each cluster that has named approvers
 * - `outsiders`: the owners of needed paths who are neither approvers nor admins. Empty if no approver is named.
 */
export async function readOwnership(github: GitHub, { settings, files, reviews }: OwnersSubject, options: Abortable) {
  const { path, text, paths: alsoTrusted } = await readCodeOwners(files, options);
  const needed = await trustedPaths(settings, { files, alsoTrusted }, options);
  const rejected = await listRejectedOwners(github, files.revision, options);
  const rules = parseOwnerRules(text, rejected);

  const approvers = settings.clusters.map((cluster) => approversOf(cluster, reviews)).filter(({ length }) => length);
  const owners = [...new Set(needed.flatMap((each) => ownersOf(each, rules).flat()))];
  const outsiders: string[] = [];
  const nonApprovers = approvers.length === 0 ? [] : owners.filter((owner) => !approvers.flat().includes(owner));
  for (const owner of nonApprovers) {
    if ((await roleOf(github, owner, options)) !== "admin") outsiders.push(owner);
  }
  return { path, text, rules, rejected, needed, approvers, owners, outsiders };
}

/** Lists the reviewers of a cluster's environment, or else the users and teams that the rule for `sync` names. */
function approversOf(cluster: Cluster, reviews: Reviews): readonly string[] {
  const { users = [], teams = [] } = ruleForSync(cluster) ?? {};
  const review = reviews.get(reviewedEnvironment(cluster) ?? "");
  const names = review ? review.reviewers : [...users, ...teams];
  return names.map((name) => name.toLowerCase());
}

/** Reads the repository role of a login. Teams, bots and email addresses have none. */
export async function roleOf(github: GitHub, login: string, options: Abortable) {
  const id = /^[\w-]+$/.test(login) ? await findUserId(github, login, options) : undefined;
  return id === undefined ? "none" : readRole(github, { login, id }, options);
}

/** Tells whether CODEOWNERS gives every file an owner, so that no pull request merges without a review. */
export function ownsEverything({ rules }: Ownership): boolean {
  return rules.some(({ pattern }) => covers(pattern, "/")) && ownersOf("/", rules).every(({ length }) => length);
}

/** Lists the paths that need a code owner, and have none. */
export function listUnowned({ needed, rules }: Ownership): readonly string[] {
  return needed.filter((path) => ownersOf(path, rules).some(({ length }) => length === 0));
}

/** Reports the sensitive paths that can be changed without an approver's review. */
export function* checkOwners(ownership: Ownership): Findings {
  const { path, rules, rejected, needed, owners, outsiders } = ownership;
  const fix = `Run talos-chatops setup, or list the approvers at the end of ${path}.`;

  const unowned = listUnowned(ownership);
  if (unowned.length > 0) {
    const message = `Anyone with write access can become a cluster admin through files without a code owner in ${unowned.join(", ")}`;
    const rejection = `GitHub rejects line ${rejected.join(", ")} of ${path}. Check that each owner has write access.`;
    return yield error("owners_missing", message, rejected.length > 0 ? rejection : fix);
  }

  yield ok("owners_named", `The workflows and the cluster's files have code owners: ${owners.join(", ")}`);
  if (outsiders.length > 0) {
    const message = `These code owners aren't approvers, but can make themselves cluster admins: ${outsiders.join(", ")}`;
    yield warning("owners_not_approvers", message, fix);
  }

  // GitHub requires no review if the author is the only owner of the changed files. This is undocumented.
  const [soleOwner] = needed.flatMap((each) => ownersOf(each, rules)).find(isOnePerson) ?? [];
  if (soleOwner !== undefined) {
    const message = `${soleOwner} is the only code owner of some files, so anyone with write access can push to a pull request by ${soleOwner} and merge it without a review`;
    yield warning("owner_alone", message, `Add a second owner in ${path}.`);
  }
}

/** Checks for exactly one user. A name with a slash is a team. */
export function isOnePerson(owners: readonly string[]): boolean {
  return new Set(owners).size === 1 && !owners.join().includes("/");
}
