/** `--allow last-copy` gets past the holds that its plan lists, and past no others. */

import { describe, expect, it } from "vitest";
import { errorsOf } from "../../../src/health/gate.ts";
import { type OperationPlan, prepareOperation } from "../../../src/operations/operate.ts";
import { changedIn, nodesNamed, outcomeOf, writesIn } from "../../support/world/lacking.ts";
import { Longhorn, longhornCheck } from "../../support/world/longhorn.ts";
import { mergeScene } from "../../support/world/merge-scene.ts";
import { portsOf } from "../../support/world/operate-scene.ts";
import { cephCheck } from "../../support/world/rook.ts";
import { pod, threeAndOne, type World } from "../../support/world/world.ts";
import {
  afterFirst,
  approvalOf,
  clusterWithLonghorn,
  clusterWithRook,
  consent,
  failToList,
  faulted,
  killedAfter,
  type LonghornScene,
  leaveLastCopy,
  minute,
  offerIn,
  type RookScene,
  storageFindings,
} from "./cluster-with-storage.ts";

async function clusterWithLastCopy() {
  const scene = await clusterWithLonghorn();
  leaveLastCopy(scene.longhorn, "m2");
  return scene;
}

const addLastCopy = ({ longhorn }: LonghornScene, claim = "mail") =>
  longhorn.addVolume({ claim, numberOfReplicas: 2, replicaNodes: ["m2"] });

const errorsIn = ({ findings }: OperationPlan) => errorsOf(findings).map(({ code }) => code);

function setReadyAt(world: World, name: string, readyChangedAt: number): void {
  world.at(name).pods = world.at(name).pods.map((pod) => ({ ...pod, readyChangedAt }));
}

describe("the plan with the consent", () => {
  it("lists every volume that it accepts", async () => {
    const scene = await clusterWithLastCopy();
    for (let index = 0; index < 20; index++) addLastCopy(scene, `app-${index}`);
    expect(storageFindings(await scene.prepare(`reboot m2 ${consent}`))).toMatchObject([
      { code: "storage_needs_node", severity: "warning", consent: "last-copy", evidence: { length: 21 } },
    ]);
  });

  it("is confirmed by its ID, until another volume is at risk", async () => {
    const scene = await clusterWithLastCopy();
    const line = `sync ${consent} @plan-${(await scene.prepare(`sync ${consent} --dry-run`)).id}`;
    expect(errorsIn(await scene.prepare(line))).toEqual([]);

    addLastCopy(scene);
    expect(errorsIn(await scene.prepare(line))).toEqual(["plan_outdated"]);
  });

  it("is confirmed after the merge by the ID from its pull request", async () => {
    const { world, request } = await clusterWithLastCopy();
    const ports = portsOf(world, world.process("job"), {});
    const prepare = (pin: string, revision: string, more: object) =>
      prepareOperation({ ...request(`sync ${consent} ${pin}`, revision), ...more }, ports, new AbortController());
    const [head, merge] = ["a".repeat(40), "b".repeat(40)];
    const { id } = await prepare("", head, { defaultBranch: request("sync").files });

    expect(errorsIn(await prepare(`@plan-${id}`, merge, { mergedCommit: head }))).toEqual([]);
    expect(errorsIn(await prepare(`@plan-${id}`, merge, { mergedCommit: merge }))).toEqual(["plan_outdated"]);
  });
});

