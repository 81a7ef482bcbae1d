/** A network change that takes its first node offline is undone on the others, however far the operation has come. */

import { describe, expect, it } from "vitest";
import type { OperationProgress, StepName } from "../../src/operations/state/operation.ts";
import type { OperationRecord } from "../../src/operations/state/operation-record.ts";
import { atStep } from "../support/world/at-step.ts";
import { nodesNamed, outcomeOf } from "../support/world/lacking.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { machineToken, needsReboot, routingRule, syncing } from "../support/world/sync-configs.ts";
import type { World, WorldNode } from "../support/world/world.ts";

const oldRule = routingRule.replace('"1000"', '"900"').replace("198.51.100.0", "203.0.113.0");
const runsChange = ({ config }: WorldNode) => String(config).includes("198.51.100.0");
const hasChange = (one: WorldNode) => runsChange(one) || String(one.staged).includes("198.51.100.0");

const slowToInstall = (world: World) =>
  Object.assign(world.process("slow"), { slowWrite: (what: string) => (what.startsWith("install") ? 40_000 : 0) });

async function changingNetwork({ machine = "", ...desired }: Parameters<typeof syncing>[1] = {}, settings = "") {
  const scene = await operateScene({
    nodes: nodesNamed("m1", "w1", "w2", "w3"),
    settings,
    ...syncing(
      { machine: machineToken, documents: oldRule },
      { ...desired, machine: machineToken + machine, documents: routingRule },
    ),
  });
  const { world } = scene;
  const namesOf = (matches: (one: WorldNode) => boolean) => world.nodes.filter(matches).map(({ node }) => node.name);

  /** Calls `act` when the step begins after all nodes have the change. Without a name, the step is the cluster's. */
  const afterNetworkRound = (name: string | undefined, step: StepName, act: () => void) => {
    const pending = [act];
    const onOperation = (progress: OperationProgress) => {
      const { steps } = progress.nodes.find((node) => node.name === name) ?? progress;
      const isConfirmed = world.nodes.every((one) => hasChange(one) && !one.endTry);
      if (isConfirmed && steps.at(-1)?.name === step) pending.pop()?.();
    };
    return { onOperation };
  };
  const loseFirst = () => world.at("w1").broken.follow([{ part: "network" }]);
  return { ...scene, namesOf, afterNetworkRound, loseFirst };
}

