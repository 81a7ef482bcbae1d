/** Journals for tests that don't run an operation. */
import { emptyCarryover, type OperationRecord } from "../../src/operations/state/operation-record.ts";

/** The fields of a journal that hasn't recorded anything yet. */
export const emptyJournal = {
  version: 1,
  workedMs: 0,
  digestParts: {},
  verifiedCountByKind: {},
  changedValues: { hashes: [], since: 0 },
  nodesToRevert: [],
  replacedNodes: [],
  carryover: emptyCarryover,
  overriddenManualChanges: [],
  interruptedSteps: [],
} as const satisfies Partial<OperationRecord>;

/** Returns the status of a paused operation. */
export const pausedFor = (reasonCode: string, at = 0) => ({ kind: "paused", reasonCode, at }) as const;

/** Returns the carryover of an operation whose checks had these failures before its changes. */
export const withCheckBaseline = (failures: readonly string[]) =>
  ({ ...emptyCarryover, checkBaseline: { kind: "recorded", failures } }) as const;
