/** What worked before a change still works after it. In these tests, every node looks healthy all the time. */

import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import type { OperationResult } from "../../src/operations/operate.ts";
import type { Skill } from "../support/world/node-work.ts";
import { operateScene, type SceneOptions } from "../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";
import type { World, WorldNode } from "../support/world/world.ts";

const three = ["m1", "m2", "m3"].map((name) => ({ name, role: "controlplane" as const }));
const virtualIp = "---\napiVersion: v1alpha1\nkind: Layer2VIPConfig\nname: 10.0.0.100\nlink: eth0\n";
const sysctl = syncing({}, { machine: needsNoReboot });
const upgrade = syncing({}, { talos: "v1.13.9" });
const newFlag = {
  ...sysctl,
  desired: versionedConfig().replace("  controllerManager:\n", "$&    extraArgs: { new-flag: x }\n"),
};

const hasChange = ({ config, runs }: WorldNode) =>
  /max_map_count|needs-reboot|new-flag|v1\.34\.2/.test(String(config)) || runs.version === "v1.13.9";
const changedIn = ({ nodes }: World) => nodes.filter(hasChange).map(({ node }) => node.name);
const writesIn = ({ log }: World, kind: string) => log.filter((line) => line.startsWith(kind));
const outcomeOf = (result: OperationResult | undefined) => result?.progress.reason?.code ?? result?.progress.state;
const statesOf = (result: OperationResult | undefined) => result?.progress.nodes.map(({ state }) => state).sort();

/** A cluster whose nodes lack a skill while the condition holds. */
async function lacking(
  options: SceneOptions,
  skill: Skill,
  when: (one: WorldNode, world: World) => boolean = hasChange,
) {
  const scene = await operateScene({ nodes: three, ...options });
  scene.world.work.lacks = (one, asked) => asked === skill && when(one, scene.world);
  return scene;
}

const hasBegun = (_: WorldNode, world: World) => writesIn(world, "apply-").length > 0 || changedIn(world).length > 0;

describe("a change that takes something away", () => {
  it.each(["agent", "api-clients", "names", "pod-network", "registry", "time", "virtual-ip"] as const)(
    "is reverted on the first node: %s",
    async (skill) => {
      const { world, operate } = await lacking(syncing({ documents: virtualIp }, { machine: needsNoReboot }), skill);
      const result = await operate("sync");

      expect(outcomeOf(result)).toBe("canary_failed");
      expect(statesOf(result)).toEqual(["failed", "not-started", "not-started"]);
      expect(changedIn(world)).toEqual([]);
    },
  );

  it.each(["sync", "upgrade all"])("is rolled back by %s if it crashes a DaemonSet", async (command) => {
    const { world, operate } = await lacking(upgrade, "agent");
    const result = await operate(command);

    expect(outcomeOf(result)).toBe("canary_failed");
    expect(result?.progress.reason?.message).toContain("its pod of the DaemonSet default/agent is not ready");
    expect([writesIn(world, "rollback").length, changedIn(world)]).toEqual([1, []]);
  });

  it("is rolled back by upgrade if a controller fails with it", async () => {
    const { world, operate } = await operateScene(upgrade);
    world.defects = (one) => (hasChange(one) ? [{ part: "controller" }] : []);

    expect(outcomeOf(await operate("upgrade all"))).toBe("canary_failed");
    expect(changedIn(world)).toEqual([]);
  });

  it("stops a reboot at the first node", async () => {
    const { world, operate } = await lacking({}, "agent", (one, { log }) => log.includes(`uncordon ${one.node.name}`));

    expect((await operate("reboot all"))?.progress.state).toBe("failed");
    expect(writesIn(world, "reboot")).toHaveLength(1);
  });

  it("is found also with the consent to close the API server's port", async () => {
    const { operate } = await lacking(sysctl, "api-clients");
    expect(outcomeOf(await operate("sync --allow control-plane"))).toBe("canary_failed");
  });

  it.each([
    { url: "https://no-such.example.com", skipFallback: true, outcome: "canary_failed" },
    { url: "https://no-such.example.com", skipFallback: false, outcome: "succeeded" },
    { url: "https://mirror.example.com", skipFallback: true, outcome: "succeeded" },
  ])(
    "ends as $outcome with the mirror $url and skipFallback: $skipFallback",
    async ({ url, skipFallback, outcome }) => {
      const mirror = { kind: "RegistryMirrorConfig", name: "*", endpoints: [{ url }], skipFallback };
      const documents = `---\n${stringify({ apiVersion: "v1alpha1", ...mirror })}`;
      const { world, operate } = await operateScene({ ...syncing({}, { documents }), nodes: three });

      expect(outcomeOf(await operate("sync --allow access"))).toBe(outcome);
      expect(world.nodes.filter(({ config }) => String(config).includes(url))).toHaveLength(
        outcome === "succeeded" ? 3 : 0,
      );
    },
  );

  it("goes through with --allow no-effect", async () => {
    const { operate } = await lacking(sysctl, "names");
    expect(outcomeOf(await operate("sync --allow no-effect"))).toBe("succeeded");
  });
});

