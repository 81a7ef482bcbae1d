import { Code } from "@connectrpc/connect";
import { describe, expect, test } from "vitest";
import type { SimulatedNode } from "../../../../simulators/talos/simulated-node.ts";
import { minimalConfig } from "../../../../simulators/talos/state/minimal-config.ts";
import { ContainerdNamespace } from "../../../../src/adapters/talos/proto/common/common_pb.ts";
import {
  installerImage,
  pullImage,
  runInstaller,
  systemInstance,
  twoExtensions,
} from "../../../support/installer-image.ts";
import { startFreeCluster } from "../../../support/start-cluster.ts";
import { openTalosApi } from "../../../support/talos-api.ts";

const worker = (version: string) => [{ name: "talos-w01", role: "worker", version }] as const;
const images = { schematics: [twoExtensions] };

/** Reboots and waits until the node is up. */
async function reboot(node: SimulatedNode): Promise<void> {
  await node.reboot();
  await node.until(({ isUp }) => isUp);
}

const systemOf = ({ machine }: SimulatedNode) => ({
  version: machine.version,
  schematic: machine.schematic?.id,
  extensions: machine.extensions.map(({ name }) => name),
  entry: machine.booted.label,
});

const failureOf = (attempt: Promise<unknown>) =>
  attempt.then(
    () => undefined,
    ({ code, rawMessage }: { code: Code; rawMessage: string }) => [code, rawMessage] as const,
  );

