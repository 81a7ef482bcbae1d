import { describe, expect, test } from "vitest";
import type { NodeFacts } from "../../../src/health/observation.ts";
import { type OperatePorts, operate } from "../../../src/operations/operate.ts";
import { operateScene, portsOf } from "../../support/world/operate-scene.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";

const ownConfig = (talos: string) => versionedConfig({ talos }).replace(/factory[^:]+/, "own.example/installer");
const zfs = [{ name: "zfs", version: "1" }];
const { signal } = new AbortController();

/** Runs a command on nodes with a self-signed build. @param next what the new build reports */
async function operateOwn(
  line: string,
  next: Partial<NodeFacts> = {},
  { faults = {}, architectures = ["amd64"] } = {},
) {
  const { world, request } = await operateScene({
    config: ownConfig("v1.13.8"),
    desired: ownConfig("v1.13.9"),
    faults,
  });
  const asBuilt = <Facts extends { version: string }>(facts: Facts) => {
    const reported = facts.version === "v1.13.8" ? {} : next;
    return {
      ...facts,
      arch: "amd64",
      entry: facts.version,
      schematicId: undefined,
      secureBoot: true,
      extensions: zfs,
      ...reported,
    };
  };

  const ports = portsOf(world, world.process("laptop"), {});
  const { nodes, liveNodes } = ports.access;
  const access: OperatePorts["access"] = {
    ...ports.access,
    registry: { ...ports.access.registry, architecturesOf: async () => architectures },
    nodes: {
      ...nodes,
      observe: async (...args) => {
        const reading = await nodes.observe(...args);
        return reading.kind === "read" ? { ...reading, facts: asBuilt(reading.facts) } : reading;
      },
    },
    liveNodes: {
      read: async (...args) => {
        const reading = await liveNodes.read(...args);
        return reading.kind === "read" ? { ...reading, live: asBuilt(reading.live) } : reading;
      },
    },
  };

  const result = await world.time.pass(
    operate(request(line), { ...ports, access }, undefined, { signal, stop: signal }),
  );
  return { ...result, upgraded: world.nodes.filter(({ runs }) => runs.version !== "v1.13.8").length };
}

describe("a custom installer", () => {
  test("is upgraded without a flag, and may report a longer version", async () => {
    const { progress, prepared, upgraded } = await operateOwn("sync", { version: "v1.13.9-2-gabc1234" });
    expect([progress?.reason, upgraded]).toEqual([undefined, 4]);
    expect(prepared?.nodes[0]?.summary).toContain("own.example/installer:v1.13.9");
  });

  test.each([
    { line: "sync", code: "canary_failed", nodes: 0 },
    { line: "sync --allow extensions", code: undefined, nodes: 4 },
    { line: "upgrade all --stage", code: "gate_refused", nodes: 0 },
  ])("that lacks an extension stays on $nodes nodes after $line", async ({ line, code, nodes }) => {
    const { progress, upgraded } = await operateOwn(line, { extensions: [] });
    expect([progress?.reason?.code, upgraded]).toEqual([code, nodes]);
  });

  test.each([
    { name: "works", code: undefined, nodes: 4 },
    { name: "doesn't boot", faults: { w1: "rolls-back" }, code: "node_rolled_back", nodes: 0 },
    { name: "lacks an extension", next: { extensions: [] }, code: "canary_failed", nodes: 0 },
  ])("that reports the old version and $name stays on $nodes nodes", async ({ faults = {}, next, code, nodes }) => {
    const line = "upgrade all --image own.example/installer:v1.13.8-own.2";
    const { progress, upgraded } = await operateOwn(line, { version: "v1.13.8", ...next }, { faults });
    expect([progress?.reason?.code, upgraded]).toEqual([code, nodes]);
  });

  test("needs consent if its registry has it only for another architecture", async () => {
    const { prepared, upgraded } = await operateOwn("sync", {}, { architectures: ["arm64"] });
    expect([prepared?.findings[0]?.consent, upgraded]).toEqual(["hardware", 0]);
  });

  test("isn't replaced by --version without consent", async () => {
    const { prepared, upgraded } = await operateOwn("upgrade w1 --version v1.13.9 --allow extensions");
    expect([prepared?.findings[0]?.consent, upgraded]).toEqual(["hardware", 0]);
  });
});
