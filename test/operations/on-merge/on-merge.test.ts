import { describe, expect, it, vi } from "vitest";
import { abortOperation } from "../../../src/operations/engine/watch-lock.ts";
import { cancelOpenPush, followMerges, reasonToYield, syncPorts } from "../../../src/operations/on-merge/on-merge.ts";
import { planSync } from "../../../src/operations/on-merge/plan-sync.ts";
import { bindToDesiredState } from "../../../src/operations/on-merge/signatures.ts";
import { type OperatePorts, operate } from "../../../src/operations/operate.ts";
import { recordedCommand } from "../../../src/operations/recorded-command.ts";
import { serializeApprovalSettings } from "../../../src/operations/state/approval.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { calm } from "../../support/github.ts";
import { jobManifest } from "../../support/job-manifest.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { type MergeScene, mergeScene, oneNode, type Pull, type Values } from "../../support/world/merge-scene.ts";
import { portsOf, readCluster } from "../../support/world/operate-scene.ts";
import { jobOf } from "../../support/world/over-jobs.ts";

const upgrade = { talos: "v1.13.9" };
const dayMs = 86_400_000;
const upgraded = ({ world }: MergeScene) => world.nodes.filter(({ runs }) => runs.version === upgrade.talos).length;
const reboots = ({ world }: MergeScene) => world.log.filter((line) => line.startsWith("reboot ")).length;
const asked = (reason: string) => ({ outcome: "asked", notice: { reason: expect.stringContaining(reason) } });

function edit(pull: Pull, change: (text: string) => string): void {
  pull.plans = pull.plans.map(change);
}

function commandApproval({ cluster, world }: MergeScene) {
  const requester = { login: "alice", id: 1 };
  return {
    kind: "command",
    at: world.time.now(),
    requester,
    approvedBy: ["bob"],
    approvalSettings: serializeApprovalSettings(cluster),
  } as const;
}

/** Does something while no API server answers. */
async function duringOutage({ world }: MergeScene, action: () => Promise<unknown>): Promise<void> {
  const outage = vi.spyOn(world, "hasApi", "get").mockReturnValue(false);
  await action();
  outage.mockRestore();
}

function duringFirstReboot(scene: MergeScene, action: () => unknown, { dead = false } = {}) {
  const process = scene.process();
  process.afterWrite = (what) => {
    if (!what.startsWith("reboot ") || reboots(scene) > 1) return;
    action();
    process.dead = dead;
  };
  return process;
}

/** The world starts at 08:40:26, so the window has room for one node. */
const shortWindow = { settings: '    windows: [{ from: "08:00", to: "08:41", timezone: UTC }]\n' };

async function pausedAfterOneNode() {
  const scene = await mergeScene(shortWindow);
  const pull = scene.merge(await scene.open(upgrade));
  await scene.run();
  expect(upgraded(scene)).toBe(1);
  return { scene, pull };
}

function giveUp(scene: MergeScene) {
  const { lock } = portsOf(scene.world, scene.process(), {}).write;
  return abortOperation(lock, "bob", { ...calm, clock: scene.world.time, say: String });
}

async function runInNextWindow(scene: MergeScene): Promise<void> {
  await scene.world.time.elapse(dayMs - 30 * 60_000);
  await scene.run();
}

