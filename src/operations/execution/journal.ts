/** The journal records each step in the lock's Lease before the step starts. */

import { isDeepStrictEqual } from "node:util";
import type { EvictedApp } from "../../health/apps/evicted-apps.ts";
import type { Abortable } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import type { Clock } from "../ports/clock.ts";
import type { ClusterLock, HeldLock, LockHolder } from "../ports/cluster-lock.ts";
import { type NodeEvent, transition, type Write } from "../state/node-lifecycle.ts";
import { type NodeRecord, type OperationRecord, type Round, workOf } from "../state/operation-record.ts";
import { retry, retryKubernetes } from "./poll.ts";

export type StepRecord = Omit<Write, "kind" | "at">;

export interface Journal {
  /** Stores the record as it is. */
  open(abortable: Abortable): Promise<void>;
  /**
   * For an operation that started without a Kubernetes API. Does nothing if it has the lock.
   * @throws UserError `gate_refused` if it finds an unfinished operation, unless it `takesOver`
   */
  acquire(options: Abortable & { readonly takesOver?: boolean }): Promise<void>;
  /**
   * Lets the rest of the operation write while the Kubernetes API is down for everyone. Only a repair may do that.
   * Each write tries the lock first, so the lock and the stored journal return with the API.
   */
  beginRepair(): void;
  /** For an operation that takes the Kubernetes API away. Nothing is stored afterwards. */
  release(): Promise<void>;
  /** The node's entry now. */
  entry(node: string): NodeRecord | undefined;
  nodes(): readonly NodeRecord[];
  current(): OperationRecord;
  /** Ends the current round of a sync. The next `write` or `close` stores that. */
  startRound(remaining: readonly Round[]): void;
  /** Records a step, and waits until it is stored. Start the step only after that. */
  write(node: string, write: StepRecord, abortable: Abortable): Promise<void>;
  /** Applies `transition` to a node's entry, in memory. The next `write` or `close` stores it. */
  note(node: string, event: NodeEvent): void;
  /** As `note`, for every node. */
  noteAll(event: NodeEvent): void;
  /** Notes a node that takes pods before its change. */
  noteHost(node: string): void;
  /** Notes that a node's try has ended without showing whose fault the problem was. */
  noteInconclusiveAttempt(node: string): void;
  /** Counts a node that was verified with this kind of change. The next `write` or `close` stores it. */
  countVerified(kind: string): void;
  /** Notes that the checks have passed with these nodes, apart from the known failures. */
  settle(nodes: readonly string[], knownFailures: readonly string[]): void;
  /** Changes the apps that the operation waits for. The next `write` or `close` stores them. */
  updateApps(change: (apps: readonly EvictedApp[]) => readonly EvictedApp[]): void;
  /** Notes when a verified node has rebooted by itself. */
  noteRestart(bootTime: number | undefined): void;
  /** Notes whether the Jobs with `when: after` are due. As long as they are, `close` keeps the record. */
  oweAfterJobs(isDue: boolean): void;
  /** Notes the hook whose pod may run, or that there is none. `open` stores it. */
  noteHook(hook: OperationRecord["hook"]): void;
  /** Acquires the lock again if it was lost. @throws UserError `lock_held` */
  hold(abortable: Abortable): Promise<void>;
  /** Checks the lock by the clock alone. @throws UserError `lock_held` */
  check(): void;
  abortedBy(): string | undefined;
  /** Releases the lock, after acquiring it again if it was lost. A record that is kept can be resumed. */
  close(state: OperationRecord["state"], keepsRecord: boolean, reasonCode?: string): Promise<void>;
}

export interface JournalOptions {
  /** Undefined if the operation runs without the lock. */
  readonly held: HeldLock | undefined;
  readonly lock: ClusterLock;
  readonly clock: Clock;
  readonly holder: LockHolder;
  /** For a repair that starts during an outage. It acquires the lock when the Kubernetes API is back. */
  readonly awaitsLock?: boolean;
  /** Asks the nodes whether no process at all can reach the lock. */
  readonly isApiDown: (abortable: Abortable) => Promise<boolean>;
  /** Measures the operation's work so far. Each write stores it, so the work of a killed process counts too. */
  readonly measureWork?: (state: OperationRecord["state"]) => number;
  /** Aborted when the operation has to end at once. `close` then doesn't wait for a lost lock. */
  readonly signal: AbortSignal;
}

