/** An unhealthy node may still serve its replicas, so a repair that reboots asks like any other command. */

import { describe, expect, it } from "vitest";
import { formatCommand } from "../../../src/chatops/format-command.ts";
import { errorsOf } from "../../../src/health/gate.ts";
import { inComment, inTerminal, type Reader } from "../../../src/report/complete-hint.ts";
import { buildPlanView } from "../../../src/report/operation/operation-plan.ts";
import { sampleRange } from "../../support/sample-in-fast-run.ts";
import { copyCommand, shownCommands } from "../../support/shown-commands.ts";
import { changedIn, outcomeOf, upgrade, writesIn } from "../../support/world/lacking.ts";
import { Longhorn, longhornCheck } from "../../support/world/longhorn.ts";
import { noticeOf } from "../../support/world/notice-of.ts";
import type { RunOptions, Scene } from "../../support/world/operate-scene.ts";
import { Rook } from "../../support/world/rook.ts";
import { needsNoReboot, needsReboot, syncing } from "../../support/world/sync-configs.ts";
import type { World, WorldNode } from "../../support/world/world.ts";
import {
  afterFirst,
  approvalOf,
  cannotListFolders,
  clusterWithLonghorn,
  consent,
  faulted,
  leaveLastCopy,
  minute,
  type StorageOptions,
  startCluster,
  storageFindings,
} from "./cluster-with-storage.ts";

type Part = "kube-apiserver" | "kube-scheduler" | "kubelet" | "node";
const all = ["m1", "m2", "m3"];
const withReboot = syncing({}, { machine: needsReboot });

/** Breaks a part of these nodes until they have the repository's release, or its config with a sysctl or a reboot. */
async function damage<Started extends Scene>(scene: Started, part: Part, names: readonly string[]) {
  const { world } = scene;
  const isRepaired = ({ runs, config }: WorldNode) => runs.version === "v1.13.9" || /max_map|MARK/.test(`${config}`);
  world.defects = (one) => (names.includes(one.node.name) && !isRepaired(one) ? [{ part }] : []);
  for (const one of world.nodes) world.follow(one);
  await world.time.elapse(minute);
  return scene;
}

const damaged = async (part: Part, names = all, options?: StorageOptions) =>
  damage(await clusterWithLonghorn(options), part, names);

/** Runs `sync`, and then each command that a refusal or a notification offers. Returns their outcomes. */
async function followHints(scene: Scene, reader: Reader = inComment, line = "sync", left = 4): Promise<unknown[]> {
  const follow = (next?: string) =>
    next && left > 1 ? followHints(scene, reader, next.replace(/^talos-chatops /, ""), left - 1) : [];
  const plan = await scene.prepare(line);
  const commandText = formatCommand({ ...plan.command, planId: undefined });
  const details = { commandText, requester: "alice", risk: "change", next: { kind: "refused" }, reader } as const;
  const [error] = errorsOf(buildPlanView(plan, details).findings);
  if (error) return [error.code, ...(await follow(copyCommand(error.hint ?? "", "sync")))];

  const result = await scene.operate(line, approvalOf(plan));
  const offered = shownCommands((await noticeOf(scene, result))?.hint ?? "").find((one) => one.includes(" sync"));
  return [outcomeOf(result), ...(await follow(offered))];
}

