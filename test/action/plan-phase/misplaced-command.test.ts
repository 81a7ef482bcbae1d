import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { commentEvent } from "../../../simulators/github/event-payloads.ts";
import { evaluateText } from "../../../simulators/runner/evaluate-expression.ts";
import { chooseTask } from "../../../src/action/choose-task.ts";
import { eventOfRequest, requireRequest } from "../../../src/action/command/request-event.ts";
import { runPlanPhase } from "../../../src/action/plan-phase/run-plan-phase.ts";
import { readCommentPayload } from "../../../src/bot/relay/read-payload.ts";
import { allPermissions } from "../../support/github.ts";
import { startRequestScene } from "../../support/request-scene.ts";

it.each([
  { author: "alice", body: "Stop!\n/talos abort", replies: 1 },
  { author: "alice", body: "/talos help\nand then\n/talos abort", replies: 1 },
  { author: "mallory", body: "Stop!\n/talos abort", replies: 0 },
])("runPlanPhase() tells $author $replies times about the misplaced command in $body", async ({ replies, ...said }) => {
  const { world, repository, issue, run } = await startRequestScene();
  const job = run({ "INPUT_GITHUB-TOKEN": world.addWorkflowToken(repository, allPermissions).value });
  const event = eventOfRequest(await requireRequest(String(world.comment(issue, said).id), job.repository));

  await runPlanPhase(event, job);
  await runPlanPhase(event, job);

  expect(issue.comments.filter(({ body }) => body.includes("command_misplaced"))).toHaveLength(replies);
  expect(job.connector.usedClusters.size).toBe(0);
});

it.each([
  { body: "\r\n\ufeff/TALOS\u00a0status", isHandled: true },
  { body: "Stop!\n/talos abort", isHandled: true },
  { body: "<!-- talos-chatops answer 1 -->\n/talos sync", isHandled: false },
  { body: "/ta\u200blos status", isHandled: false },
])("the workflow, the action and the bot agree about $body", async ({ body, isHandled }) => {
  const { world, repository, server, issue } = await startRequestScene();
  const comment = world.comment(issue, { author: "alice", body });
  const event = commentEvent({ repository, apiUrl: server.url, sender: comment.user }, { issue, comment });
  const condition = parse(readFileSync("examples/workflows/chatops.yaml", "utf8")).jobs.admit.if;
  const github = { event: JSON.parse(JSON.stringify(event.payload)) };

  expect(Boolean(evaluateText(`\${{ ${condition} }}`, { github }))).toBe(isHandled);
  expect(chooseTask(event).kind === "command").toBe(isHandled);
  expect(readCommentPayload(event.payload) !== undefined).toBe(isHandled);
});
