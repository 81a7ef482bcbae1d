/** From a comment to a changed cluster, through the shipped workflow and the built bundle. */

import { describe, expect, it } from "vitest";
import { expectNoSecrets, postedStates } from "../support/action-scene.ts";
import { approvalBy, statesIn } from "../support/comment-facts.ts";
import { type Answer, type Chatops, startChatops } from "../support/start-chatops.ts";

const states = ({ jobs }: Answer) => jobs.map(({ job, state }) => `${job} ${state}`);
const shown = ({ comments }: Answer) => comments.at(-1) ?? "";
const outputs = ({ jobs }: Answer) => jobs.at(-1)?.step?.outputs ?? {};
const kindsOfWrites = (scene: Chatops) => scene.cluster.writes().map(({ method }) => method);

describe.concurrent("a command in a comment", () => {
  it("plans, waits for approval, executes and shows the outcome", async () => {
    const scene = await startChatops({ speed: 200 });
    const comment = scene.say("/talos reboot talos-m02");
    const answer = await scene.answer(comment, { meanwhile: () => expect(kindsOfWrites(scene)).toEqual([]) });
    expect(states(answer)).toEqual(["plan done", "operate done"]);
    expect(comment.reactions.map(({ content }) => content)).toEqual(["eyes", "rocket", "+1"]);
    const [live = "", ...more] = answer.comments;
    expect(more).toEqual([]);
    expect(postedStates(scene)).toEqual(["needs-approval", "starts **bob**", "running", "done"]);
    expect(statesIn(live)).toEqual(["done 1/1"]);
    expect(live, "the request for approval is gone").not.toContain("[!IMPORTANT]");
    expect(live).toContain(approvalBy("bob"));
    expect(live).toMatch(/📦 .*main-\d+T\d+Z/);
    const result = JSON.parse(outputs(answer)["result"] ?? "");
    expect(result).toMatchObject({
      kind: "operation",
      state: "succeeded",
      snapshot: { discarded: true },
      nodes: [{ name: "talos-m02", state: "done" }],
    });
    for (const { step } of answer.jobs) {
      expect(step?.post).toEqual({ exitCode: 0, log: "" });
      if (step) expectNoSecrets(scene, step);
    }
  });

  it("needs a second person if it is destructive", async () => {
    const scene = await startChatops({ reviewers: ["alice", "bob"] });
    const comment = scene.say("/talos shutdown talos-m02 --confirm talos-m02", { role: "admin" });
    const own = await scene.answer(comment, { approver: "alice" });
    expect(own.comments[0], "two of three members remain, and none to spare").toMatch(/^> - etcd\D+2\D+3\D+$/m);
    expect(shown(own)).toContain("approval_missing");
    expect(outputs(own)).toMatchObject({ outcome: "refused" });
    expect(kindsOfWrites(scene)).toEqual([]);
  });

  it("starts no job for a dry run, or if a gate fails", async () => {
    const scene = await startChatops();
    const dry = await scene.answer(scene.say("/talos reboot all --dry-run"));
    expect(states(dry)).toEqual(["plan done", "operate skipped"]);
    expect(statesIn(shown(dry))).toEqual(["dry-run"]);
    await scene.cluster.node("talos-m03").stop();
    const refused = await scene.answer(scene.say("/talos reboot talos-m02"));
    expect(states(refused)).toEqual(["plan done", "operate skipped"]);
    expect(statesIn(shown(refused))).toEqual(["refused"]);
    expect(shown(refused)).toMatch(/`etcd_\w+`/);
    expect(kindsOfWrites(scene)).toEqual([]);
  });

  it("answers lock, whoami and abort immediately, and unlocks after approval", async () => {
    const scene = await startChatops();
    const locked = await scene.answer(scene.say('/talos lock --reason "new switch"\n/talos whoami\n/talos abort'));
    expect(states(locked)).toEqual(["plan done", "operate skipped"]);
    expect(shown(locked)).toContain("`/talos unlock`");
    expect(shown(locked)).toMatch(/\*\*alice\*\* \(.*\bwrite\b/);
    expect(shown(locked)).toContain("nothing_to_continue");
    const held = await scene.answer(scene.say("/talos reboot talos-m02"));
    expect(shown(held)).toContain("lock_held");
    const unlocked = await scene.answer(scene.say("/talos unlock"));
    expect(unlocked.comments).toEqual([expect.stringMatching(/✅ [^\n]*\*\*bob.*new switch/s)]);
    expect(statesIn(unlocked.comments)).toEqual(["done"]);
    expect(states(unlocked)).toEqual(["plan done", "operate done"]);
    const after = await scene.answer(scene.say("/talos reboot talos-m02"), { approver: undefined });
    expect(states(after)).toEqual(["plan done", "operate waiting"]);
  });

  it("can also come from a manual dispatch", async () => {
    const scene = await startChatops({ speed: 200 });
    const head = await scene.dispatch({ command: "reboot talos-m03" });
    expect(outputs(head)).toMatchObject({ outcome: "succeeded" });
    expect(statesIn(head.jobs.at(-1)?.step?.summary)).toContain("done 1/1");
    const foreign = scene.world.push(scene.world.fork(scene.repository, "mallory"), "main", { "x.yaml": "1" });
    const refused = await scene.dispatch({ command: "reboot talos-m03", sha: foreign });
    expect(states(refused)).toEqual(["plan failed", "operate skipped"]);
    expect(refused.jobs[0]?.step?.summary).toContain("ref_refused");
  });
});
