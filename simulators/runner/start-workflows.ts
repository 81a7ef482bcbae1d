/** Starts a repository's workflows by their triggers, as GitHub does. It filters by workflows, branches and paths. */
import { parse } from "yaml";
import { commonFields } from "../github/event-fields.ts";
import { dispatchEvent, type EventPayload, workflowRunEvent } from "../github/event-payloads.ts";
import { waitUntil } from "../github/runs/repository-changes.ts";
import { startRun } from "../github/runs/run-lifecycle.ts";
import type { Repository, User, WorkflowRun, WorldEvent } from "../github/state.ts";
import { passesPaths } from "./passes-paths.ts";
import { type RunnerOptions, runWorkflow } from "./run-workflow.ts";

export type WorkflowOptions = Pick<RunnerOptions, "world" | "repository" | "apiUrl" | "action" | "environment">;

type Running = WorkflowOptions & { readonly signal: AbortSignal };

/**
 * Runs the workflows of each event from now on. A workflow with a script stays queued, because only the action can run.
 *
 * @returns a function that cancels the running jobs, and rejects if a run has thrown
 */
export function startWorkflows(options: WorkflowOptions): () => Promise<void> {
  const { world, repository, apiUrl } = options;
  const closing = new AbortController();
  const running = { ...options, signal: closing.signal };
  const work: Promise<void>[] = [];

  const listen = (happened: WorldEvent) => {
    if (happened.repository !== repository) return;

    const { action, sender } = happened;
    const payload = { action, ...happened.payload(apiUrl), ...commonFields(options, sender) };
    // The call that caused the event must end first.
    work.push(Promise.resolve().then(() => handle(happened, payload, running)));
  };

  world.state.listeners.add(listen);
  return async () => {
    world.state.listeners.delete(listen);
    closing.abort();
    await Promise.all(work);
  };
}

async function handle(happened: WorldEvent, payload: EventPayload["payload"], running: Running): Promise<void> {
  const { repository } = running;
  const { event: name, action, sender } = happened;
  const run = name === "workflow_run" && repository.runs.get(Object(payload["workflow_run"]).id);
  if (run && action === "requested" && run.event === "workflow_dispatch") {
    return execute(run, dispatchEvent({ ...running, sender }, run.inputs, run.path), running);
  }

  // Apart from a dispatch, a workflow's token starts no workflow.
  if (sender.login === "github-actions[bot]") return;

  const ref = `refs/heads/${repository.defaultBranch}`;
  const sha = repository.branches.get(repository.defaultBranch) ?? "";
  if ((name === "push" && payload["ref"] === ref) || (name === "issue_comment" && action === "created")) {
    await trigger({ name, payload, ref, sha }, { sender, sha }, running);
  } else if (name === "push" && payload["deleted"] !== true) {
    const pushed = { ref: String(payload["ref"]), sha: String(payload["after"]) };
    await trigger({ name, payload, ...pushed }, { sender, sha: pushed.sha }, { ...running, environment: {} });
  } else if (name === "pull_request" && (action === "opened" || action === "synchronize")) {
    await checkPullRequest(payload, sender, running);
  }
}

/** Runs a pull request's own workflows, which get a hosted runner's environment, and then those that wait for them. */
async function checkPullRequest(payload: EventPayload["payload"], sender: User, running: Running): Promise<void> {
  const issue = running.repository.issues.get(Number(payload["number"]));
  if (issue?.pull === undefined) return;

  const event = { name: "pull_request", payload, ref: `refs/pull/${issue.number}/merge`, sha: "f".repeat(40) } as const;
  for (const { name } of await trigger(event, { sender, sha: issue.pull.headSha }, { ...running, environment: {} })) {
    const next = workflowRunEvent({ ...running, sender }, issue);
    await trigger(next, { sender, sha: next.sha, after: name }, running);
  }
}

interface Cause {
  readonly sender: User;
  /** The commit with the workflows. */
  readonly sha: string;
  /** For `workflow_run`: the name of the workflow that has ended. */
  readonly after?: string;
}

async function trigger(event: EventPayload, { sender, sha, after }: Cause, running: Running) {
  const { world, repository } = running;
  const paths = Object.keys(repository.objects.files(sha)).filter((path) => {
    const filter = path.startsWith(".github/workflows/") && filterOf(readText(repository, sha, path), event.name);
    const hasBranch = filter?.branches?.includes(event.ref.replace("refs/heads/", "")) ?? true;
    const hasPath = passesPaths({ paths: filter?.paths, ignored: filter?.["paths-ignore"] }, event, sha, repository);
    const isAwaited = after === undefined || filter?.workflows?.includes(after);
    return filter && (event.name !== "push" || hasBranch) && hasPath && isAwaited;
  });

  const start = { event: event.name, actor: sender, ref: event.ref, sha };
  const runs = paths.map((path) => startRun(world.state, repository, { ...start, path }));
  await Promise.all(runs.map((run) => execute(run, event, running)));
  return runs;
}

/** Returns the filters of a workflow's trigger, or undefined if the workflow doesn't have the trigger. */
function filterOf(text: string, name: string) {
  const filter = parse(text).on[name];
  return filter === null ? {} : filter;
}

async function execute(run: WorkflowRun, event: EventPayload, running: Running): Promise<void> {
  const { repository } = running;
  const text = readText(repository, run.sha, run.path);
  if (/^[ -]+run:/m.test(text)) return;

  // Closing cancels the run, which ends this wait too.
  const isReviewed = () => run.jobs.every(({ status }) => status !== "waiting");
  const review = () => waitUntil(repository, isReviewed, { signal: new AbortController().signal });
  const workflow = { path: run.path, text, secrets: repository.secrets };
  await runWorkflow(workflow, event, { ...running, run, review, actor: run.actor });
}

function readText({ objects }: Repository, sha: string, path: string): string {
  return objects.files(sha)[path]?.content.toString() ?? "";
}
