import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  selectNodes
} from "./chunk-RLKUKFCG.mjs";
import {
  decidePermission
} from "./chunk-KU3OFJ6Q.mjs";
import {
  selectorsOf
} from "./chunk-YAPXMYYT.mjs";

// src/chatops/authorize-command.ts
function authorizeCommand(command, cluster, { person, rules }) {
  const selectors = selectorsOf(command);
  const byDefault = "nodes" in command ? cluster.nodes : [];
  const nodes = selectors.length === 0 ? byDefault : selectNodes(cluster.name, cluster.nodes, selectors);
  const trustedRoles = new Map(cluster.defaultBranchNodes.map(({ name, role }) => [name, role]));
  const nodeRoles = nodes.map(({ name, role }) => trustedRoles.get(name) === role ? role : void 0);
  return { ...decidePermission(command, person, rules, nodeRoles), nodeRoles };
}
function decideAccess(rights, { role, isPublic }) {
  if (rights === void 0) return isWriter(role) ? "allowed" : "ignored";
  if (rights.some(mayRunAnything)) return "allowed";
  return role === "none" || role === "read" && isPublic ? "ignored" : "denied";
}
function isWriter(role) {
  return role === "write" || role === "maintain" || role === "admin";
}
function mayRunAnything({ person, rules }) {
  return decidePermission({ name: "help" }, person, rules, []).kind === "allowed";
}
async function resolvePermissions(rules, identity, people, options) {
  const logins = unique(rules.flatMap(({ users = [] }) => users));
  const teams = unique(rules.flatMap((rule) => rule.teams ?? []));
  const [role, ids, memberships] = await Promise.all([
    people.role(identity, options),
    Promise.all(logins.map(async (login) => [login, await people.userId(login, options)])),
    Promise.all(teams.map((team) => people.isTeamMember(team, identity, options)))
  ]);
  const idOf = new Map(ids);
  return {
    person: { ...identity, role, teams: teams.filter((_, index) => memberships[index]) },
    rules: rules.map((rule) => ({
      ...rule,
      ...rule.users !== void 0 && {
        userIds: rule.users.map((login) => idOf.get(login)).filter((id) => id !== void 0)
      }
    }))
  };
}
function unique(texts) {
  return [...new Set(texts)];
}

export {
  authorizeCommand,
  decideAccess,
  resolvePermissions
};