describe("a merge", () => {
  it("approves its plan, once", async () => {
    const scene = await mergeScene();
    const { config } = scene.world.at("w1");
    const pull = scene.merge(await scene.open({ sysctl: 2 }));
    await scene.run();
    expect(pull.outcome).toBe("succeeded");
    expect(scene.world.at("w1").config).not.toEqual(config);
    scene.world.at("w1").config = config;
    await scene.run();
    expect(scene.world.at("w1").config).toEqual(config);
  });

  it.each<[string, (scene: MergeScene, pull: Pull) => unknown, string]>([
    ["the setting is ask", (scene) => Object.assign(scene.cluster, { onMerge: "ask" }), "onMerge: ask"],
    ["the person lacks permission", (scene) => scene.permitted.clear(), "alice doesn't have permission"],
    ["there is no plan", (_, pull) => Object.assign(pull, { plans: [] }), "had no plan"],
    [
      "the plan's receipt was edited",
      (_, pull) => edit(pull, (text) => text.replace("receipt 1", "receipt 0")),
      "default branch differ from the plan",
    ],
    [
      "the plan is from another pull request",
      async (scene, pull) => Object.assign(pull, { plans: (await scene.open(upgrade)).plans }),
      "default branch differ from the plan",
    ],
    [
      "the plan is newer than the merge",
      (_, pull) => edit(pull, (text) => text.replace("receipt 1", "receipt 2")),
      "had no plan",
    ],
    [
      "the default branch has another change",
      (scene) => scene.push({ sysctl: 2 }),
      "default branch differ from the plan",
    ],
    [
      "a live config has changed",
      (scene) => scene.drift("m2"),
      'manual change to machine.sysctls."vm.max_map_count" on m2.',
    ],
    [
      "a node runs a different image",
      ({ world }) => Object.assign(world.at("w1"), { runs: world.at("w1").other }),
      "manual change to the version of Talos on w1.",
    ],
  ])("asks for approval if %s", async (_, interfere, reason) => {
    const scene = await mergeScene();
    const pull = await scene.open(upgrade);
    await interfere(scene, pull);
    scene.merge(pull);
    await scene.run();
    expect(pull).toMatchObject(asked(reason));
    expect(scene.world.log).toEqual([]);
  });

  it.each([
    { settings: "", kind: "blocked", nodes: 0 },
    { settings: "    acceptDowntime: true\n", kind: "succeeded", nodes: 1 },
  ])("reboots a single node only if the settings accept downtime ($kind)", async ({ settings, kind, nodes }) => {
    const scene = await mergeScene({ settings, ...oneNode });
    const pull = scene.merge(await scene.open(upgrade));
    await scene.run();
    expect([pull.notice, upgraded(scene)]).toEqual([{ kind }, nodes]);
  });

  it.each([
    { field: "machine.certSANs", trial: { names: ["unseen"] } },
    { field: "machine.sysctls", trial: { sysctl: 2 } },
  ])("doesn't approve $field if its plan didn't show it, because the nodes had it then", async ({ field, trial }) => {
    const scene = await mergeScene(oneNode);
    await scene.command("sync", trial);
    const pull = await scene.open({ names: ["unseen"], sysctl: 2 });
    await scene.command("sync");

    scene.merge(pull);
    await scene.run();
    expect(pull).toMatchObject(asked(`also change ${field}`));
  });

  it("doesn't approve a change to a node that its plan showed as unchanged", async () => {
    const scene = await mergeScene();
    await scene.command("apply w1", { sysctl: 2 });
    const pull = await scene.open({ sysctl: 2 });
    await scene.command("sync");

    scene.merge(pull);
    await scene.run();
    expect(pull).toMatchObject(asked("on w1, which this merge"));
  });

  it("approves the rest of its plan after a trial on one node", async () => {
    const scene = await mergeScene();
    const pull = await scene.open(upgrade);
    await scene.command("upgrade m2", upgrade);

    scene.merge(pull);
    await scene.run();
    expect([pull.outcome, reboots(scene)]).toEqual(["succeeded", 4]);
  });

  it("asks for approval if no control plane node has a key to sign with", async () => {
    const scene = await mergeScene(oneNode);
    const pull = scene.merge(await scene.open({ sysctl: 2 }));
    const withoutKey = (config: string) => config.replace(/ +token: .*\n/, "");
    scene.world.at("m1").config = Buffer.from(withoutKey(scene.configAt("0")));
    const filesAt = (sha: string) => memoryFiles({ "talos/base.yaml": withoutKey(scene.configAt(sha)) }, sha);
    const context = scene.contextOf(scene.process());
    await followMerges({ ...context, history: { ...context.history, filesAt } });
    expect([pull, scene.world.log]).toMatchObject([asked("signing key"), []]);
  });

  it("is ignored if the setting is plan", async () => {
    const scene = await mergeScene();
    Object.assign(scene.cluster, { onMerge: "plan" });
    const pull = scene.merge(await scene.open(upgrade));
    await scene.run();
    expect([pull.outcome, pull.notice, scene.world.log]).toEqual([undefined, undefined, []]);
  });

  it("never gives consent to a dangerous change", async () => {
    const scene = await mergeScene();
    const pull = scene.merge(await scene.open({ talos: "v1.13.7" }));
    await scene.run();
    expect([pull.notice, scene.world.log]).toEqual([{ kind: "blocked", needsConsent: true }, []]);
  });

  it.each([
    { name: "is synced when a gate clears", aborts: [], nodes: 4 },
    { name: "can be aborted while a gate blocks it", aborts: ["bob"], nodes: 0 },
  ])("$name", async ({ aborts, nodes }) => {
    const scene = await mergeScene();
    const pull = scene.merge(await scene.open(upgrade));
    scene.world.unreachable.add("m2");
    await scene.run();
    expect(pull.notice).toEqual({ kind: "blocked" });
    for (const person of aborts) await cancelOpenPush(person, scene.contextOf(scene.process()));
    scene.world.unreachable.clear();
    await scene.run();
    expect(upgraded(scene)).toBe(nodes);
  });

  it("asks after an abort while the Kubernetes API was down", async () => {
    const scene = await mergeScene();
    const pull = scene.merge(await scene.open(upgrade));
    await duringOutage(scene, () => cancelOpenPush("bob", scene.contextOf(scene.process())));
    await scene.run();
    expect([pull, scene.world.log]).toMatchObject([{ outcome: "suspended" }, []]);
  });

  it("doesn't start after an abort that came between its verification and the lock", async () => {
    const scene = await mergeScene();
    const pull = scene.merge(await scene.open(upgrade));
    const execute = scene.execute.bind(scene);
    scene.execute = (sync, process) => scene.abort().then(() => execute(sync, process));

    await scene.run();
    expect([upgraded(scene), scene.world.lease, pull.outcome]).toEqual([0, undefined, "cancelled"]);
  });
});

