/** Approval by comment, from the request to the operate job's checks. The cluster is in memory, and the plan is a reboot. */

import { describe, expect, it, vi } from "vitest";
import type { Comment } from "../../../simulators/github/state.ts";
import { approvalIdPrefix, createApprovalId } from "../../../src/action/command/approval-id.ts";
import { openCommand } from "../../../src/action/command/command-context.ts";
import type { PlannedOperation } from "../../../src/action/command/planned-operation.ts";
import { readOperationEvent } from "../../../src/action/operate-phase/read-operation-event.ts";
import { executeCommand } from "../../../src/action/operate-phase/run-operate-phase.ts";
import { verifyOperation } from "../../../src/action/operate-phase/verify-operation.ts";
import { answerLine } from "../../../src/action/plan-phase/answer-line.ts";
import { statesIn } from "../../support/comment-facts.ts";
import { allPermissions, calm } from "../../support/github.ts";
import { hostileComments } from "../../support/hostile-comments.ts";
import { inMemory, startRequestScene } from "../../support/request-scene.ts";
import { World } from "../../support/world/world.ts";

const command = "reboot w1";
const approvalsBy = (mode: string) => `clusters:
  main:
    environment: talos-main
    approvals: { change: ${mode} }
    config: { base: talos/base.yaml }
    nodes:
      m1: { address: 10.0.0.1, role: controlplane }
      m2: { address: 10.0.0.2, role: controlplane }
      m3: { address: 10.0.0.3, role: controlplane }
      w1: { address: 10.0.0.4, role: worker }
`;

function talosconfigWith(key: string): string {
  const pem = (kind: string) => btoa(`-----BEGIN ${kind}-----\n${btoa(key)}\n-----END ${kind}-----\n`);
  const main = { endpoints: ["127.0.0.1"], crt: pem("CERTIFICATE"), key: pem("PRIVATE KEY") };
  return JSON.stringify({ context: "main", contexts: { main } });
}

/** alice has requested a reboot, and the plan waits for a comment. bob and carol may approve it. */
async function startPlan({ isMerged = false } = {}) {
  const scene = await startRequestScene();
  const { world, repository, issue } = scene;
  scene.settle(approvalsBy("comment"));
  world.setRole(repository, "carol", "write");
  if (isMerged) world.mergePullRequest(issue, "alice", "squash");
  // A merge in the same instant as the request would count as a later push.
  await expect.poll(() => world.state.now().toISOString()).not.toBe(issue.closedAt);
  for (const push of repository.activity) Object.assign(push, { timestamp: "2020-01-01T00:00:00Z" });

  const cluster = new World({});
  const variables: Record<string, string> = {
    "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, allPermissions).value,
    INPUT_TALOSCONFIG: talosconfigWith("first key"),
  };
  const openJob = (more: Record<string, string> = {}) => {
    const job = scene.run({ ...variables, ...more });
    return { ...job, ...inMemory(job.connector, cluster) };
  };

  const say = (author: string, line: string) => world.comment(issue, { author, body: `/talos ${line}` });
  const eventOf = ({ id, user, body }: Comment) => {
    return { id: String(id), author: user, lines: [body], pullRequest: issue.number, commentId: id };
  };
  const answer = (comment: Comment, job = openJob()) => {
    return answerLine(comment.body, 1, openCommand(eventOf(comment), job.repository), job);
  };
  const operate = async (comment: Comment, operation: PlannedOperation | undefined) => {
    const job = openJob({ INPUT_OPERATION: JSON.stringify(operation) });
    const event = await readOperationEvent({ kind: "command", event: eventOf(comment) }, job);
    return operation && verifyOperation(operation, () => openCommand(event, job.repository));
  };

  const request = say("alice", command);
  const offered = await answer(request);
  const id = /^\/talos approve (\w{32})$/m.exec(offered.summary ?? "")?.[1] ?? expect.fail(JSON.stringify(offered));
  const plan = issue.comments.at(-1) ?? expect.fail("no plan was posted");
  const approve = (author = "bob") => say(author, `approve ${id}`);
  return { ...scene, variables, openJob, say, answer, operate, approve, request, offered, id, plan };
}

