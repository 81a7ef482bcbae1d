/** Tracks the steps and nodes of a running operation. */

import type { GateFinding } from "../../health/gate.ts";
import type { Clock } from "../ports/clock.ts";
import { type DisplayedJournal, deriveProgress } from "../state/derive-progress.ts";
import type { ExpectedBatch } from "../state/estimate-time.ts";
import type { NodeProgress, OperationProgress, Reason, StepName, StepProgress } from "../state/operation.ts";
import { isLateWarning } from "../state/operation.ts";
import { trackTimeLeft } from "./track-time-left.ts";

/** Sets the progress text of the current step. A wait also gives its `deadline` in Unix milliseconds, or Infinity. */
export type Detail = (text: string, deadline?: number) => void;

/** Adds steps and messages to the display. It is write-only, so that no decision can depend on the display. */
export interface ProgressLog {
  /** Runs a step and shows its state. Without a node, the step belongs to the whole cluster. */
  step<T>(node: string | undefined, name: StepName, run: (detail: Detail) => Promise<T>): Promise<T>;
  skip(node: string | undefined, name: StepName, detail: string): void;
  /** Shows why a node has failed. */
  explain(name: string, reason: Reason): void;
  /** Adds a warning to the report. It replaces an earlier one with the same code and node. */
  warn(finding: GateFinding): void;
  /** Adds a sentence to the report, unless the report has it already. */
  note(text: string): void;
  /** Shows a step until its `end` is called. */
  open(node: string | undefined, name: StepName): OpenStep;
  /** Updates the time left. Call the result when the work on the node has ended. */
  startWork(name: string): (hasChanged: boolean) => void;
}

export interface ProgressRecorder extends ProgressLog {
  /** Derives the display from a newer journal. */
  follow(journal: DisplayedJournal): void;
  /**
   * Publishes the final progress and returns it.
   * `planFindings` replaces the findings that the progress started with.
   */
  end(journal: DisplayedJournal, reason: Reason | undefined, planFindings: readonly GateFinding[]): OperationProgress;
}

export interface OpenStep {
  /** See `Detail`. Without a text, it removes the current one. */
  readonly detail: (text: string | undefined, deadline?: number) => void;
  end(state?: "done" | "failed"): void;
}

interface RecorderOptions {
  readonly clock: Clock;
  /** Called at the start and after every change. */
  readonly onChange: (progress: OperationProgress) => void;
  /** The planned batches, for estimating the remaining time. */
  readonly expected?: readonly ExpectedBatch[];
}

/** Creates the recorder for an operation's steps and states. Each change makes a new progress object. */
export function recordProgress(
  initial: OperationProgress,
  initialJournal: DisplayedJournal,
  { clock, onChange, expected }: RecorderOptions,
): ProgressRecorder {
  const tracker = expected && trackTimeLeft(expected);
  let journal = initialJournal;
  let progress = deriveProgress({ ...initial, timeLeft: tracker?.estimate(clock.now()) }, journal);
  const publish = (next: OperationProgress) => {
    progress = deriveProgress(next, journal);
    onChange(progress);
  };
  const changeNode = (name: string, edit: (node: NodeProgress) => NodeProgress) =>
    publish({ ...progress, nodes: progress.nodes.map((node) => (node.name === name ? edit(node) : node)) });
  const changeSteps = (node: string | undefined, edit: (steps: readonly StepProgress[]) => StepProgress[]): void => {
    if (node === undefined) publish({ ...progress, steps: edit(progress.steps) });
    else changeNode(node, (current) => ({ ...current, steps: edit(current.steps) }));
  };

  const open = (node: string | undefined, name: StepName): OpenStep => {
    let currentStep: StepProgress = { name, state: "running", startedAt: clock.now() };
    let isWaiting = false;
    changeSteps(node, (steps) => [...steps, currentStep]);
    const replaceStep = (next: StepProgress) => {
      const before = currentStep;
      currentStep = next;
      changeSteps(node, (steps) => steps.map((other) => (other === before ? next : other)));
    };

    return {
      detail: (detail, endsAt) => {
        isWaiting = endsAt !== undefined;
        const deadline = Number.isFinite(endsAt) ? endsAt : undefined;
        const isNew = detail !== currentStep.detail || deadline !== currentStep.deadline;
        if (isNew && currentStep.state === "running") replaceStep({ ...currentStep, detail, deadline });
      },
      end: (state = "done") => {
        const { deadline, ...step } = currentStep;
        const isWaitOver = state === "done" && isWaiting;
        replaceStep({ ...step, state, endedAt: clock.now(), detail: isWaitOver ? undefined : step.detail });
      },
    };
  };

  const step = async <T>(node: string | undefined, name: StepName, run: (detail: Detail) => Promise<T>): Promise<T> => {
    const { detail, end } = open(node, name);
    try {
      const result = await run(detail);
      end();
      return result;
    } catch (error) {
      end("failed");
      throw error;
    }
  };

  // Don't publish an update just for the estimate. The next step's update includes it.
  const startWork: ProgressRecorder["startWork"] = (name) => {
    tracker?.start(name, clock.now());
    progress = { ...progress, timeLeft: tracker?.estimate(clock.now()) };
    return (hasChanged) => {
      tracker?.end(name, hasChanged, clock.now());
      progress = { ...progress, timeLeft: tracker?.estimate(clock.now()) };
    };
  };

  onChange(progress);
  return {
    follow: (newer) => {
      journal = newer;
      const before = progress;
      progress = deriveProgress(before, journal);
      if (progress.nodes.some((node, index) => node !== before.nodes[index])) onChange(progress);
    },
    step,
    open,
    startWork,
    skip: (node, name, detail) => {
      const now = clock.now();
      changeSteps(node, (steps) => [...steps, { name, state: "skipped", startedAt: now, endedAt: now, detail }]);
    },
    explain: (name, reason) => changeNode(name, (node) => ({ ...node, reason })),
    warn: (finding) => {
      const others = progress.findings.filter(({ code, node }) => code !== finding.code || node !== finding.node);
      publish({ ...progress, findings: [...others, finding] });
    },
    note: (text) => {
      const { notes = [] } = progress;
      if (!notes.includes(text)) publish({ ...progress, notes: [...notes, text] });
    },
    end: (last, reason, planFindings) => {
      journal = last;
      const findings = [...planFindings, ...progress.findings.filter(isLateWarning)];
      publish({ ...progress, ...(reason && { reason }), findings, endedAt: clock.now(), workedMs: last.workedMs });
      return progress;
    },
  };
}
