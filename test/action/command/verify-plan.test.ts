import { describe, expect, it } from "vitest";
import type { Comment } from "../../../simulators/github/state.ts";
import { offerPlan } from "../../../src/action/command/operation-plan.ts";
import { requireSignedPlan } from "../../../src/action/command/signed-plan.ts";
import { sha256 } from "../../../src/diff/digest-plan.ts";
import type { ClusterSigner } from "../../../src/operations/ports/cluster-signer.ts";
import { createRedactor } from "../../../src/redaction/create-redactor.ts";
import type { OperationPlanView } from "../../../src/report/operation/operation-plan.ts";
import { allPermissions, startTestGitHub } from "../../support/github.ts";
import { changedNode, plan } from "../../support/plans.ts";
import { quietJob } from "../../support/quiet-job.ts";

const signer: ClusterSigner = {
  sign: (statement) => sha256(JSON.stringify(statement)),
  verify: (statement, signature) => signer.sign(statement) === signature,
};

/** A plan with one long line. By default, it needs two comments. */
async function openPlan(words = 15_000) {
  const { world, repository, server } = await startTestGitHub({ files: { a: "" } });
  world.push(repository, "change", { a: "b" });
  const issue = world.openPullRequest({ base: repository, branch: "change", author: "carol" });
  const job = quietJob({
    GITHUB_API_URL: server.url,
    GITHUB_REPOSITORY: "acme/home-ops",
    "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, allPermissions).value,
  });

  const redactor = createRedactor();
  const desired = `machine: { sysctls: { a: ${"word ".repeat(words)}last-word } }`;
  const view: OperationPlanView = {
    ...redactor.data({ command: "apply all", requester: "carol", nodes: [], findings: [], consequences: [] }),
    risk: "change",
    plan: redactor.plan(plan([changedNode("a", { live: "machine: {}", desired })])),
    next: { kind: "starts" },
  };
  const subject = { place: { number: issue.number, key: "request 1 1" }, signer, digest: view.plan.digest };
  return {
    world,
    server,
    job,
    comments: issue.comments,
    offer: () => offerPlan(view, { ...subject, redactor }, job.repository, job.publisher),
    verify: (lastId?: number, digest = subject.digest) =>
      requireSignedPlan({ ...subject, digest }, lastId, job.repository),
  };
}

const unseen = { code: "plan_unseen" };

describe("offerPlan()", () => {
  it("shows a long line to its end, and signs it for one digest", async () => {
    const { offer, verify, comments } = await openPlan();
    const { lastComment } = await offer();

    expect(comments[1]?.body).toContain("last-word");
    await expect(verify(lastComment)).resolves.toBeUndefined();
    await expect(verify(lastComment, "0".repeat(64))).rejects.toMatchObject(unseen);
  });

  it("refuses a plan that would be cut off", async () => {
    await expect((await openPlan(60_000)).offer()).rejects.toMatchObject(unseen);
  });

  it("refuses a plan that would be withheld", async () => {
    const { offer, job, comments } = await openPlan(1);
    job.publisher.log.credentials.learnValue("last-word");

    await expect(offer()).rejects.toMatchObject(unseen);
    expect(comments).toEqual([]);
  });
});

it("requireSignedPlan() doesn't take a plan for visible if GitHub won't say so", async () => {
  const { offer, verify, server } = await openPlan(1);
  const { lastComment } = await offer();

  server.faults.add({ path: /graphql/, fault: { kind: "status", status: 403 }, times: 9 });
  await expect(verify(lastComment)).rejects.toMatchObject({ code: "github_failed" });
});

type Tamper = (comment: Comment, scene: Awaited<ReturnType<typeof openPlan>>) => unknown;

it.each<[string, Tamper]>([
  ["an edit that was undone", (comment, { world }) => world.editComment(comment, comment.body)],
  ["an edit in the first second", (comment) => Object.assign(comment, { body: comment.body.replace("last-", "") })],
  ["a hidden part", (comment) => Object.assign(comment, { isMinimized: true })],
  [
    "a lookalike in our name",
    (comment, { comments }) =>
      comments.push({ ...comment, id: comment.id + 1, body: comment.body.replace("last-", "") }),
  ],
  ["a deleted part", (_, { comments }) => comments.pop()],
  ["a deleted plan", (_, { comments }) => comments.splice(0)],
  ["a later copy", (comment) => Object.assign(comment, { id: comment.id + 1 })],
])("requireSignedPlan() refuses %s", async (_, tamper) => {
  const scene = await openPlan();
  const { lastComment } = await scene.offer();

  for (const comment of scene.comments.slice(1)) tamper(comment, scene);
  await expect(scene.verify(lastComment)).rejects.toMatchObject(unseen);
});
