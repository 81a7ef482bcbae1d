import { randomBytes } from "node:crypto";
import { assert, describe, expect, it } from "vitest";
import { sha256 } from "../../src/diff/digest-plan.ts";
import { errorsOf } from "../../src/health/gate.ts";
import { gateJournalSize } from "../../src/operations/engine/gates/gate-journal-size.ts";
import { sampleCases } from "../support/sample-in-fast-run.ts";
import { countingProcess, nodesOf } from "../support/world/large-cluster.ts";
import { operateScene, type Scene } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../support/world/sync-configs.ts";
import { pod, type World } from "../support/world/world.ts";

const changedBy = ({ world }: Scene, write: string) =>
  world.log.flatMap((line) => (line.startsWith(`${write} `) ? line.slice(write.length + 1) : []));

/** Starts a process that lets something happen right after one of its writes. */
function afterWrite({ world }: Scene, write: string, happen: (world: World) => void) {
  const process = { ...world.process("laptop"), shortestSleepMs: 10_000 };
  process.afterWrite = (what) => {
    if (what === write) happen(world);
  };
  return { process };
}

/** The workers go in the order of their names. */
const numbered = (size: number) => nodesOf(size, (number) => `w${String(number).padStart(2, "0")}`);

describe("the observations of an operation", () => {
  it.each(
    sampleCases([
      { command: "reboot all", desired: {} },
      { command: "sync", desired: { machine: needsNoReboot } },
      { command: "sync", desired: { kubernetes: "v1.34.2" } },
    ]),
  )("don't grow per node with the cluster: $command $desired", async ({ command, desired }) => {
    const perNode = async (size: number) => {
      const scene = await operateScene({ nodes: nodesOf(size), ...syncing({}, desired) });
      const process = { ...countingProcess(scene.world), shortestSleepMs: 30_000 };
      expect((await scene.operate(command, { process }))?.progress.state).toBe("succeeded");
      return process.observations() / size;
    };

    expect(await perNode(50)).toBeLessThan(1.25 * (await perNode(25)));
  });

  it("seldom ask a worker that is off", async () => {
    const scene = await operateScene({ nodes: nodesOf(30), ...syncing({}, { machine: needsNoReboot }) });
    scene.world.goDown(scene.world.at("w27"), "off");
    await scene.world.time.elapse(10_000);

    const process = countingProcess(scene.world);
    expect((await scene.operate("apply w1*", { process }))?.progress.state).toBe("succeeded");
    expect(process.observations("w27")).toBeLessThan(changedBy(scene, "apply-try").length);
  });
});

describe("a worker that fails during an operation on many nodes", () => {
  it.each([
    { name: "is off", happen: (world: World) => world.goDown(world.at("w37"), "off") },
    { name: "is not Ready", happen: (world: World) => world.at("w37").broken.follow([{ part: "node" }]) },
  ])("stops the next node if it $name", async ({ happen }) => {
    const scene = await operateScene({ nodes: numbered(40) });
    const result = await scene.operate("reboot all", afterWrite(scene, "reboot w01", happen));

    expect(result?.progress.reason).toMatchObject({ code: "waiting", message: expect.stringContaining("w37") });
    expect(changedBy(scene, "reboot")).toEqual(["w01"]);
  });

  it("stops the next node if it has booted again without its API", async () => {
    const scene = await operateScene({ nodes: numbered(40) });
    const happen = (world: World) => {
      world.at("w37").bootTime += 3600;
      world.unreachable.add("w37");
    };
    await scene.operate("reboot all", afterWrite(scene, "reboot w01", happen));

    expect(changedBy(scene, "reboot")).toEqual(["w01"]);
  });

  it.each(
    sampleCases([
      { which: "the canary", failed: "w01", last: "w40" },
      { which: "a recent node", failed: "w38", last: "w40" },
      { which: "any changed node", failed: "w20", last: "w44" },
      { which: "a node that waits", failed: "w57", last: "w44" },
    ]),
  )("stops it by $last if $which loses its API, and Kubernetes doesn't notice", async ({ failed, last }) => {
    const scene = await operateScene({ nodes: numbered(60) });
    const cutOff = afterWrite(scene, "reboot w40", (world) => world.unreachable.add(failed));
    const result = await scene.operate("reboot all", cutOff);

    expect(result?.progress).toMatchObject({ state: "paused", reason: { message: expect.stringContaining(failed) } });
    expect(changedBy(scene, "reboot").filter((name) => name > last)).toEqual([]);
  });

  it.each(["w10", "w20"])("doesn't let it succeed if %s loses its API after the last gate", async (failed) => {
    const scene = await operateScene({ nodes: numbered(40) });
    const cutOff = afterWrite(scene, "uncordon m1", (world) => world.unreachable.add(failed));
    const result = await scene.operate("reboot all", cutOff);

    const reason = { code: "waiting", message: expect.stringContaining(failed) };
    expect(result?.progress).toMatchObject({ state: "paused", reason });
    expect(result?.progress.reason?.hint).toMatch(new RegExp(`\`sync\`.*--exclude ${failed}`));
  });
});