interface People {
  readonly change: "environment" | "comment";
  readonly preventsSelfReview?: boolean;
  readonly pusher: string;
  readonly reviewer?: string;
  readonly merger: string;
  readonly isAutoMerge?: boolean;
}

/** alice, bob and carol have permission for `sync`. Only bob is a reviewer of the environment. */
async function mergeWith({ change, preventsSelfReview = false, pusher, reviewer, merger, isAutoMerge }: People) {
  const scene = await mergeScene(oneNode);
  scene.cluster = { ...scene.cluster, environment: "main", approvals: { ...scene.cluster.approvals, change } };
  Object.assign(scene.reviewers, { logins: ["bob"], preventsSelfReview });
  scene.permitted.add("bob").add("carol");

  const pull = Object.assign(await scene.open({ sysctl: 2 }), { pusher });
  for (const login of reviewer ? [reviewer] : []) scene.review(pull, login);
  return { scene, pull: scene.merge(pull, merger, { isAutoMerge }) };
}

describe("the people behind a merge", () => {
  it.each<People & { readonly approver: string }>([
    { change: "environment", pusher: "carol", merger: "bob", approver: "bob" },
    { change: "environment", pusher: "bob", merger: "bob", approver: "bob" },
    { change: "environment", pusher: "carol", reviewer: "bob", merger: "carol", approver: "bob" },
    { change: "environment", pusher: "renovate", reviewer: "bob", merger: "renovate", approver: "bob" },
    { change: "environment", preventsSelfReview: true, pusher: "renovate", merger: "bob", approver: "bob" },
    { change: "comment", pusher: "carol", merger: "alice", approver: "alice" },
    { change: "comment", pusher: "carol", reviewer: "alice", merger: "carol", approver: "alice" },
    { change: "comment", pusher: "renovate", merger: "carol", approver: "carol" },
    {
      change: "environment",
      preventsSelfReview: true,
      pusher: "bob",
      reviewer: "carol",
      merger: "bob",
      approver: "bob",
    },
  ])("approve it: %j", async ({ approver, ...people }) => {
    const { scene } = await mergeWith(people);
    const decision = await followMerges(scene.contextOf(scene.process()));
    expect(decision).toMatchObject({ kind: "execute", sync: { origin: { approvedBy: [approver] } } });
  });

  it.each<People & { readonly reason: string }>([
    { change: "environment", pusher: "github-actions", merger: "carol", reason: "No reviewer of main" },
    { change: "environment", pusher: "carol", reviewer: "alice", merger: "carol", reason: "No reviewer of main" },
    { change: "environment", pusher: "carol", merger: "bob", isAutoMerge: true, reason: "No reviewer of main" },
    { change: "environment", preventsSelfReview: true, pusher: "bob", merger: "bob", reason: "bob may have pushed" },
    { change: "comment", pusher: "carol", merger: "carol", reason: "carol may have pushed" },
    { change: "comment", pusher: "carol", reviewer: "carol", merger: "carol", reason: "carol may have pushed" },
    { change: "comment", pusher: "carol", reviewer: "mallory", merger: "carol", reason: "carol may have pushed" },
    {
      change: "comment",
      pusher: "bob",
      reviewer: "bob",
      merger: "alice",
      isAutoMerge: true,
      reason: "bob may have pushed",
    },
  ])("don't approve it: %j", async ({ reason, ...people }) => {
    const { scene, pull } = await mergeWith(people);
    await scene.run();
    expect([pull, scene.world.log]).toMatchObject([asked(reason), []]);
  });

  it.each([
    { name: "the environment is missing", reason: "no environment", answers: { readReviewers: async () => undefined } },
    { name: "anyone may have pushed", reason: "may have pushed", answers: { listPushers: async () => [undefined] } },
  ])("don't approve it if $name", async ({ answers, reason }) => {
    const { scene, pull } = await mergeWith({
      change: "environment",
      preventsSelfReview: true,
      pusher: "carol",
      merger: "bob",
    });
    const context = scene.contextOf(scene.process());
    const history = { ...context.history, ...answers };
    await followMerges({ ...context, history });
    expect(pull).toMatchObject(asked(reason));
  });

  it("don't include a reviewer who has pushed under another login", async () => {
    const { scene, pull } = await mergeWith({ change: "comment", pusher: "bob", merger: "bob" });
    const { id } = pull.merge?.by ?? expect.unreachable();
    const context = scene.contextOf(scene.process());
    const listPushers = async () => [{ login: "renamed", id }];

    await followMerges({ ...context, history: { ...context.history, listPushers } });
    expect(pull).toMatchObject(asked("bob may have pushed"));
  });

  it("don't include a reviewer who has approved before a plan showed every change", async () => {
    const scene = await mergeScene(oneNode);
    Object.assign(scene.reviewers, { logins: ["bob"] });
    const change = { names: ["unseen"], sysctl: 2 };
    await scene.command("sync", { names: change.names });
    scene.review(await scene.open(change), "bob");
    await scene.command("sync");

    // The same pull request gets a second plan, which shows the names too.
    const { plans = [], reviews } = scene.pulls.pop() ?? {};
    const pull = await scene.open(change);
    scene.merge(Object.assign(pull, { plans: [...plans, ...pull.plans], reviews }));
    await scene.run();
    expect(pull).toMatchObject(asked("No reviewer"));
  });

  it("don't include a reviewer whose approval only follows a backdated copy of the receipt", async () => {
    const { scene, pull } = await mergeWith({
      change: "environment",
      pusher: "carol",
      reviewer: "bob",
      merger: "carol",
    });
    const backdate = (plan: string) => plan.replace(/(?<=receipt )\d+/, (at) => String(Number(at) - 10_000));
    pull.reviews = pull.reviews?.map(({ by, at }) => ({ by, at: at - 5_000 }));
    pull.plans = [...pull.plans.map(backdate), ...pull.plans];

    await scene.run();
    expect(pull).toMatchObject(asked("No reviewer of main"));
  });

  it.each([
    { when: "before the plan", shiftMs: -5_000 },
    { when: "after the merge", shiftMs: 5_000 },
  ])("don't include a reviewer who has approved $when", async ({ shiftMs }) => {
    const { scene, pull } = await mergeWith({
      change: "environment",
      pusher: "carol",
      reviewer: "bob",
      merger: "carol",
    });
    pull.reviews = pull.reviews?.map(({ by, at }) => ({ by, at: at + shiftMs }));
    await scene.run();
    expect(pull).toMatchObject(asked("No reviewer of main"));
  });
});

