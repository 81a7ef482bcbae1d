/** Both phases plan an operation. They must do it in the same way, or the digests would differ. */

import type { OperationCommand } from "../../chatops/command.ts";
import { formatCommand } from "../../chatops/format-command.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { OperationSpec } from "../../operations/engine/planning/operation-spec.ts";
import type { Redactor } from "../../redaction/create-redactor.ts";
import type { OperationPlanView } from "../../report/operation/operation-plan.ts";
import { renderOperationPlan, renderOperationPlanSummary } from "../../report/operation/render-operation-plan.ts";
import { isCutOff } from "../../report/text/pack-pieces.ts";
import type { CommentPlace, Publisher } from "../job/publisher.ts";
import { redactionFailed } from "../job/publisher.ts";
import type { JobRepository } from "../job/repository.ts";
import type { CommandContext } from "./command-context.ts";
import { type PlanSubject, planUnseen, postSignedPlan } from "./signed-plan.ts";

/** Collects what the engine needs to plan a command at the event's commit. */
export async function specOf(
  command: OperationCommand,
  cluster: Cluster,
  context: CommandContext,
): Promise<OperationSpec> {
  const { sha, settingsSha, otherBase } = await context.target();
  const { filesAt } = context.repository;
  return {
    cluster,
    files: filesAt(sha),
    defaultBranch: sha === settingsSha ? undefined : filesAt(settingsSha),
    otherBase,
    command,
    commandText: formatCommand(command),
    requester: context.event.author.login,
  };
}

/**
 * Posts a plan that may be executed. Returns it as a job summary, with the id of its last comment.
 *
 * @throws UserError `plan_unseen` unless all of it can be shown
 */
export async function offerPlan(
  view: OperationPlanView,
  { place, redactor, signer }: Omit<PlanSubject, "digest"> & { readonly redactor: Redactor },
  repository: JobRepository,
  { isClean, links }: Publisher,
) {
  const parts = renderOperationPlan(view, links);
  const summary = renderOperationPlanSummary(view, links);
  const { digest, nodes } = view.plan;

  const hasWithheldNode = nodes.some(({ kind }) => kind === "withheld");
  if (hasWithheldNode || !isClean([...parts, summary], redactor)) {
    throw planUnseen("can't be shown without a secret", "Run the command with the CLI, and report this problem.");
  }

  const shownTexts = place === undefined ? [summary] : parts;
  if (isCutOff(shownTexts)) {
    throw planUnseen("is too long to show", "Select fewer nodes, split the change, or use the CLI.");
  }
  return { summary, lastComment: await postSignedPlan(parts, { place, digest, signer }, repository) };
}

/** Posts a plan that nobody can approve, and returns it as a job summary. */
export async function publishPlan(
  view: OperationPlanView,
  { place, redactor }: { readonly place: CommentPlace | undefined; readonly redactor: Redactor },
  publisher: Publisher,
): Promise<string> {
  const parts = renderOperationPlan(view, publisher.links);
  const summary = renderOperationPlanSummary(view, publisher.links);
  const isClean = publisher.isClean([...parts, summary], redactor);
  await publisher.comment(place, isClean ? parts : [redactionFailed]);
  return isClean ? summary : redactionFailed;
}