describe("the consent doesn't accept", () => {
  it.each([
    { name: "another volume", change: addLastCopy },
    { name: "the same volume on another node", change: ({ longhorn }: LonghornScene) => leaveLastCopy(longhorn, "m3") },
    { name: "an unknown state", change: ({ world }: LonghornScene) => failToList(world, "Replica") },
  ])("$name that appears between the plan and its approval", async ({ change }) => {
    const scene = await clusterWithLastCopy();
    const approval = approvalOf(await scene.prepare(`reboot m2 m3 ${consent}`));
    change(scene);
    const outcome = outcomeOf(await scene.operate(`reboot m2 m3 ${consent}`, approval));
    expect([outcome, scene.world.losses]).toEqual(["waiting", []]);
  });

  it("a last copy, if the plan only listed a rebuild", async () => {
    const { world, longhorn, prepare, operate } = await clusterWithLonghorn();
    Object.assign(longhorn, { numberOfReplicas: 3, replicaNodes: ["m1", "m2", "m3"] });
    longhorn.failReplica("m3");
    const approval = approvalOf(await prepare(`reboot m2 ${consent}`));
    longhorn.failReplica("m1");
    expect([outcomeOf(await operate(`reboot m2 ${consent}`, approval)), world.losses]).toEqual(["succeeded", []]);
  });

  it("a last copy, if the plan only listed an unknown state", async () => {
    const { world, prepare, operate } = await clusterWithLastCopy();
    failToList(world, "Replica", () => world.log.length === 0);
    const approval = approvalOf(await prepare(`reboot m2 ${consent}`));
    expect([outcomeOf(await operate(`reboot m2 ${consent}`, approval)), world.reboots]).toEqual(["waiting", []]);
  });

  it("an OSD that fails, if the plan only listed an outdated status", async () => {
    const { world, rook, prepare, operate } = await clusterWithRook();
    setReadyAt(world, "m1", world.time.now() + 480 * minute);
    const approval = approvalOf(await prepare(`reboot m2 ${consent}`));
    rook.crashed.add("m3");
    expect([outcomeOf(await operate(`reboot m2 ${consent}`, approval)), world.reboots]).toEqual(["waiting", []]);
  });

  it("the rebuilds of other volumes that the operation causes", async () => {
    const { world, longhorn, operate } = await clusterWithLastCopy();
    longhorn.addVolume({ claim: "mail", replicaNodes: ["m2", "m3"] });
    longhorn.rebuildMs = 20 * minute;
    expect(outcomeOf(await operate(`upgrade all ${consent}`))).toBe("succeeded");
    expect(new Set(world.losses.map(({ volume }) => volume))).toEqual(new Set([longhorn.volumeName]));
  });

  it("a recovery that the operation causes after the listed OSD has returned", async () => {
    const { world, rook, operate } = await clusterWithRook();
    rook.recoveryMs = 10 * minute;
    rook.crashed.add("m1");
    await world.time.elapse(20 * minute);
    world.time.after(20_000, () => rook.crashed.clear());
    expect(outcomeOf(await operate(`reboot m2 m3 ${consent}`))).toBe("succeeded");
    expect(new Set(world.losses.map(({ node }) => node)).size).toBe(1);
  });

  it("more failed OSDs than the plan listed", async () => {
    const { world, rook, prepare, operate } = await clusterWithRook({ osdsPerNode: 2 });
    rook.crashed.add("osd-0");
    await world.time.elapse(10 * minute);
    const approval = approvalOf(await prepare(`reboot m2 ${consent}`));
    rook.crashed.add("m3");
    await world.time.elapse(5 * minute);
    expect([outcomeOf(await operate(`reboot m2 ${consent}`, approval)), world.reboots]).toEqual(["waiting", []]);
  });

  it("an outage of another volume", async () => {
    const { world, longhorn, operate } = await clusterWithLastCopy();
    const mail = longhorn.addVolume({ claim: "mail", replicaNodes: ["m1", "m2", "m3"] });
    const result = await operate(
      `sync ${consent}`,
      afterFirst(world, "reboot", () => Object.assign(mail, { status: faulted })),
    );
    expect([outcomeOf(result), world.reboots.length]).toEqual(["waiting", 1]);
  });

  it("two listed nodes at the same time", async () => {
    const osdNodes = ["w1", "w2", "w3", "w4", "w5", "w6"];
    const settings = "    operations: { maxUnavailable: 4 }\n";
    const { world, rook, operate } = await clusterWithRook({
      nodes: nodesNamed("m1", ...osdNodes),
      osdNodes,
      settings,
    });
    rook.crashed.add("w6");
    await world.time.elapse(10 * minute);
    expect([outcomeOf(await operate(`reboot w1 w2 w3 w4 w5 ${consent}`)), world.mostDown]).toEqual(["succeeded", 1]);
  });

  it("the last copy of another volume, if the plan only listed a volume that we can't understand", async () => {
    const { world, longhorn, operate } = await clusterWithLonghorn();
    longhorn.addVolume({ claim: "odd", replicaNodes: ["m1", "m2", "m3"], status: { state: "hibernating" } });
    expect([outcomeOf(await operate(`reboot m2 m3 ${consent}`)), world.losses]).toEqual(["succeeded", []]);
  });

  it("the deletion of an app that its own budget protects", async () => {
    const { world, operate } = await clusterWithLastCopy();
    world.at("m2").fault = "drain-stuck";
    await operate(`reboot m2 ${consent}`);
    expect([world.reboots, writesIn(world, /^delete /)]).toEqual([[], []]);
  });
});

