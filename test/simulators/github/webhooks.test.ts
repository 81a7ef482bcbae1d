import { describe, expect, it } from "vitest";
import type { DeliveryFault } from "../../../simulators/github/webhooks/delivery-faults.ts";
import { startReceiver } from "../../support/webhook-receiver.ts";
import { type InstalledApp, startInstalledApp } from "./start-installed-app.ts";

/** Waits for the installation event, and opens an issue to comment on. */
async function start() {
  const scene = await startInstalledApp();
  const issue = scene.world.openIssue(scene.repository, { author: "alice", title: "Hello" });
  await scene.server.webhooks.settled();
  return { ...scene, issue, say: (body: string) => scene.world.comment(issue, { author: "alice", body }) };
}

/** The outcomes of the deliveries, newest first, without the installation event. */
function outcomesOf({ app }: InstalledApp) {
  return app.deliveries.filter(({ event }) => event === "issue_comment").flatMap(({ outcome }) => outcome ?? []);
}

const bodies = ({ receiver }: InstalledApp) =>
  receiver.received
    .filter(({ event }) => event === "issue_comment")
    .map(({ payload }) => JSON.stringify(payload).match(/"body":"(\w+)","user"/)?.[1]);

describe("a delivery", () => {
  it("is signed, and identifies the hook and the App", async () => {
    const scene = await start();
    const { app, installation, receiver, server } = scene;
    scene.say("one");
    await server.webhooks.settled();
    const delivery = receiver.received.at(-1);
    expect(delivery).toMatchObject({
      isSigned: true,
      event: "issue_comment",
      guid: expect.stringMatching(/^[0-9a-f]{8}-[0-9a-f-]{27}$/),
      payload: { action: "created", installation: { id: installation.id }, repository: { full_name: "acme/home-ops" } },
      headers: {
        "content-type": "application/json",
        "user-agent": expect.stringMatching(/^GitHub-Hookshot\//),
        "x-github-hook-id": `${app.hookId}`,
        "x-github-hook-installation-target-id": `${app.id}`,
        "x-github-hook-installation-target-type": "integration",
      },
    });
  });

  it("is sent only for installed repositories and subscribed events", async () => {
    const { world, server, receiver, repository } = await startInstalledApp();
    const other = world.addRepository("acme/other");
    world.comment(world.openIssue(other, { author: "alice", title: "Hello" }), { author: "alice", body: "Hello" });
    world.openIssue(repository, { author: "alice", title: "Hello" });
    await server.webhooks.settled();
    expect(receiver.names()).toEqual(["installation created"]);
  });

  it("uses the current secret and URL", async () => {
    const scene = await start();
    const { asApp, receiver, server } = scene;
    // Pass it as `data`, or Octokit would use `url` as the request URL.
    const data = { secret: "s".repeat(32), url: `${receiver.url}?moved=1` };
    await asApp.request("PATCH /app/hook/config", { data });
    scene.say("one");
    await server.webhooks.settled();
    const config = await asApp.rest.apps.getWebhookConfigForApp();
    expect(receiver.received.at(-1)).toMatchObject({ isSigned: true });
    expect(config.data).toEqual({
      url: `${receiver.url}?moved=1`,
      content_type: "json",
      insecure_ssl: "0",
      secret: "********",
    });
  });
});

describe("a delivery fault", () => {
  it.each<{ fault: DeliveryFault; arrived: readonly string[]; codes: readonly number[] }>([
    { fault: { kind: "drop" }, arrived: ["two"], codes: [202, 502] },
    { fault: { kind: "never-sent" }, arrived: ["two"], codes: [202] },
    { fault: { kind: "answer-lost" }, arrived: ["one", "two"], codes: [202, 502] },
    { fault: { kind: "duplicate" }, arrived: ["one", "one", "two"], codes: [202, 202] },
    { fault: { kind: "reorder" }, arrived: ["two", "one"], codes: [202, 202] },
    { fault: { kind: "delay", delayMs: 50 }, arrived: ["one", "two"], codes: [202, 202] },
  ])("$fault.kind", async ({ fault, arrived, codes }) => {
    const scene = await start();
    scene.server.webhooks.faults.add({ event: "issue_comment", fault });
    scene.say("one");
    if (fault.kind !== "reorder") await scene.server.webhooks.settled();
    scene.say("two");
    await scene.server.webhooks.settled();
    expect(bodies(scene)).toEqual(arrived);
    expect(outcomesOf(scene).map(({ statusCode }) => statusCode)).toEqual(codes);
  });

  it("sends the same event to two replicas at once", async () => {
    const scene = await start();
    const { app, receiver, server } = scene;
    const { webhookUrl } = app;
    const replica = await startReceiver(app);
    app.webhookUrl = webhookUrl;
    server.webhooks.faults.add({ fault: { kind: "duplicate", to: replica.url } });
    scene.say("one");
    await server.webhooks.settled();
    expect(replica.received).toMatchObject([{ guid: receiver.received.at(-1)?.guid, isSigned: true }]);
  });

  it("affects only matching events, the given number of times", async () => {
    const scene = await start();
    scene.server.webhooks.faults.add({ event: "issue_comment", action: "edited", fault: { kind: "drop" }, times: 2 });
    const comment = scene.say("one");
    for (const body of ["two", "three", "four"]) scene.world.editComment(comment, body);
    await scene.server.webhooks.settled();
    expect(outcomesOf(scene).map(({ statusCode }) => statusCode)).toEqual([202, 502, 502, 202]);
  });

  it("is also logged for a late response", async () => {
    const scene = await startInstalledApp({ webhookTimeoutMs: 50 });
    await scene.server.webhooks.settled();
    scene.receiver.status = undefined;
    const issue = scene.world.openIssue(scene.repository, { author: "alice", title: "Hello" });
    scene.world.comment(issue, { author: "alice", body: "one" });
    await scene.server.webhooks.settled();
    expect(outcomesOf(scene)).toMatchObject([{ status: "timed out", statusCode: 504 }]);
  });
});
