import { type Answer, type Call, Refusal, type Route, repositoryOf, requiredText } from "../route.ts";
import { environmentOf } from "./environments.ts";

const base = "/repos/:owner/:repo/actions/variables";
const needs = ["actions_variables=write"];

/** The configuration variables of a repository and its environments. */
export const variableRoutes: readonly Route[] = [
  { method: "POST", path: base, needs, handle: create },
  { method: "GET", path: `${base}/:name`, needs: ["actions_variables=read"], handle: read },
  { method: "PATCH", path: `${base}/:name`, needs, handle: update },
  { method: "DELETE", path: `${base}/:name`, needs, handle: remove },
  {
    method: "GET",
    path: "/repos/:owner/:repo/environments/:name/variables",
    needs: ["environments=read"],
    handle: listOfEnvironment,
  },
];

function create(call: Call): Answer {
  const { variables } = repositoryOf(call);
  const name = requiredText(call, "name", "Variable");
  if (name in variables) throw new Refusal(409, "Already exists - Variable already exists");

  variables[name] = requiredText(call, "value", "Variable");
  return { status: 201, body: {} };
}

function read(call: Call): Answer {
  const name = nameOf(call);
  return { status: 200, body: present(call, name, repositoryOf(call).variables[name]) };
}

function update(call: Call): Answer {
  repositoryOf(call).variables[nameOf(call)] = requiredText(call, "value", "Variable");
  return { status: 204 };
}

function remove(call: Call): Answer {
  delete repositoryOf(call).variables[nameOf(call)];
  return { status: 204 };
}

function listOfEnvironment(call: Call): Answer {
  const list = Object.entries(environmentOf(call).variables ?? {}).map(([name, value]) => present(call, name, value));
  return { list, wrap: (page) => ({ total_count: list.length, variables: page }) };
}

function nameOf(call: Call): string {
  const { name = "" } = call.parameters;
  if (!(name in repositoryOf(call).variables)) throw new Refusal(404, "Not Found");
  return name;
}

function present(call: Call, name: string, value: string | undefined) {
  const { createdAt } = repositoryOf(call);
  return { name, value, created_at: createdAt, updated_at: createdAt };
}
