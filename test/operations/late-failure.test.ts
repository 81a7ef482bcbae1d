/** A change that fails after its first node was verified doesn't reach a second node for good. */

import { describe, expect, it } from "vitest";
import type { Part } from "../../simulators/defects.ts";
import type { ReadAccess } from "../../src/operations/engine/planning/operation-spec.ts";
import type { OperationResult } from "../../src/operations/operate.ts";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { jobManifest } from "../support/job-manifest.ts";
import { atStep } from "../support/world/at-step.ts";
import { nodesNamed, outcomeOf } from "../support/world/lacking.ts";
import { operateScene, type SceneOptions } from "../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, routingRule, syncing } from "../support/world/sync-configs.ts";
import type { WorldNode } from "../support/world/world.ts";

const workers = nodesNamed("m1", "w1", "w2", "w3");
const controlPlane = nodesNamed("m1", "m2", "m3");
const network = syncing({}, { documents: routingRule });
const sysctl = syncing({}, { machine: needsNoReboot });

const isChanged = (config: Uint8Array | undefined) => /RoutingRule|max_map|needs-reboot/.test(String(config));
const statesOf = (result: OperationResult | undefined) =>
  Object.fromEntries(result?.progress.nodes.map(({ name, state }) => [name, state]) ?? []);

async function failingLate(options: SceneOptions, part?: Part, seconds = 0) {
  const scene = await operateScene({ nodes: workers, ...network, ...options });
  const { world } = scene;
  world.defects = ({ config }) => (part && isChanged(config) ? [{ part, afterMs: seconds * 1000 }] : []);
  const namesOf = (matches: (one: WorldNode) => boolean) => world.nodes.filter(matches).map(({ node }) => node.name);
  const changed = () => namesOf(({ config, staged }) => isChanged(config) || isChanged(staged));
  return { ...scene, changed, broken: () => namesOf(({ broken }) => broken.size > 0) };
}

