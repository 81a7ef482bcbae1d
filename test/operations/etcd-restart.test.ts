/** Talos 1.15 restarts etcd as soon as its settings change. The world fails a test if that costs the quorum. */

import { describe, expect, it } from "vitest";
import { errorsOf, type GateFinding } from "../../src/health/gate.ts";
import { makeSnapshot } from "../support/snapshot.ts";
import { atStep } from "../support/world/at-step.ts";
import { snapshotName } from "../support/world/cluster-to-recover.ts";
import { nodesNamed } from "../support/world/lacking.ts";
import { operateScene, type RunOptions, type SceneOptions } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../support/world/sync-configs.ts";

const talos = "v1.15.0";
const etcd = (settings: string) => `  etcd: { ca: { crt: YQ==, key: Yg== }, ${settings} }\n`;
const live = { talos, machine: "  type: controlplane\n", documents: etcd("") };
const flag = (name: string) => etcd(`extraArgs: { ${name}: changed }`);

async function changingEtcd(documents = flag("log-level"), options: SceneOptions = {}) {
  const nodes = nodesNamed("m1", "m2", "m3");
  const scene = await operateScene({ nodes, ...syncing(live, { documents }), ...options });
  const { world } = scene;
  const changed = () => world.nodes.filter(({ config }) => /changed/.test(String(config))).map(({ node }) => node.name);
  return { ...scene, changed };
}

const activatingCommands = ["sync", "apply all", "apply all --mode no-reboot", "apply all --mode try"];

describe.each(activatingCommands)("%s", (line) => {
  it("restarts one member at a time, after a snapshot, and promises neither a reboot nor a delay", async () => {
    const { world, operate, changed } = await changingEtcd(undefined, {
      settings: "    snapshots: { beforeControlPlanes: true }\n",
    });

    const result = await operate(line);

    expect(result?.progress.state).toBe("succeeded");
    expect([changed(), world.snapshots]).toEqual([["m1", "m2", "m3"], 1]);
    expect(world.log.filter((entry) => /^(reboot|cordon)/.test(entry))).toEqual([]);
    expect(result?.prepared.nodes[0]?.summary).toContain("restarts etcd");
    expect(result?.prepared.findings.map(({ code }) => code)).not.toContain("reboot_needed");
  });

  it("stops a bad flag at the first node, and reverts it", async () => {
    const { world, operate, changed } = await changingEtcd(flag("no-such-flag"));

    expect(await operate(line)).toHaveProperty("progress.reason.code", "canary_failed");
    expect([changed(), world.healthy.length]).toEqual([[], 3]);
    expect(new Set(world.log.flatMap((entry) => /^apply-\S+ (.*)/.exec(entry)?.[1] ?? [])).size).toBe(1);
  });

  it("restarts no member that the quorum depends on, whatever is allowed", async () => {
    const { world, prepare } = await changingEtcd();
    world.defects = ({ node }) => (node.name === "m3" ? [{ part: "etcd" }] : []);
    world.follow(world.at("m3"));
    await world.time.elapse(1000);

    const { findings } = await prepare(`${line.replace(/ all|$/, " m1")} --allow unhealthy-nodes`);

    expect(findings).toContainEqual(expect.objectContaining({ code: "etcd_quorum", severity: "error" }));
  });

  it("needs consent for the only member, and repairs it after a bad flag", async () => {
    const { world, prepare, operate, changed } = await changingEtcd(flag("no-such-flag"), { nodes: nodesNamed("m1") });

    expect((await prepare(line)).findings).toContainEqual(
      expect.objectContaining({ code: "downtime_not_accepted", severity: "error" }),
    );
    expect(await operate(`${line} --accept-downtime`)).toHaveProperty("progress.reason.code", "canary_failed");
    expect([changed(), world.healthy.length]).toEqual([[], 1]);
  });
});

