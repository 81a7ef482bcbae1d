import type { Detail, OpenStep, ProgressLog } from "./record-progress.ts";

/** Runs work that has no step of its own. If the work reports a wait or a retry, that is shown as the step `wait`. */
export async function showAnyWait<T>(progress: ProgressLog, work: (detail: Detail) => Promise<T>): Promise<T> {
  let step: OpenStep | undefined;
  const detail: Detail = (text, deadline) => {
    step ??= progress.open(undefined, "wait");
    step.detail(text, deadline);
  };

  try {
    const result = await work(detail);
    step?.end();
    return result;
  } catch (error) {
    step?.end("failed");
    throw error;
  }
}
