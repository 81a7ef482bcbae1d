/** Checks that only workflows of the default branch get the cluster's credentials, and who can change them. */

import { type BranchRules, readBranchRules } from "../../adapters/github/branch-rules.ts";
import { listEnvironmentSecrets, listSecretNames } from "../../adapters/github/configure-repository.ts";
import type { GitHub, GitHubCallOptions } from "../../adapters/github/connect-github.ts";
import { readEnvironmentRules } from "../../adapters/github/environment.ts";
import { type Lookup, withReason } from "../../adapters/github/github-error.ts";
import { isOurs, secretsEnvironment, type Workflow } from "../../adapters/github/read-workflow.ts";
import type { Settings } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { reviewedEnvironment } from "../../desired/cluster/reviewed-environment.ts";
import { credentialsOf } from "../../desired/cluster/runner-needs.ts";
import type { Abortable } from "../../health/probes.ts";
import { checkBotMerges } from "./check-bot-merges.ts";
import { checkBranches } from "./check-environment.ts";
import {
  checkOwners,
  needsApproval,
  needsSecondPerson,
  ownsEverything,
  readOwnership,
  readReviews,
} from "./examine-owners.ts";
import { type Finding, type Findings, findingsOf } from "./finding.ts";

interface Subject extends Settings {
  readonly workflows: readonly Workflow[];
  readonly defaultBranch: string;
  readonly files: RepositoryFiles;
}

const { ok, unknown, warning, error } = findingsOf("credentials");
const runSetup = "Run talos-chatops setup.";

/** The warning that `setup` and `doctor` show for a private repository on GitHub Free. */
export const writersAreAdmins = {
  message:
    "Everyone with write access is a cluster admin: your GitHub plan has no environments or branch rules for private repositories, so any branch can read the secrets",
  hint: "Grant write access only to users and Apps that you trust with the cluster, or upgrade to GitHub Pro or Team, and run setup again.",
};

/** Creates the finding for an unprotected default branch when no command requires a second user's approval. */
function pushersAreAdmins(branch: string): Finding {
  const message = `Anyone who can push to the branch ${branch}, including bots, is a cluster admin`;
  return ok("pushers_are_admins", message);
}

/** A reminder that `doctor` always shows. It isn't a warning, because no setting can remove the risk. */
export const mergersAreAdmins = ok(
  "mergers_are_admins",
  "Anyone who can merge Kubernetes manifests is a cluster admin through Flux or Argo CD, with or without approvals",
);

/** Describes which pushes and merges the branch rule blocks. */
export function describeBranchRuleEffects(branch: string, { reviewsAll }: { readonly reviewsAll: boolean }): string {
  const blocksPushes = `The rule blocks direct pushes to the branch ${branch}`;
  if (reviewsAll) return `${blocksPushes} and all of Renovate's automerge, because every pull request needs a review`;
  return `${blocksPushes}, so Renovate needs automergeType "pr" instead of "branch". Pull requests require a review only if they change a file that has a code owner`;
}

/** Checks that the branch rules and environments protect the credentials, and that the required secrets exist. */
export async function examineCredentials(github: GitHub, subject: Subject, options: Abortable): Promise<Findings> {
  const { clusters, defaultBranch } = subject;
  const rules = await readBranchRules(github, defaultBranch, options);
  if (rules.kind === "unavailable") {
    // The GitHub plan has no branch rules. That is an error if the settings require approval, which could be bypassed.
    const report = needsApproval(subject) ? error : warning;
    return [
      report("writers_are_admins", writersAreAdmins.message, writersAreAdmins.hint),
      mergersAreAdmins,
      ...checkMissingSecrets(await listSecretNames(github, options), "the repository", subject),
      ...checkOidc(subject, defaultBranch, []),
    ];
  }

  const ourWorkflows = subject.workflows.filter(({ uses }) => uses.some(isOurs));
  const jobEnvironments = ourWorkflows.flatMap(({ environments }) => environments);
  const unreviewedEnvironments = new Set(jobEnvironments.length > 0 ? jobEnvironments : [secretsEnvironment]);
  const findings = [
    ...(await examineBranch(github, rules, subject, options)),
    mergersAreAdmins,
    checkExposedSecrets(await listSecretNames(github, options), ourWorkflows),
  ];

  for (const name of unreviewedEnvironments)
    findings.push(...(await examineEnvironment(github, name, subject, options)));

  // check-environment.ts checks the rules of the environments with reviewers. Both kinds need the secrets.
  const reviewedEnvironments = clusters.flatMap((cluster) => reviewedEnvironment(cluster) ?? []);
  for (const name of new Set([...unreviewedEnvironments, ...reviewedEnvironments])) {
    const listed = await listEnvironmentSecrets(github, name, options);
    findings.push(...checkTalosconfig(listed, name), ...checkMissingSecrets(listed, name, subject));
  }
  return [...findings, ...checkOidc(subject, defaultBranch, [...unreviewedEnvironments])];
}

async function examineBranch(
  github: GitHub,
  rules: Exclude<BranchRules, { kind: "unavailable" }>,
  subject: Subject,
  options: Abortable,
): Promise<Findings> {
  const { defaultBranch: branch, files } = subject;
  const reviews = await readReviews(github, subject, options);
  if (!needsSecondPerson(subject, reviews)) {
    const unprotectedFindings = rules.kind === "open" ? [pushersAreAdmins(branch)] : [];
    return [...unprotectedFindings, ...(await checkBotMerges(rules, subject, options))];
  }
  if (rules.kind === "open") return [explainUnprotectedBranch(rules, branch)];

  const ownership = await readOwnership(github, { settings: subject, files, reviews }, options);
  const ruleEffects = describeBranchRuleEffects(branch, { reviewsAll: rules.reviewsAll || ownsEverything(ownership) });
  const bots = await checkBotMerges(rules, subject, options);
  return [checkBypassList(rules, branch), ok("rule_stops", ruleEffects), ...checkOwners(ownership), ...bots];
}

