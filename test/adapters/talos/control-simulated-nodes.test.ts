/** Changing simulated nodes of every Talos version. */

import { readdir } from "node:fs/promises";
import { describe, expect, test, vi } from "vitest";
import { parse } from "yaml";
import type { NodeOptions, SimulatedCluster } from "../../../simulators/talos/start-simulated-cluster.ts";
import { minimalConfig } from "../../../simulators/talos/state/minimal-config.ts";
import { createFolderStore } from "../../../src/adapters/snapshots/folder-store.ts";
import type { TalosConnection } from "../../../src/adapters/talos/connect-talos.ts";
import { pendingInstall } from "../../../src/diff/install-record.ts";
import { factsOf } from "../../../src/operations/execution/node-task.ts";
import type { ApplyRequest } from "../../../src/operations/ports/node-control.ts";
import { connectNodes, nodeOf } from "../../support/connect-nodes.ts";
import { ManualClock } from "../../support/manual-clock.ts";
import { stagedUpgrade } from "../../support/staged-upgrade.ts";
import { startFreeCluster } from "../../support/start-cluster.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

const { signal } = new AbortController();
const versions = ["v1.11.6", "v1.12.11", "v1.13.9", "v1.14.0"];
const image = "factory.talos.dev/metal-installer/376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba";

const three = (version: string): readonly NodeOptions[] =>
  ["talos-m01", "talos-m02", "talos-m03"].map((name) => ({ name, role: "controlplane", version }));

const callsOf = (cluster: SimulatedCluster) => cluster.nodes.flatMap(({ calls }) => calls);

/** Returns the call's value, or the code of its error. */
async function outcome(run: () => Promise<unknown>): Promise<unknown> {
  try {
    return (await run()) ?? "done";
  } catch (error) {
    if (error instanceof Error && "code" in error) return error.code;
    throw error;
  }
}

describe("a write whose response is lost", () => {
  type Write = (control: TalosConnection["control"], node: ReturnType<typeof nodeOf>) => Promise<unknown>;
  const applyIn =
    (mode: ApplyRequest["mode"]): Write =>
    (control, node) =>
      control.apply(node, { config: Buffer.from(minimalConfig("controlplane")), mode }, { signal });

  test.each<{ name: string; method: string; write: Write }>([
    { name: "apply() in the mode auto", method: "ApplyConfiguration", write: applyIn("auto") },
    { name: "apply() in the mode try", method: "ApplyConfiguration", write: applyIn("try") },
    { name: "defragment()", method: "EtcdDefragment", write: (control, node) => control.defragment(node, { signal }) },
  ])("isn't sent again by $name", async ({ method, write }) => {
    const cluster = await startFreeCluster({ nodes: [{ name: "talos-m01", role: "controlplane" }] });
    const { control } = await connectNodes(cluster);
    await cluster.node("talos-m01").setFault({ kind: "cut", messages: 0 });

    await expect(write(control, nodeOf(cluster, "talos-m01"))).rejects.toMatchObject({ code: "unreachable" });
    expect(callsOf(cluster).filter((call) => call.method.endsWith(`/${method}`))).toHaveLength(1);
  });
});

