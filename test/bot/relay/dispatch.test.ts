/** The bot starts one run for a request. If it ever starts two, the action lets only the older one act. */
import { describe, expect, it } from "vitest";
import { copyState } from "../../../simulators/github/copy-state.ts";
import { startRun } from "../../../simulators/github/runs/run-lifecycle.ts";
import { minuteMs, type Relay, reactionsOf, startRelay, workflowPath } from "../start-relay.ts";

const dispatchPath = /\/dispatches$/;

/** Posts a command, a typo and a label, and returns a function that checks that each was handled exactly once. */
function postRequests({ world, pull, comment, dispatched, replies }: Relay) {
  const { id } = comment("/talos status");
  comment("/talos rebot");
  world.addLabel(pull, "talos/health", "alice");
  const ids = [String(id), `label-${pull.events.at(-1)?.id}`];
  return () => expect([dispatched().toSorted(), replies().length]).toEqual([ids, 1]);
}

describe("a request is handled once", () => {
  it("if its webhook arrives twice, and is then replayed with a new delivery ID", async () => {
    const scene = await startRelay("webhook");
    scene.server.webhooks.faults.add({ fault: { kind: "duplicate" }, times: 3 });
    const expectOnce = postRequests(scene);
    await scene.wait();
    for (const { event, body } of [...scene.app.deliveries]) await scene.forge(event, JSON.parse(body));

    expectOnce();
  });

  it("if it arrives by webhook and by polling", async () => {
    const scene = await startRelay("both");
    const expectOnce = postRequests(scene);
    await scene.wait();

    expectOnce();
    expect(scene.outcomes().filter((outcome) => outcome === "duplicate")).toHaveLength(3);
  });

  it("if its webhook is lost", async () => {
    const scene = await startRelay("both");
    scene.server.webhooks.faults.add({ fault: { kind: "never-sent" }, times: 3 });
    const expectOnce = postRequests(scene);
    await scene.wait();

    expectOnce();
  });

  it("if its webhook arrives before the API shows it", async () => {
    const scene = await startRelay("both");
    const fault = { kind: "stale", state: copyState(scene.world.state) } as const;
    for (const path of [/comments\/\d+$/, /\d+\/events/, /events\/\d+$/]) scene.server.faults.add({ path, fault });
    const expectOnce = postRequests(scene);
    await scene.wait();

    expectOnce();
  });

  it("by two replicas that poll at the same moment", async () => {
    const scene = await startRelay();
    await scene.stopBots();
    await scene.addBot();
    await scene.addBot();
    await scene.time.pass(100);
    const expectOnce = postRequests(scene);
    await scene.time.pass(minuteMs);

    expectOnce();
    expect(scene.outcomes()).toHaveLength(6);
  });

  it("if the bot restarts afterwards", async () => {
    const scene = await startRelay();
    const expectOnce = postRequests(scene);
    await scene.wait();
    await scene.restart();

    expectOnce();
    expect(scene.outcomes().slice(3)).toEqual(["duplicate", "duplicate", "duplicate"]);
  });

  it("if the bot restarts between the reaction and the dispatch", async () => {
    const scene = await startRelay();
    scene.server.faults.add({ path: dispatchPath, fault: { kind: "drop" }, times: 2 });
    const expectOnce = postRequests(scene);
    await scene.wait();
    expect(scene.runs()).toEqual([]);
    await scene.restart();

    expectOnce();
  });

  it.each([{ kind: "status", status: 502 }, { kind: "drop" }, { kind: "drop-answer" }] as const)(
    "if the dispatch fails with the fault $kind",
    async (fault) => {
      const scene = await startRelay();
      scene.server.faults.add({ path: dispatchPath, fault, times: 2 });
      const expectOnce = postRequests(scene);
      await scene.time.pass(minuteMs);

      expectOnce();
    },
  );

  it("if the first response to each other write is lost", async () => {
    const scene = await startRelay();
    for (const path of [/\/reactions$/, /\/labels\//, /\/comments$/]) {
      scene.server.faults.add({ path, fault: { kind: "drop-answer" } });
    }
    const expectOnce = postRequests(scene);
    await scene.time.pass(minuteMs);

    expectOnce();
  });

  it("if GitHub refuses the reactions", async () => {
    const scene = await startRelay();
    scene.server.faults.add({ path: /\/reactions$/, fault: { kind: "status", status: 403 }, times: Infinity });
    const expectOnce = postRequests(scene);
    await scene.time.pass(minuteMs);

    expectOnce();
  });
});

describe("a refused dispatch", () => {
  it.each<{ state: string; reason: RegExp; cause: (scene: Relay) => unknown }>([
    {
      state: "missing",
      reason: /404.*Not Found/s,
      cause: ({ world, repository }) => world.push(repository, "main", { [workflowPath]: null }),
    },
    {
      state: "disabled",
      reason: /422.*on a disabled workflow/s,
      cause: ({ world, repository }) => world.disableWorkflow(repository, workflowPath),
    },
  ])("is answered with GitHub's reason if the workflow is $state", async ({ cause, reason }) => {
    const scene = await startRelay();
    cause(scene);
    const comment = await scene.say("/talos status");

    expect(reactionsOf(comment)).toEqual(["eyes", "-1"]);
    expect(scene.replies()).toEqual([expect.stringMatching(reason)]);
  });

  it("isn't repeated after a restart, even if it would now succeed", async () => {
    const { world, repository, say, restart, runs, replies } = await startRelay();
    world.disableWorkflow(repository, workflowPath);
    await say("/talos reboot all");
    repository.disabledWorkflows.clear();
    await restart();

    expect([runs(), replies()]).toEqual([[], [expect.stringContaining("github_failed")]]);
  });
});

describe("another account can't suppress a request", () => {
  it.each(["root", "github-actions[bot]"])("by imitating the bot's run and reply as %s", async (login) => {
    const { app, world, repository, comment, wait, runs } = await startRelay();
    const { id } = comment("/talos abort");
    const actor = world.addUser(login);
    const inputs = { "request-id": String(id), command: "abort" };
    startRun(world.state, repository, { path: workflowPath, event: "workflow_dispatch", ref: "main", actor, inputs });
    comment(`<!-- talos-chatops answer%20${id} 1 -->\nRefused`, login);
    await wait();

    expect(runs().map((run) => run.actor.login)).toEqual([login, app.bot.login]);
  });
});
