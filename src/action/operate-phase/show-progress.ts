/** Shows a running operation in a live comment and a deployment, and saves its progress for the post step. */

import { realClock } from "../../adapters/clock/real-clock.ts";
import { createDeployment, setDeploymentStatus } from "../../adapters/github/deployment.ts";
import type { DispatchedRun } from "../../adapters/github/dispatch-workflow.ts";
import type { LiveComment } from "../../adapters/github/sticky-comment.ts";
import { openLiveComment } from "../../adapters/github/sticky-comment.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { LockHolder } from "../../operations/ports/cluster-lock.ts";
import type { OperationState } from "../../operations/state/operation.ts";
import { keepFailure, replaceStatus } from "../../report/operation/command-status.ts";
import { progressEvents } from "../../report/operation/progress-events.ts";
import type { ProgressContext } from "../../report/operation/render-progress.ts";
import { renderProgress } from "../../report/operation/render-progress.ts";
import { shownState } from "../../report/operation/shown-state.ts";
import { audienceOfCommand } from "../command/audience.ts";
import { commandPlace } from "../command/command-context.ts";
import type { PlannedOperation } from "../command/planned-operation.ts";
import { describeError } from "../job/outputs.ts";
import type { Publisher } from "../job/publisher.ts";
import { redactionFailed } from "../job/publisher.ts";
import type { Held, SafeProgress } from "./saved-state.ts";
import { createProgressSaver, removeProgress, saveHeld } from "./saved-state.ts";
import type { PacedUpdates } from "./throttle-updates.ts";
import { commentPacing, throttleUpdates } from "./throttle-updates.ts";
import type { VerifiedOperation } from "./verify-operation.ts";

export type FinalState = Exclude<OperationState, "running">;

export interface ProgressDisplay {
  url(): string | undefined;
  update(progress: SafeProgress): void;
  /** Names the run that resumes the operation in the log, and links it in the comment. */
  showNextRun(run: DispatchedRun | undefined): void;
  nextRun(): DispatchedRun | undefined;
  /** @returns the final text */
  finish(progress: SafeProgress, extras?: Partial<ProgressContext>, planRedactor?: Redactor): Promise<string>;
  /** Writes the comment again after `finish`, with what was learned since. */
  amend(progress: SafeProgress, extras: Partial<ProgressContext>, planRedactor: Redactor): Promise<void>;
  /** @returns the last progress, or undefined if the operation hasn't started */
  fail(error: unknown, state: FinalState): Promise<(SafeProgress & { readonly state: FinalState }) | undefined>;
}

/**
 * Creates the display for an operation's progress.
 *
 * Call it before acquiring the lock: it also tells the post step to release that.
 */
export function showProgress(verified: VerifiedOperation, holder: LockHolder, publisher: Publisher): ProgressDisplay {
  const { links, log, redactor } = publisher;
  const { context, operation } = verified;
  const approvedBy = verified.approvedBy.map((login) => redactor.text(login));
  const planKey = verified.command.name === "continue" ? undefined : commandPlace(context, operation.number)?.key;
  const held = {
    cluster: operation.cluster,
    identity: holder.identity,
    number: operation.number,
    audience: audienceOfCommand(context.event, verified.approvedBy),
    planKey,
  };

  const comment = openProgressComment(held, publisher);
  let nextRun: DispatchedRun | undefined;
  const render = (progress: SafeProgress, extras?: Partial<ProgressContext>, planRedactor?: Redactor) => {
    const text = renderProgress(progress, {
      ...links,
      now: Date.now(),
      approvedBy,
      nextRunUrl: nextRun?.url,
      ...extras,
    });
    return publisher.isClean([text], planRedactor) ? text : redactionFailed;
  };

  const saveProgress = createProgressSaver();
  let latest: SafeProgress | undefined;
  let deployment: Promise<number | undefined> | undefined;

  const finish: ProgressDisplay["finish"] = async (progress, extras, planRedactor) => {
    const { id, state, command } = progress;
    const text = render(progress, extras, planRedactor);
    const commentUrl = await comment.finish(id, text);
    await updateDeployment(
      await deployment,
      { state, description: `${shownState(progress)}: /talos ${command}`, commentUrl },
      publisher,
    );

    saveHeld(undefined);
    removeProgress(id);
    return text;
  };

  // From here on, this job may hold the lock.
  saveHeld(held);
  return {
    finish,
    async amend(progress, extras, planRedactor) {
      await comment.finish(progress.id, render(progress, extras, planRedactor));
    },
    url: comment.url,
    nextRun: () => nextRun,
    showNextRun(run) {
      nextRun = run;
      log.info(`Started ${run ? `run ${run.runId}` : "a new run"} to resume the operation`);
    },
    update(progress) {
      for (const event of progressEvents(latest, progress)) log.info(event);
      saveProgress(progress);
      if (latest === undefined) saveHeld({ ...held, operation: progress.id });
      latest = progress;
      if (hasSteps(progress)) deployment ??= startDeployment(progress, operation, held, publisher);
      comment.update(progress.id, () => render(progress));
    },
    async fail(error, state) {
      // The journey has released the lock.
      if (latest === undefined) {
        saveHeld(undefined);
        return undefined;
      }

      const failed = { ...latest, state, endedAt: Date.now(), reason: describeError(error, redactor) };
      const last = latest.state === "running" ? failed : { ...latest, state: latest.state };
      await finish(last);
      return last;
    },
  };
}

