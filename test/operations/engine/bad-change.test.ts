import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import type { OperationResult } from "../../../src/operations/operate.ts";
import { buildPlanView } from "../../../src/report/operation/operation-plan.ts";
import { mergeScene } from "../../support/world/merge-scene.ts";
import { operateScene, type Scene, type SceneOptions } from "../../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, syncing, versionedConfig } from "../../support/world/sync-configs.ts";
import type { WorldNode } from "../../support/world/world.ts";

const config = versionedConfig();
const withFlag = (flag: string) => config.replace("  apiServer:\n", `  apiServer:\n    extraArgs: { ${flag}: x }\n`);
const withEtcd = (text: string, tag: string) => text.replace("  apiServer:\n", `  etcd: { image: etcd:${tag} }\n$&`);
const badFlag = { config, desired: withFlag("no-such-flag") };
const labelled = (label: string) => syncing({}, { machine: `  nodeLabels: { test: ${label} }\n` });
const upgrade = syncing({}, { talos: "v1.13.9" });
const sysctl = syncing({}, { machine: needsNoReboot });
const check = "    checks: [{ apiVersion: v1, kind: Storage, expr: status.ok, timeout: 1m }]\n";

const statesOf = (result: OperationResult | undefined) =>
  Object.fromEntries(result?.progress.nodes.map(({ name, state }) => [name, state]) ?? []);
const configOf = ({ world }: Scene, name: string) => String(world.at(name).config);
const changesIn = ({ world }: Scene) => world.log.filter((line) => /^(apply-|reboot|rollback)/.test(line));

function setCheck({ world }: Scene, isOk: () => boolean): void {
  world.resources = ({ kind }) => (kind === "Storage" ? [{ status: { ok: isOk() } }] : []);
}

function afterWrite({ world }: Scene, write: string, action: (process: { dead: boolean }) => void) {
  const process = world.process("first");
  process.afterWrite = (what) => what === write && action(process);
  return { process };
}

const killedAfter = (scene: Scene, write: string) =>
  afterWrite(scene, write, (process) => Object.assign(process, { dead: true }));

describe("an unknown flag of the API server", () => {
  it.each(["sync", "sync --canary w1", "apply all", "apply all --mode try", "apply all --mode no-reboot"])(
    "%s reverts the first control plane node, and shows its log",
    async (line) => {
      const scene = await operateScene(badFlag);
      const result = await scene.operate(line);

      expect(result?.progress.reason).toMatchObject({
        code: "canary_failed",
        log: expect.stringContaining("unknown flag: --no-such-flag"),
      });
      expect(statesOf(result)).toMatchObject({ m2: "failed", m3: "not-started", m1: "not-started" });
      expect(["w1", "m1", "m2", "m3"].map((name) => configOf(scene, name))).toEqual([config, config, config, config]);
      expect(scene.world.record).toBeUndefined();
    },
  );

  it("is reverted on the only control plane node, while the API is down", async () => {
    const scene = await operateScene({ ...badFlag, nodes: [{ name: "m1", role: "controlplane" }] });
    await scene.operate("apply m1 --mode no-reboot");
    expect(changesIn(scene)).toEqual(["apply-no-reboot m1", "apply-no-reboot m1"]);
    expect(scene.world).toMatchObject({ hasApi: true, lease: undefined });
  });

  it("stays on one node without autoRevert", async () => {
    const scene = await operateScene({ ...badFlag, settings: "    operations: { autoRevert: false }\n" });
    const result = await scene.operate("sync controlplane");
    expect(result?.progress.reason).toMatchObject({
      code: "node_timeout",
      log: expect.stringContaining("no-such-flag"),
    });
    expect(changesIn(scene)).toEqual(["apply-no-reboot m2"]);
  });
});