describe("sequences", () => {
  test.each(versions)("reboot() sends one request and resolves once a Talos %s node goes down", async (version) => {
    const cluster = await startFreeCluster({ nodes: three(version) });
    const talos = await connectNodes(cluster);
    const { machine } = cluster.node("talos-m02");
    const { bootId } = machine;
    await talos.control.reboot(nodeOf(cluster, "talos-m02"), "powercycle", { signal });
    await cluster.node("talos-m02").until((rebooted) => rebooted.bootId !== bootId);
    expect(cluster.writes().map(({ node, method, detail }) => [node, method, detail])).toEqual([
      ["talos-m02", "Reboot", { mode: "powercycle" }],
    ]);
  });

  test("reboot() resolves when the only endpoint goes down with the node", async () => {
    const cluster = await startFreeCluster({ nodes: [{ name: "talos-m01", role: "controlplane" }] });
    const talos = await connectNodes(cluster);
    const { bootId } = cluster.node("talos-m01").machine;
    await talos.control.reboot(nodeOf(cluster, "talos-m01"), "default", { signal });
    await cluster.node("talos-m01").until((machine) => machine.bootId !== bootId);
    expect(cluster.writes()).toHaveLength(1);
  });

  test("reboot() resolves if the response is lost but the node goes down", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const node = cluster.node("talos-m02");
    node.beforeCall("Reboot", 1, () => node.reboot());
    await talos.control.reboot(nodeOf(cluster, "talos-m02"), "default", { signal });
    expect(cluster.writes().length).toBeLessThan(2);
  });

  test("reboot() sends nothing if preparing took too long", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster, { limits: { readyMs: -1 } });
    const asking = talos.control.reboot(nodeOf(cluster, "talos-m02"), "default", { signal });
    await expect(asking).rejects.toMatchObject({ code: "timeout" });
    expect(cluster.writes()).toEqual([]);
  });

  test("reboot() doesn't retry when the response is lost and nothing starts", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster, { limits: { startMs: 500 } });
    const node = cluster.node("talos-m02");
    node.beforeCall("Reboot", 1, async () => {
      await node.setFault({ kind: "cut", messages: 0 });
      setImmediate(() => void node.setFault(undefined));
    });
    const asking = talos.control.reboot(nodeOf(cluster, "talos-m02"), "default", { signal });
    await expect(asking).rejects.toMatchObject({
      code: "unreachable",
      message: expect.stringContaining("The node may have received the request"),
    });
    expect(callsOf(cluster).filter(({ method }) => method.endsWith("/Reboot"))).toHaveLength(1);
    expect(cluster.writes()).toEqual([]);
  });

  test("reboot() reports that another sequence is running", async () => {
    const cluster = await startFreeCluster({ nodes: three("v1.12.11") });
    const talos = await connectNodes(cluster);
    const node = nodeOf(cluster, "talos-m02");
    await cluster.node("talos-m02").setFault({ kind: "stuck", task: "cordonAndDrainNode" });
    await talos.control.upgradeAtOnce(node, `${image}:v1.12.12`, { stage: false, mode: "default", signal });
    expect(await outcome(() => talos.control.reboot(node, "default", { signal }))).toBe("node_busy");
  });

  test("shutdown() resolves once the node goes down", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    await talos.control.shutdown(nodeOf(cluster, "talos-w01"), { force: true }, { signal });
    await cluster.node("talos-w01").until(({ power }) => power === "off");
    expect(cluster.writes()).toMatchObject([{ method: "Shutdown", detail: { force: true } }]);
  });

  test("rollback() boots the previous entry, or reports that there is none", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const node = nodeOf(cluster, "talos-w01");
    expect(await outcome(() => talos.control.rollback(node, { signal }))).toBe("operation_refused");
    const { machine } = cluster.node("talos-w01");
    const pulled = await talos.control.pullImage(node, `${image}:v1.13.9`, { signal });
    await talos.control.installImage(node, pulled, { signal });
    await talos.control.reboot(node, "default", { signal });
    await cluster.node("talos-w01").until((upgraded) => upgraded.version === "v1.13.9" && upgraded.ready);
    await talos.control.rollback(node, { signal });
    await cluster.node("talos-w01").until(({ version }) => version === "v1.13.8");
    expect(machine.version).toBe("v1.13.8");
  });

  test.each([{ partitions: [] }, { partitions: [""] }, { partitions: ["STATE", " "] }])(
    "reset() of $partitions is refused before anything is sent",
    async ({ partitions }) => {
      const cluster = await startFreeCluster();
      const talos = await connectNodes(cluster);
      const request = { partitions, graceful: true, reboot: true };
      const answer = await outcome(() => talos.control.reset(nodeOf(cluster, "talos-w01"), request, { signal }));
      expect([answer, callsOf(cluster)]).toEqual(["operation_refused", []]);
    },
  );

  test("reset() wipes the partitions that are named, and nothing else", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const request = { partitions: ["STATE", "EPHEMERAL"], graceful: false, reboot: true };
    await talos.control.reset(nodeOf(cluster, "talos-w01"), request, { signal });
    await cluster.node("talos-w01").until(({ stage }) => stage === "maintenance");
    expect(cluster.writes()).toMatchObject([
      { method: "Reset", detail: { partitions: ["STATE", "EPHEMERAL"], mode: "system-disk", graceful: false } },
    ]);
    expect(cluster.node("talos-w01").machine.disk.installed).toBe(true);
  });

  test("reset() of a partition that the node does not have is refused", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const request = { partitions: ["NOTHING"], graceful: false, reboot: true };
    const answer = await outcome(() => talos.control.reset(nodeOf(cluster, "talos-w01"), request, { signal }));
    expect(answer).toBe("operation_refused");
  });

  test("reboot() fails for a node that is down, and sends nothing", async () => {
    const cluster = await startFreeCluster();
    await cluster.node("talos-w01").setFault({ kind: "refuse" });
    const talos = await connectNodes(cluster);
    const answer = await outcome(() => talos.control.reboot(nodeOf(cluster, "talos-w01"), "default", { signal }));
    expect([answer, cluster.writes()]).toEqual(["unreachable", []]);
  });

  test("reboot() throws the signal's reason when it is aborted", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const controller = new AbortController();
    const reason = new Error("no more");
    cluster.node("talos-w01").beforeCall("Reboot", 1, () => controller.abort(reason));
    await expect(talos.control.reboot(nodeOf(cluster, "talos-w01"), "default", controller)).rejects.toBe(reason);
  });
});

