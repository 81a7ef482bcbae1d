import { describe, expect, it } from "vitest";
import type { OperationPlan, OperationResult } from "../../../src/operations/operate.ts";
import { describeBatches } from "../../../src/report/operation/describe-batches.ts";
import { plannedJson } from "../../../src/report/operation/operation-json.ts";
import { buildPlanView, describeScope } from "../../../src/report/operation/operation-plan.ts";
import { operateScene, type RunOptions, type Scene, type SceneOptions } from "../../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, syncing } from "../../support/world/sync-configs.ts";
import type { WorldNode } from "../../support/world/world.ts";

const zoneKey = "topologyKey: topology.kubernetes.io/zone";
const check = "    checks: [{ apiVersion: v1, kind: Storage, expr: status.ok, timeout: 1m, onFailure: revert }]\n";
const upgrade = syncing({}, { talos: "v1.13.9" });
const sysctl = syncing({}, { machine: needsNoReboot });

/** Three control plane nodes, and one worker for each letter, which is its zone. `-` has none. */
async function fleet(zones: string, operations: string, { settings = "", ...options }: SceneOptions = {}) {
  const controlPlane = ["m1", "m2", "m3"].map((name) => ({ name, role: "controlplane" as const }));
  const workers = [...zones].map((zone, index) => ({
    name: `w${index + 1}`,
    role: "worker" as const,
    zone: zone === "-" ? undefined : zone,
  }));
  const all = {
    ...options,
    nodes: [...controlPlane, ...workers],
    settings: `    operations: { ${operations}, stabilization: 5s }\n${settings}`,
  };
  return { ...(await operateScene(all)), options: all };
}

/** Collects the nodes that start at the same time, as `w2 w3`. Reverts, and nodes that end without a change, don't count. */
function watchBatches({ world }: Scene) {
  const batches: { readonly at: number; readonly names: Set<string> }[] = [];
  let running = new Set<string>();
  const done = new Set<string>();
  const onOperation: RunOptions["onOperation"] = ({ nodes }) => {
    for (const { name, state } of nodes) if (state === "done") done.add(name);
    const now = new Set(nodes.filter(({ state }) => state === "running").map(({ name }) => name));
    for (const name of [...now].filter((name) => !running.has(name) && !done.has(name))) {
      const isTogether = now.size > 1 && world.time.now() - (batches.at(-1)?.at ?? 0) < 2000;
      if (!isTogether) batches.push({ at: world.time.now(), names: new Set() });
      batches.at(-1)?.names.add(name);
    }
    for (const { name, state } of nodes) if (state === "unchanged") batches.at(-1)?.names.delete(name);
    running = now;
  };
  return { onOperation, list: () => batches.map(({ names }) => [...names].join(" ")).filter(Boolean) };
}

async function run(scene: Scene, line: string, options: RunOptions = {}) {
  const { onOperation, list } = watchBatches(scene);
  const result = await (line === "continue"
    ? scene.continue({ ...options, onOperation })
    : scene.operate(line, { ...options, onOperation }));
  const { state, reason, nodes } = result?.progress ?? {};
  return { batches: list(), state, reason, nodes };
}

const plannedBatches = ({ batches }: OperationPlan) => batches?.list.map(({ nodes }) => nodes.join(" "));
const writes = ({ world }: Scene, pattern: RegExp) => world.log.filter((line) => pattern.test(line));
const inState = ({ nodes = [] }: Partial<OperationResult["progress"]>, wanted: string) =>
  nodes.filter(({ state }) => state === wanted).map(({ name }) => name);

function afterWrite({ world }: Scene, write: string, action: (process: { dead: boolean }) => void) {
  const process = world.process("first");
  process.afterWrite = (what) => what === write && action(process);
  return { process };
}

const killedAfter = (scene: Scene, write: string) =>
  afterWrite(scene, write, (process) => Object.assign(process, { dead: true }));