describe("a node isn't done", () => {
  it("while a static pod runs with its old config", async () => {
    const scene = await operateScene({ config, desired: withFlag("v") });
    const { components } = scene.world.at("m2");
    scene.world.onTry = (one) => Object.assign(one, { components });
    expect((await scene.operate("sync m2"))?.progress.reason?.message).toContain(
      "kube-apiserver still has its old config",
    );
  });

  it("without its static pods, although Talos calls it ready", async () => {
    const scene = await operateScene(upgrade);
    scene.world.defects = ({ runs }) => (runs.version === "v1.13.9" ? [{ part: "kube-scheduler", absent: true }] : []);
    expect((await scene.operate("sync controlplane"))?.progress.reason?.code).toBe("canary_failed");
    expect(changesIn(scene)).toEqual(["apply-staged m2", "reboot m2", "apply-staged m2", "rollback m2"]);
    expect(scene.world.at("m2")).toMatchObject({ runs: { version: "v1.13.8" }, cordon: undefined });
  });

  it("while a static pod restarts between the samples", async () => {
    const scene = await operateScene(sysctl);
    for (let restarts = 1; restarts < 30; restarts++) {
      const staleStatus = [{ name: "kube-scheduler", state: "ready", restarts }];
      scene.world.time.after(restarts * 20_000, () => Object.assign(scene.world.at("m2"), { staleStatus }));
    }
    expect((await scene.operate("sync m2"))?.progress.reason?.message).toContain("kube-scheduler keeps restarting");
  });

  it("before Talos could report a crash in the last second", async () => {
    const scene = await operateScene(sysctl);
    const staleStatus = [{ name: "kube-scheduler", state: "not ready", restarts: 0 }];
    scene.world.onTry = (one) => scene.world.time.after(44_000, () => Object.assign(one, { staleStatus }));
    expect(statesOf(await scene.operate("sync m2"))).toEqual({ m2: "failed" });
  });

  it("if its config renames it, and fails without waiting for the timeout", async () => {
    const { world, operate } = await operateScene({ ...sysctl, settings: "    operations: { restartTimeout: 1h }\n" });
    const node = world.at("w1");
    const original = String(node.config);
    Object.defineProperty(node, "hostname", { get: () => (String(node.config) === original ? "w1" : "talos-abc-123") });
    const start = world.time.now();

    const reason = (await operate("sync w1"))?.progress.reason;

    expect(reason).toMatchObject({ code: "canary_failed", hint: expect.stringContaining("talos-abc-123") });
    expect(world.time.now() - start).toBeLessThan(3 * 60_000);
  });

  it("under another name", async () => {
    const scene = await operateScene();
    const renamed = afterWrite(scene, "reboot w1", () =>
      Object.assign(scene.world.at("w1"), { hostname: "talos-abc-123" }),
    );
    expect((await scene.operate("reboot all", renamed))?.progress.reason?.message).toContain(
      "from w1 to talos-abc-123",
    );
    expect(changesIn(scene)).toEqual(["reboot w1"]);
  });

  it.each(["reboot", "rollback"])("if it fails soon after a %s", async (command) => {
    const scene = await operateScene();
    scene.world.defects = () => [{ part: "kubelet", afterMs: 25_000 }];
    expect(statesOf(await scene.operate(`${command} w1 --allow lose-fallback`))).toEqual({ w1: "failed" });
    expect(changesIn(scene)).toEqual([`${command} w1`]);
  });

  it("if it fails within a longer stabilization time", async () => {
    const scene = await operateScene({
      ...labelled("breaks-node-after-280s"),
      settings: "    operations: { stabilization: 5m }\n",
    });
    expect((await scene.operate("sync"))?.progress.reason?.code).toBe("canary_failed");
    expect(changesIn(scene)).toEqual(["apply-try w1", "apply-no-reboot w1"]);
  });
});

