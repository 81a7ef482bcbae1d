/** Runs that are cancelled, killed, aborted or handed over. No progress is lost. */

import { describe, expect, it } from "vitest";
import { dispatchEvent } from "../../simulators/github/event-payloads.ts";
import { approvalBy, isProgress, operationId, statesIn } from "../support/comment-facts.ts";
import { dashboardRequiresAction } from "../support/dashboard-verdict.ts";
import { copyCommand } from "../support/shown-commands.ts";
import { type Answer, type Chatops, startChatops } from "../support/start-chatops.ts";

const states = ({ jobs }: Answer) => jobs.map(({ job, state }) => `${job} ${state}`);
const outputs = ({ jobs }: Answer) => jobs.at(-1)?.step?.outputs ?? {};
const bootsOf = ({ cluster }: Chatops) => cluster.nodes.map(({ machine }) => machine.bootTime.getTime());

/** Cancels the run when a node goes down. */
function cancelAtReboot(scene: Chatops, name: string): AbortSignal {
  const controller = new AbortController();
  void scene.cluster
    .node(name)
    .until(({ apiUp }) => !apiUp)
    .then(() => controller.abort());
  return controller.signal;
}

describe.concurrent("an interrupted operation", () => {
  it("finishes the current node in time when it is cancelled, and starts no other", async () => {
    const scene = await startChatops();
    const before = bootsOf(scene);
    const signal = cancelAtReboot(scene, "talos-m02");
    // A busy machine needs more than the real grace period, whose length is checked in listen-for-cancel.test.ts.
    const environment = { MIN_TIMEOUT_MS: "300000" };
    const cancelTimes = { terminateMs: 310_000, killMs: 320_000 };
    const command = scene.say("/talos reboot talos-m01 talos-m02");
    const answer = await scene.answer(command, { signal, environment, cancelTimes });
    expect(states(answer)).toEqual(["plan done", "operate failed"]);
    expect(outputs(answer)).toMatchObject({ outcome: "cancelled" });
    expect(JSON.parse(outputs(answer)["result"] ?? "")).toMatchObject({
      state: "cancelled",
      nodes: [
        // It isn't the etcd leader, so it goes first.
        { name: "talos-m02", state: "done" },
        { name: "talos-m01", state: "not-started" },
      ],
    });
    expect(statesIn(answer.comments.at(-1))).toEqual(["stopped 1/2"]);
    expect(dashboardRequiresAction(scene.repository)).toBe(true);
    expect(answer.jobs.at(-1)?.step?.post).toMatchObject({ log: "" });
    expect(bootsOf(scene).map((boot, index) => boot !== before[index])).toEqual([false, true, false]);
  });

  it("releases the lock in the post step of a killed run, and can be resumed", async () => {
    const scene = await startChatops({ speed: 4 });
    const signal = cancelAtReboot(scene, "talos-m02");
    const cancelTimes = { terminateMs: 1_000, killMs: 1 };
    const answer = await scene.answer(scene.say("/talos reboot talos-m02"), { signal, cancelTimes });
    expect(states(answer)).toEqual(["plan done", "operate failed"]);
    const { step } = answer.jobs.at(-1) ?? {};
    expect(step?.exitCode).toBeNull();
    const lease = scene.cluster.kubernetes.get("leases", "talos-chatops", "talos-chatops");
    expect(lease?.metadata.annotations).toHaveProperty(["talos-chatops/record"]);
    expect(Object(lease?.["spec"]).holderIdentity).toBeFalsy();
    expect(statesIn(answer.comments.at(-1))).toEqual(["stopped 0/1"]);
    expect(answer.comments.at(-1)).toContain("`interrupted`");
    expect(answer.notices).toEqual([expect.stringMatching(/talos-m02 is still cordoned.*of 3 nodes/s)]);
    expect(dashboardRequiresAction(scene.repository)).toBe(true);
    expect(answer.comments.at(-1)).toContain("/talos continue");
    const after = await scene.answer(scene.say(copyCommand(answer.comments.join(), "continue")));
    expect(statesIn(after.comments[1])).toEqual(["done"]);
    expect(after.comments[1]).toContain(approvalBy("bob"));
    expect(after.comments[1]).toMatch(new RegExp(`#issuecomment-.*${operationId.source}`, "s"));
    expect(states(after)).toEqual(["plan done", "operate done"]);
    // It updates the same comment.
    expect(scene.issue.comments.filter(({ body }) => isProgress(body))).toHaveLength(1);
  });

  it("hands over when the runner's node is next, and the new run resumes only this operation", async () => {
    const scene = await startChatops({ speed: 200 });
    const environment = { KUBERNETES_SERVICE_HOST: "10.96.0.1", NODE_NAME: "talos-m01" };
    const answer = await scene.answer(scene.say("/talos reboot talos-m01 talos-m02"), { environment });
    expect(states(answer)).toEqual(["plan done", "operate done"]);
    expect(outputs(answer)).toMatchObject({ outcome: "handed-over" });
    expect(statesIn(answer.comments.at(-1))).toEqual(["handed-over 1/2"]);
    const started = [...scene.repository.runs.values()].at(-1);
    expect(started).toMatchObject({ event: "workflow_dispatch", inputs: { command: "continue", cluster: "main" } });
    const sender = scene.world.addUser("github-actions[bot]", { type: "Bot" });
    const wrong = await scene.dispatch(
      {},
      {
        event: dispatchEvent(
          { ...scene.origin, sender },
          { ...started?.inputs, operation: "20260101-000000-reboot-dead" },
        ),
      },
    );
    expect(states(wrong)).toEqual(["plan failed", "operate skipped"]);
    const bold = await scene.dispatch({}, { event: dispatchEvent({ ...scene.origin, sender }, { command: "unlock" }) });
    expect(bold.jobs[0]?.step?.summary).toContain("permission_denied");
    const event = dispatchEvent({ ...scene.origin, sender }, started?.inputs);
    const rest = await scene.dispatch({}, { event, approver: undefined, ...(started && { run: started }) });
    expect(states(rest)).toEqual(["plan done", "operate done"]);
    expect(outputs(rest)).toMatchObject({ outcome: "succeeded" });
    const shown = scene.issue.comments.filter(({ body }) => isProgress(body)).map(({ body }) => body);
    expect(statesIn(shown)).toEqual([expect.stringMatching(/^done/)]);
  });

  it("stops for an abort whose own job waits for the only runner", async () => {
    const scene = await startChatops();
    const node = scene.cluster.node("talos-m02");
    await node.setFault({ kind: "never-returns" });
    const running = scene.answer(scene.say("/talos reboot all"));
    await node.until(({ apiUp }) => !apiUp);
    // GitHub's times have whole seconds, and only a comment after the start of the job counts.
    for (const { jobs } of scene.repository.runs.values())
      for (const job of jobs) job.startedAt = "2020-01-01T00:00:00Z";

    const abort = scene.say("/talos abort");
    await expect.poll(() => abort.reactions.map(({ content }) => content)).toEqual(["+1"]);
    await node.setFault(undefined);

    const stopped = await running;
    expect(states(stopped)).toEqual(["plan done", "operate done"]);
    expect(statesIn(stopped.comments)).toEqual(["stopped 1/3"]);
    expect(JSON.parse(outputs(stopped)["result"] ?? "").reason).toMatchObject({ code: "cancelled", by: "alice" });
    expect((await scene.answer(abort)).comments).toEqual([expect.stringMatching(operationId)]);
  });
});
