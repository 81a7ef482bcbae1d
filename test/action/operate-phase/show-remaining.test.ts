import { expect, it, vi } from "vitest";
import { openCommand } from "../../../src/action/command/command-context.ts";
import type { SafeProgress } from "../../../src/action/operate-phase/saved-state.ts";
import { showRemaining } from "../../../src/action/operate-phase/show-remaining.ts";
import type { VerifiedOperation } from "../../../src/action/operate-phase/verify-operation.ts";
import { startRequestScene } from "../../support/request-scene.ts";

it.each([
  { state: "paused", node: "done", refreshes: 1 },
  { state: "cancelled", node: "done", refreshes: 1 },
  { state: "paused", node: "not-started", refreshes: 0 },
] as const)(
  "showRemaining() refreshes the plan $refreshes times if a sync is $state with a node $node",
  async (row) => {
    const { issue, comment, sha, run } = await startRequestScene();
    const job = run();
    const context = openCommand({ author: comment.user, lines: [], pullRequest: issue.number }, job.repository);
    const progress = { command: "sync", revision: sha, state: row.state, nodes: [{ state: row.node }] };
    const outcome = { state: row.state, progress: progress as unknown as SafeProgress };
    const refreshPlan = vi.fn(async () => undefined);

    await showRemaining(outcome, { context } as VerifiedOperation, refreshPlan, job);

    expect(refreshPlan).toHaveBeenCalledTimes(row.refreshes);
  },
);
