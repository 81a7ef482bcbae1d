import { decidePermission } from "../../chatops/decide-permission.ts";
import { type PermissionRule, type Person, ruleMatches } from "../../chatops/permission.ts";
import type { Cluster, Settings } from "../../desired/cluster/cluster.ts";
import { isBranchApproval } from "../../desired/cluster/is-branch-approval.ts";
import { plural } from "../../shared/plain-text.ts";
import { type Findings, findingsOf } from "./finding.ts";

const { ok, unknown, warning, error } = findingsOf("settings");

/** Checks that each cluster's approvals can work, and that no clusters share an environment. */
export function* checkSettings({ path, clusters, bot }: Settings): Findings {
  const nodes = clusters.flatMap((cluster) => cluster.nodes);
  const facts = [plural(clusters.length, "cluster"), plural(nodes.length, "node"), bot ? `App ${bot.appId}` : "no bot"];
  yield ok("settings_valid", `${path} is valid: ${facts.join(", ")}`);

  for (const cluster of clusters) {
    yield* checkApprovals(cluster);
    yield* checkSyncRules(cluster);
  }

  for (const [environment, group] of Map.groupBy(clusters, (cluster) => cluster.environment)) {
    if (environment === undefined || group.length === 1) continue;
    const message = `The clusters ${group.map(({ name }) => name).join(" and ")} share the secrets and reviewers of the environment ${environment}`;
    yield warning("environment_shared", message, "Give each cluster its own environment.");
  }
}

/** Finds the permission rule that decides who may sync all nodes. */
export function ruleForSync({ permissions }: Cluster): PermissionRule | undefined {
  return permissions.find((rule) => ruleMatches(rule, { name: "sync", risk: "change" }, "controlplane"));
}

/** Checks for the single-user setup: changes need no approval, and destructive commands run only in the CLI. */
function isSolo({ approvals }: Pick<Cluster, "approvals">): boolean {
  return approvals.change === "none" && approvals.destroy === "cli";
}

function* checkApprovals({ name, approvals, environment }: Cluster): Findings {
  const modes = Object.values(approvals);
  if (modes.includes("environment") && environment === undefined) {
    const fix = `Add \`environment: talos-${name}\` to the cluster, or set its \`approvals\` to \`comment\`.`;
    yield error(
      "environment_unnamed",
      `The cluster ${name} requires approval from environment reviewers, but has no environment`,
      fix,
    );
  }
  if (isSolo({ approvals })) {
    yield ok(
      "approval_solo",
      `Changes to the cluster ${name} don't require approval. Destructive commands run only from the CLI`,
    );
  } else if (approvals.change === "none") {
    const fix = "Set `approvals.change` to `environment` or `comment`.";
    yield warning("approval_none", `Changes to the cluster ${name} don't require approval`, fix);
  }
}

/** Warns if `permissions` restrict `sync`, although any user with write access can start a sync by pushing. */
function* checkSyncRules(cluster: Cluster): Findings {
  if (!isBranchApproval(cluster)) return;

  const unlistedWriter: Person = { id: 0, login: "", role: "write", teams: [] };
  const decision = decidePermission({ name: "sync" }, unlistedWriter, cluster.permissions, ["controlplane", "worker"]);
  if (decision.kind === "allowed") return;

  const message = `\`permissions\` limit who may run sync on the cluster ${cluster.name}, but don't apply to pushes and merges. Anyone who can push to the default branch, including bots, controls the nodes`;
  const fix =
    "Add a reviewer, or set `onMerge: ask`. If you trust everyone with write access, allow them all to run sync.";
  yield warning("permissions_bypassed", message, fix);
}

/** A user or team from the permission rules. */
export interface NamedPeople {
  readonly login: string;
  readonly kind: "user" | "team";
  readonly found: boolean | "unknown";
}

/** Reports whether the users and teams in `permissions` exist. */
export function* checkPeople(named: readonly NamedPeople[]): Findings {
  for (const { kind, login } of named.filter(({ found }) => found === false)) {
    yield error(`${kind}_missing`, `Unknown ${kind} ${login} in \`permissions\``, "Correct the name or remove it.");
  }
  for (const { kind, login } of named.filter(({ found }) => found === "unknown")) {
    const fix = "Use a token that can read the organization's members (`read:org`, or Members: read).";
    yield unknown(`${kind}_unknown`, `Cannot determine whether the ${kind} ${login} in \`permissions\` exists`, fix);
  }
  if (named.length > 0 && named.every(({ found }) => found === true)) {
    yield ok("people_found", `All users and teams in \`permissions\` exist (${named.length})`);
  }
}

/** Warns if the local settings differ from those on the default branch. */
export function* checkBranchSettings(local: string | undefined, remote: string, branch: string): Findings {
  if (local === undefined || local === remote) return;
  const message = `Your local settings differ from those on the branch ${branch}, which GitHub and these checks use`;
  yield warning("settings_differ", message, `Run git pull, or merge your changes into ${branch} if you made any.`);
}
