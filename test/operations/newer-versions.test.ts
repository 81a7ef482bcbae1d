import { assert, describe, expect, test } from "vitest";
import { unreadableConfigRule } from "../../src/diff/dangers/image-rules.ts";
import { errorsOf } from "../../src/health/gate.ts";
import { clusterToRecover, installConfig, snapshotName } from "../support/world/cluster-to-recover.ts";
import { nextImage, operateScene, type RunOptions, type Scene } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";

const future = "---\n{apiVersion: v1alpha1, kind: FutureConfig, speed: 3}\n";
const mirror = "  registries: {mirrors: {factory.talos.dev: {endpoints: [https://mirror.example]}}}\n";
const mirrorDocument = "---\n{apiVersion: v1alpha1, kind: RegistryMirrorConfig, name: factory.talos.dev}\n";

const planOf = async (...values: Parameters<typeof syncing>) =>
  (await operateScene(syncing(...values))).prepare("sync");

test.each([
  { live: { talos: "v1.15.3" }, desired: { talos: "v1.16.1", documents: future }, order: "Talos; config" },
  { live: { talos: "v1.14.5" }, desired: { talos: "v1.14.99", documents: future }, order: "Talos; config" },
  { live: { talos: "v1.15.3", documents: future }, desired: { talos: "v1.16.1" }, order: "Talos" },
  { live: { talos: "v1.11.6" }, desired: { talos: "v1.13.9", machine: mirror }, order: "config; Talos; Talos" },
  {
    live: { talos: "v1.11.6" },
    desired: { talos: "v1.13.9", documents: mirrorDocument },
    order: "Talos; config; Talos",
  },
])("sync from $live.talos to $desired.talos takes the order $order", async ({ live, desired, order }) => {
  const { nodes } = await planOf(live, desired);
  const steps = nodes[0]?.summary.split("; then ").map((step) => (step.includes("Talos") ? "Talos" : "config"));
  expect(steps?.join("; ")).toBe(order);
});

test("sync names each check that it can't make", async () => {
  const { findings, safe } = await planOf(
    { talos: "v1.15.0", kubernetes: "v1.38.0" },
    { talos: "v1.17.1", kubernetes: "v1.39.0" },
  );

  expect(safe.nodes[0]?.notes.map(({ code }) => code)).toContain("talos_newer");
  expect(findings.filter(({ code }) => code === "version_unchecked").map(({ message }) => message)).toEqual(
    ["Kubernetes v1.39.0", "Talos v1.16.0", "Talos v1.17.1", "through Talos v1.16.0"].map((text) =>
      expect.stringContaining(text),
    ),
  );
});

test.each([
  ["v1.14.0", "v1.14.1", "v1.14.99"],
  ["v1.14.1", "v1.15.0", "v1.15.99"],
])("from %s, %s and the unknown patch release %s get the same remarks", async (from, known, unknown) => {
  const remarksOn = async (talos: string) => {
    const { findings, safe } = await planOf({ talos: from }, { talos });
    return [...findings, ...safe.nodes.flatMap(({ notes }) => notes)].map(({ code }) => code);
  };
  expect(await remarksOn(unknown)).toEqual(await remarksOn(known));
});

test("the way back to an older minor version counts an unknown document as unreadable", async () => {
  const scene = await operateScene(syncing({ talos: "v1.16.0", documents: future }, {}));
  const { findings } = await scene.prepare("upgrade w1 --version v1.15.3");
  expect(findings.map(({ message }) => message).join()).toContain(unreadableConfigRule.change);
});