describe.each<[string, (scene: MergeScene, change: Values) => Promise<unknown>]>([
  ["was pushed directly", async (scene, change) => scene.push(change)],
  ["was merged without permission", async (scene, change) => scene.merge(await scene.open(change), "carol")],
  [
    "was rejected",
    async (scene, change) => {
      scene.merge(await scene.open(change), "carol");
      await scene.run();
      scene.permitted.add("carol");
    },
  ],
  [
    "was aborted on GitHub",
    async (scene, change) => {
      scene.merge(await scene.open(change));
      await cancelOpenPush("bob", scene.contextOf(scene.process()));
    },
  ],
  [
    "has waited too long",
    async (scene, change) => {
      scene.merge(await scene.open(change));
      await scene.world.time.elapse(15 * dayMs);
    },
  ],
])("a change that %s", (_, leavePending) => {
  async function withPending() {
    const scene = await mergeScene(oneNode);
    await leavePending(scene, { names: ["planted"] });
    scene.expireChecks();
    await scene.world.time.elapse(1000);
    return scene;
  }

  it("doesn't start when the check runs are gone", async () => {
    const scene = await withPending();
    await scene.run();
    expect(scene.world.log).toEqual([]);
  });

  it.each([{}, { sysctl: 2 }, { names: ["planted", "more"] }])("isn't approved by a merge of %j", async (change) => {
    const scene = await withPending();
    const pull = scene.merge(await scene.open(change));
    await scene.run();
    expect([pull, scene.world.log]).toMatchObject([asked("machine.certSANs on m1"), []]);
  });

  it("doesn't hold back a merge that reverts it", async () => {
    const scene = await withPending();
    const pull = scene.merge(await scene.open({ names: [], sysctl: 2 }));
    await scene.run();
    expect(pull.notice).toEqual({ kind: "succeeded" });
  });
});