describe("the revert", () => {
  it("is left to Talos if the config cuts the node off", async () => {
    const scene = await operateScene(labelled("breaks-network"));
    expect((await scene.operate("sync"))?.progress.reason?.code).toBe("canary_failed");
    expect(changesIn(scene)).toEqual(["apply-try w1"]);
    expect(configOf(scene, "w1")).toBe(config);
  });

  it("is reported as made if it doesn't help", async () => {
    const scene = await operateScene(sysctl);
    scene.world.defects = () => [{ part: "kubelet" }];
    expect((await scene.operate("sync"))?.progress.reason).toMatchObject({
      code: "canary_not_reverted",
      message: expect.stringContaining("w1 didn't recover after the rollback"),
    });
  });

  it("only restores the config if Talos has gone back by itself", async () => {
    const scene = await operateScene({ ...upgrade, faults: { w1: "rolls-back" } });
    await scene.operate("sync");
    expect(changesIn(scene)).toEqual(["apply-staged w1", "reboot w1", "apply-no-reboot w1"]);
    expect(configOf(scene, "w1")).toBe(config);
  });

  it("replaces a bad config that is only staged, so that the next boot doesn't load it", async () => {
    const scene = await operateScene({ ...upgrade, faults: { w1: "rolls-back" } });
    const w1 = scene.world.at("w1");
    const previous = w1.config;
    // The node comes back with its old Talos and its old config, and has the new config on its disk.
    scene.world.defects = (one) => {
      if (changesIn(scene).at(-1) === "reboot w1" && !one.staged)
        Object.assign(one, { config: previous, staged: one.config });
      return [];
    };

    await scene.operate("sync w1");

    expect(changesIn(scene)).toEqual(["apply-staged w1", "reboot w1", "apply-no-reboot w1"]);
    expect([configOf(scene, "w1"), w1.staged]).toEqual([config, undefined]);
  });

  it("doesn't start because the Kubernetes API is out of reach", async () => {
    const scene = await operateScene(upgrade);
    await scene.operate(
      "upgrade w1",
      afterWrite(scene, "uncordon w1", () => scene.world.cutOff("kubernetes", 200_000)),
    );
    expect(changesIn(scene)).toEqual(["reboot w1"]);
  });
});

describe("the revert after a kill", () => {
  async function continueAfter(options: SceneOptions, writes: number) {
    const scene = await operateScene(options);
    scene.world.defects = (one) =>
      one.runs.version === "v1.13.9" || String(one.config).includes("needs-reboot") ? [{ part: "kubelet" }] : [];
    const process = scene.world.process("killed");
    process.afterWrite = () => Object.assign(process, { dead: changesIn(scene).length === writes });
    expect(await scene.operate("sync w1", { process })).toBeUndefined();
    return { scene, reason: (await scene.continue())?.progress.reason };
  }

  it.each([
    { when: "the new config is staged", writes: 1 },
    { when: "the node has booted, and only its installer image is new", writes: 2 },
    { when: "the previous config is staged", writes: 3 },
    { when: "the rollback has begun", writes: 4 },
  ])("restores the config, and rolls back once, if $when", async ({ writes }) => {
    const { scene, reason } = await continueAfter(upgrade, writes);

    expect([reason?.code, parse(configOf(scene, "w1"))]).toEqual(["canary_failed", parse(config)]);
    expect(scene.world.at("w1")).toMatchObject({ runs: { version: "v1.13.8" }, cordon: undefined, staged: undefined });
    expect(changesIn(scene).filter((line) => line.startsWith("rollback"))).toEqual(["rollback w1"]);
  });

  it("rolls Talos back, and says that the previous config is lost", async () => {
    const { reason } = await continueAfter(syncing({}, { talos: "v1.13.9", machine: needsNoReboot }), 2);
    expect(reason?.message).toContain("w1 was rolled back to v1.13.8. w1 keeps the new config");
    expect(reason?.hint).toMatch(/change on w1.*git revert 0000000/);
  });

  it("writes nothing if a revert would need the lost config", async () => {
    const { scene, reason } = await continueAfter(syncing({}, { machine: needsReboot }), 2);
    expect(reason).toMatchObject({
      code: "canary_not_reverted",
      hint: expect.stringMatching(/change on w1.*git revert/),
    });
    expect(changesIn(scene)).toEqual(["apply-staged w1", "reboot w1"]);
  });
});

