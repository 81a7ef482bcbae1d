import { describe, expect, it } from "vitest";
import { openDashboard, publishProblem } from "../../../src/adapters/github/dashboard-issue.ts";
import { publishStickyIssue } from "../../../src/adapters/github/sticky-issue.ts";
import { issueLabel } from "../../../src/shared/own-issue.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

async function start() {
  const test = await startTestGitHub();
  const github = test.connect();
  const publish = (body: string | undefined, key = "main") =>
    publishStickyIssue(github, { key, title: `Drift in ${key}`, body }, calm);
  return { ...test, publish };
}

describe("publishStickyIssue()", () => {
  it("opens, updates and closes one issue, and replaces a closed one", async () => {
    const { publish, repository } = await start();
    expect(await publish(undefined)).toEqual({ action: "untouched" });
    expect(await publish("m01 differs")).toMatchObject({ action: "opened", number: 1 });
    expect(await publish("m01 differs")).toMatchObject({ action: "untouched", number: 1 });
    expect(await publish("m02 differs")).toMatchObject({ action: "updated", number: 1 });
    expect(await publish(undefined)).toMatchObject({ action: "closed", number: 1 });
    expect(await publish(undefined)).toEqual({ action: "untouched" });
    expect(await publish("m03 differs")).toMatchObject({ action: "opened", number: 2 });
    expect(repository.issues.get(2)).toMatchObject({ state: "open", body: expect.stringContaining("m03 differs") });
  });

  it("reports an incident again only for a further node", async () => {
    const github = (await start()).connect();
    const publish = async (...nodes: string[]) =>
      (await publishStickyIssue(github, { key: "main", title: "Drift", body: "a", incident: "7", nodes }, calm)).action;

    expect(await publish("m1")).toBe("opened");
    expect(await publish("m1", "m2")).toBe("updated");
    expect(await publish("m2")).toBe("untouched");
  });

  it("opens no second issue if the answer is lost", async () => {
    const { publish, repository, server } = await start();
    server.faults.add({ method: "POST", path: /issues$/, fault: { kind: "drop-answer" } });
    await expect(publish("m01 differs")).rejects.toMatchObject({ code: "github_failed" });
    expect(repository.issues.size).toBe(1);
  });

  it("posts no second comment if the answer is lost", async () => {
    const { publish, repository, server } = await start();
    await publish("m01 differs");
    server.faults.add({ method: "POST", path: /comments$/, fault: { kind: "drop-answer" } });
    await expect(publish(undefined)).rejects.toMatchObject({ code: "github_failed" });
    expect(repository.issues.get(1)?.comments).toHaveLength(1);
  });

  it("finds an issue without its label, comments despite a lock, and leaves the lock as it was", async () => {
    const { publish, repository } = await start();
    await publish("m01 differs");
    const issue = Object.assign(repository.issues.get(1) ?? expect.fail(), { locked: true, lockReason: "spam" });
    issue.labels.clear();

    expect(await publish(undefined)).toMatchObject({ action: "closed", number: 1 });
    expect([issue.comments.length, issue.locked, issue.lockReason]).toEqual([1, true, "spam"]);
  });

  it("names the cause if Issues are turned off, and fails only if there is something to say", async () => {
    const { publish, repository } = await start();
    repository.hasIssues = false;
    expect(await publish(undefined)).toEqual({ action: "untouched" });
    await expect(publish("m01 differs")).rejects.toMatchObject({ code: "issues_disabled" });
  });

  it("keeps one issue per cluster, and leaves other people's alone", async () => {
    const { publish, repository, world } = await start();
    const foreign = world.openIssue(repository, {
      author: "mallory",
      title: "Drift in main",
      body: "<!-- talos-chatops issue main -->\nmine",
    });
    foreign.labels.add(issueLabel);
    expect(await publish("a")).toMatchObject({ action: "opened", number: 2 });
    expect(await publish("b", "other")).toMatchObject({ action: "opened", number: 3 });
    expect(await publish(undefined)).toMatchObject({ action: "closed", number: 2 });
    expect(foreign.state).toBe("open");
  });
});

it("openDashboard() replaces a dashboard that strangers have filled with comments", async () => {
  const { connect, repository, world } = await startTestGitHub();
  const open = () => openDashboard(connect(), { cluster: "main", title: "Dashboard", render: () => "" }, calm);
  const full = repository.issues.get((await open()).number) ?? expect.fail();
  full.comments.push(...Array(2499).fill(world.comment(full, { author: "mallory", body: "spam" })));

  expect([(await open()).number, full.state]).toEqual([2, "closed"]);
});

it("publishProblem() comments again only for a further node, and ends when its own nodes are well", async () => {
  const github = (await startTestGitHub()).connect();
  const { number } = await openDashboard(github, { cluster: "main", title: "Dashboard", render: () => "" }, calm);
  const publish = async (body: string | undefined, ...nodes: string[]) =>
    (await publishProblem(github, { number, key: "main", title: "Drift", body, nodes }, calm)).action;

  expect(await publish("drift", "m1")).toBe("opened");
  expect(await publish("drift", "m1", "m2")).toBe("opened");
  expect(await publish("drift", "m2")).toBe("updated");
  expect(await publish(undefined, "m2")).toBe("untouched");
  expect(await publish(undefined, "m3")).toBe("closed");
});