/**
 * Opens the comment that shows an operation's progress, and limits how often it is edited.
 *
 * A run that resumes the operation finds the same comment by the operation's id, and keeps the failure in it.
 */
export function openProgressComment(
  { audience: { pullRequest: number }, planKey }: Held,
  { post, finalSignal }: Publisher,
) {
  let live: LiveComment | undefined;
  let updates: PacedUpdates | undefined;

  const write = (id: string, text: string) =>
    post(async (github, abortable) => {
      if (number === undefined) return;
      live ??= openLiveComment(github, { number, key: `operation ${id}` }, planKey);
      // A command's own comment has no earlier attempt.
      await live.write((found) => replaceStatus(planKey ? found : keepFailure(found), text), abortable);
    }, finalSignal());

  return {
    url: () => live?.url,
    update(id: string, render: () => string) {
      updates ??= throttleUpdates((text) => write(id, text), { ...commentPacing, clock: realClock });
      updates.update(render);
    },
    /** @returns the comment's URL */
    async finish(id: string, text: string) {
      if (updates) await updates.finish(text);
      else await write(id, text);
      return live?.url;
    },
  };
}

/**
 * Checks whether the progress lists a step.
 *
 * An operation that is refused before its first step gets no deployment.
 */
export function hasSteps({ steps, nodes }: SafeProgress): boolean {
  return steps.length > 0 || nodes.some((node) => node.steps.length > 0);
}

/**
 * Creates a deployment if the operation has an environment, and returns its id.
 *
 * GitHub's own deployment is for the workflow's commit. This one is for the commit that is applied.
 */
async function startDeployment(progress: SafeProgress, planned: PlannedOperation, held: Held, publisher: Publisher) {
  const { id: operation, cluster, command, revision: sha } = progress;
  const { environment, digest } = planned;
  if (environment === "") return undefined;

  const description = `/talos ${command}`;
  const content = { sha, environment, description, payload: { operation, command, cluster, digest } };
  const signal = publisher.finalSignal();
  const deployment = await publisher.post((github) => createDeployment(github, content, { signal }));

  saveHeld({ ...held, operation, deployment });
  await updateDeployment(deployment, { state: "running", description }, publisher);
  return deployment;
}

const deploymentStates = {
  running: "in_progress",
  succeeded: "success",
  failed: "failure",
  refused: "inactive",
  cancelled: "failure",
  // The next run creates its own deployment.
  paused: "inactive",
  "handed-over": "inactive",
} as const satisfies Readonly<Record<OperationState, string>>;

/** Shows an operation's state on its deployment. Does nothing without one. */
export async function updateDeployment(
  id: number | undefined,
  { state, description, commentUrl }: { state: OperationState; description: string; commentUrl?: string },
  { finalSignal, links, post }: Publisher,
): Promise<void> {
  if (id === undefined) return;
  const urls = { logUrl: links.runUrl, environmentUrl: commentUrl || undefined };
  const status = { state: deploymentStates[state], description, ...urls };
  await post((github, abortable) => setDeploymentStatus(github, id, status, abortable), finalSignal());
}
