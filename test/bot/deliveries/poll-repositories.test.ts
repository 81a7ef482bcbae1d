import { describe, expect, it } from "vitest";
import { feedPath, minuteMs, startRelay } from "../start-relay.ts";

describe("pollRepositories()", () => {
  it("uses less than half of the rate limit in an idle hour, even if 304s counted, and renews its token", async () => {
    const { world, server, time, app, say, runs, errors } = await startRelay();
    await time.pass(60 * minuteMs);

    const calls = server.requests.filter(({ actor }) => actor === app.bot.login);
    expect(calls.length).toBeLessThan(world.state.installationRateLimit / 2);
    expect(calls.filter(({ status }) => status !== 304).length).toBeLessThan(100);

    await say("/talos status");
    expect([runs().length, errors()]).toEqual([1, []]);
  });

  it("finds the requests of the last 15 minutes after a downtime, oldest first", async () => {
    const { time, stopBots, restart, say, label, dispatched, replies } = await startRelay();
    await stopBots();
    await say("/talos reboot all");
    await label("talos/sync");
    await time.pass(minuteMs);
    const recent = [await label("talos/health"), String((await say("/talos status")).id)];
    await time.pass(14 * minuteMs);
    await restart();

    expect([dispatched(), replies()]).toEqual([recent, []]);
  });

  it("finds requests behind a flood, and doesn't read the flood again", async () => {
    const { world, repository, server, pull, comment, wait, runs } = await startRelay();
    const spam = world.openIssue(repository, { author: "mallory", title: "Spam" });
    const flood = () => {
      comment("/talos reboot all", "mallory", spam);
      world.closePullRequest(spam, "mallory");
      world.reopenPullRequest(spam, "mallory");
    };
    const laterPages = () => server.requests.filter(({ path }) => /[?&]page=(?!1\b)/.test(path)).length;

    comment("/talos status");
    world.addLabel(pull, "talos/health", "alice");
    for (let count = 0; count < 60; count++) flood();
    await wait();
    expect([runs().length, laterPages()]).toEqual([2, 18]);

    flood();
    await wait();
    expect(laterPages()).toBe(18);
  });

  it("doesn't spend the rate limit on a flood of issue events", async () => {
    const { world, repository, say, runs } = await startRelay();
    world.state.installationRateLimit = 70;
    const spam = world.openIssue(repository, { author: "mallory", title: "Spam" });
    for (let count = 0; count < 350; count++) {
      world.closePullRequest(spam, "mallory");
      world.reopenPullRequest(spam, "mallory");
    }
    await say("/talos abort");

    expect(runs()).toHaveLength(1);
  });

  it("finds a comment and a label that GitHub lists later than newer ones", async () => {
    const { world, pull, comment, label, wait, runs } = await startRelay();
    comment("/talos status");
    world.addLabel(pull, "talos/health", "alice");
    const late = { comments: pull.comments.splice(0), events: pull.events.splice(0) };
    comment("Looks good");
    await label("bug");
    expect(runs()).toEqual([]);

    pull.comments.unshift(...late.comments);
    pull.events.unshift(...late.events);
    await wait();
    expect(runs()).toHaveLength(2);
  });

  it.each([
    { kind: "status", status: 502 },
    { kind: "drop" },
    { kind: "secondary-limit", retryAfterSeconds: 10 },
    { kind: "primary-limit", resetInSeconds: 10 },
  ] as const)("reports an outage with the fault $kind, and then catches up", async (fault) => {
    const { server, time, comment, metric, runs } = await startRelay();
    server.faults.add({ fault, times: Infinity });
    comment("/talos status");
    await time.pass(2 * minuteMs);
    expect(await metric('talos_chatops_polls_total{outcome="failed"}')).toBeGreaterThan(0);
    expect(await metric('talos_chatops_polls_total{outcome="ok"}')).toBe(1);

    server.faults.clear();
    await time.pass(minuteMs);
    expect(runs()).toHaveLength(1);
  });

  it("loses nothing if only a later page fails", async () => {
    const { server, time, comment, runs, errors } = await startRelay();
    server.faults.add({ path: /&page=2/, fault: { kind: "status", status: 502 }, times: 4 });
    comment("/talos status");
    for (let count = 0; count < 30; count++) comment("Looks good");
    await time.pass(minuteMs);

    expect([errors().length, runs().length]).toEqual([1, 1]);
  });

  it("abandons a poll that hangs, and catches up", async () => {
    const { time, say, runs } = await startRelay();
    time.hangOnce(feedPath);
    await say("/talos status");
    expect(runs()).toEqual([]);

    await time.pass(30_000);
    expect(runs()).toHaveLength(1);
  });

  it("relays comments while the list of issue events is refused", async () => {
    const { server, say, runs } = await startRelay();
    server.faults.add({ path: /\/issues\/events\?/, fault: { kind: "status", status: 403 }, times: Infinity });
    await say("/talos status");

    expect(runs()).toHaveLength(1);
  });

  it("stops retrying a request once it has expired", async () => {
    const { server, time, stopBots, restart, comment, callsDuring, errors } = await startRelay();
    server.faults.add({ path: /\/dispatches$/, fault: { kind: "status", status: 502 }, times: Infinity });
    await stopBots();
    comment("/talos status");
    await time.pass(11 * minuteMs);
    await restart();
    await time.pass(4 * minuteMs);

    expect(errors()).toHaveLength(2);
    expect(await callsDuring(() => time.pass(5 * minuteMs))).toEqual([]);
  });

  it("finds a new installation within a minute", async () => {
    const { world, app, time, say, replies } = await startRelay();
    const other = world.addRepository("bob/lab");
    world.install(app, other);
    const pull = world.openPullRequest({ base: other, branch: "main", author: "bob" });
    await say("/talos help", "bob", pull);
    await time.pass(minuteMs);

    expect(replies(pull)).toHaveLength(1);
  });
});