type Plan = Awaited<ReturnType<typeof startPlan>>;

const refusal = (code: string) => ({ answers: [{ kind: "error", error: expect.objectContaining({ code }) }] });

it("createApprovalId() differs between two clusters or requests that share a talosconfig", async () => {
  const { run, sha } = await startRequestScene();
  const { connector, repository } = run({ INPUT_TALOSCONFIG: talosconfigWith("shared key") });
  const cluster = (await repository.settingsAt(sha)).clusters[0] ?? expect.fail("the scene has no cluster");
  const plan = { planCommentId: 2, digest: "0".repeat(64) };
  const idFor = (name: string, requestId = "1") =>
    createApprovalId({ ...plan, requestId, cluster: { ...cluster, name } }, connector);

  expect(await idFor("main", "3")).not.toBe(await idFor("main"));
  expect(await idFor("staging")).not.toBe(await idFor("main"));
});

describe("/talos approve", () => {
  it("schedules the requester's operation with the ID that only the job summary shows", async () => {
    const { answer, approve, operate, offered, id, plan } = await startPlan();
    expect(offered.operation).toBeUndefined();
    expect(plan.body).not.toContain(id);

    const approval = approve();
    const { operation } = await answer(approval);
    expect(operation).toMatchObject({ command: command, environment: "", audience: { people: ["alice", "bob"] } });
    expect(await operate(approval, operation)).toMatchObject({
      approvedBy: ["bob"],
      context: { event: { author: { login: "alice" } } },
    });
  });

  it("refuses the requester and users without permission, whose comments don't block a valid approval", async () => {
    const { answer, approve, say } = await startPlan();
    expect(await answer(approve("alice"))).toEqual(refusal("self_approval"));
    expect(await answer(approve("mallory"))).toEqual(refusal("permission_denied"));
    expect(await answer(say("mallory", "reject"))).toEqual(refusal("permission_denied"));
    expect((await answer(approve())).operation).toBeDefined();
  });

  it("refuses a plan that was edited in its first second", async () => {
    const { answer, approve, world, plan } = await startPlan();
    world.editComment(plan, plan.body.replaceAll(command, "etcd snapshot"));
    plan.updatedAt = plan.createdAt;

    expect(await answer(approve())).toEqual(refusal("nothing_to_decide"));
  });

  it("accepts a request, plan and approval whose comments were hidden", async () => {
    const { answer, approve, operate, world, request, plan } = await startPlan();
    const approval = approve();
    for (const comment of [request, plan, approval]) world.hideComment(comment);

    expect(await operate(approval, (await answer(approval)).operation)).toMatchObject({ approvedBy: ["bob"] });
  });

  it("isn't stopped by a flood of rejections and hostile comments", async () => {
    const { answer, approve, say, world, issue } = await startPlan();
    world.state.rateLimit = 150;
    for (let count = 0; count < 200; count++) say(`stranger${count}`, "reject");
    for (const body of hostileComments) world.comment(issue, { author: "mallory", body });

    expect((await answer(approve())).operation).toBeDefined();
  });

  it("accepts only the first of two approvals whose runs overlap", async () => {
    const { answer, approve } = await startPlan();
    const results = await Promise.all([approve("bob"), approve("carol")].map((approval) => answer(approval)));
    expect(results.map(({ operation }) => operation?.command)).toEqual([command, undefined]);
  });

  it("takes no decision from a re-run", async () => {
    const { answer, approve, openJob, say } = await startPlan();
    for (const decision of [say("bob", "reject"), approve()]) {
      expect(await answer(decision, openJob({ GITHUB_RUN_ATTEMPT: "2" }))).toEqual(refusal("rerun_refused"));
    }
  });

  it("refuses a plan whose request is on another pull request", async () => {
    const { answer, approve, world, repository, issue, request } = await startPlan();
    world.push(repository, "other", { "x.yaml": "1" });
    const other = world.openPullRequest({ base: repository, branch: "other", author: "alice" });
    other.comments.push(...issue.comments.splice(issue.comments.indexOf(request), 1));

    expect(await answer(approve())).toEqual(refusal("comment_changed"));
  });

  it("accepts the right ID after a mistyped one", async () => {
    const { answer, approve, say, id } = await startPlan();
    expect(await answer(say("bob", `approve ${id.slice(0, 8).padEnd(32, "0")}`))).toEqual(refusal("plan_changed"));
    expect((await answer(approve())).operation).toBeDefined();
  });

  it.each([
    { path: "apps/a.yaml", result: { operation: { command } } },
    { path: "talos/a.yaml", result: refusal("head_moved") },
  ])("on a merged pull request, checks whether a later push to $path affects the cluster", async ({ path, result }) => {
    const { answer, approve, world, repository } = await startPlan({ isMerged: true });
    world.push(repository, "main", { [path]: "1" });
    expect(await answer(approve())).toMatchObject(result);
  });

  it("doesn't overwrite a rejection that arrives while it plans again", async () => {
    const { answer, approve, openJob, say, world, plan } = await startPlan();
    const rejection = say("carol", "reject");
    world.editComment(rejection, rejection.body, { person: "bob" });

    const job = openJob();
    const { withCluster } = job.connector;
    job.connector.withCluster = (...args) => answer(rejection).then(() => withCluster(...args));

    expect(await answer(approve(), job)).toEqual(refusal("already_decided"));
    expect(statesIn(plan.body)).toEqual(["stopped"]);
  });

  it("isn't stopped by an earlier abort, a stranger's abort, or a reaction that fails", async () => {
    const { answer, approve, openJob, operate, say, server } = await startPlan();
    say("alice", "abort");
    const approval = approve();
    say("mallory", "abort");

    const job = openJob();
    server.faults.add({ path: /\/reactions/, fault: { kind: "status", status: 422 }, times: 1 });
    await job.publisher.react(approval.id, "eyes");
    await job.publisher.react(approval.id, "rocket", AbortSignal.abort());
    const { operation } = await answer(approval, job);

    expect(job.publisher.problems).toEqual([]);
    expect(await operate(approval, operation)).toMatchObject({ approvedBy: ["bob"] });
  });

  it.each(["approve", "reject"])("can't undo an earlier %s by deleting it and restoring the plan", async (name) => {
    const { answer, approve, say, world, issue, id, plan } = await startPlan();
    const { body } = plan;
    const decision = say("carol", `${name} ${id}`);
    await answer(decision);

    world.deleteComment(decision);
    expect(await answer(approve())).toEqual(refusal("nothing_to_decide"));
    world.editComment(plan, body);
    expect(await answer(approve())).toEqual(refusal("nothing_to_decide"));

    // Every writer's workflow can post under the action's account.
    const copy = world.comment(issue, { author: plan.user.login, body });
    expect(await answer(say("bob", `approve ${approvalIdPrefix(copy.id)}${id.slice(8)}`))).toEqual(
      refusal("plan_changed"),
    );
  });

  it.each<[string, string, (plan: Plan) => unknown]>([
    ["an edited request", "comment_changed", ({ world, request }) => world.editComment(request, request.body)],
    ["a deleted request", "comment_changed", ({ world, request }) => world.deleteComment(request)],
    ["an edited plan", "nothing_to_decide", ({ world, plan }) => world.editComment(plan, `${plan.body}\nHarmless.`)],
    ["a rejection whose run hasn't started", "already_decided", ({ say }) => say("carol", "reject")],
    ["a push", "head_moved", ({ world, repository }) => world.push(repository, "change", { "x.yaml": "1" })],
    ["a demoted requester", "permission_denied", ({ world, repository }) => world.setRole(repository, "alice", "read")],
    ["a switch to reviews", "plan_changed", ({ settle }) => settle(approvalsBy("environment"))],
    ["a switch to no approval", "plan_changed", ({ settle }) => settle(approvalsBy("none"))],
    ["a re-run", "rerun_refused", ({ variables }) => Object.assign(variables, { GITHUB_RUN_ATTEMPT: "2" })],
    [
      "an ID from another key",
      "plan_changed",
      ({ variables }) => Object.assign(variables, { INPUT_TALOSCONFIG: talosconfigWith("second key") }),
    ],
    [
      "a plan that has changed",
      "plan_changed",
      ({ settle }) => settle(approvalsBy("comment").replace("10.0.0.4", "10.0.0.5")),
    ],
    [
      "a plan from 25 hours ago",
      "nothing_to_decide",
      ({ plan }) => {
        const at = new Date(Date.now() - 25 * 3_600_000).toISOString();
        Object.assign(plan, { createdAt: at, updatedAt: at });
      },
    ],
    [
      "a job that can't mark the plan as used",
      "github_failed",
      ({ variables, world, repository }) => {
        const { value } = world.addWorkflowToken(repository, { contents: "read", pull_requests: "read" });
        Object.assign(variables, { "INPUT_GITHUB-TOKEN": value });
      },
    ],
  ])("refuses %s with %s", async (_, code, change) => {
    const plan = await startPlan();
    await change(plan);
    expect(await plan.answer(plan.approve())).toEqual(refusal(code));
  });
});

