/** Updates a command's comment while no operation shows its progress there. */

import { openLiveComment } from "../../adapters/github/live-comment.ts";
import { isScheduled, type OperationRecord } from "../../operations/state/operation-record.ts";
import { isStopped, stateOf } from "../../operations/state/operation-status.ts";
import { approvalText, commandTitle, openStates, replaceStatus } from "../../report/operation/command-status.ts";
import { codeSpan } from "../../report/text/escape-markdown.ts";
import { footerLine } from "../../report/text/markdown.ts";
import type { CommentPlace, Publisher } from "../job/publisher.ts";
import { type CommandContext, commandPlace } from "./command-context.ts";
import type { PlannedOperation } from "./planned-operation.ts";

interface StatusSubject {
  readonly context: CommandContext;
  readonly operation: Pick<PlannedOperation, "number" | "command" | "cluster">;
  readonly approvedBy: readonly string[];
}

/** Shows a status that the operation's progress will replace. A failure is only a warning. */
export async function showInterimStatus(subject: StatusSubject, state: string, text: string, publisher: Publisher) {
  const place = commandPlace(subject.context, subject.operation.number);
  const edit = (comment: string) => replaceStatus(comment, composeStatusReply(subject, state, text, publisher));
  if (place) await publisher.postProgress((github, abortable) => openLiveComment(github, place).write(edit, abortable));
}

/** Renders a status as Markdown: a heading with the command, its state and its approvers, then `text`. */
export function composeStatusReply(
  subject: Omit<StatusSubject, "context">,
  state: string,
  text: string,
  publisher: Publisher,
) {
  const { operation, approvedBy } = subject;
  const { links, redactor } = publisher;
  const headline = [state, approvalText(redactor.data(approvedBy))].filter(Boolean).join(", ");
  const title = commandTitle({ command: redactor.text(operation.command), cluster: redactor.text(operation.cluster) });
  return `## ${title}: ${headline}\n\n${text}\n\n${footerLine([], links)}`;
}

/** Shows who approved a command, and that it starts. Does nothing if nobody had to approve it. */
export async function showApproval(subject: StatusSubject, publisher: Publisher): Promise<void> {
  if (subject.approvedBy.length === 0) return;
  await showInterimStatus(
    subject,
    openStates.starts,
    "The operation won't run if the plan has changed in the meantime.",
    publisher,
  );
}

/**
 * Updates the comment of a waiting operation that was aborted or replaced, so that it no longer promises to resume.
 *
 * `state` and `text` are Markdown.
 */
export async function showDiscarded(
  record: OperationRecord,
  { state, text }: Readonly<Record<"state" | "text", string>>,
  publisher: Publisher,
): Promise<void> {
  const { links, redactor } = publisher;
  const { id, command, cluster, approval } = record;
  const wasWaiting = stateOf(record) === "paused" || (isScheduled(record) && !isStopped(record));
  if (approval?.pullRequest === undefined || !wasWaiting) return;

  const title = commandTitle(redactor.data({ command, cluster }));
  const footer = footerLine([`Operation ${codeSpan(redactor.text(id))}`], links);
  const status = `## ${title}: ${state}\n\n${text} To see what is left, comment \`/talos diff\`.\n\n${footer}`;
  await writeStatus({ number: approval.pullRequest, key: `operation ${id}` }, status, publisher);
}

/** Replaces the status in a comment, even if the run is being cancelled. Does nothing without a place. */
export async function writeStatus(place: CommentPlace | undefined, status: string, { post, finalSignal }: Publisher) {
  if (place === undefined) return;
  const edit = (comment: string) => replaceStatus(comment, status);
  await post(
    (github, abortable) => openLiveComment(github, place).write(edit, { ...abortable, isFinal: true }),
    finalSignal(),
  );
}
