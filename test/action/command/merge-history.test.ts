import assert from "node:assert/strict";
import { describe, expect, it } from "vitest";
import { openMergeHistory } from "../../../src/action/command/merge-history.ts";
import { recordCheckRun } from "../../../src/adapters/github/check-run.ts";
import { publishStickyComment } from "../../../src/adapters/github/sticky-comment.ts";
import { sha256 } from "../../../src/diff/digest-plan.ts";
import type { ClusterSigner } from "../../../src/operations/ports/cluster-signer.ts";
import { allPermissions, calm, startTestGitHub } from "../../support/github.ts";
import { quietJob } from "../../support/quiet-job.ts";
import { mergeScene } from "../../support/world/merge-scene.ts";

const signer: ClusterSigner = {
  sign: (statement) => sha256(JSON.stringify(statement)),
  verify: (statement, signature) => signer.sign(statement) === signature,
};

/** A pull request whose plan was posted an hour ago. Any workflow can post in our name, so the writer shares the token. */
async function openMerge() {
  const clock = { aheadMs: -3_600_000 };
  const now = () => new Date(Date.now() + clock.aheadMs);
  const { world, repository, server } = await startTestGitHub({ files: { a: "" }, now });
  world.push(repository, "change", { a: "b" });
  const { number, comments } = world.openPullRequest({ base: repository, branch: "change", author: "carol" });
  const job = quietJob({
    GITHUB_API_URL: server.url,
    GITHUB_REPOSITORY: "acme/home-ops",
    "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, allPermissions).value,
  });
  const post = (key: string, text: string) =>
    publishStickyComment(job.repository.github, { number, key, parts: [text] }, calm);
  await post("plan main", "The plan");
  clock.aheadMs = 0;

  const { cluster } = await mergeScene({ settings: "    operations: { mayBeOff: [w1] }\n" });
  const history = openMergeHistory(cluster, job.repository, job.publisher, signer);
  const sha = repository.branches.get("change") ?? "";
  const merge = { number, sha, headSha: sha, by: { login: "carol", id: 1 }, at: Date.now() };
  const read = async () => ({ ...(await history.readPlanComment(merge)), leftOut: await history.readLeftOut(merge) });
  return { clock, comments, github: job.repository.github, history, merge, post, read };
}

/** Lets the merge wait for two workers, and keeps copies of what was posted. */
async function waiting() {
  const scene = await openMerge();
  await scene.history.saveLeftOut(scene.merge, ["w1", "w2"]);
  const [plan, list] = scene.comments;
  assert(plan && list);
  return { ...scene, plan, planText: plan.body, listText: list.body.replace(/^.*\n/, "") };
}

describe("the workers that a merge waits for", () => {
  it("keep its plan as an approval, and get fewer", async () => {
    const { history, merge, read } = await waiting();
    expect(await read()).toMatchObject({ isEdited: false, parts: ["\nThe plan"], leftOut: ["w1", "w2"] });

    await history.saveLeftOut(merge, ["w2"]);
    expect(await read()).toMatchObject({ isEdited: false, parts: ["\nThe plan"], leftOut: ["w2"] });
  });

  it("can't be forged", async () => {
    const { github, merge, post, read } = await openMerge();
    const check = { name: "talos sync / main", sha: merge.sha, conclusion: "neutral", title: "Forged" } as const;
    await recordCheckRun(github, { ...check, summary: "Off\n<!-- talos-chatops waits for w1 -->" }, calm);
    await post("waits main", `Off\n<!-- talos-chatops waits ${Date.now()} forged for w1 -->`);

    expect((await read()).leftOut).toBeUndefined();
  });

  it("can't be erased to get the whole approval back", async () => {
    const { comments, post, read } = await waiting();
    comments.splice(1);
    await post("plan main", "The plan");

    expect(await read()).toMatchObject({ isEdited: true, leftOut: undefined });
  });

  it.each(["a new comment", "an older comment"])("can't be put back in %s after the outcome", async (place) => {
    const { clock, history, listText, merge, plan, planText, post, read } = await waiting();
    await history.saveOutcome(merge, "cancelled");
    if (place === "an older comment") await post("waits main", "Prepared");

    clock.aheadMs = 600_000;
    plan.body = planText;
    await post("waits main", listText);

    expect(await read()).toMatchObject({ isEdited: true, leftOut: undefined });
  });
});

describe("the start of a soak", () => {
  const soak = { since: 1_000, state: "abc" };

  async function soaking() {
    const scene = await openMerge();
    await scene.history.saveSoak(scene.merge, soak);
    expect(await scene.history.readSoak(scene.merge)).toEqual(soak);
    return { ...scene, text: scene.comments.at(-1)?.body.replace(/^.*\n/, "") ?? "" };
  }

  it("can't be moved back", async () => {
    const { comments, history, merge, post, text } = await soaking();
    comments.splice(1);
    await post("soak main", text.replace("for 1000 ", "for 1 "));

    expect(await history.readSoak(merge)).toBeUndefined();
  });

  it.each(["a new comment", "an older comment"])("can't be put back in %s after an interruption", async (place) => {
    const { clock, history, merge, post, text } = await soaking();
    await history.removeSoak(merge);
    if (place === "an older comment") await post("soak main", "Prepared");

    clock.aheadMs = 600_000;
    await post("soak main", text);

    expect(await history.readSoak(merge)).toBeUndefined();
  });
});
