/** No view calls a node healthy while another one names a fault on it. */

import * as fc from "fast-check";
import { expect, it } from "vitest";
import { assessAvailability } from "../../src/health/assess-availability.ts";
import { composeNodes } from "../../src/report/dashboard/compose-nodes.ts";
import { describeAvailability } from "../../src/report/describe-availability.ts";
import { renderHealthTerminal, renderStatusTerminal } from "../../src/report/health/render-health-terminal.ts";
import { inspect } from "../support/world/inspect.ts";
import type { Skill } from "../support/world/node-work.ts";
import { operateScene, type Scene } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";
import type { World, WorldNode } from "../support/world/world.ts";

const names = ["m1", "m2", "m3", "w1"];

interface Fault {
  readonly cause: (one: WorldNode, world: World) => unknown;
  /** Pods can't work on the node with it. */
  readonly stopsWork?: boolean;
  readonly isOfControlPlane?: boolean;
  /** It may have another cause than the change, so it only pauses an operation. */
  readonly isDoubtful?: boolean;
}

function lack(skill: Skill): Fault["cause"] {
  return (one, { work }) => {
    const { lacks } = work;
    work.lacks = (other, asked) => (other === one && asked === skill) || lacks(other, asked);
  };
}

const faults: Readonly<Record<string, Fault>> = {
  off: { cause: (one, world) => world.goDown(one, "off"), stopsWork: true },
  kubelet: { cause: ({ broken }) => broken.follow([{ part: "kubelet" }]), stopsWork: true },
  "not Ready": { cause: (one) => Object.assign(one, { kubeletReady: false }), stopsWork: true },
  unregistered: { cause: (one) => Object.assign(one, { registered: false }), stopsWork: true },
  "network agent": { cause: lack("cni"), stopsWork: true },
  "log shipper": { cause: lack("agent") },
  "memory pressure": { cause: lack("memory"), stopsWork: true, isDoubtful: true },
  cordon: { cause: (one) => Object.assign(one, { cordon: "other" }) },
  authorizer: { cause: lack("api-clients"), isOfControlPlane: true },
  etcd: { cause: ({ broken }) => broken.follow([{ part: "etcd" }]), stopsWork: true, isOfControlPlane: true },
  scheduler: {
    cause: ({ broken }) => broken.follow([{ part: "kube-scheduler" }]),
    stopsWork: true,
    isOfControlPlane: true,
  },
};

const placed = fc
  .record({ name: fc.constantFrom(...names), fault: fc.constantFrom(...Object.keys(faults)) })
  .filter(({ name, fault }) => name !== "w1" || !faults[fault]?.isOfControlPlane);

/** Asks each view which nodes have a fault, or else what it says about all of them. */
async function askViews(scene: Scene) {
  const [status, health, plan] = [
    await inspect(scene, "status"),
    await inspect(scene),
    await scene.prepare("reboot all"),
  ];
  const terminal = { color: false, width: 200 };
  const service = assessAvailability(plan.observation);
  const aboutNodes = plan.findings.filter(({ code }) => !code.startsWith("etcd_") && code !== "drain_without_target");
  const planLines = aboutNodes.flatMap(({ node = "", evidence }) => [node, ...evidence]);

  return {
    faulty: {
      status: status.nodes.filter(({ healthy }) => !healthy).map(({ name }) => name),
      health: health.nodes.filter(({ healthy }) => !healthy).map(({ name }) => name),
      plan: names.filter((name) => planLines.some((line) => line.startsWith(name))),
    },
    saysHealthy: {
      status: renderStatusTerminal(status, terminal).includes("nodes are healthy"),
      health: /ok +nodes|main: healthy/.test(renderHealthTerminal(health, terminal)),
      dashboard: !composeNodes(
        status,
        {},
        { cluster: scene.request("sync").cluster, redactor: plan.redactor, isPublished: false, now: 0 },
      ).includes("✋"),
    },
    phoneSaysAllWork: describeAvailability(service, { requiresAction: true }).includes("4 of 4"),
  };
}

it("status, health, the dashboard, the plan and the phone agree on any faults", async () => {
  const property = fc.property(fc.array(placed, { maxLength: 3 }), async (chosen) => {
    const scene = await operateScene(syncing({}, {}));
    const { world } = scene;
    world.work.addNetworkAgent();
    for (const { name, fault } of chosen) faults[fault]?.cause(world.at(name), world);
    await world.time.elapse(60_000);
    fc.pre(world.hasApi);

    const faulty = names.filter((name) => chosen.some((one) => one.name === name));
    const isOnlyWorkerCordoned = world.at("w1").cordon !== undefined;
    const isWell = faulty.length === 0;
    expect(await askViews(scene)).toEqual({
      faulty: { status: faulty, health: faulty, plan: faulty },
      saysHealthy: { status: isWell, health: isWell, dashboard: isWell },
      phoneSaysAllWork: !isOnlyWorkerCordoned && !chosen.some(({ fault }) => faults[fault]?.stopsWork),
    });
  });
  await fc.assert(property, { numRuns: 80 });
});

// A cordon is a person's decision, and no result of a change.
it.each(Object.keys(faults).filter((fault) => fault !== "cordon"))(
  "no change is verified with the new fault %s",
  async (fault) => {
    const { world, operate } = await operateScene(syncing({}, {}));
    world.work.addNetworkAgent();
    const afterWrite = (what: string) => what === "uncordon m2" && faults[fault]?.cause(world.at("m2"), world);

    const result = await operate("reboot m2", { process: { ...world.process("job"), afterWrite } });
    expect(result?.progress.state).toBe(faults[fault]?.isDoubtful ? "paused" : "failed");
  },
);
