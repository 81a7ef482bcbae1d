import { expect, it } from "vitest";
import { recordedCommand } from "../../../src/operations/continue-operation.ts";
import { measureDurations } from "../../../src/operations/state/durations.ts";
import type { NodeProgress, StepName } from "../../../src/operations/state/operation.ts";
import { definitionOf } from "../../../src/operations/table.ts";

const node = (...steps: (readonly [StepName, number])[]): NodeProgress => ({
  name: "n",
  role: "worker",
  state: "done",
  steps: steps.map(([name, seconds]) => ({ name, state: "done", startedAt: 0, endedAt: seconds * 1000 })),
});

it("measureDurations() averages each kind of work", () => {
  const nodes = [
    node(["install", 40], ["drain", 20], ["reboot", 1], ["wait", 139], ["kubelet", 20], ["kubelet", 40]),
    node(["upgrade", 10], ["wait", 90]),
    node(["apply", 2], ["verify", 3]),
    node(["check", 9]),
  ];
  expect(measureDurations({ nodes })).toEqual({ upgrade: 150, kubernetes: 30, config: 5 });
});

it.each([
  ["sync", true],
  ["apply all", true],
  ["apply all --mode try", false],
  ["apply all --mode staged", false],
  ["rollback m1", false],
])("the durations of `%s` are stored: %s", (line, expected) => {
  const command = recordedCommand({ command: line });
  expect(definitionOf(command).isTimed?.(command) ?? false).toBe(expected);
});
