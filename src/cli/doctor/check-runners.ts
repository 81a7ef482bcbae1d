import type { RegisteredRunner, Runners } from "../../adapters/github/actions-settings.ts";
import { type Lookup, withReason } from "../../adapters/github/github-error.ts";
import { atLeast } from "../../talos/images/talos-version.ts";
import { type Finding, type Findings, findingsOf } from "./finding.ts";

const { ok, unknown, warning, error } = findingsOf("runners");

/** The oldest runner version that GitHub still registers. */
const minimumVersion = "2.329.0";

/** Checks that each job's labels match a runner that is ephemeral, and that no runner is too old. */
export function* checkRunners(lookup: Lookup<Runners>, required: readonly (readonly string[])[]): Findings {
  if (lookup.kind !== "found") {
    const fix = "Use a token with Administration: read, or open Settings, Actions, Runners.";
    return yield unknown("runners_unknown", withReason("The token can't list the runners", lookup), fix);
  }

  const { runners, complete } = lookup.value;
  for (const labels of new Set(required.map((list) => list.join(", ")))) yield checkLabels(labels, runners, complete);

  const used = runners.filter((runner) => required.some((labels) => labels.every((label) => hasLabel(runner, label))));
  for (const runner of used) yield* checkLifetime(runner);

  for (const { name, version } of runners.filter(isOld)) {
    const message = `The runner ${name} has version ${version}, but GitHub registers only ${minimumVersion} or later`;
    yield error("runner_old", message, "Install the latest version and register the runner again.");
  }
}

function* checkLifetime({ name, ephemeral }: RegisteredRunner): Findings {
  const fix =
    "Use ephemeral runners (docs/guides/runners.md). Otherwise a job from any branch can leave a process behind that steals the next job's credentials.";
  if (ephemeral === false) yield error("runner_persistent", `The runner ${name} is not ephemeral`, fix);
  if (ephemeral === undefined)
    yield unknown("lifetime_unknown", `Cannot determine whether the runner ${name} is ephemeral`, fix);
}

function checkLabels(labels: string, runners: readonly RegisteredRunner[], complete: boolean): Finding {
  const matching = runners.filter((runner) => labels.split(", ").every((label) => hasLabel(runner, label)));
  const online = matching.filter((runner) => runner.online);
  if (online.length > 0) {
    return ok("runner_online", `Online with the labels ${labels}: ${online.map(({ name }) => name).join(", ")}`);
  }

  const fix = "Unless your runners start on demand, start one with these labels, or change the labels in the workflow.";
  if (matching.length > 0 && !matching.some(({ ephemeral }) => ephemeral)) {
    const names = matching.map(({ name }) => name).join(", ");
    return error(
      "runner_offline",
      `No runner with the labels ${labels} is online: ${names}`,
      "Start the runner's service.",
    );
  }
  // An idle scale set has no runners either, but it never has the label self-hosted.
  if (matching.length === 0 && /\bself-hosted\b/i.test(labels)) {
    const message = `Found no runner with the labels ${labels}`;
    const hint = "Start your runner, or use only its own label in the workflow, without self-hosted.";
    return error("runner_label", message, hint);
  }

  const caveat = complete ? "" : " The organization's runners couldn't be listed.";
  const message = `No runner with the labels ${labels} is online now`;
  return warning("runner_missing", message, fix + caveat);
}

/** Checks whether the runner has a label, ignoring case. */
export function hasLabel({ labels }: RegisteredRunner, required: string): boolean {
  return labels.some((label) => label.toLowerCase() === required.toLowerCase());
}

function isOld({ version = "" }: RegisteredRunner): boolean {
  return /^\d+\.\d+\.\d+$/.test(version) && !atLeast(version, minimumVersion);
}

/**
 * Checks that workflows from forks require approval.
 *
 * In a public repository, a pull request from a fork can add its own workflow, which can use any runner.
 */
export function checkForkApproval(policy: Lookup<string>): Finding {
  const hint = 'Choose "Require approval for all external contributors" in Settings, Actions, General.';
  const risk = "A pull request from a fork can send jobs to your self-hosted runners";

  if (policy.kind !== "found")
    return unknown(
      "forks_unknown",
      withReason(`${risk}. This token can't see whether such workflows require approval`, policy),
      hint,
    );
  if (policy.value !== "all_external_contributors") return error("forks_unapproved", `${risk}, without approval`, hint);
  return ok("forks_need_approval", "Workflows from forks require approval");
}