function checkBypassList(rules: Extract<BranchRules, { kind: "reviewed" }>, branch: string): Finding {
  const page = "Check the bypass list in Settings, Rules, Rulesets, or in Settings, Branches.";
  if (rules.exempt === undefined)
    return unknown("exempt_unknown", `The token can't see who may bypass the review on the branch ${branch}`, page);
  if (rules.exempt.length > 0) {
    return warning(
      "branch_exempt",
      `The following can change the branch ${branch} without a review, so they are cluster admins: ${rules.exempt.join(", ")}`,
      page,
    );
  }

  return ok("branch_protected", `Only admins can skip the review by code owners on the branch ${branch}`);
}

function explainUnprotectedBranch({ classic }: Extract<BranchRules, { kind: "open" }>, branch: string): Finding {
  const risk = `so anyone with write access can add a workflow to the branch ${branch} that reads the credentials`;
  const hasWeakClassicRule = classic !== undefined && classic !== "unknown";
  if (hasWeakClassicRule) {
    const message = `The branch protection is missing ${classic.join(", ")}, ${risk}`;
    return error("branch_unprotected", message, `${runSetup} Alternatively, edit the rule in Settings, Branches.`);
  }

  const message = `No ruleset requires a review by code owners and dismisses stale approvals, ${risk}`;
  const hintIfUnreadable = `${runSetup} If you rely on classic branch protection, use an admin's token: this one can't read it.`;
  return error("branch_unprotected", message, classic === "unknown" ? hintIfUnreadable : runSetup);
}

function checkExposedSecrets(listed: Lookup<readonly string[]>, workflows: readonly Workflow[]): Finding {
  if (listed.kind !== "found")
    return unknown(
      "secrets_unknown",
      withReason("The token can't list the secrets", listed),
      "Use a repository admin's token.",
    );

  const credentials = ["TALOSCONFIG", "TALOS_SNAPSHOT_KEY", ...workflows.flatMap(({ secrets }) => secrets)];
  const exposed = listed.value.filter((name) => credentials.includes(name));
  if (exposed.length === 0) return ok("secrets_scoped", "No credential is a repository or organization secret");

  const fix =
    "Run setup to store them in the environments. Then remove them in Settings, Secrets and variables, Actions.";
  return error(
    "secrets_exposed",
    `Any branch can read these repository or organization secrets: ${exposed.join(", ")}`,
    fix,
  );
}

async function examineEnvironment(github: GitHub, name: string, subject: Subject, options: GitHubCallOptions) {
  const lookup = await readEnvironmentRules(github, name, options);
  if (lookup.kind === "found") return checkBranches(name, lookup.value, subject);
  if (lookup.kind === "missing")
    return [error("environment_missing", `There is no environment ${name} for the secrets`, runSetup)];

  return [unknown("environment_unknown", `The token can't read the rules of ${name}: ${lookup.reason}`)];
}

function* checkTalosconfig(listed: Lookup<readonly string[]>, environment: string): Findings {
  if (listed.kind !== "found" || listed.value.includes("TALOSCONFIG")) return;

  const fix = `${runSetup} Don't keep a talosconfig on the runner: any branch can read it there.`;
  yield error("secret_missing", `The environment ${environment} has no secret TALOSCONFIG`, fix);
}

/** Warns about missing secrets. This isn't an error, because a runner may have other access to a secret store. */
function* checkMissingSecrets(
  listed: Lookup<readonly string[]>,
  place: string,
  { clusters, workflows }: Subject,
): Findings {
  if (listed.kind !== "found") return;

  const usedByWorkflows = workflows.filter(({ uses }) => uses.some(isOurs)).flatMap(({ secrets }) => secrets);
  const needed = new Set(["SOPS_AGE_KEY", ...clusters.flatMap(credentialsOf)]);
  const unset = [...needed].filter((name) => usedByWorkflows.includes(name) && !listed.value.includes(name));
  if (unset.length > 0)
    yield warning(
      "secret_unset",
      `The workflows use secrets that are missing from ${place}: ${unset.join(", ")}`,
      runSetup,
    );
}

/**
 * Reminds the user which claims Akeyless must require for OIDC, because a workflow on any branch can get a token.
 *
 * @param unreviewed the environments of the jobs that need no review. Empty if the GitHub plan has no environments.
 */
export function checkOidc({ clusters }: Settings, branch: string, unreviewed: readonly string[]): readonly Finding[] {
  const withOidc = clusters.filter(({ secrets }) => secrets.akeyless?.accessType === "github");
  if (withOidc.length === 0) return [];

  const environments = new Set([...unreviewed, ...withOidc.flatMap((cluster) => reviewedEnvironment(cluster) ?? [])]);
  const claims = [`ref=refs/heads/${branch}`];
  if (unreviewed.length > 0) claims.push(`environment=${[...environments].join()}`);

  const fix = `Restrict the Akeyless role to your repository, and also require ${claims.join(" and ")}.`;
  return [unknown("oidc_unknown", "Cannot determine whether Akeyless accepts logins from other branches", fix)];
}
