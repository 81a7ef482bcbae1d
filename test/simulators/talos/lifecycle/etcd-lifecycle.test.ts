/** The expected codes, texts and times are those of a real Talos 1.13.9. */
import { Readable } from "node:stream";
import { Code } from "@connectrpc/connect";
import { describe, expect, test } from "vitest";
import type { InvariantRule } from "../../../../simulators/invariants/cluster-invariants.ts";
import { createSnapshot } from "../../../../simulators/talos/state/etcd-snapshot.ts";
import { powerOff, powerOn, wipeEtcd } from "../../../support/etcd-scenarios.ts";
import { ManualClock } from "../../../support/manual-clock.ts";
import { startFreeCluster } from "../../../support/start-cluster.ts";
import { openTalosApi } from "../../../support/talos-api.ts";

const names = ["m1", "m2", "m3"];
const outage = ["control-planes-down", "quorum-lost"] as const;
const snapshot = Buffer.concat([...createSnapshot({ bytes: 32_768, chunkBytes: 16_384, revision: 1n })]);
const readAll = (stream: AsyncIterable<unknown>) => Readable.from(stream).toArray();
const anHour = { timeoutMs: 3_600_000 };

async function* upload(bytes: Buffer) {
  yield { bytes };
}

async function start(violations: readonly InvariantRule[] = outage) {
  const clock = new ManualClock();
  const nodes = names.map((name) => ({ name, role: "controlplane" as const }));
  const cluster = await startFreeCluster({ clock, nodes, violations, etcd: { dbSize: 32_768n } });
  const on = (endpoint: string) => openTalosApi(cluster, { endpoint }).machine;
  return {
    cluster,
    clock,
    on,
    service: (name: string) => cluster.node(name).machine.services.find(({ id }) => id === "etcd"),
    members: async (name: string, queryLocal = true) => {
      const { messages } = await on(name).etcdMemberList({ queryLocal });
      return messages[0]?.members.map(({ hostname, isLearner }) => `${hostname}${isLearner ? "(learner)" : ""}`);
    },
    restore: async (bytes: Buffer, recoverSkipHashCheck = false) => {
      await on("m1").etcdRecover(upload(bytes));
      await on("m1").bootstrap({ recoverEtcd: true, recoverSkipHashCheck });
      clock.advance(6000);
    },
  };
}

async function startEmpty(violations?: readonly InvariantRule[]) {
  const simulation = await start(violations);
  await wipeEtcd(simulation, ...names);
  return simulation;
}

describe("Bootstrap", () => {
  test("etcd calls hang before it, until their deadline passes in simulated time", async () => {
    const { on, clock } = await startEmpty();
    const node = on("m1");
    const calls = [
      node.etcdStatus({}, anHour),
      node.etcdMemberList({}, anHour),
      node.etcdAlarmList({}, anHour),
      readAll(node.etcdSnapshot({}, anHour)),
    ];
    const results = await clock.advanceUntil(Promise.allSettled(calls), 60_000);
    expect(results).toMatchObject(calls.map(() => ({ reason: { code: Code.DeadlineExceeded } })));
  });

  test("can be repeated until etcd has started, which is healthy seconds later", async () => {
    const { on, clock, service } = await startEmpty();
    await on("m1").bootstrap({});
    await on("m1").bootstrap({});
    expect(service("m1")?.state).toBe("Preparing");
    clock.advance(4000);
    expect(service("m1")).toMatchObject({ state: "Running", healthy: undefined });
    await expect(on("m1").bootstrap({})).rejects.toMatchObject({ code: Code.AlreadyExists });
    clock.advance(2000);
    expect(service("m1")?.healthy).toBe(true);
  });

  test("stops etcd for good if it is repeated while etcd writes its first files", async () => {
    const { on, clock, service } = await startEmpty();
    await on("m1").bootstrap({});
    clock.advance(250);
    await expect(on("m1").bootstrap({})).rejects.toMatchObject({ code: Code.Unknown });
    clock.advance(60_000);
    expect(service("m1")?.state).toBe("Finished");
  });

  test("on two nodes makes two healthy clusters", async () => {
    const { on, clock, service, members } = await startEmpty([...outage, "etcd-split"]);
    await on("m1").bootstrap({});
    await on("m2").bootstrap({});
    clock.advance(60_000);
    expect([await members("m1"), await members("m2")]).toEqual([["m1", "m3"], ["m2"]]);
    expect(names.map((name) => service(name)?.healthy)).toEqual([true, true, true]);
  });

  test("lets the other nodes join as learners, one at a time", async () => {
    const { on, clock, service, members } = await startEmpty();
    await on("m1").bootstrap({});
    clock.advance(400);
    expect(await members("m1")).toEqual(["m1", "(learner)"]);
    clock.advance(10_000);
    expect(await members("m1")).toEqual(["m1", "m2(learner)"]);
    expect([service("m2"), service("m3")]).toMatchObject([{ healthy: false }, { state: "Preparing" }]);
    expect((await on("m2").etcdStatus({})).messages[0]?.memberStatus?.isLearner).toBe(true);
    await expect(members("m2")).rejects.toThrow("rpc not supported for learner");
    await expect(on("m2").etcdAlarmList({})).rejects.toThrow("rpc not supported for learner");
    clock.advance(10_000);
    expect([await members("m1"), service("m2")?.healthy]).toEqual([["m1", "m2", "m3(learner)"], false]);
    clock.advance(45_000);
    expect([await members("m1"), service("m3")?.healthy]).toEqual([names, true]);
  });
});

