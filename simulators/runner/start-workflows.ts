/** Starts a repository's workflows by their triggers, as GitHub does. It ignores the filters of a trigger but `workflows`. */
import { parse } from "yaml";
import { commonFields } from "../github/event-fields.ts";
import { dispatchEvent, type EventPayload, workflowRunEvent } from "../github/event-payloads.ts";
import { waitUntil } from "../github/runs/repository-changes.ts";
import { startRun } from "../github/runs/run-lifecycle.ts";
import type { Issue, User, WorkflowRun, WorldEvent } from "../github/state.ts";
import { type RunnerOptions, runWorkflow } from "./run-workflow.ts";

export interface WorkflowOptions
  extends Pick<RunnerOptions, "world" | "repository" | "apiUrl" | "action" | "environment"> {
  /** Takes over a dispatched run whose steps aren't the action. Returns false for all other runs. */
  readonly takeOver?: (run: WorkflowRun) => boolean;
}

/** @returns a function that cancels the running jobs, and rejects if a run has thrown */
export function startWorkflows(options: WorkflowOptions): () => Promise<void> {
  const { world, repository, apiUrl } = options;
  const closing = new AbortController();
  const work: Promise<unknown>[] = [];

  const execute = (run: WorkflowRun, event: EventPayload) => {
    const text = repository.objects.files(run.sha)[run.path]?.content.toString() ?? "";
    const review = () =>
      waitUntil(repository, () => run.jobs.every(({ status }) => status !== "waiting"), {
        signal: new AbortController().signal,
      });
    const workflow = { path: run.path, text, secrets: repository.secrets };
    // A pull request's own workflow runs on a hosted runner.
    const environment = event.name === "pull_request" ? {} : options.environment;
    return runWorkflow(workflow, event, {
      ...options,
      environment,
      run,
      review,
      actor: run.actor,
      signal: closing.signal,
    });
  };

  const trigger = (event: EventPayload, { sender, issue, after }: Cause) => {
    const sha = issue?.pull?.headSha ?? event.sha;
    for (const path of findListeners(repository.objects.files(sha), event.name, after)) {
      const run = startRun(world.state, repository, { path, event: event.name, actor: sender, ref: event.ref, sha });
      const follow = () =>
        issue && trigger(workflowRunEvent({ repository, apiUrl, sender }, issue), { sender, after: run.name });
      work.push(execute(run, event).then(follow));
    }
  };

  const listen = (happened: WorldEvent) => {
    if (happened.repository !== repository || closing.signal.aborted) return;

    const { sender, action } = happened;
    const payload: Record<string, unknown> = {
      action,
      ...happened.payload(apiUrl),
      ...commonFields({ repository, apiUrl }, sender),
    };
    const run = happened.event === "workflow_run" && repository.runs.get(Object(payload["workflow_run"]).id);
    if (run && action === "requested" && run.event === "workflow_dispatch" && !options.takeOver?.(run)) {
      const event = dispatchEvent({ repository, apiUrl, sender }, run.inputs, run.path);
      work.push(Promise.resolve().then(() => execute(run, event)));
    }

    const event = toTrigger(happened, payload, options);
    const issue = event?.name === "pull_request" ? repository.issues.get(Number(payload["number"])) : undefined;
    if (event) work.push(Promise.resolve().then(() => trigger(event, { sender, issue })));
  };

  world.state.listeners.add(listen);
  return async () => {
    world.state.listeners.delete(listen);
    closing.abort();
    await Promise.all(work);
  };
}

interface Cause {
  readonly sender: User;
  /** The pull request of a `pull_request` event. */
  readonly issue?: Issue;
  /** For `workflow_run`: the name of the workflow that has ended. */
  readonly after?: string;
}

function toTrigger(
  { event, action, sender }: WorldEvent,
  payload: EventPayload["payload"],
  { repository }: WorkflowOptions,
): EventPayload | undefined {
  // What a workflow's token does starts no workflow.
  if (sender.login === "github-actions[bot]") return undefined;

  const ref = `refs/heads/${repository.defaultBranch}`;
  const onDefaultBranch = { payload, ref, sha: repository.branches.get(repository.defaultBranch) ?? "" };
  if (event === "push" && payload["ref"] === ref) return { name: event, ...onDefaultBranch };
  if (event === "issue_comment" && action === "created") return { name: event, ...onDefaultBranch };
  if (event !== "pull_request" || (action !== "opened" && action !== "synchronize")) return undefined;
  return { name: event, payload, ref: `refs/pull/${payload["number"]}/merge`, sha: "f".repeat(40) };
}

function findListeners(files: Readonly<Record<string, { readonly content: Buffer }>>, event: string, after?: string) {
  return Object.entries(files).flatMap(([path, { content }]) => {
    const trigger = path.startsWith(".github/workflows/") && parse(content.toString()).on[event];
    return trigger && (after === undefined || trigger.workflows.includes(after)) ? [path] : [];
  });
}
