import { nodeId } from "../present.ts";
import { type Answer, type Call, type Route, textOf } from "../route.ts";
import { createCheckRuns } from "./graphql-checks.ts";
import { readRepository } from "./graphql-repository.ts";

/** Supports only the queries below, those about a repository, and new check runs. */
export const graphqlRoutes: readonly Route[] = [{ method: "POST", path: "/graphql", needs: [], handle: query }];

const queries = new Map([
  ["{ viewer { login databaseId } }", readViewer],
  ["query ($id: ID!) { node(id: $id) { ... on IssueComment { lastEditedAt } } }", readLastEdit],
]);

function query(call: Call): Answer {
  const asked = (textOf(call, "query") ?? "").replace(/\s+/g, " ").trim();
  const unknown = { errors: [{ type: "NOT_SUPPORTED", message: "The simulated GitHub doesn't know this query." }] };
  const answer = queries.get(asked)?.(call) ?? readRepository(call, asked) ?? createCheckRuns(call, asked);
  return { status: 200, body: answer ?? unknown };
}

function readViewer({ token: { actor } }: Call): object {
  return { data: { viewer: { login: actor.login, databaseId: actor.id } } };
}

function readLastEdit({ body, state, token }: Call): object {
  const { id } = Object(body["variables"]);
  const comment = state.repositories
    .filter((repository) => token.repositories.has(repository.id))
    .flatMap(({ issues }) => [...issues.values()].flatMap(({ comments }) => comments))
    .find((candidate) => nodeId("IssueComment", candidate.id) === id);
  if (comment !== undefined) return { data: { node: { lastEditedAt: comment.editedAt ?? null } } };

  const message = `Could not resolve to a node with the global id of '${id}'`;
  return { data: { node: null }, errors: [{ type: "NOT_FOUND", path: ["node"], message }] };
}
