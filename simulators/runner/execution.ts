/** The inputs and results of executing a run. */
import type { EventPayload } from "../github/event-payloads.ts";
import type { RunSite } from "../github/runs/run-site.ts";
import type { Job } from "../github/runs/run-state.ts";
import type { World } from "../github/world.ts";
import type { ConcurrencyGroups } from "./concurrency-groups.ts";
import type { ActionResult, ActionRun, CancelTimes } from "./run-action.ts";
import type { RunnerPool } from "./runner-pool.ts";
import type { WorkflowText } from "./workflow-jobs.ts";

/** The one action that steps use: its `main` and `post`, and its inputs' defaults. */
export interface RunnableAction extends Pick<ActionRun, "onStart" | "newProcesses"> {
  readonly main: string;
  readonly post?: string;
  readonly defaults: Readonly<Record<string, string>>;
}

export interface Execution {
  readonly world: World;
  readonly site: RunSite;
  readonly event: EventPayload;
  readonly apiUrl: string;
  readonly action: RunnableAction;
  /** Extra environment variables of the runner. */
  readonly environment: Readonly<Record<string, string>>;
  /** Issues OIDC tokens to jobs with `id-token: write`. */
  readonly idTokenUrl?: string;
  readonly pool: RunnerPool;
  readonly groups: ConcurrencyGroups;
  readonly cancelTimes?: CancelTimes;
  /** Aborts the run. */
  readonly signal: AbortSignal;
  /** Decides whether to keep waiting for a job's environment. */
  readonly onHeld?: (job: Job) => Promise<"wait" | "leave">;
}

export interface JobResult {
  readonly job: string;
  /** `waiting`: the job's environment wasn't approved. */
  readonly state: "done" | "failed" | "skipped" | "waiting" | "cancelled";
  readonly environment: string;
  readonly matrix: Readonly<Record<string, unknown>>;
  readonly step?: ActionResult;
  readonly outputs?: Readonly<Record<string, string>>;
}

/** The context that the jobs of one workflow file share. */
export interface JobScope {
  readonly workflow: WorkflowText;
  /** The job that has called this workflow. */
  readonly caller?: string;
  readonly inputs: Readonly<Record<string, unknown>>;
  readonly secrets: Readonly<Record<string, string>>;
}