describe("maxUnavailable", () => {
  it.each([
    { line: "reboot all", options: {} },
    { line: "upgrade all", options: upgrade },
    { line: "sync", options: upgrade },
    { line: "sync", options: sysctl },
    { line: "apply all", options: sysctl },
    { line: "apply all", options: syncing({}, { machine: needsReboot }) },
  ])("lets the batches of $line grow as planned, and keeps the control plane apart", async ({ line, options }) => {
    const scene = await fleet("--------", "maxUnavailable: 3", options);
    const expected = ["w1", "w2 w3", "w4 w5 w6", "w7 w8", "m2", "m3", "m1"];

    expect(plannedBatches(await scene.prepare(line))).toEqual(expected);
    expect(await run(scene, line)).toMatchObject({ state: "succeeded", batches: expected });
  });

  it("takes the workers of a batch down together", async () => {
    const scene = await fleet("-------", "maxUnavailable: 60%");
    await scene.operate("reboot workers");
    expect(scene.world.mostDown).toBe(4);
  });

  it("makes 16 steps of 100 nodes, and shows them in one line", async () => {
    const scene = await fleet("-".repeat(97), "maxUnavailable: 10");
    const details = {
      commandText: "reboot all",
      requester: "octocat",
      risk: "change",
      next: { kind: "starts" },
    } as const;
    const view = buildPlanView(await scene.prepare("reboot all"), details);

    expect(describeScope(view)).toBe("100 nodes, up to 10 workers at a time; 100 go down");
    expect(view.batches && describeBatches(view.batches)).toContain(
      "16 batches. Workers: 1, 2, 4, 8, 8 × 10, 2. Control plane: 3 × 1.",
    );
    expect(plannedJson(view).batches?.list[1]).toEqual({
      nodes: ["w2", "w3"],
      role: "worker",
      work: "reboot",
      round: 1,
    });
  });

  it("estimates the time by batches", async () => {
    const scene = await fleet("-------", "maxUnavailable: 4");
    expect((await scene.prepare("reboot workers")).estimate).toEqual({ minutes: 12 });
  });

  it("doesn't announce more workers at a time than there are", async () => {
    const scene = await fleet("-----", "maxUnavailable: 500");
    const details = { commandText: "reboot all", requester: "", risk: "change", next: { kind: "starts" } } as const;
    expect(describeScope(buildPlanView(await scene.prepare("reboot all"), details))).toContain("up to 5 workers");
  });

  it.each([
    { key: "topology.kubernetes.io/zone", hints: [] },
    { key: "topology.kubernetes.io/zoen", hints: [expect.stringContaining("mean topology.kubernetes.io/zone?")] },
  ])("warns if no Node has the topology key: $key", async ({ key, hints }) => {
    const scene = await fleet("a-b", `maxUnavailable: 2, topologyKey: ${key}`);
    const { findings } = await scene.prepare("reboot all");
    expect(findings.filter(({ code }) => code === "topology_key_unknown").map(({ hint }) => hint)).toEqual(hints);
  });

  it.each(["upgrade-k8s", "sync"])("refuses `%s` for the same reasons as one by one", async (line) => {
    const errorsWith = async (operations: string) => {
      const scene = await fleet("a-b", operations, syncing({}, { kubernetes: "v1.34.2" }));
      scene.world.goDown(scene.world.at("m2"), "off");
      await scene.world.time.elapse(60_000);
      const { findings } = await scene.prepare(line);
      return findings.filter(({ severity }) => severity === "error").map(({ code }) => code);
    };

    const oneByOne = await errorsWith("maxUnavailable: 1");

    expect(oneByOne).not.toEqual([]);
    expect(await errorsWith("maxUnavailable: 2")).toEqual(oneByOne);
  });

  it.each(["upgrade-k8s", "sync"])("restarts the kubelets of %s together", async (line) => {
    const scene = await fleet("-------", "maxUnavailable: 4", syncing({}, { kubernetes: "v1.34.2" }));
    const restarting = () => scene.world.nodes.filter(({ components }) => !components.get("kubelet")?.ready);
    const seen = new Set<string>();
    const onOperation = () =>
      void seen.add(
        restarting()
          .map(({ node }) => node.name)
          .join(" "),
      );

    expect(plannedBatches(await scene.prepare(line))?.slice(-6)).toEqual([
      "m2",
      "m3",
      "m1",
      "w1",
      "w2 w3",
      "w4 w5 w6 w7",
    ]);
    expect((await scene.operate(line, { onOperation }))?.progress.state).toBe("succeeded");
    expect([...seen]).toEqual(expect.arrayContaining(["w1", "w2 w3", "w4 w5 w6 w7"]));
    expect([...seen].filter((names) => /m\d /.test(names))).toEqual([]);
  });

  it("keeps the runner's node and the chosen canary alone", async () => {
    const scene = await fleet("-----", "maxUnavailable: 4", sysctl);
    const { batches } = await run(scene, "sync workers --canary w3", { runner: { inCluster: true, node: "w2" } });
    expect(batches).toEqual(["w3", "w1 w4", "w5", "w2"]);
  });

  it("gives each kind of change its own canary", async () => {
    const patch = (lines: string) => `patches: [{ inline: "machine: { ${lines} }" }]`;
    const nodeSettings = {
      w4: patch("nodeLabels: { a: breaks-kubelet }"),
      w5: patch("nodeLabels: { a: breaks-kubelet }"),
    };
    const scene = await fleet("------", "maxUnavailable: 6", { ...sysctl, nodeSettings });

    expect((await scene.prepare("sync workers")).canaries?.map(({ name }) => name)).toEqual(["w1", "w4"]);
    expect(await run(scene, "sync workers")).toMatchObject({
      reason: { code: "canary_failed" },
      batches: ["w1", "w4"],
    });
  });

  it("gives a staged upgrade its own canary in a reboot", async () => {
    const scene = await fleet("-----", "maxUnavailable: 5", upgrade);
    await scene.operate("upgrade w3 w4 --stage");
    expect((await run(scene, "reboot workers")).batches).toEqual(["w1", "w3", "w2 w4 w5"]);
  });

  it("is part of the approval", async () => {
    const { digest } = await (await fleet("---", "maxUnavailable: 2")).prepare("reboot workers");
    const approval = { digest: digest.value, parts: digest.parts };

    for (const operations of ["maxUnavailable: 3", `maxUnavailable: 2, ${zoneKey}`]) {
      const result = await (await fleet("---", operations)).operate("reboot workers", { approval });
      expect(result?.progress.reason).toMatchObject({ code: "plan_changed" });
    }
  });

  it("cordons a whole batch before its first eviction", async () => {
    const scene = await fleet("---", "maxUnavailable: 2", upgrade);
    const process = scene.world.process("laptop");
    process.slowWrite = (what) => (what === "cordon w3" ? 30_000 : 0);
    await scene.operate("upgrade workers", { process });

    expect(writes(scene, /^(cordon|evict) .*w[23]/).slice(0, 2)).toEqual(["cordon w2", "cordon w3"]);
  });

  it.each([
    { allowed: 1, expected: ["w1", "w2 w4", "w3 w5"] },
    { allowed: 2, expected: ["w1", "w2 w3", "w4 w5"] },
  ])("keeps nodes apart by a budget that allows $allowed", async ({ allowed, expected }) => {
    const scene = await fleet("-----", "maxUnavailable: 2");
    for (const one of ["w2", "w3"].map((name) => scene.world.at(name))) {
      one.pods = one.pods.map((pod) => ({ ...pod, labels: { app: "db" } }));
    }
    const selector = { matchLabels: { app: "db" }, matchExpressions: [] };
    const counts = { disruptionsAllowed: allowed, currentHealthy: 3, desiredHealthy: 3 - allowed };
    scene.world.budgets = [{ namespace: "default", name: "db", selector, ...counts }];

    expect(plannedBatches(await scene.prepare("reboot workers"))).toEqual(expected);
    expect((await run(scene, "reboot workers")).batches).toEqual(expected);
  });

  it("keeps nodes apart whose drains each wait for a new pod, which may fit only on the other node", async () => {
    const scene = await fleet("-----", "maxUnavailable: 2");
    scene.world.budgets = ["w2", "w3"].map((app) => {
      const one = scene.world.at(app);
      const [pod] = one.pods;
      one.pods = ["a", "b"].flatMap((copy) => {
        const name = `${copy}-${pod?.name}`;
        return pod ? { ...pod, name, uid: name, labels: { app } } : [];
      });
      const selector = { matchLabels: { app }, matchExpressions: [] };
      return { namespace: "default", name: app, selector, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1 };
    });

    const expected = ["w1", "w2 w4", "w3 w5"];
    expect(plannedBatches(await scene.prepare("reboot workers"))).toEqual(expected);
    expect((await run(scene, "reboot workers")).batches).toEqual(expected);
  });
});

