import { describe, expect, it } from "vitest";
import { issueMarker } from "../../../src/shared/own-issue.ts";
import { hostileComments, outlookReply } from "../../support/hostile-comments.ts";
import { clusterSettings, minuteMs, reactionsOf, settingsPath, startRelay } from "../start-relay.ts";

describe("a comment", () => {
  it.each(["polling", "webhook"] as const)("gets a reaction and a run within ten seconds by %s", async (source) => {
    const { say, runs, replies } = await startRelay(source);
    const comment = await say("/talos reboot talos-w01");

    const inputs = { "request-id": String(comment.id), command: "reboot talos-w01" };
    expect(runs()).toMatchObject([{ ref: "refs/heads/main", inputs }]);
    expect([reactionsOf(comment), replies()]).toEqual([["eyes"], []]);
  });

  it("starts one run for all its commands, and keeps other text out of the run's title", async () => {
    const { say, runs, replies } = await startRelay();
    await say("/talos status\n/talos rebot request 2\n/talos health\n\nrequest 1");

    expect(runs()).toMatchObject([{ inputs: { command: "status; health" } }]);
    expect(replies()).toEqual([]);
  });

  it("gets one reply and no run if its command is below other text", async () => {
    const { say, restart, runs, replies } = await startRelay("both");
    await say("Stop!\n/talos abort");
    await say("Stop!\n/talos abort", "mallory");
    await say(outlookReply("Please don't do that", "/talos reboot all"));
    await restart();

    expect([runs(), replies()]).toEqual([[], [expect.stringContaining("command_misplaced")]]);
  });

  it("gets help without a run", async () => {
    const { say, runs, replies } = await startRelay();
    const comment = await say("/talos help");

    expect(replies()).toEqual([expect.stringContaining("/talos upgrade")]);
    expect([reactionsOf(comment), runs()]).toEqual([["eyes"], []]);
  });

  it.each([
    { author: "tina", body: "/talos reboot all", code: "permission_denied", hint: "" },
    { author: "alice", body: "/talos rebot all", code: "command_unknown", hint: "reboot" },
    { author: "alice", body: "/talos reboot talos-m1", code: "node_unknown", hint: "talos-m01" },
    { author: "alice", body: "/talos reboot mian/talos-m01", code: "node_unknown", hint: "`main`" },
    { author: "root", body: "/talos reset talos-w01", code: "confirmation_missing", hint: "EPHEMERAL" },
  ])("is refused with $code for $body by $author", async ({ author, body, code, hint }) => {
    const { say, runs, replies } = await startRelay();
    const comment = await say(body, author);

    expect(replies()).toEqual([expect.stringContaining(code)]);
    expect(replies()[0]).toContain(hint);
    expect([reactionsOf(comment), runs()]).toEqual([["eyes", "-1"], []]);
  });

  it("doesn't reveal node names to a user who may not run the command", async () => {
    const { say, replies, outcomes } = await startRelay();
    await say("/talos reset talos-m1");
    await say("/talos reset talos-m1 --confirm talos-m1");

    expect(outcomes()).toEqual(["answered", "dispatched"]);
    expect(replies().join()).not.toContain("talos-m01");
  });

  it("costs no API call unless a person has written a command", async () => {
    const { app, world, pull, comment, callsDuring, wait } = await startRelay("both");
    comment("What does `/talos reboot all` do?");
    comment("```\n/talos reboot all\n```");
    comment("> /talos reboot all");
    comment("<!-- talos-chatops answer 1 -->\n/talos reboot all");
    comment("/talos reboot all", "github-actions[bot]");
    world.comment(pull, { author: "alice", body: "/talos reboot all", app });

    expect(await callsDuring(wait)).toEqual([]);
  });

  it.each([
    { name: "the dashboard", author: "github-actions[bot]", body: issueMarker("dashboard"), count: 1 },
    { name: "an ordinary issue", author: "alice", body: "A node is down", count: 0 },
    { name: "a stranger's copy of the dashboard", author: "mallory", body: issueMarker("dashboard"), count: 0 },
  ])("starts $count runs on $name", async ({ author, body, count }) => {
    const { world, repository, say, runs, replies } = await startRelay();
    const issue = world.openIssue(repository, { author, body, title: "Talos" });
    const comment = await say("/talos status", "alice", issue);

    expect([runs().length, comment.reactions.length, replies(issue)]).toEqual([count, count, []]);
  });
});