describe("in a later round", () => {
  it.each([
    { name: undefined, step: "pull" },
    { name: "m1", step: "static-pods" },
    { name: "w2", step: "kubelet" },
    { name: undefined, step: "manifests" },
  ] as const)("it is undone during the $step step of a Kubernetes upgrade", async ({ name, step }) => {
    const { world, operate, namesOf, afterNetworkRound, loseFirst } = await changingNetwork({ kubernetes: "v1.34.2" });
    world.pullMs = 90_000;
    let thirtySecondsLater: string[] = [];
    const lose = () => {
      loseFirst();
      world.time.after(30_000, () => {
        thirtySecondsLater = namesOf(runsChange);
      });
    };

    const result = await operate("sync --accept-downtime", afterNetworkRound(name, step, lose));

    expect([thirtySecondsLater, namesOf(hasChange)]).toEqual([["w1"], ["w1"]]);
    expect(namesOf(({ config }) => String(config).includes("203.0.113.0"))).toEqual(["m1", "w2", "w3"]);
    expect(result?.progress.reason?.message).toMatch(/^w1 became unhealthy .* The network change was rolled back on /);
  });

  it("leaves the Kubernetes components that were upgraded since", async () => {
    const { world, operate, afterNetworkRound, loseFirst } = await changingNetwork({ kubernetes: "v1.34.2" });

    await operate("sync --accept-downtime", afterNetworkRound("w3", "kubelet", loseFirst));

    expect(String(world.at("m1").config)).toContain("kube-apiserver:v1.34.2");
    expect(String(world.at("w2").config)).toContain("kubelet:v1.34.2");
  });

  it.each(["drain", "install", "reboot", "wait", "verify"] as const)(
    "it is undone on a node in its %s step, without another reboot",
    async (step) => {
      const scene = await changingNetwork({ talos: "v1.13.9", machine: needsReboot });
      const { world, operate, namesOf, afterNetworkRound, loseFirst } = scene;

      const result = await operate("sync --accept-downtime", {
        ...afterNetworkRound("w2", step, loseFirst),
        process: slowToInstall(world),
      });

      expect([namesOf(hasChange), namesOf(({ cordon }) => cordon !== undefined)]).toEqual([["w1"], []]);
      expect(world.reboots).toEqual(["drain", "install"].includes(step) ? ["w1"] : ["w1", "w2"]);
      expect(outcomeOf(result)).toBe("waiting");
    },
  );

  it("reports the image that an interrupted upgrade has installed", async () => {
    const { world, operate, afterNetworkRound, loseFirst } = await changingNetwork({ talos: "v1.13.9" });

    const result = await operate("sync --accept-downtime", {
      ...afterNetworkRound("w2", "install", loseFirst),
      process: slowToInstall(world),
    });

    expect(result?.progress.reason?.message).toContain("w2 has a staged upgrade: its next reboot starts v1.13.9");
  });

  it("tries the old settings, which may not work with the new Talos", async () => {
    const { world, operate, afterNetworkRound, loseFirst } = await changingNetwork({ talos: "v1.13.9" });
    world.defects = (one) => (one.runs.version === "v1.13.9" && !runsChange(one) ? [{ part: "network" }] : []);

    const result = await operate("sync --accept-downtime", afterNetworkRound("w3", "drain", loseFirst));
    await world.time.elapse(600_000);

    expect([hasChange(world.at("w2")), world.at("w2").broken.size]).toEqual([true, 0]);
    expect(result?.progress.reason?.message).toMatch(/^The rollback of w2 failed\. /);
  });

  it("stays under later changes that may depend on it, and the result says so", async () => {
    const { operate, namesOf, afterNetworkRound, loseFirst } = await changingNetwork({ machine: needsReboot });

    const result = await operate("sync --accept-downtime --allow network", afterNetworkRound("w3", "drain", loseFirst));

    expect(namesOf(hasChange)).toEqual(["w1", "w2"]);
    expect(result?.prepared.findings.map(({ message }) => message)).toContain(
      "With --allow network, a confirmed network change isn't rolled back after later changes or `continue`",
    );
    expect(result?.progress.reason?.message).toContain("The network change is still applied to w2.");
  });
});

describe("if the first node is lost after its reboot", () => {
  it.each(["wait", "verify"] as const)("it is undone from its %s step", async (step) => {
    const { world, operate, namesOf, afterNetworkRound } = await changingNetwork({ machine: needsReboot });

    const result = await operate(
      "sync --accept-downtime",
      afterNetworkRound("w1", step, () => world.unreachable.add("w1")),
    );

    expect([namesOf(hasChange), world.reboots]).toEqual([["w1"], ["w1"]]);
    expect(result?.progress).toMatchObject({
      state: "failed",
      reason: { message: expect.stringContaining("rolled back on w2, w3, m1") },
    });
  });

  it("it stays if the node only takes long to boot", async () => {
    const { world, operate } = await changingNetwork(
      { machine: needsReboot },
      "    operations: { rebootTimeout: 2m }\n",
    );
    world.bootMs = 118_000;

    expect(outcomeOf(await operate("sync --accept-downtime"))).toBe("succeeded");
  });
});

