import type { Role } from "../talos/role.ts";
import type { CommandName, Risk } from "./command.ts";
import { commandTable } from "./command-table.ts";

export type RepositoryRole = "read" | "triage" | "write" | "maintain" | "admin";

/** An entry of the `permissions` setting. A user needs `role`, and must be in `users` or `teams` if either is set. */
export interface PermissionRule {
  /** Command names or risks (default: all). */
  readonly commands?: readonly string[];
  /** Limits the rule to nodes with this role. */
  readonly nodes?: Role;
  /** The minimum repository role. */
  readonly role?: RepositoryRole;
  readonly users?: readonly string[];
  /** Team names in the form `organization/team`. */
  readonly teams?: readonly string[];
}

export interface ResolvedRule extends PermissionRule {
  /** The GitHub IDs of `users`. Logins that don't exist are omitted. */
  readonly userIds?: readonly number[];
}

/** A GitHub account. Compare accounts by ID, because a login can be renamed and then claimed by someone else. */
export interface Identity {
  readonly id: number;
  readonly login: string;
}

export interface Person extends Identity {
  readonly role: RepositoryRole | "none";
  /** The user's teams, limited to those that appear in the rules. */
  readonly teams: readonly string[];
}

interface Cancellable {
  readonly signal: AbortSignal;
}

/** Looks up users' roles, IDs and teams. The GitHub adapter implements this interface. */
export interface People {
  role(person: Identity, options: Cancellable): Promise<RepositoryRole | "none">;
  /** @returns undefined if the login doesn't exist */
  userId(login: string, options: Cancellable): Promise<number | undefined>;
  isTeamMember(team: string, person: Identity, options: Cancellable): Promise<boolean>;
}

const permissionRisks = ["read", "change", "destroy"] as const satisfies readonly Risk[];

/** The risks that permission rules apply to. */
export type RuledRisk = (typeof permissionRisks)[number];

/** Checks whether permission rules apply to a command with this risk. */
export function isSubjectToRules<T extends { readonly risk: Risk }>(
  entry: T,
): entry is T & { readonly risk: RuledRisk } {
  return permissionRisks.some((risk) => risk === entry.risk);
}

/** The valid values of a rule's `commands`. */
export const permissionNames: readonly (CommandName | RuledRisk)[] = [
  ...permissionRisks,
  ...commandTable.filter(isSubjectToRules).map(({ name }) => name),
];

/** Checks whether a rule applies to a command on nodes with this role, regardless of the user. */
export function ruleMatches(
  { commands, nodes }: PermissionRule,
  command: { readonly name: string; readonly risk: RuledRisk },
  nodeRole: Role | undefined,
): boolean {
  const isNamed = commands === undefined || commands.includes(command.name) || commands.includes(command.risk);
  return isNamed && (nodes === undefined || nodes === nodeRole);
}
