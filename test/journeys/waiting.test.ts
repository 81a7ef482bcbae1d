/** A backup outlasts the timeout of its check, through the example workflows and the built bundles. */

import { describe, expect, it } from "vitest";
import { describeOutlook } from "../../src/report/operation/describe-outlook.ts";
import { bundles } from "../support/bundles.ts";
import { approvalBy, operationId, statesIn } from "../support/comment-facts.ts";
import { beforeUpdate, openRenovatePull } from "../support/open-renovate-pull.ts";
import { isNotice, startChatops } from "../support/start-chatops.ts";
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
  const outcomes = () =>
    [...scene.repository.checkRuns.values()].filter(
      ({ name, headSha }) => name === "talos sync / main" && headSha === pull.issue.pull?.headSha,
    );
  return { scene, pull, setBackup, progress, outcomes };
}

/** Reads until when the approval of a paused operation is valid, in Unix milliseconds. */
function deadlineIn(comment = ""): number {
  const [time] = /\d{4}-\d\d-\d\d \d\d:\d\d UTC/.exec(comment) ?? expect.fail(`There is no deadline in: ${comment}`);
  return Date.parse(time);
}

describe.concurrent("a merge that pauses for a check", () => {
  it("keeps one comment up to date, and is finished by a scheduled run", async () => {
    const { scene, pull, setBackup, progress, outcomes } = await mergeDuringBackup();
    await pull.schedule();
    expect(statesIn(progress?.body)).toEqual(["paused 0/1"]);
    expect(progress?.body).toContain("backup");
    expect(progress?.body).toContain(describeOutlook({ kind: "scheduled", approvedUntil: deadlineIn(progress?.body) }));
    expect(outcomes()).toEqual([]);

    setBackup("idle");
    await pull.schedule();
    expect(statesIn(progress?.body)).toEqual(["done 1/1"]);
    expect(progress?.body).toContain(approvalBy("bob"));
    expect(outcomes()).toMatchObject([{ conclusion: "success" }]);
    // The plan, the progress, and one notice for both pauses.
    expect(pull.issue.comments.map(({ body }) => isNotice(body))).toEqual([false, false, true]);
    expect([...scene.repository.runs.values()].filter(({ event }) => event === "workflow_dispatch")).toEqual([]);
  });
});

it("abort cancels a command that has paused for a check", async () => {
  const scene = await startChatops({ speed: 200, settings: (text) => `${text}    checks: [${check}]\n` });
  const paused = await scene.answer(scene.say("/talos reboot talos-m02"));
  const progress = paused.comments.join();
  expect(progress).toContain(describeOutlook({ kind: "by-command", approvedUntil: deadlineIn(progress) }));

  const aborted = await scene.answer(scene.say("/talos abort"));
  expect(statesIn(aborted.comments)).toEqual(["stopped"]);
  expect(aborted.comments.at(-1)).toMatch(operationId);

  const resumed = await scene.answer(scene.say("/talos continue"), { approver: undefined });
  expect(statesIn(resumed.comments)).toEqual(["needs-approval"]);
});
