/** Comments on issues and pull requests. Each change emits a webhook event. */
import { emitEvent } from "./emit-event.ts";
import { commentFields } from "./event-fields.ts";
import type { App, Comment, Issue, Repository, State, User } from "./state.ts";

export interface Thread {
  readonly repository: Repository;
  readonly issue: Issue;
}

/** GitHub's error says 65,536 characters, but the limit is in bytes: https://github.com/dead-claudia/github-limits/issues/13 */
export const maxBodyBytes = 262_144;

export function addComment(
  state: State,
  thread: Thread,
  comment: { readonly user: User; readonly body: string; readonly app?: App },
): Comment {
  const createdAt = state.now().toISOString();
  const added = { id: state.nextId(), ...comment, createdAt, updatedAt: createdAt, reactions: [] };
  thread.issue.comments.push(added);
  thread.issue.updatedAt = createdAt;
  tell(state, thread, added, { action: "created", sender: comment.user });
  return added;
}

/** @param sender The author, or a user with write access */
export function editComment(state: State, thread: Thread, comment: Comment, body: string, sender: User): void {
  const from = comment.body;
  comment.body = body;
  comment.updatedAt = state.now().toISOString();
  comment.editedAt = comment.updatedAt;
  tell(state, thread, comment, { action: "edited", sender, changes: { body: { from } } });
}

export function deleteComment(state: State, thread: Thread, comment: Comment, sender: User): void {
  const { comments } = thread.issue;
  comments.splice(comments.indexOf(comment), 1);
  tell(state, thread, comment, { action: "deleted", sender });
}

/** @throws Error if the comment was deleted */
export function threadOf(state: State, comment: Comment): Thread {
  for (const repository of state.repositories) {
    for (const issue of repository.issues.values()) if (issue.comments.includes(comment)) return { repository, issue };
  }
  throw new Error(`comment ${comment.id} is gone`);
}

function tell(
  state: State,
  { repository, issue }: Thread,
  comment: Comment,
  { changes, ...event }: { readonly action: string; readonly sender: User; readonly changes?: object },
): void {
  emitEvent(state, {
    repository,
    event: "issue_comment",
    ...event,
    payload: (apiUrl) => ({ ...(changes && { changes }), ...commentFields({ apiUrl, repository }, issue, comment) }),
  });
}
