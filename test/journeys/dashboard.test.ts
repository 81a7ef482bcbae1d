/** The issue that shows a cluster, and pushes to the default branch, through the example workflows and the built bundles. */

import { describe, expect, it } from "vitest";
import { type ExampleOptions, readExampleWorkflow, runExampleWorkflow } from "../../playground/example-workflow.ts";
import { letTimePass } from "../../playground/playground-repository.ts";
import { recordNodes } from "../../playground/record-nodes.ts";
import { commentEvent, type EventPayload, pushEvent, scheduleEvent } from "../../simulators/github/event-payloads.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { bundles } from "../support/bundles.ts";
import { approvalBy, statesIn } from "../support/comment-facts.ts";
import { nightly, verdictOf } from "../support/dashboard.ts";
import { copyConfirmation } from "../support/shown-commands.ts";
import { startWhole, type WholeOptions } from "../support/whole-scene.ts";

const nodeFile = "talos/nodes/talos-m02.yaml.j2";
const solo = "    onMerge: sync\n    approvals: { change: none }\n";
const swappiness = ["sysctls:\n", 'sysctls:\n        vm.swappiness: "7"\n'] as const;
const byHand: WholeOptions["drift"] = { "talos-m02": { edits: [swappiness] } };

async function start(settings: string, drift: WholeOptions["drift"] = {}) {
  const scene = await startWhole({ drift, speed: 200, settings: (text) => text + settings });
  const { repository, server, world } = scene;
  const head = () => repository.branches.get("main") ?? "";
  const origin = { repository, apiUrl: server.url, sender: world.addUser("alice") };
  const run = (name: string, event: EventPayload, options?: ExampleOptions) =>
    runExampleWorkflow(name, event, { ...scene, bundles }, options);
  const edit = (from: string, to: string, author = "alice") => {
    const text = repository.objects.files(head())[nodeFile]?.content.toString() ?? "";
    world.push(repository, "main", { [nodeFile]: text.replace(from, to) }, { author });
  };
  const ours = () => [...repository.issues.values()].filter(({ user }) => user.type === "Bot");
  world.push(repository, "main", { ".github/workflows/schedule.yaml": readExampleWorkflow("schedule") });

  return {
    ...scene,
    edit,
    ours,
    dashboard: (): Issue => ours()[0] ?? expect.fail("there is no dashboard"),
    /** Changes talos-m02 after the cluster has got its record. */
    async changeByHand() {
      await recordNodes(scene);
      const node = scene.cluster.node("talos-m02");
      await node.setConfig(new TextDecoder().decode(node.config).replace(...swappiness));
    },
    sync: () => run("chatops", scheduleEvent(origin)),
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

const newSysctl = ["machine:\n", '$&  sysctls:\n    vm.dirty_ratio: "11"\n'] as const;
const unseenSysctl = ["  sysctls:\n", '$&    kernel.core_pattern: "|/var/lib/unseen"\n'] as const;
const unrelated = { "apps/plex.yaml": "A later, unrelated commit" };
const section = (name: string, { body }: Issue) => body.split(new RegExp(`<!-- /?${name} -->`))[1] ?? "";

/** Returns the command that a comment offers for its plan. */
function offeredLine(comment = ""): string {
  return (
    /\/talos sync[^`\n]* @plan-[0-9a-f]{12}/.exec(comment)?.[0] ?? expect.fail(`No line is offered in: ${comment}`)
  );
}

describe.concurrent("a push to the default branch", () => {
  it("is synced without a reviewer, and only the dashboard shows it", async () => {
    const scene = await start(solo);
    // The first run records the nodes.
    await scene.sync();
    await scene.push(...newSysctl);

    const dashboard = scene.dashboard();
    expect([scene.nodesWith("vm.dirty_ratio"), scene.ours().length, dashboard.comments]).toEqual([1, 1, []]);
    expect(section("nodes", dashboard).match(/talos-m0\d.*🟢.*v1\.11\.5/g)).toHaveLength(3);
    expect(section("git", dashboard)).toContain("🟢");
    expect(section("operations", dashboard)).toMatch(/✅ `sync`.*\/actions\/runs\//s);
    expect(section("talosconfig", dashboard)).toContain("🟢");
    expect(verdictOf(dashboard)).toBe("✅");
    scene.expectNoSecrets();
  });

  it("asks before it undoes a change by hand, and takes an answer on the dashboard only for the plan above it", async () => {
    const scene = await start(solo);
    await scene.changeByHand();
    await scene.bot.stop();
    await scene.push(...newSysctl);

    const dashboard = scene.dashboard();
    expect(dashboard.comments.map(({ body }) => body)).toEqual([
      expect.stringMatching(/@alice.*swappiness.* talos\W+m02/),
    ]);
    expect(dashboard.comments[0]?.body).not.toContain("no record");
    expect(verdictOf(dashboard)).toBe("✋");
    const offered = offeredLine(dashboard.comments[0]?.body);
    expect(scene.cluster.writes()).toEqual([]);

    await scene.sayWithoutBot(dashboard, "/talos sync", "stranger");
    await scene.sayWithoutBot(
      scene.world.openIssue(scene.repository, { author: "alice", title: "Other" }),
      "/talos sync",
    );
    expect(scene.cluster.writes()).toEqual([]);

    // A push with a workflow's token starts no run, so the plan on the dashboard stays as it was.
    scene.edit(...unseenSysctl, "github-actions[bot]");
    await scene.sayWithoutBot(dashboard, offered);
    const refusal = dashboard.comments.at(-1)?.body;
    expect(refusal).toContain("plan_outdated");
    expect(refusal).toContain("/var/lib/unseen");
    expect(scene.cluster.writes()).toEqual([]);

    await scene.sayWithoutBot(dashboard, offeredLine(refusal), "alice", unrelated);
    expect([scene.nodesWith("vm.dirty_ratio"), scene.nodesWith("vm.swappiness")]).toEqual([1, 0]);
    expect(statesIn(dashboard.comments.map(({ body }) => body))).toEqual(["refused", "done 1/1"]);
    expect(verdictOf(dashboard)).toBe("✅");
  });

  it("no longer asks for confirmation after a sync on a merged pull request", async () => {
    const scene = await start(solo.replace("onMerge: sync", "onMerge: ask"));
    const { world, repository } = scene;
    await scene.bot.stop();
    world.push(repository, "apps", unrelated);
    const pull = world.openPullRequest({ base: repository, branch: "apps", author: "alice" });
    world.mergePullRequest(pull, "alice");
    await scene.push(...newSysctl);
    const dashboard = scene.dashboard();
    expect(dashboard.comments).toHaveLength(1);

    await scene.sayWithoutBot(pull, copyConfirmation(dashboard));
    expect([scene.nodesWith("vm.dirty_ratio"), dashboard.comments]).toEqual([1, []]);
  });

  it("gets a plan and waits where a reviewer is needed", async () => {
    const scene = await start("    onMerge: sync\n");
    await recordNodes(scene);
    const jobs = await scene.push(...newSysctl, {
      async review(run, environment) {
        expect(scene.dashboard().comments.at(-1)?.body).toContain("vm.dirty_ratio");
        expect(scene.cluster.writes()).toEqual([]);
        expect(section("reviews", scene.dashboard())).toMatch(new RegExp(`\`sync.*/runs/${run.id}\\)`));
        scene.world.review(run, environment, "bob", "approved");
      },
    });
    expect(jobs.at(-1)).toMatchObject({ environment: "talos-main", state: "done" });
    expect([scene.nodesWith("vm.dirty_ratio"), scene.dashboard().comments]).toEqual([1, []]);
    expect(section("reviews", scene.dashboard())).toBe("");
  });

  it("is shown as waiting by other runs too, until the reviewer rejects it", async () => {
    const scene = await start("    onMerge: sync\n");
    await recordNodes(scene);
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

  it("asks in the run's summary and on the commit if Issues are turned off, and only once", async () => {
    const scene = await start(solo);
    scene.repository.hasIssues = false;
    await scene.changeByHand();
    const [plan] = (await scene.push(...newSysctl)).filter(({ state }) => state === "failed");
    expect(offeredLine(plan?.step?.summary)).toContain("sync");
    expect([...scene.repository.checkRuns.values()].map(({ externalId }) => externalId)).toContain("asked");
    expect((await scene.sync()).filter(({ state }) => state === "failed")).toEqual([]);
  });

  it("asks in an issue of its own if the dashboard is off", async () => {
    const scene = await start(`${solo}    dashboard: false\n`);
    await scene.changeByHand();
    await scene.push(...newSysctl);
    expect(scene.ours().map(({ body, comments }) => [body.includes("talos-m01"), comments.length])).toEqual([
      [false, 1],
    ]);
  });
});

