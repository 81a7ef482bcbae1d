import { describe, expect, it } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { errorsOf } from "../../src/health/gate.ts";
import { inspectCluster } from "../../src/report/inspect/inspect-cluster.ts";
import { operateScene, portsOf, type Scene, type SceneOptions } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";
import { threeAndOne } from "../support/world/world.ts";

const nodes = [...threeAndOne, { name: "w2", role: "worker" }] as const;
const mayBeOff = "    operations: { mayBeOff: [w2] }\n";
const newConfig = syncing({}, { machine: needsNoReboot });
const newTalos = syncing({}, { talos: "v1.13.9" });

async function switchOff({ world }: Scene, name = "w2"): Promise<void> {
  world.goDown(world.at(name), "off");
  await world.time.elapse(60_000);
}

async function switchOn({ world }: Scene): Promise<void> {
  world.boot(world.at("w2"));
  await world.time.elapse(120_000);
}

async function withWorkerOff(options: SceneOptions): Promise<Scene> {
  const scene = await operateScene(Object.assign(options, { nodes }));
  await switchOff(scene);
  return scene;
}

const errorsIn = async (scene: Scene, line: string) => errorsOf((await scene.prepare(line)).findings);
const writesTo = ({ world }: Scene, name: string) => world.log.filter((line) => line.endsWith(` ${name}`));
const kubeletOf = ({ world }: Scene, name: string) => world.at(name).components.get("kubelet")?.image.split(":")[1];

describe("a worker that was shut down", () => {
  it.each([
    { line: "sync", options: newConfig },
    { line: "sync w1", options: newTalos },
    { line: "reboot m2", options: syncing({}, {}) },
    { line: "upgrade-k8s", options: syncing({}, { kubernetes: "v1.34.2" }) },
  ])("refuses `$line` with a hint whose command succeeds", async ({ line, options }) => {
    const scene = await operateScene({ nodes, ...options });
    await scene.operate("shutdown w2");
    scene.world.log.length = 0;

    const refused = await scene.operate(line);
    const result = await scene.operate(`${line} --exclude w2`);

    expect(refused?.progress.state).toBe("refused");
    expect(refused?.progress.reason?.hint).toContain(`run \`${line} --exclude w2\``);
    expect(result?.progress).toMatchObject({ state: "succeeded" });
    expect(result?.progress.findings).toContainEqual(expect.objectContaining({ code: "node_left_out", node: "w2" }));
    expect(writesTo(scene, "w2")).toEqual([]);
  });

  it("is left out if it may be off, and the next sync catches it up", async () => {
    const scene = await operateScene({ nodes, ...newTalos, settings: mayBeOff });
    await scene.operate("shutdown w2");

    const first = await scene.operate("sync");
    await switchOn(scene);
    const second = await scene.operate("sync");

    expect(first?.progress.findings).toContainEqual(expect.objectContaining({ code: "node_off", node: "w2" }));
    expect(first?.progress.steps.find(({ name }) => name === "diff")?.detail).toContain(
      "apart from the skipped workers",
    );
    expect(second?.progress).toMatchObject({ state: "succeeded", findings: [] });
    expect(scene.world.nodes.map(({ runs }) => runs.version)).toEqual(nodes.map(() => "v1.13.9"));
  });
});

describe("a worker in maintenance mode", () => {
  it.each([
    { registered: false, state: "succeeded", finding: { code: "node_left_out", hint: "Run `join w2` to add it." } },
    { registered: true, state: "refused", finding: { code: "node_unreachable" } },
  ])("ends a sync as $state if Kubernetes knows it: $registered", async ({ registered, state, finding }) => {
    const scene = await operateScene({ nodes, ...newConfig });
    scene.world.swapMachine(scene.world.at("w2"));
    scene.world.at("w2").registered = registered;

    const result = await scene.operate("sync");

    expect(result?.progress.state).toBe(state);
    expect(result?.progress.findings).toContainEqual(expect.objectContaining(finding));
  });
});

it.each([true, false])("a sync offers join for a silent worker, unless Kubernetes knows it: %s", async (registered) => {
  const scene = await operateScene({ nodes, ...newConfig });
  scene.world.unreachable.add("w2");
  scene.world.at("w2").registered = registered;

  const result = await scene.operate("sync");

  expect(JSON.stringify(result?.progress.findings).includes("join w2")).toBe(!registered);
});

