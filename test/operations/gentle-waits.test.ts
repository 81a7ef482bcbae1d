/** A wait asks only for what it waits for. Nothing starts before everything has been read again. */
import { describe, expect, it } from "vitest";
import { afterPlan, atStep } from "../support/world/at-step.ts";
import { nodesOf } from "../support/world/large-cluster.ts";
import { operateScene, type RunOptions } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";

const minute = 60_000;

/** Upgrades Talos. Once `afterReboots` nodes are back, the storage is unhealthy for `recoveryMs`. */
async function sceneOf(recoveryMs: number, { nodes = 3, afterReboots = 1 } = {}) {
  const settings = '    checks: [{ apiVersion: v1, kind: Storage, expr: "status.ok", timeout: 30m }]\n';
  const { world, operate } = await operateScene({
    nodes: nodesOf(nodes),
    settings,
    ...syncing({}, { talos: "v1.13.9" }),
  });
  const rebooted = () => world.log.flatMap((line) => /^reboot (\w+)/.exec(line)?.[1] ?? []);
  const counts = { nodeReadings: 0, podLists: 0, gitHubCalls: 0 };
  const recovery = { endsAt: 0, onStart: () => {} };

  world.resources = () => [{ metadata: { name: "one" }, status: { ok: world.time.now() >= recovery.endsAt } }];
  const afterWrite = (what: string) => {
    if (!what.startsWith("uncordon ") || rebooted().length < afterReboots || recovery.endsAt > 0) return;
    recovery.endsAt = world.time.now() + recoveryMs;
    recovery.onStart();
  };

  const probes: RunOptions["probes"] = ({ nodes, kubernetes }) => ({
    nodes: {
      ...nodes,
      observe(...call) {
        counts.nodeReadings++;
        return nodes.observe(...call);
      },
    },
    kubernetes: {
      ...kubernetes,
      observe(scope) {
        if (scope.podsOn === undefined) counts.podLists++;
        return kubernetes.observe(scope);
      },
    },
  });

  const sync = async (options: RunOptions = {}) => {
    const process = { ...world.process("job"), afterWrite };
    const reasonToPause = async () => void counts.gitHubCalls++;
    return (await operate("sync", { process, probes, reasonToPause, ...options }))?.progress.state;
  };
  const duringRecovery = (ms: number, act: () => void) => {
    recovery.onStart = () => void world.time.after(ms, act);
  };
  return { world, counts, recovery, sync, rebooted, duringRecovery };
}

async function countWithoutWaits() {
  const { sync, counts } = await sceneOf(0);
  await sync();
  return counts;
}

describe("a wait for a check", () => {
  it("reads the cluster and asks GitHub only once a minute", async () => {
    const usual = await countWithoutWaits();
    const { sync, counts } = await sceneOf(10 * minute);

    expect(await sync()).toBe("succeeded");
    expect(counts.podLists - usual.podLists).toBeLessThanOrEqual(10);
    expect(counts.gitHubCalls - usual.gitHubCalls).toBeLessThanOrEqual(10);
    expect(counts.nodeReadings - usual.nodeReadings).toBeLessThanOrEqual(30);
  });

  it("touches no further node if a member has failed just before the check passes", async () => {
    const { world, sync, rebooted, duringRecovery } = await sceneOf(3 * minute);
    duringRecovery(3 * minute - 1, () => world.goDown(world.at(rebooted()[0] ?? ""), "off"));

    expect(await sync()).toBe("paused");
    expect(world.log.filter((line) => line.startsWith("cordon "))).toHaveLength(1);
  });

  it("notices a changed node that breaks meanwhile", async () => {
    const { world, sync, recovery, rebooted, duringRecovery } = await sceneOf(25 * minute);
    duringRecovery(2 * minute, () => Object.assign(world.at(rebooted()[0] ?? ""), { kubeletReady: false }));

    expect(await sync()).toBe("failed");
    expect(world.time.now()).toBeLessThan(recovery.endsAt);
  });

  it.each([62, 77, 87])("reverts a changed node that fails for moments from second %i on", async (firstSecond) => {
    const { world, sync, rebooted, duringRecovery } = await sceneOf(3 * minute);
    const flap = () => {
      if (world.log.some((line) => line.startsWith("rollback "))) return;
      const changed = Object.assign(world.at(rebooted()[0] ?? ""), { kubeletReady: false });
      world.time.after(10_000, () => Object.assign(changed, { kubeletReady: true }));
      world.time.after(30_000, flap);
    };
    duringRecovery(firstSecond * 1000, flap);

    expect(await sync()).toBe("failed");
    expect(rebooted()).toHaveLength(1);
  });

  it("keeps checking the machine status of a fleet's first changed node", async () => {
    const { world, sync, recovery, rebooted } = await sceneOf(3 * minute, { nodes: 9, afterReboots: 5 });
    const checked = new Set<string>();
    const probes: RunOptions["probes"] = ({ nodes }) => ({
      nodes: {
        ...nodes,
        machineStatus(node, options) {
          if (world.time.now() < recovery.endsAt) checked.add(node.name);
          return nodes.machineStatus(node, options);
        },
      },
    });

    expect(await sync({ probes })).toBe("succeeded");
    const [first, , ...later] = rebooted();
    expect(checked).toEqual(new Set([first, ...later.slice(0, 3)]));
  });

  it("ends within seconds of a stop", async () => {
    const { world, sync, recovery, duringRecovery } = await sceneOf(3 * minute);
    const stop = new AbortController();
    duringRecovery(2 * minute, () => stop.abort());

    expect(await sync({ stop: stop.signal })).toBe("cancelled");
    expect(world.time.now() - (recovery.endsAt - minute)).toBeLessThanOrEqual(5000);
  });
});

describe("a wait for a node", () => {
  it("reads a booting node in full only four times a minute", async () => {
    const usual = await countWithoutWaits();
    const { world, sync, counts } = await sceneOf(0);
    world.bootMs += 5 * minute;

    expect(await sync()).toBe("succeeded");
    expect(counts.nodeReadings - usual.nodeReadings).toBeLessThanOrEqual(3 * (5 * 4 + 1));
  });

  it.each([
    { when: "before the first node", at: afterPlan },
    { when: "during a drain", at: (act: () => void) => atStep("m2", "drain", act) },
    { when: "between two nodes", at: (act: () => void) => atStep("m2", "uncordon", act) },
  ])("lists the pods only once a minute if another member goes down $when", async ({ at }) => {
    const usual = await countWithoutWaits();
    const { world, sync, counts } = await sceneOf(0);
    const outage = at(() => {
      world.goDown(world.at("m3"), "down");
      world.time.after(5 * minute, () => world.boot(world.at("m3")));
    });

    expect(await sync(outage)).toBe("succeeded");
    expect(counts.podLists - usual.podLists).toBeLessThanOrEqual(10);
  });
});
