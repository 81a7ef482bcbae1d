import { describe, expect, it } from "vitest";
import { errorsOf } from "../../../src/health/gate.ts";
import { mergeScene } from "../../support/world/merge-scene.ts";
import { operateScene, type SceneOptions } from "../../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, syncing, versionedConfig } from "../../support/world/sync-configs.ts";
import type { World, WorldNode } from "../../support/world/world.ts";

const good = versionedConfig();
const breaking = (part: string, more = "") =>
  versionedConfig({ machine: `${more}  nodeLabels: { a: breaks-${part} }\n` });
const controlPlane = ["m1", "m2", "m3"];
const single = [{ name: "m1", role: "controlplane" }] as const;
const check = "    checks:\n      - { apiVersion: v1, kind: Thing, expr: status.ok }\n";
const closedWindow = '    windows: [{ from: "02:00", to: "03:00", timezone: UTC }]\n';

async function damage(world: World, names: readonly string[], config: string): Promise<void> {
  for (const name of names) {
    world.at(name).config = Buffer.from(config);
    world.follow(world.at(name));
    await world.time.elapse(60_000);
  }
  world.violations.length = 0;
}

/** The named nodes have the bad config, and the repository has the good one again. */
async function damagedScene(names: readonly string[], bad: string, options: SceneOptions = {}) {
  const scene = await operateScene({ config: good, ...options });
  await damage(scene.world, names, bad);
  return scene;
}

const changedNodes = ({ log }: World) => [...new Set(log.flatMap((line) => /^apply-\S+ (\S+)/.exec(line)?.[1] ?? []))];
const hasBadConfig = ({ nodes }: World) => nodes.some(({ config }) => Buffer.from(config).includes("breaks-"));