describe("a worker that is down", () => {
  const switchOff = ({ world }: Scene, name: string) => world.goDown(world.at(name), "off");

  it("takes a place in each batch", async () => {
    const scene = await fleet("-------", "maxUnavailable: 3");
    switchOff(scene, "w7");
    const result = await run(scene, "reboot w1 w2 w3 w4 w5 w6");
    expect(result).toMatchObject({ state: "succeeded", batches: ["w1", "w2 w3", "w4 w5", "w6"] });
  });

  it.each([
    { name: "the last place", zones: "----", operations: "maxUnavailable: 2", off: ["w3", "w4"], line: "reboot w1" },
    { name: "another zone", zones: "aab", operations: `maxUnavailable: 3, ${zoneKey}`, off: ["w3"], line: "reboot w1" },
    { name: "the control plane", zones: "--", operations: "maxUnavailable: 2", off: ["w2"], line: "reboot m2" },
    { name: "a shutdown", zones: "--", operations: "maxUnavailable: 2", off: ["w2"], line: "shutdown w1" },
  ])("blocks $name", async ({ zones, operations, off, line }) => {
    const scene = await fleet(zones, operations);
    for (const name of off) switchOff(scene, name);
    expect((await scene.operate(line))?.progress).toMatchObject({ state: "refused", reason: { code: "gate_refused" } });
  });

  it.each([
    { limit: 3, expected: ["w1", "w2 w3", "w4 w5"] },
    { limit: 1, expected: ["w1", "w2", "w3", "w4", "w5"] },
  ])("and left out pins no zone, and leaves at least one of $limit places", async ({ limit, expected }) => {
    const scene = await fleet("aaaaab", `maxUnavailable: ${limit}, ${zoneKey}`, upgrade);
    switchOff(scene, "w6");

    expect(plannedBatches(await scene.prepare("sync workers --exclude w6"))).toEqual(expected);
    expect(await run(scene, "sync workers --exclude w6")).toMatchObject({ state: "succeeded", batches: expected });
  });

  it("is repaired alone and first, even if too many are down", async () => {
    const scene = await fleet("aabb", `maxUnavailable: 2, ${zoneKey}`, upgrade);
    const { world } = scene;
    const isBroken = ({ node, runs }: WorldNode) => ["w2", "w3"].includes(node.name) && runs.version === "v1.13.8";
    world.defects = (one) => (isBroken(one) ? [{ part: "kubelet" }] : []);
    for (const one of world.nodes) world.follow(one);
    await world.time.elapse(1000);

    expect(await run(scene, "sync workers")).toMatchObject({ state: "succeeded", batches: ["w2", "w3", "w1", "w4"] });
  });

  it("keeps a full batch up if it fails during the drain", async () => {
    const scene = await fleet("----", "maxUnavailable: 2");
    const fail = () => Object.assign(scene.world.at("w4"), { phase: "off", kubeletReady: false });
    const result = await run(scene, "reboot w1 w2 w3", afterWrite(scene, "evict app-w2", fail));

    expect(result.reason?.message).toContain("maxUnavailable is reached");
    expect(scene.world.mostDown).toBe(1);
  });
});

