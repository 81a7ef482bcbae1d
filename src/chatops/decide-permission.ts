/**
 * Applies the permission rules. The first matching rule decides. If no rule matches, the command is denied.
 *
 * `sync` and `join --confirm` include other commands, which must be allowed too.
 */

import type { Role } from "../talos/role.ts";
import type { Command, CommandName } from "./command.ts";
import { commandTable, findCommand, riskOf } from "./command-table.ts";
import {
  isSubjectToRules,
  type Person,
  type RepositoryRole,
  type ResolvedRule,
  type RuledRisk,
  ruleMatches,
} from "./permission.ts";

export interface PermissionDecision {
  readonly kind: "allowed" | "denied";
  /** The 1-based position of the deciding rule in the settings. Undefined if no rule matched. */
  readonly rule: number | undefined;
  /** One sentence, addressed to the requester. */
  readonly reason: string;
}

type CommandOrName = Command | { readonly name: CommandName };

/**
 * Decides whether a user may run a command on nodes with the given roles.
 *
 * Every role in `nodeRoles` must be allowed, and an unknown (undefined) role counts as both. `approve` and `reject` are
 * always denied here, so callers must check the command being approved instead.
 */
export function decidePermission(
  command: CommandOrName,
  person: Person,
  rules: readonly ResolvedRule[],
  nodeRoles: readonly (Role | undefined)[],
): PermissionDecision {
  const subject = { name: command.name, risk: riskOf(command) };
  if (subject.risk === "none") return decideRiskFreeCommand(person, rules);
  if (!isSubjectToRules(subject)) return denyApprovalCommand(subject.name);

  const scopes = rolesToCheck(subject.name, nodeRoles);
  const decisions = scopes.map((scope) => decideForScope(subject, person, rules, scope));
  return decisions.find(({ kind }) => kind === "denied") ?? decisions[0] ?? noRuleMatches(subject.name);
}

function denyApprovalCommand(name: CommandName): PermissionDecision {
  const reason = `${name} needs permission for the requested command`;
  return { kind: "denied", rule: undefined, reason };
}

const bothRoles: readonly Role[] = ["controlplane", "worker"];

/** The scope of the cluster as a whole, which only the rules without `nodes` match. */
const wholeCluster = undefined;

/** What a permission is checked for: the nodes of one role, or the cluster as a whole. */
type Scope = Role | typeof wholeCluster;

const allScopes: readonly Scope[] = [wholeCluster, ...bothRoles];

/** Lists the scopes that a command needs permission for. A node with an unknown role counts as both roles. */
export function rolesToCheck(name: CommandName, nodeRoles: readonly (Role | undefined)[]): readonly Scope[] {
  if (findCommand(name)?.changesAllNodes) return allScopes;
  if (nodeRoles.length === 0) return [wholeCluster];
  return [...new Set(nodeRoles.flatMap((role) => role ?? bothRoles))];
}

/** A command that the permission rules apply to. */
export interface RuledCommand {
  readonly name: CommandName;
  readonly risk: RuledRisk;
}

function decideForScope(
  subject: RuledCommand,
  person: Person,
  rules: readonly ResolvedRule[],
  scope: Scope,
): PermissionDecision {
  // Permission for `join` covers only empty disks. With `--confirm`, it may overwrite one, so it needs `replace` too.
  if (subject.name === "join" && subject.risk === "destroy") {
    const join = decideForScope({ name: "join", risk: "change" }, person, rules, scope);
    if (join.kind === "denied") return join;
    return decideForScope({ name: "replace", risk: "destroy" }, person, rules, scope);
  }

  const index = rules.findIndex((rule) => ruleMatches(rule, subject, scope));
  const rule = rules[index];
  if (rule === undefined) return noRuleMatches(subject.name);

  const what = rule.nodes === undefined ? subject.name : `${subject.name} on ${nodeRoleLabels[rule.nodes]}`;
  const missing = unmetCondition(rule, person);
  const position = index + 1;
  if (missing !== undefined) {
    return { kind: "denied", rule: position, reason: `Permission rule ${position} applies to ${what} and ${missing}` };
  }

  if (subject.name === "sync") {
    // Any denied part denies the sync. But if this rule lists `sync` by name, only an earlier rule can deny a part.
    const listsSync = rule.commands?.includes("sync") === true;
    const isFromEarlierRule = (part: PermissionDecision) => part.rule !== undefined && part.rule < position;
    const denials = partsOfSync(scope)
      .map(([name, partScope]) => decideForScope({ ...subject, name }, person, rules, partScope))
      .filter(({ kind }) => kind === "denied");
    const denied = listsSync ? denials.find(isFromEarlierRule) : denials[0];
    if (denied) return { ...denied, reason: `sync includes apply, upgrade and upgrade-k8s. ${denied.reason}` };
  }

  return { kind: "allowed", rule: position, reason: `Permission rule ${position} allows ${what}` };
}