describe("the journal of an operation", () => {
  it("is refused in the plan if it may not fit into the Lease", async () => {
    const scene = await operateScene();
    // The journal keeps this name. It takes the room of thousands of nodes.
    scene.world.at("w1").hostname = `w1.${randomBytes(200_000).toString("hex")}`;

    expect(errorsOf((await scene.prepare("reboot w1")).findings)).toMatchObject([{ code: "journal_too_large" }]);
  });

  it("needs room for the workloads of its nodes", async () => {
    const prepared = await (await operateScene()).prepare("reboot w1");
    const pods = Array.from({ length: 80_000 }, (_, index) => pod("w1", `app-${index}`));
    const seen = prepared.observation.kubernetes;
    assert(seen.kind === "read");
    const kubernetes = { ...seen, facts: { ...seen.facts, pods } };

    const findings = gateJournalSize({
      prepared: { ...prepared, observation: { ...prepared.observation, kubernetes } },
      intent: { nodes: prepared.nodes.map(({ node }) => ({ node, disrupts: true, drains: true, leavesEtcd: false })) },
    });
    expect(findings).toMatchObject([{ code: "journal_too_large" }]);
  });

  it.each([
    { size: 1000, codes: [] },
    { size: 1500, codes: ["journal_too_large"] },
  ])("of a sync in four rounds on $size nodes with long names gets the findings $codes", async ({ size, codes }) => {
    const prepared = await (await operateScene()).prepare("sync");
    const longName = (number: number) =>
      `production-eu-central-general-purpose-pool-${sha256(`${number}`).slice(0, 20)}`;
    const nodes = nodesOf(size, longName).map((node) => ({ ...node, address: "" }));
    const names = nodes.map(({ name }) => name);
    const parts = names.flatMap((name) => [
      ...["desired", "live", "secrets"].map((kind) => [`${kind}/${name}`, sha256(kind + name)]),
      [`image/${name}`, sha256("the same for all")],
    ]);

    const findings = gateJournalSize({
      prepared: { ...prepared, digest: { value: "", parts: Object.fromEntries(parts) } },
      intent: { nodes: nodes.map((node) => ({ node, disrupts: true, drains: true, leavesEtcd: false })) },
      rounds: Array.from({ length: 4 }, () => ({ kind: "nodes", nodes: names })),
    });
    expect(findings.map(({ code }) => code)).toEqual(codes);
  });

  it("resumes a sync whose hashes an earlier version has stored in full", async () => {
    const scene = await operateScene(syncing({}, { machine: needsNoReboot }));
    const { digest } = await scene.prepare("sync");
    const killed = afterWrite(scene, "apply-no-reboot w1", () => Object.assign(killed.process, { dead: true }));
    await scene.operate("sync", killed);

    Object.assign(scene.world.record?.digestParts ?? {}, digest.parts);
    Object.assign(scene.world.record?.nodes[0] ?? {}, { sentConfigs: [sha256(scene.world.at("w1").config)] });
    expect((await scene.continue())?.progress.state).toBe("succeeded");
  });
});
