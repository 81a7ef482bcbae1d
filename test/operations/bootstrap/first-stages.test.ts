import assert from "node:assert/strict";
import { describe, expect, test, vi } from "vitest";
import { parseCommand } from "../../../src/chatops/parse-command.ts";
import { errorsOf } from "../../../src/health/gate.ts";
import { hasWork } from "../../../src/report/operation/operation-plan.ts";
import { terminalProgress } from "../../../src/report/operation/terminal-progress.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { operateScene, type Scene } from "../../support/world/operate-scene.ts";

const nodes = (["m2", "m1", "m3"] as const).map((name) => ({ name, role: "controlplane" as const }));
const desired = `cluster: { controlPlane: { endpoint: "https://10.0.0.10:6443" } }
machine: { type: controlplane, ca: { crt: Y2VydGlmaWNhdGU=, key: cHJpdmF0ZSBrZXk= }, install: { disk: /dev/sda } }
`;
const command = "bootstrap --confirm main";
const build = ["apply-first m2", "apply-first m1", "apply-first m3", "bootstrap m1"];

async function withEmpty(names: readonly string[] = ["m1", "m2", "m3"]): Promise<Scene> {
  const scene = await operateScene({ nodes, desired });
  for (const name of names) scene.world.swapMachine(scene.world.at(name));
  return scene;
}

const callsOf = ({ world }: Scene) => world.log.filter((line) => /^(apply-first|bootstrap|overwrite) /.test(line));
const endOf = async (running: ReturnType<Scene["operate"]>) => {
  const progress = (await running)?.progress;
  return progress?.reason?.code ?? progress?.state;
};

