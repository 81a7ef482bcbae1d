/** A backup outlasts the timeout of its check, through the example workflows and the built bundles. */
import { describe, expect, it } from "vitest";
import { letTimePass } from "../../playground/playground-repository.ts";
import { bundles } from "../support/bundles.ts";
import { isNotice, startChatops } from "../support/chatops-scene.ts";
import { beforeUpdate, openRenovatePull } from "../support/renovate-scene.ts";
import { startWhole } from "../support/whole-scene.ts";

const check = `{ apiVersion: v1, kind: ConfigMap, namespace: default, name: backup, expr: "object.data.state == 'idle'", timeout: 1s }`;

/** Merges an upgrade of one node while a backup runs. */
async function mergeDuringBackup() {
  const scene = await startWhole({
    drift: { "talos-m02": beforeUpdate["talos-m02"] },
    speed: 200,
    settings: (text) => `${text}    onMerge: sync\n    approvals: { change: comment }\n    checks: [${check}]\n`,
  });
  const setBackup = (state: string) =>
    scene.cluster.kubernetes.apply({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: "backup" },
      data: { state },
    });
  setBackup("running");

  const pull = await openRenovatePull(scene, bundles);
  await pull.plan();
  await pull.merge("squash");

  const progress = pull.issue.comments.findLast(({ body }) => !isNotice(body));
  const outcomes = () => [...scene.repository.checkRuns.values()].filter(({ name }) => name === "talos sync / main");
  return { scene, pull, setBackup, progress, outcomes };
}

describe.concurrent("a merge that pauses for a check", () => {
  it("keeps one comment up to date, and is finished by a scheduled run", async () => {
    const { scene, pull, setBackup, progress, outcomes } = await mergeDuringBackup();
    await pull.schedule();
    expect(progress?.body).toMatch(/paused.*backup.*The next scheduled run tries again/s);
    expect(outcomes()).toEqual([]);

    setBackup("idle");
    await pull.schedule();
    expect(progress?.body).toMatch(/done, 1 of 1 node.*approved by \*\*bob\*\*/s);
    expect(outcomes()).toMatchObject([{ conclusion: "success" }]);
    // The plan, the progress, and one notice for both pauses.
    expect(pull.issue.comments.map(({ body }) => isNotice(body))).toEqual([false, false, true]);
    expect([...scene.repository.runs.values()].filter(({ event }) => event === "workflow_dispatch")).toEqual([]);
  });

  it("is finished by continue through the bot, without a new approval", async () => {
    const { scene, pull, setBackup, progress, outcomes } = await mergeDuringBackup();
    const deadline = progress?.body.match(/valid until [^.]+/)?.[0];
    const resume = () => scene.requestOf(scene.say("/talos continue", { on: pull.issue, author: "carol" }));
    letTimePass(scene.repository);

    const early = await resume();
    expect(await scene.concluded(early)).toBe("neutral");
    expect(early.check.output.title).toBe("Paused: the cluster isn't ready to go on");
    expect(progress?.body).toContain(deadline);

    setBackup("idle");
    expect(await scene.concluded(await resume())).toBe("success");
    expect(progress?.body).toMatch(/done, 1 of 1 node.*approved by \*\*bob\*\*/s);
    expect(outcomes()).toMatchObject([{ conclusion: "success" }]);
  });
});

it("abort cancels a command that has paused for a check", async () => {
  const scene = await startChatops({ speed: 200, settings: (text) => `${text}    checks: [${check}]\n` });
  const paused = await scene.answer(scene.say("/talos reboot talos-m02"));
  expect(paused.comments.join()).toContain("doesn't resume by itself");

  const aborted = await scene.answer(scene.say("/talos abort"));
  expect(aborted.comments.join()).toMatch(/🛑 stopped.*won't be resumed/s);

  const resumed = await scene.answer(scene.say("/talos continue"), { approver: undefined });
  expect(resumed.comments.join()).toMatch(/needs approval.*was stopped/s);
});