describe.each(["sync", "apply all"])("%s of a reverting commit", (line) => {
  it.each([
    { part: "kube-apiserver", names: controlPlane, more: "" },
    { part: "kube-apiserver", names: controlPlane, more: needsReboot },
    { part: "kube-apiserver", names: ["m1"], more: "", nodes: single },
    { part: "kube-apiserver", names: ["m1"], more: needsReboot, nodes: single },
    { part: "etcd", names: ["m1"], more: needsReboot, nodes: single },
    { part: "etcd", names: ["m2"], more: needsReboot },
    { part: "kube-scheduler", names: controlPlane, more: needsReboot },
    { part: "kubelet", names: ["m2", "w1"], more: needsReboot },
    { part: "node", names: [...controlPlane, "w1"], more: "" },
  ])(
    "repairs $part on $names, despite a false check and a closed window (%#)",
    async ({ part, names, more, ...options }) => {
      const { world, prepare, operate } = await damagedScene(names, breaking(part, more), {
        ...options,
        settings: check + closedWindow,
      });
      world.resources = () => [{ status: { ok: !hasBadConfig(world) } }];

      const plan = await prepare(line);
      expect(errorsOf(plan.findings)).toEqual([]);
      const result = await operate(line, { approval: { digest: plan.digest.value } });

      expect([result?.progress.state, result?.progress.reason]).toEqual(["succeeded", undefined]);
      expect([changedNodes(world), hasBadConfig(world), world.lease, world.record]).toEqual([
        names,
        false,
        undefined,
        undefined,
      ]);
    },
  );

  it("changes the damaged node before the healthy ones", async () => {
    const desired = versionedConfig({ machine: needsReboot });
    const { world, operate } = await damagedScene(["m3"], breaking("etcd"), { desired });
    expect((await operate(line))?.progress.state).toBe("succeeded");
    expect(changedNodes(world)).toEqual(["m3", "w1", "m2", "m1"]);
  });

  it("takes over the lock, the journal and the cordon of the operation that failed", async () => {
    const { world, operate } = await operateScene({ config: good });
    const process = world.process("killed");
    process.afterWrite = (what) => Object.assign(process, { dead: what === "cordon m1" });
    await operate("reboot m1", { process });
    await damage(world, controlPlane, breaking("kube-apiserver"));

    expect((await operate(line))?.progress.state).toBe("succeeded");
    expect([world.at("m1").cordon, world.record]).toEqual([undefined, undefined]);
  });

  it("stops if another process gets the lock when the API is back", async () => {
    const { world, operate } = await damagedScene(controlPlane, breaking("kube-apiserver"));
    const process = world.process("repair");
    const lease = () => ({
      process: world.process("other"),
      lost: new AbortController(),
      abort: new AbortController(),
    });
    process.afterWrite = () => Object.assign(world, { lease: lease() });

    expect((await operate(line, { process }))?.progress.reason?.code).toBe("lock_held");
    expect(changedNodes(world)).toEqual(["m1"]);
  });

  it.each([
    { name: "one API server runs", names: ["m1", "m2"], silent: "kubernetes" },
    { name: "a control plane node is silent", names: controlPlane, silent: "m3" },
  ])("doesn't start without the lock if $name", async ({ names, silent }) => {
    const { world, prepare, operate } = await damagedScene(names, breaking("kube-apiserver"));
    world.unreachable.add(silent);
    expect(errorsOf((await prepare(line)).findings).map(({ code }) => code)).toContain("lock_unavailable");
    expect([(await operate(line))?.progress.state, changedNodes(world)]).toEqual(["refused", []]);
  });

  it("waits for the lock if the API server only restarts", async () => {
    const { world, operate } = await operateScene({
      nodes: single,
      config: good,
      desired: versionedConfig({ machine: needsNoReboot }),
    });
    world.defects = () => [{ part: "kube-apiserver", afterMs: 0 }];
    await damage(world, ["m1"], good);
    world.time.after(40_000, () => {
      world.defects = () => [];
      world.follow(world.at("m1"));
    });
    await operate(line);
    expect(world.log.find((what) => what === "save" || what.startsWith("apply"))).toBe("save");
  });

  it("doesn't reboot a damaged node that the quorum needs", async () => {
    const { world, operate } = await damagedScene(["m1"], breaking("kube-scheduler", needsReboot));
    world.defects = ({ node }) => (node.name === "m2" ? [{ part: "etcd", afterMs: 0 }] : []);
    await damage(world, ["m2"], good);
    const result = await operate(line);
    expect([errorsOf(result?.prepared.findings ?? []).map(({ code }) => code), changedNodes(world)]).toEqual([
      ["etcd_quorum"],
      [],
    ]);
  });

  it("repairs a failed etcd member before another damaged node reboots", async () => {
    const { world, operate } = await damagedScene(["m1"], breaking("kube-scheduler", needsReboot));
    await damage(world, ["m2"], breaking("etcd", needsReboot));
    expect([(await operate(line))?.progress.state, changedNodes(world)]).toEqual(["succeeded", ["m2", "m1"]]);
  });
});

it.each(["v1.34.2", "v1.35.0"])("sync takes back the image %s of the only API server", async (version) => {
  const { world, operate } = await operateScene({ nodes: single, config: good });
  world.defects = ({ config }) =>
    Buffer.from(config).includes(version) ? [{ part: "kube-apiserver", afterMs: 0 }] : [];
  await damage(world, ["m1"], good.replace("apiserver:v1.34.1", `apiserver:${version}`));
  expect([world.hasApi, (await operate("sync"))?.progress.state, world.hasApi]).toEqual([false, "succeeded", true]);
});

describe("a change that has broken one node", () => {
  const bad = breaking("kube-apiserver");

  it.each(["sync", "sync m3", "apply all", "apply m3 --mode staged"])("doesn't spread with %s", async (line) => {
    const { world, prepare, operate } = await damagedScene(["m2"], bad, { desired: bad });
    expect(errorsOf((await prepare(line)).findings)).toMatchObject([{ code: "node_damaged" }]);
    expect([(await operate(line))?.progress.state, changedNodes(world)]).toEqual(["refused", []]);
  });

  it("doesn't spread with a commit that fails to repair it", async () => {
    const { world, operate } = await damagedScene(["m2"], bad, { desired: breaking("kube-apiserver", needsNoReboot) });
    expect([(await operate("sync"))?.progress.state, changedNodes(world)]).toEqual(["paused", ["m2"]]);
  });

  it("doesn't spread behind the repair of another node", async () => {
    const { world, operate } = await damagedScene(["m2"], bad, { desired: bad });
    await damage(world, ["w1"], breaking("node"));
    expect([(await operate("sync"))?.progress.state, changedNodes(world)]).toEqual(["paused", ["w1"]]);
  });

  it("reaches a healthy node with consent", async () => {
    const { operate } = await damagedScene(["m2"], bad, { desired: bad });
    expect((await operate("sync w1 --allow unhealthy-nodes"))?.progress.state).toBe("succeeded");
  });
});