describe("a repair that reboots", () => {
  it.each([
    { name: "a release", options: {} },
    { name: "a release, with a check", options: { checks: [longhornCheck] } },
    { name: "a config", options: withReboot },
  ])("needs no confirmation, and waits for each rebuild: $name", async ({ options }) => {
    const scene = await damaged("kube-scheduler", all, options);
    scene.longhorn.rebuildMs = 20 * minute;
    expect([await followHints(scene), scene.world.reboots.length, scene.world.losses]).toEqual([["succeeded"], 3, []]);
  });

  it.each<Part>(["kube-scheduler", "kubelet", "node"])("keeps a last copy if it is repeated: %s", async (part) => {
    const scene = await damaged(part, ["m2"], { checks: [longhornCheck] });
    leaveLastCopy(scene.longhorn, "m2");
    const outcomes = [await scene.operate("sync m2"), await scene.operate("sync m2"), await scene.continue()];
    expect([outcomes.map(outcomeOf), scene.world.reboots]).toEqual([["waiting", "waiting", "waiting"], []]);
    expect(await followHints(scene)).toEqual(["waiting", "succeeded"]);
  });

  it.each(["kube-scheduler", "kubelet"] as const)("starts with the node without a healthy copy: %s", async (part) => {
    const { world, longhorn, operate } = await damaged(part, ["m2", "m3"]);
    longhorn.brokenDisks.has = (node) => node === "m3" && !world.reboots.includes("m3");
    longhorn.failReplica("m3");
    const outcome = outcomeOf(await operate("sync m2 m3"));
    expect([outcome, world.reboots, world.losses]).toEqual(["succeeded", ["m3", "m2"], []]);
  });

  it("gets through without any kubelet by following the hints", async () => {
    const scene = await damaged("kubelet");
    expect([await followHints(scene), scene.world.reboots.length]).toEqual([["waiting", "succeeded"], 3]);
  });

  it("isn't held by a faulted volume, or by another check", async () => {
    const backup = { apiVersion: "v1", kind: "Backup", expr: "status.done", guards: "reboots" };
    const scene = await damaged("kube-scheduler", all, { checks: [backup, longhornCheck] });
    Object.assign(scene.longhorn, { status: faulted, replicaNodes: [] });
    expect([await followHints(scene), scene.world.reboots.length]).toEqual([["succeeded"], 3]);
  });

  it.each(["continue", "sync"])("keeps a copy if it is killed at any write, followed by `%s`", async (line) => {
    for (const at of sampleRange(3, 60)) {
      const { world, longhorn, ...scene } = await damaged("kube-scheduler", ["m2", "m3"], withReboot);
      longhorn.rebuildMs = 10 * minute;
      await scene.operate("sync", { process: world.process("killed", { at }) });
      await world.time.elapse(5 * minute);

      const result = await (line === "continue" && world.record ? scene.continue() : scene.operate("sync"));
      expect([outcomeOf(result), world.losses], `write ${at}`).toEqual(["succeeded", []]);
    }
  });
});

describe.each(["kubelet", "node"] as const)("a repair whose %s fails for 90 seconds keeps its drain", (part) => {
  it.each([
    { write: "pull m3", minutes: 0 },
    { write: "uncordon m2", minutes: 4 },
    { write: "uncordon m2", minutes: 9.5 },
    { write: "cordon m3", minutes: 0 },
  ])("$minutes min after $write", async ({ write, minutes }) => {
    const { world, longhorn, operate } = await damaged("kube-scheduler", ["m2", "m3"]);
    Object.assign(longhorn, { numberOfReplicas: 3, replicaNodes: all, rebuildMs: 10 * minute });
    const run = afterFirst(world, write, () => world.time.after(minutes * minute, () => crash(world, "m3")));
    expect([outcomeOf(await operate("sync m2 m3", run)), world.losses]).toEqual(["succeeded", []]);
    expect(writesIn(world, /^(evict app-|reboot )m3/)).toEqual(["evict app-m3", "reboot m3"]);
  });

  it.each(["acquire", "pull m2", "keep", "cordon m2"])("without storage, after `%s`", async (write) => {
    const { world, operate } = await damage(await startCluster(), "kube-scheduler", ["m2"]);
    const run = afterFirst(world, write, () => crash(world, "m2"));
    expect(outcomeOf(await operate("sync m2", run))).toBe("succeeded");
    expect(writesIn(world, /^(evict app-|reboot )m2/)).toEqual(["evict app-m2", "reboot m2"]);
  });

  function crash(world: World, name: string): void {
    world.at(name).broken.follow([{ part }, { part: "kube-scheduler" }]);
    world.time.after(90_000, () => world.follow(world.at(name)));
  }
});

