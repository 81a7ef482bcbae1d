/** The authorization checks that the bot and the action share. */
import type { Command } from "./command.ts";
import { selectorsOf } from "./command-table.ts";
import { decidePermission, type PermissionDecision } from "./decide-permission.ts";
import type { Identity, People, PermissionRule, Person, RepositoryRole, ResolvedRule } from "./permission.ts";
import { type Selectable, selectNodes } from "./select-nodes.ts";

interface ClusterNodes {
  readonly name: string;
  readonly nodes: readonly Selectable[];
  readonly defaultBranchNodes: readonly Selectable[];
}

/**
 * Decides whether a user may run a command on the nodes that it selects.
 *
 * A pull request can change a node's role by renaming files. If the default branch disagrees about a role, the user
 * therefore needs permission for both roles. A pull request can also change addresses, which the `node_role` gate
 * covers by refusing to change a live node with a different role.
 *
 * @throws UserError `node_unknown`
 */
export function authorizeCommand(
  command: Command,
  cluster: ClusterNodes,
  { person, rules }: Rights,
): PermissionDecision {
  const selectors = selectorsOf(command);
  // Without selectors, `sync` means all nodes. A command that takes no list of nodes, such as `lock`, means none.
  const impliedNodes = "nodes" in command ? cluster.nodes : [];
  const nodes = selectors.length === 0 ? impliedNodes : selectNodes(cluster.name, cluster.nodes, selectors);

  // A role that differs from the default branch becomes undefined, which `decidePermission` treats as both roles.
  const trustedRoles = new Map(cluster.defaultBranchNodes.map(({ name, role }) => [name, role]));
  const nodeRoles = nodes.map(({ name, role }) => (trustedRoles.get(name) === role ? role : undefined));
  return decidePermission(command, person, rules, nodeRoles);
}

/**
 * How to respond to a user's commands.
 * - `denied`: a collaborator without any permission, who gets a reply.
 * - `ignored`: anyone else without permission. There is no reply, so that outsiders can't make us post comments.
 */
export type RequesterAccess = "allowed" | "denied" | "ignored";

/** A user and the permission rules of one cluster. */
export interface Rights {
  readonly person: Person;
  readonly rules: readonly ResolvedRule[];
}

/**
 * Decides whether a user's commands are handled, denied with a reply, or ignored.
 *
 * @param rights one entry per cluster. Undefined if the settings are unreadable, in which case only users who can fix
 * the settings get a reply.
 */
export function decideAccess(
  rights: readonly Rights[] | undefined,
  { role, isPublic }: { readonly role: RepositoryRole | "none"; readonly isPublic: boolean },
): RequesterAccess {
  if (rights === undefined) return isWriter(role) ? "allowed" : "ignored";
  if (rights.some(mayRunAnything)) return "allowed";
  const isOutsider = role === "none" || (role === "read" && isPublic);
  return isOutsider ? "ignored" : "denied";
}

function isWriter(role: RepositoryRole | "none"): boolean {
  return role === "write" || role === "maintain" || role === "admin";
}

/** Checks whether the user may run at least one command. `help` is allowed for exactly those users. */
function mayRunAnything({ person, rules }: Rights): boolean {
  return decidePermission({ name: "help" }, person, rules, []).kind === "allowed";
}

/** Looks up the user's current role and teams, and resolves the logins in the rules to user IDs. */
export async function resolvePermissions(
  rules: readonly PermissionRule[],
  identity: Identity,
  people: People,
  options: { readonly signal: AbortSignal },
): Promise<Rights> {
  const logins = unique(rules.flatMap(({ users = [] }) => users));
  const teams = unique(rules.flatMap((rule) => rule.teams ?? []));
  const [role, ids, memberships] = await Promise.all([
    people.role(identity, options),
    Promise.all(logins.map(async (login) => [login, await people.userId(login, options)] as const)),
    Promise.all(teams.map((team) => people.isTeamMember(team, identity, options))),
  ]);

  const idOf = new Map(ids);
  const withUserIds = (rule: PermissionRule): ResolvedRule => {
    if (rule.users === undefined) return { ...rule };
    const userIds = rule.users.map((login) => idOf.get(login)).filter((id) => id !== undefined);
    return { ...rule, userIds };
  };

  return {
    person: { ...identity, role, teams: teams.filter((_, index) => memberships[index]) },
    rules: rules.map(withUserIds),
  };
}

function unique(texts: readonly string[]): readonly string[] {
  return [...new Set(texts)];
}