describe("topologyKey", () => {
  it("finishes one zone after another, and a worker without the label is its own", async () => {
    const scene = await fleet("ab-abab-b", `maxUnavailable: 4, ${zoneKey}`);
    const expected = ["w1", "w4 w6", "w2 w5 w7 w9", "w3", "w8"];
    const plan = await scene.prepare("reboot workers");

    expect(plannedBatches(plan)).toEqual(expected);
    expect(plan.batches && describeBatches(plan.batches)).toContain(
      "Zone a: 1, 2. Zone b: 4. Without a zone: 2 × 1. A worker without the label topology.kubernetes.io/zone counts as its own zone: w3, w8.",
    );
    expect(await run(scene, "reboot workers")).toMatchObject({ state: "succeeded", batches: expected });
  });
});

describe("the checks", () => {
  it("run only while no node is drained, also after an interruption", async () => {
    const scene = await fleet("-------", "maxUnavailable: 4", { ...upgrade, settings: check });
    const { world } = scene;
    const drainedAtChecks: number[] = [];
    const countDrained = () => {
      drainedAtChecks.push(world.nodes.filter(({ cordon }) => cordon).length);
      return [{ status: { ok: true } }];
    };
    world.at("w3").fault = "comes-back-late";
    world.resources = countDrained;
    await scene.operate("upgrade workers", killedAfter(scene, "reboot w5"));

    // The plan of `continue` reports the checks. The operation doesn't wait for them.
    world.resources = () => [{ status: { ok: true } }];
    const result = await scene.continue({ onOperation: () => Object.assign(world, { resources: countDrained }) });
    expect(result?.progress.state).toBe("succeeded");
    expect(new Set(drainedAtChecks)).toEqual(new Set([0]));
  });

  it("revert the configs of the batch after which they fail", async () => {
    const scene = await fleet("-----", "maxUnavailable: 4", { ...sysctl, settings: check });
    const hasChange = (name: string) => String(scene.world.at(name).config).includes("sysctls");
    scene.world.resources = () => [{ status: { ok: !hasChange("w3") } }];
    const result = await run(scene, "sync workers");

    expect(result.reason?.code).toBe("canary_failed");
    expect(inState(result, "failed")).toEqual(["w2", "w3"]);
    expect(["w1", "w2", "w3", "w4", "w5"].filter(hasChange)).toEqual([]);
  });

  it("don't block the revert of the commit if the batch that broke them was killed", async () => {
    const scene = await fleet("---", "maxUnavailable: 2", { ...sysctl, settings: check });
    const hasChange = (name: string) => String(scene.world.at(name).config).includes("sysctls");
    scene.world.resources = () => [{ status: { ok: !hasChange("w3") } }];
    await scene.operate("sync workers", killedAfter(scene, "apply-no-reboot w3"));
    scene.options.desired = sysctl.config;

    expect((await run(scene, "sync workers")).state).toBe("succeeded");
    expect(["w1", "w2", "w3"].filter(hasChange)).toEqual([]);
  });
});

