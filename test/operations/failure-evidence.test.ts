/** A failure quotes its cause, and a wait says how long it can take. */

import { assert, describe, expect, it } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import type { NodeFacts } from "../../src/health/observation.ts";
import { type OperatePorts, operate } from "../../src/operations/operate.ts";
import type { StepProgress } from "../../src/operations/state/operation.ts";
import { inComment } from "../../src/report/complete-hint.ts";
import { composeNodes } from "../../src/report/dashboard/compose-nodes.ts";
import { describeEnding } from "../../src/report/notice/describe-ending.ts";
import { renderProgress } from "../../src/report/operation/render-progress.ts";
import { UserError } from "../../src/shared/errors.ts";
import { NodeOutput } from "../../src/shared/node-output.ts";
import { inspect } from "../support/world/inspect.ts";
import { hasChange, lacking, sysctl, upgrade } from "../support/world/lacking.ts";
import { portsOf, type Scene } from "../support/world/operate-scene.ts";
import { versionedConfig } from "../support/world/sync-configs.ts";

const { signal } = new AbortController();

async function run({ world, request }: Scene, line: string, adjust: (ports: OperatePorts) => unknown) {
  const ports = portsOf(world, world.process("runner"), {});
  adjust(ports);
  return (await world.time.pass(operate(request(line), ports, undefined, { signal, stop: signal })))?.progress;
}

const refusing = (output: string) => () =>
  Promise.reject(new UserError("The call failed", { code: "operation_refused", cause: new NodeOutput(output) }));

describe("a node's output", () => {
  it("is quoted from its end, without the private values of the config", async () => {
    const config = versionedConfig({ machine: "  env: { PROXY: vault7.example.net }\n" });
    const scene = await lacking({ ...upgrade, config });
    const installImage = refusing(`first line\n${"copying\n".repeat(20)}vault7.example.net: no space left\n`);

    const progress = await run(scene, "upgrade m2", ({ write }) => Object.assign(write.nodes, { installImage }));

    expect(progress?.reason?.log).toMatch(/^Reported by m2:\ncopying\n.*no space left$/s);
    expect(JSON.stringify(progress)).not.toContain("vault7");
  });

  it("isn't quoted for a rejected config", async () => {
    const apply = refusing("# a private comment");
    const progress = await run(await lacking(sysctl), "apply m2", ({ write }) => Object.assign(write.nodes, { apply }));

    expect(progress?.state).toBe("failed");
    expect(JSON.stringify(progress)).not.toContain("private comment");
  });
});

it.each([
  { isPublished: true, reason: "FailedCreatePodSandBox", isQuoted: true },
  { isPublished: true, reason: "FailedMount", isQuoted: false },
  { isPublished: false, reason: "FailedMount", isQuoted: true },
  { isPublished: false, reason: "Unhealthy", isQuoted: false },
])("a pod that doesn't start is reported with $reason (public: $isPublished)", async (row) => {
  const scene = await lacking(upgrade, ["new-pods"]);
  scene.world.testPods.warning = `${row.reason}: the plugin has crashed`;

  const progress = await run(scene, "sync", (ports) => Object.assign(ports, { isPublished: row.isPublished }));

  expect(progress?.reason?.log).toContain(row.reason);
  expect(progress?.reason?.log?.includes("plugin has crashed")).toBe(row.isQuoted);
});