describe("a repair while Kubernetes is down", () => {
  it("never asks without a reboot", async () => {
    const { longhorn, operate } = await damaged("kube-apiserver", all, syncing({}, { machine: needsNoReboot }));
    leaveLastCopy(longhorn, "m2");
    const result = await operate("sync");
    expect([outcomeOf(result), result && storageFindings(result.prepared)]).toEqual(["succeeded", []]);
  });

  it.each([inComment, inTerminal])("needs the consent to reboot, which keeps the later waits: %#", async (reader) => {
    const scene = await damaged("kube-apiserver");
    scene.longhorn.rebuildMs = 20 * minute;
    expect(await followHints(scene, reader)).toEqual(["storage_unreadable", "succeeded"]);
    expect([scene.world.reboots.length, scene.world.losses]).toEqual([3, []]);
  });

  it.each<{ name: string; install?: (scene: Scene) => unknown; probes?: RunOptions["probes"]; outcome: string }>([
    { name: "no storage", outcome: "succeeded" },
    { name: "a replica's folder", install: ({ world }) => new Longhorn(world), outcome: "gate_refused" },
    { name: "an OSD's log folder", install: ({ world }) => new Rook(world), outcome: "gate_refused" },
    { name: "folders that can't be listed", probes: cannotListFolders, outcome: "gate_refused" },
  ])("ends as $outcome without the consent, if the nodes have $name", async ({ install, probes, outcome }) => {
    const scene = await damage(await startCluster(), "kube-apiserver", all);
    install?.(scene);
    expect(outcomeOf(await scene.operate("sync", { probes }))).toBe(outcome);
  });

  it("starts with a node whose folders show no storage, and then asks Kubernetes", async () => {
    const scene = await damage(await startCluster(), "kube-apiserver", all);
    Object.assign(new Longhorn(scene.world), { numberOfReplicas: 2, replicaNodes: ["m1", "m2"] });
    const outcome = outcomeOf(await scene.operate("sync"));
    expect([outcome, scene.world.reboots[0], scene.world.losses]).toEqual(["succeeded", "m3", []]);
  });

  it("doesn't let `--without-lock` stand in for the consent", async () => {
    const { world, prepare, operate } = await damaged("kube-apiserver");
    await operate("sync --without-lock");
    expect(world.reboots).toEqual([]);
    expect(errorsOf((await prepare(`sync --without-lock ${consent}`)).findings)).toEqual([]);
  });
});

describe("the Git revert of a release that has broken", () => {
  const options = { checks: [longhornCheck], settings: "    operations: { autoRevert: false }\n" };

  it("an earlier node waits for the rebuild of the later one", async () => {
    const { world, longhorn, repository, operate } = await clusterWithLonghorn(options);
    const breakFirst = afterFirst(world, "uncordon m3", () => {
      longhorn.rebuildMs = 40 * minute;
      world.at("m2").broken.follow([{ part: "kube-scheduler" }]);
    });
    expect(outcomeOf(await operate("sync", breakFirst))).toBe("node_failed");

    repository.desired = upgrade.config;
    expect([outcomeOf(await operate("sync")), changedIn(world), world.losses]).toEqual(["succeeded", [], []]);
  });

  it("a node's replicas starts with that node, and needs no consent", async () => {
    const { world, longhorn, repository, operate } = await clusterWithLonghorn(options);
    longhorn.brokenDisks.has = (node) => node === "m3" && changedIn(world).includes(node);
    expect(outcomeOf(await operate("sync"))).toBe("waiting");

    repository.desired = upgrade.config;
    expect([outcomeOf(await operate("sync")), changedIn(world), world.losses]).toEqual(["succeeded", [], []]);
  });
});
