/** Plans the GitHub environments that hold the secrets, and restricts them to the default branch. */

import { allowBranch, protectEnvironment } from "../../adapters/github/configure-repository.ts";
import { type EnvironmentRules, readEnvironmentRules } from "../../adapters/github/environment.ts";
import { failureReason, failureStatus } from "../../adapters/github/github-error.ts";
import { findTeam, findUserId } from "../../adapters/github/people.ts";
import { secretsEnvironment } from "../../adapters/github/read-workflow.ts";
import type { Settings } from "../../desired/cluster/cluster.ts";
import { reviewedEnvironment } from "../../desired/cluster/reviewed-environment.ts";
import { UserError } from "../../shared/errors.ts";
import type { Review } from "../doctor/examine-owners.ts";
import type { CommandCall } from "../terminal/command.ts";
import { currentUserAlias } from "./choose.ts";
import { hasEnvironments, type RemoteState, type SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";
import type { SecretPlace } from "./why-unguarded.ts";

type Rules = Review & Pick<EnvironmentRules, "branches">;

const unprotected: Rules = { reviewers: [], preventsSelfReview: false, branches: "all" };

/** Lists the environments that jobs use. Those with reviewers come first, because GitHub may reject them. */
export function environmentsOf({ clusters }: Pick<Settings, "clusters">): readonly string[] {
  return [...new Set([...clusters.flatMap((cluster) => reviewedEnvironment(cluster) ?? []), secretsEnvironment])];
}

/**
 * Plans each environment and its branch rule. Also returns the resulting reviewers and allowed branches.
 *
 * @param chosen the reviewers, by cluster name
 */
export async function planEnvironments(
  call: CommandCall,
  state: SetupState,
  settings: Settings,
  chosen: ReadonlyMap<string, readonly string[]>,
) {
  const steps: SetupStep[] = [];
  const reviews = new Map<string, Review>();
  const places: SecretPlace[] = [];
  for (const name of environmentsOf(settings)) {
    if (!hasEnvironments(state)) {
      // Secrets can be stored in the repository instead, but reviewers require an environment.
      if (name === secretsEnvironment) continue;
      throw reviewersUnavailable(name);
    }

    const cluster = settings.clusters.find((each) => reviewedEnvironment(each) === name);
    const planned = await planEnvironment(call, state, name, cluster && chosen.get(cluster.name));
    steps.push(...planned.steps);
    reviews.set(name, planned.review);
    places.push({ kind: "environment", name, branches: planned.branches });
  }
  return { steps, reviews, places };
}

async function planEnvironment(call: CommandCall, state: SetupState, name: string, chosen?: readonly string[]) {
  const { remote, defaultBranch } = state;
  const isReviewed = name !== secretsEnvironment;
  const manual = "Open Settings, Environments.";
  const createStep = {
    title: `Create the environment ${name}${isReviewed ? " with required reviewers" : ""}`,
    manual,
  };
  const restrictStep = { title: `Restrict ${name} to the branch ${defaultBranch}`, manual };

  const found = remote && (await readEnvironmentRules(remote.github, name, call));
  if (remote === undefined || found?.kind === "forbidden") {
    // Both steps are manual. The rest of the plan assumes that the user completes them.
    return {
      steps: [createStep, restrictStep],
      review: reviewBy(chosen ?? [currentUserAlias], remote?.login),
      branches: [defaultBranch],
    };
  }

  const rules: Rules = found?.kind === "found" ? found.value : unprotected;
  const newReview = isReviewed ? chooseNewReview(rules, chosen, remote.login) : undefined;
  // `branches` is a list of patterns, or else "all" or "protected".
  const hasNoBranchList = typeof rules.branches === "string";
  const isNew = found?.kind === "missing";
  const creates = isNew ? [`environment ${name}` as const] : [];
  const steps: SetupStep[] = [];
  // Either step also switches the environment to a list of branches, which `allowBranch` requires.
  if (newReview) {
    const title = isNew ? createStep.title : `Set the reviewers of the environment ${name}`;
    steps.push({ title, manual, creates, ...(await planReviewers(call, remote, name, newReview)) });
  } else if (hasNoBranchList) {
    const protection = { name, reviewers: [], preventsSelfReview: false };
    steps.push({ ...createStep, creates, apply: () => protectEnvironment(remote.github, protection, call) });
  }

  // Don't restrict an environment that a user has configured. If other branches can use it, `planRepository` refuses.
  const isConfigured = hasNoBranchList ? rules.reviewers.length > 0 : rules.branches.length > 0;
  if (!isConfigured)
    steps.push({ ...restrictStep, apply: () => allowBranch(remote.github, name, defaultBranch, call) });
  return { steps, review: newReview ?? rules, branches: isConfigured ? rules.branches : [defaultBranch] };
}

/** Returns an environment's new review rule, or undefined to keep it. Without a choice, any reviewers are kept. */
function chooseNewReview(current: Review, chosen: readonly string[] | undefined, login: string): Review | undefined {
  const desired = reviewBy(chosen ?? [currentUserAlias], login);
  const keyOf = ({ reviewers }: Review) =>
    reviewers
      .map((name) => name.toLowerCase())
      .sort()
      .join();
  const keepsCurrent = chosen === undefined ? current.reviewers.length > 0 : keyOf(current) === keyOf(desired);
  return keepsCurrent ? undefined : desired;
}

/** Builds the review rule for a list of names. Self-review is allowed only if the user is the only reviewer. */
function reviewBy(names: readonly string[], login = currentUserAlias): Review {
  const reviewers = [...new Set(names.map((name) => (name === currentUserAlias ? login : name)))];
  return { reviewers, preventsSelfReview: reviewers.join().toLowerCase() !== login.toLowerCase() };
}

async function planReviewers(call: CommandCall, remote: RemoteState, name: string, review: Review) {
  const { reviewers: names, preventsSelfReview } = review;
  const reviewers = await Promise.all(names.map((reviewer) => findReviewer(call, remote, reviewer)));
  const rule = preventsSelfReview ? "Nobody can approve their own command." : "You approve your own changes.";

  const apply = async () => {
    const protection = { name, reviewers, preventsSelfReview };
    const acceptedIds = await protectEnvironment(remote.github, protection, call).catch((error: unknown) => {
      const needsEnterprise =
        !remote.branch.isPublic && error instanceof UserError && failureStatus(error.cause) === 422;
      throw needsEnterprise ? reviewersUnavailable(name, failureReason(error.cause)) : error;
    });

    const dropped = names.filter((_, index) => !acceptedIds.some((id) => id === reviewers[index]?.id));
    if (dropped.length > 0) throw reviewersDropped(name, dropped.join(", "));
  };
  return { details: [`${rule} Admins can't bypass the review.`], apply };
}

async function findReviewer(call: CommandCall, { github }: RemoteState, name: string) {
  if (name.includes("/")) {
    const team = await findTeam(github, name, call);
    if (team.kind === "found") return { type: "Team", id: team.value.id } as const;
  } else {
    const id = await findUserId(github, name, call);
    if (id !== undefined) return { type: "User", id } as const;
  }

  throw new UserError(`Unknown reviewer ${name}`, {
    code: "input_invalid",
    hint: "Check the name. For a team, the token needs the scope read:org.",
  });
}

function reviewersUnavailable(name: string, reason = "the repository is private"): UserError {
  return new UserError(`Cannot set the reviewers of ${name}: ${reason}`, {
    code: "approval_unavailable",
    hint: "Required reviewers in a private repository are only available with GitHub Enterprise. Use --reviewers comment to have a second user approve with a comment, or --reviewers none to disable approval.",
  });
}

function reviewersDropped(name: string, reviewers: string): UserError {
  return new UserError(
    `Cannot add ${reviewers} to the reviewers of ${name}: a reviewer needs access to the repository`,
    {
      code: "input_invalid",
      hint: `Give ${reviewers} access, and add them under Settings, Environments, ${name}. Then run setup again.`,
    },
  );
}
