/** A new pod proves a change. In these tests, every Node is Ready, and the pods that already run notice nothing. */

import { describe, expect, it } from "vitest";
import { inspect } from "../support/world/inspect.ts";
import {
  changedIn,
  hasChange,
  hasRebooted,
  lacking,
  nodesNamed,
  outcomeOf,
  sysctl,
  upgrade,
  writesIn,
} from "../support/world/lacking.ts";
import type { Scene } from "../support/world/operate-scene.ts";
import { pod, type WorldNode } from "../support/world/world.ts";

async function killAtReboot({ world, operate }: Scene): Promise<void> {
  const process = world.process("killed");
  process.afterWrite = (what) => Object.assign(process, { dead: what === "reboot m2" });
  await operate("sync", { process });
  await world.time.elapse(120_000);
}

describe("the test pod", () => {
  it("is listed in the plan, runs before and after a change through the node's own API server, and is removed", async () => {
    const { world, operate } = await lacking({
      ...sysctl,
      settings: "    operations: { testPod: mirror.test/busybox:1 }\n",
    });
    const result = await operate("apply m2");

    const testPod = { namespace: "talos-chatops", image: "mirror.test/busybox:1" };
    const expected = { ...testPod, nodeName: "m2", server: { name: "m2" } };
    expect(result?.prepared.testPod).toEqual(testPod);
    expect(world.testPods.requested).toMatchObject([expected, expected]);
    expect([world.testPods.names, result?.progress.notes]).toEqual([[], undefined]);
  });

  it("doesn't run for a plan or for `health`", async () => {
    const scene = await lacking(sysctl);
    await scene.prepare("sync");
    await inspect(scene);
    expect(scene.world.testPods.requested).toEqual([]);
  });

  it.each([
    { settings: "    operations: { testPod: false }\n", command: "sync" },
    { settings: "", command: "sync --allow no-effect" },
    { settings: "", command: "apply all --mode staged" },
  ])("is neither listed nor run with $settings $command", async ({ settings, command }) => {
    const { world, operate } = await lacking({ ...sysctl, settings });
    const result = await operate(command);
    expect([outcomeOf(result), result?.prepared.testPod, world.testPods.requested]).toEqual([
      "succeeded",
      undefined,
      [],
    ]);
  });

  it.each(["admission", "cluster-dns", "image", "new-pods", "pod-network"] as const)(
    "doesn't count if it lacked %s before, and the report says so once",
    async (skill) => {
      const result = await (await lacking(upgrade, [skill], () => true)).operate("sync");
      expect(result?.progress).toMatchObject({
        state: "succeeded",
        findings: [],
        notes: [expect.stringMatching(/weren't .*checked/)],
      });
    },
  );

  it("can't run before the repair of a kubelet, and the report says so", async () => {
    const { world, operate } = await lacking(sysctl);
    world.defects = ({ config }) => (String(config).includes("max_map") ? [] : [{ part: "kubelet" }]);
    world.follow(world.at("m2"));
    await world.time.elapse(60_000);

    expect((await operate("apply m2"))?.progress).toMatchObject({
      state: "succeeded",
      notes: [expect.stringContaining("weren't checked")],
    });
  });

  it("still has to start under a default-deny policy", async () => {
    const { world, operate } = await lacking(upgrade, ["new-pods"]);
    world.testPods.isDenied = true;
    expect(outcomeOf(await operate("sync"))).toBe("canary_failed");
  });

  it("waits for a webhook that restarts just before the change", async () => {
    const { world, operate } = await lacking(sysctl);
    const backAt = world.time.now() + 10_000;
    world.work.lacks = (one, skill) =>
      skill === "admission" ? world.time.now() < backAt : skill === "cluster-dns" && hasChange(one);
    expect(outcomeOf(await operate("apply m2"))).toBe("canary_failed");
  });

  it("waits for a pod network that hiccups just before the change", async () => {
    const { world, operate } = await lacking(upgrade);
    const backAt = world.time.now() + 10_000;
    world.work.lacks = (one, skill) => skill === "pod-network" && (world.time.now() < backAt || hasChange(one));
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["canary_failed", []]);
  });

  it.each(["admission", "cluster-dns"] as const)(
    "holds up the next node if all lose %s after the first",
    async (skill) => {
      const scene = await lacking(sysctl, [skill], (_, { log }) => log.includes("apply-no-reboot m2"));
      const outcomes = [outcomeOf(await scene.operate("sync")), outcomeOf(await scene.continue())];
      expect([outcomes, changedIn(scene.world)]).toEqual([["waiting", "waiting"], ["m2"]]);

      scene.world.work.lacks = () => false;
      expect(outcomeOf(await scene.continue())).toBe("succeeded");
    },
  );

  it("runs on another node if the changed one has every pod", async () => {
    const { world, operate } = await lacking({ ...sysctl, nodes: nodesNamed("m1", "w1") }, ["pod-network"]);
    world.at("m1").pods = [];
    world.testPods.dnsHosts = () => [world.at("w1")];
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["canary_failed", []]);
  });

  it("asks the DNS pods that a drain has moved to a changed node", async () => {
    const { world, operate } = await lacking(upgrade, ["forwarding"]);
    world.testPods.dnsHosts = () => [world.at("m1"), world.at(world.log.includes("cordon m3") ? "m2" : "m3")];
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["waiting", ["m2", "m3"]]);
  });

  it("proves nothing once its image is gone", async () => {
    const scene = await lacking(upgrade, ["image"]);
    expect([outcomeOf(await scene.operate("sync")), changedIn(scene.world)]).toEqual(["waiting", ["m2"]]);
    expect((await inspect(scene)).nodes.map(({ healthy }) => healthy)).toEqual([true, false, true]);
  });
});