describe("a config that an unverified change has left", () => {
  it.each<[string, (scene: Scene) => unknown, boolean]>([
    ["is a way back if it works", () => undefined, true],
    ["is no way back if a check fails", (scene) => setCheck(scene, () => false), false],
    [
      "is no way back if the node has a symptom",
      ({ world }) => Object.assign(world.at("w1"), { kubeletReady: false }),
      false,
    ],
  ])("%s", async (_, harm, isRestored) => {
    const options = { ...sysctl, settings: check };
    const scene = await operateScene(options);
    setCheck(scene, () => true);
    await scene.operate("apply w1 --mode no-reboot", killedAfter(scene, "apply-no-reboot w1"));
    await scene.world.time.elapse(120_000);
    harm(scene);

    options.desired = syncing({}, { machine: `${needsNoReboot}  nodeLabels: { test: breaks-kubelet }\n` }).desired;
    await scene.operate("sync w1");
    expect(changesIn(scene).length).toBeGreaterThan(1);
    expect(configOf(scene, "w1").includes("breaks-kubelet")).toBe(!isRestored);
  });
});

describe("a node that fails after it was done", () => {
  it.each([
    { line: "sync", states: { w1: "failed", m2: "keeps-bad-change", m3: "not-started", m1: "not-started" } },
    { line: "sync w1 m2", states: { w1: "failed", m2: "keeps-bad-change" } },
  ])("fails $line", async ({ line, states }) => {
    const scene = await operateScene(sysctl);
    const result = await scene.operate(
      line,
      afterWrite(scene, "apply-no-reboot m2", () => Object.assign(scene.world.at("w1"), { kubeletReady: false })),
    );
    expect(result?.progress.state).toBe("failed");
    expect(statesOf(result)).toEqual(states);
  });

  const breakAfter = (scene: Scene, write: string, ...names: readonly string[]) =>
    afterWrite(scene, write, () => {
      const { world } = scene;
      world.defects = ({ node, config: own, runs }) =>
        names.includes(node.name) && (String(own) !== config || runs.version !== "v1.13.8")
          ? [{ part: "kubelet" }]
          : [];
      for (const name of names) world.follow(world.at(name));
    });

  it.each([
    { line: "sync", options: sysctl, write: "apply-no-reboot m2", names: ["w1"] },
    { line: "apply all", options: sysctl, write: "apply-try m1", names: ["w1", "m2"] },
    { line: "sync", options: sysctl, write: "apply-try m2", names: ["w1", "m2"] },
    { line: "sync", options: upgrade, write: "uncordon m2", names: ["w1"] },
    { line: "sync", options: upgrade, write: "uncordon m1", names: ["m2"] },
  ])("is reverted: $names after $write", async ({ line, options, write, names }) => {
    const scene = await operateScene(options);
    const result = await scene.operate(line, breakAfter(scene, write, ...names));

    expect(result?.progress.reason?.code).toBe("canary_failed");
    for (const name of names) {
      expect([statesOf(result)[name], configOf(scene, name)]).toEqual([
        expect.stringMatching(/failed|reverted/),
        config,
      ]);
      expect(scene.world.at(name)).toMatchObject({ runs: { version: "v1.13.8" }, cordon: undefined });
    }
  });

  it("isn't done again after an interrupted revert", async () => {
    const scene = await operateScene(upgrade);
    const { process } = breakAfter(scene, "uncordon m2", "w1");
    const onOperation = () => Object.assign(process, { dead: scene.world.log.includes("rollback w1") });
    await scene.operate("sync", { process, onOperation });
    await scene.world.time.elapse(120_000);

    expect((await scene.continue())?.progress.reason?.code).toBe("canary_failed");
    expect(scene.world.at("w1").cordon).toBeUndefined();
  });

  it.each([
    {
      name: "without autoRevert",
      line: "sync",
      options: { ...upgrade, settings: "    operations: { autoRevert: false }\n" },
    },
    { name: "after a dangerous change", line: "sync --allow keys", options: upgrade },
    { name: "after a boot with another network", line: "sync --allow network", options: upgrade },
    { name: "after a boot with another control plane", line: "sync --allow control-plane", options: upgrade },
    {
      name: "if etcd has another image",
      line: "sync",
      options: { config: withEtcd(config, "v3.5.0"), desired: withEtcd(upgrade.desired, "v3.6.0") },
    },
    { name: "if etcd may be newer", line: "upgrade all", options: syncing({}, { talos: "v1.14.0" }) },
  ])("keeps the change $name", async ({ line, options }) => {
    const scene = await operateScene(options);
    const result = await scene.operate(line, breakAfter(scene, "uncordon m1", "m2"));
    expect([result?.progress.reason?.code, changesIn(scene).at(-1)]).toEqual(["node_failed", "reboot m1"]);
  });

  it.each([
    { consent: "disks", isKept: true },
    { consent: "identity", isKept: true },
    { consent: "network", isKept: false },
  ])("keeps a config without a reboot after --allow $consent: $isKept", async ({ consent, isKept }) => {
    const scene = await operateScene(sysctl);
    await scene.operate(`sync --allow ${consent}`, breakAfter(scene, "apply-no-reboot m2", "w1"));
    expect(configOf(scene, "w1") !== config).toBe(isKept);
  });

  it.each<[string, (one: WorldNode) => Partial<WorldNode>]>([
    ["staged a config", () => ({ staged: Buffer.from(withFlag("v")) })],
    ["booted another Talos", ({ runs }) => ({ runs: { ...runs, version: "v1.13.7" } })],
  ])("isn't reverted if someone else has %s since", async (_, edit) => {
    const scene = await operateScene(sysctl);
    const w1 = scene.world.at("w1");
    const fails = afterWrite(scene, "apply-no-reboot m2", () => Object.assign(w1, { kubeletReady: false }, edit(w1)));

    expect((await scene.operate("sync", fails))?.progress.state).toBe("failed");
    expect(configOf(scene, "w1")).toContain("sysctls");
  });

  it("keeps a config that someone else has applied since", async () => {
    const scene = await operateScene(sysctl);
    const edit = { kubeletReady: false, config: Buffer.from(withFlag("v")) };
    await scene.operate(
      "sync",
      afterWrite(scene, "apply-no-reboot m2", () => Object.assign(scene.world.at("w1"), edit)),
    );
    expect(configOf(scene, "w1")).toBe(withFlag("v"));
  });
});

