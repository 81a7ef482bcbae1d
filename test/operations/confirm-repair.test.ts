/** A command doesn't reboot a node without waiting for the storage, unless a user has seen that risk. */

import { describe, expect, it } from "vitest";
import { formatCommand } from "../../src/chatops/format-command.ts";
import { errorsOf } from "../../src/health/gate.ts";
import { type OperationPlan, prepareOperation } from "../../src/operations/operate.ts";
import { inComment, inTerminal, type Reader } from "../../src/report/complete-hint.ts";
import { buildPlanView } from "../../src/report/operation/operation-plan.ts";
import { renderOperationPlan } from "../../src/report/operation/render-operation-plan.ts";
import { copyCommand, shownCommands } from "../support/shown-commands.ts";
import { clusterToRepair, clusterToUpdate, schedulers } from "../support/world/cluster-to-repair.ts";
import { outcomeOf, upgrade } from "../support/world/lacking.ts";
import { noticeOf } from "../support/world/notice-of.ts";
import { portsOf, type Scene } from "../support/world/operate-scene.ts";
import { needsReboot, versionedConfig } from "../support/world/sync-configs.ts";

const errorsIn = ({ findings }: OperationPlan) => errorsOf(findings).map(({ code }) => code);
const oneScheduler = { m2: "kube-scheduler" };

function viewOf(plan: OperationPlan, reader: Reader = inComment) {
  const commandText = formatCommand({ ...plan.command, planId: undefined });
  const next = { kind: plan.command.dryRun ? "dry-run" : "refused" } as const;
  return buildPlanView(plan, { commandText, requester: "alice", risk: "change", next, reader });
}

/** Runs a command as a comment or `--yes` does: nobody reads its plan. Returns the offered command if it is refused. */
async function runUnread(scene: Scene, line: string, reader: Reader) {
  const plan = await scene.prepare(line);
  const [error] = errorsOf(viewOf(plan, reader).findings);
  if (error) return { outcome: error.code, next: copyCommand(error.hint ?? "", "sync") };

  const { value: digest, parts } = plan.digest;
  const result = await scene.operate(line, { approval: { digest, parts } });
  const hint = (await noticeOf(scene, result))?.hint ?? "";
  return { outcome: outcomeOf(result), next: shownCommands(hint).find((command) => command.includes(" sync")) };
}

/** Runs `sync`, and then each command that is offered. Returns their outcomes. */
async function followHints(scene: Scene, reader: Reader) {
  const outcomes = [];
  for (let line: string | undefined = "sync"; line !== undefined && outcomes.length < 6; ) {
    const { outcome, next } = await runUnread(scene, line.replace(/^talos-chatops /, ""), reader);
    outcomes.push(outcome);
    line = next;
  }
  return outcomes;
}

describe("an unreviewed repair that doesn't wait for the storage", () => {
  it.each([
    { change: "a Talos release", open: () => clusterToUpdate(oneScheduler), command: "sync" },
    { change: "a config that needs a reboot", open: () => clusterToRepair({ parts: oneScheduler }), command: "sync" },
    { change: "`apply`", open: () => clusterToRepair({ parts: oneScheduler }), command: "apply m2" },
  ])("is refused until its plan is confirmed: $change", async ({ open, command }) => {
    const { world, prepare, operate } = await open();
    expect([outcomeOf(await operate(command)), world.reboots]).toEqual(["gate_refused", []]);

    const refused = await prepare(command);
    const offered = copyCommand(renderOperationPlan(viewOf(refused), {}).join(""), command);
    expect([errorsIn(refused), offered]).toEqual([["repair_risks_data"], `/talos ${command} @plan-${refused.id}`]);
    expect(errorsIn(await prepare(offered))).toEqual([]);
  });

  it.each([0, 1])("is refused on a node whose drain was blocked, after %i more paused commands", async (repeats) => {
    const { world, longhorn, repository, prepare, operate } = await clusterToUpdate({});
    repository.desired = versionedConfig({ machine: needsReboot });
    world.evictionDenial = "the node has a last replica";
    await operate("sync");
    longhorn.numberOfReplicas = 4;
    for (let count = 0; count < repeats; count++) await operate("sync");

    world.at("m2").kubeletReady = false;
    expect([world.record?.status.kind, errorsIn(await prepare("sync"))]).toEqual(["paused", ["repair_risks_data"]]);
  });

  it("is refused on a verified node whose revert has stopped at its drain", async () => {
    const { world, repository, prepare, operate } = await clusterToUpdate({});
    const pods = structuredClone(world.at("m2").pods);
    const process = world.process("upgrade");
    process.afterWrite = (what) => what === "uncordon m2" && Object.assign(world, { evictionDenial: "last replica" });
    await operate("sync", { process });
    world.at("m2").pods = pods;
    repository.desired = upgrade.config;
    expect(outcomeOf(await operate("sync"))).toBe("waiting");

    world.at("m2").kubeletReady = false;
    expect(errorsIn(await prepare("sync"))).toEqual(["repair_risks_data"]);
  });

  it("isn't confirmed by the ID of a plan from before the node failed", async () => {
    const { world, prepare } = await clusterToUpdate({});
    const { id } = await prepare("sync");
    world.at("m2").kubeletReady = false;
    expect(errorsIn(await prepare(`sync @plan-${id}`))).toEqual(["plan_outdated"]);
  });

  it("isn't confirmed for a second node that can no longer be drained", async () => {
    const { world, prepare } = await clusterToUpdate(schedulers);
    const { id } = await prepare("sync");
    world.at("m3").kubeletReady = false;
    expect(errorsIn(await prepare(`sync @plan-${id}`))).toEqual(["plan_outdated"]);
  });

  it("is confirmed by every command that its dry run offers", async () => {
    const { prepare } = await clusterToUpdate(oneScheduler);
    const dryRun = await prepare("sync --dry-run");
    const offered = new Set(shownCommands(renderOperationPlan(viewOf(dryRun), {}).join("")));

    expect([errorsIn(dryRun), [...offered]]).toEqual([[], [`/talos sync @plan-${dryRun.id}`]]);
    expect(errorsIn(await prepare(`sync @plan-${dryRun.id}`))).toEqual([]);
  });

  it("is confirmed after the merge by the command that its pull request offered", async () => {
    const { world, request } = await clusterToUpdate(oneScheduler);
    const ports = portsOf(world, world.process("job"), {});
    const prepare = (line: string, revision: string, more: object) =>
      prepareOperation({ ...request(line, revision), ...more }, ports, new AbortController());
    const [head, merge] = ["a".repeat(40), "b".repeat(40)];
    const { id } = await prepare("sync", head, { defaultBranch: request("sync").files });

    expect(errorsIn(await prepare(`sync @plan-${id}`, merge, { mergedCommit: head }))).toEqual([]);
    expect(errorsIn(await prepare(`sync @plan-${id}`, merge, { mergedCommit: merge }))).toEqual(["plan_outdated"]);
  });

  it("offers one command that also has the flags for the plan's other errors", async () => {
    const { repository, prepare } = await clusterToUpdate(oneScheduler);
    repository.desired = upgrade.config?.replaceAll("v1.13.8", "v1.13.7");
    const offered = new Set(shownCommands(renderOperationPlan(viewOf(await prepare("sync")), {}).join("")));

    const withFlag = [...offered].filter((command) => command.includes("@plan-"));
    expect(withFlag).toEqual([expect.stringContaining("--allow downgrade @plan-")]);
    expect(errorsIn(await prepare(withFlag.join()))).toEqual([]);
  });
});

