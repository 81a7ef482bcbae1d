import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitApi,
  ignoreStatus,
  openApi
} from "./chunk-BB7ZNWSR.mjs";

// src/adapters/github/people.ts
function connectPeople(github, { teams = github } = {}) {
  return {
    role: (person, options) => readRole(github, person, options),
    userId: (login, options) => findUserId(github, login, options),
    // GitHub looks members up by login, which may now belong to another person.
    isTeamMember: async (team, { id, login }, options) => await isTeamMember(teams, team, login, options) && await findUserId(github, login, options) === id
  };
}
async function readRole(github, person, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.getCollaboratorPermissionLevel({ ...repo, username: person.login });
  const data = (await awaitApi(call.catch(ignoreStatus(404)), "look up the person's permission"))?.data;
  if (data?.user?.id !== person.id) return "none";
  return roles.find((role) => role === data.role_name) ?? roles.find((role) => role === data.permission) ?? "none";
}
async function findUserId(github, username, options) {
  const { rest, request } = await openApi(github, options);
  const call = rest.users.getByUsername({ username, request }).catch(ignoreStatus(404));
  return (await awaitApi(call, `look up the user ${username}`))?.data.id;
}
async function isTeamMember(github, team, username, options) {
  const { rest, request } = await openApi(github, options);
  const [org = "", slug = ""] = team.split("/");
  const call = rest.teams.getMembershipForUserInOrg({ org, team_slug: slug, username, request });
  const response = await awaitApi(call.catch(ignoreStatus(404)), `look up the members of ${team}`, "members: read");
  return response?.data.state === "active";
}
var roles = ["read", "triage", "write", "maintain", "admin"];

export {
  connectPeople,
  readRole
};
