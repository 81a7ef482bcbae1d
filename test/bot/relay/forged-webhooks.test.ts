/** The attacker knows the webhook secret. */
import { describe, expect, it } from "vitest";
import type { Comment, User } from "../../../simulators/github/state.ts";
import { minuteMs, startRelay } from "../start-relay.ts";

const asPerson = ({ id, login }: User) => ({ id, login, type: "User" });

function commented({ id, user }: Pick<Comment, "id" | "user">, number = 1) {
  const comment = { id, user: asPerson(user), body: "/talos reboot all", created_at: new Date() };
  return { action: "created", issue: { number, pull_request: {} }, comment };
}

function labeled(sender: User, eventId?: number) {
  const pull = { number: 1, updated_at: new Date() };
  const label = { name: "talos/sync" };
  return { action: "labeled", label, pull_request: pull, sender: asPerson(sender), issue_event_id: eventId };
}

/** Starts a bot that only learns what the attacker tells it. */
async function startAttack() {
  const scene = await startRelay("webhook");
  scene.app.isWebhookActive = false;
  return { ...scene, root: scene.world.addUser("root") };
}

type Attack = Awaited<ReturnType<typeof startAttack>>;

describe("a forged comment webhook", () => {
  it.each<{ name: string; payload: (attack: Attack) => object }>([
    { name: "a comment that doesn't exist", payload: ({ root }) => commented({ id: 999_999, user: root }) },
    { name: "a comment without a command", payload: ({ comment }) => commented(comment("Looks good", "root")) },
    {
      name: "a false author",
      payload: ({ comment, root }) => commented({ ...comment("/talos reboot all", "mallory"), user: root }),
    },
    {
      name: "the author's ID with an admin's login",
      payload: ({ comment }) => {
        const { id, user } = comment("/talos reboot all", "mallory");
        return commented({ id, user: { ...user, login: "root" } });
      },
    },
    {
      name: "a comment that an App has posted for a user",
      payload: ({ world, pull, app }) => commented(world.comment(pull, { author: "root", body: "/talos sync", app })),
    },
    {
      name: "a false pull request",
      payload: ({ world, repository, comment }) => {
        const other = world.openPullRequest({ base: repository, branch: "change", author: "alice" });
        return commented(comment("/talos sync"), other.number);
      },
    },
  ])("is ignored for $name", async ({ payload }) => {
    const attack = await startAttack();
    await attack.forge("issue_comment", payload(attack));

    expect([attack.outcomes(), attack.runs(), attack.replies()]).toEqual([["ignored"], [], []]);
  });

  it("can't change the command", async () => {
    const { comment, forge, runs } = await startAttack();
    await forge("issue_comment", commented(comment("/talos status")));

    expect(runs()).toMatchObject([{ inputs: { command: "status" } }]);
  });

  it("can't revive an old comment", async () => {
    const { time, comment, stopBots, addBot, forge, outcomes, runs } = await startAttack();
    await stopBots();
    const old = comment("/talos reboot all");
    await time.pass(16 * minuteMs);
    await addBot();
    await forge("issue_comment", commented(old));

    expect([outcomes(), runs()]).toEqual([["expired"], []]);
  });

  it("can't make the bot ignore the real comment or its author", async () => {
    const { world, server, root, comment, forge, wait, dispatched } = await startAttack();
    const { id, user } = comment("/talos abort");
    const mallory = world.addUser("mallory");
    for (const claimed of [root, { ...user, login: mallory.login }, { ...user, id: mallory.id }]) {
      await forge("issue_comment", commented({ id, user: claimed }));
    }
    server.faults.clear();
    await wait();

    expect(dispatched()).toEqual([String(id)]);
  });

  it("can't block polling by taking a polled event's delivery ID", async () => {
    const { server, root, comment, forge, wait, dispatched } = await startAttack();
    const { id } = comment("/talos abort");
    for (const deliveryId of [`comment-${id}`, `comment:${id}`]) {
      await forge("issue_comment", commented({ id, user: root }), { id: deliveryId });
    }
    server.faults.clear();
    await wait();

    expect(dispatched()).toEqual([String(id)]);
  });
});

describe("a forged label webhook", () => {
  it.each([
    { name: "no event", index: 99 },
    { name: "another user's event", index: 0 },
    { name: "the removal of the label", index: 1 },
    { name: "another label's event", index: 2 },
  ])("is ignored if it names $name", async ({ index }) => {
    const { world, pull, root, forge, outcomes, runs } = await startAttack();
    world.addLabel(pull, "talos/sync", "tina");
    world.removeLabel(pull, "talos/sync", "root");
    world.addLabel(pull, "bug", "root");
    await forge("pull_request", labeled(root, pull.events[index]?.id));

    expect([outcomes(), runs(), [...pull.labels]]).toEqual([["ignored"], [], ["bug"]]);
  });

  it("can't repeat a label that has run, even after a restart", async () => {
    const { root, label, forge, restart, dispatched } = await startAttack();
    const id = await label("talos/sync", "root");
    await forge("pull_request", labeled(root));
    await restart();
    await forge("pull_request", labeled(root));
    await forge("pull_request", labeled(root));

    expect(dispatched()).toEqual([id]);
  });
});

describe("a bot without a webhook secret", () => {
  it.each(["", "development"])("refuses a webhook that is signed with %j", async (secret) => {
    const { comment, forge, outcomes } = await startRelay("polling");

    expect(await forge("issue_comment", commented(comment("Looks good")), { secret })).toBe(401);
    expect(outcomes()).toEqual(["unsigned"]);
  });
});