describe("a batch ends the operation", () => {
  it("after its other nodes are finished, and names every failure", async () => {
    const scene = await fleet("-------", "maxUnavailable: 4", { ...upgrade, faults: { w5: "never-returns" } });
    scene.world.defects = ({ node, runs }) =>
      node.name === "w4" && runs.version === "v1.13.9" ? [{ part: "kubelet" }] : [];
    const result = await run(scene, "upgrade all");

    expect(inState(result, "done")).toEqual(["w1", "w2", "w3", "w6", "w7"]);
    expect(inState(result, "failed")).toEqual(["w4", "w5"]);
    expect(inState(result, "not-started")).toEqual(["m2", "m3", "m1"]);
    expect(result.reason).toMatchObject({ code: "node_timeout", message: expect.stringMatching(/w5.*w4 failed too/) });
    expect(scene.world.at("w4")).toMatchObject({ runs: { version: "v1.13.8" }, cordon: undefined });
  });

  it("before it starts if an earlier node has failed, which is reverted once", async () => {
    const scene = await fleet("-------", "maxUnavailable: 4", upgrade);
    const { world } = scene;
    const breakCanary = () => {
      world.defects = ({ node, runs }) =>
        node.name === "w1" && runs.version === "v1.13.9" ? [{ part: "kubelet" }] : [];
      world.follow(world.at("w1"));
    };
    const result = await run(scene, "upgrade workers", afterWrite(scene, "uncordon w3", breakCanary));

    expect(result.reason?.code).toBe("canary_failed");
    expect(inState(result, "not-started")).toEqual(["w4", "w5", "w6", "w7"]);
    expect(writes(scene, /^rollback/)).toEqual(["rollback w1"]);
  });

  it("before any write if one of its nodes fails its gates", async () => {
    const scene = await fleet("---", "maxUnavailable: 3", sysctl);
    const edit = () => Object.assign(scene.world.at("w3"), { config: Buffer.from(`${sysctl.config}# by hand\n`) });
    const result = await run(scene, "apply workers", afterWrite(scene, "apply-try w1", edit));

    expect(result.reason?.code).toBe("plan_changed");
    expect(inState(result, "not-started")).toEqual(["w2"]);
    expect(writes(scene, /^apply.* w2/)).toEqual([]);
  });

  it("after an abort, and `continue` goes on at the same width", async () => {
    const scene = await fleet("-------", "maxUnavailable: 4", upgrade);
    const abort = () => scene.world.lease?.abort.abort("octocat");
    const aborted = await run(scene, "sync workers", afterWrite(scene, "cordon w2", abort));

    expect(aborted.state).toBe("cancelled");
    expect(inState(aborted, "done")).toEqual(["w1", "w2", "w3"]);
    expect(await run(scene, "continue")).toMatchObject({ state: "succeeded", batches: ["w4 w5 w6 w7"] });
  });
});

