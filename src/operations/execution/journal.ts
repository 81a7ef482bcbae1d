/** The journal is an operation's write-ahead log: it records each step in the lock's Lease before the step starts. */

import type { Abortable } from "../../health/probes.ts";
import { type NodeEvent, transition, type Write } from "../state/node-lifecycle.ts";
import type { WriteStep } from "../state/operation.ts";
import type { Carryover, NodeRecord, OperationRecord } from "../state/operation-record.ts";
import { type StatusEvent, transitionStatus } from "../state/operation-status.ts";
import { JournalLease, type LeaseOptions } from "./journal-lease.ts";

export type StepRecord = Omit<Write, "kind" | "at">;

/** Records the result of a rollout's action. The rollout loop calls it before its next observation. */
export type JournalUpdate = () => void;

export interface StartedWrite {
  readonly step: WriteStep;
  hasSucceeded: boolean;
}

/** The fields that change during a run, apart from the status and the nodes, which have their own state machines. */
type JournalFields = Partial<
  Pick<
    OperationRecord,
    | "rounds"
    | "networkChangedNodes"
    | "previousNetworks"
    | "verifiedCountByKind"
    | "firstUnplannedBootAt"
    | "acceptedFailures"
    | "digestParts"
  >
> & {
  readonly carryover?: Partial<Carryover>;
};

export interface Journal {
  /** Ensures that the lock is held, and stores the record. Call it again to store changes without starting a step. */
  open(abortable: Abortable): Promise<void>;
  /**
   * Acquires the lock for an operation that started without a Kubernetes API. Does nothing if the lock is already held.
   * @throws UserError `gate_refused` if the Lease has an unfinished operation and `takesOver` isn't set
   */
  acquire(options: Abortable & { readonly takesOver?: boolean }): Promise<void>;
  /**
   * Allows writes without the lock while the Kubernetes API is down for everyone. Only a repair may call this.
   * Each write still tries the lock first, so locking and journaling resume when the API is back.
   */
  beginRepair(): void;
  /** Releases the lock early, for an operation that shuts down the Kubernetes API. Nothing is stored afterward. */
  release(): Promise<void>;
  entry(node: string): NodeRecord | undefined;
  nodes(): readonly NodeRecord[];
  current(): OperationRecord;
  /** Lists the writes that this run has started on a node, oldest first. */
  writesOn(node: string): readonly StartedWrite[];
  /** Records a step, and waits until it is stored. Start the step only after that. */
  write(node: string, write: StepRecord, abortable: Abortable): Promise<void>;
  /** Applies `transition` to a node's entry, in memory. The next `open`, `write` or `close` stores it. */
  note(node: string, event: NodeEvent): void;
  /** Applies an event to every node's entry, like `note`. */
  noteAll(event: NodeEvent): void;
  /** Replaces fields in memory, like `note`. */
  update(fields: JournalFields): void;
  /** Acquires the lock again if it was lost. @throws UserError `lock_held` */
  hold(abortable: Abortable): Promise<void>;
  /** Checks that the lock hasn't expired, without calling the API. @throws UserError `lock_held` */
  check(): void;
  abortedBy(): string | undefined;
  /** Ends the run and releases the lock. The Lease keeps the record with `keepsRecord`, or if `after` Jobs are due. */
  close(event: StatusEvent, keepsRecord: boolean): Promise<void>;
}

export interface JournalOptions extends LeaseOptions {
  /** Called after a node's entry has changed. */
  readonly onChange?: (record: OperationRecord) => void;
}

/** Creates an operation's journal, which also holds and releases the lock. Call `open` to store the initial record. */
export function openJournal(initial: OperationRecord, options: JournalOptions): Journal {
  const { clock, onChange, signal } = options;
  const openedAt = clock.now();
  let record = initial;
  const writes = new Map<string, readonly StartedWrite[]>();
  const writesOn = (node: string) => writes.get(node) ?? [];

  const updateNodes = (change: (entry: NodeRecord) => NodeRecord) => {
    record = { ...record, nodes: record.nodes.map(change) };
    onChange?.(record);
  };
  const note = (node: string, event: NodeEvent) => {
    const finished = event.kind === "written" && writesOn(node).findLast(({ step }) => step === event.step);
    if (finished) finished.hasSucceeded = true;
    updateNodes((entry) => (entry.name === node ? transition(entry, event) : entry));
  };

  /** Adds the time of this run, unless it paused without a write. Each save includes it, in case the run is killed. */
  const withWorkedTime = (): OperationRecord => {
    const hasOnlyWaited = record.status.kind === "paused" && writes.size === 0;
    return { ...record, workedMs: initial.workedMs + (hasOnlyWaited ? 0 : clock.now() - openedAt) };
  };

  const lease = new JournalLease(options);
  // Callers share the calls to the Lease, so an interrupted action must not abort them.
  const save = coalesceSaves(() => lease.store(withWorkedTime, { signal }));
  const hold = async (caller: Abortable) => {
    await lease.hold({ signal });
    caller.signal.throwIfAborted();
  };

  return {
    entry: (name) => record.nodes.find((node) => node.name === name),
    nodes: () => record.nodes,
    current: () => record,
    writesOn,
    note,
    noteAll: (event) => updateNodes((entry) => transition(entry, event)),
    update: (fields) => {
      record = { ...record, ...fields, carryover: { ...record.carryover, ...fields.carryover } };
    },

    beginRepair: () => lease.beginRepair(),
    hold,
    check: () => lease.check(),
    abortedBy: () => lease.abortedBy(),
    release: () => lease.releaseEarly(),

    open: async (abortable) => {
      await hold(abortable);
      await save();
    },
    acquire: async ({ takesOver = false, ...abortable }) => {
      if (await lease.acquireIfMissing(takesOver, abortable)) await save();
    },
    write: async (node, write, abortable) => {
      await hold(abortable);
      note(node, { ...write, kind: "write", at: clock.now() });
      record = transitionStatus(record, { kind: "write" });
      await save();
      abortable.signal.throwIfAborted();
      writes.set(node, [...writesOn(node), { step: write.step, hasSucceeded: false }]);
    },
    close: async (event, keepsRecord) => {
      record = transitionStatus(record, event);
      record = withWorkedTime();
      await lease.close(keepsRecord || record.carryover.afterJobsDue ? { keep: record } : {});
    },
  };
}

/** Wraps `store` so that saves run one at a time, and all callers that arrive during a save share the next one. */
function coalesceSaves(store: () => Promise<void>): typeof store {
  let storing: Promise<unknown> = Promise.resolve();
  let queued: Promise<void> | undefined;
  return () => {
    queued ??= storing.then(() => {
      queued = undefined;
      return store();
    });
    storing = queued.catch(() => undefined);
    return queued;
  };
}
