import assert from "node:assert/strict";
import { describe, expect, it } from "vitest";
import { continueOperation } from "../../src/operations/continue-operation.ts";
import type { ContinueRequest } from "../../src/operations/plan-remaining-work.ts";
import type { ClusterLock } from "../../src/operations/ports/cluster-lock.ts";
import { prepareResume } from "../../src/operations/prepare-resume.ts";
import type { OperationRecord } from "../../src/operations/state/operation-record.ts";
import { UserError } from "../../src/shared/errors.ts";
import { nextImage, operateScene, portsOf } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";
import type { World } from "../support/world/world.ts";

const upgrade = `upgrade all --image ${nextImage}`;

describe("continueOperation() after an interruption", () => {
  it("uncordons a node that was switched on again, and doesn't shut it down twice", async () => {
    const scene = await operateScene({ nodes: [{ name: "m1", role: "controlplane" }] });
    const { world } = scene;
    const first = await scene.operate("shutdown m1 --confirm m1 --accept-downtime");
    // The Kubernetes API went down with the node, so the result can't be stored.
    expect(first?.progress.state).toBe("failed");
    world.reboot(world.at("m1"));
    await world.time.elapse(120_000);
    world.lease = undefined;
    const result = await scene.continue();
    expect(result?.progress).toMatchObject({ state: "succeeded" });
    expect(world.log.filter((what) => what === "shutdown m1")).toHaveLength(1);
    expect(world.at("m1").cordon).toBeUndefined();
  });

  it("reports a rollback that happened during the interruption", async () => {
    const scene = await operateScene({ faults: { w1: "rolls-back" } });
    const signal = new AbortController();
    const process = scene.world.process("first");
    process.afterWrite = (what) => {
      process.dead = what === "reboot w1";
    };
    await scene.operate(upgrade, { process });
    const result = await scene.continue({ signal: signal.signal });
    expect(result?.progress).toMatchObject({ state: "failed", reason: { code: "node_rolled_back" } });
    expect(scene.world.at("w1").cordon).toBeUndefined();
  });
});

describe("continueOperation()", () => {
  const code = (error: unknown) => (error instanceof UserError ? error.code : error);

  it("has nothing to do if no operation is unfinished", async () => {
    const scene = await operateScene();
    await expect(scene.continue().catch(code)).resolves.toBe("nothing_to_continue");
    await scene.operate(upgrade);
    await expect(scene.continue().catch(code)).resolves.toBe("nothing_to_continue");
  });

  it("doesn't resume a running operation", async () => {
    const scene = await operateScene();
    await scene.operate(upgrade, { process: scene.world.process("first", { at: 10 }) });
    const { lease } = scene.world;
    if (lease !== undefined) lease.process.dead = false;
    await expect(scene.continue().catch(code)).resolves.toBe("lock_held");
  });

  it("refuses if the repository has changed", async () => {
    const scene = await operateScene();
    await scene.operate(upgrade, { process: scene.world.process("first", { at: 10 }) });
    const before = scene.world.record;
    const result = await scene.continue({ revision: "1".repeat(40) });
    expect(result?.progress).toMatchObject({ state: "refused", reason: { code: "plan_changed" } });
    expect(scene.world.record).toEqual(before);
  });
});

/** A cluster whose `reboot all` was killed after its first node. */
async function interrupted() {
  const scene = await operateScene();
  const { world } = scene;
  const first = world.process("first");
  first.afterWrite = (what) => {
    if (what === "save" && world.record?.nodes.some(({ phase }) => phase.kind === "done")) first.dead = true;
  };
  await scene.operate("reboot all", { process: first });
  const { record } = world;
  assert(record);
  world.log.length = 0;

  const { cluster, files } = scene.request("reboot all");
  const request = { cluster, openFiles: async () => files, requester: "octocat" };
  const ports = portsOf(world, world.process("second"), {});
  const { signal } = new AbortController();
  return {
    world,
    record,
    request,
    prepare: (changes: Partial<OperationRecord> = {}, asked: Partial<ContinueRequest> = {}) =>
      world.time.pass(prepareResume({ ...record, ...changes }, { ...request, ...asked }, ports, { signal })),
    resume: (asked: Partial<ContinueRequest> = {}, lock: Partial<ClusterLock> = {}) => {
      const write = { ...ports.write, lock: { ...ports.write.lock, ...lock } };
      return world.time.pass(
        continueOperation({ ...request, ...asked }, { ...ports, write }, { signal, stop: signal }),
      );
    },
  };
}