describe.each([["m1", "m3"], ["m1", "m2"], ["m2", "m3"], ["m2"], ["m1"]].map((hosts) => ({ hosts })))(
  "with DNS pods on $hosts",
  ({ hosts }) => {
    it.each(["admission", "cluster-dns", "new-pods", "pod-network"] as const)(
      "a release that takes %s from m2 is rolled back",
      async (skill) => {
        const { world, operate } = await lacking(upgrade, [skill]);
        world.testPods.dnsHosts = () => hosts.map((name) => world.at(name));

        expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["canary_failed", []]);
        expect(writesIn(world, /^(reboot|rollback) /)).toEqual(["reboot m2", "rollback m2"]);
      },
    );
  },
);

describe("a rebooted node", () => {
  const cordonWrites = /^(reboot|rollback|uncordon) /;

  it.each(["admission", "cni", "new-pods", "pod-network"] as const)(
    "stays cordoned without %s, although an app waits for it",
    async (skill) => {
      const { world, operate } = await lacking(upgrade, [skill]);
      world.work.pinApps();
      await operate("sync");
      expect(writesIn(world, cordonWrites)).toEqual(["reboot m2", "rollback m2", "uncordon m2"]);
    },
  );

  it("stays cordoned while a webhook's outage hides for a moment that no pod starts there", async () => {
    const { world, operate } = await lacking(upgrade);
    const isInOutage = () => Math.abs(world.time.now() / 1000 - world.at("m2").bootTime - 300) < 45;
    world.work.lacks = (one, skill) => (skill === "new-pods" ? hasChange(one) : skill === "admission" && isInOutage());
    await operate("sync");
    expect(writesIn(world, cordonWrites)).toEqual(["reboot m2", "rollback m2", "uncordon m2"]);
  });

  it("stays cordoned in the run that follows a kill", async () => {
    const scene = await lacking(upgrade, ["new-pods"]);
    await killAtReboot(scene);

    await scene.continue();
    expect(writesIn(scene.world, cordonWrites)).toEqual(["reboot m2", "rollback m2", "uncordon m2"]);
  });

  it.each([
    { hosts: "the webhook", skills: ["admission"] },
    { hosts: "the DNS server", skills: ["names", "cluster-dns"] },
    { hosts: "the registry", skills: ["registry", "image", "agent"] },
  ] as const)("is uncordoned if it hosts $hosts", async ({ skills }) => {
    const { operate } = await lacking(upgrade, skills, (_, world) => world.at("m2").cordon !== undefined);
    expect(outcomeOf(await operate("sync"))).toBe("succeeded");
  });

  it.each([["m1"], ["m1", "w1"]])("is uncordoned if no other node takes pods", async (...names) => {
    const needsItsPods = ({ cordon, node }: WorldNode) => cordon !== undefined && node.name === names.at(-1);
    const { operate } = await lacking({ ...upgrade, nodes: nodesNamed(...names) }, ["cni"], needsItsPods);
    expect(outcomeOf(await operate("sync"))).toBe("succeeded");
  });

  it("is uncordoned if the operator of its network agent waits for it", async () => {
    const { world, operate } = await lacking(upgrade, ["cni"], ({ cordon }) => cordon !== undefined);
    const waiting = {
      namespace: "kube-system",
      node: undefined,
      hostNetwork: true,
      trouble: "no-node",
      ready: false,
    } as const;
    world.work.waitingPods = () => (world.at("m2").cordon ? [{ ...pod("m2", "operator"), ...waiting }] : []);
    expect(outcomeOf(await operate("upgrade m2"))).toBe("succeeded");
  });
});