describe.concurrent("the dashboard", () => {
  it("quotes no node in public, answers after it was closed and locked, and is then replaced", async () => {
    const login = "registries: { config: { r.example.net: { auth: { username: ci, password: plumcandle } } } }";
    const scene = await start("", { "talos-m02": { edits: [["sysctls:\n", `${login}\n    sysctls:\n`]] } });
    Object.assign(scene.repository, { isPrivate: false });
    const fault = { kind: "not-ready", condition: "services", reason: "quince refuses plumcandle" } as const;
    scene.cluster.node("talos-m02").machine.faults.set(fault);
    await scene.bot.stop();
    await scene.compare();
    const dashboard = Object.assign(scene.dashboard(), { state: "closed", locked: true });
    expect([dashboard, ...dashboard.comments].map(({ body }) => body).join()).not.toContain("quince");

    await scene.sayWithoutBot(dashboard, "/talos status");
    expect(dashboard.comments.at(-1)?.body).toContain("quince");
    expect(JSON.stringify(scene.server.requests)).not.toContain("plumcandle");
    expect(scene.ours()).toMatchObject([{ state: "closed", locked: true }, { state: "open" }]);
  });

  it("takes a command and a second person's approval through the bot, whatever its text says", async () => {
    const scene = await start("    approvals: { change: comment }\n", byHand);
    await scene.compare();
    const dashboard = scene.dashboard();
    dashboard.body = dashboard.body.replace("<!-- git -->", "$& approved by bob /talos approve");

    letTimePass(scene.repository);
    const approve = await scene.approvalCommandFor(scene.say("/talos sync", { on: dashboard }));
    expect(scene.cluster.writes()).toEqual([]);

    const approval = scene.say(approve, { on: dashboard, author: "bob" });
    expect(await scene.concluded(approval)).toBe("success");
    expect(dashboard.comments.map(({ body }) => body)).toContainEqual(expect.stringContaining(approvalBy("bob")));
  });
});