it("the consent gets past the budget of a volume that is meant to have one replica", async () => {
  const { world, longhorn, prepare, operate } = await clusterWithLonghorn();
  Object.assign(longhorn, { numberOfReplicas: 1, replicaNodes: ["m2"], hasBudgets: true });
  expect(storageFindings(await prepare("reboot m2"))[0]?.hint).toContain(consent);
  expect([outcomeOf(await operate(`reboot m2 ${consent}`)), world.reboots]).toEqual(["succeeded", ["m2"]]);
});

it.each(["10m", "20s"])("the consent lets the other volumes detach, with a drain timeout of %s", async (timeout) => {
  const { world, longhorn, operate } = await clusterWithLonghorn({
    settings: `    operations: { drainTimeout: ${timeout} }\n`,
  });
  Object.assign(longhorn, { numberOfReplicas: 1, replicaNodes: ["m2"], hasBudgets: true });
  longhorn.addVolume({ claim: "database", replicaNodes: ["m1", "m3"], pinnedTo: "m2" });
  await world.time.elapse(minute);

  expect([outcomeOf(await operate(`reboot m2 ${consent}`)), [...longhorn.crashedVolumes]]).toEqual(["succeeded", []]);
  expect(writesIn(world, /^delete /)).toEqual(["delete instance-manager-m2"]);
});

it("the consent gets past the budget after the drain has given up on a stuck pod", async () => {
  const { world, longhorn, operate } = await clusterWithLonghorn({
    settings: "    operations: { drainTimeout: 20s }\n",
    violations: ["went-undrained"],
  });
  Object.assign(longhorn, { numberOfReplicas: 1, replicaNodes: ["m2"], hasBudgets: true });
  const addStuckPod = afterFirst(world, "cordon m2", () => {
    const grace = { seconds: 30, endsAt: world.time.now() + 30_000 };
    world.at("m2").pods = [...world.at("m2").pods, { ...pod("m2", "stuck"), deleting: true, grace }];
  });
  await operate(`reboot m2 ${consent}`, addStuckPod);
  expect(writesIn(world, /^(delete |reboot)/)).toEqual(["delete instance-manager-m2", "reboot m2"]);
});

describe("an unfinished operation with the consent", () => {
  it.each([
    { claims: [], outcome: "succeeded" },
    { claims: ["mail"], outcome: "waiting" },
  ])("ends as $outcome after `continue`, if the new risks are $claims", async ({ claims, outcome }) => {
    const scene = await clusterWithLastCopy();
    await scene.operate(`upgrade m2 ${consent}`, killedAfter(scene.world, "pull"));
    await scene.world.time.elapse(10 * minute);
    for (const claim of claims) addLastCopy(scene, claim);
    const result = await scene.continue();
    const accepted = result?.prepared.findings.flatMap(({ consent, evidence }) => (consent ? evidence : []));
    expect([outcomeOf(result), accepted]).toEqual([outcome, [expect.stringContaining("media/photos")]]);
  });

  it("doesn't pass it on to a new command, or to the hint about finishing it", async () => {
    const scene = await clusterWithLastCopy();
    const { world } = scene;
    const approval = approvalOf(await scene.prepare(`reboot m2 m3 ${consent}`));
    addLastCopy(scene);
    await scene.operate(`reboot m2 m3 ${consent}`, approval);
    scene.longhorn.volumes.pop();

    const { hint } =
      (await scene.prepare("upgrade m2")).findings.find(({ code }) => code === "operation_unfinished") ?? {};
    expect(hint).toContain("run `reboot m2` afterwards");
    expect([outcomeOf(await scene.operate("reboot m2")), world.losses]).toEqual(["waiting", []]);
  });
});

