/** Taking a failed change back comes first, and a revert that can't take effect says so. */

import { describe, expect, it } from "vitest";
import { inspect } from "../support/world/inspect.ts";
import {
  changedIn,
  hasChange,
  lacking,
  nodesNamed,
  outcomeOf,
  sysctl,
  upgrade,
  writesIn,
} from "../support/world/lacking.ts";
import { breakVolumes, findVictim, jumboFrames, keepMtu } from "../support/world/lasting-harm.ts";
import type { SceneOptions } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";
import { pod, type World } from "../support/world/world.ts";

const limits = (more = "") => `    operations: { rebootTimeout: 2m, restartTimeout: 1m, ${more} }\n`;
const check = (more = "") => `    checks: [{ apiVersion: v1, kind: Storage, expr: status.ok, timeout: 2m, ${more} }]\n`;
const otherSysctl = { machine: '  sysctls:\n    vm.swappiness: "1"\n' };
const having = ({ nodes }: World, text: string) =>
  nodes.filter(({ config }) => String(config).includes(text)).map(({ node }) => node.name);

/** The change has passed on m2, and harms m3 until no node has it. Its commit is reverted. */
async function withVictim(options: SceneOptions) {
  const scene = await lacking({ settings: limits(), ...options });
  const isVictim = findVictim(scene.world);
  scene.world.work.lacks = (one, skill) => isVictim(one) && skill === "agent";
  scene.world.resources = () => [{ status: { ok: !scene.world.nodes.some(isVictim) } }];

  const failure = (await scene.operate("sync"))?.progress.reason;
  scene.world.log.length = 0;
  scene.commit();
  return { ...scene, failure };
}

describe("the revert of a commit", () => {
  it.each([
    ["sync", sysctl, ""],
    ["apply all", sysctl, ""],
    ["sync", sysctl, "autoRevert: false"],
    ["apply all", sysctl, "autoRevert: false"],
    ["sync", upgrade, ""],
    ["upgrade all", upgrade, "autoRevert: false"],
    ["rollback m2", upgrade, ""],
  ])("gets past the node that it heals, and past a failing check: %s (%#)", async (command, change, more) => {
    const { world, operate, failure } = await withVictim({
      ...change,
      settings: limits(more) + check(change === upgrade ? "onFailure: revert" : ""),
    });
    expect(failure?.message).not.toContain("may not be the cause");
    expect([outcomeOf(await operate(command)), changedIn(world)]).toEqual(["succeeded", []]);
  });

  it("gets past a node that stays NotReady, and then verifies that node", async () => {
    const { world, operate } = await withVictim(sysctl);
    world.at("m3").kubeletReady = false;
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["node_timeout", []]);
  });

  it("gets past missing apps, and is done when they are back", async () => {
    const { world, operate, commit } = await lacking({ ...upgrade, settings: limits() });
    breakVolumes(world);
    await operate("sync");

    commit();
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["succeeded", []]);
  });

  it("takes a schematic back before it installs a release that has come meanwhile", async () => {
    const badSchematic = "b".repeat(64);
    const desired = upgrade.config.replace("a".repeat(64), badSchematic);
    const { world, operate, commit } = await lacking({ ...upgrade, desired, settings: limits() });
    breakVolumes(world, ({ runs }) => runs.schematicId === badSchematic);
    expect(outcomeOf(await operate("sync"))).toBe("waiting");

    commit({ talos: "v1.13.9" });
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["succeeded", ["m1", "m2", "m3"]]);
  });

  it("starts where a replica is stuck, and lets that replica start before it stops another", async () => {
    const { world, operate, commit } = await lacking({ ...upgrade, settings: limits() });
    world.work.pinApps();
    world.apps.startMs = 100_000;
    world.apps.stateOf = (_, host) => (hasChange(host) && host.node.name === "m3" ? { ready: false } : undefined);
    await operate("sync");

    commit();
    const counts = new Set<number>();
    const pods = () => world.nodes.flatMap((one) => world.work.podsOn(one));
    const onOperation = () => counts.add(pods().filter(({ ownerName, ready }) => ownerName === "app" && ready).length);
    expect([outcomeOf(await operate("sync", { onOperation })), Math.min(...counts)]).toEqual(["succeeded", 2]);
  });

  it.each([
    ["meta m2", upgrade],
    ["apply-try m2", sysctl],
  ])("is finished by the next sync after a kill at %s", async (write, change) => {
    const { world, operate, commit } = await withVictim(change);
    const process = world.process("runner");
    process.afterWrite = (what) => {
      process.dead ||= what === write;
    };
    commit(otherSysctl);
    await operate("sync", { process });
    await world.time.elapse(70_000);

    expect((await operate("sync"))?.progress.findings.map(({ code }) => code)).toContain("revert_first");
    expect([changedIn(world), having(world, "swappiness")]).toEqual([[], ["m1", "m2", "m3"]]);
  });

  it("takes a Kubernetes patch back while a check fails", async () => {
    const options = { ...syncing({}, { kubernetes: "v1.34.2" }), settings: limits() + check() };
    const { world, operate, commit } = await lacking({ ...options, nodes: nodesNamed("m1", "m2", "m3", "w1", "w2") });
    world.resources = () => [{ status: { ok: !having(world, "kubelet:v1.34.2").includes("w1") } }];
    expect(outcomeOf(await operate("upgrade-k8s"))).toBe("waiting");

    commit();
    expect([outcomeOf(await operate("sync")), having(world, "v1.34.2")]).toEqual(["succeeded", []]);
  });

  it("takes one worker at a time", async () => {
    const nodes = nodesNamed("m1", "w1", "w2", "w3", "w4");
    const options = { ...upgrade, nodes, settings: limits("maxUnavailable: 4, autoRevert: false") };
    const { world, operate, commit } = await lacking(
      options,
      ["agent"],
      (one) => hasChange(one) && one.node.name === "m1",
    );
    await operate("sync");

    commit();
    world.limit = { workers: 1, hasZones: false };
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["succeeded", []]);
  });

  it("is part of what the approver agrees to", async () => {
    const { world, prepare } = await withVictim(sysctl);
    const plan = await prepare("sync");
    world.record = undefined;

    expect(plan.findings.map(({ code }) => code)).toContain("revert_first");
    expect((await prepare("sync")).digest.value).not.toBe(plan.digest.value);
  });
});

