/** Planning code that both phases share. They must plan in the same way, or the digests would differ. */

import { recordCheckRun } from "../../adapters/github/check-run.ts";
import type { OperationCommand } from "../../chatops/command.ts";
import { formatCommand } from "../../chatops/format-command.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { OperationSpec } from "../../operations/engine/planning/operation-spec.ts";
import type { OperationPlanView } from "../../report/operation/operation-plan.ts";
import { renderOperationPlan, renderOperationPlanSummary } from "../../report/operation/render-operation-plan.ts";
import { checkRunOutput } from "../../report/plan/check-run-output.ts";
import { differs } from "../../report/plan/plan-facts.ts";
import { isCutOff } from "../../report/text/pack-pieces.ts";
import { UserError } from "../../shared/errors.ts";
import { shorten } from "../../shared/plain-text.ts";
import { listEarlier } from "../job/list-earlier.ts";
import type { CommentPlace, Publisher } from "../job/publisher.ts";
import { redactionFailed } from "../job/publisher.ts";
import type { CommandContext } from "./command-context.ts";

/** Collects what the engine needs to plan a command at the event's commit. */
export async function specOf(
  command: OperationCommand,
  cluster: Cluster,
  context: CommandContext,
): Promise<OperationSpec> {
  const { sha, settingsSha, otherBase, mergedCommit } = await context.target();
  const { filesAt } = context.repository;
  return {
    cluster,
    files: filesAt(sha),
    defaultBranch: sha === settingsSha ? undefined : filesAt(settingsSha),
    listEarlier: () => listEarlier(cluster, settingsSha, context.repository),
    mergedCommit,
    otherBase,
    command,
    // Hints repeat this text, and a plan ID becomes invalid as soon as a node changes.
    commandText: formatCommand({ ...command, planId: undefined }),
    requester: context.event.author.login,
  };
}

/**
 * Checks that the job summary can show all of a plan. Approvers read it there, because no writer can edit it.
 *
 * @throws UserError `plan_unseen`
 */
export function requireWholePlan(view: OperationPlanView, redactor: Redactor, { isClean, links }: Publisher): void {
  const summary = renderOperationPlanSummary(view, links);

  const hasWithheldNode = view.plan.nodes.some(({ kind }) => kind === "withheld");
  if (hasWithheldNode || !isClean([summary], redactor)) {
    throw planUnseen(
      "can't be shown without revealing a secret",
      "Run the command with the CLI, and report this problem.",
    );
  }
  if (isCutOff([summary]))
    throw planUnseen("is too long to show", "Select fewer nodes, split the change, or use the CLI.");
}

function planUnseen(problem: string, hint: string): UserError {
  return new UserError(`Command not run: its plan ${problem}`, { code: "plan_unseen", hint });
}

/** Posts a plan as a comment. Returns the comment's ID, and the plan as a job summary. */
export async function publishPlan(
  view: OperationPlanView,
  { place, redactor }: { readonly place: CommentPlace | undefined; readonly redactor: Redactor },
  publisher: Publisher,
) {
  const parts = renderOperationPlan(view, publisher.links);
  const summary = renderOperationPlanSummary(view, publisher.links);
  const isClean = publisher.isClean([...parts, summary], redactor);
  const commentId = await publisher.comment(place, isClean ? parts : [redactionFailed]);
  return { summary: isClean ? summary : redactionFailed, commentId };
}

/** Posts a plan's diff as a check run on its commit. This is for commands that have nowhere to post a comment. */
export async function showPlanOnCommit({ command, plan }: OperationPlanView, redactor: Redactor, publisher: Publisher) {
  const { title, summary, text } = checkRunOutput(plan, publisher.links);
  if (!plan.nodes.some(differs) || !publisher.isClean([title, summary, text], redactor)) return;

  const name = `talos plan / ${plan.cluster}: ${shorten(command, 60)}`;
  const check = { name, sha: plan.revision, conclusion: "neutral", title, summary, text } as const;
  await publisher.post((github, abortable) => recordCheckRun(github, check, abortable));
}
