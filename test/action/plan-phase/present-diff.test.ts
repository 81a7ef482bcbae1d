import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { presentDiff, presentFailure } from "../../../src/action/plan-phase/present-diff.ts";
import { writeDiffOutputs } from "../../../src/action/plan-phase/write-diff-outputs.ts";
import type { Plan } from "../../../src/diff/plan.ts";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { changedNode, plan, unchangedNode, unreachableNode } from "../../support/plans.ts";
import { quietJob } from "../../support/quiet-job.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

function present(made: Plan, inputs: Readonly<Record<string, string>> = {}) {
  const redactor = createRedactor();
  const job = quietJob(inputs);
  return presentDiff({ plan: made, safe: redactor.plan(made), configs: [], redactor }, job.inputs, job.publisher);
}

const changed = changedNode("talos-m01", {
  live: "machine:\n  sysctls:\n    net.ipv4.ip_forward: '0'\n",
  desired: "machine:\n  sysctls:\n    net.ipv4.ip_forward: '1'\n",
});
const unreachable = unreachableNode("talos-m02", { kind: "timeout", message: "no answer" });

describe("presentDiff()", () => {
  it.each([
    { name: "nothing differs", nodes: [unchangedNode("a")], drift: "clean" },
    { name: "a node differs", nodes: [unchangedNode("a"), changed], drift: "drifted" },
    { name: "a node could not be read", nodes: [unchangedNode("a"), unreachable], drift: "unknown" },
    { name: "one differs and one could not be read", nodes: [changed, unreachable], drift: "drifted" },
  ])("knows whether there is drift when $name", ({ nodes, drift }) => {
    expect(present(plan(nodes)).drift).toBe(drift);
  });

  it.each([
    { input: "fail-on-changes", nodes: [changed] },
    { input: "fail-on-unreachable", nodes: [unreachable] },
  ])("fails the check only if $input is set", ({ input, nodes }) => {
    expect(present(plan(nodes)).check.conclusion).not.toBe("failure");
    expect(present(plan(nodes), { [`INPUT_${input.toUpperCase()}`]: "true" }).check.conclusion).toBe("failure");
  });

  it("publishes counts only when a secret is left in any text", () => {
    const made = plan([changed]);
    const redactor = createRedactor();
    const safe = redactor.plan(made);
    const job = quietJob();
    // A secret that is learned after redaction looks like a failed redaction.
    job.publisher.log.credentials.learnValue("net.ipv4.ip_forward");
    const shown = presentDiff({ plan: made, safe, configs: [], redactor }, job.inputs, job.publisher);
    expect(JSON.stringify([shown.comment, shown.check, shown.summary, shown.issue, shown.failure])).not.toContain(
      "ip_forward",
    );
    expect(shown).toMatchObject({ drift: "drifted", check: { annotations: [] } });
    expect(shown.comment[0]).toContain("1 of 1 node");
  });
});

it("writeDiffOutputs() stays below 1 MB of UTF-16", async () => {
  const file = join(await temporaryFolder({ output: "" }), "output");
  vi.stubEnv("GITHUB_OUTPUT", file);
  onTestFinished(() => void vi.unstubAllEnvs());
  const labels = Array.from({ length: 100 }, (_, index) => `label${index}`);
  const config = (value: string) => `machine: { nodeLabels: { ${labels.map((name) => `${name}: ${value}`)} } }`;
  const diff = present(plan([changedNode("a", { live: config("old"), desired: config("new") })]));
  const write = (count: number) => {
    writeDiffOutputs(Array(count).fill({ ...diff, cluster: "main" }), quietJob().publisher);
    return Buffer.byteLength(readFileSync(file, "utf8"), "utf16le");
  };

  const bytesPerDiff = write(1);
  expect(write(Math.ceil(1_300_000 / bytesPerDiff))).toBeLessThan(1_000_000);
});

describe("presentFailure()", () => {
  it("shows a UserError, but not the message of a bug", () => {
    const job = quietJob();
    const known = presentFailure(new UserError("Cannot find x", { code: "file_missing" }), job.publisher);
    expect(known.comment[0]).toContain("file_missing");
    const bug = JSON.stringify(presentFailure(new TypeError("hunter2hunter2"), job.publisher));
    expect(bug).not.toContain("hunter2");
  });
});
