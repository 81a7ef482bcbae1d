import type { OperationProgress, StepName } from "../../../src/operations/state/operation.ts";

/** Calls `act` once, when the node starts the step. */
export function atStep(node: string, step: StepName, act: () => void) {
  let isDone = false;
  const onOperation = ({ nodes }: OperationProgress) => {
    if (isDone || !nodes.some(({ name, steps }) => name === node && steps.at(-1)?.name === step)) return;
    isDone = true;
    act();
  };
  return { onOperation };
}