describe("images", () => {
  test("pullImage() reports progress, and returns the reference pinned by digest", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const percents: number[] = [];
    const pulled = await talos.control.pullImage(nodeOf(cluster, "talos-m02"), `${image}:v1.13.9`, {
      signal,
      onProgress: (percent) => percents.push(percent),
    });
    expect(pulled).toMatch(/^factory\.talos\.dev\/metal-installer\/\w+@sha256:[0-9a-f]{64}$/);
    expect(percents).toEqual(percents.toSorted((left, right) => left - right));
    expect(percents.at(-1)).toBe(100);
    expect(percents.length).toBeGreaterThan(3);
    expect(cluster.writes()).toMatchObject([{ method: "ImageService.Pull", detail: { instance: "system" } }]);
  });

  test.each(["v1.11.6", "v1.12.11"])("pullImage() uses the legacy API on Talos %s", async (version) => {
    const cluster = await startFreeCluster({ nodes: three(version) });
    const talos = await connectNodes(cluster);
    const wanted = `${image}:${version}`;
    expect(await talos.control.pullImage(nodeOf(cluster, "talos-m02"), wanted, { signal })).toBe(wanted);
    expect(cluster.writes()).toMatchObject([{ method: "ImagePull", detail: { instance: "system" } }]);
  });

  test.each(["v1.12.11", "v1.13.9"])(
    "pullImage() explains the errors of Talos %s without quoting them",
    async (version) => {
      const cluster = await startFreeCluster({ nodes: three(version) });
      const talos = await connectNodes(cluster);
      const pull = (reference: string) =>
        talos.control.pullImage(nodeOf(cluster, "talos-m02"), reference, { signal }).catch((error: unknown) => error);
      const missing = await pull(`${image}:v9.9.9`);
      await cluster.node("talos-m02").setFault({ kind: "pull-fails" });
      const failed = await pull(`${image}:${version}`);
      expect([missing, failed]).toMatchObject([
        { code: "operation_refused", message: expect.stringContaining("didn't find the image in the registry") },
        { code: "operation_refused", message: expect.stringContaining("failed to download the image") },
      ]);
    },
  );

  test("recordInstall() takes a free key, and is pending until a reboot, even after a clock step", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const [node, simulated] = [nodeOf(cluster, "talos-m02"), cluster.node("talos-m02")];
    const read = async () => factsOf(node, await talos.nodes.observe(node, { signal }));
    simulated.machine.writeMeta(0x0e, "another tool");
    const install = { ...stagedUpgrade.install, bootId: (await read()).bootId ?? "" };

    await talos.control.recordInstall(node, install, { signal });
    simulated.machine.bootTime = new Date(0);

    expect(pendingInstall(await read())).toEqual(install);
    expect(simulated.machine.disk.meta.get(0x0e)).toBe("another tool");

    await simulated.reboot();
    await simulated.until(({ isUp }) => isUp);
    await expect.poll(read).toBeDefined();
    const rebooted = await read();
    expect([rebooted.install, pendingInstall(rebooted)]).toEqual([install, undefined]);
  });

  test("installImage() writes the other boot entry and nothing else", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const node = nodeOf(cluster, "talos-m02");
    const pulled = await talos.control.pullImage(node, `${image}:v1.13.9`, { signal });
    await talos.control.installImage(node, pulled, { signal });
    const { machine } = cluster.node("talos-m02");
    expect(machine).toMatchObject({ version: "v1.13.8", stage: "running" });
    expect(machine.disk.nextEntry).toMatchObject({ version: "v1.13.9" });
  });

  test("installImage() keeps the output of a failed installer", async () => {
    const cluster = await startFreeCluster();
    const { control } = await connectNodes(cluster);
    const node = nodeOf(cluster, "talos-m02");
    const pulled = await control.pullImage(node, `${image}:v1.13.9`, { signal });
    await cluster.node("talos-m02").setFault({ kind: "installer-exit", code: 1 });

    const { cause } = await control.installImage(node, pulled, { signal }).catch((error) => error);
    expect(cause.lines()).toContainEqual(expect.stringContaining("failed to install bootloader"));
  });

  test.each([
    { fault: { kind: "installer-exit", code: 7 }, code: "install_failed" },
    { fault: { kind: "installer-exit", code: 1 }, code: "install_failed" },
    { fault: { kind: "installer-exit", code: 3 }, code: "operation_refused" },
    { fault: { kind: "installer-exit", code: 77 }, code: "install_failed" },
    { fault: { kind: "installer-interrupted", messages: 2 }, code: "unreachable" },
  ] as const)("installImage() with $fault returns $code", async ({ fault, code }) => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const node = nodeOf(cluster, "talos-m02");
    const pulled = await talos.control.pullImage(node, `${image}:v1.13.9`, { signal });
    await cluster.node("talos-m02").setFault(fault);
    expect(await outcome(() => talos.control.installImage(node, pulled, { signal }))).toBe(code);
    expect(cluster.writes().filter(({ method }) => method === "LifecycleService.Upgrade")).toHaveLength(1);
  });

  test("installImage() reports an incompatible installer", async () => {
    const cluster = await startFreeCluster({ nodes: three("v1.14.0") });
    const talos = await connectNodes(cluster);
    const node = nodeOf(cluster, "talos-m02");
    const pulled = await talos.control.pullImage(node, `${image}:v1.11.6`, { signal });
    expect(await outcome(() => talos.control.installImage(node, pulled, { signal }))).toBe("operation_refused");
  });

  test("installImage() reports that the image was not pulled", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const install = () => talos.control.installImage(nodeOf(cluster, "talos-m02"), `${image}:v1.13.9`, { signal });
    expect(await outcome(install)).toBe("operation_refused");
  });

  test("installImage() reports that another installation runs", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const node = nodeOf(cluster, "talos-m02");
    const pulled = await talos.control.pullImage(node, `${image}:v1.13.9`, { signal });
    cluster.node("talos-m02").machine.installing = true;
    expect(await outcome(() => talos.control.installImage(node, pulled, { signal }))).toBe("node_busy");
  });

  test("installImage() requires Talos 1.13", async () => {
    const cluster = await startFreeCluster({ nodes: three("v1.12.11") });
    const talos = await connectNodes(cluster);
    const install = () => talos.control.installImage(nodeOf(cluster, "talos-m02"), `${image}:v1.12.12`, { signal });
    expect([await outcome(install), cluster.writes()]).toEqual(["operation_unsupported", []]);
  });

  test.each([false, true])("upgradeAtOnce() upgrades Talos 1.12, staged: %s", async (stage) => {
    const cluster = await startFreeCluster({ nodes: three("v1.12.11") });
    const talos = await connectNodes(cluster);
    await talos.control.upgradeAtOnce(nodeOf(cluster, "talos-m02"), `${image}:v1.12.12`, {
      stage,
      mode: "powercycle",
      signal,
    });
    await cluster.node("talos-m02").until(({ version }) => version === "v1.12.12");
    expect(cluster.writes()).toMatchObject([
      { node: "talos-m02", method: "Upgrade", detail: { stage, powercycle: true, force: false, preserve: false } },
    ]);
  });

  test.each([
    ["pull-fails", true],
    ["pull-denied", false],
  ] as const)("upgradeAtOnce() reports %s as an outage: %s", async (kind, isOutage) => {
    const cluster = await startFreeCluster({ nodes: three("v1.12.11") });
    const { control } = await connectNodes(cluster);
    await cluster.node("talos-m02").setFault({ kind });

    const options = { stage: false, mode: "default", signal } as const;
    const upgrade = control.upgradeAtOnce(nodeOf(cluster, "talos-m02"), `${image}:v1.12.12`, options);
    await expect(upgrade).rejects.toMatchObject({ code: "operation_refused", isOutage });
  });

  test("upgradeAtOnce() explains the node's errors without quoting them", async () => {
    const cluster = await startFreeCluster({ nodes: three("v1.12.11").slice(0, 2) });
    const talos = await connectNodes(cluster);
    const upgrade = (reference: string) =>
      talos.control
        .upgradeAtOnce(nodeOf(cluster, "talos-m02"), reference, { stage: false, mode: "default", signal })
        .catch((error: unknown) => error);
    expect([await upgrade(`${image}:v9.9.9`), await upgrade(`${image}:v1.12.12`)]).toMatchObject([
      { code: "operation_refused", message: expect.stringContaining("installer") },
      { code: "operation_refused", message: expect.stringContaining("etcd") },
    ]);
  });
});

