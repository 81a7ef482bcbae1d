/** Longhorn's budgets only protect a volume's last replica, so an operation has to wait for the rebuilds itself. */

import { assert, describe, expect, it } from "vitest";
import { proposeStorageChecks } from "../../src/cli/init/propose-storage-checks.ts";
import { isOnlyStale } from "../../src/health/gates/check-failure.ts";
import { findFailures } from "../../src/health/gates/run-checks.ts";
import { blocksNode, hashFailures, isWorse } from "../../src/operations/rules/failing-checks.ts";
import { beforeChanges } from "../../src/report/notice/read-aftermath.ts";
import { UserError } from "../../src/shared/errors.ts";
import { inspect } from "../support/world/inspect.ts";
import { changedIn, nodesNamed, outcomeOf, sysctl, upgrade, writesIn } from "../support/world/lacking.ts";
import { Longhorn, volumeName } from "../support/world/longhorn.ts";
import { noticeOf } from "../support/world/notice-of.ts";
import { operateScene } from "../support/world/operate-scene.ts";

const minute = 60_000;
const detached = { state: "detached", robustness: "unknown", currentNodeID: "" };
const { checks } = proposeStorageChecks(new Map([["release.yaml", "chart: longhorn"]]), []);

async function clusterWithLonghorn(change = upgrade) {
  const settings = `    checks: ${JSON.stringify(checks)}\n`;
  const scene = await operateScene({ ...change, nodes: nodesNamed("m1", "m2", "m3"), settings });
  return { ...scene, longhorn: new Longhorn(scene.world) };
}

