/** Finds and finishes the comments that an interrupted job has left in progress. */

import { openLiveComment } from "../../adapters/github/live-comment.ts";
import { listComments, markedKey } from "../../adapters/github/own-comments.ts";
import { completeHint, inComment } from "../../report/complete-hint.ts";
import { commandInHeading, endStatus, isUnderWay } from "../../report/operation/command-status.ts";
import type { Ending } from "../../report/operation/ending-status.ts";
import { hintText } from "../../report/text/escape-markdown.ts";
import type { PlannedOperation } from "../command/planned-operation.ts";
import { commandIn } from "../command/verify-command.ts";
import type { Job } from "../job/open-job.ts";

/** Writes the ending into this run's comments that still show the operation as in progress. Returns the last URL. */
export async function finishOpenComments(operation: PlannedOperation, ending: Ending, job: Job) {
  const { links, post } = job.publisher;
  const { message = "", hint = "To resume, run `continue`." } = ending.reason ?? {};
  const text = hintText(`${message}. ${completeHint(hint, ending, inComment)}`);
  const state = ending.state === "refused" ? "⛔ not started" : "🛑 interrupted";

  let url: string | undefined;
  for (const { number, key } of await listOpenComments(operation, job)) {
    await post(async (github, abortable) => {
      const comment = openLiveComment(github, { number, key });
      await comment.write((found) => endStatus(found, { state, text }, links), abortable);
      url = comment.url;
    });
  }
  return url;
}

export const isContinue = (command: string) => commandIn(command)?.name === "continue";

/** Returns the command that `continue` was resuming, from its progress comment. Other commands are returned as is. */
export async function readResumedCommand(operation: PlannedOperation, job: Job): Promise<string> {
  if (!isContinue(operation.command)) return operation.command;

  const commands = (await listOpenComments(operation, job)).flatMap(({ body }) => commandInHeading(body) ?? []);
  return commands.find((command) => !isContinue(command)) ?? "The resumed operation";
}

async function listOpenComments(operation: PlannedOperation, { publisher: { links, post } }: Job) {
  const isOpen = (body: string) => isUnderWay(body, operation) && body.includes(`(${links.runUrl})`);
  const listIn = async (number: number) => {
    const comments = (await post((github, abortable) => listComments(github, { number }, abortable))) ?? [];
    return comments.flatMap(({ body }) => {
      const key = markedKey(body);
      return key !== undefined && isOpen(body) ? { number, key, body } : [];
    });
  };

  // `continue` may be on another thread than the operation that it resumes.
  const threads = new Set([operation.request?.pullRequest ?? [], operation.audience?.pullRequest ?? []].flat());
  return (await Promise.all([...threads].map(listIn))).flat();
}
