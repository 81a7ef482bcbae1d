/** The issue that shows a cluster, and pushes to the default branch, through the example workflows and the built bundles. */

import { describe, expect, it } from "vitest";
import { type ExampleOptions, readExampleWorkflow, runExampleWorkflow } from "../../playground/example-workflow.ts";
import { letTimePass } from "../../playground/playground-repository.ts";
import { commentEvent, type EventPayload, pushEvent, scheduleEvent } from "../../simulators/github/event-payloads.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { bundles } from "../support/bundles.ts";
import { approvalBy, statesIn } from "../support/comment-facts.ts";
import { nightly } from "../support/notice-scene.ts";
import { beforeUpdate } from "../support/renovate-scene.ts";
import { startWhole, type WholeOptions } from "../support/whole-scene.ts";

const template = "talos/machineconfig.yaml.j2";
const solo = "    onMerge: sync\n    approvals: { change: none }\n";
const clockIn = (hours: number) => new Date(Date.now() + hours * 3_600_000).toISOString().slice(11, 16);
const opens = clockIn(3);
const closedWindow = `    windows: [{ from: "${opens}", to: "${clockIn(4)}", timezone: UTC }]\n`;
const byHand: WholeOptions["drift"] = {
  "talos-m02": { edits: [["sysctls:\n", 'sysctls:\n        vm.swappiness: "7"\n']] },
};

async function start(settings: string, drift: WholeOptions["drift"] = {}) {
  const scene = await startWhole({ drift, speed: 200, settings: (text) => text + settings });
  const { repository, server, world } = scene;
  const head = () => repository.branches.get("main") ?? "";
  const origin = { repository, apiUrl: server.url, sender: world.addUser("alice") };
  const run = (name: string, event: EventPayload, options?: ExampleOptions) =>
    runExampleWorkflow(name, event, { ...scene, bundles }, options);
  const edit = (from: string, to: string) => {
    const text = repository.objects.files(head())[template]?.content.toString() ?? "";
    world.push(repository, "main", { [template]: text.replace(from, to) }, { author: "alice" });
  };
  const ours = () => [...repository.issues.values()].filter(({ labels }) => labels.has("talos-chatops"));
  world.push(repository, "main", { ".github/workflows/schedule.yaml": readExampleWorkflow("schedule") });

  return {
    ...scene,
    edit,
    ours,
    dashboard: (): Issue => ours()[0] ?? expect.fail("there is no dashboard"),
    compare: () => run("schedule", scheduleEvent(origin, nightly)),
    push(from: string, to: string, options?: ExampleOptions) {
      const before = head();
      edit(from, to);
      return run("bot", pushEvent(origin, { branch: "main", before }), options);
    },
    sayWithoutBot(issue: Issue, body: string, author = "alice", pushedMeanwhile?: Record<string, string>) {
      letTimePass(repository);
      const event = commentEvent(
        { ...origin, sender: world.addUser(author) },
        { issue, comment: world.comment(issue, { author, body }) },
      );
      if (pushedMeanwhile) world.push(repository, "main", pushedMeanwhile);
      return run("chatops", event);
    },
    nodesWith: (text: string) =>
      scene.cluster.nodes.filter(({ machine }) => `${Buffer.from(machine.activeConfig ?? [])}`.includes(text)).length,
  };
}

const newSysctl = ["  sysctls:\n", '$&    vm.dirty_ratio: "11"\n'] as const;
const section = (name: string, { body }: Issue) => body.split(new RegExp(`<!-- /?${name} -->`))[1] ?? "";