describe("an upgrade with Longhorn's proposed check", () => {
  it.each([1, 12, 50])(
    "only drains with all replicas, and has no warning, if a rebuild takes %i min",
    async (minutes) => {
      const { world, operate, longhorn } = await clusterWithLonghorn();
      longhorn.rebuildMs = minutes * minute;
      const replicasAtCordon: number[] = [];
      const process = world.process("run");
      process.afterWrite = (what) => what.startsWith("cordon") && replicasAtCordon.push(longhorn.healthyNodes.length);

      const result = await operate("upgrade all", { process });
      expect([outcomeOf(result), result?.progress.findings]).toEqual(["succeeded", []]);
      expect(replicasAtCordon).toEqual([3, 3, 3]);
    },
  );

  it("pauses after the first node if its disk is unusable, and names the claim", async () => {
    const { world, operate, longhorn, continue: resume } = await clusterWithLonghorn();
    longhorn.brokenDisks.add("m2");

    const paused = await operate("upgrade all");
    expect([outcomeOf(paused), changedIn(world)]).toEqual(["waiting", ["m2"]]);
    expect(paused?.progress.reason?.message).toContain(`${volumeName} (claim media/photos)`);

    longhorn.brokenDisks.clear();
    expect(outcomeOf(await resume())).toBe("succeeded");
  });

  it("names a volume that is always degraded in the plan, and gets through with fewer replicas", async () => {
    const { world, prepare, operate, longhorn } = await clusterWithLonghorn();
    longhorn.replicaNodes = ["m1", "m2"];

    const [finding] = (await prepare("upgrade all")).findings;
    expect(finding).toMatchObject({ code: "check_false", hint: expect.stringContaining("spec.numberOfReplicas") });
    expect(finding?.evidence[1]).toMatch(/\(claim media\/photos\).* degraded.* \(ReplicaSchedulingFailure\)$/);
    expect([outcomeOf(await operate("upgrade all")), changedIn(world)]).toEqual(["waiting", []]);

    longhorn.numberOfReplicas = 2;
    expect(outcomeOf(await operate("upgrade all"))).toBe("succeeded");
  });

  it("warns without advising a revert if the last node's rebuild doesn't finish in time", async () => {
    const { operate, longhorn } = await clusterWithLonghorn();
    longhorn.rebuildMs = 90 * minute;
    expect((await operate("upgrade m2"))?.progress).toMatchObject({
      state: "succeeded",
      findings: [{ code: "check_still_false", hint: expect.not.stringContaining("revert") }],
    });
  });

  it("doesn't advise a revert for a slow rebuild whose status is also outdated", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    longhorn.rebuildMs = 90 * minute;
    const process = world.process("run");
    process.afterWrite = (what) => what.startsWith("uncordon") && longhorn.setManager("m1", { ready: false });
    expect((await operate("upgrade m2", { process }))?.progress.findings).toMatchObject([
      { code: "check_still_false", hint: expect.not.stringContaining("revert") },
    ]);
  });

  it("suggests a revert if a volume is faulted after the upgrade", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    const process = world.process("run");
    const status = { state: "detached", robustness: "faulted" };
    process.afterWrite = (what) => what.startsWith("uncordon") && Object.assign(longhorn, { status });
    expect((await operate("sync", { process }))?.progress.reason?.hint).toContain("revert it");
  });

  it("pauses without advising a revert if a rebuild before the next node doesn't finish in time", async () => {
    const { operate, longhorn } = await clusterWithLonghorn();
    longhorn.rebuildMs = 90 * minute;
    const reason = (await operate("sync"))?.progress.reason;
    expect(reason).toMatchObject({ code: "waiting", hint: expect.not.stringContaining("revert") });
  });

  it("stops a config change after the first node whose replica it cuts off, and suggests a revert", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn(sysctl);
    const process = world.process("run");
    process.afterWrite = (what) => what.startsWith("apply") && Object.assign(longhorn, { replicaNodes: ["m1", "m3"] });
    const result = await operate("sync", { process });
    expect([result?.progress.reason?.hint, changedIn(world)]).toEqual([expect.stringContaining("revert it"), ["m2"]]);
  });

  it("doesn't delay a config change for a volume that was already degraded", async () => {
    const { operate, longhorn } = await clusterWithLonghorn(sysctl);
    longhorn.replicaNodes = ["m1", "m2"];
    expect(outcomeOf(await operate("apply all"))).toBe("succeeded");
  });

  it.each([
    { state: "attached", robustness: "unknown", healthy: false },
    { state: "attaching", robustness: "unknown", healthy: false },
    { state: "detaching", robustness: "unknown", healthy: false },
    { state: "detached", robustness: "unknown", healthy: true },
    { state: "detached", robustness: "faulted", healthy: false },
  ])("has the health $healthy for a volume that is $state and $robustness", async ({ healthy, ...status }) => {
    const scene = await clusterWithLonghorn();
    scene.longhorn.status = status;
    expect(await inspect(scene)).toMatchObject({ healthy });
  });

  it.each([
    { node: "m1", state: "attached", codes: ["check_error"] },
    { node: "m1", state: "detached", codes: [] },
    { node: "m2", state: "attached", codes: [] },
  ])("reports $codes if the manager on $node is down, and m1 owns a volume that is $state", async (options) => {
    const { prepare, longhorn } = await clusterWithLonghorn();
    longhorn.status = { state: options.state };
    longhorn.setManager(options.node, { ready: false });

    const { findings } = await prepare("upgrade m3");
    expect(findings.map(({ code }) => code).filter((code) => code.startsWith("check_"))).toEqual(options.codes);
  });

  it("doesn't trust a healthy status right after its manager has restarted", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    longhorn.status = { robustness: "healthy" };
    longhorn.setManager("m1", { ready: false });
    world.time.after(2 * minute, () => longhorn.setManager("m1", { ready: true, readyChangedAt: world.time.now() }));
    world.time.after(2 * minute + 50_000, () => Object.assign(longhorn, { status: { robustness: "degraded" } }));
    expect([outcomeOf(await operate("upgrade m3")), changedIn(world)]).toEqual(["waiting", []]);

    longhorn.status = {};
    expect(outcomeOf(await operate("upgrade m3"))).toBe("succeeded");
  });

  it.each([
    { name: "waits for a manager that has just started", ready: true, waits: true },
    { name: "doesn't wait for a manager that was already down", ready: false, waits: false },
  ])("$name before a config change", async ({ ready, waits }) => {
    const { world, operate, longhorn } = await clusterWithLonghorn(sysctl);
    const startMs = world.time.now();
    longhorn.setManager("m1", { ready, readyChangedAt: startMs });
    const process = world.process("run");
    const delays: number[] = [];
    process.afterWrite = (what) => what.startsWith("apply") && delays.push(world.time.now() - startMs);

    expect(outcomeOf(await operate("apply all", { process }))).toBe("succeeded");
    expect(Math.min(...delays) >= minute).toBe(waits);
  });

  it("stops a config change that degrades a volume, although its status was already outdated", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn(sysctl);
    longhorn.setManager("m1", { ready: false });
    const process = world.process("run");
    process.afterWrite = (what) => what.startsWith("apply") && Object.assign(longhorn, { replicaNodes: ["m1", "m3"] });
    expect([outcomeOf(await operate("apply all", { process })), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it("doesn't take another ready pod of Longhorn for the owner's manager", async () => {
    const { prepare, longhorn } = await clusterWithLonghorn();
    longhorn.setManager("m1", { labels: { app: "longhorn-csi-plugin" } });
    expect((await prepare("upgrade m3")).findings).toMatchObject([{ code: "check_error" }]);
  });

  it.each(["Volume", "Node", "Replica"])("reboots no second node while a %s can't be listed", async (kind) => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    longhorn.status = detached;
    const { resources } = world;
    world.resources = (query) => {
      if (changedIn(world).length === 0 || query.kind !== kind) return resources(query);
      throw new UserError("Kubernetes returned an error", { code: "kubernetes_failed" });
    };
    expect([outcomeOf(await operate("upgrade all")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });
});

describe("a Longhorn check without a timeout", () => {
  it("waits as long as the proposed check", async () => {
    const settings = `    checks: ${JSON.stringify([{ ...checks[0], timeout: undefined }])}\n`;
    const { world, operate } = await operateScene({ ...upgrade, nodes: nodesNamed("m1", "m2", "m3"), settings });
    new Longhorn(world).rebuildMs = 50 * minute;
    expect(outcomeOf(await operate("upgrade all"))).toBe("succeeded");
  });
});

describe("the notice of an operation that pauses for Longhorn", () => {
  it.each([
    { robustness: "degraded", text: "so this isn't urgent" },
    { robustness: "faulted", text: "Longhorn has 1 faulted volume. This is urgent." },
    { robustness: "unreadable", text: "couldn't confirm that it is available. This is urgent." },
  ])("says `$text` if a volume is $robustness", async ({ robustness, text }) => {
    const scene = await clusterWithLonghorn();
    const process = scene.world.process("run");
    process.afterWrite = (what) =>
      what.startsWith("uncordon") && Object.assign(scene.longhorn, { status: { robustness } });
    const result = await scene.operate("upgrade all", { process });

    if (robustness === "unreadable") {
      scene.world.resources = () => {
        throw new UserError("Kubernetes returned an error", { code: "kubernetes_failed" });
      };
    }
    expect((await noticeOf(scene, result))?.text).toContain(text);
  });
});

describe("Longhorn's check with an outdated status", () => {
  async function findFailure(bend: (longhorn: Longhorn) => void, unreadableKind?: string) {
    const { world, longhorn, request } = await clusterWithLonghorn();
    longhorn.setManager("m1", { ready: false });
    bend(longhorn);
    const probe = {
      podsIn: async () => world.nodes.flatMap(({ pods }) => pods),
      resources: async (query: Parameters<typeof world.resources>[0]) => {
        if (query.kind === unreadableKind) throw new UserError("No answer", { code: "kubernetes_failed" });
        return world.resources(query);
      },
    };
    const { signal } = new AbortController();
    const [failure] = await findFailures(request("sync").cluster.checks, probe, { signal, now: world.time.now() });
    assert(failure);
    return failure;
  }

  it.each([
    { robustness: "healthy", expected: { isOnlyStale: true, recoversSlowly: false } },
    { robustness: "degraded", expected: { isOnlyStale: false, recoversSlowly: true } },
    { robustness: "faulted", expected: { isOnlyStale: false, recoversSlowly: false } },
  ])("still shows that a volume is $robustness", async ({ robustness, expected }) => {
    const failure = await findFailure((longhorn) => Object.assign(longhorn, { status: { robustness } }));
    expect({ isOnlyStale: isOnlyStale(failure), recoversSlowly: failure.recoversSlowly }).toEqual(expected);
  });

  it("doesn't take a broken disk for a slow rebuild", async () => {
    const failure = await findFailure((longhorn) => {
      longhorn.status = { robustness: "degraded" };
      longhorn.unready.disks.set("m2", "DiskFilesystemChanged");
    });
    expect(failure.recoversSlowly).toBe(false);
  });

  it("takes a detached volume's last replica for a slow rebuild, and holds a node of unknown name", async () => {
    const failure = await findFailure((longhorn) =>
      Object.assign(longhorn, { status: detached, replicaNodes: ["m3"] }),
    );
    const [lastReplica] = failure.causes?.filter(({ node }) => node === "m3") ?? [];
    assert(lastReplica);
    expect([failure.recoversSlowly, blocksNode(lastReplica, undefined)]).toEqual([true, true]);
  });

  it.each([
    { name: "a read fails", status: {}, unreadableKind: "Node" },
    { name: "a volume can't be evaluated", status: { robustness: undefined } },
  ])("holds a config change if $name, although the outdated status is known", async ({ status, unreadableKind }) => {
    const known = await findFailure(() => undefined);
    const baseline = { kind: "recorded", failures: hashFailures([{ ...known, seconds: 0 }]) } as const;
    const unreadable = await findFailure((longhorn) => Object.assign(longhorn, { status }), unreadableKind);
    expect([isWorse(known, baseline), isWorse(unreadable, baseline)]).toEqual([false, true]);
  });
});

describe("a notice before any change", () => {
  it("doesn't call a cluster with a faulted volume available", async () => {
    const { prepare, request, longhorn } = await clusterWithLonghorn();
    longhorn.status = { ...detached, robustness: "faulted" };
    expect(beforeChanges(await prepare("sync"), request("sync").cluster).service.kind).toBe("lacks-storage");
  });
});

describe("a Longhorn disk that isn't ready", () => {
  it("stops an upgrade after its node, although the replicas were rebuilt elsewhere", async () => {
    const { world, operate, longhorn, continue: resume } = await clusterWithLonghorn();
    Object.assign(longhorn, { numberOfReplicas: 2, replicaNodes: ["m1", "m3"] });
    const process = world.process("run");
    process.afterWrite = (what) =>
      what.startsWith("uncordon") && longhorn.unready.disks.set("m2", "DiskFilesystemChanged");

    const paused = await operate("sync", { process });
    expect([outcomeOf(paused), changedIn(world)]).toEqual(["waiting", ["m2"]]);
    expect(paused?.progress.reason).toMatchObject({
      message: expect.stringContaining("the disk /var/mnt/longhorn on m2 isn't ready (DiskFilesystemChanged)"),
      hint: expect.stringMatching(/describe nodes\.longhorn\.io m2.*revert it/),
    });

    longhorn.unready.disks.clear();
    expect(outcomeOf(await resume())).toBe("succeeded");
  });

  it("stops a config change after the node whose disk it breaks, but not for an old failure", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn(sysctl);
    longhorn.unready.disks.set("m1", "NoDiskInfo");
    const process = world.process("run");
    process.afterWrite = (what) => what.startsWith("apply") && longhorn.unready.disks.set("m2", "NoDiskInfo");

    expect([outcomeOf(await operate("apply all", { process })), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });

  it.each([
    { name: "its manager is down", node: "ManagerPodDown", healthy: false },
    { name: "its node is off", node: "KubernetesNodeNotReady", healthy: true },
    { name: "its node was deleted", node: "KubernetesNodeGone", healthy: true },
    { name: "its scheduling is disabled", allowScheduling: { disks: false }, healthy: true },
    { name: "its node's scheduling is disabled", allowScheduling: { nodes: false }, healthy: true },
  ])("has the health $healthy if $name", async ({ node = "", allowScheduling, healthy }) => {
    const scene = await clusterWithLonghorn();
    scene.longhorn.unready.disks.set("m2", "NodeNotReady");
    scene.longhorn.unready.nodes.set("m2", node);
    Object.assign(scene.longhorn.allowScheduling, allowScheduling);
    expect(await inspect(scene)).toMatchObject({ healthy });
  });

  it("names a manager that is down as the cause, and doesn't advise a revert", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    const process = world.process("run");
    process.afterWrite = (what) => {
      if (!what.startsWith("uncordon")) return;
      longhorn.unready.disks.set("m3", "NodeNotReady");
      longhorn.unready.nodes.set("m3", "ManagerPodDown");
    };
    expect((await operate("sync", { process }))?.progress.reason).toMatchObject({
      message: expect.stringContaining("on m3 isn't ready (ManagerPodDown)"),
      hint: expect.not.stringContaining("revert"),
    });
  });

  it("doesn't quote a reason that has free text", async () => {
    const { prepare, longhorn } = await clusterWithLonghorn();
    longhorn.unready.disks.set("m2", "cannot open /secret");
    expect((await prepare("upgrade all")).findings[0]?.evidence[1]).toMatch(/on m2 isn't ready \(NotReady\)$/);
  });
});

describe("a Longhorn volume that is detached before its rebuild", () => {
  it("keeps the node with its last healthy replica up, and doesn't blame the change", async () => {
    const { world, operate, longhorn, continue: resume } = await clusterWithLonghorn();
    Object.assign(longhorn, { numberOfReplicas: 2, replicaNodes: ["m2", "m3"] });
    longhorn.brokenDisks.add("m2");
    const process = world.process("run");
    process.afterWrite = (what) => what.startsWith("uncordon") && Object.assign(longhorn, { status: detached });

    const result = await operate("sync", { process });
    expect([outcomeOf(result), changedIn(world)]).toEqual(["waiting", ["m2"]]);
    expect(result?.progress.reason?.message).toContain("is detached, and has its last healthy replica on m3");
    expect(result?.progress.reason?.hint).toContain("offline-replica-rebuilding");
    expect(result?.progress.reason?.hint).not.toContain("revert");

    longhorn.brokenDisks.clear();
    expect(outcomeOf(await resume())).toBe("succeeded");
  });

  it.each([
    { command: "reboot m1 m2", outcome: "succeeded", codes: [] },
    { command: "reboot m1 m3", outcome: "waiting", codes: ["check_false"] },
  ])("only holds the node that has its last healthy replica: $command", async ({ command, outcome, codes }) => {
    const { world, prepare, operate, longhorn } = await clusterWithLonghorn();
    Object.assign(longhorn, { status: detached, replicaNodes: ["m3"] });

    expect((await prepare(command)).findings.map(({ code }) => code)).toEqual(codes);
    expect(outcomeOf(await operate(command))).toBe(outcome);
    expect(world.log).not.toContain("reboot m3");
  });

  it("doesn't stop the upgrade while it has two healthy replicas", async () => {
    const { world, longhorn, operate } = await clusterWithLonghorn();
    Object.assign(longhorn, { status: detached, replicaNodes: ["m1", "m3"], rebuildMs: 0 });
    expect([outcomeOf(await operate("upgrade all")), changedIn(world)]).toMatchObject(["succeeded", { length: 3 }]);
  });

  it("doesn't count another volume's replica as its own", async () => {
    const scene = await clusterWithLonghorn();
    const { world, longhorn } = scene;
    Object.assign(longhorn, { status: detached, replicaNodes: ["m3"] });
    const { resources } = world;
    const other = { spec: { volumeName: "other", nodeID: "m2", diskID: "disk-m2", healthyAt: longhorn.healthyAt } };
    world.resources = (query) => (query.kind === "Replica" ? [other, ...resources(query)] : resources(query));

    expect(await inspect(scene)).toMatchObject({ healthy: false });
  });

  it("doesn't hide a faulted volume", async () => {
    const { world, prepare, longhorn } = await clusterWithLonghorn();
    Object.assign(longhorn, { status: detached, replicaNodes: ["m3"] });
    const { resources } = world;
    const faulted = { metadata: { name: "other" }, status: { ...detached, robustness: "faulted" } };
    world.resources = (query) => (query.kind === "Volume" ? [...resources(query), faulted] : resources(query));

    expect((await prepare("upgrade all")).findings).toMatchObject([
      {
        evidence: [expect.anything(), expect.stringMatching(/^other: /), expect.stringContaining("is detached")],
        hint: expect.stringContaining("Salvage"),
      },
    ]);
  });

  it("doesn't stop a config change", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn(sysctl);
    Object.assign(longhorn, { numberOfReplicas: 2, replicaNodes: ["m3"] });
    const process = world.process("run");
    process.afterWrite = (what) => what.startsWith("apply") && Object.assign(longhorn, { status: detached });
    expect(outcomeOf(await operate("sync", { process }))).toBe("succeeded");
  });

  it.each([
    { name: "a broken disk", node: "m2", reason: "NoDiskInfo", healthy: false },
    { name: "a removed node", node: "m4", reason: "", healthy: false },
    { name: "a node that is off", node: "m2", reason: "NodeNotReady", healthy: true },
  ])("has the health $healthy if its second replica is on $name", async ({ node, reason, healthy }) => {
    const scene = await clusterWithLonghorn();
    Object.assign(scene.longhorn, { status: detached, numberOfReplicas: 2, replicaNodes: [node, "m3"] });
    scene.longhorn.unready.disks.set(node, reason);
    scene.longhorn.allowScheduling.disks = false;
    expect(await inspect(scene)).toMatchObject({ healthy });
  });

  it.each([
    { name: "is meant to have one replica", changes: { numberOfReplicas: 1 } },
    { name: "has never had data", changes: { healthyAt: "" } },
  ])("is healthy if it $name", async ({ changes }) => {
    const scene = await clusterWithLonghorn();
    Object.assign(scene.longhorn, { status: detached, replicaNodes: ["m1"], ...changes });
    expect(await inspect(scene)).toMatchObject({ healthy: true });
  });
});

describe("a plan with a Longhorn volume that has one replica", () => {
  async function findingsOf(command: string, changes: Partial<Longhorn>) {
    const { prepare, longhorn } = await clusterWithLonghorn();
    Object.assign(longhorn, { numberOfReplicas: 1, replicaNodes: ["m1"], ...changes });
    return (await prepare(command)).findings.filter(({ code }) => code.startsWith("storage_"));
  }

  it("names the volume, its node and the setting", async () => {
    expect(await findingsOf("upgrade all", {})).toMatchObject([
      {
        code: "storage_blocks_drain",
        severity: "warning",
        evidence: [`${volumeName} (claim media/photos) has its only replica on m1`],
        hint: expect.stringContaining("`node-drain-policy` to `allow-if-replica-is-stopped`"),
      },
    ]);
  });

  it("doesn't take another volume's replica for the volume's own", async () => {
    const { world, prepare, longhorn } = await clusterWithLonghorn();
    Object.assign(longhorn, { numberOfReplicas: 1, replicaNodes: ["m1"] });
    const { resources } = world;
    const other = { spec: { volumeName: "other", nodeID: "m2", healthyAt: longhorn.healthyAt } };
    world.resources = (query) => (query.kind === "Replica" ? [other, ...resources(query)] : resources(query));

    expect((await prepare("upgrade m1")).findings).toMatchObject([{ code: "storage_blocks_drain" }]);
  });

  const ifStopped = "allow-if-replica-is-stopped";
  it.each([
    { name: "it is detached", changes: { status: detached }, count: 1 },
    { name: "the policy isn't stored", changes: { drainPolicy: undefined }, count: 1 },
    { name: "its replica is unknown", changes: { replicaNodes: [] }, count: 1 },
    { name: "its app would keep it running", changes: { drainPolicy: ifStopped, replicaNodes: ["m2"] }, count: 1 },
    { name: "its replica is unknown and may stop", changes: { drainPolicy: ifStopped, replicaNodes: [] }, count: 0 },
    { name: "the drain stops its replica", changes: { drainPolicy: ifStopped }, count: 0 },
    { name: "its replica is stopped", changes: { drainPolicy: ifStopped, status: detached }, count: 0 },
    { name: "Longhorn moves it", changes: { drainPolicy: "block-for-eviction-if-contains-last-replica" }, count: 0 },
    {
      name: "it can't be moved",
      changes: { drainPolicy: "block-for-eviction-if-contains-last-replica", spec: { dataLocality: "strict-local" } },
      count: 1,
    },
    { name: "it is erasure-coded", changes: { replicaNodes: [], spec: { dataLayout: { type: "sharded" } } }, count: 0 },
    { name: "every drain is allowed", changes: { drainPolicy: "always-allow" }, count: 0 },
    { name: "it has never had data", changes: { healthyAt: "" }, count: 0 },
    { name: "it has a second replica", changes: { numberOfReplicas: 2, replicaNodes: ["m1", "m2"] }, count: 0 },
    { name: "another node is drained", command: "upgrade m2", count: 0 },
    { name: "the drain is skipped", command: "upgrade all --no-drain", count: 0 },
  ])("has $count warnings if $name", async ({ command = "upgrade all", changes = {}, count }) => {
    expect(await findingsOf(command, changes)).toHaveLength(count);
  });
});

describe("the node with a detached volume's last healthy replica", () => {
  it("isn't drained if Kubernetes knows it by another name than the settings", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    world.at("m3").hostname = "talos-abc-123";
    const { resources } = world;
    world.resources = (query) => JSON.parse(JSON.stringify(resources(query)).replaceAll("m3", "talos-abc-123"));
    Object.assign(longhorn, { status: detached, replicaNodes: ["m3"] });

    const paused = await operate("reboot m3");
    expect([writesIn(world, /^(cordon|reboot) /), outcomeOf(paused)]).toEqual([[], "waiting"]);
  });

  it("doesn't reboot with --without-lock while the Kubernetes API is available", async () => {
    const { world, operate, longhorn } = await clusterWithLonghorn();
    Object.assign(longhorn, { status: detached, replicaNodes: ["m3"] });

    const paused = await operate("reboot m2 m3 --without-lock");
    expect([world.reboots, outcomeOf(paused)]).toEqual([["m2"], "waiting"]);
  });
});
