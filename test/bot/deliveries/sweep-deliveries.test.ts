import { describe, expect, it } from "vitest";
import type { HandlerTable } from "../../../src/bot/create-handlers.ts";
import type { Clock } from "../../../src/operations/ports/clock.ts";
import { unreachableWebhook } from "../../../src/shared/app-needs.ts";
import { eventually, realClock, type StartedBot, startTestBot } from "../../support/start-bot.ts";

/** Comments that reach the handler, by their text. */
function createHandler(failures = 0) {
  const heard: string[] = [];
  let left = failures;
  const handlers: HandlerTable = [
    [
      "issue_comment.created",
      async ({ payload }) => {
        if (left-- > 0) throw new Error("not now");
        heard.push(/"body":"(comment \d)"/.exec(JSON.stringify(payload))?.[1] ?? "");
      },
    ],
  ];
  return { heard, handlers };
}

/** The pauses between two sweeps take as long as the test says; the clock is ahead of the world's. */
function createClock(aheadMs: number): Clock & { readonly sweepAgain: () => void } {
  let wake: () => void = () => undefined;
  return {
    now: () => Date.now() + aheadMs,
    sleep: (ms, signal) =>
      new Promise((resolve, reject) => {
        if (ms !== 180_000 && ms !== 5_000) return realClock.sleep(ms, signal).then(resolve, reject);
        if (signal.aborted) return reject(signal.reason);
        wake = resolve;
        signal.addEventListener("abort", () => reject(signal.reason));
      }),
    sweepAgain: () => wake(),
  };
}

const aheadMs = 90_000;

function say(scene: Pick<StartedBot, "world" | "repository">, ...bodies: readonly string[]): void {
  const { world, repository } = scene;
  const pull = world.openPullRequest({ base: repository, branch: "main", author: "alice" });
  for (const body of bodies) world.comment(pull, { author: "alice", body });
}

const sweeps = (bot: StartedBot) => bot.metric('talos_chatops_sweeps_total{outcome="ok"}');

describe("sweepDeliveries()", () => {
  it("recovers deliveries from while the bot was down", async () => {
    const { heard, handlers } = createHandler();
    const bot = await startTestBot({
      handlers,
      runtime: { clock: createClock(aheadMs) },
      before: (scene) => {
        // Nothing listens on this port yet.
        scene.app.webhookUrl = "http://127.0.0.1:9/";
        say(scene, "comment 1", "comment 2");
      },
    });
    await eventually(() => heard.toSorted()).toEqual(["comment 1", "comment 2"]);
    await eventually(() => bot.metric('talos_chatops_deliveries_fetched_total{reason="missed"}')).toBe(2);
  });

  it("recovers deliveries that failed after the start", async () => {
    const { heard, handlers } = createHandler();
    const clock = createClock(aheadMs);
    const bot = await startTestBot({ handlers, runtime: { clock } });
    await eventually(() => sweeps(bot)).toBe(1);
    bot.server.webhooks.faults.add({ event: "issue_comment", fault: { kind: "drop" } });
    say(bot, "comment 1", "comment 2");
    await bot.server.webhooks.settled();
    await eventually(() => heard).toEqual(["comment 2"]);
    clock.sweepAgain();
    await eventually(() => heard).toEqual(["comment 2", "comment 1"]);
  });

  it("retries a delivery whose handler failed", async () => {
    const { heard, handlers } = createHandler(1);
    const clock = createClock(aheadMs);
    const bot = await startTestBot({ handlers, runtime: { clock } });
    await eventually(() => sweeps(bot)).toBe(1);
    say(bot, "comment 1");
    await bot.server.webhooks.settled();
    await eventually(() => bot.metric('talos_chatops_handler_failures_total{code="bug"}')).toBe(1);
    clock.sweepAgain();
    await eventually(() => heard).toEqual(["comment 1"]);
    await eventually(() => bot.metric('talos_chatops_deliveries_fetched_total{reason="failed"}')).toBe(1);
  });

  it("recovers deliveries that another process accepted just before it died", async () => {
    const dead = createHandler();
    const first = await startTestBot({ handlers: dead.handlers });
    say(first, "comment 1");
    await eventually(() => dead.heard).toEqual(["comment 1"]);
    await first.server.webhooks.settled();
    const { heard, handlers } = createHandler();
    const { app, options } = first;
    await startTestBot({ handlers, options: { appId: app.id, apiUrl: options.apiUrl, privateKey: app.privateKey } });
    await eventually(() => heard).toEqual(["comment 1"]);
  });

  it("fetches every delivery if the App has no public address", async () => {
    const { heard, handlers } = createHandler();
    const clock = createClock(0);
    const bot = await startTestBot({ handlers, runtime: { clock } });
    bot.app.webhookUrl = unreachableWebhook;
    await eventually(() => sweeps(bot)).toBe(1);
    say(bot, "comment 1");
    await bot.server.webhooks.settled();
    clock.sweepAgain();
    await eventually(() => heard).toEqual(["comment 1"]);
    expect(bot.app.deliveries.filter(({ isRedelivery }) => isRedelivery)).toEqual([]);
  });

  it("keeps sweeping after a GitHub error", async () => {
    const { heard, handlers } = createHandler();
    const clock = createClock(aheadMs);
    const bot = await startTestBot({
      handlers,
      runtime: { clock },
      before: (scene) => {
        scene.server.faults.add({ path: /^\/app\/hook\/deliveries/, fault: { kind: "status", status: 403 } });
        scene.app.webhookUrl = "http://127.0.0.1:9/";
        say(scene, "comment 1");
      },
    });
    await eventually(() => bot.metric('talos_chatops_sweeps_total{outcome="failed"}')).toBe(1);
    clock.sweepAgain();
    await eventually(() => heard).toEqual(["comment 1"]);
  });
});