describe("the plan", () => {
  const link = (address: string) => `  network: { interfaces: [{ interface: eth0, addresses: [${address}] }] }\n`;
  const subnets = etcd("advertisedSubnets: [10.0.0.0/24]");

  it.each([
    { name: "a new image", restarts: true, to: { documents: etcd("image: registry.k8s.io/etcd:v3.7.9") } },
    { name: "a first subnet", restarts: true, to: { documents: subnets } },
    { name: "a new hostname", restarts: true, to: { machine: "  network: { hostname: other }\n" } },
    { name: "an address in etcd's subnet", restarts: true, from: subnets, to: { machine: link("10.0.0.99/24") } },
    { name: "the current address", restarts: false, from: subnets, to: { machine: link("10.0.0.1/24") } },
    { name: "an address elsewhere", restarts: false, from: subnets, to: { machine: link("10.9.0.1/24") } },
    { name: "an address without subnets", restarts: false, to: { machine: link("10.0.0.99/24") } },
    { name: "the current hostname", restarts: false, to: { machine: "  network: { hostname: m1.lan }\n" } },
    { name: "a sysctl", restarts: false, from: flag("a"), to: { machine: needsNoReboot } },
  ])("restarts etcd for $name: $restarts", async ({ from, to, restarts }) => {
    const { prepare } = await operateScene(syncing({ talos, documents: from }, to));

    const { nodes } = await prepare("apply m1");

    expect(nodes[0]?.summary.includes("restarts etcd")).toBe(restarts);
  });

  const named = "  network: { hostname: m1 }\n";
  const stable = "  features: { stableHostname: true }\n";
  const auto = (mode: string) => `---\n{ apiVersion: v1alpha1, kind: HostnameConfig, auto: "${mode}" }\n`;

  it.each([
    { name: "a removed hostname", restarts: true, from: { machine: named }, to: {} },
    { name: "stableHostname", restarts: true, from: {}, to: { machine: stable } },
    { name: "auto", restarts: true, from: { documents: auto("stable") }, to: { documents: auto("off") } },
    { name: "an unused stableHostname", restarts: false, from: { machine: named }, to: { machine: named + stable } },
    { name: "a moved stableHostname", restarts: false, from: { machine: stable }, to: { documents: auto("stable") } },
  ])("restarts etcd for $name: $restarts", async ({ from, to, restarts }) => {
    const { prepare } = await operateScene(syncing({ talos, ...from }, { machine: "", documents: "", ...to }));

    expect((await prepare("apply m1")).nodes[0]?.summary.includes("restarts etcd")).toBe(restarts);
  });

  it.each([
    { version: "v1.14.8", line: "apply m1", summary: "reboots" },
    { version: talos, line: "apply m1 --mode staged", summary: "active after the next reboot" },
  ])("of $line on $version says: $summary", async ({ version, line, summary }) => {
    const { prepare } = await operateScene(syncing({ talos: version }, { documents: flag("a") }));

    expect((await prepare(line)).nodes[0]?.summary).toContain(summary);
  });
});

it("waits for a member that fails during the snapshot", async () => {
  const { world, operate, changed } = await changingEtcd(undefined, {
    settings: "    snapshots: { beforeControlPlanes: true }\n",
  });
  const onOperation = ({ steps }: { steps: readonly { name: string }[] }) => {
    if (steps.at(-1)?.name === "snapshot") world.goDown(world.at("m1"), "off");
  };

  await operate("sync", { onOperation });

  expect(changed()).toEqual([]);
});

it("sync repairs two members that a bad flag has stopped", async () => {
  const configs = syncing({ ...live, documents: flag("no-such-flag") }, live);
  const { world, operate } = await changingEtcd(undefined, configs);
  world.at("m3").config = Buffer.from(configs.desired);
  for (const name of ["m1", "m2"]) world.follow(world.at(name));
  await world.time.elapse(60_000);

  const result = await operate("sync");

  expect([result?.progress.reason, world.healthy.length]).toEqual([undefined, 3]);
});

