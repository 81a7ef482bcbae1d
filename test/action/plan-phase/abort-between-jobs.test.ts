import { expect, it } from "vitest";
import { planCommand, prepareSubject, startWorkflow } from "../../fuzz/outages/subjects.ts";
import { emptyJournal, pausedFor } from "../../support/journals.ts";

it.each([
  ["a handover", { kind: "handed-over", at: 0 } as const],
  ["a pause for the time limit", pausedFor("time_limit")],
])("an abort after %s ends the next run without a failure", async (_, status) => {
  const { action } = await prepareSubject("upgrade");
  action.cluster.record = {
    ...emptyJournal,
    ...{ id: "1", command: "reboot all", cluster: "main", requester: "alice", startedAt: 0, status },
    ...{ revision: "", digest: "", digestParts: {}, nodes: [] },
  };
  await planCommand(action, "abort");
  const countComments = () => action.services.github.repository.issues.get(1)?.comments.length;
  const commentsAfterAbort = countComments();

  const author = { login: "github-actions[bot]", id: 1 };
  const event = { author, lines: ["continue"], pullRequest: 1, handOver: { operation: "1" }, admitted: true };
  const { variables } = startWorkflow(action, "workflow_dispatch");
  const { hasFailed, outputs, log } = await action.runJob({ kind: "command", event }, variables);

  expect(hasFailed, log).toBe(false);
  expect(log).not.toContain("::error");
  expect(log).toContain("The outcome of the task is reported");
  expect(outputs.get("operate")).toBe("false");
  expect(countComments()).toBe(commentsAfterAbort);
  expect(action.services.webhook.requests).toEqual([]);
});