describe("a sync that waits for its window", () => {
  it("is resumed, also after an unrelated commit", async () => {
    const { scene, pull } = await pausedAfterOneNode();
    const writes = scene.world.log.length;
    scene.push({});
    await scene.run();
    expect(scene.world.log).toHaveLength(writes);
    await runInNextWindow(scene);
    expect([upgraded(scene), reboots(scene), pull.outcome]).toEqual([4, 4, "succeeded"]);
  });

  it("keeps its journal during a snapshot", async () => {
    const { scene } = await pausedAfterOneNode();
    const { world, head: sha } = scene;
    const { record } = world;
    const command = "etcd snapshot";
    const { digest } = await planSync(scene.contextOf(scene.process()), command);
    const origin = commandApproval(scene);
    const snapshot = scene.execute({ origin, command, sha, validAt: sha, digest: digest.value }, scene.process());
    await world.time.pass(snapshot);
    expect([(await snapshot).state, world.record]).toEqual(["succeeded", record]);
  });

  it.each<[string, (scene: MergeScene) => unknown]>([
    ["a push changes the config", (scene) => scene.push({ sysctl: 2 })],
    ["its approval expires", ({ world }) => world.time.elapse(14 * dayMs)],
    ["only the cluster knows of an abort", (scene) => scene.abort()],
    ["its merge is aborted on GitHub", (scene) => cancelOpenPush("bob", scene.contextOf(scene.process()))],
    [
      "it is aborted while the Kubernetes API is down",
      (scene) => duringOutage(scene, () => cancelOpenPush("bob", scene.contextOf(scene.process()))),
    ],
    [
      "a writer hides it from such an abort with a forged check run",
      async (scene) => {
        Object.assign(scene.pulls[0] ?? {}, { checks: [{ outcome: "succeeded", at: 0 }] });
        await cancelOpenPush("bob", scene.contextOf(scene.process()));
        scene.expireChecks();
      },
    ],
    ["a waiting node changes", (scene) => scene.drift("m1")],
    ["the person loses permission", (scene) => scene.permitted.clear()],
    ["onMerge is turned off", (scene) => Object.assign(scene.cluster, { onMerge: "plan" })],
    ["it is aborted", giveUp],
  ])("isn't resumed if %s", async (_, interfere) => {
    const { scene } = await pausedAfterOneNode();
    await interfere(scene);
    await runInNextWindow(scene);
    expect(upgraded(scene)).toBe(1);
  });

  async function startedByCommand() {
    const scene = await mergeScene(shortWindow);
    scene.pushUnseen(upgrade);
    const { head: sha, world } = scene;
    const { digest } = await planSync(scene.contextOf(scene.process()));
    const origin = commandApproval(scene);
    await world.time.pass(
      scene.execute({ origin, command: "sync", sha, validAt: sha, digest: digest.value }, scene.process()),
    );
    expect(upgraded(scene)).toBe(1);
    return scene;
  }

  it("is resumed if a command started it, also if a node is gone for 20 seconds", async () => {
    const scene = await startedByCommand();
    scene.world.unreachable.add("m2");
    scene.world.time.after(dayMs - 30 * 60_000 + 20_000, () => scene.world.unreachable.clear());
    await runInNextWindow(scene);
    expect(upgraded(scene)).toBe(4);
  });

  it("isn't resumed if the pull request of its command was closed", async () => {
    const scene = await startedByCommand();
    await scene.world.time.elapse(dayMs - 30 * 60_000);
    const context = scene.contextOf(scene.process());
    const decision = await followMerges({
      ...context,
      history: { ...context.history, readHead: async () => undefined },
    });
    expect(decision).toMatchObject({ kind: "notify", notice: { kind: "outdated" } });
  });

  it("isn't resumed if a Job was added", async () => {
    const scene = await startedByCommand();
    const { jobs } = await readCluster(scene.world, {
      settings: "    jobs: [{ file: job.yaml, when: after }]\n",
      files: { "job.yaml": jobManifest("planted") },
    });
    scene.cluster = { ...scene.cluster, jobs };
    await scene.world.time.elapse(dayMs - 30 * 60_000);
    const notice = { kind: "outdated", reason: expect.stringContaining("Jobs") };
    expect(await followMerges(scene.contextOf(scene.process()))).toMatchObject({ kind: "notify", notice });
  });

  it("stays aborted if its change is merged only later", async () => {
    const scene = await startedByCommand();
    scene.pushUnseen({ talos: "v1.13.8" });
    await giveUp(scene);
    await scene.world.time.elapse(1000);

    const pull = scene.merge(await scene.open(upgrade));
    await runInNextWindow(scene);
    expect([pull, upgraded(scene)]).toMatchObject([{ outcome: "suspended" }, 1]);
  });
});