describe("operations.mayBeOff", () => {
  it("doesn't tolerate a worker that Kubernetes shows as Ready", async () => {
    const scene = await operateScene({ nodes, ...newConfig, settings: mayBeOff });
    scene.world.unreachable.add("w2");

    expect(await errorsIn(scene, "sync")).toMatchObject([{ node: "w2", hint: expect.stringContaining("as Ready") }]);
  });

  it("doesn't tolerate a worker while only the runner can't reach Kubernetes", async () => {
    const scene = await withWorkerOff({ ...newConfig, settings: mayBeOff });
    scene.world.unreachable.add("kubernetes");

    expect(await errorsIn(scene, "sync --without-lock")).toContainEqual(expect.objectContaining({ node: "w2" }));
  });

  it.each(["cordon", "journal"] as const)("doesn't tolerate a worker that we took down, by its %s", async (trace) => {
    const settings = "    operations: { mayBeOff: [workers] }\n";
    const scene = await operateScene({
      nodes,
      ...newTalos,
      settings,
      faults: { w1: "never-returns" },
      violations: ["left-cordoned"],
    });
    await scene.operate("sync");
    const erase = {
      cordon: () => (scene.world.record = undefined),
      journal: () => (scene.world.at("w1").cordon = undefined),
    };
    erase[trace]();

    const again = await scene.operate("sync");

    expect(again?.progress.state).toBe("refused");
    expect(scene.world.at("w2").runs.version).toBe("v1.13.8");
  });

  it("doesn't tolerate such a worker for `continue`", async () => {
    const settings = "    operations: { mayBeOff: [workers] }\n";
    const scene = await operateScene({ nodes, ...newTalos, settings, faults: { w1: "never-returns" } });
    await scene.operate("sync");

    await scene.continue();

    expect(scene.world.at("w2").runs.version).toBe("v1.13.8");
  });

  describe("with a worker that a config without a reboot has killed", () => {
    async function killed(): Promise<Scene> {
      const scene = await operateScene({ nodes, ...newConfig, settings: "    operations: { mayBeOff: [workers] }\n" });
      const { world } = scene;
      const process = world.process("first");
      process.afterWrite = (what) => {
        if (what === "apply-try w1") world.goDown(world.at("w1"), "off");
      };
      await scene.operate("sync", { process });
      await world.time.elapse(120_000);
      return scene;
    }

    it.each(["sync m2", "apply m2", "sync w2"])(
      "doesn't let `%s` replace the journal that knows of it",
      async (line) => {
        const scene = await killed();

        const other = await scene.operate(line);
        const again = await scene.operate("sync");

        expect(writesTo(scene, "w2")).toEqual([]);
        expect(other?.progress.reason?.hint).toContain(`run \`${line} --exclude w1\``);
        expect(again?.progress.state).toBe("refused");
      },
    );

    it("goes on if a person excludes it", async () => {
      const scene = await killed();

      expect((await scene.operate("sync m2 --exclude w1"))?.progress.state).toBe("succeeded");
    });

    it("goes on if it answers again", async () => {
      const scene = await killed();
      scene.world.boot(scene.world.at("w1"));
      await scene.world.time.elapse(120_000);

      expect(await errorsIn(scene, "sync m2")).toEqual([]);
    });
  });

  it("binds the approval to the workers that are off", async () => {
    const scene = await operateScene({ nodes, settings: mayBeOff });
    const { value: digest, parts } = (await scene.prepare("reboot m2")).digest;
    await switchOff(scene);

    const result = await scene.operate("reboot m2", { approval: { digest, parts } });

    expect(result?.progress.reason).toMatchObject({
      code: "plan_changed",
      message: expect.stringContaining("the availability of w2"),
    });
  });

  it("keeps a worker out of a resumed sync, even if it is back", async () => {
    const scene = await withWorkerOff({ ...newTalos, settings: mayBeOff });
    const process = scene.world.process("killed");
    process.afterWrite = (what) => {
      process.dead = what === "reboot w1";
    };
    await scene.operate("sync", { process });
    await switchOn(scene);

    const result = await scene.continue();

    expect(result?.progress).toMatchObject({ state: "succeeded" });
    expect(writesTo(scene, "w2")).toEqual([]);
  });

  it.each([
    { settings: mayBeOff, code: "node_off", severity: "warning" },
    { settings: "", code: "node_unreachable", severity: "error" },
  ])("makes `health` report $code", async ({ settings, code, severity }) => {
    const scene = await withWorkerOff({ settings });
    const { cluster, files } = scene.request("sync");
    const { access } = portsOf(scene.world, scene.world.process("laptop"), {});
    const ports = { openAccess: async () => access, redactor: createRedactor(), now: 0 };

    const request = { cluster, files, selectors: ["all"], runsChecks: true };
    const { findings } = await inspectCluster(request, ports, new AbortController());

    expect(findings.filter(({ node }) => node === "w2")).toMatchObject([{ code, severity }]);
  });

  it("leaves the quorum rules as they are", async () => {
    const scene = await withWorkerOff({ settings: mayBeOff });
    await switchOff(scene, "m3");

    expect(await errorsIn(scene, "reboot m2")).toContainEqual(expect.objectContaining({ code: "etcd_quorum" }));
  });
});

describe("an excluded worker", () => {
  const settings = "    operations: { exclude: [w2] }\n";

  it("is left alone while it is damaged, unless a command gives its name", async () => {
    const scene = await operateScene({ nodes, ...newConfig, settings });
    scene.world.at("w2").kubeletReady = false;

    const result = await scene.operate("sync");

    expect(result?.progress.state).toBe("succeeded");
    expect(writesTo(scene, "w2")).toEqual([]);
    expect((await scene.prepare("sync w2")).nodes).toMatchObject([{ node: { name: "w2" }, unchanged: false }]);
  });

  it.each([
    { line: "sync --exclude w1,m*", code: "input_invalid", message: "m1, which is a control plane node" },
    { line: "sync --exclude w9", code: "node_unknown", message: '--exclude: Cannot find a node "w9"' },
    { line: "reboot workers --exclude w1", code: "input_invalid", message: "No node is left" },
  ])("can't be chosen with `$line`", async ({ line, code, message }) => {
    const scene = await operateScene({ nodes, settings });

    await expect(scene.prepare(line)).rejects.toMatchObject({ code, message: expect.stringContaining(message) });
  });
});

