import { type Answer, type Call, type Route, textOf } from "../route.ts";
import { createCheckRuns } from "./graphql-checks.ts";
import { readRepository } from "./graphql-repository.ts";

/** Supports only the queries below, those about a repository, and new check runs. */
export const graphqlRoutes: readonly Route[] = [{ method: "POST", path: "/graphql", needs: [], handle: query }];

const queries = new Map([["{ viewer { login databaseId } }", readViewer]]);

function query(call: Call): Answer {
  const asked = (textOf(call, "query") ?? "").replace(/\s+/g, " ").trim();
  const unknown = { errors: [{ type: "NOT_SUPPORTED", message: "The simulated GitHub doesn't know this query." }] };
  const answer = queries.get(asked)?.(call) ?? readRepository(call, asked) ?? createCheckRuns(call, asked);
  return { status: 200, body: answer ?? unknown };
}

function readViewer({ token: { actor } }: Call): object {
  return { data: { viewer: { login: actor.login, databaseId: actor.id } } };
}