describe.each([
  { round: "a reboot", desired: { machine: needsReboot }, step: "drain" },
  { round: "a Talos upgrade", desired: { talos: "v1.13.9" }, step: "drain" },
  { round: "a Kubernetes upgrade", desired: { kubernetes: "v1.34.2" }, step: "kubelet" },
] as const)("an undo during $round", ({ desired, step }) => {
  it.each(["continue", "sync"])("is made up for by %s, if the first node comes back", async (command) => {
    const scene = await changingNetwork(desired);
    const { world, operate, namesOf, afterNetworkRound } = scene;
    const paused = await operate(
      "sync --accept-downtime",
      afterNetworkRound("w3", step, () => world.cutOff("w1", 35_000)),
    );

    const result = await (command === "sync" ? operate("sync --accept-downtime") : scene.continue());

    expect(paused?.progress.reason?.hint).toMatch(/^Run `continue`/);
    expect([outcomeOf(result), namesOf(hasChange)]).toEqual(["succeeded", ["m1", "w1", "w2", "w3"]]);
    expect(world.reboots).toEqual([...new Set(world.reboots)]);
  });

  it.each([
    { killedAfter: "save", waitMs: 61_000 },
    { killedAfter: "apply", waitMs: 61_000 },
    { killedAfter: "apply", waitMs: 400_000 },
  ])("is finished $waitMs ms after a kill at its first $killedAfter", async ({ killedAfter, waitMs }) => {
    const scene = await changingNetwork(desired);
    const { world, operate, namesOf, afterNetworkRound, loseFirst } = scene;
    const process = world.process("killed");
    process.afterWrite = (what) => {
      const isUndoing = world.record?.nodes.some(({ phase }) => phase.kind === "reverting");
      process.dead ||= what.startsWith(killedAfter) && isUndoing === true;
    };
    const first = await operate("sync --accept-downtime", { ...afterNetworkRound("w3", step, loseFirst), process });
    await world.time.elapse(waitMs);

    const result = await scene.continue();
    await world.time.elapse(600_000);

    expect([first, namesOf(hasChange), namesOf(({ cordon }) => cordon !== undefined)]).toEqual([undefined, ["w1"], []]);
    expect(result?.progress.reason?.message).toMatch(/^w1 became unhealthy .* was rolled back on /);
  });
});

it("an undone node still loses a Talos that breaks it", async () => {
  const { world, operate, afterNetworkRound } = await changingNetwork({ talos: "v1.13.9" });
  world.defects = ({ node, runs }) => (node.name === "w2" && runs.version === "v1.13.9" ? [{ part: "kubelet" }] : []);

  const result = await operate(
    "sync --accept-downtime",
    afterNetworkRound("w2", "wait", () => world.cutOff("w1", 90_000)),
  );

  const w2 = world.at("w2");
  expect([outcomeOf(result), w2.runs.version, hasChange(w2), w2.cordon]).toEqual([
    "canary_failed",
    "v1.13.8",
    false,
    undefined,
  ]);
});

it("continue also makes up for a second undo in the repeated round", async () => {
  const nodes = nodesNamed("m1", "m2", "m3", "w1", "w2", "w3");
  const configs = syncing({ machine: machineToken }, { documents: routingRule, machine: machineToken + needsReboot });
  const scene = await operateScene({ nodes, ...configs });
  const { world } = scene;
  await scene.operate(
    "sync",
    atStep("w1", "drain", () => world.cutOff("m2", 35_000)),
  );
  const second = await scene.continue(atStep("m3", "verify", () => world.cutOff("w2", 35_000)));

  expect([outcomeOf(second), outcomeOf(await scene.continue())]).toEqual(["waiting", "succeeded"]);
});

it("a canceled undo asks for continue, and a new sync needs consent", async () => {
  const { world, operate, prepare, afterNetworkRound, loseFirst } = await changingNetwork({ machine: needsReboot });
  const cancel = new AbortController();
  const process = world.process("canceled");
  process.afterWrite = () => {
    if (world.record?.nodes.some(({ phase }) => phase.kind === "reverting")) cancel.abort();
  };

  const options = { ...afterNetworkRound("w3", "drain", loseFirst), process, signal: cancel.signal };
  const result = await operate("sync --accept-downtime", options);
  const { findings } = await prepare("sync --accept-downtime --exclude w1");

  const hint = expect.stringMatching(/^Run `continue` to finish the rollback/);
  expect(result?.progress.reason).toMatchObject({
    message: expect.stringContaining("The rollback isn't complete on w2, w3, m1, after w1 became unhealthy"),
    hint,
  });
  expect(findings.filter(({ severity }) => severity === "error")).toMatchObject([{ consent: "network", hint }]);

  // These plans don't read the configs of the nodes that still have the change.
  for (const line of ["reboot w3", "sync w3", "etcd defrag --accept-downtime"]) {
    expect((await prepare(line)).findings).toContainEqual(
      expect.objectContaining({
        severity: "error",
        message: expect.stringMatching(/network change on w2, w3, m1$/),
        hint,
      }),
    );
  }
});

