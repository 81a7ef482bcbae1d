import type { UserRequest } from "../../chatops/request.ts";
import { takesCommands } from "../../shared/own-issue.ts";
import { parseRequestId } from "../../shared/request-id.ts";
import { awaitComment, isOriginalComment } from "./comments.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";
import { listLabelEvents } from "./pull-request.ts";

type RequestFields = Omit<UserRequest, "id">;

/**
 * Reads the comment or label event with this request ID.
 *
 * @returns undefined if it doesn't exist, was withdrawn, is from a bot or an App, or is on an issue that takes no
 * commands
 */
export async function readRequest(
  github: GitHub,
  id: string,
  options: GitHubCallOptions,
): Promise<UserRequest | undefined> {
  const reference = parseRequestId(id);
  if (reference === undefined) return undefined;

  const read = reference.kind === "comment" ? readCommentRequest : readLabelRequest;
  const fields = await read(github, reference.id, options);
  return fields && { id, ...fields };
}

async function readCommentRequest(
  github: GitHub,
  commentId: number,
  options: GitHubCallOptions,
): Promise<RequestFields | undefined> {
  const comment = await awaitComment(github, commentId, options);
  if (!comment?.isByPerson) return undefined;

  const { number, author, createdAt, body } = comment;
  if (!comment.isOnPullRequest && !(await isOwnIssue(github, number, options))) return undefined;

  const isEdited = !(await isOriginalComment(github, comment, options));
  return { number, author, createdAt, source: { kind: "comment", commentId, body, isEdited } };
}

async function isOwnIssue(github: GitHub, number: number, options: GitHubCallOptions): Promise<boolean> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const call = onceFound(() => rest.issues.get({ ...repo, issue_number: number }));
  return takesCommands((await awaitApi(call, `read issue ${number}`)).data);
}

async function readLabelRequest(
  github: GitHub,
  eventId: number,
  options: GitHubCallOptions,
): Promise<RequestFields | undefined> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const call = onceFound(() => rest.issues.getEvent({ ...repo, event_id: eventId })).catch(ignoreStatus(404, 410));
  const response = await awaitApi(call, "read who added the label");
  if (response === undefined) return undefined;

  const { event, label, actor, issue, created_at: createdAt, performed_via_github_app: app } = response.data;
  if (event !== "labeled" || !label?.name || !issue?.pull_request) return undefined;
  if (actor?.type !== "User" || app) return undefined;

  // Normally the bot removes the label. A user who removes it first has withdrawn the command.
  const history = await listLabelEvents(github, { number: issue.number, label: label.name }, options);
  const removal = history.find(({ id, isAdded }) => id > eventId && !isAdded);
  if (removal?.actor?.type === "User") return undefined;

  const author = { id: actor.id, login: actor.login };
  return { number: issue.number, author, createdAt, source: { kind: "label", label: label.name } };
}