describe("a merge while the Kubernetes API is down", () => {
  async function mergeRevert() {
    const scene = await mergeScene();
    scene.push({ breaksApi: true });
    await damage(scene.world, controlPlane, scene.configAt(scene.head));
    return { scene, world: scene.world, pull: scene.merge(await scene.open({ breaksApi: false })) };
  }

  it("repairs it unattended", async () => {
    const { scene, world, pull } = await mergeRevert();
    expect(world.hasApi).toBe(false);
    await scene.run();
    expect([pull.outcome, changedNodes(world), world.hasApi]).toEqual(["succeeded", controlPlane, true]);
  });

  it("keeps waiting if it is old, because a person's lock may have held it back", async () => {
    const { scene, world, pull } = await mergeRevert();
    await world.time.elapse(2 * 3_600_000);
    await expect(scene.run()).rejects.toMatchObject({ code: "kubernetes_unreachable" });
    expect([pull.notice?.kind, changedNodes(world)]).toEqual(["waiting", []]);
  });
});

describe("a change that has broken only a check", () => {
  const marked = ({ nodes }: World) =>
    nodes.filter(({ config }) => /MARK|max_map/.test(Buffer.from(config).toString())).length;

  it.each([
    { machine: needsNoReboot, failsAt: 3 },
    { machine: needsReboot, failsAt: 1 },
  ])("is reverted on the $failsAt nodes that the paused sync has changed", async ({ machine, failsAt }) => {
    const settings = `${check}    operations: { autoRevert: false }\n`;
    const options = { config: good, desired: versionedConfig({ machine }), settings };
    const { world, operate } = await operateScene(options);
    world.resources = () => [{ status: { ok: marked(world) < failsAt } }];
    expect([(await operate("sync"))?.progress.state, marked(world)]).toEqual(["paused", failsAt]);

    world.resources = () => [{ status: { ok: marked(world) === 0 } }];
    options.desired = good;
    expect([(await operate("sync"))?.progress.state, marked(world)]).toEqual(["succeeded", 0]);
  });

  it("needs consent for a reboot without such a journal", async () => {
    const { world, operate } = await operateScene({
      config: versionedConfig({ machine: needsReboot }),
      desired: good,
      settings: check,
    });
    world.resources = () => [{ status: { ok: marked(world) === 0 } }];
    expect([(await operate("sync"))?.progress.state, marked(world)]).toEqual(["paused", 4]);
    expect((await operate("sync --allow failing-checks"))?.progress.state).toBe("succeeded");
  });

  it("gets its Kubernetes version back although the check fails, after a paused upgrade", async () => {
    const settings = `${check}    operations: { autoRevert: false }\n`;
    const options = { ...syncing({}, { kubernetes: "v1.34.2" }), settings };
    const { world, operate } = await operateScene(options);
    const isBad = ({ components }: WorldNode) => components.get("kubelet")?.image.endsWith("v1.34.2");
    world.resources = () => [{ status: { ok: !world.nodes.some(isBad) } }];
    expect((await operate("sync"))?.progress.state).toBe("paused");

    options.desired = good;
    expect((await operate("sync --allow downgrade"))?.progress.state).toBe("succeeded");
    expect(world.nodes.filter(isBad)).toEqual([]);
  });
});

it("a repair has the lock while it watches the first node", async () => {
  const { world, operate } = await damagedScene(["m1"], breaking("kube-apiserver"), { nodes: single });
  const holders = new Set<string | undefined>();
  await operate("sync", {
    onOperation: ({ nodes }) => {
      if (nodes[0]?.steps.at(-1)?.detail?.startsWith("must stay")) holders.add(world.lease?.process.holder.name);
    },
  });
  expect([...holders]).toEqual(["laptop"]);
});
