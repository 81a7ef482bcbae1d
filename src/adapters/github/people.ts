import type { Identity, People, Person, RepositoryRole } from "../../chatops/permission.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus, type Lookup, lookUp } from "./github-error.ts";

/**
 * Creates the lookups of roles, user IDs and team members.
 *
 * @param teams a separate connection for team members, which a workflow's own token can't read
 */
export function connectPeople(github: GitHub, { teams = github }: { readonly teams?: GitHub } = {}): People {
  return {
    role: (person, options) => readRole(github, person, options),
    userId: (login, options) => findUserId(github, login, options),
    // GitHub looks members up by login, which may now belong to another person.
    isTeamMember: async (team, { id, login }, options) =>
      (await isTeamMember(teams, team, login, options)) && (await findUserId(github, login, options)) === id,
  };
}

/** Reads a person's role in the repository. Returns `none` if the login now belongs to another person. */
export async function readRole(github: GitHub, person: Identity, options: GitHubCallOptions): Promise<Person["role"]> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.getCollaboratorPermissionLevel({ ...repo, username: person.login });
  const data = (await awaitApi(call.catch(ignoreStatus(404)), "look up the user's permission"))?.data;
  if (data?.user?.id !== person.id) return "none";

  // A custom role counts as its base permission.
  return roles.find((role) => role === data.role_name) ?? roles.find((role) => role === data.permission) ?? "none";
}

/** Checks whether a person's role is higher than `read`, which everyone has in a public repository. */
export async function hasRole(github: GitHub, person: Identity, options: GitHubCallOptions): Promise<boolean> {
  const role = await readRole(github, person, options);
  return role !== "none" && role !== "read";
}

/** Returns the ID of the user with this login, or undefined if there is none. */
export async function findUserId(
  github: GitHub,
  username: string,
  options: GitHubCallOptions,
): Promise<number | undefined> {
  const { rest, request } = await openApi(github, options);
  const call = rest.users.getByUsername({ username, request }).catch(ignoreStatus(404));
  return (await awaitApi(call, `look up the user ${username}`))?.data.id;
}

/**
 * Tells whether the user is an active member of the team.
 *
 * @param team `organization/team`
 */
export async function isTeamMember(github: GitHub, team: string, username: string, options: GitHubCallOptions) {
  const { rest, request } = await openApi(github, options);
  const [org = "", slug = ""] = team.split("/");
  const call = rest.teams.getMembershipForUserInOrg({ org, team_slug: slug, username, request });
  const response = await awaitApi(call.catch(ignoreStatus(404)), `look up the members of ${team}`, "members: read");
  return response?.data.state === "active";
}

const roles: readonly RepositoryRole[] = ["read", "triage", "write", "maintain", "admin"];

/** Looks up the ID of `organization/team`. GitHub hides teams from anyone outside the organization. */
export async function findTeam(
  github: GitHub,
  team: string,
  options: GitHubCallOptions,
): Promise<Lookup<{ id: number }>> {
  const { rest, request } = await openApi(github, options);
  const [org = "", slug = ""] = team.split("/");
  return lookUp(rest.teams.getByName({ org, team_slug: slug, request }), `find the team ${team}`, ({ id }) => ({ id }));
}

/** Checks whether a user owns the repository. Only an organization can have members that GitHub doesn't show. */
export async function isPersonalRepository(github: GitHub, options: GitHubCallOptions): Promise<boolean> {
  const { rest, repo } = await openApi(github, options);
  const { data } = await awaitApi(rest.repos.get(repo), "find the repository's owner", "contents: read");
  return data.owner.type === "User";
}
