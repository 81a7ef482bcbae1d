import { describe, expect, it } from "vitest";
import { startRun } from "../../../simulators/github/runs/run-lifecycle.ts";
import { openCommand } from "../../../src/action/command/command-context.ts";
import type { CommandEvent } from "../../../src/action/command/command-event.ts";
import { notNextRun, whyNeedsNewApproval } from "../../../src/action/command/earlier-approval.ts";
import { recordedCommand } from "../../../src/operations/recorded-command.ts";
import type { OperationRecord } from "../../../src/operations/state/operation-record.ts";
import { emptyJournal, pausedFor } from "../../support/journals.ts";
import { clusterSettings, startRequestScene } from "../../support/request-scene.ts";

const dayMs = 86_400_000;
const patch = "talos/nodes/talos-m02.yaml.j2";

/** Alice's reboot has paused on her pull request, a day after bob approved it. A test changes one thing. */
async function paused() {
  const scene = await startRequestScene();
  const { world, repository, issue, comment } = scene;
  const given = { at: Date.now() - dayMs, pullRequest: issue.number, requester: comment.user, approvedBy: ["bob"] };
  const approval = { ...given, kind: "command", approvalSettings: "environment environment talos-main" } as const;
  const facts: { record: OperationRecord; abortedAt?: number; hasEnded?: boolean; after?: readonly string[] } = {
    record: {
      ...{ ...emptyJournal, id: "1", command: "reboot all", cluster: "main", requester: "alice", startedAt: given.at },
      ...{ status: pausedFor("waiting"), digest: "", digestParts: {}, nodes: [] },
      revision: scene.sha,
      approval,
    },
  };
  const edit = (change: Partial<OperationRecord>) => Object.assign(facts.record, change);

  return {
    ...scene,
    facts,
    edit,
    approval,
    /** Makes it the sync of the merged pull request instead. */
    merge(kind: "branch" | "merge" | "review" = "merge") {
      scene.settle(`${clusterSettings}    onMerge: sync\n`);
      world.mergePullRequest(issue, "alice", "squash");
      const revision = repository.branches.get("main");
      edit({ command: "sync", revision, approval: { ...approval, kind, push: issue.number, desiredStateHash: "" } });
    },
    async verify(event: Partial<CommandEvent> = {}, variables = {}) {
      const { record, abortedAt, hasEnded, after } = facts;
      const context = openCommand(
        { author: world.addUser("bob"), lines: ["continue"], ...event },
        scene.run(variables).repository,
      );
      const command = recordedCommand(record);
      const cluster = { ...(await context.clusterOf({ name: "continue" })), after };
      const push = { id: issue.number, sha: record.revision, by: comment.user, at: given.at };
      const lock = {
        readMerges: async () => ({ handled: { push, status: { kind: hasEnded ? "ended" : "open" } as const } }),
      };
      return whyNeedsNewApproval({ state: { kind: "free", abortedAt }, record, command, cluster, lock }, context);
    },
  };
}

type Scene = Awaited<ReturnType<typeof paused>>;
type Change = (scene: Scene) => unknown;