describe("apply()", () => {
  const base = minimalConfig("worker");
  const immediate = base.replace("certSANs: []", "certSANs: [192.0.2.99]");
  const rebooting = base.replace("abcdef.0123456789abcdef", "fedcba.9876543210fedcba");

  async function applied(version: string, config: string, request: Omit<ApplyRequest, "config">, clock?: ManualClock) {
    const cluster = await startFreeCluster({
      ...(clock && { clock, speed: 10 }),
      nodes: [
        { name: "talos-m01", role: "controlplane", version },
        { name: "talos-w01", role: "worker", version, config: base },
      ],
    });
    const talos = await connectNodes(cluster);
    const node = nodeOf(cluster, "talos-w01");
    const run = () => talos.control.apply(node, { config: Buffer.from(config), ...request }, { signal });
    return { cluster, talos, node, answer: await outcome(run), machine: cluster.node("talos-w01").machine };
  }

  const text = (bytes: Uint8Array | undefined) => Buffer.from(bytes ?? []).toString();

  test.each(
    versions.flatMap(
      (version) =>
        [
          { version, mode: "auto", change: immediate, resolved: "no-reboot" },
          { version, mode: "no-reboot", change: immediate, resolved: "no-reboot" },
          { version, mode: "staged", change: rebooting, resolved: "staged" },
          { version, mode: "auto", change: rebooting, resolved: version < "v1.14" ? "reboot" : "no-reboot" },
        ] as const,
    ),
  )("with mode $mode on Talos $version becomes $resolved", async ({ version, mode, change, resolved }) => {
    const { answer, machine } = await applied(version, change, { mode });
    expect(answer).toEqual({ resolved, warnings: [] });
    expect(text(machine.persistentConfig)).toBe(change);
  });

  test.each(versions)("in a dry run on Talos %s changes nothing, and shows nothing of the diff", async (version) => {
    const { answer, machine } = await applied(version, rebooting, { mode: "auto", dryRun: true });
    expect(answer).toEqual({ resolved: version < "v1.14" ? "reboot" : "no-reboot", warnings: [] });
    expect(text(machine.persistentConfig)).toBe(base);
  });

  test("with mode try reverts after the requested timeout", async () => {
    const clock = new ManualClock();
    const { answer, machine } = await applied("v1.13.9", immediate, { mode: "try", revertAfterSeconds: 60 }, clock);
    clock.advance(59_000);
    expect([answer, text(machine.activeConfig), text(machine.persistentConfig)]).toEqual([
      { resolved: "try", warnings: [] },
      immediate,
      base,
    ]);
    clock.advance(1_000);
    expect(text(machine.activeConfig)).toBe(base);
  });

  test.each(["v1.11.6", "v1.13.9"])(
    "with mode no-reboot is rejected by Talos %s if the change needs a reboot",
    async (version) => {
      const { answer, machine } = await applied(version, rebooting, { mode: "no-reboot" });
      expect([answer, text(machine.activeConfig)]).toEqual(["operation_refused", base]);
    },
  );

  test.each([
    { name: "no configuration", config: "fedcba.9876543210fedcba: {" },
    { name: "an unknown key", config: `${base}secret: fedcba.9876543210fedcba\n` },
  ])("of $name is rejected without quoting the node", async ({ config }) => {
    const { talos, node } = await applied("v1.13.9", immediate, { mode: "auto" });
    const request = { config: Buffer.from(config), mode: "auto" } as const;
    const error = await talos.control.apply(node, request, { signal }).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ code: "config_rejected" });
    const { message, hint, cause } = error as Error & { hint?: string };
    expect(JSON.stringify([message, hint, String(cause)])).not.toContain("fedcba");
  });

  test("reports a node as busy while it reboots for an earlier change", async () => {
    const { talos, node } = await applied("v1.13.9", rebooting, { mode: "auto" }, new ManualClock());
    const again = () => talos.control.apply(node, { config: Buffer.from(base), mode: "auto" }, { signal });
    expect(await outcome(again)).toBe("node_busy");
  });
});