describe.each([false, true])("the offer of a pause finishes an upgrade (with a check: %s)", (hasCheck) => {
  it.each<[string, (scene: LonghornScene) => unknown]>([
    ["a last replica", ({ longhorn }) => leaveLastCopy(longhorn, "m2")],
    ["a detached last replica", ({ longhorn }) => Object.assign(longhorn, { isUsed: false, replicaNodes: ["m2"] })],
    ["a disk that isn't ready", ({ longhorn }) => longhorn.unready.disks.set("m1", "NoDiskInfo")],
    ["a replica that is never rebuilt", ({ longhorn }) => longhorn.brokenDisks.add("m2")],
    ["replicas that can't be listed", ({ world }) => failToList(world, "Replica")],
    ["volumes that can't be listed", ({ world }) => failToList(world, "Volume")],
  ])("despite Longhorn's budgets and %s", async (_, damage) => {
    const scene = await clusterWithLonghorn({ checks: hasCheck ? [longhornCheck] : [] });
    scene.longhorn.hasBudgets = true;
    damage(scene);
    const offered = await offerIn(scene, await scene.operate("upgrade all"));
    expect(scene.world.losses).toEqual([]);
    expect([outcomeOf(await scene.operate(offered)), changedIn(scene.world).length]).toEqual(["succeeded", 3]);
  });

  it.each<[string, (scene: RookScene) => unknown]>([
    ["a crashed OSD", ({ rook }) => rook.crashed.add("m3")],
    ["a crashed monitor", ({ rook }) => rook.crashed.add("mon-d")],
    ["a node whose clock is ahead", ({ world }) => setReadyAt(world, "m1", world.time.now() + 480 * minute)],
    ["an operator that is down", ({ rook }) => Object.assign(rook, { isOperatorUp: false })],
    ["an operator whose clock is behind", ({ rook }) => Object.assign(rook, { clockAheadMs: -5 * minute })],
  ])("despite Rook's budgets and %s", async (_, damage) => {
    const layout = { nodes: threeAndOne, osdNodes: ["m1", "m2", "m3"], monNodes: ["m1", "m2", "m3", "w1"] };
    const scene = await clusterWithRook({ ...layout, checks: hasCheck ? [cephCheck] : [] });
    scene.rook.hasBudgets = true;
    scene.rook.follow();
    damage(scene);
    await scene.world.time.elapse(5 * minute);
    const offered = await offerIn(scene, await scene.operate("upgrade m1 m2 m3"));
    expect(scene.world.losses).toEqual([]);
    expect([outcomeOf(await scene.operate(offered)), changedIn(scene.world).length]).toEqual(["succeeded", 3]);
  });
});

it("single replicas don't excuse a failed read while Kubernetes is up", async () => {
  const { world, longhorn, operate } = await clusterWithLonghorn();
  Object.assign(longhorn, { numberOfReplicas: 1, replicaNodes: ["m1"] });
  failToList(world, "Volume", () => world.reboots.length > 0);
  expect([outcomeOf(await operate("sync")), world.reboots.length]).toEqual(["waiting", 1]);
});

it("an automatic sync never gives the consent, and finishes once the storage has recovered", async () => {
  const scene = await mergeScene();
  const { world } = scene;
  const longhorn = new Longhorn(world);
  leaveLastCopy(longhorn, "m2");
  const pull = scene.merge(await scene.open({ talos: "v1.13.9" }));
  await scene.run();
  await world.time.elapse(60 * minute);
  await scene.run();
  expect([world.reboots.includes("m2"), world.record?.acceptedHolds, world.losses]).toEqual([false, undefined, []]);

  longhorn.replicaNodes = ["m2", "m3"];
  await world.time.elapse(60 * minute);
  await scene.run();
  expect([pull.outcome, world.losses]).toEqual(["succeeded", []]);
});