describe("the checks", () => {
  const needsAllNodes = (scene: Scene) => setCheck(scene, () => scene.world.nodes.every(({ cordon }) => !cordon));

  it("don't run while a node is drained", async () => {
    const scene = await operateScene({ ...upgrade, settings: check });
    needsAllNodes(scene);
    expect((await scene.operate("sync"))?.progress.state).toBe("succeeded");
  });

  it.each([
    { name: "continue", goOn: (scene: Scene) => scene.continue() },
    { name: "a new command", goOn: (scene: Scene) => scene.operate("upgrade all") },
  ])("let $name finish a drained node", async ({ goOn }) => {
    const scene = await operateScene({ ...upgrade, settings: check });
    needsAllNodes(scene);
    await scene.operate("upgrade all", killedAfter(scene, "cordon m3"));
    expect((await goOn(scene))?.progress.state).toBe("succeeded");
  });

  it("run after the last node, which isn't rebooted again for them", async () => {
    const scene = await operateScene({ ...upgrade, settings: check });
    setCheck(scene, () => scene.world.nodes.some(({ runs }) => runs.version !== "v1.13.9"));
    expect((await scene.operate("sync"))?.progress.findings).toMatchObject([{ code: "check_still_false" }]);
    expect(changesIn(scene).at(-1)).toBe("reboot m1");
  });

  it("let a config through that fixes them", async () => {
    const scene = await operateScene({ ...sysctl, settings: check });
    setCheck(scene, () => configOf(scene, "w1") !== config);
    expect((await scene.operate("sync"))?.progress.state).toBe("succeeded");
  });
});

