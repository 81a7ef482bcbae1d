import { describe, expect, it } from "vitest";
import { readPullRequest } from "../../../src/adapters/github/pull-request.ts";
import { openRepositoryFiles } from "../../../src/adapters/github/repository-files.ts";
import type { ApprovalComment } from "../../../src/bot/commands/record-approval.ts";
import type { ApprovalCommand } from "../../../src/chatops/command.ts";
import type { RepositoryRole } from "../../../src/chatops/permission.ts";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { type FollowScene, startFollowScene } from "../../support/follow-scene.ts";
import { calm } from "../../support/github.ts";

const digest = "3f9a1c2e".repeat(8);
const forComment = { outcome: "planned", approval: "comment", digest } as const;
const approve: ApprovalCommand = { name: "approve", plan: digest };
const reject: ApprovalCommand = { name: "reject" };

type Replica = ReturnType<FollowScene["addReplica"]>;

async function deliverAll(scene: FollowScene, replica: Replica): Promise<void> {
  for (const event of scene.events.splice(0)) await replica.deliver(event);
}

/** A request whose plan waits for a comment. */
async function startWaiting() {
  const scene = await startFollowScene();
  const replica = scene.addReplica();
  const asked = await scene.ask();
  const play = await scene.dispatch(asked.request);
  play.plan(forComment);
  play.complete();
  await deliverAll(scene, replica);
  return { scene, replica, play, ...asked };
}

/** Another pull request has the same commit as its head. */
async function startTwins() {
  const waiting = await startWaiting();
  const { repository, world } = waiting.scene;
  repository.branches.set("twin", waiting.request.sha);
  return { ...waiting, issue: world.openPullRequest({ base: repository, branch: "twin", author: "alice" }) };
}

/** A person's comment, as it reaches the bot. */
async function comment(
  scene: FollowScene,
  login: string,
  role: RepositoryRole = "write",
  issue = scene.issue,
): Promise<ApprovalComment> {
  scene.pass();
  const { github } = scene.addReplica();
  const author = scene.world.addUser(login);
  const { id, createdAt } = scene.world.comment(issue, { author: login, body: `/talos approve ${digest}` });
  const sha = scene.repository.branches.get("main") ?? "";
  const files = openRepositoryFiles(github, sha);
  const settings = await readSettings(files, {
    path: ".github/talos-chatops.yaml",
    nodesFrom: files,
    signal: calm.signal,
  });
  const person = { id: author.id, login, role, teams: [] };
  const rules = settings.clusters[0]?.permissions ?? [];
  return {
    id,
    number: 1,
    createdAt,
    author,
    pull: await readPullRequest(github, issue.number, calm),
    settings,
    rights: new Map([["main", { person, rules }]]),
  };
}

function approvalsOf({ repository }: FollowScene) {
  return [...repository.checkRuns.values()].filter(({ externalId }) => externalId.startsWith("approval-"));
}

