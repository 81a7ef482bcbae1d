/** The environments that hold the secrets. Only the default branch can use them. */
import { allowBranch, protectEnvironment } from "../../adapters/github/configure-repository.ts";
import { type EnvironmentRules, readEnvironmentRules } from "../../adapters/github/environment.ts";
import { failureStatus } from "../../adapters/github/github-error.ts";
import { findTeam, findUserId } from "../../adapters/github/people.ts";
import type { Settings } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import { reviewedEnvironment } from "../doctor/check-settings.ts";
import { secretsEnvironment } from "../doctor/read-workflow.ts";
import type { CommandCall } from "../terminal/command.ts";
import { chooseReviewers } from "./choose.ts";
import { hasEnvironments, type RemoteState, type SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

type Rules = Pick<EnvironmentRules, "reviewers" | "branches">;

/** Lists the environments that jobs use. Those with reviewers come first, because GitHub may refuse them. */
export function environmentsOf({ clusters }: Pick<Settings, "clusters">): readonly string[] {
  return [...new Set([...clusters.flatMap((cluster) => reviewedEnvironment(cluster) ?? []), secretsEnvironment])];
}

/** Plans each environment and its branch rule. Also returns the reviewers that each environment will have. */
export async function planEnvironments(call: CommandCall, state: SetupState, settings: Settings) {
  const steps: SetupStep[] = [];
  const reviewers = new Map<string, readonly string[]>();
  for (const name of environmentsOf(settings)) {
    if (hasEnvironments(state)) {
      const planned = await planEnvironment(call, state, name);
      steps.push(...planned.steps);
      reviewers.set(name, planned.reviewers);
    } else if (name !== secretsEnvironment) throw reviewersUnavailable(name);
  }
  return { steps, reviewers };
}

async function planEnvironment(call: CommandCall, { remote, defaultBranch }: SetupState, name: string) {
  const isReviewed = name !== secretsEnvironment;
  const manual = "Open Settings, Environments.";
  const create = {
    title: `Create the environment ${name} ${isReviewed ? "with required reviewers" : "for the secrets"}`,
    manual,
  };
  const limit = { title: `Limit ${name} to the branch ${defaultBranch}`, manual };

  const found = remote && (await readEnvironmentRules(remote.github, name, call));
  if (remote === undefined || found?.kind === "forbidden") return { steps: [create, limit], reviewers: [] };

  const { reviewers, branches }: Rules = found?.kind === "found" ? found.value : { reviewers: [], branches: "all" };
  refuseOtherBranches(name, { reviewers, branches }, defaultBranch);
  if (reviewers.length > 0 && call.options.text("reviewers"))
    call.output.say(`note: ${name} keeps its reviewers: ${reviewers.join(", ")}`);

  const isOpen = typeof branches === "string";
  const creates = found?.kind === "missing" ? [`environment ${name}` as const] : [];
  const steps: SetupStep[] = [];
  const chosen = isReviewed && reviewers.length === 0 ? await chooseReviewers(call, name, remote.login) : undefined;
  if (chosen) steps.push({ ...create, creates, ...(await planReviewers(call, remote, name, chosen)) });
  else if (isOpen) {
    const protection = { name, reviewers: [], preventsSelfReview: false };
    steps.push({ ...create, creates, apply: () => protectEnvironment(remote.github, protection, call) });
  }
  if (isOpen || branches.length === 0)
    steps.push({ ...limit, apply: () => allowBranch(remote.github, name, defaultBranch, call) });
  return { steps, reviewers: chosen ?? reviewers };
}

/**
 * Throws if other branches could still use the environment after setup.
 *
 * `setup` neither replaces rules that a person made, nor stores a secret where other branches can read it.
 */
function refuseOtherBranches(name: string, { reviewers, branches }: Rules, defaultBranch: string): void {
  const staysOpen =
    typeof branches === "string" ? reviewers.length > 0 : branches.some((branch) => branch !== defaultBranch);
  if (!staysOpen) return;

  throw new UserError(`Nothing was changed: other branches than ${defaultBranch} can use the environment ${name}`, {
    code: "input_invalid",
    hint: `Open Settings, Environments, ${name}. Under "Deployment branches and tags", select only ${defaultBranch}.`,
  });
}

async function planReviewers(call: CommandCall, remote: RemoteState, name: string, names: readonly string[]) {
  const reviewers = await Promise.all(names.map((reviewer) => findReviewer(call, remote, reviewer)));
  const preventsSelfReview = names.join().toLowerCase() !== remote.login.toLowerCase();
  const rule = preventsSelfReview ? "Nobody can approve their own command." : "You approve your own changes.";

  const apply = async () => {
    const protection = { name, reviewers, preventsSelfReview };
    const kept = await protectEnvironment(remote.github, protection, call).catch((error: unknown) => {
      const needsEnterprise =
        !remote.branch.isPublic && error instanceof UserError && failureStatus(error.cause) === 422;
      throw needsEnterprise ? reviewersUnavailable(name) : error;
    });

    const dropped = names.filter((_, index) => !kept.some((id) => id === reviewers[index]?.id));
    if (dropped.length > 0) throw reviewersDropped(name, dropped.join(", "));
  };
  return { details: [`Reviewers: ${names.join(", ")}. ${rule} Admins can't bypass the review.`], apply };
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

function reviewersUnavailable(name: string): UserError {
  return new UserError(`Cannot set the reviewers of ${name}: a private repository needs GitHub Enterprise for them`, {
    code: "approval_unavailable",
    hint: "Use --mode solo. Or approve by comment: pass --bot new (docs/guides/bot.md), and no --reviewers.",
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