describe("a revert takes no working node down", () => {
  it("while etcd needs it", async () => {
    const { world, operate } = await withVictim(upgrade);
    world.at("m1").broken.follow([{ part: "etcd" }]);
    await world.time.elapse(1000);
    expect([outcomeOf(await operate("sync")), writesIn(world, /^reboot/)]).toEqual(["gate_refused", []]);
  });

  it("past a disruption budget", async () => {
    const { world, operate } = await withVictim(upgrade);
    world.at("m2").fault = "drain-stuck";
    expect([outcomeOf(await operate("sync")), writesIn(world, /^reboot/)]).toEqual(["waiting", []]);
  });

  it.each(["", "guards: reboots"])("past a check that may guard data (%s)", async (more) => {
    const { world, operate } = await withVictim({ ...upgrade, settings: limits() + check(more) });
    expect([outcomeOf(await operate("sync")), writesIn(world, /^reboot/)]).toEqual(["waiting", []]);
  });

  it("while the storage recovers from its own first reboot, however often it is repeated", async () => {
    const scene = await withVictim({ ...upgrade, settings: limits("autoRevert: false") + check() });
    const { world, operate } = scene;
    world.resources = () => [{ status: { ok: writesIn(world, /^reboot/).length === 0 } }];

    const results = [await operate("sync"), await scene.continue(), await operate("sync")];
    expect([new Set(results.map(outcomeOf)), writesIn(world, /^reboot/)]).toEqual([
      new Set(["waiting"]),
      ["reboot m3"],
    ]);
  });
});

describe("anything else in the commit of a revert", () => {
  it.each([otherSysctl, { talos: "v1.13.10" }])("follows the revert: %j", async (extra) => {
    const { world, operate, commit } = await withVictim(sysctl);
    commit(extra);
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["succeeded", []]);
  });

  it("stops at its first node if it is bad", async () => {
    const { world, operate, commit } = await withVictim(sysctl);
    const reached = new Set<string>();
    world.work.lacks = ({ node, config }, skill) =>
      skill === "agent" && String(config).includes("swappiness") && Boolean(reached.add(node.name));

    commit(otherSysctl);
    expect([outcomeOf(await operate("sync")), changedIn(world), reached.size]).toEqual(["canary_failed", [], 1]);
  });

  it("doesn't reach another node if it is the bad part of the failed change", async () => {
    const options = { ...syncing({}, { talos: "v1.13.9", ...otherSysctl }), settings: limits() };
    const { world, operate, commit } = await lacking(options, ["memory"]);
    await operate("sync");

    commit({ talos: "v1.13.9" });
    expect([outcomeOf(await operate("sync")), changedIn(world), having(world, "swappiness")]).toEqual([
      "waiting",
      ["m2"],
      [],
    ]);
  });

  it("waits for a check that the revert hasn't cured", async () => {
    const { world, operate, commit } = await withVictim({ ...sysctl, settings: limits("autoRevert: false") + check() });
    world.resources = () => [{ status: { ok: false } }];

    commit(otherSysctl);
    expect([outcomeOf(await operate("sync")), changedIn(world), having(world, "swappiness")]).toEqual([
      "waiting",
      [],
      [],
    ]);
  });
});