describe("etcd", () => {
  test("forfeitLeadership() transfers leadership, and does nothing on a follower", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const leader = cluster.etcd.members.find(({ id }) => id === cluster.etcd.leader)?.name ?? "";
    await talos.control.forfeitLeadership(nodeOf(cluster, leader), { signal });
    const heir = cluster.etcd.leader;
    expect(heir).not.toBe(cluster.etcd.member(leader)?.id);
    await talos.control.forfeitLeadership(nodeOf(cluster, leader), { signal });
    await talos.control.forfeitLeadership(nodeOf(cluster, "talos-w01"), { signal });
    expect([cluster.etcd.leader, cluster.writes().length]).toEqual([heir, 2]);
  });

  test("forfeitLeadership() of the only member does nothing", async () => {
    const cluster = await startFreeCluster({ nodes: three("v1.13.9").slice(0, 1) });
    const talos = await connectNodes(cluster);
    expect(await outcome(() => talos.control.forfeitLeadership(nodeOf(cluster, "talos-m01"), { signal }))).toBe("done");
  });

  test("removeMember() removes a member through another one, and succeeds if it is already gone", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const id = cluster.etcd.member("talos-m03")?.id.toString(16) ?? "";
    const via = nodeOf(cluster, "talos-m01");
    await talos.control.removeMember(via, id, { signal });
    await talos.control.removeMember(via, id, { signal });
    expect(cluster.etcd.members.map(({ name }) => name)).toEqual(["talos-m01", "talos-m02"]);
  });

  test("removeMember() refuses an invalid ID before it sends anything", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const remove = () => talos.control.removeMember(nodeOf(cluster, "talos-m01"), "talos-m03", { signal });
    expect([await outcome(remove), cluster.writes()]).toEqual(["operation_refused", []]);
  });

  test("snapshot() streams a snapshot that the store accepts", async () => {
    const cluster = await startFreeCluster();
    cluster.etcd.dbSize = 3_000_000n;
    const talos = await connectNodes(cluster, { roles: ["os:etcd:backup"] });
    const directory = await temporaryFolder();
    const chunks = talos.control.snapshot(nodeOf(cluster, "talos-m02"), { signal });
    const kept = await createFolderStore({ directory, recipients: [] }).keep({ name: "main", chunks }, { signal });
    expect(kept.bytes).toBeGreaterThan(3_000_000);
    expect(await readdir(directory)).toEqual(["main.db"]);
  });

  test.each([
    { what: "ends early", fault: { kind: "snapshot-cut", bytes: 500_000 }, code: "snapshot_invalid" },
    { what: "disconnects", fault: { kind: "cut", messages: 3 }, code: "unreachable" },
    { what: "does not begin", fault: { kind: "refuse" }, code: "unreachable" },
  ] as const)("snapshot() that $what leaves nothing behind", async ({ fault, code }) => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const directory = await temporaryFolder();
    await cluster.node("talos-m02").setFault(fault);
    const chunks = talos.control.snapshot(nodeOf(cluster, "talos-m02"), { signal });
    const keep = () => createFolderStore({ directory, recipients: [] }).keep({ name: "main", chunks }, { signal });
    expect([await outcome(keep), await readdir(directory)]).toEqual([code, []]);
  });

  test("snapshot() cancels the call when the reader stops", async () => {
    // The server library logs an error when a client disconnects.
    vi.spyOn(console, "error").mockReturnValue();
    const cluster = await startFreeCluster();
    cluster.etcd.dbSize = 3_000_000_000n;
    const talos = await connectNodes(cluster);
    for await (const chunk of talos.control.snapshot(nodeOf(cluster, "talos-m02"), { signal })) {
      expect(chunk.length).toBeGreaterThan(0);
      break;
    }
    const next = talos.control.removeMember(nodeOf(cluster, "talos-m01"), "1f", { signal });
    expect(await outcome(() => next)).toBe("done");
  });

  test("snapshot() fails on a worker", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const chunks = talos.control.snapshot(nodeOf(cluster, "talos-w01"), { signal })[Symbol.asyncIterator]();
    expect(await outcome(() => chunks.next())).toBe("operation_unsupported");
  });
});