describe("after a kill in a batch", () => {
  const changes = (scene: Scene) => writes(scene, /^(reboot|install) /).sort();
  const onceEach = ["install", "reboot"].flatMap((step) => [1, 2, 3, 4].map((number) => `${step} w${number}`));
  const kills = ["pull w2", "cordon w2", "evict app-w3", "install w2", "reboot w2", "reboot w3", "uncordon w2"];

  it.each(kills)("at %s, `continue` finishes the interrupted nodes first, and repeats nothing", async (write) => {
    const scene = await fleet("----", "maxUnavailable: 3", upgrade);
    const process = scene.world.process("killed");
    // The images are pulled ahead too, before the canary.
    process.afterWrite = (what) => {
      process.dead = what === write && scene.world.log.includes("uncordon w1");
    };
    await scene.operate("sync workers", { process });
    const result = await run(scene, "continue");

    const order = write === "uncordon w2" ? "w3 w2 w4" : "w2 w3 w4";
    expect([result.state, result.batches.join(" ")]).toEqual(["succeeded", order]);
    expect(changes(scene)).toEqual(onceEach);
  });

  it("a drained node goes before one that was returned to service unchanged", async () => {
    const scene = await fleet("ab", `maxUnavailable: 2, ${zoneKey}`, { faults: { w1: "drain-stuck" } });
    await scene.operate("reboot workers");
    scene.world.at("w1").fault = undefined;
    await scene.continue({ ...killedAfter(scene, "cordon w2"), runner: { inCluster: true, node: "w1" } });

    expect(await run(scene, "continue")).toMatchObject({ state: "succeeded", batches: ["w2", "w1"] });
  });

  it("the canary counts, although its work looks different by then", async () => {
    const scene = await fleet("----", "maxUnavailable: 3", upgrade);
    await scene.operate("sync workers", killedAfter(scene, "uncordon w1"));
    expect(await run(scene, "continue")).toMatchObject({ state: "succeeded", batches: ["w1", "w2 w3", "w4"] });
  });

  it("the canary of a second kind of change is reverted if the checks fail", async () => {
    const nodeSettings = { w2: 'patches: [{ inline: "machine: { nodeLabels: { a: bad } }" }]' };
    const scene = await fleet("--", "maxUnavailable: 2", { ...upgrade, nodeSettings, settings: check });
    const canary = scene.world.at("w2");
    scene.world.resources = () => [{ status: { ok: canary.runs.version === "v1.13.8" } }];
    await scene.operate("sync workers", killedAfter(scene, "reboot w2"));

    expect((await run(scene, "continue")).reason?.code).toBe("canary_failed");
    expect(canary.runs.version).toBe("v1.13.8");
  });

  it("a runner on a cordoned node returns it to service until the hand-over", async () => {
    const scene = await fleet("abb", `maxUnavailable: 2, ${zoneKey}`);
    await scene.operate("reboot workers", killedAfter(scene, "cordon w1"));
    const result = await run(scene, "continue", { runner: { inCluster: true, node: "w1" } });

    expect(result.state).toBe("handed-over");
    expect(writes(scene, /cordon/).slice(0, 3)).toEqual(["cordon w1", "uncordon w1", "cordon w2"]);
    expect((await run(scene, "continue")).state).toBe("succeeded");
    expect(writes(scene, /^reboot/)).toEqual(["reboot w2", "reboot w3", "reboot w1"]);
  });

  it("a pause waits until the drained nodes are back", async () => {
    const scene = await fleet("----", "maxUnavailable: 3", upgrade);
    const { process } = killedAfter(scene, "reboot w2");
    process.slowWrite = (what) => (what === "install w3" ? 30_000 : 0);
    await scene.operate("sync workers", { process });
    const result = await run(scene, "continue", { reasonToPause: async () => ({ code: "paused", message: "Wait" }) });

    expect(result).toMatchObject({ state: "paused", batches: ["w2 w3"] });
    expect(scene.world.nodes.filter(({ cordon }) => cordon)).toEqual([]);
  });

  it("a takeover starts with the drained nodes, and has a canary among them", async () => {
    const scene = await fleet("-------", "maxUnavailable: 4");
    await scene.operate("reboot workers", killedAfter(scene, "evict app-w7"));
    const result = await run(scene, "upgrade workers --version v1.13.9", { process: scene.world.process("second") });
    expect(result).toMatchObject({ state: "succeeded", batches: ["w4", "w5 w6", "w7 w1 w2 w3"] });
  });

  it("`continue` verifies the kubelets that were restarting", async () => {
    const scene = await fleet("----", "maxUnavailable: 3", syncing({}, { kubernetes: "v1.34.2" }));
    await scene.operate("upgrade-k8s", killedAfter(scene, "apply-no-reboot w2"));

    expect((await scene.continue())?.progress.state).toBe("succeeded");
    expect(writes(scene, /^apply.* w/).sort()).toEqual([1, 2, 3, 4].map((number) => `apply-no-reboot w${number}`));
  });
});

it("stores one journal at a time, and each step before it starts", async () => {
  const scene = await fleet("-------", "maxUnavailable: 4");
  const { world } = scene;
  const process = world.process("slow");
  const unrecorded: string[] = [];
  // Earlier saves take longer, so they would overtake each other.
  let count = 0;
  process.slowWrite = (what) => (what === "save" ? 900 - (count++ % 4) * 250 : 0);
  process.afterWrite = (what) => {
    const [, step, name] = /^(cordon|reboot|uncordon) (\S+)$/.exec(what) ?? [];
    const entry = world.record?.nodes.find((node) => node.name === name);
    if (step !== undefined && entry?.attempt?.step !== step) unrecorded.push(what);
  };

  expect((await scene.operate("reboot workers", { process }))?.progress.state).toBe("succeeded");
  expect(unrecorded).toEqual([]);
  expect(count).toBeLessThan(7 * 4);
});
