/** What people read about a large cluster. */
import { describe, expect, test } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { describeAbsence } from "../../src/health/absent-workers.ts";
import { describeCluster } from "../../src/health/describe-cluster.ts";
import type { NodeProgress } from "../../src/operations/state/operation.ts";
import { composeStatus } from "../../src/report/health/compose-health.ts";
import { renderStatusTerminal } from "../../src/report/health/render-health-terminal.ts";
import { renderOperationPlan } from "../../src/report/operation/render-operation-plan.ts";
import { renderProgress } from "../../src/report/operation/render-progress.ts";
import { renderTerminalOperation, renderTerminalResult } from "../../src/report/operation/render-terminal.ts";
import { terminalProgress } from "../../src/report/operation/terminal-progress.ts";
import { renderComment } from "../../src/report/plan/render-comment.ts";
import { renderTerminal } from "../../src/report/plan/render-terminal.ts";
import { commentLimits, isCutOff, packPieces } from "../../src/report/text/pack-pieces.ts";
import { observedCluster, silent } from "../support/observed-cluster.ts";
import { changedNode, plan, unchangedNode, unreachableNode } from "../support/plans.ts";
import { expectGolden } from "./expect-golden.ts";
import {
  begun,
  budget,
  context,
  operationPlan,
  planned,
  progress,
  progressNode,
  step,
} from "./operation/operation-cases.ts";

const terminal = { color: false, width: 100 };
const maxCommentLength = 65_536;

const numbered = (count: number) => Array.from({ length: count }, (_, index) => `worker-${index + 1}`);
/** As long as a hostname can be, and in no sequence. */
const unrelated = (count: number) => numbered(count).map((name) => `${name}-`.padEnd(63, "x"));

const nodeSeconds = 240;

/** Workers go in batches that double up to `width`. The moment is `seconds` after the start. */
function rollout(names: readonly string[], width: number, seconds: number): NodeProgress[] {
  const starts: number[] = [];
  for (let batch = 0; starts.length < names.length; batch++) {
    starts.push(...Array<number>(Math.min(2 ** batch, width)).fill(batch * nodeSeconds));
  }

  return names.map((name, index) => {
    const start = starts[index] ?? 0;
    const drainSeconds = 40 + (index % 5) * 10;
    const planned = [
      ["drain", 0, drainSeconds, "4 pods left"],
      ["upgrade", drainSeconds, 100, undefined],
      ["wait", 100, 200, undefined],
      ["verify", 200, nodeSeconds, "v1.13.8"],
    ] as const;

    const steps = planned
      .filter(([, from]) => start + from <= seconds)
      .map(([kind, from, to, detail]) =>
        step(kind, start + from, start + to <= seconds ? to - from : undefined, { detail }),
      );
    if (steps.length === 0) return progressNode(name, { role: "worker" });
    return progressNode(name, { role: "worker", steps, state: start + nodeSeconds <= seconds ? "done" : "running" });
  });
}

function running(names: readonly string[], width: number, seconds: number) {
  const timeLeft = { batchEndsAt: begun + 7 * nodeSeconds * 1000, laterMs: 6 * nodeSeconds * 1000 };
  return { progress: progress({ nodes: rollout(names, width, seconds), timeLeft }), now: begun + seconds * 1000 };
}

/** The node at `index` fails in the batch that ends at `seconds`. */
function failed(names: readonly string[], width: number, seconds: number, index: number) {
  const reason = { code: "node_unhealthy", message: `${names[index]} isn't ready`, hint: "Check its kubelet." };
  const nodes = rollout(names, width, seconds).map((node, at): NodeProgress => {
    const failure = step("verify", seconds - 40, 40, { state: "failed" });
    if (at === index) return { ...node, state: "failed", steps: node.steps.with(-1, failure), reason };
    return node.state === "done" ? node : { ...node, state: "not-started", steps: [] };
  });
  return progress({ nodes, state: "failed", endedAt: begun + seconds * 1000, reason });
}

function upgradePlan(names: readonly string[]) {
  const nodes = names.map((name, index) =>
    planned(name, `v1.13.${index === 6 ? 2 : 7} → v1.13.8, reboots`, { role: "worker" }),
  );
  const findings = names.map((node) => ({ ...budget, node, message: budget.message.replace("talos-m02", node) }));
  return operationPlan({ command: "upgrade all", nodes, findings });
}

function diffOf(names: readonly string[]) {
  const live = "machine:\n  sysctls:\n    vm.nr_hugepages: '1024'\n";
  const nodes = names.map((name, index) => {
    if (index % 10 === 9) return unchangedNode(name, { role: "worker" });
    return changedNode(name, { role: "worker", live, desired: live.replace("1024", index === 6 ? "0" : "2048") });
  });
  return createRedactor().plan(plan(nodes));
}

