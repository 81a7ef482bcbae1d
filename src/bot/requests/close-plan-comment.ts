/** No job runs after a rejection, a cancellation or an expiry. So the bot removes the call for approval. */
import { editBotComment } from "../../adapters/github/comments.ts";
import type { RequestProgress } from "../../chatops/request-progress.ts";
import type { BotRequest } from "../../chatops/request-record.ts";
import { commandTitle, replaceStatus } from "../../report/operation/command-status.ts";
import { bold } from "../../report/text/escape-markdown.ts";
import { UserError } from "../../shared/errors.ts";
import type { BotRepository } from "../github/repository.ts";

/** Shows in a plan's comment that its request was rejected, cancelled or expired before it started. */
export async function closePlanComment(repo: BotRepository, request: BotRequest, progress: RequestProgress) {
  if (progress.kind !== "ended" || progress.begun) return;
  const { outcome, by } = progress;
  if (outcome !== "rejected" && outcome !== "cancelled" && outcome !== "expired") return;
  await showEnd(repo, request, by ? `${outcome} by ${bold(by)}` : outcome);
}

/**
 * Replaces the status of a request that has changed nothing.
 *
 * @param state Markdown
 */
export async function showEnd(repo: BotRepository, { id, record }: BotRequest, state: string): Promise<void> {
  const status = `## ${commandTitle(record)}: 🛑 ${state}\n\nNothing was changed.`;
  const place = { number: record.pullRequest, key: `request check-${id} 1`, since: record.requestedAt };

  try {
    await editBotComment(repo.github, place, (comment) => replaceStatus(comment, status), repo);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    // The check run shows the outcome too.
    repo.log.failure("cannot update the plan's comment", error, { request: id });
  }
}