describe("a change that takes a verified node offline", () => {
  it.each([
    { command: "sync", nodes: workers, seconds: 50, first: "w1", second: "w2" },
    { command: "apply all", nodes: workers, seconds: 59, first: "w1", second: "w2" },
    { command: "apply all --mode try --for 10m", nodes: workers, seconds: 50, first: "w1", second: "w2" },
    { command: "sync", nodes: controlPlane, seconds: 70, first: "m2", second: "m3" },
  ])("is undone on $second during $command", async ({ command, nodes, seconds, first, second }) => {
    const { world, operate, changed, broken } = await failingLate({ nodes }, "network", seconds);
    let mostBroken = 0;
    const count = () => {
      mostBroken = Math.max(mostBroken, broken().length);
      world.time.after(1000, count);
    };
    count();

    const result = await operate(command);
    await world.time.elapse(600_000);

    expect([mostBroken, changed()]).toEqual([1, [first]]);
    expect(statesOf(result)).toMatchObject({ [first]: "failed", [second]: "reverted" });
    expect(result?.progress.reason).toMatchObject({
      message: `${first} became unhealthy after the change: it is unreachable. The change was rolled back on ${second}. ${first} failed after passing verification, so the change is the likely cause`,
      hint: expect.stringMatching(/^Check the console of .* revert it/),
    });
  });

  it("is also undone on the nodes that were confirmed in between, if it is a network change", async () => {
    const { world, operate, changed, broken } = await failingLate({}, "network", 75);

    const result = await operate("sync");
    await world.time.elapse(600_000);

    expect([changed(), broken()]).toEqual([["w1"], ["w1"]]);
    expect(statesOf(result)).toEqual({ w1: "failed", w2: "reverted", w3: "reverted", m1: "not-started" });
  });

  it.each([
    { name: "of another role", command: "sync", nodes: nodesNamed("m1", "m2", "m3", "w1"), seconds: 100, lost: "w1" },
    { name: "that passed within the grace period", command: "apply all --mode no-reboot --allow network", seconds: 55 },
    { name: "after a canary", command: "sync --canary w2", seconds: 75, lost: "w2" },
  ])("is also undone on a confirmed node $name", async ({ command, nodes = workers, seconds, lost = "w1" }) => {
    const { world, operate, changed } = await failingLate({ nodes }, "network", seconds);

    await operate(command);
    await world.time.elapse(600_000);

    expect(changed()).toEqual([lost]);
  });

  it.each([
    { nodes: workers, first: "w1", from: 55 },
    { nodes: nodesNamed("m1", "m2", "m3", "m4", "m5"), first: "m2", from: 85 },
  ])("costs only $first, whichever step the fault interrupts", async ({ nodes, first, from }) => {
    const lost = new Set<string>();
    for (let seconds = from; seconds < from + 20; seconds++) {
      const { world, operate, broken } = await failingLate({ nodes }, "network", seconds);
      await operate("sync");
      await world.time.elapse(300_000);
      lost.add(broken().join());
    }

    expect([...lost]).toEqual([first]);
  });

  it("is also undone on confirmed nodes if an earlier node only works because it has rebooted", async () => {
    const options = syncing({}, { documents: routingRule, machine: needsReboot });
    const { world, operate, changed } = await failingLate(options, "network", 180);

    await operate("sync --accept-downtime");

    expect([world.reboots, changed()]).toEqual([["w1"], ["w1", "w2"]]);
  });

  it.each(["check", "drain"] as const)("is also undone if it fails in the %s before its own reboot", async (step) => {
    const options = syncing({}, { documents: routingRule, machine: needsReboot });
    const { world, operate, changed } = await failingLate(options);
    const onOperation = ({ nodes: [first] }: OperationProgress) => {
      const isDue = changed().length === 4 && !world.at("m1").endTry && first?.steps.at(-1)?.name === step;
      if (isDue) world.at("w1").broken.follow([{ part: "network" }]);
    };

    const result = await operate("sync --accept-downtime", { onOperation });

    expect([world.reboots, changed(), statesOf(result)["w1"]]).toEqual([[], ["w1"], "failed"]);
    expect(result?.progress.reason?.message).toMatch(/^w1 became unhealthy .* rolled back on w2, w3, m1\./);
  });

  it("doesn't reboot that node during the rollbacks, if it comes back", async () => {
    const { world, operate, changed } = await failingLate(
      syncing({}, { documents: routingRule, machine: needsReboot }),
    );
    let isCutOff = false;
    const onOperation = ({ nodes: [first] }: OperationProgress) => {
      if (isCutOff || changed().length < 4 || first?.steps.at(-1)?.name !== "drain") return;
      isCutOff = true;
      world.cutOff("w1", 25_000);
    };

    const result = await operate("sync --accept-downtime", { onOperation });

    const steps = result?.progress.nodes.flatMap((node) => (node.state === "reverted" ? node.steps : [])) ?? [];
    const reboot = result?.progress.nodes[0]?.steps.find(({ name }) => name === "reboot");
    expect(statesOf(result)).toMatchObject({ w2: "reverted", w3: "reverted", m1: "reverted" });
    expect(reboot?.startedAt ?? Infinity).toBeGreaterThanOrEqual(Math.max(...steps.map(({ endedAt = 0 }) => endedAt)));
  });

  it("doesn't list a node as failed because the undo has ended its image pull", async () => {
    const machine = "  registries:\n    mirrors:\n      factory.talos.dev: { endpoints: [https://mirror.example] }\n";
    const { world, operate } = await failingLate(syncing({}, { documents: routingRule, machine, talos: "v1.13.9" }));
    world.pullMs = 90_000;
    world.pulled.add(`w1 factory.talos.dev/metal-installer/${"a".repeat(64)}:v1.13.9`);
    const onOperation = ({ steps }: OperationProgress) => {
      if (steps.at(-1)?.name === "pull") world.at("w1").broken.follow([{ part: "network" }]);
    };

    const result = await operate("sync --accept-downtime", { onOperation });

    expect(statesOf(result)).toMatchObject({ w1: "failed", w2: "reverted", w3: "reverted" });
  });

  it("is also undone between two rounds", async () => {
    const options = syncing({}, { documents: routingRule, machine: needsReboot });
    const lost = new Set<string>();
    for (let seconds = 118; seconds < 132; seconds += 2) {
      const { world, operate, broken } = await failingLate(
        { ...options, nodes: nodesNamed("m1", "w1", "w2") },
        "network",
        seconds,
      );
      const process = Object.assign(world.process("slow"), { slowRead: () => 1000 });
      await operate("sync --accept-downtime", { process });
      await world.time.elapse(600_000);
      lost.add(broken().join());
    }

    expect([...lost]).toEqual(["w1"]);
  });

  it("starts no work that was decided before the failure", async () => {
    const { world, operate } = await failingLate({
      ...syncing({}, { documents: routingRule, machine: needsReboot }),
      files: { "a.yaml": jobManifest("a"), "b.yaml": jobManifest("b") },
      settings: "    jobs: [{ file: a.yaml, when: check }, { file: b.yaml, when: check }]\n",
    });
    world.runsJob = (name) => ({ ms: name === "a" ? 30_000 : 70_000 });
    let deletions = 0;
    const slowWrite = (what: string) => {
      if (world.reboots.length === 0 || !what.startsWith("delete-job") || ++deletions !== 3) return 0;
      world.at("w1").broken.follow([{ part: "network" }]);
      return 25_000;
    };

    await operate("sync --accept-downtime", { process: Object.assign(world.process("slow"), { slowWrite }) });

    expect(deletions).toBeGreaterThanOrEqual(3);
    expect([world.at("w2").staged, isChanged(world.at("w2").config)]).toEqual([undefined, false]);
  });

  it("is also undone while a finished round deletes its check Job", async () => {
    const { world, operate, changed } = await failingLate({
      ...syncing({}, { documents: routingRule, machine: needsReboot }),
      files: { "a.yaml": jobManifest("a"), "b.yaml": jobManifest("b") },
      settings: "    jobs: [{ file: a.yaml, when: check }, { file: b.yaml, when: check }]\n",
    });
    world.runsJob = (name) => ({ ms: name === "a" ? 30_000 : 70_000 });
    let deletions = 0;
    let isOver = false;
    const onOperation = ({ nodes }: OperationProgress) => {
      isOver = nodes.every(({ state }) => state === "partly-done");
    };
    const slowWrite = (what: string) => {
      if (!isOver || !what.startsWith("delete-job") || ++deletions !== 3) return 0;
      world.at("w1").broken.follow([{ part: "network" }]);
      return 40_000;
    };
    const process = Object.assign(world.process("slow"), { slowWrite });

    const result = await operate("sync --accept-downtime", { process, onOperation });

    expect([changed(), statesOf(result)["w2"]]).toEqual([["w1"], "reverted"]);
  });

  it("requires consent to reach further nodes while the first is offline", async () => {
    const { operate, prepare } = await failingLate({}, "network", 50);
    await operate("sync");

    const { findings } = await prepare("sync --exclude w1");

    expect(findings.filter(({ severity }) => severity === "error")).toMatchObject([{ consent: "network" }]);
  });

  it("is named as the likely cause if all nodes are lost", async () => {
    const options = { ...syncing({}, { documents: routingRule, machine: needsReboot }), nodes: controlPlane };
    const { operate } = await failingLate(options, "network", 200);

    const result = await operate("sync");

    expect(Object.values(statesOf(result))).toEqual(["failed", "failed", "failed"]);
    expect(result?.progress.reason?.message).toContain("the change is the likely cause");
  });

  it("is undone on a whole batch", async () => {
    const options = {
      nodes: nodesNamed("m1", "w1", "w2", "w3", "w4"),
      settings: "    operations: { maxUnavailable: 3 }\n",
    };
    const { operate, changed } = await failingLate(options, "network", 45);

    expect(statesOf(await operate("sync"))).toMatchObject({ w1: "failed", w2: "reverted", w3: "reverted" });
    expect(changed()).toEqual(["w1"]);
  });

  it("is undone by the run that resumes a killed one", async () => {
    const scene = await failingLate({ nodes: nodesNamed("m1", "w1", "w2") });
    const { world } = scene;
    const process = world.process("killed");
    world.onTry = ({ node }) => {
      process.dead = node.name === "w2";
    };
    await scene.operate("apply all", { process });
    world.unreachable.add("w1");
    await world.time.elapse(20_000);

    const result = await scene.continue();

    expect([statesOf(result), scene.changed()]).toEqual([{ w1: "failed", w2: "reverted", m1: "not-started" }, ["w1"]]);
  });

  it("is removed from the disk of a node that was about to reboot", async () => {
    const settings = "    operations: { maxUnavailable: 2 }\n";
    const options = { ...syncing({}, { machine: needsReboot }), nodes: nodesNamed("m1", "w1", "w2"), settings };
    const { world, operate, changed } = await failingLate(options);

    const result = await operate(
      "sync w1 w2",
      atStep("w2", "drain", () => world.unreachable.add("w1")),
    );

    expect(statesOf(result)).toEqual({ w1: "failed", w2: "reverted" });
    expect([changed(), world.reboots, world.at("w2").cordon]).toEqual([["w1"], ["w1"], undefined]);
  });
});