describe("100 nodes", () => {
  const names = numbered(100);

  test("an operation's plan groups equal nodes, and keeps the one that differs apart", () => {
    expectGolden("many-plan.md", renderOperationPlan(upgradePlan(names), context).join("\n"));
    expectGolden("many-plan.txt", renderTerminalOperation(upgradePlan(names), terminal));
  });

  test("the progress shows the running nodes, counts the others, and estimates the time left", () => {
    const { progress, now } = running(names, 10, 6 * nodeSeconds + 65);

    expectGolden("many-running.md", renderProgress(progress, { ...context, now }));
    expectGolden("many-running.txt", `${terminalProgress(progress, { ...terminal, height: 10, now }).join("\n")}\n`);
  });

  test("the outcome starts with the node that failed", () => {
    const outcome = failed(names, 10, 7 * nodeSeconds, 40);

    expectGolden("many-failed.md", renderProgress(outcome, { ...context, now: begun }));
    expectGolden("many-failed.txt", renderTerminalResult(outcome, { lines: [] }, terminal));
  });

  test("a diff groups equal nodes", () => {
    expectGolden("many-diff.md", renderComment(diffOf(names), context).join("\n"));
    expectGolden("many-diff.txt", renderTerminal(diffOf(names), terminal));
  });

  test("a diff folds most problems if no node answers, and loses none", () => {
    const nodes = names.map((name) => unreachableNode(name, { kind: "timeout", message: `${name} is silent` }));
    const text = renderComment(createRedactor().plan(plan(nodes)), context).join("");

    expect(text.match(/\[!WARNING]/g)).toHaveLength(3);
    expect(text.match(/is silent/g)).toHaveLength(100);
  });

  test("nodes that have nothing to do don't count as waiting", () => {
    const nodes = rollout(names, 10, 6 * nodeSeconds + 1).map((node, index) => ({
      ...node,
      expectsNoWork: index >= 55,
    }));
    const now = begun + (6 * nodeSeconds + 1) * 1000;

    expect(renderProgress(progress({ nodes }), { ...context, now })).toMatch(
      /35 of 55 nodes.*10\*\* waiting.*45\*\* nothing to do/s,
    );
    expect(terminalProgress(progress({ nodes }), { ...terminal, height: 10, now })).toContain(
      "10 running, 35 done, 10 waiting, 45 nothing to do",
    );
  });

  test("workers that are left out for the same reason share one warning", () => {
    const findings = names
      .slice(0, 4)
      .map((name, index) => describeAbsence({ name, reason: index < 3 ? "excluded" : "off" }));
    const view = operationPlan({ findings });
    const comment = renderOperationPlan(view, context).join("");

    expect(comment.match(/is skipped/g)).toHaveLength(2);
    expect(comment).toContain("Also affects `worker-2`, `worker-3`");
    expect(renderTerminalOperation(view, terminal)).toContain("Also affects worker-2, worker-3\n");
  });

  test("the status starts with the node that is down", () => {
    const all = [
      "talos-m01",
      "talos-m02",
      "talos-m03",
      ...numbered(97).map((name) => name.replace("worker-", "talos-w")),
    ];
    const report = createRedactor().data(
      describeCluster(observedCluster(all, { readings: { "talos-w50": silent } }), {
        cluster: "main",
        findings: [],
        checks: 0,
        lock: { kind: "free" },
      }),
    );

    expectGolden("many-status.md", packPieces(composeStatus(report), commentLimits).parts.join("\n"));
    expectGolden("many-status.txt", renderStatusTerminal(report, terminal));
  });

  test("the time left stops counting down while a batch is overdue", () => {
    const { progress, now } = running(names, 10, 6 * nodeSeconds + 1);

    expect(renderProgress(progress, { ...context, now: now + 3_600_000 })).toContain("about 24 min left");
  });
});

describe("1,000 nodes with long names", () => {
  const names = unrelated(1000);

  test.each([
    { name: "an operation's plan", render: () => renderOperationPlan(upgradePlan(names), context) },
    { name: "a diff", render: () => renderComment(diffOf(names), context) },
  ])("$name names every node within GitHub's limits", ({ render }) => {
    const parts = render();
    const text = parts.join("");

    expect(isCutOff(parts)).toBe(false);
    expect(Math.max(...parts.map(({ length }) => length))).toBeLessThan(maxCommentLength);
    expect(names.filter((name) => !text.includes(name))).toEqual([]);
  });

  test("the outcome gives up folded names before the failure or the next command", () => {
    const text = renderProgress(failed(names, 50, 15 * nodeSeconds, 500), { ...context, now: begun });

    expect(text.length).toBeLessThan(maxCommentLength);
    expect(text).toContain(`| \`${names[500]}\` | ❌ failed |`);
    expect(text).toContain("/talos continue");
  });

  test.each([1, 3, 5, 24, 80])("the live view of 50 running nodes fits %i lines", (height) => {
    const { progress, now } = running(names, 50, 10 * nodeSeconds + 65);
    const lines = terminalProgress(progress, { ...terminal, height, now });

    expect(lines.length).toBeLessThanOrEqual(height);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(terminal.width);
  });
});
