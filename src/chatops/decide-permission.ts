/** Applies the permission rules. The first matching rule decides. If no rule matches, the command is denied. */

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
 * Every role in `nodeRoles` must be allowed, and an unknown role counts as both. `approve` and `reject` are always
 * denied here, so callers must check the command being approved instead.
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

  const decisions = rolesToCheck(subject.name, nodeRoles).map((role) =>
    decideForNodeRole(subject, person, rules, role),
  );
  return decisions.find(({ kind }) => kind === "denied") ?? decisions[0] ?? noRuleMatches(subject.name);
}

function denyApprovalCommand(name: CommandName): PermissionDecision {
  const reason = `${name} needs permission for the requested command`;
  return { kind: "denied", rule: undefined, reason };
}

const bothRoles: readonly Role[] = ["controlplane", "worker"];

/**
 * Lists the node roles that a command needs permission for.
 *
 * In the result, undefined stands for the rules without `nodes`.
 */
export function rolesToCheck(
  name: CommandName,
  nodeRoles: readonly (Role | undefined)[],
): readonly (Role | undefined)[] {
  if (findCommand(name)?.changesAllNodes) return [undefined, ...bothRoles];
  if (nodeRoles.length === 0) return [undefined];
  return [...new Set(nodeRoles.flatMap((role) => (role === undefined ? bothRoles : [role])))];
}

/** A command that the permission rules apply to. */
export interface RuledCommand {
  readonly name: CommandName;
  readonly risk: RuledRisk;
}

/** Decides for one node role, by the first rule that matches. */
function decideForNodeRole(
  subject: RuledCommand,
  person: Person,
  rules: readonly ResolvedRule[],
  nodeRole: Role | undefined,
): PermissionDecision {
  // Permission for `join` covers only empty disks. Overwriting a disk also requires permission for `replace`.
  if (subject.name === "join" && subject.risk === "destroy") {
    const join = decideForNodeRole({ name: "join", risk: "change" }, person, rules, nodeRole);
    return join.kind === "denied"
      ? join
      : decideForNodeRole({ name: "replace", risk: "destroy" }, person, rules, nodeRole);
  }

  const index = rules.findIndex((rule) => ruleMatches(rule, subject, nodeRole));
  const rule = rules[index];
  if (rule === undefined) return noRuleMatches(subject.name);

  const what = rule.nodes === undefined ? subject.name : `${subject.name} on ${nodeRoleLabels[rule.nodes]}`;
  const missing = unmetCondition(rule, person);
  const position = index + 1;
  if (missing !== undefined) {
    return { kind: "denied", rule: position, reason: `Permission rule ${position} applies to ${what} and ${missing}` };
  }

  if (subject.name === "sync") {
    // The commands that a sync includes must be allowed too. A rule that explicitly lists `sync` overrides denials from
    // later rules, but not from earlier ones.
    const isOverridden = (part: PermissionDecision) => {
      const isFromEarlierRule = part.rule !== undefined && part.rule < position;
      return rule.commands?.includes("sync") && !isFromEarlierRule;
    };
    const denied = partsOfSync(nodeRole)
      .map(([name, role]) => decideForNodeRole({ ...subject, name }, person, rules, role))
      .find((part) => part.kind === "denied" && !isOverridden(part));
    if (denied) return { ...denied, reason: `sync includes apply, upgrade and upgrade-k8s. ${denied.reason}` };
  }

  return { kind: "allowed", rule: position, reason: `Permission rule ${position} allows ${what}` };
}

/**
 * Lists the commands that a sync includes, each with the node role to check.
 *
 * A sync of only workers doesn't upgrade Kubernetes.
 */
function partsOfSync(role: Role | undefined): readonly (readonly [CommandName, Role | undefined])[] {
  const kubernetes = role === "worker" ? [] : rolesToCheck("upgrade-k8s", []);
  return [["apply", role], ["upgrade", role], ...kubernetes.map((nodeRole) => ["upgrade-k8s", nodeRole] as const)];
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

/**
 * Returns the minimum repository role that a rule requires of this user, or undefined if it requires none.
 *
 * Without an explicit `role`, listed users still need `defaultRole`, because anyone can register an abandoned login.
 * Apps are exempt because they have no role, and team members because their membership is managed.
 */
function minRoleOf({ role, users, userIds, teams }: ResolvedRule, person: Person): RepositoryRole | undefined {
  const isApp = users !== undefined && person.login.endsWith("[bot]");
  const isListed = userIds?.includes(person.id) === true;
  const isDecidedByTeam = teams !== undefined && (!isListed || teams.some((team) => person.teams.includes(team)));
  return role ?? (isApp || isDecidedByTeam ? undefined : defaultRole);
}

/** Returns why a rule denies a user, as the end of a sentence. Returns undefined if the rule allows the user. */
function unmetCondition(rule: ResolvedRule, person: Person): string | undefined {
  const { users, userIds = [], teams } = rule;
  const listsUsersOrTeams = users !== undefined || teams !== undefined;
  const minRole = minRoleOf(rule, person) ?? "none";
  if (ranks[person.role] < ranks[minRole]) {
    return `requires the role ${minRole}. Your role is ${person.role}`;
  }

  const isListed = userIds.includes(person.id) || (teams ?? []).some((team) => person.teams.includes(team));
  return !listsUsersOrTeams || isListed ? undefined : "doesn't list you or your teams";
}

/** Allows a command such as `help` to anyone who may run some other command. */
function decideRiskFreeCommand(person: Person, rules: readonly ResolvedRule[]): PermissionDecision {
  const allowed = commandTable
    .filter(isSubjectToRules)
    .flatMap((entry) => [undefined, ...bothRoles].map((role) => decideForNodeRole(entry, person, rules, role)))
    .find(({ kind }) => kind === "allowed");
  if (allowed === undefined) {
    return { kind: "denied", rule: undefined, reason: "No permission rule allows you to run any command" };
  }
  return { ...allowed, reason: `Anyone who can run another command can run this one. ${allowed.reason}` };
}
