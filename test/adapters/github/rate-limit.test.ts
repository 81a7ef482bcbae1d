import { expect, test, vi } from "vitest";
import { hasCallsToSpare } from "../../../src/adapters/github/rate-limit.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

/** Connects to a GitHub whose endpoint always reports an unused quota, although it only allows `limit` calls. */
async function start(limit: number, now?: () => Date) {
  const { world, server, connect } = await startTestGitHub({ now });
  world.state.rateLimit = limit;
  server.faults.add({ path: /rate_limit/, fault: { kind: "unused-quota" }, times: 99 });
  return { github: connect(), countCalls: () => server.requests.filter(({ path }) => path !== "/rate_limit").length };
}

test.for([
  { limit: 2, expected: false },
  { limit: 100, expected: true },
])("hasCallsToSpare() is $expected by the headers of one of $limit calls", async ({ limit, expected }) => {
  const { github, countCalls } = await start(limit);
  expect([await hasCallsToSpare(github, calm), await hasCallsToSpare(github, calm)]).toEqual([expected, expected]);
  expect(countCalls()).toBe(1);
});

test("hasCallsToSpare() forgets the headers of an earlier hour", async () => {
  const { github, countCalls } = await start(2, () => new Date(Date.now()));
  await hasCallsToSpare(github, calm);

  vi.spyOn(Date, "now").mockReturnValue(Date.now() + 3_601_000);
  await hasCallsToSpare(github, calm);
  expect(countCalls()).toBe(2);
});
