/** What people read about a sync that waits for its maintenance window. */

import { expect, it } from "vitest";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import {
  continueOperation,
  type OperatePorts,
  type OperationResult,
  operate,
} from "../../../src/operations/operate.ts";
import type { HistoryEntry } from "../../../src/operations/state/history.ts";
import { announceOperation } from "../../../src/report/announce/announce-operation.ts";
import { renderHistoryTerminal } from "../../../src/report/answers/history-list.ts";
import { inComment } from "../../../src/report/complete-hint.ts";
import { describeEnding } from "../../../src/report/notice/describe-ending.ts";
import { renderProgress } from "../../../src/report/operation/render-progress.ts";
import { renderTerminalResult } from "../../../src/report/operation/render-terminal.ts";
import { durationText } from "../../../src/shared/plain-text.ts";
import { announcerFor, commandApproval } from "../../support/world/announcer-for.ts";
import { operateScene, portsOf } from "../../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../../support/world/sync-configs.ts";
import { context } from "../operation/operation-cases.ts";

const { signal } = new AbortController();
const options = { signal, stop: signal };
const terminal = { color: false, width: 200 };
const untilTuesdayMs = 18 * 3_600_000;

/** A world starts on a Monday at 08:40:26 UTC. Without an approval, the sync comes from a terminal. */
async function start({ closesAt = "05:00", hasApproval = true } = {}) {
  const settings = `    windows: [{ days: [mon, tue], from: "02:00", to: "${closesAt}", timezone: UTC }]\n`;
  const scene = await operateScene({ ...syncing({}, { talos: "v1.13.9" }), settings });
  const { world } = scene;
  const { cluster, files, requester } = scene.request("sync");
  const approval = commandApproval(world, requester);

  const run = async (execute: (ports: OperatePorts) => Promise<OperationResult>) => {
    const ports = {
      ...portsOf(world, world.process("job"), {}),
      approvalFor: hasApproval ? () => approval : undefined,
    };
    const entries: HistoryEntry[] = [];
    const startedAt = world.time.now();
    const result = await world.time.pass(announceOperation(ports, announcerFor(cluster, entries), execute));
    const { progress } = result ?? expect.fail("the process was killed");
    return { ...viewsOf(progress, entries), runMs: (progress.endedAt ?? 0) - startedAt };
  };

  return {
    scene,
    sync: () => run((ports) => operate(scene.request("sync"), ports, undefined, options)),
    resume: () =>
      run((ports) => continueOperation({ cluster, openFiles: async () => files, requester }, ports, options)),
  };
}

function viewsOf(progress: OperationResult["progress"], entries: readonly HistoryEntry[]) {
  return {
    comment: renderProgress(progress, { ...context, now: progress.endedAt ?? 0 }),
    terminal: renderTerminalResult(progress, { lines: [] }, terminal),
    history: renderHistoryTerminal(createRedactor().data({ operations: entries.slice(-1) }), terminal),
    phone: describeEnding(progress, { reader: inComment })?.title,
  };
}

it("a sync that starts by itself in its window is scheduled, and has no duration yet", async () => {
  const { comment, terminal, history, phone } = await (await start()).sync();

  expect(comment).toMatch(/: 🗓️ scheduled\n.*The sync will start automatically in that window/s);
  expect(terminal).toContain("on main: scheduled\n");
  expect(history).toContain(": was scheduled\n");
  expect(phone).toContain("is scheduled");
  expect([comment, terminal, history].join()).not.toMatch(/paused|Took/);
});

it("a sync that no workflow resumes is paused", async () => {
  const { comment, terminal, history, phone } = await (await start({ hasApproval: false })).sync();

  expect([comment, terminal, history, phone]).toEqual(Array(4).fill(expect.stringContaining("paused")));
  expect(terminal).toContain("Run `talos-chatops continue` in that window");
  expect([comment, terminal, history].join()).not.toMatch(/scheduled|sync workflow/);
});

it("the duration is the work of all runs, without the wait for the window", async () => {
  const { scene, sync, resume } = await start({ closesAt: "08:41" });
  const first = await sync();
  await scene.world.time.elapse(untilTuesdayMs);

  const last = await resume();

  const duration = durationText(first.runMs + last.runMs);
  expect(first.comment).toContain("🗓️ scheduled, 1 of 4 nodes");
  expect(last.comment).toContain(`Took ${duration}.`);
  expect(last.terminal).toContain(`done after ${duration}\n`);
  expect(last.history).toContain(`done after ${duration}\n`);
});

it("the work of a killed process counts up to its last write", async () => {
  const { scene } = await start();
  const { world } = scene;
  const startedAt = world.time.now();
  const process = world.process("job");
  process.afterWrite = (what) => {
    process.dead = what === "cordon m2";
  };
  await scene.operate("sync --now", { process });
  const workedMs = world.time.now() - startedAt;
  await world.time.elapse(untilTuesdayMs);

  expect((await scene.continue())?.progress.resumed).toMatchObject({ workedMs });
});

it("the history lists the changed fields of every node if a sync also upgrades Kubernetes", async () => {
  const { world, request } = await operateScene(syncing({}, { machine: needsNoReboot, kubernetes: "v1.34.2" }));
  const spec = request("sync");
  const entries: HistoryEntry[] = [];
  const sync = (ports: OperatePorts) => operate(spec, ports, undefined, options);
  const ports = portsOf(world, world.process("job"), {});
  await world.time.pass(announceOperation(ports, announcerFor(spec.cluster, entries), sync));

  const fields = entries.at(-1)?.changes.flatMap((change) => change.nodes.map(() => change.fields));
  expect(fields).toEqual(Array(4).fill(expect.stringContaining("sysctls")));
});
