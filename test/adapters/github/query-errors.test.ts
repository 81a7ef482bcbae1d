import { expect, test } from "vitest";
import type { Fault } from "../../../simulators/github/faults.ts";
import { readFingerprints } from "../../../src/adapters/github/read-fingerprints.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

const internalError = { kind: "query-error", message: "Something went wrong while executing your query." } as const;
const outages: readonly Fault[] = [
  internalError,
  { kind: "query-error", message: "timedout" },
  { kind: "query-error", type: "SERVICE_UNAVAILABLE", message: "Try again" },
  { kind: "query-error", type: "RATE_LIMITED", message: "API rate limit exceeded" },
  { kind: "secondary-limit" },
];

async function readDespite(fault: Fault, { times = 1, paced = false }) {
  const { connect, repository, server } = await startTestGitHub({ files: { "a.yaml": "a" }, paced });
  server.faults.add({ path: /graphql/, fault, times });
  return readFingerprints(connect(), [repository.branches.get("main") ?? ""], ["a.yaml"], calm);
}

test.for(outages)("readFingerprints() retries after %j", async (fault) => {
  expect((await readDespite(fault, { times: 2, paced: true })).size).toBe(1);
});

test("readFingerprints() waits for a secondary limit in the CLI's client, which isn't paced", async () => {
  expect((await readDespite({ kind: "secondary-limit" }, { times: 3, paced: false })).size).toBe(1);
});

test.for(outages)("readFingerprints() reports a lasting %j as an outage", async (fault) => {
  await expect(readDespite(fault, { times: 99 })).rejects.toMatchObject({
    isOutage: true,
    message: expect.stringContaining("message" in fault ? fault.message.slice(0, 20) : "secondary rate limit"),
  });
});

test("readFingerprints() doesn't retry a query that GitHub has refused", async () => {
  const fault = { kind: "query-error", type: "FORBIDDEN", message: "No access" } as const;
  await expect(readDespite(fault, {})).rejects.toMatchObject({ code: "github_failed", isOutage: false });
});