describe("an approved merge", () => {
  const unreadable = { readHead: () => Promise.reject(new UserError("GitHub is down", { code: "timeout" })) };

  async function approved() {
    const scene = await mergeScene(oneNode);
    scene.merge(await scene.open({ sysctl: 2 }));
    const context = scene.contextOf(scene.process());
    const decision = await followMerges(context);
    return { scene, context, sync: decision.kind === "execute" ? decision.sync : expect.fail(decision.kind) };
  }

  it("waits for a cluster under `after`", async () => {
    const { context } = await approved();
    const decision = await followMerges({ ...context, cluster: { ...context.cluster, after: ["staging"] } });
    expect(decision).toMatchObject({ kind: "notify", notice: { kind: "held" } });
  });

  it("waits for a person's lock", async () => {
    const { scene, context } = await approved();
    const holder = { ...scene.process().holder, name: "bob" };
    vi.spyOn(context.lock, "read").mockResolvedValue({ kind: "person", holder, since: "2026-01-01T00:00:00Z" });
    const notice = { kind: "waiting", reason: expect.stringContaining("bob") };
    expect(await followMerges(context)).toMatchObject({ kind: "notify", notice });
  });

  it("never queues for the lock, because its decision would be out of date", async () => {
    const { scene, context, sync } = await approved();
    const { onQueued, onDequeued } = syncPorts(sync, context);
    await expect(onQueued?.(scene.process().holder, 0)).rejects.toMatchObject({ code: "lock_held" });
    await expect(onDequeued?.()).rejects.toMatchObject({ code: "lock_held" });
  });

  it("never queues to resume a reviewed sync", async () => {
    const { scene, context, sync } = await approved();
    const { onQueued } = syncPorts({ ...sync, origin: { ...sync.origin, kind: "review" }, resumes: "id" }, context);
    await expect(onQueued?.(scene.process().holder, 0)).rejects.toMatchObject({ code: "lock_held" });
  });

  it("pauses if it is held, or if the default branch can't be read", async () => {
    const { context, sync } = await approved();
    const blind = { ...context, history: { ...context.history, ...unreadable } };
    expect(await syncPorts({ ...sync, hold: "staging" }, context).reasonToPause?.()).toMatchObject({ code: "held" });
    expect(await syncPorts(sync, blind).reasonToPause?.()).toMatchObject({ code: "superseded" });
    expect(await reasonToYield(blind)).toMatchObject({ code: "superseded" });
  });
});

it("reasonToYield() pauses a command's sync only for a push to the cluster's files", async () => {
  const scene = await mergeScene(oneNode);
  const context = scene.contextOf(scene.process());
  scene.push({});
  expect(await reasonToYield(context)).toBeUndefined();
  scene.push({ sysctl: 2 });
  expect(await reasonToYield(context)).toMatchObject({ code: "superseded" });
});

