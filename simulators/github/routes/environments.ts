import { openEnvironment } from "../environment.ts";
import { presentEnvironment } from "../present-environment.ts";
import { type Answer, type Call, Refusal, type Route, repositoryOf, requiredText } from "../route.ts";
import type { Environment } from "../state.ts";

const base = "/repos/:owner/:repo/environments";
const needs = ["actions=read"];

/** Deployment environments with their protection rules. */
export const environmentRoutes: readonly Route[] = [
  { method: "GET", path: base, needs, handle: listEnvironments },
  { method: "GET", path: `${base}/:name`, needs, handle: readEnvironment },
  { method: "GET", path: `${base}/:name/deployment-branch-policies`, needs, handle: listBranches },
  { method: "PUT", path: `${base}/:name`, needs: ["administration=write"], handle: writeEnvironment },
  { method: "DELETE", path: `${base}/:name`, needs: ["administration=write"], handle: deleteEnvironment },
  {
    method: "POST",
    path: `${base}/:name/deployment-branch-policies`,
    needs: ["administration=write"],
    handle: addBranch,
  },
];

export function environmentOf(call: Call): Environment {
  const environment = repositoryOf(call).environments.get(call.parameters["name"] ?? "");
  if (environment === undefined) throw new Refusal(404, "Not Found");
  return environment;
}

function listEnvironments(call: Call): Answer {
  const place = { apiUrl: call.apiUrl, repository: repositoryOf(call) };
  const environments = [...place.repository.environments.values()];
  return {
    list: environments.map((environment) => presentEnvironment(place, environment)),
    wrap: (page) => ({ total_count: environments.length, environments: page }),
  };
}

function readEnvironment(call: Call): Answer {
  const place = { apiUrl: call.apiUrl, repository: repositoryOf(call) };
  return { status: 200, body: presentEnvironment(place, environmentOf(call)) };
}

function listBranches(call: Call): Answer {
  const { id, branches, allowedBranches } = environmentOf(call);
  const names = branches === "custom" ? allowedBranches : [];
  const policies = names.map((name, index) => ({ id: id * 100 + index, node_id: "", name, type: "branch" }));
  return { list: policies, wrap: (page) => ({ total_count: policies.length, branch_policies: page }) };
}

/**
 * A private repository gets the environment even if its plan lacks the rules.
 * A reviewer without access is dropped in silence: https://github.com/eclipse-csi/otterdog/issues/556
 */
function writeEnvironment(call: Call): Answer {
  const {
    state,
    body,
    parameters: { name = "" },
  } = call;
  const { environments, isPrivate, plan, roles } = repositoryOf(call);
  const environment = environments.get(name) ?? openEnvironment(state.nextId(), name);
  environments.set(name, environment);
  const lacksRule = plan === "free" || (plan === "team" && ("reviewers" in body || "prevent_self_review" in body));
  if (isPrivate && lacksRule) throw new Refusal(422, "Failed to create the environment protection rule.");
  const ids = Array.isArray(body["reviewers"]) ? body["reviewers"].map(({ id }) => id) : [];
  const withAccess = ids.filter((id) => (roles.get(id) ?? "none") !== "none");
  const policy = Object(body["deployment_branch_policy"]);
  environments.set(name, {
    ...environment,
    reviewers: [...state.users.values(), ...state.teams.values()].filter(({ id }) => withAccess.includes(id)),
    preventsSelfReview: body["prevent_self_review"] === true,
    adminsMayBypass: body["can_admins_bypass"] !== false,
    branches: policy.custom_branch_policies ? "custom" : policy.protected_branches ? "protected" : "all",
  });
  return readEnvironment(call);
}

/** Its secrets and variables go with it. */
function deleteEnvironment(call: Call): Answer {
  repositoryOf(call).environments.delete(environmentOf(call).name);
  return { status: 204 };
}

function addBranch(call: Call): Answer {
  const environment = environmentOf(call);
  if (environment.branches !== "custom") throw new Refusal(404, "Not Found");
  const name = requiredText(call, "name", "BranchPolicy");
  repositoryOf(call).environments.set(environment.name, {
    ...environment,
    allowedBranches: [...environment.allowedBranches, name],
  });
  return { status: 200, body: { id: call.state.nextId(), node_id: "", name, type: "branch" } };
}