describe("an edited comment", () => {
  it("is refused if another writer has put a command into it", async () => {
    const { world, say, wait, runs, replies } = await startRelay("both");
    world.editComment(await say("Looks good", "root"), "/talos reboot all", { person: "alice" });
    await wait();

    expect([runs(), replies()]).toEqual([[], [expect.stringContaining("comment_changed")]]);
  });

  it("is relayed if it is an abort", async () => {
    const { world, say, wait, runs, replies } = await startRelay("both");
    world.editComment(await say("Stop"), "/talos Abort wrong version");
    await wait();

    expect([runs().length, replies()]).toEqual([1, []]);
  });

  it("has no effect once it was relayed, even after a restart", async () => {
    const { world, say, wait, restart, runs, replies } = await startRelay("both");
    world.editComment(await say("/talos status"), "/talos reboot all");
    await wait();
    await restart();

    expect([runs().length, replies()]).toEqual([1, []]);
  });
});

describe("the settings", () => {
  it.each([
    { name: "are missing", text: null, code: "settings_missing" },
    { name: "are invalid", text: "clusters:\n  main: 3\n", code: "settings_invalid" },
    { name: "have no bot", text: clusterSettings, code: "settings_invalid" },
  ])("cause $code if they $name, but only for a writer", async ({ text, code }) => {
    const { world, repository, comment, say, runs, replies } = await startRelay();
    world.push(repository, "main", { [settingsPath]: text });
    comment("/talos status", "mallory");
    await say("/talos status");

    expect([runs(), replies()]).toEqual([[], [expect.stringContaining(code)]]);
  });

  it("silence the bot if they name another App", async () => {
    const { app, world, repository, say, runs, replies } = await startRelay();
    world.push(repository, "main", { [settingsPath]: `bot: { appId: ${app.id + 1} }\n${clusterSettings}` });
    const comment = await say("/talos status");

    expect([runs(), replies(), reactionsOf(comment)]).toEqual([[], [], []]);
  });

  it.each([
    { branch: "change", count: 0 },
    { branch: "main", count: 1 },
  ])("allow $count runs if they grant access on the branch $branch", async ({ branch, count }) => {
    const { app, world, repository, say, runs } = await startRelay();
    const bot = `bot: { appId: ${app.id}, workflow: talos.yaml }\n`;
    world.push(repository, branch, {
      [settingsPath]: `${bot}${clusterSettings}    permissions: [{ role: triage }]\n`,
    });
    await say("/talos status", "tina");

    expect(runs()).toHaveLength(count);
  });
});