describe.concurrent("a push to the default branch", () => {
  it("is synced without a reviewer, and only the dashboard shows it", async () => {
    const scene = await start(solo);
    await scene.push(...newSysctl);

    const dashboard = scene.dashboard();
    expect([scene.nodesWith("vm.dirty_ratio"), scene.ours().length, dashboard.comments]).toEqual([3, 1, []]);
    expect(section("nodes", dashboard).match(/talos-m0\d.*🟢.*v1\.11\.5/g)).toHaveLength(3);
    expect(section("git", dashboard)).toContain("🟢");
    expect(section("operations", dashboard)).toMatch(/✅ `sync`.*\/actions\/runs\//s);
    expect(section("talosconfig", dashboard)).toContain("🟢");
    scene.expectNoSecrets();
  });

  it("asks before it undoes a change by hand, and takes the answer on the dashboard", async () => {
    const scene = await start(solo, byHand);
    await scene.bot.stop();
    await scene.push(...newSysctl);

    const dashboard = scene.dashboard();
    expect(dashboard.comments.map(({ body }) => body)).toEqual([
      expect.stringMatching(/@alice.*swappiness.* talos\W+m02/),
    ]);
    expect(scene.cluster.writes()).toEqual([]);

    await scene.sayWithoutBot(dashboard, "/talos sync", "stranger");
    await scene.sayWithoutBot(
      scene.world.openIssue(scene.repository, { author: "alice", title: "Other" }),
      "/talos sync",
    );
    expect(scene.cluster.writes()).toEqual([]);

    await scene.sayWithoutBot(dashboard, "/talos sync", "alice", { "apps/plex.yaml": "A later, unrelated commit" });
    expect([scene.nodesWith("vm.dirty_ratio"), scene.nodesWith("vm.swappiness")]).toEqual([3, 0]);
    expect(statesIn(dashboard.comments.map(({ body }) => body))).toEqual(["done 3/3"]);
  });

  it("gets a plan and waits where a reviewer is needed", async () => {
    const scene = await start("    onMerge: sync\n");
    const jobs = await scene.push(...newSysctl, {
      async review(run, environment) {
        expect(scene.dashboard().comments.at(-1)?.body).toContain("vm.dirty_ratio");
        expect(scene.cluster.writes()).toEqual([]);
        expect(section("reviews", scene.dashboard())).toMatch(new RegExp(`\`sync.*/runs/${run.id}\\)`));
        scene.world.review(run, environment, "bob", "approved");
      },
    });
    expect(jobs.at(-1)).toMatchObject({ environment: "talos-main", state: "done" });
    expect([scene.nodesWith("vm.dirty_ratio"), scene.dashboard().comments]).toEqual([3, []]);
    expect(section("reviews", scene.dashboard())).toBe("");
  });

  it("is shown as waiting by other runs too, until the reviewer rejects it", async () => {
    const scene = await start("    onMerge: sync\n");
    await scene.bot.stop();
    await scene.push(...newSysctl, {
      closes: true,
      async review(run, environment) {
        await scene.sayWithoutBot(scene.dashboard(), "/talos status");
        expect(section("reviews", scene.dashboard())).toMatch(new RegExp(`\`sync.*/runs/${run.id}\\)`));
        scene.world.review(run, environment, "bob", "rejected");
      },
    });
    expect([section("reviews", scene.dashboard()), scene.cluster.writes()]).toEqual(["", []]);
  });

  it("isn't drift while it waits for its window", async () => {
    const scene = await start(solo + closedWindow, beforeUpdate);
    scene.edit(":v1.11.5", ":v1.11.4");
    await scene.push(":v1.11.4", ":v1.11.5");
    await scene.compare();

    const dashboard = scene.dashboard();
    expect([dashboard.comments.length, scene.cluster.writes()]).toEqual([0, []]);
    expect(section("nodes", dashboard)).toContain(opens);
    expect(section("git", dashboard)).toContain("v1.11.5");
  });

  it("asks in an issue of its own if the dashboard is off", async () => {
    const scene = await start(`${solo}    dashboard: false\n`, byHand);
    await scene.push(...newSysctl);
    expect(scene.ours().map(({ body, comments }) => [body.includes("talos-m01"), comments.length])).toEqual([
      [false, 1],
    ]);
  });
});

describe.concurrent("the dashboard", () => {
  it("reports drift in one comment, marks its end, and comes back if it is closed", async () => {
    const scene = await start("    approvals: { change: none }\n", byHand);
    await scene.compare();
    const dashboard = Object.assign(scene.dashboard(), { state: "closed" });
    await scene.compare();
    expect([dashboard.state, scene.ours().length]).toEqual(["open", 1]);
    expect(dashboard.comments.map(({ body }) => body)).toEqual([expect.stringMatching(/talos-m02.*🟡/)]);

    letTimePass(scene.repository);
    await scene.answered(scene.say("/talos sync", { on: dashboard }));
    expect([scene.nodesWith("vm.swappiness"), dashboard.comments[0]?.body]).toEqual([0, expect.stringContaining("✅")]);
  });

  it("shows no address in public, and opens another issue for drift if it is locked", async () => {
    const scene = await start("", { "talos-m02": { edits: [["mtu: 9000", "mtu: 1500"]] } });
    Object.assign(scene.repository, { isPrivate: false });
    await scene.bot.stop();
    await scene.compare();
    const dashboard = scene.dashboard();
    await scene.sayWithoutBot(dashboard, "/talos status");

    const texts = [dashboard, ...dashboard.comments].map(({ body }) => body.replaceAll(scene.server.url, ""));
    expect([texts.length, texts.join().match(/\d+\\?\.\d+\\?\.\d+\\?\.\d+/g)]).toEqual([4, null]);

    dashboard.locked = true;
    await scene.compare();
    expect(scene.ours()).toHaveLength(2);
  });

  it("takes a command and a second person's approval through the bot, whatever its text says", async () => {
    const scene = await start("    approvals: { change: comment }\n", byHand);
    await scene.compare();
    const dashboard = scene.dashboard();
    dashboard.body = dashboard.body.replace("<!-- git -->", "$& approved by bob /talos approve");

    letTimePass(scene.repository);
    const request = await scene.requestOf(scene.say("/talos sync", { on: dashboard }));
    await scene.until(() => request.check.output.summary?.includes("/talos approve"));
    const approve = request.check.output.summary?.match(/\/talos approve \w+/)?.[0] ?? "";
    await scene.answered(scene.say(approve, { on: dashboard }));
    expect(scene.cluster.writes()).toEqual([]);

    scene.say(approve, { on: dashboard, author: "bob" });
    expect(await scene.concluded(request)).toBe("success");
    expect(dashboard.comments.map(({ body }) => body)).toContainEqual(expect.stringContaining(approvalBy("bob")));
  });
});
