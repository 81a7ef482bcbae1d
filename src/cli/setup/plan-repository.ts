/** The repository settings that commands need. What the token can't read becomes a step for the user. */
import { listRunners, readForkApproval } from "../../adapters/github/actions-settings.ts";
import {
  allowBranch,
  createLabel,
  findLabel,
  protectEnvironment,
  requireForkApproval,
} from "../../adapters/github/configure-repository.ts";
import { driftLabel } from "../../adapters/github/drift-issue.ts";
import { readEnvironmentRules } from "../../adapters/github/environment.ts";
import { failureStatus } from "../../adapters/github/github-error.ts";
import { findTeam, findUserId } from "../../adapters/github/people.ts";
import type { Settings } from "../../cluster/cluster.ts";
import { UserError } from "../../errors.ts";
import { hasLabel } from "../doctor/check-runners.ts";
import type { CommandCall } from "../io/command.ts";
import { chooseReviewers } from "./choose.ts";
import type { Remote, SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

type Steps = Promise<readonly SetupStep[]>;

export async function planRepository(call: CommandCall, state: SetupState, settings: Settings, runner: string): Steps {
  const steps = [...(await planForks(call, state))];
  const reviewed = settings.clusters.filter(({ approvals }) => Object.values(approvals).includes("environment"));
  for (const name of new Set(reviewed.flatMap(({ environment }) => environment ?? []))) {
    steps.push(...(await planEnvironment(call, state, name)));
  }
  return [
    ...steps,
    ...(await planLabels(call, state, settings)),
    ...(await planRunner(call, state, runner)),
    ...planSnapshots(state, settings),
  ];
}

async function planForks(call: CommandCall, { remote }: SetupState): Steps {
  if (remote?.branch.isPublic === false) return [];
  const policy = remote && (await readForkApproval(remote.github, call));
  if (policy?.kind === "found" && policy.value === "all_external_contributors") return [];
  const step = {
    title: 'Turn on "Require approval for all external contributors"',
    details: [
      "In a public repository, a fork can add a workflow that uses your runner. Read it before you approve it.",
    ],
    manual: "Open Settings, Actions, General.",
  };
  return [
    remote && policy?.kind === "found" ? { ...step, apply: () => requireForkApproval(remote.github, call) } : step,
  ];
}

/** An environment that has reviewers keeps its rules. `doctor` checks them. */
async function planEnvironment(call: CommandCall, { remote, defaultBranch }: SetupState, name: string): Steps {
  const manual = "Open Settings, Environments.";
  const protect = { title: `Create the environment ${name} with required reviewers`, manual };
  const limit = { title: `Limit ${name} to the branch ${defaultBranch}`, manual };
  const found = remote && (await readEnvironmentRules(remote.github, name, call));
  if (remote === undefined || found?.kind === "forbidden") return [protect, limit];
  const { reviewers = [], branches = [] } = found?.kind === "found" ? found.value : {};
  const allow = { ...limit, apply: () => allowBranch(remote.github, name, defaultBranch, call) };
  const isListed = typeof branches !== "string" && branches.includes(defaultBranch);
  if (reviewers.length === 0)
    return [{ ...protect, ...(await planReviewers(call, remote, name)) }, ...(isListed ? [] : [allow])];
  if (call.options.text("reviewers")) call.output.say(`note: ${name} keeps its reviewers: ${reviewers.join(", ")}`);
  return isListed || typeof branches === "string" ? [] : [allow];
}

async function planReviewers(call: CommandCall, remote: Remote, name: string) {
  const names = await chooseReviewers(call, name, remote.login);
  const reviewers = await Promise.all(names.map((reviewer) => findReviewer(call, remote, reviewer)));
  const preventsSelfReview = names.join().toLowerCase() !== remote.login.toLowerCase();
  const rule = preventsSelfReview ? "Nobody can approve their own command." : "You approve your own changes.";
  return {
    details: [`Reviewers: ${names.join(", ")}. ${rule}`],
    apply: () =>
      protectEnvironment(remote.github, { name, reviewers, preventsSelfReview }, call).catch((error: unknown) => {
        if (remote.branch.isPublic || !(error instanceof UserError) || failureStatus(error.cause) !== 422) throw error;
        throw new UserError(
          `Cannot set the reviewers of ${name}: a private repository needs GitHub Enterprise for them`,
          {
            code: "approval_unavailable",
            hint: "Use --mode solo, or approve by comment with the bot (docs/bot.md).",
          },
        );
      }),
  };
}

async function findReviewer(call: CommandCall, { github }: Remote, name: string) {
  const team = name.includes("/") ? await findTeam(github, name, call) : undefined;
  if (team?.kind === "found") return { type: "Team", id: team.value.id } as const;
  const id = team ? undefined : await findUserId(github, name, call);
  if (id !== undefined) return { type: "User", id } as const;
  throw new UserError(`Unknown reviewer ${name}`, {
    code: "input_invalid",
    hint: "Check the name. For a team, the token needs the scope read:org.",
  });
}

/** Only the bot takes labels as commands. */
async function planLabels(call: CommandCall, { remote }: SetupState, { bot }: Settings): Steps {
  if (remote === undefined) return [];
  const names = [driftLabel, ...(bot ? ["talos/diff", "talos/apply/all", "talos/upgrade/all"] : [])];
  const found = await Promise.all(names.map((name) => findLabel(remote.github, name, call)));
  return names
    .filter((_, index) => found[index]?.kind === "missing")
    .map((name) => ({
      title: `Create the label ${name}`,
      manual: "Open Issues, Labels.",
      apply: () => createLabel(remote.github, name, call),
    }));
}

async function planRunner(call: CommandCall, { remote }: SetupState, label: string): Steps {
  const found = remote && (await listRunners(remote.github, call));
  if (found?.kind === "found" && found.value.runners.some((runner) => hasLabel(runner, label))) return [];
  return [
    { title: `Start a runner with the label ${label}, or a scale set with that name`, manual: "See docs/runners.md." },
  ];
}

function planSnapshots({ remote }: SetupState, { clusters }: Settings): readonly SetupStep[] {
  return clusters
    .filter(
      ({ snapshots }) =>
        remote?.branch.isPublic !== false && snapshots.beforeControlPlanes && snapshots.recipients.length === 0,
    )
    .map(({ name }) => ({
      title: `Add an age public key to snapshots.recipients of ${name} in the settings`,
      manual: "In a public repository, etcd snapshots must be encrypted before a control plane node can reboot.",
    }));
}
