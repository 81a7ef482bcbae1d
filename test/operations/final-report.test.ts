import { describe, expect, it } from "vitest";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { inComment, inTerminal } from "../../src/report/complete-hint.ts";
import { describeEnding } from "../../src/report/notice/describe-ending.ts";
import { readAftermath } from "../../src/report/notice/read-aftermath.ts";
import { renderProgress } from "../../src/report/operation/render-progress.ts";
import { checkReports } from "../fuzz/report-laws.ts";
import { operateScene, portsOf } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../support/world/sync-configs.ts";

const { signal } = new AbortController();
const poolCheck = "    checks: [{ apiVersion: v1, kind: Pool, expr: status.ok }]\n";
/** Lists one Pool for each result. */
const pools = (results: () => readonly boolean[]) => (query: { readonly kind: string }) =>
  query.kind === "Pool" ? results().map((ok) => ({ status: { ok } })) : [];
const codesOf = (report: { readonly findings: readonly { readonly code: string }[] } | undefined) =>
  report?.findings.map(({ code }) => code);

describe("the final report", () => {
  it("omits a check that has recovered", async () => {
    const { world, prepare, operate } = await operateScene({ settings: poolCheck });
    const recoversAt = world.time.now() + 60_000;
    world.resources = pools(() => [world.time.now() > recoversAt]);

    expect(codesOf(await prepare("reboot w1"))).toEqual(["check_false"]);
    expect((await operate("reboot w1"))?.progress).toMatchObject({ state: "succeeded", findings: [] });
  });

  it.each([
    { recoversMs: 20_000, codes: [] },
    { recoversMs: 86_400_000, codes: ["check_false"] },
  ])("shows $codes for an accepted check that fails for $recoversMs ms", async ({ recoversMs, codes }) => {
    const { world, operate } = await operateScene({ settings: poolCheck });
    const recoversAt = world.time.now() + recoversMs;
    world.resources = pools(() => [world.time.now() > recoversAt]);

    expect(codesOf((await operate("reboot w1 --allow failing-checks"))?.progress)).toEqual(codes);
  });

  it("updates an accepted check that has become worse", async () => {
    const { world, operate } = await operateScene({ settings: poolCheck });
    world.resources = pools(() => [false, !world.log.includes("reboot w1")]);

    const { findings } = (await operate("reboot w1 --allow failing-checks"))?.progress ?? {};
    expect(findings).toMatchObject([{ message: expect.stringContaining("2 of 2") }]);
  });

  it("keeps a check that broke before an abort", async () => {
    const { world, operate } = await operateScene({ settings: poolCheck });
    const { lock } = portsOf(world, world.process("other"), {}).write;
    world.resources = pools(() => [!world.log.includes("reboot w1")]);
    world.time.after(400_000, () => void lock.requestAbort("alice", { signal }));

    const { reason } = (await operate("reboot all"))?.progress ?? {};
    expect(reason).toMatchObject({ by: "alice", message: expect.stringContaining("Pool") });
  });

  it.each([
    { killed: "upgrade all", command: "sync" },
    { killed: "upgrade w1", command: "upgrade w1" },
    { killed: "reboot all", command: "sync w1" },
  ])("shows no warning after $command has taken over from $killed", async ({ killed, command }) => {
    const { world, operate } = await operateScene(syncing({}, { talos: "v1.13.9" }));
    const process = world.process("killed");
    process.afterWrite = (what) => Object.assign(process, { dead: what === "cordon w1" });
    await operate(killed, { process });

    expect((await operate(command))?.progress).toMatchObject({
      state: "succeeded",
      findings: [],
    });
  });

  it("omits a staged config that the reboot has activated", async () => {
    const { prepare, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
    await operate("apply w1 --mode staged");

    expect(codesOf(await prepare("reboot w1"))).toEqual(["staged_config"]);
    expect(codesOf((await operate("reboot w1"))?.progress)).toEqual([]);
  });

  it("requires action if a stop leaves an inherited change unverified", async () => {
    const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
    const process = world.process("killed");
    process.afterWrite = (what) => {
      process.dead ||= what.startsWith("apply");
    };
    await operate("sync", { process });
    await world.time.elapse(120_000);

    const { progress } = (await operate("reboot m2", { stop: AbortSignal.abort() })) ?? expect.unreachable();
    expect(describeEnding(progress, { reader: inTerminal })?.title).toContain("on w1");
  });

  it.each([
    { later: undefined, codes: [] },
    { later: "other", codes: ["cordoned_by_other"] },
  ] as const)("shows $codes if a manual cordon ends as $later", async ({ later, codes }) => {
    const { world, operate } = await operateScene();
    world.at("w1").cordon = "other";
    world.time.after(20_000, () => Object.assign(world.at("w1"), { cordon: later }));

    expect(codesOf((await operate("reboot w1"))?.progress)).toEqual(codes);
  });

  it("treats an abort during an image pull as a normal ending", async () => {
    const { world, operate, request } = await operateScene(syncing({}, { talos: "v1.13.9" }));
    const { lock } = portsOf(world, world.process("other"), {}).write;
    world.pullMs = 200_000;
    const onOperation = ({ nodes }: OperationProgress) => {
      if (nodes[0]?.steps.at(-1)?.name === "pull") void lock.requestAbort("alice", { signal });
    };
    const { progress } = (await operate("upgrade all", { onOperation })) ?? expect.unreachable();

    checkReports(progress, world, request("sync").cluster);
    expect([progress.state, describeEnding(progress, { reader: inComment })]).toEqual(["cancelled", undefined]);
    expect(renderProgress(progress, { now: 0, docsUrl: "https://example.com" })).not.toContain("troubleshooting");
  });

  it("says so if a node has become reachable before the notification", async () => {
    const { world, operate, request } = await operateScene({ faults: { w1: "never-returns" } });
    const result = (await operate("reboot w1")) ?? expect.unreachable();
    world.reboot(Object.assign(world.at("w1"), { fault: undefined }));
    await world.time.elapse(600_000);

    const ports = portsOf(world, world.process("other"), {});
    const context = { ...ports, cluster: request("sync").cluster, reader: inComment, signal };
    const aftermath = await world.time.pass(readAftermath(result, context));
    expect(describeEnding(result.progress, context, aftermath)?.text).toContain("Now reachable again: w1.");
  });
});

it("shows a node as done only after its last round", async () => {
  const { operate } = await operateScene(syncing({}, { talos: "v1.13.9", kubernetes: "v1.34.2" }));
  const states: string[] = [];
  await operate("sync", {
    onOperation: ({ nodes: [worker] }) => {
      if (worker && worker.state !== states.at(-1)) states.push(worker.state);
    },
  });

  expect(states).toEqual(["waiting", "running", "partly-done", "running", "done"]);
});
