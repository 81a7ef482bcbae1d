import { describe, expect, test, vi } from "vitest";
import { planShutdown } from "../../src/operations/shutdown-cluster/plan-shutdown.ts";
import { shutdownCluster } from "../../src/operations/shutdown-cluster/shutdown-cluster.ts";
import type { ShutdownPorts } from "../../src/operations/shutdown-cluster/shutdown-ports.ts";
import { UserError } from "../../src/shared/errors.ts";
import { Longhorn } from "../support/world/longhorn.ts";
import { openPorts } from "../support/world/open-ports.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { Rook } from "../support/world/rook.ts";
import { needsNoReboot, syncing } from "../support/world/sync-configs.ts";
import { pod, World } from "../support/world/world.ts";

const abortable = { signal: new AbortController().signal };
const never = () => new Promise<never>(() => undefined);
const allOff = { m1: "off", m2: "off", m3: "off", w1: "off" };
/** What a shutdown does to a cluster, and no operation may. */
const violations = [
  "write-without-lock",
  "write-before-gate",
  "control-planes-down",
  "quorum-lost",
  "went-undrained",
] as const;

function createWorld() {
  const roles = { m1: "controlplane", m2: "controlplane", m3: "controlplane", w1: "worker" } as const;
  return new World({ nodes: Object.entries(roles).map(([name, role]) => ({ name, role })) });
}

function addApp(world: World, node: string, name: string, more = {}) {
  const host = world.at(node);
  host.pods = [...host.pods, { ...pod(node, name), claims: [`media/${name}`], ...more }];
}

/** Runs the command, and records when each node was told to shut down, and which pods with volumes ran then. */
async function startShutdown(
  world: World,
  change: (ports: ShutdownPorts) => Partial<ShutdownPorts> = () => ({}),
  listed = world.nodes.map(({ node }) => node),
) {
  const { control, ...opened } = openPorts(world, world.process("ups"));
  vi.spyOn(AbortSignal, "timeout").mockImplementation((ms) => {
    const limit = new AbortController();
    world.time.after(ms, () => limit.abort());
    return limit.signal;
  });

  const start = world.time.now();
  const seconds = () => (world.time.now() - start) / 1000;
  const requests: { name: string; seconds: number; apps: string[] }[] = [];
  const shutdown: ShutdownPorts["direct"]["shutdown"] = async (node, ...rest) => {
    const apps = world.nodes.flatMap(({ pods }) => pods.filter(({ claims }) => claims).map(({ name }) => name));
    await control.shutdown(node, ...rest);
    requests.push({ name: node.name, seconds: seconds(), apps });
  };
  const direct = { machineStatus: opened.nodes.machineStatus, shutdown };
  const hasEndpoint = () => world.nodes.some(({ node, phase }) => node.role === "controlplane" && phase === "running");
  const forwarded: ShutdownPorts["forwarded"] = {
    machineStatus: async (...args) => (hasEndpoint() ? direct.machineStatus(...args) : undefined),
    shutdown: (...args) => (hasEndpoint() ? shutdown(...args) : never()),
  };
  const base = { ...opened, direct, forwarded };
  const ports = { ...base, ...change(base) };

  const plan = await planShutdown(listed, ports, abortable);
  const { apps, nodes } = await shutdownCluster(plan, ports, { onApps() {}, onNode() {} }, abortable);
  const states = Object.fromEntries([...nodes].map(([{ name }, { kind }]) => [name, kind]));
  return { apps, states, requests, seconds: seconds() };
}

const shutDown = async (...args: Parameters<typeof startShutdown>) =>
  (await args[0].time.pass(startShutdown(...args), () => false)) ?? expect.unreachable();