describe("what can't be verified", () => {
  it("isn't done in try mode, also with the consent for unhealthy nodes", async () => {
    const { world, operate } = await operateScene(sysctl);
    world.at("w1").kubeletReady = false;
    const result = await operate("apply w1 --mode try --allow unhealthy-nodes");

    expect([result?.progress.state, changedIn(world)]).toEqual(["paused", []]);
  });
});

describe("whose fault it is", () => {
  it.each(["agent", "app", "pod-network", "registry"] as const)(
    "doesn't count what was broken before: %s",
    async (skill) => {
      const { operate } = await lacking(sysctl, skill, () => true);
      expect(outcomeOf(await operate("sync"))).toBe("succeeded");
    },
  );

  it("waits while a registry is down for every node", async () => {
    let endsAt = Number.POSITIVE_INFINITY;
    const { world, operate } = await lacking(
      sysctl,
      "registry",
      (one, all) => hasBegun(one, all) && all.time.now() < endsAt,
    );
    endsAt = world.time.now() + 240_000;

    expect(outcomeOf(await operate("sync"))).toBe("succeeded");
    expect(world.time.now()).toBeGreaterThan(endsAt);
  });

  it("takes a try off and pauses if it stays down, and then tries again", async () => {
    const scene = await lacking(sysctl, "registry", hasBegun);
    const paused = await scene.operate("sync");

    expect([paused?.progress.state, changedIn(scene.world)]).toEqual(["paused", []]);
    expect(statesOf(paused)).toEqual(["not-started", "not-started", "not-started"]);
    expect(outcomeOf(await scene.continue())).toBe("succeeded");
    expect(changedIn(scene.world)).toHaveLength(3);
  });

  it("pauses an upgrade without a rollback, and starts no other node", async () => {
    const scene = await lacking(upgrade, "registry", hasBegun);

    expect((await scene.operate("sync"))?.progress.state).toBe("paused");
    expect((await scene.continue())?.progress.state).toBe("paused");
    expect(changedIn(scene.world)).toHaveLength(1);
    expect(outcomeOf(await scene.operate("sync --allow no-effect"))).toBe("succeeded");
  });

  it.each([
    { cause: "registry", effect: "agent" },
    { cause: "cni", effect: "pod-network" },
  ] as const)("doesn't blame an upgrade for $effect while $cause fails on all nodes", async ({ cause, effect }) => {
    const { world, operate } = await operateScene({ ...upgrade, nodes: three });
    world.work.addNetworkAgent();
    world.work.lacks = (one, skill) =>
      (skill === cause && hasBegun(one, world)) || (skill === effect && hasChange(one));

    expect((await operate("sync"))?.progress.state).toBe("paused");
    expect([writesIn(world, "rollback"), changedIn(world).length]).toEqual([[], 1]);
  });

  it("blames a change that breaks all nodes, if they heal without it", async () => {
    const { world, operate } = await lacking(sysctl, "agent", (_, all) => changedIn(all).length > 0);

    expect(outcomeOf(await operate("sync"))).toBe("canary_failed");
    expect(changedIn(world)).toEqual([]);
  });

  it("blames it the second time, if they heal only slowly", async () => {
    let brokenUntil = 0;
    const isBroken = (_: WorldNode, all: World) => {
      if (changedIn(all).length > 0) brokenUntil = all.time.now() + 240_000;
      return all.time.now() < brokenUntil;
    };
    const scene = await lacking(sysctl, "agent", isBroken);

    expect(outcomeOf(await scene.operate("sync"))).toBe("waiting");
    await scene.world.time.elapse(600_000);
    expect(outcomeOf(await scene.continue())).toBe("canary_failed");
  });

  it("blames a change on the only node, if that heals without it", async () => {
    const { operate } = await lacking({ ...sysctl, nodes: three.slice(0, 1) }, "names");
    expect(outcomeOf(await operate("sync"))).toBe("canary_failed");
  });

  it("doesn't blame the change for a DaemonSet that has got a broken version", async () => {
    let first: WorldNode | undefined;
    const { world, operate } = await lacking(sysctl, "agent", (one) => one === first);
    world.onTry = (one) => {
      first ??= one;
    };
    world.work.agentRevision = (one) => (one === first ? "2" : "1");

    expect((await operate("sync"))?.progress.state).toBe("paused");
  });

  it.each([
    { minutes: 3, outcome: "succeeded" },
    { minutes: 6, outcome: "waiting" },
    { minutes: 60, outcome: "waiting" },
  ])("doesn't blame the change for a worker that needs $minutes minutes to reboot", async ({ minutes, outcome }) => {
    const { world, operate } = await operateScene({ ...sysctl, violations: ["write-before-gate"] });
    const worker = world.at("w1");
    world.onTry = () => {
      world.onTry = () => undefined;
      Object.assign(worker, { kubeletReady: false, bootTime: Math.floor(world.time.now() / 1000) });
      world.time.after(minutes * 60_000, () => Object.assign(worker, { kubeletReady: true }));
    };

    expect(outcomeOf(await operate("apply m1"))).toBe(outcome);
  });
});