describe("whyNeedsNewApproval() for a command", () => {
  it.each<[string, Change]>([
    ["nothing has changed", () => undefined],
    ["it paused for the time limit", ({ edit }) => edit({ status: pausedFor("time_limit") })],
    ["an abort came before the approval", ({ facts }) => Object.assign(facts, { abortedAt: Date.now() - 2 * dayMs })],
    ["the sync of a merge has ended", ({ facts }) => Object.assign(facts, { hasEnded: true })],
    ["merges wait for another cluster", ({ facts }) => Object.assign(facts, { after: ["staging"] })],
    ["its pull request was merged", ({ world, issue }) => world.mergePullRequest(issue, "alice", "squash")],
    ["other files have changed", ({ world, repository }) => world.push(repository, "main", { "apps/a.yaml": "1" })],
  ])("keeps the approval if %s", async (_, change) => {
    const scene = await paused();
    change(scene);
    expect(await scene.verify()).toBeUndefined();
  });

  it.each<[string, Change]>([
    ["operation failed", ({ edit }) => edit({ status: { kind: "failed" } })],
    ["was stopped", ({ edit }) => edit({ status: { kind: "cancelled" } })],
    ["was interrupted", ({ edit }) => edit({ status: { kind: "running" } })],
    ["was left for another runner", ({ edit }) => edit({ status: { kind: "handed-over", at: 0 } })],
    ["is destructive", ({ edit }) => edit({ command: "reset talos-m02 --confirm talos-m02" })],
    ["wasn't approved on GitHub", ({ edit }) => edit({ approval: undefined })],
    ["expired after", ({ approval }) => Object.assign(approval, { at: Date.now() - 15 * dayMs })],
    ["was aborted after its approval", ({ facts }) => Object.assign(facts, { abortedAt: Date.now() })],
    ["settings for approvals", ({ settle }) => settle(clusterSettings.replace("talos-main", "stricter"))],
    ["approvals have changed", ({ settle }) => settle(clusterSettings.replace("talos-main", "talos-main-strict"))],
    ["alice no longer has permission", ({ world, repository }) => world.setRole(repository, "alice", "read")],
    ["was closed", ({ issue }) => Object.assign(issue, { state: "closed" })],
    ["has new commits", ({ world, repository }) => world.push(repository, "change", { [patch]: "other: 1\n" })],
    ["changes to talos/a.yaml", ({ world, repository }) => world.push(repository, "main", { "talos/a.yaml": "1" })],
  ])("ends the approval with the reason: %s", async (reason, change) => {
    const scene = await paused();
    change(scene);
    expect(await scene.verify()).toContain(reason);
  });

  it.each([
    { name: "the pull request", path: /\/(issues|pulls)\/\d+$/ },
    { name: "the merge base", path: /\/compare\// },
  ])("fails if $name can't be read", async ({ path }) => {
    const { server, verify } = await paused();
    server.faults.add({ path, fault: { kind: "status", status: 403 } });
    await expect(verify()).rejects.toMatchObject({ code: "github_failed" });
  });

  it("ends the approval of a join if its commit has files that the default branch lacks", async () => {
    const { edit, verify } = await paused();
    edit({ command: "join talos-m02" });
    expect(await verify()).toContain(`changes to ${patch}`);
  });

  it("ends the approval if its pull request was merged and then reverted", async () => {
    const { world, repository, issue, verify } = await paused();
    world.mergePullRequest(issue, "alice", "squash");
    world.push(repository, "main", { [patch]: null });
    expect(await verify()).toContain(`changes to ${patch}`);
  });
});

describe("whyNeedsNewApproval() for a merge", () => {
  it("keeps the approval if nothing has changed", async () => {
    const { merge, verify } = await paused();
    merge();
    expect(await verify()).toBeUndefined();
  });

  it("keeps the approval of the default branch, without permission and after weeks", async () => {
    const { world, repository, approval, merge, verify } = await paused();
    Object.assign(approval, { at: Date.now() - 30 * dayMs });
    merge("branch");
    world.setRole(repository, "alice", "read");
    expect(await verify()).toBeUndefined();
  });

  it("ends the approval of the default branch if `onMerge` was turned off", async () => {
    const { merge, settle, verify } = await paused();
    merge("branch");
    settle(clusterSettings);
    expect(await verify()).toContain("`onMerge` has changed");
  });

  it.each(["merge", "review"] as const)("ends the approval of a %s after weeks", async (kind) => {
    const { approval, merge, verify } = await paused();
    Object.assign(approval, { at: Date.now() - 30 * dayMs });
    merge(kind);
    expect(await verify()).toContain("expired");
  });

  it("keeps a review, also if the person who merged has no permission", async () => {
    const { world, repository, merge, verify } = await paused();
    merge("review");
    world.setRole(repository, "alice", "read");
    expect(await verify()).toBeUndefined();
  });

  it.each<[string, Change]>([
    ["alice no longer has permission", ({ world, repository }) => world.setRole(repository, "alice", "read")],
    ["`onMerge` has changed", ({ settle }) => settle(clusterSettings)],
    ["has already ended", ({ facts }) => Object.assign(facts, { hasEnded: true })],
    ["only after staging", ({ facts }) => Object.assign(facts, { after: ["staging"] })],
    [`changes to ${patch}`, ({ world, repository }) => world.push(repository, "main", { [patch]: "other: 1\n" })],
  ])("ends the approval with the reason: %s", async (reason, change) => {
    const scene = await paused();
    scene.merge();
    change(scene);
    expect(await scene.verify()).toContain(reason);
  });
});

describe("whyNeedsNewApproval() for the next run of an operation", () => {
  it.each<[string, Change, unknown]>([
    ["accepts a run that was created at the pause", () => undefined, undefined],
    [
      "refuses a run that was created later",
      ({ edit }) => edit({ status: { kind: "handed-over", at: Date.now() - 200_000 } }),
      notNextRun,
    ],
    [
      "refuses a run for another pull request",
      ({ approval }) => Object.assign(approval, { pullRequest: 99 }),
      notNextRun,
    ],
    [
      "refuses if the requester has lost permission",
      ({ world, repository }) => world.setRole(repository, "alice", "read"),
      expect.stringContaining("no longer has permission"),
    ],
    [
      "refuses if the rules have changed",
      ({ settle }) => settle(clusterSettings.replace("talos-main", "stricter")),
      expect.stringContaining("settings for approvals"),
    ],
    [
      "refuses after an abort",
      ({ facts }) => Object.assign(facts, { abortedAt: Date.now() }),
      expect.stringContaining("aborted"),
    ],
  ])("%s", async (_, change, reason) => {
    const scene = await paused();
    const start = { path: ".github/workflows/talos.yaml", event: "workflow_dispatch", ref: "refs/heads/main" };
    const run = startRun(scene.world.state, scene.repository, { ...start, actor: scene.comment.user });
    scene.edit({ status: { kind: "handed-over", at: Date.now() } });
    change(scene);

    const event = { pullRequest: scene.issue.number, handOver: { operation: "1" } };
    expect(await scene.verify(event, { GITHUB_RUN_ID: String(run.id) })).toEqual(reason);
  });
});