describe("shutdownCluster()", () => {
  test("stops Longhorn's apps before their storage, and the workers before the control plane", async () => {
    const world = createWorld();
    const longhorn = Object.assign(new Longhorn(world), { hasInstanceManagers: true, hasBudgets: true });
    longhorn.addVolume({ claim: "mail", replicaNodes: ["m1", "m2"], pinnedTo: "m1" });
    addApp(world, "w1", "wiki");
    world.at("m1").terminationMs = 40_000;

    const volumesOn = async (name: string) => ({ attached: longhorn.detachingFrom(name), inUse: [] });
    const { apps, states, requests, seconds } = await shutDown(world, ({ kubernetesControl }) => ({
      kubernetesControl: { ...kubernetesControl, volumesOn },
    }));
    expect({ apps, states }).toEqual({ apps: "stopped", states: allOff });
    expect(requests.map(({ name }) => name)).toEqual(["w1", "m1", "m2", "m3"]);
    expect(requests.flatMap((request) => request.apps)).toEqual([]);
    expect(longhorn.crashedVolumes).toEqual(new Set());
    expect(seconds).toBeLessThan(40 + 30);
    expect(new Set(world.log.map((write) => write.split(" ")[0]))).toEqual(new Set(["elect", "delete", "shutdown"]));
  });

  test("deletes neither Ceph's daemons nor a pod without an owner", async () => {
    const world = createWorld();
    new Rook(world, 60, "rook-ceph", { monNodes: ["m1", "m2", "m3"] }).hasBudgets = true;
    for (const host of world.nodes) {
      host.pods = host.pods.map((one) => (one.namespace === "rook-ceph" ? { ...one, claims: [one.name] } : one));
    }
    addApp(world, "m2", "wiki");
    addApp(world, "m2", "scratch", { owner: undefined });

    expect(await shutDown(world)).toMatchObject({ apps: "stopped", states: allOff });
    expect(world.log.filter((write) => write.startsWith("delete"))).toEqual([expect.stringContaining("wiki")]);
  });

  test("waits for a volume to detach, but only for 20 seconds", async () => {
    const world = createWorld();
    addApp(world, "w1", "wiki");
    world.at("w1").volumes = { attached: ["wiki"], inUse: [] };

    const { apps, states, requests } = await shutDown(world);
    expect({ apps, states }).toEqual({ apps: "still-running", states: allOff });
    expect(requests[0]?.seconds).toBeCloseTo(12 + 20, -1);
  });

  test("goes on at once without a dead node, and doesn't call it off", async () => {
    const world = createWorld();
    addApp(world, "m1", "wiki");
    world.goDown(world.at("w1"), "off");

    const { states, seconds } = await shutDown(world);
    expect(states).toEqual({ ...allOff, w1: "unreachable" });
    expect(seconds).toBeLessThan(30);
  });

  test("waits for a node that is cut off for a moment", async () => {
    const world = createWorld();
    addApp(world, "m1", "wiki");
    world.time.after(14_000, () => world.unreachable.add("w1"));
    world.time.after(40_000, () => world.unreachable.delete("w1"));

    const { states, requests } = await shutDown(world);
    expect(states).toEqual(allOff);
    expect(requests[0]?.name).toBe("w1");
  });

  test.each([0, 1, 2])("goes on if Kubernetes hangs after %i reads", async (answered) => {
    const world = createWorld();
    addApp(world, "m1", "wiki");
    let reads = 0;
    const result = await shutDown(world, ({ kubernetes }) => ({
      kubernetes: { ...kubernetes, observe: (scope) => (reads++ < answered ? kubernetes.observe(scope) : never()) },
    }));
    expect(result).toMatchObject({ apps: "unknown", states: allOff });
    expect(result.seconds).toBeLessThan(45);
  });

  test("asks a busy node again, without holding the control plane for more than a minute", async () => {
    const world = createWorld();
    const busyUntil = world.time.now() + 90_000;
    const { states, requests } = await shutDown(world, ({ direct }) => ({
      direct: {
        ...direct,
        async shutdown(node, ...rest) {
          const isBusy = node.name === "w1" && world.time.now() < busyUntil;
          if (isBusy) throw new UserError("w1 is upgrading", { code: "node_busy" });
          return direct.shutdown(node, ...rest);
        },
      },
    }));
    expect(states).toEqual(allOff);
    expect(requests.map(({ name, seconds }) => `${name} ${Math.round(seconds)}`)).toEqual([
      "m1 60",
      "m2 60",
      "m3 60",
      "w1 90",
    ]);
  });

  test("without a direct route, only calls a node off that the endpoints saw go", async () => {
    const { states } = await shutDown(createWorld(), ({ direct }) => ({
      direct: { ...direct, machineStatus: async () => undefined },
    }));
    expect(states).toEqual({ w1: "off", m1: "unconfirmed", m2: "unconfirmed", m3: "unconfirmed" });
  });

  test("waits for the apps although one read of Kubernetes is lost", async () => {
    const world = createWorld();
    addApp(world, "m1", "wiki");
    world.at("m1").terminationMs = 40_000;
    let reads = 0;
    const { apps } = await shutDown(world, ({ kubernetes }) => ({
      kubernetes: { ...kubernetes, observe: (scope) => (++reads === 4 ? never() : kubernetes.observe(scope)) },
    }));
    expect(apps).toBe("stopped");
  });

  test("also shuts down a node that only Kubernetes lists", async () => {
    const world = createWorld();
    const listed = world.nodes.map(({ node }) => node).filter(({ name }) => name !== "w1");
    const { states, requests } = await shutDown(world, undefined, listed);
    expect(states).toEqual(allOff);
    expect(requests[0]?.name).toBe("w1");
  });

  test("doesn't take the Node that a rename has left behind for another machine", async () => {
    const { states, requests } = await shutDown(createWorld(), ({ kubernetes }) => ({
      kubernetes: {
        ...kubernetes,
        async observe(scope) {
          const reading = await kubernetes.observe(scope);
          if (reading.kind !== "read") return reading;
          const stale = reading.facts.nodes.map((node) => ({ ...node, name: `old-${node.name}`, ready: false }));
          return { ...reading, facts: { ...reading.facts, nodes: [...reading.facts.nodes, ...stale] } };
        },
      },
    }));
    expect(states).toEqual(allOff);
    expect(requests).toHaveLength(4);
  });

  test("ignores a running operation, which can continue after the power returns", async () => {
    const scene = await operateScene({ violations });
    const { world } = scene;
    await scene.operate("reboot all", { process: world.process("runner", { at: 8 }) });
    expect(world.lease).toBeDefined();

    const { states } = await shutDown(world);
    expect(new Set(Object.values(states))).toEqual(new Set(["off"]));

    for (const host of world.nodes) world.boot(host);
    await world.time.pass(world.time.sleep(600_000, abortable.signal), () => false);
    expect((await scene.continue())?.progress.state).toBe("succeeded");
  });

  test.each([
    { change: { talos: "v1.13.9" }, seconds: 222 },
    { change: { talos: "v1.13.9" }, seconds: 346 },
    { change: { machine: needsNoReboot }, seconds: 101 },
  ])("doesn't blame $change, if the runner survives and the nodes are powered on one by one", async (options) => {
    const scene = await operateScene({ ...syncing({}, options.change), violations });
    const { world } = scene;
    world.time.after(options.seconds * 1000, () => void startShutdown(world));
    expect((await scene.operate("sync"))?.progress.reason?.message).toContain("no API server answers");

    for (const host of world.nodes) {
      world.boot(host);
      await world.time.elapse(300_000);
    }

    expect((await scene.prepare("sync")).findings.map(({ code }) => code)).not.toContain("change_failed_before");
    expect((await scene.continue())?.progress.state).toBe("succeeded");
  });
});

test("the refusal of a second shutdown points to shutdown-cluster", async () => {
  const scene = await operateScene();
  scene.world.goDown(scene.world.at("m1"), "off");
  const { findings } = await scene.prepare("shutdown m2 --force --confirm m2");
  expect(findings.find(({ severity }) => severity === "error")?.hint).toContain("talos-chatops shutdown-cluster");
});
