/** Issues and pull requests. Each change emits a webhook event. */
import { dismissStaleReviews } from "./branch-rules.ts";
import type { Thread } from "./comments.ts";
import { emitEvent } from "./emit-event.ts";
import { issueFields } from "./event-fields.ts";
import type { Issue, IssueEvent, Repository, State, User } from "./state.ts";

export function openIssue(
  state: State,
  repository: Repository,
  issue: Pick<Issue, "user" | "title" | "body"> & Partial<Pick<Issue, "pull">>,
): Issue {
  const createdAt = state.now().toISOString();
  const created: Issue = {
    id: state.nextId(),
    number: repository.issues.size + 1,
    state: "open",
    stateReason: null,
    labels: new Set(),
    locked: false,
    createdAt,
    updatedAt: createdAt,
    closedAt: null,
    comments: [],
    reactions: [],
    events: [],
    ...issue,
  };
  repository.issues.set(created.number, created);
  tell(state, { repository, issue: created }, { action: "opened", sender: issue.user });
  return created;
}

/** Does nothing if the issue is already in that state. */
export function setIssueState(
  state: State,
  thread: Thread,
  change: { readonly to: Issue["state"]; readonly reason?: string; readonly sender: User },
): void {
  const { issue } = thread;
  if (change.to === issue.state) return;
  const now = state.now().toISOString();
  issue.state = change.to;
  issue.stateReason = change.to === "open" ? "reopened" : (change.reason ?? "completed");
  issue.closedAt = change.to === "closed" ? now : null;

  const action = change.to === "closed" ? "closed" : "reopened";
  recordIssueEvent(state, issue, { event: action, actor: change.sender });
  tell(state, thread, { action, sender: change.sender });
}

export function editIssue(
  state: State,
  thread: Thread,
  change: { readonly title?: string; readonly body?: string; readonly sender: User },
): void {
  const { issue } = thread;
  const { title = issue.title, body = issue.body, sender } = change;
  const changes = {
    ...(title !== issue.title && { title: { from: issue.title } }),
    ...(body !== issue.body && { body: { from: issue.body } }),
  };
  issue.updatedAt = state.now().toISOString();
  if (Object.keys(changes).length === 0) return;
  issue.title = title;
  issue.body = body;
  tell(state, thread, { action: "edited", sender, more: { changes } });
}

/** Creates the label if it doesn't exist, like GitHub. */
export function addLabel(state: State, thread: Thread, name: string, sender: User): void {
  const { repository, issue } = thread;
  if (!repository.labels.has(name)) repository.labels.set(name, { id: state.nextId(), name, color: "ededed" });
  if (issue.labels.has(name)) return;
  issue.labels.add(name);
  recordIssueEvent(state, issue, { event: "labeled", actor: sender, label: name });
  tell(state, thread, { action: "labeled", sender, label: name });
}

/** @returns false if the issue doesn't have the label */
export function removeLabel(state: State, thread: Thread, name: string, sender: User): boolean {
  if (!thread.issue.labels.delete(name)) return false;
  recordIssueEvent(state, thread.issue, { event: "unlabeled", actor: sender, label: name });
  tell(state, thread, { action: "unlabeled", sender, label: name });
  return true;
}

/** Adds an event to the history of the issue. */
export function recordIssueEvent(state: State, issue: Issue, event: Omit<IssueEvent, "id" | "createdAt">): void {
  issue.updatedAt = state.now().toISOString();
  issue.events.push({ id: state.nextId(), createdAt: issue.updatedAt, ...event });
}

/** Updates the head of every open pull request from this branch. */
export function movePulls(
  state: State,
  head: Repository,
  push: { readonly branch: string; readonly before: string; readonly after: string; readonly sender: User },
): void {
  const { before, after, sender } = push;
  for (const { repository, issue } of pullsFrom(state, head)) {
    if (issue.pull?.headRef !== push.branch || issue.state !== "open") continue;
    issue.pull.headSha = after;
    dismissStaleReviews(repository, issue.pull);
    issue.updatedAt = state.now().toISOString();
    tell(state, { repository, issue }, { action: "synchronize", sender, more: { before, after } });
  }
}

export function pullsFrom(state: State, head: Repository): readonly Thread[] {
  return state.repositories
    .flatMap((repository) => [...repository.issues.values()].map((issue) => ({ repository, issue })))
    .filter(({ issue }) => issue.pull?.headRepository === head);
}

/** @throws Error if the issue isn't in any repository */
export function threadOfIssue(state: State, issue: Issue): Thread {
  const repository = state.repositories.find(({ issues }) => issues.get(issue.number) === issue);
  if (repository === undefined) throw new Error(`#${issue.number} isn't in any repository`);
  return { repository, issue };
}

function tell(
  state: State,
  { repository, issue }: Thread,
  event: { readonly action: string; readonly sender: User; readonly label?: string; readonly more?: object },
): void {
  emitEvent(state, {
    repository,
    event: issue.pull ? "pull_request" : "issues",
    action: event.action,
    sender: event.sender,
    payload: (apiUrl) => ({ ...issueFields({ apiUrl, repository }, issue, event.label), ...event.more }),
  });
}