it("a new sync verifies the node that a killed one has changed, before any other", async () => {
  const scene = await operateScene(syncing({}, { machine: `${needsReboot}    B: breaks-kubelet-after-25s\n` }));
  await scene.operate("sync m3", killedAfter(scene, "uncordon m3"));
  expect(statesOf(await scene.operate("sync"))).toMatchObject({ m3: "failed" });
  expect(changesIn(scene)).toEqual(["apply-staged m3", "reboot m3"]);
});

describe("the log of what failed", () => {
  async function logAfter(line: string, logged: string) {
    const machine = "  token: plain words of a token\n  nodeLabels: { site: hidden.example }\n";
    const scene = await operateScene(syncing({ machine }, { talos: "v1.13.9" }));
    scene.world.defects = () => [{ part: "kubelet" }];
    scene.world.logLines = [`cannot use ${logged} here`];
    return (await scene.operate(line))?.progress.reason?.log;
  }

  it.each(["sync w1", "reboot w1", "upgrade-k8s v1.34.2"])("has no secret of the config after %s", async (line) => {
    expect(await logAfter(line, "plain words of a token")).toMatch(/cannot use <[^<>]+> here/);
  });

  it.each([
    "container &Container{Name:db,Env:[]EnvVar{EnvVar{Name:DB,Value:correcthorse,},},} start failed",
    '{"msg":"ExecSync cmd from runtime service failed","cmd":["redis-cli","-a","correcthorse"]}',
    '"Hook failed" command=["login","correcthorse"]',
    '"Exec lifecycle hook failed" execCommand=["login","correcthorse"]',
    '"Probe failed" output="login as correcthorse"',
  ])("has nothing that the kubelet quotes from a workload: %s", async (logged) => {
    expect(await logAfter("sync w1", logged)).not.toContain("correcthorse");
  });

  it("has no value of the config if the command hasn't read the secret stores", async () => {
    expect(await logAfter("reboot w1", "api.hidden.example")).toContain("cannot use <value> here");
  });
});

it("a node that breaks during the turn of the next one isn't reported as done", async () => {
  const scene = await operateScene(sysctl);
  const breaks = afterWrite(scene, "apply-try m2", () => Object.assign(scene.world.at("w1"), { kubeletReady: false }));
  expect(statesOf(await scene.operate("sync", breaks))).toMatchObject({ w1: "failed", m3: "not-started" });
});

it.each(["sync", "apply all", "upgrade all", "upgrade-k8s v1.34.2"])(
  "the plan of %s names the canary",
  async (line) => {
    const plan = await (await operateScene(syncing({}, { talos: "v1.13.9", machine: needsNoReboot }))).prepare(line);
    const { safeguard } = buildPlanView(plan, {
      commandText: line,
      requester: "ann",
      risk: "change",
      next: { kind: "starts" },
    });
    expect(safeguard).toMatch(
      /on (w1 and m2|m2 and w1) first.* 30 s \(45 s for a control plane node\), it is rolled back/,
    );
  },
);

it("a bad merge is tried once, and the merge of its revert takes the workers back", async () => {
  const scene = await mergeScene();
  const { world } = scene;
  world.defects = ({ runs }) => (runs.version === "v1.13.9" ? [{ part: "kube-apiserver" }] : []);
  scene.merge(await scene.open({ talos: "v1.13.9" }));
  await scene.run();
  await scene.run();
  expect(world.log.filter((line) => /^(reboot|rollback)/.test(line))).toEqual([
    "reboot w1",
    "reboot m2",
    "rollback m2",
  ]);

  scene.merge(await scene.open({ talos: "v1.13.8" }));
  await scene.run();
  expect(world.at("w1").runs.version).toBe("v1.13.8");
});
