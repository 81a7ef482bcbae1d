import { hasRecentComment, isOwnComment, type ReadComment } from "../../adapters/github/comments.ts";
import { publishStickyComment } from "../../adapters/github/sticky-comment.ts";
import type { UserRequest } from "../../chatops/request.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import { renderAnswers } from "../../report/answers/render-answers.ts";
import { type BotRepository, react } from "../github/repository.ts";
import type { Reply } from "./decide-request.ts";

/** Checks whether the bot has already replied to a request. A refused request must not run after a restart. */
export async function hasReply(repo: BotRepository, request: UserRequest): Promise<boolean> {
  const isWanted = (comment: ReadComment) => isOwnComment(comment, { appId: repo.appId, key: replyKey(request) });
  return hasRecentComment(repo.github, { ...threadAfter(request), isWanted }, repo);
}

/** Posts the answers as one comment, and reacts with 👎 if a command was refused. */
export async function postReply(repo: BotRepository, request: UserRequest, { answers }: Reply, redactor: Redactor) {
  const { source } = request;
  const isRefused = answers.some(({ answer }) => answer.kind === "error" || answer.kind === "problem");
  if (isRefused && source.kind === "comment") await react(repo, source.commentId, "-1");

  const shown = answers.map(({ line, answer }) => ({ command: redactor.text(line), answer }));
  const parts = renderAnswers(shown, { repositoryUrl: repo.url, revision: undefined });
  const isClean = parts.every((part) => redactor.isClean(part, { except: [repo.url] }));
  if (isClean)
    await publishStickyComment(repo.github, { ...threadAfter(request), key: replyKey(request), parts }, repo);
  else repo.log.warn("sent no reply: redaction failed");
}

/** Selects the comments that can be replies to a request, including those from the request's own second. */
export function threadAfter({ number, createdAt }: UserRequest) {
  return { number, since: new Date(Date.parse(createdAt) - 1_000).toISOString() };
}

function replyKey({ id }: UserRequest): string {
  return `answer ${id}`;
}