describe("LifecycleService.Upgrade", () => {
  test("writes the entry for the next boot while the system keeps running", async () => {
    const cluster = await startFreeCluster({ nodes: worker("v1.13.8"), images });
    const node = cluster.node("talos-w01");
    const api = openTalosApi(cluster);
    const pinned = await pullImage(api, installerImage("v1.13.9"));
    const { exitCode, messages } = await runInstaller(api, pinned);
    expect([exitCode, messages.length > 2, node.machine.stage]).toEqual([0, true, "running"]);
    expect([systemOf(node).version, node.machine.disk.meta.get(6)]).toEqual(["v1.13.8", "Talos-v1.13.8.efi"]);
    await reboot(node);
    expect(systemOf(node)).toEqual({
      version: "v1.13.9",
      schematic: twoExtensions.id,
      extensions: ["iscsi-tools", "util-linux-tools"],
      entry: "Talos-v1.13.9.efi",
    });
    expect(node.machine.disk.meta.has(6)).toBe(false);
    expect(cluster.writes().map(({ method }) => method)).toEqual(["ImageService.Pull", "LifecycleService.Upgrade"]);
  });

  test("deletes the running system when it runs twice in one boot", async () => {
    const cluster = await startFreeCluster({ nodes: worker("v1.13.8"), images, violations: ["boot-entry-lost"] });
    const api = openTalosApi(cluster);
    const pinned = await pullImage(api, installerImage("v1.13.9"));

    await runInstaller(api, pinned);
    await runInstaller(api, pinned);

    const { entries } = cluster.node("talos-w01").machine.disk;
    expect(entries.map(({ label }) => label)).toEqual(["Talos-v1.13.9.efi", "Talos-v1.13.9~1.efi"]);
    expect(cluster.invariants.violations).toMatchObject([{ rule: "boot-entry-lost" }]);
  });

  test("sets a fallback that machined doesn't see, and erases with its next META write", async () => {
    const violations = ["meta-after-install", "boot-entry-lost"] as const;
    const cluster = await startFreeCluster({ nodes: worker("v1.13.8"), images, violations });
    const { machine } = cluster.node("talos-w01");
    const api = openTalosApi(cluster);
    await runInstaller(api, await pullImage(api, installerImage("v1.13.9")));
    expect([...machine.meta]).toEqual([[9, "null"]]);

    await api.machine.metaWrite({ key: 12, value: Buffer.from("note") });

    expect(cluster.invariants.violations.map(({ rule }) => rule)).toEqual(violations);
  });

  test.each([
    { bootedBy: "firmware", kept: "Talos-v1.14.8.efi", violations: [] },
    { bootedBy: "kexec", kept: "Talos-v1.14.9.efi", violations: ["boot-entry-lost"] },
  ] as const)("of Talos 1.14 keeps $kept if it runs twice after $bootedBy", async ({ bootedBy, kept, violations }) => {
    const cluster = await startFreeCluster({ nodes: worker("v1.14.8"), images, violations });
    const { machine } = cluster.node("talos-w01");
    machine.bootedBy = bootedBy;
    const api = openTalosApi(cluster);
    const pinned = await pullImage(api, installerImage("v1.14.9"));

    await runInstaller(api, pinned);
    await runInstaller(api, pinned);

    expect(machine.disk.entries.map(({ label }) => label)).toEqual([kept, "Talos-v1.14.9~1.efi"]);
  });

  test("gives the installer the active config, not the staged one", async () => {
    const cluster = await startFreeCluster({ nodes: worker("v1.13.8"), images });
    const { machine } = cluster.node("talos-w01");
    const api = openTalosApi(cluster);
    const older = await pullImage(api, installerImage("v1.12.4"));
    const newer = Buffer.from(`${minimalConfig("worker")}---\napiVersion: v1alpha1\nkind: EnvironmentConfig\n`);
    machine.stageConfig(newer);
    expect((await runInstaller(api, older)).exitCode).toBe(0);
    machine.setConfig(newer);
    expect((await runInstaller(api, older)).exitCode).toBe(1);
  });

  test("to the same version with another schematic writes a separate entry", async () => {
    const cluster = await startFreeCluster({ nodes: worker("v1.13.8"), images });
    const node = cluster.node("talos-w01");
    const api = openTalosApi(cluster);
    await pullImage(api, installerImage("v1.13.8"));
    await runInstaller(api, installerImage("v1.13.8"));
    await reboot(node);
    expect(systemOf(node)).toMatchObject({ schematic: twoExtensions.id, entry: "Talos-v1.13.8~1.efi" });
  });

  test("doesn't find an image in another containerd instance", async () => {
    const cluster = await startFreeCluster({ nodes: worker("v1.13.8") });
    const api = openTalosApi(cluster);
    await pullImage(api, installerImage("v1.13.9"), { ...systemInstance, namespace: ContainerdNamespace.NS_CRI });
    const failure = await failureOf(runInstaller(api, installerImage("v1.13.9")));
    expect(failure).toEqual([Code.Internal, expect.stringContaining("not found in containerd store")]);
  });

  test("ends with status OK even if the installer refuses the host's version", async () => {
    const cluster = await startFreeCluster({ nodes: worker("v1.14.0") });
    const api = openTalosApi(cluster);
    await pullImage(api, installerImage("v1.12.4"));
    expect((await runInstaller(api, installerImage("v1.12.4"))).exitCode).toBe(4);
    expect(cluster.node("talos-w01").machine.disk.meta.has(6)).toBe(false);
  });

  test("is refused while another runs, and finishes after its caller disconnects", async () => {
    const cluster = await startFreeCluster({ nodes: worker("v1.13.8"), timing: { installMs: 1_000_000 } });
    const node = cluster.node("talos-w01");
    const api = openTalosApi(cluster);
    await pullImage(api, installerImage("v1.13.9"));
    const other = openTalosApi(cluster);
    const running = runInstaller(other, installerImage("v1.13.9")).catch(() => "given up");
    await expect.poll(() => node.machine.installing).toBe(true);
    const refusal = await failureOf(runInstaller(api, installerImage("v1.13.9")));
    expect(refusal?.[0]).toBe(Code.FailedPrecondition);
    other.close();
    expect(await running).toBe("given up");
    await expect.poll(() => node.machine.installing).toBe(false);
    expect(node.machine.disk.entries).toHaveLength(2);
  });

  test.each([
    { fault: { kind: "installer-exit", code: 7 } as const, outcome: { exitCode: 7 }, entries: 1 },
    {
      fault: { kind: "installer-interrupted", messages: 2 } as const,
      outcome: [Code.Unavailable, expect.any(String)],
      entries: 2,
    },
  ])("with the fault $fault.kind leaves $entries boot entries", async ({ fault, outcome, entries }) => {
    const cluster = await startFreeCluster({ nodes: worker("v1.13.8") });
    const node = cluster.node("talos-w01");
    await node.setFault(fault);
    const api = openTalosApi(cluster);
    await pullImage(api, installerImage("v1.13.9"));
    const result = await runInstaller(api, installerImage("v1.13.9")).catch(({ code, rawMessage }) => [
      code,
      rawMessage,
    ]);
    expect(result).toMatchObject(outcome);
    await node.until(({ installing }) => !installing);
    expect(node.machine.disk.entries).toHaveLength(entries);
  });
});

test.each([
  ...["v1.12.11", "v1.13.9"].map((version) => ({ version, code: undefined })),
  ...["v1.12.12", "v1.13.10", "v1.14.0", "v1.15.0"].map((version) => ({ version, code: Code.PermissionDenied })),
])("a write to the fallback's META key on $version fails with $code", async ({ version, code }) => {
  const { machine } = openTalosApi(await startFreeCluster({ nodes: worker(version) }));

  expect((await failureOf(machine.metaWrite({ key: 6, value: Buffer.from("A") })))?.[0]).toBe(code);
  expect(await failureOf(machine.metaWrite({ key: 14, value: Buffer.from("A") }))).toBeUndefined();
});

