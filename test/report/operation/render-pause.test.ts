import { describe, expect, it } from "vitest";
import { renderProgress } from "../../../src/report/operation/render-progress.ts";
import { renderTerminalResult } from "../../../src/report/operation/render-terminal.ts";
import { expectGolden } from "../expect-golden.ts";
import { context, minutesIn, progress, progressNode, step } from "./operation-cases.ts";

const isFalse = "The ReplicationSource check doesn't pass";
const message = `${isFalse} (default/media: status.conditions is Synchronizing=True)`;
const paused = progress({
  state: "paused",
  endedAt: minutesIn(10),
  reason: { code: "waiting", message, hint: "Fix the cause, or wait until the cluster has recovered." },
  steps: [step("wait", 0, 600, { detail: message })],
  findings: [{ code: "check_false", severity: "warning", message: isFalse, evidence: [] }],
  nodes: [progressNode("talos-m02", { state: "not-started" })],
});

describe("a pause for a check", () => {
  it("says once what it waits for, and how it goes on", () => {
    const outlook = { kind: "by-command", approvedUntil: minutesIn(14 * 24 * 60) } as const;
    expectGolden("operation-waiting.md", renderProgress(paused, { ...context, now: minutesIn(10), outlook }));
  });

  it("names the command that resumes it in a terminal", () => {
    const text = renderTerminalResult(paused, { lines: [] }, { color: false, width: 100 });
    expect(text).toContain("To resume, run `talos-chatops continue`.");
  });
});