it("a node that fails after its undo can be repaired without consent", async () => {
  const { world, operate, prepare, afterNetworkRound } = await changingNetwork({ kubernetes: "v1.34.2" });
  const failTwice = () => {
    world.cutOff("w1", 60_000);
    world.defects = (one) => (one.node.name === "w2" && !runsChange(one) ? [{ part: "kubelet" }] : []);
  };

  const result = await operate("sync --accept-downtime", afterNetworkRound("w3", "kubelet", failTwice));
  const plans = [await prepare("reboot w2"), await prepare("sync --accept-downtime")];

  expect(result?.progress.reason?.message).toContain("The rollback isn't complete on w2");
  expect(plans.flatMap(({ findings }) => findings.filter(({ consent }) => consent === "network"))).toEqual([]);
});

it("a rollback that can't get the lock is reported", async () => {
  const { world, operate, afterNetworkRound, loseFirst } = await changingNetwork({ machine: needsReboot });
  const loseApiToo = () => {
    loseFirst();
    world.unreachable.add("kubernetes");
  };

  const result = await operate("sync --accept-downtime", afterNetworkRound("w3", "drain", loseApiToo));

  expect(result?.progress.reason?.message).toContain("The rollback isn't complete on w2, w3, m1");
});

describe("after continue", () => {
  async function killedAt(step: StepName) {
    const scene = await changingNetwork();
    const { world } = scene;
    const process = world.process("killed");
    const journals: OperationRecord[] = [];
    world.onSave = (record) => journals.push(record);
    const onOperation = ({ nodes }: OperationProgress) => {
      process.dead ||= nodes.find(({ name }) => name === "w3")?.steps.at(-1)?.name === step;
    };
    await scene.operate("sync", { process, onOperation });
    await world.time.elapse(61_000);

    const loseFirstLater = ({ nodes }: OperationProgress) => {
      if (nodes.find(({ name }) => name === "m1")?.steps.at(-1)?.name === "verify") scene.loseFirst();
    };
    return { ...scene, journals, resume: () => scene.continue({ onOperation: loseFirstLater }) };
  }

  it.each(["check", "verify", "confirm"] as const)("it is undone if the first run died in a %s step", async (step) => {
    const { resume, namesOf } = await killedAt(step);

    const result = await resume();

    expect([outcomeOf(result), namesOf(hasChange)]).toEqual(["waiting", ["w1"]]);
    expect(namesOf(({ config }) => String(config).includes("203.0.113.0"))).toEqual(["m1", "w2", "w3"]);
  });

  it("the journal doesn't show the old settings", async () => {
    const last = (await killedAt("verify")).journals.at(-1);
    const decoded = last?.previousNetworks?.split(".").map((part) => Buffer.from(part, "base64").toString());

    expect(decoded).toHaveLength(3);
    expect(JSON.stringify([last, decoded])).not.toContain("203.0.113");
  });

  it("edited settings in the journal never reach a node", async () => {
    const { world, journals, resume } = await killedAt("verify");
    const last = journals.at(-1);
    world.record = last && {
      ...last,
      previousNetworks: last.previousNetworks?.replace(/\.[^.]{4}([^.]*)$/, ".AAAA$1"),
    };
    const { config } = world.at("w2");

    const result = await resume();

    expect(world.at("w2").config).toBe(config);
    expect(result?.progress.reason?.message).toContain("The network change is still applied to w2");
  });
});