/** Lists the commands that a sync includes, each with its scope. A sync of only workers doesn't upgrade Kubernetes. */
function partsOfSync(scope: Scope): readonly (readonly [CommandName, Scope])[] {
  const kubernetesScopes = scope === "worker" ? [] : rolesToCheck("upgrade-k8s", []);
  return [["apply", scope], ["upgrade", scope], ...kubernetesScopes.map((each) => ["upgrade-k8s", each] as const)];
}

const nodeRoleLabels = { controlplane: "control plane nodes", worker: "workers" };

function noRuleMatches(name: CommandName): PermissionDecision {
  return { kind: "denied", rule: undefined, reason: `No permission rule matches ${name}` };
}

const ranks: Readonly<Record<RepositoryRole | "none", number>> = {
  none: 0,
  read: 1,
  triage: 2,
  write: 3,
  maintain: 4,
  admin: 5,
};

/** The minimum role for a rule without `role`, so that a rule without conditions doesn't allow everyone. */
const defaultRole: RepositoryRole = "write";

/** Returns the minimum repository role that a rule requires of this user. `unmetCondition` checks who is listed. */
function minRoleOf(rule: ResolvedRule, person: Person): RepositoryRole | "none" {
  if (rule.role !== undefined) return rule.role;
  // Apps have no role, and a team's membership is managed, so being listed is enough for both.
  if (rule.users !== undefined && person.login.endsWith("[bot]")) return "none";
  if (isInListedTeam(rule, person)) return "none";
  // Being listed as a user isn't enough, because anyone can register an abandoned login.
  if (isListedUser(rule, person)) return defaultRole;
  // Outside the rule's teams, no role would help: the user is denied for not being listed.
  return rule.teams !== undefined ? "none" : defaultRole;
}

const isListedUser = ({ userIds = [] }: ResolvedRule, person: Person) => userIds.includes(person.id);
const isInListedTeam = ({ teams = [] }: ResolvedRule, person: Person) =>
  teams.some((team) => person.teams.includes(team));

/** Returns why a rule denies a user, as the end of a sentence. Returns undefined if the rule allows the user. */
function unmetCondition(rule: ResolvedRule, person: Person): string | undefined {
  const minRole = minRoleOf(rule, person);
  if (ranks[person.role] < ranks[minRole]) return `requires the role ${minRole}. Your role is ${person.role}`;
  if (rule.users === undefined && rule.teams === undefined) return undefined;
  return isListedUser(rule, person) || isInListedTeam(rule, person) ? undefined : "doesn't list you or your teams";
}

/** Allows a command such as `help` to anyone who may run some other command. */
function decideRiskFreeCommand(person: Person, rules: readonly ResolvedRule[]): PermissionDecision {
  const allowed = commandTable
    .filter(isSubjectToRules)
    .flatMap((entry) => allScopes.map((scope) => decideForScope(entry, person, rules, scope)))
    .find(({ kind }) => kind === "allowed");
  if (allowed === undefined) {
    return { kind: "denied", rule: undefined, reason: "No permission rule allows you to run any command" };
  }
  return { ...allowed, reason: `Anyone who can run another command can run this one. ${allowed.reason}` };
}