describe("kubeconfig()", () => {
  test.each(versions)("fetches it from a Talos %s control plane node", async (version) => {
    const cluster = await startFreeCluster({ nodes: three(version) });
    const talos = await connectNodes(cluster);
    const text = await talos.kubeconfig(nodeOf(cluster, "talos-m02"), { signal });
    expect(parse(text)).toMatchObject({ kind: "Config", "current-context": "admin@main" });
  });

  test("fails on a worker", async () => {
    const cluster = await startFreeCluster();
    const talos = await connectNodes(cluster);
    const code = await outcome(() => talos.kubeconfig(nodeOf(cluster, "talos-w01"), { signal }));
    expect(code).toBe("operation_unsupported");
  });
});

describe("a certificate without the required role", () => {
  const operations: readonly {
    readonly name: string;
    readonly roles: readonly string[];
    readonly run: (talos: TalosConnection, cluster: SimulatedCluster) => Promise<unknown>;
  }[] = [
    {
      name: "apply",
      roles: ["os:reader", "os:operator", "os:etcd:backup"],
      run: ({ control }, cluster) =>
        control.apply(nodeOf(cluster, "talos-w01"), { config: Buffer.of(), mode: "auto" }, { signal }),
    },
    {
      name: "reboot",
      roles: ["os:reader", "os:etcd:backup"],
      run: ({ control }, cluster) => control.reboot(nodeOf(cluster, "talos-w01"), "default", { signal }),
    },
    {
      name: "shutdown",
      roles: ["os:reader", "os:etcd:backup"],
      run: ({ control }, cluster) => control.shutdown(nodeOf(cluster, "talos-w01"), { force: false }, { signal }),
    },
    {
      name: "reset",
      roles: ["os:reader", "os:operator"],
      run: ({ control }, cluster) =>
        control.reset(
          nodeOf(cluster, "talos-w01"),
          { partitions: ["STATE"], graceful: true, reboot: true },
          { signal },
        ),
    },
    {
      name: "rollback",
      roles: ["os:reader", "os:operator"],
      run: ({ control }, cluster) => control.rollback(nodeOf(cluster, "talos-w01"), { signal }),
    },
    {
      name: "upgradeAtOnce",
      roles: ["os:reader", "os:operator"],
      run: ({ control }, cluster) =>
        control.upgradeAtOnce(nodeOf(cluster, "talos-w01"), image, { stage: false, mode: "default", signal }),
    },
    {
      name: "pullImage",
      roles: ["os:reader", "os:etcd:backup"],
      run: ({ control }, cluster) => control.pullImage(nodeOf(cluster, "talos-w01"), image, { signal }),
    },
    {
      name: "installImage",
      roles: ["os:reader", "os:operator"],
      run: ({ control }, cluster) => control.installImage(nodeOf(cluster, "talos-w01"), image, { signal }),
    },
    {
      name: "forfeitLeadership",
      roles: ["os:reader", "os:operator"],
      run: ({ control }, cluster) => control.forfeitLeadership(nodeOf(cluster, "talos-m01"), { signal }),
    },
    {
      name: "removeMember",
      roles: ["os:reader", "os:operator"],
      run: ({ control }, cluster) => control.removeMember(nodeOf(cluster, "talos-m01"), "1f", { signal }),
    },
    {
      name: "snapshot",
      roles: ["os:reader"],
      run: ({ control }, cluster) =>
        control.snapshot(nodeOf(cluster, "talos-m01"), { signal })[Symbol.asyncIterator]().next(),
    },
    {
      name: "kubeconfig",
      roles: ["os:reader", "os:operator"],
      run: (talos, cluster) => talos.kubeconfig(nodeOf(cluster, "talos-m01"), { signal }),
    },
  ];

  test.each(operations.flatMap(({ roles, ...rest }) => roles.map((role) => ({ role, ...rest }))))(
    "$name() with $role says so before anything is asked",
    async ({ role, run }) => {
      const cluster = await startFreeCluster();
      const talos = await connectNodes(cluster, { roles: [role] });
      await expect(run(talos, cluster)).rejects.toMatchObject({
        code: "credential_invalid",
        message: expect.stringContaining(role),
        hint: expect.stringContaining("talosctl config new"),
      });
      expect(callsOf(cluster)).toEqual([]);
    },
  );
});