describe("after a bad flag has stopped etcd", () => {
  const restore = "restore latest --confirm main";
  const refusals = ({ findings }: { findings: readonly GateFinding[] }) => errorsOf(findings).map(({ code }) => code);

  async function stoppedEtcd(options: SceneOptions = {}) {
    const configs = syncing({ ...live, documents: flag("no-such-flag") }, live);
    const scene = await changingEtcd(undefined, { ...configs, ...options });
    scene.world.snapshotFiles.set(`${snapshotName}.db`, makeSnapshot(4));
    for (const one of scene.world.nodes) scene.world.follow(one);
    await scene.world.time.elapse(60_000);
    return scene;
  }

  it("sync repairs all members, also the one that runs without a leader", async () => {
    const { world, operate } = await stoppedEtcd();
    world.at("m1").broken.follow([]);

    const result = await operate("sync --allow unhealthy-nodes");

    expect([result?.progress.state, world.healthy.length]).toEqual(["succeeded", 3]);
  });

  it("sync pauses after the first of three members, and repairs the others when it runs again", async () => {
    const { world, operate } = await stoppedEtcd();

    const first = await operate("sync");
    expect(first?.progress.reason?.hint).toContain("--allow unhealthy-nodes");

    const second = await operate("sync");
    expect([second?.progress.state, world.healthy.length]).toEqual(["succeeded", 3]);
  });

  it("sync repairs the only member without waiting for each read of Kubernetes", async () => {
    const { world, operate, changed } = await stoppedEtcd({ nodes: nodesNamed("m1") });
    let timeouts = 0;
    const probes: RunOptions["probes"] = ({ kubernetes }) => {
      const observe: typeof kubernetes.observe = async (scope) => {
        if (changed().length > 0) {
          await world.time.sleep(40_000, scope.signal);
          timeouts += 1;
        }
        return kubernetes.observe(scope);
      };
      return { kubernetes: { ...kubernetes, observe } };
    };

    const result = await operate("sync --accept-downtime", { probes });

    expect([result?.progress.state, timeouts]).toEqual(["succeeded", 0]);
  });

  it("restore needs consent if the repository has other settings", async () => {
    const { prepare } = await stoppedEtcd();

    expect(refusals(await prepare(restore))).toEqual(["config_not_in_effect"]);
    expect(refusals(await prepare(`${restore} --allow control-plane`))).toEqual([]);
  });

  it.each([
    { controller: "etcd.ServiceController", codes: ["config_not_in_effect"] },
    { controller: "k8s.KubeletSpecController", codes: [] },
  ])("restore without a usable config reports $codes if $controller fails", async ({ controller, codes }) => {
    const { world, prepare } = await stoppedEtcd({ desired: "machine: {{ missing }" });
    world.controllers = () => [{ controller, errors: ["no"], failedAt: 0, isStopped: true, hasTriedConfig: true }];

    expect(refusals(await prepare(restore))).toEqual(codes);
  });
});

describe.each(["sync", "apply all --mode no-reboot"])("the revert in %s", (line) => {
  it("restores a member that has failed late before it restarts the next one", async () => {
    const { world, operate, changed } = await changingEtcd();
    world.defects = ({ config }) => (/changed/.test(String(config)) ? [{ part: "etcd", afterMs: 70_000 }] : []);
    let fewestHealthy = 3;
    const count = () => {
      fewestHealthy = Math.min(fewestHealthy, world.healthy.length);
      world.time.after(500, count);
    };
    count();

    const result = await operate(line);

    expect(result?.progress.reason?.code).toBe("canary_failed");
    expect([changed(), fewestHealthy]).toEqual([[], 2]);
  });

  it("leaves etcd running while the quorum depends on it, also after try mode would have ended", async () => {
    const { world, operate, changed, continue: resume } = await changingEtcd();
    const loseOther = () => world.time.after(20_000, () => world.goDown(world.at("m2"), "off"));

    const result = await operate(line, atStep("m3", "verify", loseOther));
    await world.time.elapse(3_600_000);

    expect(result?.progress.reason?.message).toContain("quorum");
    expect([changed(), world.violations]).toEqual([["m2", "m3"], []]);

    world.at("m2").phase = "running";
    world.at("m2").kubeletReady = true;
    expect(await resume()).toHaveProperty("progress.state", "succeeded");
    expect(world.nodes.filter(({ staged }) => staged)).toEqual([]);
  });
});