describe("a stranger", () => {
  it.each(["/talos reboot all", "/talos rebot", "/talos help"])("gets no response to %s", async (body) => {
    const { say, runs, replies } = await startRelay();
    const comment = await say(body, "mallory");

    expect([runs(), replies(), reactionsOf(comment)]).toEqual([[], [], []]);
  });

  it("can't hold up a command with hostile comments of the largest size", async () => {
    const { comment, say, dispatched, errors } = await startRelay();
    for (const body of hostileComments) comment(body, "mallory");
    const { id } = await say("/talos abort");

    expect([dispatched(), errors()]).toEqual([[String(id)], []]);
  });

  it("can't hold up a command with a full queue and a lookup that hangs", async () => {
    const { time, comment, say, dispatched } = await startRelay();
    time.hangOnce(/mallory\/permission/);
    for (let count = 0; count < 1010; count++) comment("/talos status", "mallory");
    const { id } = await say("/talos abort");

    expect(dispatched()).toEqual([String(id)]);
  });

  it("can't use up the rate limit with many accounts", async () => {
    const { world, comment, wait, say, dispatched } = await startRelay();
    world.state.installationRateLimit = 100;
    for (let count = 0; count < 50; count++) comment("/talos status", `stranger${count}`);
    await wait();
    const { id } = await say("/talos abort");

    expect(dispatched()).toEqual([String(id)]);
  });

  it("is looked up only once a minute", async () => {
    const { world, repository, time, say, callsDuring, dispatched } = await startRelay("both");
    const ask = () => say("/talos status", "mallory");
    await say("/talos help");

    expect(await callsDuring(ask)).toHaveLength(4);
    for (const _ of [1, 2, 3]) expect(await callsDuring(ask)).toEqual([]);

    world.setRole(repository, "mallory", "write");
    await time.pass(minuteMs);
    const { id } = await ask();
    expect(dispatched()).toEqual([String(id)]);
  });

  it("is looked up once for simultaneous comments on many issues", async () => {
    const { world, repository, comment, wait, callsDuring } = await startRelay();
    for (let count = 0; count < 16; count++) {
      comment("/talos status", "mallory", world.openIssue(repository, { author: "mallory", title: "Spam" }));
    }

    expect((await callsDuring(wait)).filter((path) => path.endsWith("/permission"))).toHaveLength(1);
  });

  it("costs one lookup for each team and user, however many clusters name them", async () => {
    const { app, world, repository, say, callsDuring } = await startRelay();
    const permissions = "permissions: [{ teams: [acme/infra], users: [alice] }]";
    const cluster = (name: string) =>
      `  ${name}: { config: { base: a.j2 }, nodes: { n: { address: 10.0.0.1, role: worker } }, ${permissions} }\n`;
    const clusters = ["a", "b", "c"].map(cluster).join("");
    world.push(repository, "main", { [settingsPath]: `bot: { appId: ${app.id} }\nclusters:\n${clusters}` });
    world.addTeam("acme", "infra", []);

    const calls = await callsDuring(() => say("/talos status", "mallory"));
    expect(calls.filter((path) => /^\/(orgs|users)\//.test(path))).toHaveLength(2);
  });
});

describe("the limit of 20 commands in 10 minutes", () => {
  async function startAtLimit() {
    const scene = await startRelay("both");
    for (const _ of [1, 2]) await scene.say("/talos help\n".repeat(10));
    return scene;
  }

  it("is reported once, survives a restart, and ends after 10 minutes", async () => {
    const { time, say, restart, replies, dispatched } = await startAtLimit();
    await say("/talos status");
    const beyond = await say("/talos status");
    await restart();

    expect(replies().map((body) => body.includes("too_many_requests"))).toEqual([false, false, true]);
    expect([dispatched(), reactionsOf(beyond)]).toEqual([[], []]);

    await time.pass(10 * minuteMs);
    const { id } = await say("/talos status");
    expect(dispatched()).toEqual([String(id)]);
  });

  it("counts labels too", async () => {
    const { label, runs, replies } = await startAtLimit();
    await label("talos/status");

    expect([runs(), replies().at(-1)]).toEqual([[], expect.stringContaining("too_many_requests")]);
  });

  it("doesn't block another user", async () => {
    const { say, runs } = await startAtLimit();
    await say("/talos abort", "root");

    expect(runs()).toHaveLength(1);
  });
});

describe("the log", () => {
  it("explains once why a stranger is ignored, while the metric counts each command", async () => {
    const { say, reasons, metric } = await startRelay();
    for (const _ of [1, 2]) await say("/talos status", "mallory");

    expect(reasons()).toEqual([expect.stringContaining("no permission")]);
    expect(await metric('talos_chatops_requests_total{outcome="ignored"}')).toBe(2);
  });

  it.each([
    { association: "OWNER", body: "/talos status", logged: ["the comment was posted through a GitHub App"] },
    { association: "OWNER", body: "Thanks", logged: [] },
    { association: "NONE", body: "/talos status", logged: [] },
  ])("has $logged for $body from $association through an App", async ({ association, body, logged }) => {
    const { forge, reasons } = await startRelay("webhook");
    const user = { id: 1, login: "alice", type: "User" };
    const comment = { id: 1, body, user, author_association: association, performed_via_github_app: { id: 2 } };
    await forge("issue_comment", { action: "created", issue: { number: 1 }, comment });

    expect(reasons()).toEqual(logged);
  });
});

it.each([200, 403, 404])("a command survives a proxy's HTML page with status %i", async (status) => {
  const { server, say, dispatched } = await startRelay();
  server.faults.add({ path: /alice\/permission/, fault: { kind: "html", status } });
  const { id } = await say("/talos status");

  expect(dispatched()).toEqual([String(id)]);
});
