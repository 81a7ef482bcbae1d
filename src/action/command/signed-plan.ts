/**
 * An approval counts only while its plan is on the pull request, as it was posted.
 * Every writer can edit our comments, or post in our name from a workflow. So the talosconfig signs them.
 */
import { hasHiddenComment, listOwnComments } from "../../adapters/github/own-comments.ts";
import { publishStickyComment, removeStickyComment } from "../../adapters/github/sticky-comment.ts";
import { retryHint } from "../../chatops/refusals.ts";
import type { ClusterSigner, Statement } from "../../operations/ports/cluster-signer.ts";
import { planMarker } from "../../report/operation/command-status.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommentPlace } from "../job/publisher.ts";
import type { JobRepository } from "../job/repository.ts";

export interface PlanSubject {
  /** Without a pull request, the plan is in the job summary, which nobody can edit. */
  readonly place: CommentPlace | undefined;
  readonly digest: string;
  readonly signer: ClusterSigner;
}

const signatureLine = /<!-- signed (\d+) ([\w+/=.]+) -->\r?\n/;

/**
 * Posts a plan as new comments, and returns the id of the last one.
 *
 * @throws UserError if that fails
 */
export async function postSignedPlan(
  parts: readonly string[],
  subject: PlanSubject,
  { github, signal }: JobRepository,
): Promise<number | undefined> {
  const { place, signer } = subject;
  if (place === undefined) return undefined;

  const at = Date.now();
  const signature = `<!-- signed ${at} ${signer.sign(statementOf(parts, subject, at))} -->\n`;
  const signed = parts.with(0, parts[0]?.replace(`\n${planMarker}\n`, `\n${signature}${planMarker}\n`) ?? "");

  await removeStickyComment(github, place, { signal });
  return (await publishStickyComment(github, { ...place, parts: signed }, { signal })).lastId;
}

/**
 * Checks that the plan is still there, complete, visible and never edited.
 *
 * @param lastId a comment with a higher id is a copy that was posted later
 * @throws UserError `plan_unseen`
 */
export async function requireSignedPlan(
  subject: PlanSubject,
  lastId: number | undefined,
  { github, signal }: JobRepository,
): Promise<void> {
  const { place, signer } = subject;
  if (place === undefined) return;

  const comments = await listOwnComments(github, place, { signal });
  if (comments.length === 0) throw planUnseen("was deleted");
  if (comments.some(({ createdAt, updatedAt }) => createdAt !== updatedAt)) throw planUnseen("was edited");

  const [first = "", ...rest] = comments.map(({ body }) => body.replace(/^.*?-->/, ""));
  const [, at = "0", signature = ""] = signatureLine.exec(first) ?? [];
  const statement = statementOf([first.replace(signatureLine, ""), ...rest], subject, Number(at));
  const isOriginal = lastId === undefined || comments.every(({ id }) => id <= lastId);
  if (!isOriginal || !signer.verify(statement, signature)) throw planUnseen("is incomplete or was replaced");
  if (await hasHiddenComment(github, comments, { signal })) throw planUnseen("was hidden");
}

/** Builds the statement to sign. It ignores line endings and surrounding white space, which GitHub may change. */
function statementOf(parts: readonly string[], { place, digest }: PlanSubject, at: number): Statement {
  const texts = parts.map((text) => text.replaceAll("\r\n", "\n").trim());
  return { purpose: "plan", at, fields: [place?.number ?? 0, place?.key ?? "", digest, ...texts] };
}

/** Builds the error for a plan that the approver may not have seen in full. */
export function planUnseen(problem: string, hint = retryHint): UserError {
  return new UserError(`Command not run: its plan ${problem}`, { code: "plan_unseen", hint });
}
