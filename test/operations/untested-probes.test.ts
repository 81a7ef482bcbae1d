/** A probe that can't run is never a pass. */
import { describe, expect, it } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { renderHealthTerminal } from "../../src/report/health/render-health-terminal.ts";
import { inspectCluster } from "../../src/report/inspect/inspect-cluster.ts";
import { UserError } from "../../src/shared/errors.ts";
import { hasChange, lacking, sysctl } from "../support/world/lacking.ts";
import { portsOf } from "../support/world/operate-scene.ts";

function refuse(): never {
  throw new UserError("not allowed", { code: "credential_invalid" });
}

describe.each([
  { topic: "own API server", work: { hasRouteToApi: false } },
  { topic: "endpoint", work: { resolvesEndpoint: false } },
  { topic: "registries", work: { lacks: (_: unknown, skill: string) => skill === "registry" && refuse() } },
])("if the probe of the $topic can't run", ({ topic, work }) => {
  it("the result says so once", async () => {
    const { world, operate } = await lacking(sysctl);
    Object.assign(world.work, work);
    expect((await operate("sync"))?.progress).toMatchObject({
      state: "succeeded",
      notes: [expect.stringContaining(topic)],
    });
  });

  it("`health` says so once", async () => {
    const { world, request } = await lacking(sysctl);
    Object.assign(world.work, work);
    const { access } = portsOf(world, world.process("laptop"), {});
    const ports = { openAccess: async () => access, redactor: createRedactor(), now: 0 };
    const report = await inspectCluster(
      { ...request("sync"), selectors: ["all"], runsChecks: true },
      ports,
      new AbortController(),
    );

    expect(report.findings.filter(({ code }) => code.startsWith("probe_"))).toMatchObject([{ code: "probe_not_run" }]);
    expect(renderHealthTerminal(report, { color: false, width: 200 })).toContain(topic);
  });
});

it("the result names a probe that failed before the change", async () => {
  const result = await (await lacking(sysctl, ["time"], () => true)).operate("sync");
  expect(result?.progress).toMatchObject({ state: "succeeded", notes: [expect.stringContaining("time servers")] });
});

it("a change doesn't pass if the node refuses a probe since then", async () => {
  const { world, operate } = await lacking(sysctl);
  world.work.lacks = (one, skill) => skill === "registry" && hasChange(one) && refuse();
  expect((await operate("sync"))?.progress.state).toBe("failed");
});
