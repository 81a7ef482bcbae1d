import { expect, test } from "vitest";
import { planChanges } from "../../src/plan/plan-changes.ts";
import { isMissing } from "../../src/report/plan/plan-facts.ts";
import { renderTerminal } from "../../src/report/plan/render-terminal.ts";
import { clusterToRecover, type RecoveryOptions } from "../support/world/cluster-to-recover.ts";
import { inspect } from "../support/world/inspect.ts";
import { portsOf, type Scene } from "../support/world/operate-scene.ts";
import { withMaintenance } from "../support/world/with-maintenance.ts";
import type { World } from "../support/world/world.ts";

async function diff(scene: Scene, selectors = ["all"]) {
  const { access } = portsOf(scene.world, scene.world.process("reader"), {});
  const request = { ...scene.request("sync"), selectors, command: "diff" };
  const ports = { openAccess: async () => withMaintenance(access) };
  const result = await scene.world.time.pass(planChanges(request, ports, new AbortController()), () => false);
  if (result === undefined) throw new Error("the diff didn't end");
  return result.safe;
}

const commandsIn = (hint = "") => hint.match(/(?<=`)(join|replace|restore|bootstrap)\b[^`]*/g) ?? [];

const unregister = (name: string) => (world: World) => Object.assign(world.at(name), { registered: false });
const cutOff =
  (...names: string[]) =>
  (world: World) => {
    for (const name of names) world.unreachable.add(name);
  };

interface Situation extends RecoveryOptions {
  readonly name: string;
  readonly lost: readonly [string, ...string[]];
  readonly arrange?: (world: World) => void;
  readonly commands: readonly string[];
}

test.each<Situation>([
  { name: "an etcd member", lost: ["m3"], commands: ["replace m3 --confirm m3"] },
  { name: "a member without a Node", lost: ["m3"], arrange: unregister("m3"), commands: ["replace m3 --confirm m3"] },
  { name: "a Node that left etcd", lost: ["m3"], haveLeft: true, commands: ["replace m3 --confirm m3"] },
  { name: "a new control plane node", lost: ["m3"], haveLeft: true, arrange: unregister("m3"), commands: ["join m3"] },
  { name: "a worker with a Node", lost: ["w1"], commands: ["replace w1 --confirm w1"] },
  { name: "a new worker", lost: ["w1"], arrange: unregister("w1"), commands: ["join w1"] },
  { name: "a lost quorum", lost: ["m2", "m3"], commands: ["restore <snapshot>"] },
  { name: "a lost control plane", lost: ["m1", "m2", "m3"], commands: ["restore <snapshot>", "bootstrap"] },
  { name: "unreadable etcd", lost: ["m3"], arrange: cutOff("m1", "m2"), commands: [] },
  { name: "unreadable Kubernetes", lost: ["w1"], arrange: cutOff("kubernetes"), commands: [] },
])("a diff, a sync and health give the same advice for $name", async ({ name: _, arrange, commands, ...options }) => {
  const scene = await clusterToRecover(options);
  arrange?.(scene.world);
  const [node] = options.lost;

  const { nodes } = await diff(scene, [node]);
  const sync = await scene.prepare("sync");
  const health = await scene.world.time.pass(inspect(scene), () => false);

  const hints = [
    nodes[0]?.notes.find(({ code }) => code === "node_unconfigured")?.hint,
    sync.findings.find((finding) => finding.node === node)?.hint,
    health?.findings.find((finding) => finding.node === node)?.hint,
  ];
  expect(hints).not.toContain(undefined);
  expect(hints.map((hint) => commandsIn(hint))).toEqual([commands, commands, commands]);
});

test.each(["sync", "reboot m1", "apply m3"])("the plan of %s starts with the advice, and has it once", async (line) => {
  const scene = await clusterToRecover({ lost: ["m3"] });
  const { findings, safe } = await scene.prepare(line);

  expect(findings[0]).toMatchObject({ severity: "error", node: "m3" });
  expect(commandsIn(findings[0]?.hint)).toEqual(["replace m3 --confirm m3"]);
  expect(commandsIn(JSON.stringify([findings.slice(1), safe]))).toEqual([]);
});

test("a diff gives the advice above its table, and doesn't call a worker that lost its disk new", async () => {
  const plan = await diff(await clusterToRecover({ lost: ["w1"] }));
  const [, lead, ...rest] = renderTerminal(plan, { color: false, width: 300 }).split("\n\n");

  expect([commandsIn(lead), commandsIn(rest.join())]).toEqual([["replace w1 --confirm w1"], []]);
  expect(plan.nodes.filter(isMissing).map(({ name }) => name)).toEqual(["w1"]);
});
