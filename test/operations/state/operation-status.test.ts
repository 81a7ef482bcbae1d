import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  isStopped,
  type OperationStatus,
  type StatusEvent,
  stateOf,
  transitionStatus,
} from "../../../src/operations/state/operation-status.ts";

const finalStates = ["succeeded", "failed", "refused", "cancelled", "paused", "handed-over"] as const;
const events = fc.array(
  fc.constantFrom<StatusEvent>(
    { kind: "write" },
    { kind: "interrupt" },
    { kind: "revoke" },
    { kind: "discard", by: "alice" },
    ...finalStates.map((state) => ({ kind: "end", state, at: 1 }) as const),
  ),
);
const after = (status: OperationStatus, sequence: readonly StatusEvent[]) =>
  sequence.reduce(transitionStatus, { status });

it("only `resume` can hide a failure", async () => {
  await fc.assert(fc.property(events, (sequence) => stateOf(after({ kind: "failed" }, sequence)) === "failed"));
});

it("only `resume` can restart an operation whose permit was revoked", async () => {
  await fc.assert(
    fc.property(events, events, (before, later) =>
      isStopped(after({ kind: "running" }, [...before, { kind: "revoke" }, ...later])),
    ),
  );
});

it("a run that follows a dead run is recovering until its first write", () => {
  const { status } = after({ kind: "running" }, [{ kind: "resume" }]);
  expect([status.kind, after(status, [{ kind: "write" }]).status.kind]).toEqual(["recovering", "running"]);
});
