import { publishStickyComment } from "../../adapters/github/sticky-comment.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import { renderAnswers, type SafeAnswer } from "../../report/answers/render-answers.ts";
import type { UserError } from "../../shared/errors.ts";
import type { BotRepository } from "../github/repository.ts";

export interface Reply {
  readonly kind: "reply";
  readonly answers: readonly SafeAnswer[];
  /** The error code, if the command was refused. */
  readonly code?: string;
}

/** Builds the reply that refuses a command with a redacted error. */
export function refuseWith(error: UserError, redactor: Redactor): Reply {
  return { kind: "reply", code: error.code, answers: [{ kind: "error", error: redactor.error(error) }] };
}

/** Posts the replies as one comment. Repeating the call updates that comment. */
export async function postReplies(
  repo: BotRepository,
  target: { readonly number: number; readonly key: string },
  replies: readonly (Reply & { readonly line: string })[],
  redactor: Redactor,
): Promise<void> {
  const all = replies.flatMap(({ line, answers }) =>
    answers.map((answer) => ({ command: redactor.text(line), answer })),
  );
  const parts = renderAnswers(all, { repositoryUrl: repo.url, revision: undefined });
  const isClean = parts.every((part) => redactor.isClean(part, { except: [repo.url] }));
  if (isClean) await publishStickyComment(repo.github, { ...target, parts }, repo);
  else repo.log.warn("sent no reply: redaction failed");
}