describe("several merges", () => {
  async function twoPulls(faults = {}) {
    const scene = await mergeScene({ faults });
    const first = scene.merge(await scene.open(upgrade));
    return { scene, first, second: await scene.open({ sysctl: 2 }) };
  }

  it("don't add up to an approval while the first waits for its window", async () => {
    const { scene } = await pausedAfterOneNode();
    const second = scene.merge(await scene.open({ sysctl: 2 }));
    await scene.run();
    await runInNextWindow(scene);
    expect([upgraded(scene), second.outcome]).toEqual([1, "asked"]);
  });

  it("don't approve a push between them", async () => {
    const scene = await mergeScene();
    scene.merge(await scene.open(upgrade));
    scene.push({ sysctl: 2 });
    const last = scene.merge(await scene.open({}));
    await scene.run();
    expect(last).toMatchObject(asked("would also change"));
  });

  it.each([true, false])(
    "don't approve a rejected change that a stacked branch contains (a run saw it: %s)",
    async (hasRun) => {
      const scene = await mergeScene();
      const stacked = await scene.open({ ...upgrade, sysctl: 2 });
      scene.merge(await scene.open(upgrade), "carol");
      if (hasRun) await scene.run();
      scene.merge(stacked);
      await scene.run();
      expect([stacked, scene.world.log]).toMatchObject([asked("plan is older"), []]);
    },
  );

  it("don't approve a rejected line of a text that the latest edits too", async () => {
    const scene = await mergeScene(oneNode);
    const trusting = (lines: string) => ({
      documents: `---\napiVersion: v1alpha1\nkind: TrustedRootsConfig\nname: ca\ncertificates: ${JSON.stringify(lines)}\n`,
    });
    scene.push(trusting("old"));
    await scene.command("sync");
    scene.push(trusting("old\nplanted"), "mallory");
    await scene.world.time.elapse(1000);

    const pull = scene.merge(await scene.open(trusting("renewed\nplanted")));
    await scene.run();
    expect(pull).toMatchObject(asked("also change TrustedRootsConfig certificates"));
  });

  it("ask once, on the latest", async () => {
    const { scene, first, second } = await twoPulls();
    scene.merge(second);
    await scene.run();
    expect([first.notice, second.outcome]).toEqual([{ kind: "superseded", by: "#2" }, "asked"]);

    await scene.run();
    expect([second.checks.length, scene.world.log]).toEqual([1, []]);
  });

  it("approve one after the other, if the first is synced before the second is merged", async () => {
    const { scene, second } = await twoPulls();
    await scene.run();
    scene.merge(second);
    await scene.run();
    expect(second.outcome).toBe("succeeded");
  });

  it.each([false, true])("finish the current node, and then ask (killed: %s)", async (dead) => {
    const { scene, first, second } = await twoPulls();
    await scene.run(duringFirstReboot(scene, () => scene.merge(second), { dead }));
    await scene.run();
    expect([first.outcome, second.outcome, upgraded(scene), reboots(scene)]).toEqual(["superseded", "asked", 1, 1]);
    expect(scene.world.nodes.filter(({ cordon }) => cordon)).toEqual([]);
  });

  it("don't overwrite a manual change to a node that the first one synced", async () => {
    const { scene, second } = await twoPulls();
    await scene.run();
    scene.drift("w1");
    scene.merge(second);
    await scene.run();
    expect(second).toMatchObject(asked("w1. To keep"));
  });

  it("don't retry a change that has failed", async () => {
    const { scene, first, second } = await twoPulls({ w1: "rolls-back" });
    await scene.run(duringFirstReboot(scene, () => scene.merge(second)));
    await scene.run();
    expect([first.outcome, second.outcome, reboots(scene)]).toEqual(["failed", "asked", 1]);
  });
});

describe("followMerges() with bootstrap manifests", () => {
  it("syncs the objects that the plan listed", async () => {
    const scene = await mergeScene();
    scene.merge(await scene.open({ kubernetes: "v1.34.2" }));
    await scene.run();
    expect(scene.world.proxy.image).toContain("v1.34.2");
  });

  it("doesn't count a review from before a plan listed every object", async () => {
    const scene = await mergeScene();
    Object.assign(scene.reviewers, { logins: ["bob"] });
    scene.review(await scene.open({ kubernetes: "v1.34.2" }), "bob");
    scene.world.objects.delete("ConfigMap coredns");
    await scene.world.time.elapse(5_000);

    // The same pull request gets a second plan, which lists the ConfigMap too.
    const { plans = [], reviews } = scene.pulls.pop() ?? {};
    const pull = await scene.open({ kubernetes: "v1.34.2" });
    scene.merge(Object.assign(pull, { plans: [...plans, ...pull.plans], reviews }));
    await scene.run();
    expect(pull).toMatchObject(asked("No reviewer"));
  });

  it("asks if the plan listed only the first object", async () => {
    const scene = await mergeScene();
    const proxy = scene.world.objects.get("DaemonSet kube-proxy") ?? expect.unreachable();
    const spec = { image: scene.world.proxy.image?.replace(/:v.*/, ":v1.34.2") };
    scene.world.objects.set("DaemonSet kube-proxy", { ...proxy, spec });
    scene.world.objects.delete("ConfigMap coredns");
    const pull = scene.merge(await scene.open({ kubernetes: "v1.34.2" }));
    scene.world.objects.set("DaemonSet kube-proxy", proxy);
    await scene.run();
    expect(pull).toMatchObject(asked("Kubernetes objects"));
  });

  it("asks if the sync would write another object", async () => {
    const scene = await mergeScene();
    const pull = scene.merge(await scene.open({ kubernetes: "v1.34.2" }));
    scene.world.objects.delete("ConfigMap coredns");
    await scene.run();
    expect(pull).toMatchObject(asked("Kubernetes objects"));
  });
});

