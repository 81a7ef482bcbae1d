/** Validates each test's requests to the simulated GitHub, and the responses, against GitHub's own descriptions. */
import { afterAll, afterEach, expect } from "vitest";
import { type Exchange, exchangeObservers } from "../../../simulators/github/exchange-observers.ts";

const exchanges: Exchange[] = [];

function record(exchange: Exchange): void {
  // Copy it, because the simulator's state keeps changing.
  const answer = exchange.answer === undefined ? undefined : JSON.parse(JSON.stringify(exchange.answer));
  exchanges.push({ ...exchange, answer });
}

exchangeObservers.add(record);
afterAll(() => void exchangeObservers.delete(record));

afterEach(async () => {
  const seen = exchanges.splice(0);
  if (seen.length === 0) return;
  const { checkExchange } = await import("./check-exchange.ts");
  const complaints = [...new Set(seen.flatMap(checkExchange))].slice(0, 20);
  expect(complaints, "differs from GitHub's OpenAPI description").toEqual([]);
  expect(await checkQueries(seen), "differs from GitHub's GraphQL schema").toEqual([]);
});

/** Checks the GraphQL queries that the simulator has accepted. Tests send invalid ones on purpose. */
async function checkQueries(seen: readonly Exchange[]): Promise<readonly string[]> {
  const accepted = seen.filter(
    ({ path, status, answer }) => path === "/graphql" && status === 200 && !Object(answer).errors,
  );
  if (accepted.length === 0) return [];

  const { judgeQuery } = await import("../../../scripts/judge-query.ts");
  return [...new Set(accepted.map(({ request }) => request))].flatMap((request) => {
    const { query, variables } = JSON.parse(request);
    return judgeQuery(query, variables);
  });
}
