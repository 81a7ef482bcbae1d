/** The event payloads that workflow runs receive. */
import { commentFields, commonFields, issueFields, pushFields } from "./event-fields.ts";
import { presentUser } from "./present.ts";
import type { Comment, Issue, Repository, User } from "./state.ts";

export interface EventPayload {
  readonly name: "push" | "pull_request" | "issue_comment" | "schedule" | "workflow_dispatch" | "workflow_run";
  readonly payload: Readonly<Record<string, unknown>>;
  /** GITHUB_SHA and GITHUB_REF of the run. */
  readonly sha: string;
  readonly ref: string;
}

interface Origin {
  readonly repository: Repository;
  readonly apiUrl: string;
  readonly sender: User;
}

export function pushEvent(origin: Origin, push: { readonly branch: string; readonly before: string }): EventPayload {
  const { repository, sender } = origin;
  return {
    name: "push",
    payload: { ...pushFields(origin, push, sender), ...commonFields(origin, sender) },
    sha: repository.branches.get(push.branch) ?? defaultSha(repository),
    ref: `refs/heads/${push.branch}`,
  };
}

export function pullRequestEvent(
  origin: Origin,
  { issue, action, ...more }: { readonly issue: Issue; readonly action: string; readonly before?: string },
): EventPayload {
  if (issue.pull === undefined) throw new Error(`#${issue.number} isn't a pull request`);
  const moved = more.before === undefined ? {} : { before: more.before, after: issue.pull.headSha };
  return {
    name: "pull_request",
    payload: { action, ...issueFields(origin, issue), ...moved, ...commonFields(origin, origin.sender) },
    // GitHub passes a test merge commit, which must not be mistaken for the head.
    sha: "f".repeat(40),
    ref: `refs/pull/${issue.number}/merge`,
  };
}

export function commentEvent(
  origin: Origin,
  event: {
    readonly issue: Issue;
    readonly comment: Comment;
    readonly action?: "created" | "edited" | "deleted";
    /** The previous text of an edited comment. */
    readonly from?: string;
  },
): EventPayload {
  const { issue, comment, action = "created", from } = event;
  return {
    name: "issue_comment",
    payload: {
      action,
      ...(action === "edited" && { changes: from === undefined ? {} : { body: { from } } }),
      ...commentFields(origin, issue, comment),
      ...commonFields(origin, origin.sender),
    },
    ...onDefaultBranch(origin.repository),
  };
}

/** The run of a pull request has ended. The next run is on the default branch and gets secrets, even after a fork's. */
export function workflowRunEvent(origin: Origin, { number, pull }: Issue): EventPayload {
  if (pull === undefined) throw new Error(`#${number} isn't a pull request`);

  // Commits have no author here, so whoever pushed a commit has written it.
  const pusher = pull.headRepository?.activity.findLast(({ after }) => after === pull.headSha)?.actor;
  const run = {
    event: "pull_request",
    actor: presentUser(origin.sender, origin.apiUrl),
    head_branch: pull.headRef,
    head_sha: pull.headSha,
    head_commit: { id: pull.headSha, author: pusher ? { name: pusher.login } : null },
    head_repository: pull.headRepository && { id: pull.headRepository.id },
  };
  const payload = { action: "completed", workflow_run: run, ...commonFields(origin, origin.sender) };
  return { name: "workflow_run", payload, ...onDefaultBranch(origin.repository) };
}

export function scheduleEvent(origin: Origin, schedule = "0 6 * * *"): EventPayload {
  return { name: "schedule", payload: { schedule }, ...onDefaultBranch(origin.repository) };
}

export function dispatchEvent(
  origin: Origin,
  inputs: Readonly<Record<string, string>> = {},
  workflow = ".github/workflows/chatops.yaml",
): EventPayload {
  const run = onDefaultBranch(origin.repository);
  const payload = { inputs, ref: run.ref, workflow, ...commonFields(origin, origin.sender) };
  return { name: "workflow_dispatch", payload, ...run };
}

function onDefaultBranch(repository: Repository): { readonly sha: string; readonly ref: string } {
  return { sha: defaultSha(repository), ref: `refs/heads/${repository.defaultBranch}` };
}

function defaultSha(repository: Repository): string {
  return repository.branches.get(repository.defaultBranch) ?? "";
}
