import { describe, expect, it } from "vitest";
import { beginCheckRun, finishCheckRun, recordCheckRun } from "../../../src/adapters/github/check-run.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

const annotation = { path: "a.yaml", startLine: 3, endLine: 3, level: "warning", message: "reboots" } as const;

async function start() {
  const test = await startTestGitHub();
  const sha = test.repository.branches.get("main") ?? "";
  return { ...test, sha, github: test.connect() };
}

describe("beginCheckRun()", () => {
  it("creates a check run that is in progress", async () => {
    const { github, repository, sha } = await start();
    const { id } = await beginCheckRun(github, { name: "talos / main", sha, externalId: "7" }, calm);
    const run = repository.checkRuns.get(id);
    expect(run).toMatchObject({ name: "talos / main", headSha: sha, status: "in_progress", externalId: "7" });
  });

  it("names the missing permission", async () => {
    const { connect, sha } = await start();
    await expect(beginCheckRun(connect({}), { name: "x", sha }, calm)).rejects.toMatchObject({
      code: "github_failed",
      message: expect.stringContaining("checks: write"),
    });
  });
});

it("recordCheckRun() cuts off a text between two characters, at GitHub's limit in bytes", async () => {
  const { github, repository, sha } = await start();
  const [summary, text] = ["я".repeat(40_000), "🙂".repeat(20_000)];
  await recordCheckRun(github, { name: "x", sha, conclusion: "success", title: "t", summary, text }, calm);
  expect([...repository.checkRuns.values()]).toMatchObject([
    { output: { summary: "я".repeat(32_767), text: "🙂".repeat(16_383) } },
  ]);
});

describe("finishCheckRun()", () => {
  it.each([
    { times: 1, title: "t" },
    { times: 2, title: "No details" },
  ])("finishes a check whose output is refused $times times", async ({ times, title }) => {
    const { github, repository, server, sha } = await start();
    const check = await beginCheckRun(github, { name: "x", sha }, calm);
    server.faults.add({ method: "PATCH", fault: { kind: "status", status: 422 }, times });
    const result = { conclusion: "failure", title: "t", summary: "s", text: "x", annotations: [annotation] } as const;
    await finishCheckRun(github, check, result, calm);
    expect(repository.checkRuns.get(check.id)).toMatchObject({ conclusion: "failure", output: { title } });
  });

  it.each([
    { count: 0, requests: 1 },
    { count: 50, requests: 1 },
    { count: 51, requests: 2 },
    { count: 120, requests: 3 },
  ])("sends $count annotations in $requests requests", async ({ count, requests }) => {
    const { github, repository, server, sha } = await start();
    const check = await beginCheckRun(github, { name: "x", sha }, calm);
    const annotations = Array.from({ length: count }, () => annotation);
    await finishCheckRun(github, check, { conclusion: "neutral", title: "t", summary: "s", annotations }, calm);
    const run = repository.checkRuns.get(check.id);
    expect(run).toMatchObject({ status: "completed", conclusion: "neutral", output: { title: "t", summary: "s" } });
    expect(run?.annotations).toHaveLength(count);
    expect(server.requests.filter(({ method }) => method === "PATCH")).toHaveLength(requests);
  });
});