describe("trustdCheckExtKeyUsage", () => {
  const start = () =>
    operateScene({
      ...syncing({ talos: "v1.14.1" }, { talos: "v1.15.0" }),
      settings: '      patches: ["talos/{node}.yaml?"]\n',
      files: { "talos/w1.yaml": "machine: {features: {trustdCheckExtKeyUsage: true}}" },
    });
  const refusal = [{ code: "config_invalid", node: "w1", hint: expect.stringContaining("`sync m1 m2 m3`") }];

  test.each([
    ["sync", []],
    ["sync --canary m2", []],
    ["sync w1", refusal],
    ["sync --canary w1", refusal],
  ])("reaches no worker before the control plane has Talos 1.15: %s", async (command, errors) => {
    const { findings } = await (await start()).prepare(command);
    expect(errorsOf(findings)).toMatchObject(errors);
  });

  test("keeps waiting for a control plane that is only upgraded to another release before Talos 1.15", async () => {
    const scene = await operateScene({
      ...syncing({ talos: "v1.14.1" }, { talos: "v1.14.2" }),
      settings: '      patches: ["talos/{node}.yaml?"]\n',
      files: {
        "talos/w1.yaml": `machine: {features: {trustdCheckExtKeyUsage: true}, install: {image: ${nextImage.replace("v1.13.9", "v1.15.0")}}}`,
      },
    });

    expect(errorsOf((await scene.prepare("sync")).findings)).toContainEqual(expect.objectContaining(refusal[0]));
  });

  /** Hides the Node object of m3, which has its Talos version. */
  const withoutNodeObject: RunOptions["probes"] = ({ kubernetes }) => ({
    kubernetes: {
      ...kubernetes,
      async observe(scope) {
        const reading = await kubernetes.observe(scope);
        assert(reading.kind === "read");
        return {
          ...reading,
          facts: { ...reading.facts, nodes: reading.facts.nodes.filter(({ name }) => name !== "m3") },
        };
      },
    },
  });

  test("waits for a control plane node whose version is unknown", async () => {
    const scene = await start();
    await scene.operate("upgrade all");
    scene.world.goDown(scene.world.at("m3"), "off");

    const { findings } = await scene.prepare("apply w1 --allow unhealthy-nodes", { probes: withoutNodeObject });

    expect(errorsOf(findings)).toContainEqual(expect.objectContaining({ code: "config_invalid", node: "w1" }));
  });

  test.each(["bootstrap --confirm main", `restore ${snapshotName} --confirm main`])(
    "doesn't block `%s` on empty machines",
    async (command) => {
      const image = nextImage.replace("v1.13.9", "v1.15.0");
      const desired = `${installConfig}    image: ${image}\n  features: {trustdCheckExtKeyUsage: true}\n`;
      const scene = await clusterToRecover({ lost: ["m1", "m2", "m3", "w1"], version: "v1.15.0", desired });

      expect(errorsOf((await scene.prepare(command)).findings)).toEqual([]);
    },
  );

  test("blocks a bootstrap that would install an older control plane", async () => {
    const imageOf = (version: string) => nextImage.replace("v1.13.9", version);
    const desired = `${installConfig}{% if ENV.ROLE == "worker" %}
    image: ${imageOf("v1.15.0")}
  features: {trustdCheckExtKeyUsage: true}
{% else %}
    image: ${imageOf("v1.14.1")}
{% endif %}`;
    const scene = await clusterToRecover({ lost: ["m1", "m2", "m3", "w1"], version: "v1.15.0", desired });

    const { findings } = await scene.prepare("bootstrap --confirm main");

    expect(errorsOf(findings)).toMatchObject([{ code: "config_invalid", node: "w1" }]);
  });

  test.each([
    { what: "an older control plane node", down: ["m3"], probes: undefined },
    { what: "a control plane node of unknown version", down: ["m3"], probes: withoutNodeObject },
    { what: "the whole control plane", down: ["m1", "m2", "m3"], probes: undefined },
    { what: "the rest of the control plane", lost: ["m1", "w1"], down: ["m2", "m3"], probes: undefined },
  ])("blocks a repeated bootstrap while $what is down", async ({ lost = ["w1"], down, probes }) => {
    const image = nextImage.replace("v1.13.9", "v1.15.0");
    const desired = `${installConfig}    image: ${image}\n  features: {trustdCheckExtKeyUsage: true}\n`;
    const scene = await clusterToRecover({ lost, version: "v1.14.1", desired });
    for (const name of down) scene.world.goDown(scene.world.at(name), "off");

    const { findings } = await scene.prepare("bootstrap --confirm main", { probes });

    expect(errorsOf(findings).filter(({ hint }) => hint?.includes("m3 to come online"))).toMatchObject([
      { code: "config_invalid", node: "w1" },
    ]);
  });

  test("waits for the control plane also on a worker that is ahead", async () => {
    const scene = await start();
    await scene.operate("upgrade w1");

    expect(errorsOf((await scene.prepare("apply w1")).findings)).toMatchObject(refusal);
    await scene.operate("sync");
    expectWorkerLast(scene);
  });

  test("keeps that order if the sync is killed during the worker's reboot", async () => {
    const scene = await start();
    const process = scene.world.process("laptop");
    process.afterWrite = (what) => {
      process.dead = what.startsWith("reboot w1");
    };
    await scene.operate("sync", { process });
    await scene.world.time.elapse(600_000);
    await scene.continue();
    expectWorkerLast(scene);
  });

  test("needs a consent for the control plane's way back, unless the worker loses it first", async () => {
    const machine = "  features: {trustdCheckExtKeyUsage: true}\n";
    const back = await operateScene(syncing({ talos: "v1.15.0", machine }, { talos: "v1.14.1", machine: "" }));
    const upgraded = await start();
    await upgraded.operate("sync");
    const findingsOf = async (scene: Scene, command: string) =>
      (await scene.prepare(command)).findings.filter(({ message }) => message.includes("can't obtain a certificate"));

    const stop = [{ severity: "error", evidence: ["w1"] }];
    expect(await findingsOf(upgraded, "rollback m1")).toMatchObject(stop);
    expect(await findingsOf(upgraded, "rollback m1 --allow downgrade")).toMatchObject([{ severity: "warning" }]);
    expect(await findingsOf(back, "sync m1")).toMatchObject(stop);
    expect(await findingsOf(back, "sync")).toEqual([]);
  });

  function expectWorkerLast({ world }: Scene): void {
    const lastReboot = world.log.findLastIndex((line) => line.startsWith("reboot m"));
    expect(
      world.log.findIndex((line) => /^apply\S* w1/.test(line)),
      world.log.join("\n"),
    ).toBeGreaterThan(lastReboot);
    expect(String(world.at("w1").config)).toContain("trustdCheckExtKeyUsage");
  }
});

test("upgrade and sync name a release note once, with its nodes", async () => {
  const scene = await operateScene(syncing({ talos: "v1.14.1" }, { talos: "v1.15.0" }));
  for (const command of ["upgrade w1 --version v1.15.0", "sync w1"]) {
    const { findings, safe } = await scene.prepare(command);
    const remarks = [...findings, ...safe.nodes.flatMap(({ notes }) => notes)];
    expect(remarks.filter(({ code }) => code === "release_changes")).toMatchObject([{ evidence: ["w1"] }]);
  }
});