/** A new API server has no namespaces at first, and a restored etcd can contain a Lease that has yet to expire. */
const lateLockSeconds = 120;
/** How long a confirmed outage stands in for the lock. */
const outageValidMs = 20_000;

/**
 * Creates an operation's journal, which also holds and releases the lock.
 *
 * It stores nothing until `open` is called. Without the lock, the record stays in memory.
 */
export function openJournal(
  initial: OperationRecord,
  { held: first, lock, holder, clock, awaitsLock = false, isApiDown, measureWork, signal }: JournalOptions,
): Journal {
  let record = initial;
  let held = first;
  /** The stored record. After a lost answer, it can be one of several. */
  let written: readonly (OperationRecord | undefined)[] = [];
  let abortedBy: string | undefined;
  let isRepair = false;
  /** When the nodes last confirmed that the API is down. Undefined once the Lease has answered again. */
  let outageSeenAt: number | undefined;

  const note = (node: string, event: NodeEvent) => {
    record = {
      ...record,
      nodes: record.nodes.map((entry) => (entry.name === node ? transition(entry, event) : entry)),
    };
  };
  const noteAll = (event: NodeEvent) => {
    record = { ...record, nodes: record.nodes.map((entry) => transition(entry, event)) };
  };

  /** Retries a call to the Lease. A repair does without it, and gets undefined, if the API is down for everyone. */
  const callLease = <T>(call: () => Promise<T>, abortable: Abortable) => {
    const attempt = async () => {
      outageSeenAt = undefined;
      try {
        return await call();
      } catch (error) {
        const mayDoWithout = isRepair && error instanceof UserError && (await isApiDown(abortable));
        if (!mayDoWithout) throw error;
        outageSeenAt = clock.now();
        return undefined;
      }
    };
    return retryKubernetes(attempt, { clock, ...abortable });
  };

  const check = () => {
    const isInOutage = outageSeenAt !== undefined && clock.now() - outageSeenAt <= outageValidMs;
    if (isInOutage) return;
    if (held === undefined && awaitsLock) throw lostLock();
    held?.check();
  };

  /** The operation that broke the API may have left a Lease that has yet to expire. Its journal is replaced. */
  const acquireAfterOutage = async (abortable: Abortable) => {
    const acquire = () => callLease(() => lock.acquire(holder, abortable), abortable);
    held = await retry(acquire, { clock, ...abortable }, lateLockSeconds);
    written = [held?.previous];
  };

  /** Acquires a lost lock again. It expires while the only control plane node reboots, because the API is down. */
  const reacquire = async (abortable: Abortable) => {
    if (held === undefined && awaitsLock) return acquireAfterOutage(abortable);
    if (held === undefined) return;

    const isStillHeld = !held.lost.aborted && outageSeenAt === undefined;
    if (isStillHeld) return;

    abortedBy ??= whoAborted(held);
    const again = await callLease(() => lock.acquire(holder, abortable), abortable);
    if (again === undefined) return;

    // A different record means that another process has held the lock since.
    const isOurRecord = written.some((stored) => isDeepStrictEqual(asJson(stored), again.previous));
    if (!isOurRecord) {
      await releaseUnused(again);
      throw lostLock();
    }
    held = again;
  };

  let reacquiring: Promise<void> | undefined;
  /** Concurrent evictions share one attempt, or they would take the lock from each other. */
  const hold = async (abortable: Abortable) => {
    reacquiring ??= reacquire(abortable).finally(() => {
      reacquiring = undefined;
    });
    await reacquiring;
    check();
  };

  const store = async (abortable: Abortable) => {
    if (held === undefined || outageSeenAt !== undefined) return;

    // Other nodes go on while this is sent, and a retry has to send the same.
    const current = { ...record, workedMs: measureWork?.(record.state) };
    written = [...written, current];
    await callLease(async () => held?.save(current, abortable), abortable);
    if (outageSeenAt === undefined) written = [current];
  };

  let storing: Promise<unknown> = Promise.resolve();
  let queued: Promise<void> | undefined;
  /** Stores one record at a time. All nodes that write in the meantime share the next one. */
  const save = (abortable: Abortable) => {
    queued ??= storing.then(() => {
      queued = undefined;
      return store(abortable);
    });
    storing = queued.catch(() => undefined);
    return queued;
  };

  /** Leaves the last record in the Lease. Without that, a finished operation would look interrupted. */
  const releaseWith = async (last: Parameters<HeldLock["release"]>[0]) => {
    try {
      await reacquire({ signal });
    } catch (error) {
      const isTakenOver = error instanceof UserError && error.code === "lock_held";
      if (!isTakenOver && !signal.aborted) throw error;
      held = undefined;
    }
    if (outageSeenAt !== undefined) return;

    written = [...written, last.keep];
    await held?.release(last);
  };

  return {
    entry: (name) => record.nodes.find((node) => node.name === name),
    nodes: () => record.nodes,
    current: () => record,
    startRound: (rounds) => {
      record = { ...record, rounds };
      noteAll({ kind: "advance", work: workOf(rounds) });
    },
    open: async (abortable) => {
      await hold(abortable);
      await save(abortable);
    },
    beginRepair: () => {
      isRepair = true;
    },
    acquire: async ({ takesOver, ...abortable }) => {
      if (held !== undefined) return;

      const late = await retry(() => lock.acquire(holder, abortable), { clock, ...abortable }, lateLockSeconds);
      if (late.previous?.nodes.length && !takesOver) {
        await releaseUnused(late);
        throw unfinished(late.previous);
      }

      held = late;
      await save(abortable);
    },
    release: async () => {
      const releasing = held?.release({});
      held = undefined;
      await releasing;
    },
    note,
    noteAll,
    noteHost: (node) => {
      record = { ...record, formerHosts: [...new Set([...(record.formerHosts ?? []), node])] };
    },
    noteInconclusiveAttempt: (node) => {
      record = { ...record, inconclusiveAttempts: [...(record.inconclusiveAttempts ?? []), { node, at: clock.now() }] };
    },
    countVerified: (kind) => {
      const { verifiedKinds = {} } = record;
      record = { ...record, verifiedKinds: { ...verifiedKinds, [kind]: (verifiedKinds[kind] ?? 0) + 1 } };
    },
    settle: (names, knownFailures) => {
      for (const name of names) note(name, { kind: "checks-passed" });
      record = { ...record, knownFailures };
    },
    updateApps: (change) => {
      const apps = change(record.evictedApps ?? []);
      record = { ...record, evictedApps: apps.length > 0 ? apps : undefined };
    },
    noteRestart: (bootTime) => {
      record = { ...record, firstRestartAt: record.firstRestartAt ?? bootTime };
    },
    oweAfterJobs: (isDue) => {
      record = { ...record, owesAfterJobs: isDue || undefined };
    },
    noteHook: (hook) => {
      record = { ...record, hook };
    },
    hold,
    write: async (node, write, abortable) => {
      await hold(abortable);
      note(node, { ...write, kind: "write", at: clock.now() });
      record = { ...record, isResuming: undefined };
      await save(abortable);
    },
    check,
    abortedBy: () => abortedBy ?? whoAborted(held),
    close: async (state, keepsRecord, reasonCode) => {
      record = { ...record, state, workedMs: measureWork?.(state) };
      if (state === "paused") record = { ...record, pausedFor: reasonCode };
      if (state === "paused" || state === "handed-over") record = { ...record, pausedAt: clock.now() };

      const last = keepsRecord || record.owesAfterJobs ? { keep: record } : {};
      await releaseWith(last);
      // A release gives up silently if the lock expires while it waits for the API.
      if (held?.lost.aborted) await releaseWith(last);
    },
  };
}

/** Returns the record as it comes back from the Lease: without undefined fields. */
function asJson(record: OperationRecord | undefined): unknown {
  return record && JSON.parse(JSON.stringify(record));
}

/** Releases the lock, and keeps the journal that came with it. */
export async function releaseUnused(held: HeldLock | undefined): Promise<void> {
  await held?.release(held.previous === undefined ? {} : { keep: held.previous });
}

function whoAborted(held: HeldLock | undefined): string | undefined {
  if (held === undefined || !held.abortRequested.aborted) return undefined;
  const by: unknown = held.abortRequested.reason;
  return typeof by === "string" ? by : "A user";
}

function unfinished({ id, command }: OperationRecord): UserError {
  return new UserError(`Kubernetes answers again, and the operation ${id} (${command}) is unfinished`, {
    code: "gate_refused",
    hint: "Run `continue` to finish it, or run `<command>` to take over.",
  });
}

function lostLock(): UserError {
  return new UserError("The cluster lock was lost, and another operation may have started since", {
    code: "lock_held",
    hint: "Run `status` to check the cluster.",
  });
}
