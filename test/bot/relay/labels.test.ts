import { describe, expect, it } from "vitest";
import { startRelay } from "../start-relay.ts";

describe("a label", () => {
  it.each(["polling", "webhook", "both"] as const)("is removed and starts one run each time (%s)", async (source) => {
    const { pull, label, runs, dispatched } = await startRelay(source);
    const ids = [await label("talos/reboot/talos-w01"), await label("talos/reboot/talos-w01")];

    expect(dispatched()).toEqual(ids);
    expect(runs()[0]?.inputs).toMatchObject({ command: "reboot talos-w01" });
    expect([...pull.labels]).toEqual([]);
  });

  it("starts one run if the user removed it and added it again before the bot saw it", async () => {
    const { world, pull, label, dispatched } = await startRelay();
    world.addLabel(pull, "talos/sync", "alice");
    world.removeLabel(pull, "talos/sync", "alice");
    const id = await label("talos/sync");

    expect(dispatched()).toEqual([id]);
  });

  it("starts its run even if the bot can't remove it", async () => {
    const { server, label, wait, dispatched } = await startRelay();
    server.faults.add({ path: /\/labels\//, fault: { kind: "status", status: 403 }, times: 100 });
    const id = await label("talos/sync");
    await wait();

    expect(dispatched()).toEqual([id]);
  });

  it("starts a run on a merged pull request", async () => {
    const { world, pull, label, dispatched } = await startRelay();
    world.mergePullRequest(pull, "alice", "squash");
    const id = await label("talos/sync");

    expect(dispatched()).toEqual([id]);
  });

  it.each([
    { person: "root", name: "talos/reset/talos-w01", code: "label_refused" },
    { person: "tina", name: "talos/reboot/talos-w01", code: "permission_denied" },
    { person: "alice", name: "talos/reboot/talos-w1", code: "node_unknown" },
  ])("is removed and refused with $code for $name by $person", async ({ person, name, code }) => {
    const { pull, label, runs, replies } = await startRelay();
    await label(name, person);

    expect([[...pull.labels], runs(), replies()]).toEqual([[], [], [expect.stringContaining(code)]]);
  });

  it("gets its reply on a locked pull request, which stays locked", async () => {
    const { pull, label, replies } = await startRelay();
    pull.locked = true;
    await label("talos/reboot/talos-w1");

    expect([replies().length, pull.locked]).toEqual([1, true]);
  });

  it("costs no API call if it isn't a command, comes from a bot, or is on an issue", async () => {
    const { world, repository, pull, wait, callsDuring } = await startRelay("both");
    world.addLabel(pull, "bug", "alice");
    world.addLabel(pull, "talos/sync", "github-actions[bot]");
    world.addLabel(world.openIssue(repository, { author: "alice", title: "Talos" }), "talos/sync", "alice");

    expect(await callsDuring(wait)).toEqual([]);
  });
});