describe("the survivor of a lost quorum", () => {
  test("serves its status and a snapshot, but nothing that needs a leader", async () => {
    const simulation = await start();
    const { on, clock, members } = simulation;
    await powerOff(simulation, "m2", "m3");
    const node = on("m1");
    expect((await node.etcdStatus({})).messages[0]?.memberStatus).toMatchObject({
      leader: 0n,
      errors: ["etcdserver: no leader"],
    });
    expect(await readAll(node.etcdSnapshot({}))).not.toEqual([]);
    const calls = [
      members("m1"),
      members("m1", false),
      node.etcdRemoveMemberByID({ memberId: 7n }),
      node.etcdAlarmList({}, anHour),
    ];
    expect(await clock.advanceUntil(Promise.allSettled(calls), 60_000)).toMatchObject([
      { reason: { code: Code.Unknown, rawMessage: "etcdserver: no leader" } },
      { reason: { code: Code.Unknown, rawMessage: "etcdserver: no leader" } },
      { reason: { rawMessage: "failed to remove member: failed to remove member 7: etcdserver: no leader" } },
      { reason: { code: Code.DeadlineExceeded } },
    ]);
  });

  test("looks healthy for 30 seconds", async () => {
    const simulation = await start();
    await powerOff(simulation, "m2", "m3");
    simulation.clock.advance(29_000);
    expect(simulation.service("m1")?.healthy).toBe(true);
    simulation.clock.advance(1000);
    const { stage, ready, unmet } = simulation.cluster.node("m1").machine;
    expect([stage, ready, unmet[0]?.reason]).toEqual(["running", false, "etcd not healthy"]);
  });

  test("serves only its database file after a restart, until another member is back", async () => {
    const simulation = await start();
    const { on, clock, service } = simulation;
    await powerOff(simulation, ...names);
    await powerOn(simulation, "m1");
    const status = on("m1").etcdStatus({});
    const reading = readAll(on("m1").etcdSnapshot({}, anHour));
    await expect(clock.advanceUntil(reading, 60_000)).rejects.toMatchObject({ code: Code.DeadlineExceeded });
    expect(service("m1")).toMatchObject({ state: "Running", healthy: false });
    expect(await readAll(on("m1").copy({ rootPath: "/var/lib/etcd/member/snap/db" }))).not.toEqual([]);
    await powerOn(simulation, "m2");
    expect((await status).messages).toHaveLength(1);
  });
});

describe("a restore", () => {
  const database = snapshot.subarray(0, -32);

  test.each([
    { name: "a snapshot", file: snapshot, skipHashCheck: false },
    { name: "a database file without the hash check", file: database, skipHashCheck: true },
  ])("works with $name", async ({ file, skipHashCheck }) => {
    const { restore, service } = await startEmpty();
    await restore(file, skipHashCheck);
    expect(service("m1")?.healthy).toBe(true);
  });

  test.each([
    { file: Buffer.concat([database, Buffer.alloc(32)]), error: "expected sha256" },
    { file: database, error: "snapshot missing hash" },
  ])("is accepted, fails with $error and blocks the next one", async ({ file, error }) => {
    const { restore, service } = await startEmpty();
    await restore(file);
    expect(service("m1")).toMatchObject({ state: "Failed", message: expect.stringContaining(error) });
    await expect(restore(snapshot)).rejects.toMatchObject({ code: Code.AlreadyExists });
  });

  test("leaves out a node that kept its old data", async () => {
    const simulation = await start();
    const { restore, clock, service, members } = simulation;
    await powerOff(simulation, "m3");
    await wipeEtcd(simulation, "m1", "m2");
    await restore(snapshot);
    await powerOn(simulation, "m3");
    expect(service("m3")).toMatchObject({ state: "Running", healthy: undefined });
    clock.advance(20_000);
    expect([service("m3")?.healthy, await members("m3", false)]).toEqual([false, ["m1", "m2"]]);
  });
});