describe("the revert of an MTU", () => {
  /** The harm needs two nodes with jumbo frames. */
  async function failedMtu() {
    const scene = await lacking({ ...syncing({}, { documents: jumboFrames }), settings: limits() });
    const { world } = scene;
    const isJumbo = keepMtu(world);
    const jumbo = () => world.nodes.filter(isJumbo).map(({ node }) => node.name);
    world.work.lacks = ({ node }, skill) => skill === "agent" && jumbo().length > 1 && node.name === "m3";
    return { ...scene, jumbo, failure: (await scene.operate("sync --allow network"))?.progress.reason };
  }

  it("says that it isn't in effect, with the commands that finish it", async () => {
    const scene = await failedMtu();
    expect(scene.failure).toMatchObject({
      code: "canary_not_reverted",
      message: expect.stringMatching(/rollback of m3 isn't in effect.* MTU .* still applied to m2/),
      hint: expect.stringMatching(/^Run `reboot m3`.* `sync --allow network`/),
    });
    expect((await inspect(scene)).findings.map(({ code }) => code)).toContain("revert_needs_reboot");

    scene.commit();
    const outcomes = [await scene.operate("reboot m3"), await scene.operate("sync --allow network")].map(outcomeOf);
    expect([outcomes, scene.jumbo()]).toEqual([["succeeded", "succeeded"], []]);
  });

  it.each([
    { name: "another change", change: otherSysctl, codes: ["revert_needs_reboot"] },
    { name: "the same MTU", change: { documents: jumboFrames }, codes: [] },
  ])("reports $codes after a later sync of $name", async ({ change, codes }) => {
    const scene = await failedMtu();
    scene.commit();
    await scene.operate("sync");
    scene.world.work.lacks = () => false;

    scene.commit(change);
    expect(outcomeOf(await scene.operate("sync --allow network"))).toBe("succeeded");
    expect((await inspect(scene)).findings.map(({ code }) => code)).toEqual(codes);
  });

  it("needs no consent, unlike a third value", async () => {
    const { prepare, commit } = await failedMtu();
    const codes = async () => (await prepare("sync")).findings.map(({ code }) => code);

    commit();
    expect(await codes()).not.toContain("dangerous_change");
    commit({ documents: jumboFrames.replace("9000", "900") });
    expect(await codes()).toContain("dangerous_change");
  });

  it("gets in from Git before that reboot, and asks for it again", async () => {
    const scene = await failedMtu();
    const { operate, commit, jumbo } = scene;
    commit();
    const { progress } = (await operate("sync")) ?? {};

    expect([progress?.state, jumbo()]).toEqual(["succeeded", ["m3"]]);
    expect(progress?.findings).toContainEqual(expect.objectContaining({ code: "revert_needs_reboot", node: "m3" }));
    expect((await inspect(scene)).findings).toMatchObject([{ code: "revert_needs_reboot" }]);

    await operate("reboot m3");
    expect((await inspect(scene)).healthy).toBe(true);
  });
});

it.each(["", "autoRevert: false"])("the report names the pods that started under the bad config (%s)", async (more) => {
  const { world, operate, commit } = await lacking({ ...sysctl, settings: limits(more) }, ["cluster-dns"]);
  const start = (name: string) => {
    world.at("m2").pods = [...world.at("m2").pods, { ...pod("m2", name), startedAt: world.time.now() }];
  };
  start("old");
  await world.time.elapse(10_000);
  world.time.after(60_000, () => start("new"));

  const failed = await operate("sync");
  commit();
  const notes = [failed, await operate("sync")].flatMap((result) => result?.progress.notes ?? []);
  expect(notes).toEqual([expect.stringMatching(/started on m2 .*: default\/new-m2\.$/)]);
});

it("a rollback follows its verdict without another wait", async () => {
  const { operate } = await lacking({ ...upgrade, settings: limits() }, ["cni"]);
  const steps = (await operate("sync"))?.progress.nodes.find(({ name }) => name === "m2")?.steps ?? [];
  const verdict = steps.find(({ state }) => state === "failed");
  expect(steps).toContainEqual(expect.objectContaining({ name: "revert", startedAt: verdict?.endedAt }));
});