describe("a boot into a new system", () => {
  test("rolls back automatically if it fails", async () => {
    const cluster = await startFreeCluster({ nodes: worker("v1.13.8") });
    const node = cluster.node("talos-w01");
    await node.setFault({ kind: "rolled-back" });
    const api = openTalosApi(cluster);
    await pullImage(api, installerImage("v1.13.9"));
    await runInstaller(api, installerImage("v1.13.9"));
    const versions: string[] = [];
    node.machine.onChange(({ version }) => {
      if (versions.at(-1) !== version) versions.push(version);
    });
    await reboot(node);
    expect(versions).toEqual(["v1.13.8", "v1.13.9", "v1.13.8"]);
    expect(node.machine.disk.meta.has(6)).toBe(false);
  });

  test("can be undone and redone with Rollback", async () => {
    const cluster = await startFreeCluster({ nodes: worker("v1.13.8") });
    const node = cluster.node("talos-w01");
    const api = openTalosApi(cluster);
    expect((await failureOf(api.machine.rollback({})))?.[0]).toBe(Code.Unknown);
    await pullImage(api, installerImage("v1.13.9"));
    await runInstaller(api, installerImage("v1.13.9"));
    await reboot(node);
    for (const version of ["v1.13.8", "v1.13.9"]) {
      const restarting = node.until(({ power }) => power === "restarting");
      await openTalosApi(cluster).machine.rollback({});
      await restarting;
      await node.until(({ isUp }) => isUp);
      expect(node.machine.version).toBe(version);
    }
  });

  test("doesn't happen while a fault keeps the machine down", async () => {
    const cluster = await startFreeCluster({ nodes: worker("v1.13.8") });
    const node = cluster.node("talos-w01");
    await node.setFault({ kind: "never-returns" });
    await node.reboot();
    expect(node.machine.power).toBe("restarting");
    await node.setFault(undefined);
    await node.until(({ isUp }) => isUp);
    expect(node.machine.isUp).toBe(true);
  });
});

describe("Upgrade before Talos 1.13", () => {
  test.each([
    { stage: false, boots: 1 },
    { stage: true, boots: 2 },
  ])("installs and reboots by itself; staged: $stage", async ({ stage, boots }) => {
    const cluster = await startFreeCluster({ nodes: worker("v1.12.4"), images });
    const node = cluster.node("talos-w01");
    const ids = new Set<string>();
    node.machine.onChange(({ bootId }) => ids.add(bootId));
    await openTalosApi(cluster).machine.upgrade({ image: installerImage("v1.12.6"), stage });
    await node.until(({ isUp, version }) => isUp && version === "v1.12.6");
    expect(ids.size - 1).toBe(boots);
    expect(systemOf(node)).toMatchObject({ schematic: twoExtensions.id });
    expect([...node.machine.disk.meta.keys()]).toEqual([9]);
  });

  test("comes back with the old version when the installer fails", async () => {
    const cluster = await startFreeCluster({ nodes: worker("v1.12.4") });
    const node = cluster.node("talos-w01");
    await node.setFault({ kind: "installer-exit", code: 1 });
    const { bootId } = node.machine;
    await openTalosApi(cluster).machine.upgrade({ image: installerImage("v1.12.6") });
    await node.until((machine) => machine.isUp && machine.bootId !== bootId);
    expect(node.machine.version).toBe("v1.12.4");
  });

  test.each<{ name: string; image: string; text: string }>([
    { name: "no registry has", image: installerImage("v1.19.0"), text: "not found" },
    { name: "isn't an installer", image: "registry.k8s.io/pause:3.10", text: "/bin/installer" },
  ])("refuses an image that $name", async ({ image, text }) => {
    const cluster = await startFreeCluster({ nodes: worker("v1.12.4") });
    const failure = await failureOf(openTalosApi(cluster).machine.upgrade({ image }));
    expect(failure).toEqual([Code.Unknown, expect.stringContaining(text)]);
  });

  const controlPlanes = (count: number) =>
    Array.from({ length: count }, (_, index) => ({
      ...{ name: `talos-m0${index + 1}`, role: "controlplane" as const, version: "v1.12.4" },
    }));

  test.each([
    { members: 2, force: false, preserve: false, text: "insufficient to maintain quorum" },
    { members: 2, force: true, preserve: false, text: undefined },
    { members: 2, force: false, preserve: true, text: undefined },
    { members: 1, force: false, preserve: false, text: undefined },
  ])("of $members members, forced: $force, preserving: $preserve", async ({ members, force, preserve, text }) => {
    const cluster = await startFreeCluster({ nodes: controlPlanes(members), timing: { drainMs: 3_600_000 } });
    const image = installerImage("v1.12.6");
    const failure = await failureOf(openTalosApi(cluster).machine.upgrade({ image, force, preserve }));
    expect(failure?.[1].includes(text ?? "") ?? text).toBe(text === undefined ? undefined : true);
  });

  test("refuses while a member is not healthy", async () => {
    const cluster = await startFreeCluster({ nodes: controlPlanes(3) });
    await cluster.node("talos-m03").setFault({ kind: "member-unhealthy" });
    const failure = await failureOf(openTalosApi(cluster).machine.upgrade({ image: installerImage("v1.12.6") }));
    expect(failure).toEqual([Code.Unknown, expect.stringContaining("is not healthy")]);
  });
});
