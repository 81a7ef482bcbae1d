/** Checks that only workflows of the protected default branch get the cluster's credentials. */
import { type BranchRules, readBranchRules } from "../../adapters/github/branch-rules.ts";
import { listEnvironmentSecrets, listSecretNames } from "../../adapters/github/configure-repository.ts";
import type { GitHub, GitHubCallOptions } from "../../adapters/github/connect-github.ts";
import { readEnvironmentRules } from "../../adapters/github/environment.ts";
import type { Lookup } from "../../adapters/github/github-error.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import type { Abortable } from "../../health/probes.ts";
import { checkBranches } from "./check-environment.ts";
import { reviewedEnvironment } from "./check-settings.ts";
import { type CodeOwners, readCodeOwners } from "./code-owners.ts";
import { type Finding, type Findings, findingsOf } from "./finding.ts";
import { isOurs, secretsEnvironment, type Workflow } from "./read-workflow.ts";

interface Subject {
  readonly clusters: readonly Cluster[];
  readonly workflows: readonly Workflow[];
  readonly defaultBranch: string;
  readonly files: RepositoryFiles;
}

const { ok, unknown, warning, error } = findingsOf("credentials");
const runSetup = "Run talos-chatops setup.";

/** What `setup` and `doctor` say about a private repository on GitHub Free. */
export const writersAreAdmins = {
  message:
    "Everyone with write access is a cluster admin: your GitHub plan has no environments or branch rules for private repositories, so any branch can read the secrets",
  hint: "Give write access only to people and Apps that may own the cluster. Or upgrade to GitHub Pro or Team, and run setup again.",
};

/** Reads the branch rules, the environments and the names of the secrets. */
export async function examineCredentials(github: GitHub, subject: Subject, options: Abortable): Promise<Findings> {
  const { clusters, defaultBranch } = subject;
  const rules = await readBranchRules(github, defaultBranch, options);
  if (rules.kind === "unavailable") {
    // An approval would be a false promise.
    const report = clusters.every(({ approvals }) => approvals.change === "none") ? warning : error;
    return [report("writers_are_admins", writersAreAdmins.message, writersAreAdmins.hint)];
  }

  const ours = subject.workflows.filter(({ uses }) => uses.some(isOurs));
  const named = ours.flatMap(({ environments }) => environments);
  const unreviewed = new Set(named.length > 0 ? named : [secretsEnvironment]);
  const findings = [
    checkRules(rules, defaultBranch),
    ...checkOwners(await readCodeOwners(subject.files, options)),
    checkExposed(await listSecretNames(github, options), ours),
  ];

  for (const name of unreviewed) findings.push(...(await examineEnvironment(github, name, subject, options)));

  const reviewed = clusters.flatMap((cluster) => reviewedEnvironment(cluster) ?? []);
  for (const name of new Set([...unreviewed, ...reviewed])) {
    findings.push(...checkTalosconfig(await listEnvironmentSecrets(github, name, options), name));
  }
  return [...findings, ...checkOidc(subject)];
}

function checkRules(rules: Exclude<BranchRules, { kind: "unavailable" }>, branch: string): Finding {
  if (rules.kind === "open") return explainOpenBranch(rules, branch);

  const page = "Check the bypass list in Settings, Rules, Rulesets, or in Settings, Branches.";
  if (rules.exempt === undefined)
    return unknown("exempt_unknown", `The token can't see who may bypass the review of ${branch}`, page);
  if (rules.exempt.length > 0) {
    return warning(
      "branch_exempt",
      `These can change ${branch} alone, so they are cluster admins: ${rules.exempt.join(", ")}`,
      page,
    );
  }

  return ok("branch_protected", `Only admins can change ${branch} without a review`);
}

function explainOpenBranch({ classic }: Extract<BranchRules, { kind: "open" }>, branch: string): Finding {
  const risk = `so writers can add a workflow to ${branch} that reads the credentials`;
  if (classic !== undefined && classic !== "unknown") {
    const message = `The branch protection lacks ${classic.join(", ")}, ${risk}`;
    return error("branch_unprotected", message, `${runSetup} Or add that in Settings, Branches.`);
  }

  const message = `No ruleset requires a review of the last push and by code owners, ${risk}`;
  const unread = `${runSetup} If you rely on classic branch protection, use an admin's token: this one can't read it.`;
  return error("branch_unprotected", message, classic === "unknown" ? unread : runSetup);
}

function* checkOwners({ path, unowned }: CodeOwners): Findings {
  if (unowned.length === 0) return;

  const message = `${unowned.join(" and ")} may have no code owner, so any writer can approve a workflow that reads the credentials`;
  yield error("owners_missing", message, `${runSetup} Or name an owner at the end of ${path}.`);
}

function checkExposed(listed: Lookup<readonly string[]>, workflows: readonly Workflow[]): Finding {
  if (listed.kind !== "found")
    return unknown("secrets_unknown", "The token can't list the secrets", "Use a repository admin's token.");

  const credentials = ["TALOSCONFIG", "TALOS_SNAPSHOT_KEY", ...workflows.flatMap(({ secrets }) => secrets)];
  const exposed = listed.value.filter((name) => credentials.includes(name));
  if (exposed.length === 0) return ok("secrets_scoped", "No credential is a repository or organization secret");

  const fix = "Let setup store them in the environments. Then remove them in Settings, Secrets and variables, Actions.";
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

  return [
    unknown("environment_unknown", `The token can't read the rules of ${name}`, "Use a token with Actions: read."),
  ];
}

function* checkTalosconfig(listed: Lookup<readonly string[]>, environment: string): Findings {
  if (listed.kind !== "found" || listed.value.includes("TALOSCONFIG")) return;

  const fix = `${runSetup} Don't keep a talosconfig on the runner: any branch can read it there.`;
  yield error("secret_missing", `The environment ${environment} has no secret TALOSCONFIG`, fix);
}

function* checkOidc({ clusters, defaultBranch }: Subject): Findings {
  if (!clusters.some(({ secrets }) => secrets.akeyless?.accessType === "github")) return;

  const fix = `Make its role require the claims repository, environment and ref=refs/heads/${defaultBranch}.`;
  yield unknown("oidc_unknown", "Cannot tell whether Akeyless accepts logins from other branches", fix);
}