describe("the operate job of an approval by comment", () => {
  it.each(["reboot", "continue"])("obeys an abort of %s that only the cluster still records", async (name) => {
    const { answer, approve, openJob, operate } = await startPlan();
    const approval = approve();
    const { operation } = await answer(approval);
    const verified = (await operate(approval, operation)) ?? expect.unreachable();

    const job = openJob({ INPUT_OPERATION: JSON.stringify(operation) });
    vi.spyOn(job.lock, "read").mockResolvedValue({ kind: "free", abortedAt: Date.parse(approval.createdAt) + 1_000 });
    await expect(
      executeCommand(name === "continue" ? { ...verified, command: { name } } : verified, job, {
        ...calm,
        stop: calm.signal,
      }),
    ).rejects.toMatchObject({
      code: "cancelled",
    });
  });

  it.each<[string, string, (plan: Plan, approval: Comment, operation: object) => unknown]>([
    ["an edited approval", "comment_changed", ({ world }, approval) => world.editComment(approval, approval.body)],
    ["a deleted approval", "comment_changed", ({ world }, approval) => world.deleteComment(approval)],
    ["a later abort", "cancelled", ({ say }) => say("alice", "abort")],
    ["a demoted approver", "permission_denied", ({ world, repository }) => world.setRole(repository, "bob", "read")],
    ["another digest", "plan_changed", (_, __, operation) => Object.assign(operation, { digest: "f".repeat(64) })],
    ["a switch to reviews", "plan_changed", ({ settle }) => settle(approvalsBy("environment"))],
  ])("refuses %s with %s", async (_, code, change) => {
    const plan = await startPlan();
    const approval = plan.approve();
    const { operation } = await plan.answer(approval);

    change(plan, approval, operation ?? {});
    await expect(plan.operate(approval, operation)).rejects.toMatchObject({ code });
  });
});

describe("/talos reject", () => {
  it.each(["alice", "bob"])("lets %s end the plan, and shows the reason", async (author) => {
    const { answer, say, plan } = await startPlan();
    expect(await answer(say(author, 'reject --reason "not today"'))).toMatchObject({ answers: [{ kind: "said" }] });
    expect(statesIn(plan.body)).toEqual(["stopped"]);
    expect(plan.body).toContain("not today");
  });

  it("leaves the plan of another cluster pending", async () => {
    const { answer, approve, say } = await startPlan();
    expect(await answer(say("bob", "reject --cluster staging"))).toEqual(refusal("nothing_to_decide"));
    expect((await answer(approve())).operation).toBeDefined();
  });
});
