/** Plans the GitHub repository settings. A setting that the token can't read becomes a manual step. */

import { listRunners, readForkApproval } from "../../adapters/github/actions-settings.ts";
import { createLabel, findLabel, requireForkApproval } from "../../adapters/github/configure-repository.ts";
import { isSelfHosted } from "../../adapters/github/read-workflow.ts";
import type { Settings } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import { issueLabel } from "../../shared/own-issue.ts";
import { hasLabel } from "../doctor/check-runners.ts";
import { needsSecondPerson, type Reviews } from "../doctor/examine-owners.ts";
import type { CommandCall } from "../terminal/command.ts";
import { planEnvironments } from "./plan-environments.ts";
import { planLabelFile } from "./plan-label-file.ts";
import { type ProtectionPlan, planProtection } from "./plan-protection.ts";
import type { Runner } from "./runner.ts";
import { hasEnvironments, type SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";
import { type BranchGuard, type Exposure, type SecretPlace, whyUnguarded } from "./why-unguarded.ts";

type Steps = Promise<readonly SetupStep[]>;

export interface DesiredRepository {
  readonly settings: Settings;
  /** The chosen reviewers, by cluster name. */
  readonly reviewers: ReadonlyMap<string, readonly string[]>;
  readonly runner: Runner;
}

export interface RepositoryPlan extends ProtectionPlan {
  readonly reviews: Reviews;
  /** Why secrets can't be stored safely, if the GitHub plan has no environments to protect them. */
  readonly exposure: Exposure | undefined;
}

/** Plans fork approval, environments, labels, the runner and, if a second user approves, branch protection. */
export async function planRepository(
  call: CommandCall,
  state: SetupState,
  { settings, reviewers, runner }: DesiredRepository,
): Promise<RepositoryPlan> {
  const runnerLabels = [runner.label, ...settings.clusters.flatMap((cluster) => cluster.runner ?? [])];
  const forks = runnerLabels.some((label) => isSelfHosted([label])) ? await planForks(call, state) : [];
  const { steps, reviews, places } = await planEnvironments(call, state, settings, reviewers);
  const protection = await planProtection(call, state, { settings, reviews });

  const trustsWriters = !needsSecondPerson(settings, reviews);
  const branch = { name: state.defaultBranch, trustsWriters, isReviewed: protection.isReviewed };
  for (const place of places) refuseUnguarded(place, branch);
  const exposure = hasEnvironments(state) ? undefined : whyUnguarded({ kind: "repository" }, branch);

  const others = [
    ...(await planLabels(call, state, settings)),
    ...(await planLabelFile(call, state, labelsOf(settings.bot))),
    ...(await planRunner(call, state, runner)),
  ];
  return { steps: [...forks, ...steps, ...protection.steps, ...others], files: protection.files, reviews, exposure };
}

function refuseUnguarded(place: SecretPlace, branch: BranchGuard): void {
  const exposure = whyUnguarded(place, branch);
  if (exposure === undefined) return;
  throw new UserError(`Nothing was changed: ${exposure.reason}`, { code: "input_invalid", hint: exposure.hint });
}

async function planForks(call: CommandCall, { remote }: SetupState): Steps {
  if (remote?.branch.isPublic === false) return [];
  const policy = remote && (await readForkApproval(remote.github, call));
  if (policy?.kind === "found" && policy.value === "all_external_contributors") return [];

  const step = {
    title: 'Enable "Require approval for all external contributors"',
    details: ["Jobs from forks can use your runner, unless it refuses them as the Compose runner does."],
    manual: "Open Settings, Actions, General.",
  };
  if (remote === undefined || policy?.kind !== "found") return [step];
  return [{ ...step, creates: ["fork approval"], apply: () => requireForkApproval(remote.github, call) }];
}

/** Lists the labels that a repository needs. Only the bot takes labels as commands. */
export function labelsOf(bot: Settings["bot"]): readonly string[] {
  return [issueLabel, ...(bot ? ["talos/diff", "talos/sync", "talos/apply/all", "talos/upgrade/all"] : [])];
}

async function planLabels(call: CommandCall, { remote }: SetupState, { bot }: Settings): Steps {
  if (remote === undefined) return [];

  const names = labelsOf(bot);
  const found = await Promise.all(names.map((name) => findLabel(remote.github, name, call)));
  return names
    .filter((_, index) => found[index]?.kind === "missing")
    .map((name) => ({
      title: `Create the label ${name}`,
      brief: ["Create labels", name],
      manual: "Open Issues, Labels.",
      creates: [`label ${name}`],
      apply: () => createLabel(remote.github, name, call),
    }));
}

const checkTailscale: SetupStep = {
  title: "Check that Tailscale lets tag:talos-chatops reach the ports 50000 and 6443 of your nodes",
  details: ["A cluster with a single node needs a router outside Kubernetes, because a drain stops the router's pod."],
  manual: "See docs/guides/runners.md.",
};

const addTunnel: SetupStep = {
  title: "Add your tunnel's step to each job that uses the talosconfig",
  manual: "See docs/guides/runners.md.",
};

/** Plans the manual step that gives the runner access to the nodes, unless that runner is already set up. */
async function planRunner(call: CommandCall, { remote, workflows }: SetupState, runner: Runner): Steps {
  const { kind, label, usesCompose } = runner;
  if (kind === "tailscale") return workflows.some(({ usesTailscale }) => usesTailscale) ? [] : [checkTailscale];
  if (kind === "hosted")
    return workflows.some(({ nodeRunner, usesTailscale }) => nodeRunner === label && !usesTailscale) ? [] : [addTunnel];
  if (kind === "scale-set" || usesCompose) return [];

  const found = remote && (await listRunners(remote.github, call));
  if (found?.kind === "found" && found.value.runners.some((each) => hasLabel(each, label))) return [];

  return [
    {
      title: `Start a runner with the label ${label}, or a scale set with that name`,
      manual: "Run setup again with --compose, or see docs/guides/runners.md.",
    },
  ];
}