it.each(["etcd", "node", "kubelet", "kube-apiserver"] as const)(
  "a change that breaks %s on a verified node is undone on the next node first",
  async (part) => {
    const { world, operate, changed, broken } = await failingLate({ ...sysctl, nodes: controlPlane }, part, 60);
    const whenUndone: string[][] = [];

    const result = await operate(
      "sync",
      atStep("m3", "revert", () => whenUndone.push(broken())),
    );

    expect(whenUndone).toEqual([["m2"]]);
    expect([outcomeOf(result), changed(), world.hasQuorum]).toEqual(["canary_failed", [], true]);
    expect(statesOf(result)).toEqual({ m2: "failed", m3: "reverted", m1: "not-started" });
  },
);

describe("a verified node that fails for another reason", () => {
  it("doesn't stop the rollout if it is back within seconds", async () => {
    const { world, operate } = await failingLate({});
    expect(
      outcomeOf(
        await operate(
          "sync",
          atStep("w2", "verify", () => world.cutOff("w1", 12_000)),
        ),
      ),
    ).toBe("succeeded");
  });

  it.each([51, 52, 53, 54, 55, 56])("isn't the first node if the only endpoint reboots for %i s", async (seconds) => {
    const { world, operate } = await failingLate({
      nodes: nodesNamed("m1", "w1", "w2"),
      files: { "talos/cp.yaml": `machine:\n${needsReboot}` },
      nodeSettings: { m1: "patches: [talos/cp.yaml]" },
    });
    world.bootMs = seconds * 1000;
    const isDown = () => world.at("m1").phase === "down";
    const probes = ({ nodes }: ReadAccess) => {
      const machineStatus: typeof nodes.machineStatus = async (node, abortable) => {
        for (let dials = 0; dials < 5 && isDown(); dials++) await world.time.sleep(999, abortable.signal);
        return isDown() ? undefined : nodes.machineStatus(node, abortable);
      };
      return { nodes: { ...nodes, machineStatus } };
    };

    expect(outcomeOf(await operate("sync --accept-downtime", { probes }))).toBe("succeeded");
  });

  it("only pauses the operation, unless that happens again", async () => {
    const scene = await failingLate({});
    const cutOff = () => atStep("w2", "verify", () => scene.world.cutOff("w1", 30_000));

    const paused = await scene.operate("sync", cutOff());
    expect(statesOf(paused)).toMatchObject({ w1: "done", w2: "reverted" });
    expect(paused?.progress).toMatchObject({
      state: "paused",
      reason: { message: expect.stringMatching(/healthy again$/) },
    });

    expect(outcomeOf(await scene.continue(cutOff()))).toBe("node_failed");
    expect(outcomeOf(await scene.continue())).toBe("succeeded");
    expect(scene.changed()).toHaveLength(4);
  });

  it("doesn't cost the confirmed nodes their change while an earlier node works", async () => {
    const { world, operate, changed } = await failingLate({ nodes: nodesNamed("m1", "w1", "w2", "w3", "w4") });

    await operate(
      "sync",
      atStep("w4", "verify", () => world.unreachable.add("w2")),
    );

    expect(changed()).toEqual(["w1", "w2", "w3"]);
  });

  it("isn't blamed on the change if an unchanged node is offline too", async () => {
    const { world, operate } = await failingLate({});
    const powerCut = () => world.unreachable.add("w1").add("w3");

    const result = await operate("sync", atStep("w2", "verify", powerCut));

    expect(result?.progress.reason?.message).toMatch(/but unchanged nodes are offline too$/);
  });

  it("may restart its scheduler while the next node changes", async () => {
    const { world, operate } = await failingLate({ ...sysctl, nodes: controlPlane });
    const restart = () => {
      world.at("m2").broken.follow([{ part: "kube-scheduler" }]);
      world.time.after(35_000, () => world.follow(world.at("m2")));
    };

    expect(outcomeOf(await operate("sync", atStep("m3", "verify", restart)))).toBe("succeeded");
  });
});

it("a verified node that goes offline while no other node changes is listed as failed", async () => {
  const { world, operate } = await failingLate({ settings: "    operations: { rebootTimeout: 2m }\n" });

  const result = await operate(
    "sync",
    atStep("w2", "confirm", () => world.unreachable.add("w1")),
  );

  expect(statesOf(result)).toMatchObject({ w1: "failed", w3: "not-started" });
  expect(result?.progress.reason?.message).toMatch(/the change is the likely cause$/);
});