describe("a command needs no confirmation", () => {
  it.each([
    { name: "on a healthy cluster", open: () => clusterToUpdate({}) },
    { name: "without a storage check", open: () => clusterToRepair({ checks: [] }) },
    { name: "for a repair without a reboot", open: () => clusterToRepair({ machine: "" }) },
  ])("$name", async ({ open }) => {
    expect(await followHints(await open(), inComment)).toEqual(["succeeded"]);
  });

  async function failRelease() {
    const scene = await clusterToUpdate({}, "    operations: { autoRevert: false }\n");
    scene.world.defects = ({ runs }) => (runs.version === "v1.13.9" ? [{ part: "kube-scheduler" }] : []);
    await scene.operate("sync");
    return scene;
  }

  it("for the revert of a failed release", async () => {
    const scene = await failRelease();
    scene.repository.desired = upgrade.config;
    expect(await followHints(scene, inComment)).toEqual(["succeeded"]);
  });

  it("for that revert, after another command has taken the failed node over", async () => {
    const scene = await failRelease();
    expect(outcomeOf(await scene.operate("sync m2"))).toBe("node_timeout");

    scene.repository.desired = upgrade.config;
    expect(await followHints(scene, inComment)).toEqual(["succeeded"]);
  });

  it.each([true, false])("for that revert, after its first attempt was killed (cordoned: %s)", async (isCordoned) => {
    const scene = await failRelease();
    const { world } = scene;
    if (!isCordoned) world.at("m2").cordon = undefined;
    scene.repository.desired = upgrade.config;
    const process = world.process("killed");
    process.afterWrite = (what) => Object.assign(process, { dead: what.startsWith("pull") });
    await scene.operate("sync", { process });
    await world.time.elapse(20 * 60_000);

    expect(await followHints(scene, inComment)).toEqual(["succeeded"]);
  });
});

describe.each([
  { name: "from a comment", reader: inComment },
  { name: "with --yes", reader: inTerminal },
])("following only the hints repairs three nodes $name", ({ reader }) => {
  const apiServers = { m1: "kube-apiserver", m2: "kube-apiserver", m3: "kube-apiserver" };

  it.each([
    { state: "with working storage", parts: schedulers },
    { state: "without kubelets", parts: { m1: "kubelet", m2: "kubelet", m3: "kubelet" } },
    { state: "during an API outage", parts: apiServers },
  ])("$state", async ({ parts }) => {
    const scene = await clusterToUpdate(parts);
    expect(await followHints(scene, reader)).toEqual(["repair_risks_data", "succeeded"]);
    expect(scene.world.reboots).toHaveLength(3);
  });

  it("if the fault has also broken the storage", async () => {
    const scene = await clusterToUpdate(schedulers);
    const { world, longhorn } = scene;
    const faulted = { state: "detached", robustness: "faulted" };
    Object.defineProperty(longhorn, "status", { get: () => (world.reboots.length < 3 ? faulted : {}) });

    expect(await followHints(scene, reader)).toEqual(["repair_risks_data", "waiting", "succeeded"]);
    expect(world.reboots).toHaveLength(3);
  });
});