describe("a merge in a repository with a patch for each node", () => {
  const withPatches = { settings: '      patches: ["talos/{node}.yaml?"]\n' };
  const onlyW1 = { files: { "talos/w1.yaml": "machine: { certSANs: [planted] }" } };

  it("approves its change to one node", async () => {
    const scene = await mergeScene(withPatches);
    const pull = scene.merge(await scene.open(onlyW1));
    await scene.run();
    expect(pull.outcome).toBe("succeeded");
  });

  it("doesn't approve a direct push to one node", async () => {
    const scene = await mergeScene(withPatches);
    scene.push(onlyW1);
    const pull = scene.merge(await scene.open({ sysctl: 2 }));
    await scene.run();
    expect([pull, scene.world.log]).toMatchObject([asked("machine.certSANs on w1, which this merge"), []]);
  });

  it("doesn't approve anything if the commit before it can't be rendered", async () => {
    const scene = await mergeScene(withPatches);
    scene.merge(await scene.open({}));
    scene.push({ sysctl: 2, files: { "talos/w1.yaml": "[" } });
    const pull = scene.merge(await scene.open({ files: {} }));
    await scene.run();
    expect([pull, scene.world.log]).toMatchObject([asked("would also change"), []]);
  });
});

describe("followMerges() while a command is between two jobs", () => {
  async function betweenJobs(commandText: string, approvalFor: (scene: MergeScene) => OperatePorts["approvalFor"]) {
    const scene = await mergeScene();
    const { world, cluster } = scene;
    scene.push(upgrade);
    const ports = { ...portsOf(world, scene.process(), { job: jobOf(world, 1) }), approvalFor: approvalFor(scene) };
    const files = scene.contextOf(scene.process()).history.filesAt(scene.head);
    const spec = {
      cluster,
      command: recordedCommand({ command: commandText }),
      commandText,
      requester: "alice",
      files,
    };
    await world.time.pass(operate(spec, ports, undefined, { ...calm, stop: calm.signal }));
    expect(upgraded(scene)).toBe(1);
    return scene;
  }

  it("leaves an upgrade to its next run", async () => {
    const scene = await betweenJobs("upgrade all", (scene) => () => commandApproval(scene));
    const decision = await followMerges(scene.contextOf(scene.process()));
    expect(decision).toEqual({ kind: "idle", reason: expect.stringContaining("another run") });

    await scene.world.time.elapse(dayMs);
    await scene.run();
    expect(upgraded(scene)).toBe(1);
  });

  it("resumes a sync whose next run was lost", async () => {
    const scene = await betweenJobs(
      "sync",
      (scene) => (plan) => bindToDesiredState(commandApproval(scene), plan.configs),
    );
    await scene.world.time.elapse(dayMs);
    await scene.run();
    expect(upgraded(scene)).toBe(4);
  });
});

describe("a merge that has paused for a check", () => {
  async function pausedForCheck() {
    const scene = await mergeScene({ settings: "    checks: [{ apiVersion: v1, kind: Backup, expr: status.idle }]\n" });
    const status = { idle: false };
    scene.world.resources = () => [{ status }];
    const pull = scene.merge(await scene.open(upgrade));
    await scene.run();
    expect([pull.outcome, reboots(scene)]).toEqual([undefined, 0]);
    return { scene, pull, status };
  }

  it("is taken over by a merge that replaces its change", async () => {
    const { scene, pull, status } = await pausedForCheck();
    const newer = scene.merge(await scene.open({ talos: "v1.13.10" }));
    status.idle = true;
    await scene.run();
    expect([pull.outcome, newer.outcome, reboots(scene)]).toEqual(["superseded", "succeeded", 4]);
  });

  it("tells a newer merge with the same desired state what it waits for", async () => {
    const { scene, pull, status } = await pausedForCheck();
    const newer = scene.merge(await scene.open({}));
    await scene.run();
    expect(newer.notice).toMatchObject({ kind: "waiting", reason: expect.stringContaining("Backup") });

    status.idle = true;
    await scene.run();
    expect([pull.outcome, newer.outcome]).toEqual(["succeeded", "succeeded"]);
  });

  it("asks when its approval has expired", async () => {
    const { scene, pull } = await pausedForCheck();
    await scene.world.time.elapse(15 * dayMs);
    await scene.run();
    expect(pull).toMatchObject(asked("expired"));
  });
});

describe("a merge that has paused for a silent node", () => {
  it("keeps its approval until the node answers again", async () => {
    const scene = await mergeScene();
    const pull = scene.merge(await scene.open(upgrade));
    await scene.run(duringFirstReboot(scene, () => scene.world.unreachable.add("m2")));
    await scene.run();
    expect(pull.outcome).toBeUndefined();

    scene.world.unreachable.clear();
    await scene.run();
    expect([pull.outcome, upgraded(scene), reboots(scene)]).toEqual(["succeeded", 4, 4]);
  });
});