describe("continueOperation() writes nothing", () => {
  const holder = { identity: "ann", name: "ann" };

  it.each<[string, Partial<OperationRecord>, Partial<ContinueRequest>]>([
    ["another cluster's operation", { cluster: "staging" }, {}],
    ["an operation that has succeeded", { status: { kind: "succeeded" } }, {}],
    ["an operation that was refused", { status: { kind: "refused" } }, {}],
    ["another operation than the one that was handed over", {}, { id: "other" }],
  ])("for %s", async (_, changes, asked) => {
    const { world, record, resume } = await interrupted();
    world.record = { ...record, ...changes };

    await expect(resume(asked)).rejects.toMatchObject({ code: "nothing_to_continue" });
    expect(world.log).toEqual([]);
  });

  it.each(["failed", "cancelled"] as const)("under an inherited approval, if it has %s since", async (state) => {
    const { world, record, resume } = await interrupted();
    world.record = { ...record, status: { kind: state } };

    await expect(resume({ id: record.id })).rejects.toMatchObject({ code: "plan_changed" });
    expect(world.log).toEqual([]);
  });

  it("while another process holds the lock", async () => {
    const { world, resume } = await interrupted();
    assert(world.lease);
    world.lease.process.dead = false;

    await expect(resume()).rejects.toMatchObject({ code: "lock_held" });
    expect(world.log).toEqual([]);
  });

  it("while a person holds the lock", async () => {
    const { world, resume } = await interrupted();

    const resuming = resume({}, { read: async () => ({ kind: "person", holder, since: "" }) });

    await expect(resuming).rejects.toMatchObject({ code: "lock_held" });
    expect(world.log).toEqual([]);
  });

  it.each<[string, Partial<OperationRecord> | undefined]>([
    ["finished", undefined],
    ["replaced", { id: "other" }],
    ["aborted", { status: { kind: "cancelled" } }],
  ])("if the operation was %s just before it got the lock", async (_, changes) => {
    const { world, record, resume } = await interrupted();
    world.record = changes && { ...record, ...changes };

    const resuming = resume({}, { read: async () => ({ kind: "free", record }) });

    await expect(resuming).rejects.toMatchObject({ code: "nothing_to_continue" });
    expect(world.log).toEqual(["acquire", "release"]);
  });
});

describe("the plan of `continue` after a kill during a reboot", () => {
  async function findingsAfterKill(change: (world: World) => unknown = () => undefined) {
    const scene = await operateScene({
      ...syncing({}, { talos: "v1.13.9" }),
      faults: { m2: "kubelet-down" },
    });
    const { world } = scene;
    const process = world.process("first");
    process.afterWrite = (what) => {
      process.dead = what === "reboot m2";
    };
    await scene.operate("sync", { process });
    await change(world);
    assert(world.record);

    const { cluster, files } = scene.request("sync");
    const request = { cluster, openFiles: async () => files, requester: "octocat" };
    const ports = portsOf(world, world.process("second"), {});
    return (await world.time.pass(prepareResume(world.record, request, ports, new AbortController())))?.findings;
  }

  it("says once that it waits for the node", async () => {
    expect(await findingsAfterKill()).toMatchObject([
      { severity: "info", message: expect.stringContaining("waits for m2") },
    ]);
  });

  it.each<[string, (world: World) => unknown]>([
    ["another node is unhealthy too", (world) => Object.assign(world.at("w1"), { kubeletReady: false })],
    ["the node is overdue", (world) => world.time.elapse(3_600_000)],
  ])("keeps the warnings if %s", async (_, change) => {
    expect(await findingsAfterKill(change)).toContainEqual(expect.objectContaining({ code: "node_damaged" }));
  });
});

describe("prepareResume()", () => {
  it("plans only the nodes that are left", async () => {
    const plan = await (await interrupted()).prepare();
    expect(plan?.nodes.map(({ unchanged }) => unchanged)).toEqual([true, false, false, false]);
  });

  it("doesn't call a node unverified that only waits for a check", async () => {
    const settings = "    checks: [{ apiVersion: v1, kind: Pool, expr: status.ok }]\n";
    const { world, operate, request } = await operateScene({ ...syncing({}, { talos: "v1.13.9" }), settings });
    world.resources = ({ kind }) => (kind === "Pool" ? [{ status: { ok: !world.log.includes("reboot w1") } }] : []);
    await operate("sync");
    assert(world.record);

    const { cluster, files } = request("sync");
    const asked = { cluster, openFiles: async () => files, requester: "octocat" };
    const ports = portsOf(world, world.process("second"), {});
    const plan = await world.time.pass(prepareResume(world.record, asked, ports, new AbortController()));

    expect(plan?.nodes.find(({ node }) => node.name === "w1")?.summary).toContain("waits for the health checks");
  });

  it.each<[string, Partial<OperationRecord>, string]>([
    ["another cluster's journal", { cluster: "staging" }, "nothing_to_continue"],
    ["a journal that a snapshot brought back", { raftIndexAtStart: Number.MAX_SAFE_INTEGER }, "nothing_to_continue"],
    ["a command that it doesn't know", { command: "status" }, "nothing_to_continue"],
  ])("refuses %s", async (_, changes, code) => {
    await expect((await interrupted()).prepare(changes)).rejects.toMatchObject({ code });
  });

  it("refuses another commit than the approved one", async () => {
    const { request, prepare } = await interrupted();
    const files = { ...(await request.openFiles()), revision: "1".repeat(40) };

    await expect(prepare({}, { openFiles: async () => files })).rejects.toMatchObject({ code: "plan_changed" });
  });
});