describe("a node that is up but not ready", () => {
  async function upgradeUntil(name: string, stage: NodeFacts["stage"], isLasting = false, given?: Scene) {
    const scene = given ?? (await lacking(upgrade));
    const { world } = scene;
    const isStuck = () => (isLasting ? world.log.includes("reboot m2") : hasChange(world.at("m2")));

    return run(scene, "upgrade m2", ({ access: { nodes } }) => {
      const { observe } = nodes;
      nodes.observe = async (node, options) => {
        const reading = await observe(node, options);
        if (node.name !== "m2" || reading.kind !== "read" || !isStuck()) return reading;
        return {
          ...reading,
          facts: { ...reading.facts, stage, ready: false, unmetConditions: [{ name, reason: "" }] },
        };
      };
    });
  }

  it.each([false, true])("doesn't blame the release for time sync (also after the rollback: %s)", async (isLasting) => {
    const { reason } = (await upgradeUntil("time", "booting", isLasting)) ?? {};

    expect(reason?.message).toContain("waiting for time sync");
    expect(reason?.hint).toContain("time servers");
    expect(reason?.hint).not.toMatch(/revert/i);
  });

  it("doesn't blame the release for time sync when the rollback is resumed", async () => {
    const scene = await lacking(upgrade);
    await upgradeUntil("time", "booting", true, scene);

    const { reason } = (await scene.continue())?.progress ?? {};
    expect(reason?.message).toContain("waiting for time sync");
    expect(reason?.hint).not.toMatch(/revert/i);
  });

  it("doesn't blame the release for a problem that the rollback leaves as it was", async () => {
    const { reason } = (await upgradeUntil("nodeReady", "running", true)) ?? {};
    expect(reason?.message).toContain("may not be the cause");
    expect(reason?.hint).not.toMatch(/revert/i);
  });

  it("doesn't assume that there is a commit to revert if the problem persists after a takeover", async () => {
    const scene = await lacking({ ...upgrade, faults: { m3: "drain-stuck" } });
    await scene.operate("upgrade m3");
    scene.world.at("m3").fault = undefined;

    const { reason } = (await upgradeUntil("nodeReady", "running", true, scene)) ?? {};
    expect(reason?.hint).toMatch(/^If a commit caused this, revert it and run `sync`\. If the problem persists/);
  });

  it("gets no advice to `continue` after a rollback that didn't help, because that would fail again", async () => {
    const scene = await lacking(upgrade);
    const progress = await upgradeUntil("time", "booting", true, scene);
    assert(progress);

    const context = {
      cluster: scene.request("sync").cluster,
      now: 0,
      redactor: createRedactor(),
      isPublished: false,
    };
    const lock = { kind: "free", record: scene.world.record } as const;
    const reports = [
      renderProgress(progress, context),
      describeEnding(progress, { reader: inComment })?.hint,
      composeNodes(await inspect(scene), { lock, isAborted: false }, context),
    ];
    expect(reports).toEqual(reports.map(() => expect.not.stringContaining("/talos continue")));
    expect(reports[2]).toContain("/talos abort");
  });

  it("isn't said to be away", async () => {
    const progress = await upgradeUntil("nodeReady", "running");
    expect(progress?.reason?.message).toMatch(/^m2 is up, but .* waiting for its Kubernetes node to become Ready/);
  });
});

it("reports an outage that other nodes have too only once", async () => {
  const hasRebootedM2 = (_: unknown, { log }: Scene["world"]) => log.includes("reboot m2");
  const { operate } = await lacking(upgrade, ["names", "forwarding"], hasRebootedM2);

  const { reason } = (await operate("upgrade m2"))?.progress ?? {};
  expect(reason?.message.match(/other nodes have the same problem/g)).toHaveLength(1);
  expect(reason?.message).not.toContain("Also");
});

it("doesn't count a node that needs no change as not started", async () => {
  const scene = await lacking(
    upgrade,
    ["new-pods"],
    ({ node }, { log }) => log.includes(`reboot ${node.name}`) && node.name === "m2",
  );
  await scene.operate("upgrade m3");

  const result = await scene.operate("upgrade all");
  assert(result);
  expect(renderProgress(result.progress, { now: 0 })).toContain("failed, 0 of 2 nodes");
});

it.each([
  { wait: "a reboot", options: { faults: { m2: "never-returns" } } },
  { wait: "a check", options: { settings: "    checks: [{ apiVersion: a/v1, kind: Ceph, expr: status.ok }]\n" } },
] as const)("the wait for $wait ends at the deadline that it has shown", async ({ options }) => {
  const { world, operate } = await lacking({ ...upgrade, ...options });
  world.resources = () => [{ status: { ok: !world.log.includes("reboot m2") } }];
  const shown: StepProgress[] = [];

  await operate("reboot all", {
    onOperation: ({ steps, nodes }) => shown.push(...nodes.flatMap((node) => node.steps), ...steps),
  });

  const { deadline = 0 } = shown.findLast((step) => step.deadline !== undefined) ?? {};
  const { endedAt = 0 } = shown.findLast(({ name, state }) => name === "wait" && state === "failed") ?? {};
  expect(deadline).toBeGreaterThan(0);
  expect(Math.abs(endedAt - deadline)).toBeLessThan(15_000);
});
