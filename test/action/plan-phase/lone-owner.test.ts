/** Nobody is asked for an approval that can't count. */

import { expect, it } from "vitest";
import { startAction } from "../../fuzz/outages/start-action.ts";
import { planCommand, planSync } from "../../fuzz/outages/subjects.ts";
import { dashboardsOf } from "../../support/dashboard.ts";

const shutdown = "shutdown m2 --confirm m2";

/** Starts a repository of alice, who comments and approves every command. */
async function startOwner(logins: readonly string[], { preventsSelfReview = false, settings = {} } = {}) {
  const action = await startAction("plan");
  const { files, github } = action.services;
  const { world, repository } = github;
  world.setRole(repository, "alice", "admin");
  const reviewers = logins.map((login) => world.addUser(login));
  world.addEnvironment(repository, "talos-main", { reviewers, preventsSelfReview });

  const path = ".github/talos-chatops.yaml";
  const main = { ...JSON.parse(files[path]).clusters.main, ...settings };
  world.push(repository, "main", { ...files, [path]: JSON.stringify({ clusters: { main } }) }, { author: "alice" });

  const comments = () => [...repository.issues.values()].flatMap((issue) => issue.comments.map(({ body }) => body));
  return { action, replies: () => comments().join("\n"), dashboard: () => dashboardsOf(github)[0]?.body };
}

it.each([
  { name: "a destructive command", line: shutdown },
  { name: "a change without self-review", line: "reboot m2", preventsSelfReview: true },
  { name: "a command that is only for the CLI", line: shutdown, settings: { approvals: { destroy: "cli" } } },
])("the only reviewer gets the CLI command for $name", async ({ line, ...options }) => {
  const { action, replies } = await startOwner(["alice"], options);
  const operate = await planCommand(action, line);

  expect(operate).toThrow("Nothing was planned");
  expect(replies()).toContain(`Run \`talos-chatops ${line}\` in a terminal`);
  expect(replies()).not.toContain("To approve:");
});

it("a requester is told that their approval won't count, and the dashboard stops waiting after it", async () => {
  const { action, replies, dashboard } = await startOwner(["alice", "bob"]);
  const operate = await planCommand(action, shutdown);
  expect(replies()).toMatch(/To approve:.*An approval by alice doesn't count/s);

  const [issue] = dashboardsOf(action.services.github);
  Object.assign(issue ?? {}, { body: `${dashboard()}<!-- reviews -->is waiting for approval<!-- /reviews -->` });
  expect((await operate()).outputs.get("outcome")).toBe("refused");
  expect(replies()).toContain(`Or run \`talos-chatops ${shutdown}\``);
  expect(dashboard()).not.toContain("waiting for approval");
});

it("a sync doesn't wait for the review of its pusher if the environment prevents self-review", async () => {
  const { action, replies } = await startOwner(["alice"], { preventsSelfReview: true, settings: { onMerge: "ask" } });
  const { world, repository } = action.services.github;
  world.push(repository, "main", action.services.change("new", { talos: "v1.13.9" }), { author: "alice" });

  expect(await planSync(action)).toThrow("Nothing was planned");
  expect(replies()).toContain("To request the sync, comment");
});