describe("a node that an earlier operation has left cordoned", () => {
  async function leftCordoned(...args: Parameters<typeof lacking>) {
    const scene = await lacking(...args);
    scene.world.at("m2").cordon = { operation: "earlier", at: new Date(0).toISOString() };
    return scene;
  }

  it.each(["app", "image"] as const)("doesn't pass on a config that takes %s from it", async (skill) => {
    const { world, operate } = await leftCordoned(sysctl, [skill]);
    await operate("sync");
    expect([writesIn(world, /^apply-try/), changedIn(world)]).toEqual([["apply-try m2"], []]);
  });

  it("is uncordoned once, before the probes that need its pods", async () => {
    const needsItsPods = (one: WorldNode) => hasChange(one) && one.cordon !== undefined;
    const { world, operate } = await leftCordoned(sysctl, ["cluster-dns"], needsItsPods);
    expect([outcomeOf(await operate("sync")), writesIn(world, /^uncordon/)]).toEqual(["succeeded", ["uncordon m2"]]);
  });

  it("keeps the cordon while it has a config with which no pod starts", async () => {
    const { world, operate } = await leftCordoned(sysctl, ["new-pods"]);
    await operate("sync");
    expect(writesIn(world, /^(apply-|uncordon)/)).toEqual(["apply-try m2", "apply-no-reboot m2", "uncordon m2"]);
  });
});

describe("an operation that takes over an unverified upgrade", () => {
  it("keeps the cordon of a node on which no pod starts", async () => {
    const scene = await lacking(upgrade, ["new-pods"]);
    await killAtReboot(scene);
    scene.commit({ talos: "v1.13.9", kubernetes: "v1.34.2" });
    await scene.operate("sync");
    expect(writesIn(scene.world, /^(reboot|uncordon)/)).toEqual(["reboot m2"]);
  });

  it.each(["cni", "names"] as const)("gives %s the time for a reboot", async (skill) => {
    const scene = await lacking(upgrade, [skill], (one, { time }) => time.now() / 1000 - one.bootTime < 520);
    await killAtReboot(scene);
    expect(outcomeOf(await scene.operate("sync"))).toBe("succeeded");
  });

  it.each(["rollback m2", "sync --allow downgrade"])(
    "takes it back with `%s`, although a pressure stays",
    async (command) => {
      const { world, operate, commit } = await lacking(upgrade, ["memory"], hasRebooted);
      await operate("sync");
      commit({});
      expect([outcomeOf(await operate(command)), changedIn(world)]).toEqual(["succeeded", []]);
    },
  );
});

