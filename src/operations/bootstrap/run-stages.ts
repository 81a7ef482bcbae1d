/** Runs the stages of `bootstrap`. Each stage checks the live cluster first, so rerunning the command resumes it. */
import type { StageName } from "../../desired/cluster/cluster.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { observeCluster } from "../../health/observe-cluster.ts";
import { UserError } from "../../shared/errors.ts";
import { checkStop, type Execution, type ExecutionResult, fail } from "../execution/execution.ts";
import { retryKubernetes, withTimeout } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import type { Stage } from "./stage.ts";

export interface SelectedStage {
  readonly name: StageName;
  readonly stage: Stage;
  /**
   * Why the plan skips the stage. A skipped stage doesn't run, as the approver didn't see its work or findings.
   * The exception is `kubeconfig`, which only writes a local file, and is checked again at the end.
   */
  readonly skipReason: string | undefined;
}

/** The stages that can start without a Kubernetes API. All other stages need the lock. */
const earlyStages: readonly StageName[] = ["talos", "kubernetes", "kubeconfig", "wait"];

/** Checks whether a stage can start only with a working Kubernetes API. */
export const needsApi = (name: StageName): boolean => !earlyStages.includes(name);

const hint = "Run `<command>` to resume.";

/** Runs the stages in order, and skips those that are done. A failure or a cancellation becomes the result. */
export async function runStages(stages: readonly SelectedStage[], execution: Execution): Promise<ExecutionResult> {
  try {
    for (const selected of stages) {
      const stop = checkStop(execution)?.reason;
      if (stop) return cancelled(`Stopped before the stage ${selected.name}`, stop.by);
      const skipReason = selected.skipReason ?? (await runUnlessDone(selected, execution));
      if (skipReason !== undefined) execution.progress.skip(undefined, selected.name, skipReason);
    }

    // If later stages followed, update the kubeconfig, because the apps may have brought up the cluster's endpoint.
    const kubeconfig = stages.slice(0, -1).find(({ name }) => name === "kubeconfig");
    if (kubeconfig) await runUnlessDone(kubeconfig, execution);
    return { state: "succeeded" };
  } catch (error) {
    return execution.signal.aborted ? cancelled("Canceled in the middle of a stage") : fail(error, execution);
  }
}

function cancelled(message: string, by?: string): ExecutionResult {
  return { state: "cancelled", reason: { code: "cancelled", message, hint, by } };
}

/**
 * Runs a stage unless the cluster shows that it is done. A stage that waits for a stabilization time runs even then.
 * @returns why the stage was skipped, or undefined if it ran
 */
async function runUnlessDone(selected: SelectedStage, execution: Execution): Promise<string | undefined> {
  const { name, stage } = selected;
  const { journal, nodes, progress, signal } = execution;
  const { probes } = execution.ports;

  const doneReason = await retryKubernetes(async () => {
    const observation = await observeCluster(nodes, probes, { signal });
    await lockIfApiIsUp(name, observation, execution);
    return stage.whyDone({ observation, probes, signal });
  }, execution);
  if (doneReason !== undefined && !stage.stabilizes) return doneReason;

  await journal.hold(execution);
  await progress.step(undefined, name, async (detail) => detail(await runWithTimeout(selected, execution, detail)));
  return undefined;
}

async function lockIfApiIsUp(name: StageName, { kubernetes }: ClusterObservation, execution: Execution) {
  if (kubernetes.kind === "read") await execution.journal.acquire(execution);
  else if (needsApi(name)) throw new UserError(kubernetes.problem.message, { code: "kubernetes_unreachable", hint });
}

/** Runs a stage within its timeout. The error for a timeout quotes the last progress text. */
async function runWithTimeout({ name, stage }: SelectedStage, execution: Execution, show: Detail): Promise<string> {
  let lastDetail = "no response yet";
  let started: { readonly signal: AbortSignal; readonly result: Promise<string> } | undefined;
  const stageDeadline = execution.clock.now() + stage.timeoutSeconds * 1000;
  const detail: Detail = (text, deadline = stageDeadline) => {
    lastDetail = text;
    show(text, Math.min(deadline, stageDeadline));
  };

  try {
    return await withTimeout(`The stage ${name}`, execution, stage.timeoutSeconds, (signal) => {
      started = { signal, result: stage.run({ ...execution, signal, detail }) };
      return started.result;
    });
  } catch (error) {
    // Only a timeout is rewritten here. `withTimeout` aborts its signal with a UserError.
    const timeout: unknown = started?.signal.reason;
    if (!(timeout instanceof UserError)) throw error;

    const message = `${timeout.message}: ${lastDetail}`;
    // Keep the lock until the stage's programs have ended.
    await started?.result.catch(() => undefined);
    throw new UserError(message, { code: "stage_timeout", hint });
  }
}
