/** Runs a workflow for one event and returns the results of its jobs. */
import type { EventPayload } from "../github/event-payloads.ts";
import { cancelRun, rerun, startRun } from "../github/runs/run-lifecycle.ts";
import type { RunSite } from "../github/runs/run-site.ts";
import type { Runner, WorkflowRun } from "../github/runs/run-state.ts";
import type { Repository, User } from "../github/state.ts";
import type { World } from "../github/world.ts";
import { ConcurrencyGroups } from "./concurrency-groups.ts";
import { executeRun } from "./execute-run.ts";
import type { JobResult, RunnableAction } from "./execution.ts";
import type { CancelTimes } from "./run-action.ts";
import { RunnerPool, runnerVersion } from "./runner-pool.ts";
import { parseWorkflow } from "./workflow-jobs.ts";

export type { JobResult } from "./execution.ts";

export interface Workflow {
  readonly text: string;
  /** Path of the file that was triggered: `.github/workflows/talos.yaml`. */
  readonly path: string;
  readonly secrets: Readonly<Record<string, string>>;
}

export interface RunnerOptions {
  readonly world: World;
  readonly repository: Repository;
  readonly apiUrl: string;
  readonly actor: User;
  readonly action: RunnableAction;
  /** Extra environment variables of the runner. */
  readonly environment?: Readonly<Record<string, string>>;
  /** Called when a job waits for an environment. The job runs only if this approves it. */
  readonly review?: (run: WorkflowRun, environment: string) => Promise<void>;
  readonly idTokenUrl?: string;
  readonly attempt?: number;
  /** Cancels the run. */
  readonly signal?: AbortSignal;
  readonly cancelTimes?: CancelTimes;
  /** A run that was dispatched through the API. Default: a new run. */
  readonly run?: WorkflowRun;
}

/** Runs all jobs in file order, on a runner that has every label. */
export async function runWorkflow(
  workflow: Workflow,
  event: EventPayload,
  options: RunnerOptions,
): Promise<readonly JobResult[]> {
  const { world, repository, actor, review, signal, cancelTimes } = options;
  const started = { path: workflow.path, event: event.name, actor, ref: event.ref };
  const run = options.run ?? startRun(world.state, repository, started);
  const site = { state: world.state, repository, run };
  if (run.status === "completed") rerun(site, actor);
  run.attempt = options.attempt ?? run.attempt;
  const cancel = () => run.status === "completed" || cancelRun(site);
  signal?.addEventListener("abort", cancel);
  try {
    return await executeRun(
      {
        world,
        site,
        event,
        apiUrl: options.apiUrl,
        action: options.action,
        environment: options.environment ?? {},
        pool: new RunnerPool(repository, [oneRunner(site)], { ignoresLabels: true }),
        groups: new ConcurrencyGroups(repository),
        idTokenUrl: options.idTokenUrl,
        signal: new AbortController().signal,
        ...(cancelTimes && { cancelTimes }),
        onHeld: async ({ environment }) => {
          await review?.(run, environment);
          return "leave";
        },
      },
      {
        workflow: parseWorkflow(workflow.text),
        inputs: { ...Object(event.payload["inputs"]), ...run.inputs },
        secrets: workflow.secrets,
      },
    );
  } finally {
    signal?.removeEventListener("abort", cancel);
  }
}

function oneRunner({ state }: RunSite): Runner {
  return { id: state.nextId(), name: "runner", labels: [], version: runnerVersion, isOnline: true, isBusy: false };
}