it.each(["on", "off"])("a control plane node that is %s can't be left out by calling it a worker", async (power) => {
  const declared = nodes.map((node) => (node.name === "m3" ? { ...node, role: "worker" as const } : node));
  const { cluster } = (await operateScene({ nodes: declared })).request("sync");
  const repository = { cluster, files: { "talos/base.yaml": newConfig.desired } };
  const scene = await operateScene({ nodes, ...newConfig, repository });
  if (power === "off") await switchOff(scene, "m3");

  await expect(scene.operate("sync --exclude m3")).rejects.toThrow("is registered as a control plane node");
});

it.each([
  { flags: "--exclude w2", warnings: 1 },
  { flags: "--exclude w2 --allow identity", warnings: 1 },
  { flags: "--allow identity", warnings: 0 },
])("a new endpoint with $flags gives $warnings warnings of workers that it cuts off", async ({ flags, warnings }) => {
  const configFor = (host: string) => `${versionedConfig()}  controlPlane: { endpoint: "https://${host}:6443" }\n`;
  const scene = await operateScene({ nodes, config: configFor("old.example"), desired: configFor("new.example") });

  const { findings } = await scene.prepare(`sync ${flags}`);

  expect(findings.filter(({ message }) => /cut off.*: w2$/.test(message))).toHaveLength(warnings);
});

describe("the versions of an absent worker", () => {
  it("catch up over two minor versions of Talos and Kubernetes", async () => {
    const live = { talos: "v1.11.6", kubernetes: "v1.32.13" };
    const scene = await withWorkerOff({
      ...syncing(live, { talos: "v1.13.9", kubernetes: "v1.34.1" }),
      settings: mayBeOff,
    });

    const first = await scene.operate("sync");
    const idle = await scene.prepare("sync");
    await switchOn(scene);
    const second = await scene.operate("sync");

    expect(first?.progress.findings).toContainEqual(expect.objectContaining({ code: "change_not_active" }));
    expect([first?.progress.reason, second?.progress.reason]).toEqual([undefined, undefined]);
    expect(idle.nodes.filter(({ unchanged }) => !unchanged)).toEqual([]);
    expect([scene.world.at("w2").runs.version, kubeletOf(scene, "w2")]).toEqual(["v1.13.9", "v1.34.1"]);
  });

  it.each([
    { live: { kubernetes: "v1.31.14" }, desired: { kubernetes: "v1.35.4" }, why: "4 minor versions older" },
    { live: { talos: "v1.11.6" }, desired: { talos: "v1.13.9", kubernetes: "v1.35.4" }, why: "its Talos v1.11.6" },
  ])("refuse a sync after which $why", async ({ live, desired, why }) => {
    const scene = await withWorkerOff({ ...syncing(live, desired), settings: mayBeOff });

    expect(await errorsIn(scene, "sync")).toMatchObject([
      { code: "kubernetes_skew", message: expect.stringContaining(why) },
    ]);
  });

  it("refuse `upgrade-k8s` too", async () => {
    const scene = await withWorkerOff({ config: versionedConfig(), settings: mayBeOff });
    scene.world.at("w2").components = new Map([["kubelet", { image: "kubelet:v1.31.14", ready: true }]]);

    expect(await errorsIn(scene, "upgrade-k8s v1.35.4")).toMatchObject([{ code: "kubernetes_skew", node: "w2" }]);
  });

  it("give a warning if Kubernetes doesn't know them", async () => {
    const scene = await withWorkerOff({ ...syncing({}, { kubernetes: "v1.34.2" }), settings: mayBeOff });
    scene.world.at("w2").registered = false;

    const { findings } = await scene.prepare("sync");

    expect(findings).toContainEqual(expect.objectContaining({ code: "version_unchecked", node: "w2" }));
  });
});

describe("a sync whose Talos upgrade needs a newer kube-proxy", () => {
  const both = () => syncing({ talos: "v1.12.6", kubernetes: "v1.30.1" }, { talos: "v1.13.9", kubernetes: "v1.31.1" });

  it("is refused in the plan while a worker that is off holds up the rollout", async () => {
    const scene = await withWorkerOff(both());

    const errors = await errorsIn(scene, "sync --exclude w2");

    expect(errors).toMatchObject([{ code: "kubernetes_skew", evidence: ["w2: not Ready"] }]);
  });

  it("succeeds if the excluded worker is on", async () => {
    const scene = await operateScene({ nodes, ...both() });

    expect((await scene.operate("sync --exclude w2"))?.progress).toMatchObject({ state: "succeeded" });
  });
});