describe("a drain", () => {
  const ciliumTaint = "node.cilium.io/agent-not-ready";
  const elsewhere = ({ node }: WorldNode) => node.name !== "m1";

  it("waits while no other node has its pod network, and the plan says why", async () => {
    const scene = await lacking(upgrade, ["cni"], elsewhere);
    const result = await scene.operate("upgrade m1");
    expect(result?.prepared.findings.map(({ code }) => code)).toEqual(["drain_without_target", "pod_network_down"]);
    expect([outcomeOf(result), writesIn(scene.world, /^cordon/)]).toEqual(["waiting", []]);

    scene.world.work.lacks = () => false;
    expect(outcomeOf(await scene.continue())).toBe("succeeded");
  });

  it.each([
    { cause: "their agents are down", skills: ["cni"] as const, evidence: /DaemonSet/ },
    { cause: "its operator hasn't removed the taint", skills: [], evidence: /agent-not-ready/ },
  ])("waits while Cilium 1.19 taints the other nodes because $cause", async ({ skills, evidence }) => {
    const { world, operate } = await lacking(upgrade, skills, elsewhere);
    Object.assign(world.work, { isTainted: elsewhere, taintKey: ciliumTaint });

    const result = await operate("upgrade m1");
    expect(result?.prepared.findings[0]?.evidence[0]).toMatch(evidence);
    expect([outcomeOf(result), writesIn(world, /^cordon/)]).toEqual(["waiting", []]);
  });

  it("waits although its own node is short of memory, because the pods there still work", async () => {
    const { world, operate } = await lacking(upgrade);
    world.work.lacks = (one, skill) => skill === (elsewhere(one) ? "cni" : "memory");
    expect([outcomeOf(await operate("upgrade m1")), writesIn(world, /^cordon/)]).toEqual(["waiting", []]);
  });

  it("waits in a large cluster too", async () => {
    const workers = Array.from({ length: 20 }, (_, index) => `w${index + 1}`);
    const { operate } = await lacking(
      { nodes: nodesNamed("m1", ...workers) },
      ["cni"],
      ({ node }) => node.name !== "w1",
    );
    expect(outcomeOf(await operate("reboot w1"))).toBe("waiting");
  });

  it.each([
    { name: "a log shipper crashes", skill: "agent", when: elsewhere, command: "upgrade m1" },
    { name: "its own node is as broken", skill: "cni", when: () => true, command: "upgrade m1" },
    { name: "it is turned off", skill: "cni", when: elsewhere, command: "upgrade m1 --no-drain" },
  ] as const)("doesn't wait if $name", async ({ skill, when, command }) => {
    expect(outcomeOf(await (await lacking(upgrade, [skill], when)).operate(command))).toBe("succeeded");
  });

  it("waits before the last node if the change has tainted the others", async () => {
    const scene = await lacking(upgrade);
    scene.world.work.isTainted = hasChange;

    expect([outcomeOf(await scene.operate("sync")), outcomeOf(await scene.continue())]).toEqual(["waiting", "waiting"]);
    expect([outcomeOf(await scene.operate("sync")), changedIn(scene.world)]).toEqual(["waiting", ["m2", "m3"]]);
  });

  it("remembers that a node ran apps although Cilium 1.19 had tainted it before its change", async () => {
    const { world, operate } = await lacking(upgrade);
    Object.assign(world.work, { isTainted: elsewhere, taintKey: ciliumTaint });
    const process = world.process("run");
    process.afterWrite = (what) =>
      what === "reboot m3" && Object.assign(world.work, { taintKey: "example.org/faulty" });

    expect([outcomeOf(await operate("sync", { process })), changedIn(world)]).toEqual(["waiting", ["m2", "m3"]]);
  });

  it("leaves the only worker to its runner, and the plan warns of that", async () => {
    const scene = await lacking({ ...upgrade, nodes: nodesNamed("m1", "w1") });
    const onWorker = { runner: { inCluster: true, node: "w1" }, handOver: async () => undefined };
    const first = await scene.operate("sync", onWorker);

    expect(first?.prepared.findings.map(({ code }) => code)).toContain("runner_in_cluster");
    expect([outcomeOf(await scene.continue(onWorker)), scene.world.at("w1").cordon]).toEqual([
      "operation_refused",
      undefined,
    ]);
  });
});
