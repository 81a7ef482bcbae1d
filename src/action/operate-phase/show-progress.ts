/** Shows a running operation in a live comment, and saves its progress for the post step. */

import { realClock } from "../../adapters/clock/real-clock.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import type { DispatchedRun } from "../../adapters/github/dispatch-workflow.ts";
import { type LiveComment, openLiveComment } from "../../adapters/github/live-comment.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { LockHolder } from "../../operations/ports/cluster-lock.ts";
import { endWithoutJournal } from "../../operations/state/derive-progress.ts";
import type { FinalState } from "../../operations/state/operation-status.ts";
import { keepFailure, replaceStatus } from "../../report/operation/command-status.ts";
import { progressEvents } from "../../report/operation/progress-events.ts";
import { type ProgressContext, renderProgress } from "../../report/operation/render-progress.ts";
import { audienceOfCommand } from "../command/audience.ts";
import { commandPlace } from "../command/command-context.ts";
import { describeError } from "../job/outputs.ts";
import { type Publisher, redactionFailed } from "../job/publisher.ts";
import type { CleanupState, SafeProgress } from "./saved-state.ts";
import { createProgressSaver, removeProgress, saveCleanupState } from "./saved-state.ts";
import { type PacedUpdates, throttleUpdates } from "./throttle-updates.ts";
import type { VerifiedOperation } from "./verify-operation.ts";

export interface ProgressDisplay {
  url(): string | undefined;
  update(progress: SafeProgress): void;
  /** Logs the run that resumes the operation, and links to that run in the comment. */
  showNextRun(run: DispatchedRun | undefined): void;
  /** Writes the final comment, clears the post step's state, and returns the comment's text. */
  finish(progress: SafeProgress, extras?: Partial<ProgressContext>, planRedactor?: Redactor): Promise<string>;
  /** Writes the comment again after `finish`, with what was learned since. */
  amend(progress: SafeProgress, extras: Partial<ProgressContext>, planRedactor: Redactor): Promise<void>;
  /** Returns the last progress, marked as ended by the error. Undefined if the operation hasn't started. */
  fail(error: unknown, state: FinalState): (SafeProgress & { readonly state: FinalState }) | undefined;
}

/**
 * Creates the display for an operation's progress.
 *
 * Call this before acquiring the lock, because it also tells the post step to release the lock.
 */
export function showProgress(verified: VerifiedOperation, holder: LockHolder, publisher: Publisher): ProgressDisplay {
  const { links, log, redactor } = publisher;
  const { context, operation } = verified;
  const approvedBy = verified.approvedBy.map((login) => redactor.text(login));
  // `continue` shows the progress in the resumed operation's comment, instead of taking over its own plan's comment.
  const planKey = verified.command.name === "continue" ? undefined : commandPlace(context, operation.number)?.key;
  const cleanupState = {
    cluster: operation.cluster,
    identity: holder.identity,
    number: operation.number,
    audience: audienceOfCommand(context.event, verified.approvedBy),
    planKey,
  };

  const comment = openProgressComment(cleanupState, publisher);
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

  const finish: ProgressDisplay["finish"] = async (progress, extras, planRedactor) => {
    const { id } = progress;
    const text = render(progress, extras, planRedactor);
    await comment.finish(id, text);

    // Clear the state last, so that the post step still finishes the comment if this step is killed while writing.
    saveCleanupState(undefined);
    removeProgress(id);
    return text;
  };

  // From here on, this job may hold the lock.
  saveCleanupState(cleanupState);
  return {
    finish,
    async amend(progress, extras, planRedactor) {
      await comment.finish(progress.id, render(progress, extras, planRedactor));
    },
    url: comment.url,
    showNextRun(run) {
      nextRun = run;
      log.info(`Started ${run ? `run ${run.runId}` : "a new run"} to resume the operation`);
    },
    update(progress) {
      for (const event of progressEvents(latest, progress)) log.info(event);
      if (latest === undefined) saveCleanupState({ ...cleanupState, operation: progress.id });
      latest = progress;
      comment.update(progress.id, () => render(progress));
      saveProgress(progress);
    },
    fail(error, state) {
      if (latest === undefined) {
        // The post step has nothing to do: there is no progress to report, and the engine has released the lock.
        saveCleanupState(undefined);
        return undefined;
      }

      return endWithoutJournal(latest, { state, reason: describeError(error, redactor), endedAt: Date.now() });
    },
  };
}

/**
 * Opens the comment that shows an operation's progress, and limits how often it is edited.
 *
 * A run that resumes the operation finds the same comment by the operation's id, and keeps the failure in it.
 */
export function openProgressComment(
  { audience: { pullRequest: number }, planKey }: CleanupState,
  { post, postProgress, finalSignal }: Publisher,
) {
  let live: LiveComment | undefined;
  let updates: PacedUpdates | undefined;

  const write = async (id: string, text: string, github: GitHub, options: Parameters<LiveComment["write"]>[1]) => {
    if (number === undefined) return;
    live ??= openLiveComment(github, { number, key: `operation ${id}` }, planKey);
    // Only a resumed operation, which has no `planKey`, can have an earlier failure to keep.
    await live.write((found) => replaceStatus(planKey ? found : keepFailure(found), text), options);
  };

  return {
    url: () => live?.url,
    update(id: string, render: () => string) {
      const writeLatest = (latest: () => string) =>
        postProgress(async (github, abortable) => write(id, latest(), github, abortable));
      updates ??= throttleUpdates(writeLatest, realClock);
      updates.update(render);
    },
    /** @returns the comment's URL */
    async finish(id: string, text: string) {
      await updates?.stop();
      await post((github, { signal }) => write(id, text, github, { signal, isFinal: true }), finalSignal());
      return live?.url;
    },
  };
}

/** Checks whether the progress lists a step. */
export function hasSteps({ steps, nodes }: SafeProgress): boolean {
  return steps.length > 0 || nodes.some((node) => node.steps.length > 0);
}
