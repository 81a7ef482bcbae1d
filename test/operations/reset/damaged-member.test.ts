import { expect, test } from "vitest";
import { gateCluster } from "../../../src/health/gates/gate-cluster.ts";
import { observeCluster } from "../../../src/health/observe-cluster.ts";
import { gateOldMachine } from "../../../src/operations/join/gate-join.ts";
import { operateScene, portsOf } from "../../support/world/operate-scene.ts";

const repair = "reset m2 --partitions EPHEMERAL --confirm m2";

/** Starts a cluster in which etcd stays down on these nodes until its data is wiped. */
async function withDamaged(...names: string[]) {
  const { world, operate, prepare } = await operateScene();
  world.defects = ({ node }) =>
    names.includes(node.name) && !world.log.includes(`reset ${node.name}`) ? [{ part: "etcd", afterMs: 0 }] : [];
  for (const name of names) world.follow(world.at(name));
  await world.time.pass(new Promise<void>((resolve) => world.time.after(60_000, resolve)));

  const probes = portsOf(world, world.process("reader"), {}).access;
  const nodes = world.nodes.map(({ node }) => node);
  const observe = async () =>
    (await world.time.pass(observeCluster(nodes, probes, new AbortController()))) ?? expect.unreachable();
  return { world, operate, prepare, observe };
}

test("health and replace name the reset that repairs a damaged member", async () => {
  const { world, observe } = await withDamaged("m2");
  const observation = await observe();
  expect(gateCluster(observation).find(({ code }) => code === "etcd_degraded")?.hint).toContain(repair);
  expect(gateOldMachine(observation, world.at("m2").node)[0]?.hint).toContain(repair);
  expect(gateOldMachine(observation, world.at("m1").node)[0]?.hint).not.toContain("reset");
});

test.each(["reboot m1", "reboot m2"])("%s names the repair", async (command) => {
  const { operate } = await withDamaged("m2");
  expect((await operate(command))?.progress.reason?.hint).toContain(repair);
});

test("no hint suggests a reset without a quorum", async () => {
  const { world, observe } = await withDamaged("m2", "m3");
  const observation = await observe();
  const findings = [...gateCluster(observation), ...gateOldMachine(observation, world.at("m2").node)];
  expect(findings.map(({ hint }) => hint).join()).not.toContain("reset");
});

test("the reset succeeds although the damaged member can't leave etcd gracefully", async () => {
  const { operate, observe } = await withDamaged("m2");
  expect((await operate(repair))?.progress).toMatchObject({ state: "succeeded" });
  expect(gateCluster(await observe())).toEqual([]);
});

test.each([
  { damaged: [], step: "leaves etcd" },
  { damaged: ["m2"], step: "is removed from etcd" },
])("the plan says $step if the damaged members are $damaged", async ({ damaged, step }) => {
  const { prepare } = await withDamaged(...damaged);
  expect((await prepare(repair)).nodes[0]?.summary).toContain(step);
});