describe("recordApproval()", () => {
  it("starts and binds a second run that executes the plan", async () => {
    const { scene, replica, request, checkRun, play } = await startWaiting();
    expect(checkRun.shown.output.title).toMatch(/\/talos \w+ 3f9a1c2e/);
    const bob = await comment(scene, "bob");
    expect(await replica.decide(approve, bob)).toMatchObject({ kind: "recorded" });
    const [, second, ...more] = scene.runs();
    expect(more).toEqual([]);
    expect(second).toMatchObject({ inputs: { "request-id": String(request.id), command: "reboot talos-m01" } });
    expect(scene.boundRun(request)).toBe(second?.id);
    expect(second?.id).not.toBe(play.run.id);
    const next = scene.playRun(second ?? play.run);
    next.plan(forComment);
    const job = next.enterOperate("");
    next.begin(job);
    next.end(job, { phase: "operate", outcome: "succeeded" });
    next.complete();
    await deliverAll(scene, replica);
    expect(checkRun.shown.conclusion).toBe("success");
    expect(scene.runs()).toHaveLength(2);
  });

  it("refuses an approver whose permissions for the cluster are unknown", async () => {
    const { scene, replica } = await startWaiting();
    const bob = { ...(await comment(scene, "bob")), rights: new Map() };
    expect(await replica.decide(approve, bob)).toMatchObject({ kind: "refused" });
    expect(approvalsOf(scene)).toEqual([]);
  });

  it("dispatches one run if an approved request is followed twice at once", async () => {
    const { scene, replica, request } = await startWaiting();
    await scene.say(request, "approved", "bob");
    await Promise.all([replica.follow(request.id), replica.follow(request.id)]);
    expect(scene.runs()).toHaveLength(2);
  });

  it("gives the same answer to the same comment again, and starts nothing more", async () => {
    const { scene, replica } = await startWaiting();
    const bob = await comment(scene, "bob");
    const answers = [];
    for (const { decide } of [replica, scene.addReplica(), replica]) {
      answers.push(await decide(approve, bob));
    }
    expect(answers).toEqual([answers[0], answers[0], answers[0]]);
    expect(scene.runs()).toHaveLength(2);
    expect(approvalsOf(scene)).toHaveLength(1);
  });

  it.each([
    { name: "two approvals at once", words: [approve, approve] },
    { name: "an approval and a rejection at once", words: [approve, reject] },
  ])("counts only one of $name", async ({ words }) => {
    const { scene, request, checkRun } = await startWaiting();
    const people = [await comment(scene, "bob"), await comment(scene, "carol")];
    const answers = await Promise.all(
      people.map(async (person, index) => {
        const { decide } = scene.addReplica();
        return decide(words[index] ?? approve, person);
      }),
    );
    expect(answers.filter(({ kind }) => kind === "recorded")).toHaveLength(1);
    const bound = scene.boundRun(request);
    const open = scene.runs().filter(({ status }) => status !== "completed");
    expect(open.map(({ id }) => id)).toEqual(checkRun.shown.status === "completed" ? [] : [bound]);
  });

  it("resumes on the next event if the process died after recording the approval", async () => {
    const { scene, replica, request, play } = await startWaiting();
    const bob = await comment(scene, "bob");
    scene.server.faults.add({ method: "POST", path: /dispatches$/, fault: { kind: "status", status: 422 }, times: 2 });
    await expect(replica.decide(approve, bob)).rejects.toMatchObject({
      code: "github_failed",
    });
    expect(scene.boundRun(request)).toBe(play.run.id);
    const { follow } = scene.addReplica();
    await follow(request.id);
    expect(scene.runs()).toHaveLength(2);
    expect(scene.boundRun(request)).toBe(scene.runs()[1]?.id);
  });

  it("adopts the run that was started before the process ended", async () => {
    const { scene, replica, request } = await startWaiting();
    const bob = await comment(scene, "bob");
    const fault = { kind: "drop-answer" } as const;
    const everyTry = 4;
    scene.server.faults.add({ method: "POST", path: /dispatches$/, fault });
    // Listing the runs fails too.
    scene.server.faults.add({ method: "GET", path: /\/workflows\/.*\/runs/, fault, after: 1, times: everyTry });
    await expect(replica.decide(approve, bob)).rejects.toMatchObject({
      code: "github_failed",
    });
    await replica.decide(approve, bob);
    expect(scene.runs()).toHaveLength(2);
    expect(scene.boundRun(request)).toBe(scene.runs()[1]?.id);
  });

  it("binds the run whose dispatch got no answer", async () => {
    const { scene, replica, request } = await startWaiting();
    const bob = await comment(scene, "bob");
    scene.server.faults.add({ method: "POST", path: /dispatches$/, fault: { kind: "drop-answer" } });
    await replica.decide(approve, bob);
    expect(scene.runs()).toHaveLength(2);
    expect(scene.boundRun(request)).toBe(scene.runs()[1]?.id);
  });

  it("doesn't adopt a run that another workflow's token started", async () => {
    const { scene, replica, request } = await startWaiting();
    const stranger = await scene.handOver(request);
    const bob = await comment(scene, "bob");
    await replica.decide(approve, bob);
    expect(scene.boundRun(request)).toBeGreaterThan(stranger.run.id);
  });

  it("completes a rejected request and cancels its waiting run", async () => {
    const scene = await startFollowScene();
    scene.world.addEnvironment(scene.repository, "talos-main", { reviewers: [scene.world.addUser("bob")] });
    const replica = scene.addReplica();
    const { request, checkRun } = await scene.ask();
    const play = await scene.dispatch(request);
    play.plan({ outcome: "planned", approval: "environment", digest });
    play.enterOperate("talos-main");
    const carol = await comment(scene, "carol");
    expect(await replica.decide(approve, carol)).toMatchObject({
      kind: "refused",
      code: "approval_elsewhere",
      message: expect.stringContaining("talos-main (bob)"),
    });
    expect(await replica.decide(reject, await comment(scene, "carol"))).toMatchObject({
      kind: "recorded",
    });
    expect(checkRun.shown).toMatchObject({ status: "completed", conclusion: "neutral" });
    expect(play.run).toMatchObject({ status: "completed", conclusion: "cancelled" });
  });

  it.each([
    { name: "the requester", login: "alice", code: "self_approval" },
    { name: "a person without permission", login: "mallory", role: "read", code: "permission_denied" },
  ] as const)("refuses $name", async ({ login, code, ...more }) => {
    const { scene, replica, request } = await startWaiting();
    const person = await comment(scene, login, "role" in more ? more.role : "write");
    expect(await replica.decide(approve, person)).toMatchObject({
      kind: "refused",
      code,
    });
    expect(scene.runs()).toHaveLength(1);
    expect(scene.boundRun(request)).toBe(scene.runs()[0]?.id);
  });

  it("ignores an approval on another pull request with the same head", async () => {
    const { scene, replica, issue, request } = await startTwins();
    const bob = await comment(scene, "bob", "write", issue);
    expect(bob.pull.headSha).toBe(request.sha);
    expect(await replica.decide(approve, bob)).toMatchObject({
      kind: "refused",
      code: "nothing_to_decide",
    });
    expect(approvalsOf(scene)).toEqual([]);
    expect(scene.runs()).toHaveLength(1);
  });

  it("completes an expired request", async () => {
    const { scene, checkRun } = await startWaiting();
    scene.pass(4_000_000);
    const { decide } = scene.addReplica();
    const bob = await comment(scene, "bob");
    expect(await decide(approve, bob)).toMatchObject({ code: "request_expired" });
    expect(checkRun.shown).toMatchObject({ status: "completed", conclusion: "neutral" });
  });
});