describe("a controller manager that fails only as the leader", () => {
  it.each([
    { options: newFlag, command: "sync" },
    { options: syncing({}, { kubernetes: "v1.35.2" }), command: "upgrade-k8s" },
    { options: syncing({}, { kubernetes: "v1.35.2" }), command: "sync" },
    { options: syncing({}, { kubernetes: "v1.34.2" }), command: "upgrade-k8s" },
    { options: syncing({}, { kubernetes: "v1.34.2" }), command: "sync" },
  ])("gets no further than the first node with $command", async ({ options, command }) => {
    const reached = new Set<string>();
    const isBad = (one: WorldNode) =>
      /new-flag|manager:v1\.3[45]\.2/.test(String(one.config)) && !!reached.add(one.node.name);
    const { world, operate } = await lacking(options, "kube-controller-manager", isBad);
    const result = await operate(command);

    expect(result?.progress.reason).toMatchObject({
      code: "canary_failed",
      message: expect.stringContaining("stops whenever it becomes the leader"),
    });
    expect([reached.size, world.nodes.filter(isBad)]).toEqual([1, []]);
  });

  it.each(["sync", "upgrade-k8s"])("is looked for in a patch release by %s, like a scheduler", async (command) => {
    const { world, prepare, operate } = await operateScene({ ...syncing({}, { kubernetes: "v1.34.2" }), nodes: three });

    expect((await prepare(command)).findings.map(({ code }) => code)).toContain("leader_election");
    expect(outcomeOf(await operate(command))).toBe("succeeded");
    expect(new Set(writesIn(world, "elect "))).toEqual(
      new Set(["elect kube-controller-manager", "elect kube-scheduler"]),
    );
  });

  it("is looked for with elections that the plan lists, on the first node only", async () => {
    const { world, prepare, operate } = await operateScene({ ...newFlag, nodes: three });
    expect((await prepare("sync")).findings).toMatchObject([{ code: "leader_election" }]);

    expect(outcomeOf(await operate("sync"))).toBe("succeeded");
    const secondTry = world.log.indexOf(writesIn(world, "apply-try")[1] ?? "");
    expect(world.log.slice(secondTry).filter((line) => line.startsWith("elect "))).toEqual([]);
    expect(secondTry).toBeGreaterThan(0);
  });

  it.each([
    { options: newFlag, command: "sync" },
    { options: syncing({}, { kubernetes: "v1.34.2" }), command: "upgrade-k8s --accept-downtime" },
  ])("is seen by the watch of $command if it is the only one", async ({ options, command }) => {
    const isBad = (one: WorldNode) => /new-flag|manager:v1\.34\.2/.test(String(one.config));
    const { world, prepare, operate } = await lacking(
      { ...options, nodes: three.slice(0, 1) },
      "kube-controller-manager",
      isBad,
    );

    expect((await prepare(command)).findings.map(({ code }) => code)).not.toContain("leader_election");
    expect(outcomeOf(await operate(command))).toBe("canary_failed");
    expect([writesIn(world, "elect "), world.nodes.filter(isBad)]).toEqual([[], []]);
  });
});

describe("a controller manager that never leads", () => {
  const stale = { holder: "gone_1", renewedAt: "0", seconds: 15 };

  it.each([1, 3])("passes on %i nodes if the Lease was stale before", async (count) => {
    const { world, operate } = await operateScene({ ...newFlag, nodes: three.slice(0, count) });
    world.work.leaseOf = () => stale;

    expect([outcomeOf(await operate("sync")), writesIn(world, "elect ")]).toEqual(["succeeded", []]);
  });

  it("passes if it had leader-elect=false before, although another instance leads", async () => {
    const config = newFlag.desired.replace("new-flag: x", 'leader-elect: "false"');
    const desired = newFlag.desired.replace("new-flag: x", '$&, leader-elect: "false"');
    const { world, operate } = await operateScene({ ...newFlag, config, desired, nodes: three });
    world.work.leaseOf = () => ({ ...stale, renewedAt: String(world.time.now()) });

    expect([outcomeOf(await operate("sync")), writesIn(world, "elect ")]).toEqual(["succeeded", []]);
  });

  it("fails if it leaves a Lease free that was alive before", async () => {
    const { world, operate } = await operateScene({ ...newFlag, nodes: three });
    const leaseOf = world.work.leaseOf.bind(world.work);
    world.work.leaseOf = (component) => (changedIn(world).length > 0 ? stale : leaseOf(component));

    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["canary_failed", []]);
  });
});