describe("bootstrap", () => {
  test.each([1, 2, 3, 4, 5, 6].flatMap((at) => [false, true].map((after) => ({ at, after }))))(
    "sends each call once after a kill at write $at (took effect: $after)",
    async (kill) => {
      const scene = await withEmpty();
      expect(await scene.operate(command, { process: scene.world.process("killed", kill) })).toBeUndefined();
      expect(await endOf(scene.operate(command))).toBe("succeeded");
      expect(callsOf(scene)).toEqual(build);
      expect((await scene.prepare(command)).stages?.filter(({ unchanged }) => !unchanged)).toEqual([]);
    },
  );

  test("repeats no call whose answer was lost", async () => {
    const scene = await withEmpty();
    const process = scene.world.process("laptop");
    process.afterWrite = (what) => {
      if (build.includes(what)) throw new UserError("no answer", { code: "unreachable" });
    };
    expect(await endOf(scene.operate(command, { process }))).toBe("succeeded");
    expect(callsOf(scene)).toEqual(build);
  });

  test("fails if a node breaks within the stabilization time", async () => {
    const scene = await withEmpty();
    scene.world.defects = ({ node }) =>
      node.name === "m3" && scene.world.hasQuorum ? [{ part: "node", afterMs: 30_000 }] : [];
    expect(await endOf(scene.operate(command))).toBe("stage_timeout");
  });

  test("can be resumed with continue once it has the lock", async () => {
    const scene = await withEmpty();
    scene.world.at("m3").fault = "kubelet-down";
    expect((await scene.operate(command))?.progress.reason).toMatchObject({
      code: "stage_timeout",
      message: expect.stringMatching(/stage wait .* m3: registered, but not Ready/),
    });
    scene.world.at("m3").kubeletReady = true;
    expect(await endOf(scene.continue())).toBe("succeeded");
  });

  test("has work until the journal of an interrupted run is closed", async () => {
    const scene = await withEmpty();
    await scene.operate(command, { process: scene.world.process("killed", { at: 7, after: true }) });
    await scene.world.time.elapse(300_000);
    const isPending = async (line: string) => hasWork(await scene.prepare(line));
    expect([await isPending(command), await isPending("bootstrap talos")]).toEqual([true, false]);
    await scene.operate(command);
    expect([await isPending(command), scene.world.record]).toEqual([false, undefined]);
  });

  test("keeps an unfinished journal that it finds only when the API comes back", async () => {
    const scene = await withEmpty([]);
    await scene.operate("reboot m3", { process: scene.world.process("killed", { at: 2, after: true }) });
    scene.world.cutOff("kubernetes", 30_000);
    expect(await endOf(scene.operate(command))).toBe("gate_refused");
    expect(scene.world.record?.command).toBe("reboot m3");
  });

  test("lets an empty first node join the existing members, once the old machine is no longer Ready", async () => {
    const scene = await withEmpty(["m1"]);
    expect((await scene.prepare(command)).findings[0]?.code).toBe("node_still_running");
    await scene.world.time.elapse(60_000);
    expect(await endOf(scene.operate(command))).toBe("succeeded");
    expect(callsOf(scene)).toEqual(["apply-first m1"]);
  });

  test("refuses a cluster that has lost its quorum", async () => {
    const scene = await withEmpty(["m1", "m2"]);
    expect(await endOf(scene.operate(command))).toBe("gate_refused");
    expect(callsOf(scene)).toEqual([]);
  });

  test("starts no etcd while a control plane node doesn't answer, and names it at the deadline", async () => {
    const scene = await withEmpty();
    await scene.operate("bootstrap talos");
    scene.world.unreachable.add("m3");
    expect((await scene.operate("bootstrap kubernetes"))?.progress.reason).toMatchObject({
      code: "stage_timeout",
      message: expect.stringContaining("m3: no answer"),
    });
    expect(callsOf(scene)).toEqual(build.slice(0, 3));
  });

  test.each([command, "bootstrap kubernetes"])(
    "`%s` stops soon for a machine that it sends no config",
    async (line) => {
      const scene = await withEmpty();
      const { world } = scene;
      await scene.operate("bootstrap talos");
      world.swapMachine(world.at("m3"));
      world.unreachable.add("m3");
      world.time.after(90_000, () => world.unreachable.delete("m3"));
      const startedAt = world.time.now();

      expect(await endOf(scene.operate(line))).toBe("stage_timeout");
      expect(world.time.now() - startedAt).toBeLessThan(180_000);
      expect(await endOf(scene.operate(command))).toBe("succeeded");
    },
  );

  test.each(["kubeconfig", "wait", "talos wait"])("refuses the stages `%s`, which start no etcd", async (stages) => {
    const scene = await withEmpty();
    const refusals = async () =>
      errorsOf((await scene.prepare(`bootstrap ${stages}`)).findings).map(({ code }) => code);

    expect(await refusals()).toEqual(["kubernetes_unreadable"]);
    await scene.operate("bootstrap talos");
    expect(await refusals()).toEqual(["kubernetes_unreadable"]);
    await scene.operate("bootstrap kubernetes");
    expect(await refusals()).toEqual([]);
  });

  test("starts no etcd while machines outside the repository serve the Kubernetes API", async () => {
    const scene = await withEmpty();
    await scene.world.time.elapse(60_000);
    vi.spyOn(scene.world, "hasApi", "get").mockReturnValue(true);
    expect(await endOf(scene.operate(command))).toBe("gate_refused");
    expect(callsOf(scene)).toEqual(build.slice(0, 3));
  });

  test("saves the kubeconfig again if it is out of date after the last stage", async () => {
    const kubeconfigFile = { path: "config", isCurrent: async () => false, save: async () => "saved" };
    const result = await (await withEmpty()).operate(command, { kubeconfigFile });
    expect(result?.progress.steps.slice(-2)).toMatchObject([{ name: "flux" }, { name: "kubeconfig", detail: "saved" }]);
  });

  test("names the data that is lost, and overwrites none that the approver didn't see", async () => {
    const scene = await withEmpty();
    const approval = { digest: (await scene.prepare(command)).digest.value };
    scene.world.at("m3").partitions = ["photos"];
    const result = await scene.operate(command, { approval });
    expect(result?.progress.reason?.code).toBe("plan_changed");
    expect(result?.prepared.stages?.[0]?.consequences).toEqual([expect.stringMatching(/^m3 .*photos/)]);
    expect(callsOf(scene)).toEqual([]);
  });

  test("stops after the current stage", async () => {
    const scene = await withEmpty();
    const stop = new AbortController();
    const process = { ...scene.world.process("laptop"), afterWrite: () => stop.abort() };
    expect(await endOf(scene.operate(command, { process, stop: stop.signal }))).toBe("cancelled");
    expect(callsOf(scene)).toEqual(build.slice(0, 3));
  });

  test("draws one line per stage, within the terminal's size", async () => {
    const scene = await withEmpty();
    scene.world.at("m3").fault = "never-returns";
    const result = await scene.operate("bootstrap talos kubernetes wait");
    assert(result);
    expect(
      terminalProgress(result.progress, { color: false, width: 44, height: 3, now: scene.world.time.now() }).slice(1),
    ).toEqual(["  talos       failed       30 min  m3: no a…", "  kubernetes  not started"]);
  });

  test("keeps the journal of an operation that left a node cordoned", async () => {
    const scene = await operateScene({ nodes, desired, faults: { m3: "never-returns" } });
    await scene.operate("reboot m3");
    expect(await endOf(scene.operate(command))).toBe("gate_refused");
    expect(scene.world.record?.command).toBe("reboot m3");
  });

  test("needs the cluster's name, and known stages", async () => {
    expect(parseCommand("bootstrap apps,crds")).toMatchObject({
      kind: "unconfirmed",
      command: { stages: ["crds", "apps"] },
    });
    expect(parseCommand("bootstrap tallos")).toMatchObject({ problem: { nearest: "talos" } });
    await expect((await withEmpty()).operate("bootstrap --confirm test")).rejects.toMatchObject({
      code: "confirmation_missing",
    });
  });
});
