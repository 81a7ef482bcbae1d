/** The bot is down, is shutting down, or can't work in a repository. */
import { generateKeyPairSync } from "node:crypto";
import { describe, expect, it } from "vitest";
import { type Fleet, type PostedComment, startFleet } from "../support/bot-fleet.ts";
import { executedOnce, outcomeOf, waitForOutcome } from "../support/request-end.ts";

const answersTo = ({ app }: Fleet, { issue }: PostedComment) =>
  issue.comments.filter(({ user }) => user === app.bot).map(({ body }) => body);

async function answerTo(fleet: Fleet, said: PostedComment): Promise<string> {
  await fleet.until("it answers", () => answersTo(fleet, said).length > 0);
  await fleet.rest();
  expect(answersTo(fleet, said)).toHaveLength(1);
  return answersTo(fleet, said)[0] ?? "";
}

/** Waits in simulated time. */
async function pass({ world, until }: Fleet, minutes: number): Promise<void> {
  const at = world.state.now().getTime() + minutes * 60_000;
  await until("time passes", () => world.state.now().getTime() >= at);
}

describe("the bot", () => {
  it("catches up at startup on comments that it missed", async () => {
    const fleet = await startFleet({ replicas: 1 });
    const [bot] = fleet.bots;
    if (bot === undefined) throw new Error("no bot was started");
    expect(await fleet.end(bot, "stop")).toBe(0);
    const said = fleet.say("/talos reboot talos-m01");
    await fleet.server.webhooks.settled();
    await pass(fleet, 2);
    await fleet.start();
    const ending = await waitForOutcome(fleet, said);
    expect(ending).toEqual(executedOnce(ending));
  });

  it("shuts down in time during a request, without losing it", async () => {
    const fleet = await startFleet({ speed: 20 });
    const said = [1, 2, 3].map(() => fleet.say("/talos reboot talos-m01"));
    const isBegun = () => said.some((one) => outcomeOf(fleet, one).state !== "none");
    await fleet.until("it has begun", isBegun);
    const [bot] = fleet.bots;
    if (bot === undefined) throw new Error("no bot was started");
    expect(await fleet.end(bot, "stop")).toBe(0);
    expect(bot.log.at(-1)).toContain('"message":"stopped"');
    await fleet.start();
    for (const one of said) {
      const ending = await waitForOutcome(fleet, one);
      expect(ending).toEqual(executedOnce(ending));
    }
  });

  it("finds its run by the title on an older Enterprise Server", async () => {
    const fleet = await startFleet({ prefix: "/api/v3" });
    fleet.world.state.refusesRunDetails = 422;
    const ending = await waitForOutcome(fleet, fleet.say("/talos reboot talos-m01"));
    expect(ending).toEqual(executedOnce(ending));
    expect(fleet.repository.runs.size).toBe(1);
  });

  it("exits with a clear error if GitHub doesn't accept its key", async () => {
    const fleet = await startFleet({ replicas: 0 });
    const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
    const replaced = privateKey.export({ type: "pkcs8", format: "pem" }).toString();
    await expect(fleet.start({ PRIVATE_KEY: replaced })).rejects.toThrow();
    expect(fleet.log().join("\n")).toContain('"code":"credential_invalid"');
  });

  it("does nothing while it is uninstalled, and works again after a reinstall", async () => {
    const fleet = await startFleet();
    const { world, app, repository, installation } = fleet;
    const before = fleet.say("/talos reboot talos-m01");
    world.uninstall(installation);
    await fleet.rest();
    expect(fleet.bots).toHaveLength(1);
    world.install(app, repository);
    const ending = await waitForOutcome(fleet, fleet.say("/talos reboot talos-m02"));
    expect(ending).toEqual(executedOnce(ending));
    expect(outcomeOf(fleet, before).actedBy.length).toBeLessThanOrEqual(1);
  });

  it("logs and counts the outcome of each delivery, without comment text", async () => {
    const fleet = await startFleet();
    const { app, world, server } = fleet;
    const said = fleet.say("/talos reboot talos-m01 # zanzibar");
    const other = fleet.say("please restart it, zanzibar");
    const stranger = fleet.say("/talos reboot talos-m01", { author: "mallory" });
    const refused = fleet.say("/talos zanzibar");
    await answerTo(fleet, refused);
    await fleet.rest();
    expect([other, stranger].map((one) => one.issue.comments.length)).toEqual([1, 1]);
    const lines = fleet.log().map((line): Record<string, unknown> => JSON.parse(line));
    for (const line of lines) expect(line).toMatchObject({ level: expect.any(String), message: expect.any(String) });
    const about = lines.filter(({ event }) => event !== undefined);
    expect(about.length).toBeGreaterThan(0);
    for (const { delivery } of about) expect(app.deliveries.map(({ guid }) => guid)).toContain(delivery);
    const text = fleet.log().join("\n");
    const secrets = [
      ...world.state.tokens.keys(),
      app.webhookSecret,
      ...app.privateKey.split("\n").filter((one) => one.length > 30),
    ];
    for (const secret of [...secrets, "zanzibar"]) expect(text).not.toContain(secret);
    const [bot] = fleet.bots;
    if (bot === undefined) throw new Error("no bot was started");
    const sent = app.deliveries.filter(
      ({ event, outcome }) => event !== "installation" && outcome?.statusCode === 202,
    ).length;
    expect(await fleet.metric(bot, "deliveries_total")).toBeGreaterThanOrEqual(sent);
    const asked = server.requests.filter(({ actor }) => actor === undefined || actor === app.bot.login).length;
    expect(await fleet.metric(bot, "github_requests_total")).toBe(asked);
    expect(said.comment.body).toContain("zanzibar");
  });
});