describe("a config that fails only on the last node", () => {
  const isBad = (one: WorldNode) => one.node.name === "m1" && hasChange(one);

  it("comes off every node", async () => {
    const { world, operate } = await lacking(sysctl, "agent", isBad);
    const result = await operate("sync");

    expect([outcomeOf(result), changedIn(world)]).toEqual(["canary_failed", []]);
    expect(statesOf(result)).toEqual(["failed", "reverted", "reverted"]);
  });

  it("comes off the broken nodes, although the last one doesn't recover before that", async () => {
    const { world, operate } = await operateScene({ ...sysctl, nodes: three });
    const setReady = (kubeletReady: boolean) => world.nodes.map((one) => Object.assign(one, { kubeletReady }));
    const afterWrite = () => {
      if (changedIn(world).length % 3 === 0) setReady(changedIn(world).length === 0);
    };
    await operate("sync", { process: { ...world.process("job"), afterWrite } });

    expect(changedIn(world)).toEqual([]);
  });

  it("stays where that needs a reboot, and those nodes are named", async () => {
    const { world, operate } = await lacking(syncing({}, { machine: needsReboot }), "agent", isBad);
    const result = await operate("sync");

    expect(changedIn(world)).toEqual(["m2", "m3"]);
    expect(statesOf(result)).toEqual(["failed", "keeps-bad-change", "keeps-bad-change"]);
    expect(result?.progress.reason?.message).toContain("The change is still applied to m2, m3");
  });

  it("is named by the run that finishes an interrupted revert", async () => {
    const scene = await lacking(sysctl, "agent", isBad);
    const process = scene.world.process("killed");
    process.afterWrite = (what) => Object.assign(process, { dead: what === "apply-no-reboot m1" });
    await scene.operate("sync", { process });
    await scene.world.time.elapse(120_000);

    expect(statesOf(await scene.continue())).toEqual(["failed", "keeps-bad-change", "keeps-bad-change"]);
  });

  it("stays on a node that someone has changed since", async () => {
    const isBadAndNoticed = (one: WorldNode, world: World) => {
      if (!isBad(one)) return false;
      world.at("m2").config = Buffer.from(`${sysctl.desired}# by hand\n`);
      return true;
    };
    const { world, operate } = await lacking(sysctl, "agent", isBadAndNoticed);

    expect(statesOf(await operate("sync"))).toEqual(["failed", "keeps-bad-change", "reverted"]);
    expect(changedIn(world)).toEqual(["m2"]);
  });
});

describe("the time that a change takes", () => {
  const secondsFor = async (options: SceneOptions, command: string, prepare = (_: World): void => undefined) => {
    const { world, operate } = await operateScene({ nodes: three, ...options });
    prepare(world);
    const startedAt = world.time.now();
    const outcome = outcomeOf(await operate(command));
    return { outcome, seconds: (world.time.now() - startedAt) / 1000 };
  };

  it("is only the watch and one test pod for a good config", async () => {
    const { outcome, seconds } = await secondsFor(sysctl, "sync");
    expect([outcome, Math.floor(seconds / 3)]).toEqual(["succeeded", 47]);
  });

  it.each([
    { parts: ["kube-scheduler"], endsSoon: true },
    { parts: ["kube-apiserver", "kube-scheduler"], endsSoon: false },
  ] as const)("ends soon if $parts keeps crashing: $endsSoon", async ({ parts, endsSoon }) => {
    const { outcome, seconds } = await secondsFor(sysctl, "apply m2", (world) => {
      const one = world.at("m2");
      world.defects = (any) => (hasChange(any) ? parts.map((part) => ({ part })) : []);
      one.crashes = (name) => (one.broken.has(name) ? Math.floor(world.time.now() / 20_000) : 0);
    });
    expect([outcome, seconds < 180]).toEqual(["canary_failed", endsSoon]);
  });

  it("ends soon if the kubelet exits at each start", async () => {
    const { outcome, seconds } = await secondsFor(sysctl, "sync", (world) => {
      world.defects = (one) => (hasChange(one) ? [{ part: "kubelet" }] : []);
      world.failedStarts = 3;
    });
    expect(outcome).toBe("canary_failed");
    expect(seconds).toBeLessThan(120);
  });
});
