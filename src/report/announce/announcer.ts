/** The types and the write queue that the progress listeners of `announceOperation` share. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { Abortable } from "../../health/probes.ts";
import type { AuditTrail } from "../../operations/ports/audit-trail.ts";
import type { Notifier } from "../../operations/ports/notifier.ts";
import type { OperationProgress } from "../../operations/state/operation.ts";
import { UserError } from "../../shared/errors.ts";
import type { NoticeOrigin } from "../notice/describe-ending.ts";

export type Progress = Safe<OperationProgress>;

export interface Announcer extends NoticeOrigin {
  readonly cluster: Cluster;
  readonly audit: AuditTrail;
  readonly notifier: Notifier;
  /** The user who requested this run. For `continue`, this may not be the original requester. */
  readonly requester: string;
  readonly approvedBy: readonly string[];
  /** The pull request or issue whose comment shows the progress. */
  readonly pullRequest?: number;
  readonly warn: (message: string) => void;
}

export interface ProgressListener {
  /** Handles a progress update. Must not block. */
  update(before: Progress, after: Progress): void;
  /** Finishes up after the operation. Must resolve within seconds, and must not throw. */
  end(last: Progress): Promise<void>;
}

export interface WriteQueue {
  /** Runs a write after all earlier writes. Resolves to an error message, or to undefined on success. */
  add(write: (abortable: Abortable) => Promise<void>): Promise<string | undefined>;
  /** Waits up to `writeMs` for the queued writes, and aborts the rest. */
  drain(): Promise<void>;
}

/** The timeout for a write. The Kubernetes API may be down along with the node that is being changed. */
const writeMs = 10_000;

/** Creates a queue for writes to Kubernetes that the operation doesn't wait for. */
export function createWriteQueue(): WriteQueue {
  const dropped = new AbortController();
  let last: Promise<string | undefined> = Promise.resolve(undefined);

  const attempt = async (write: (abortable: Abortable) => Promise<void>) => {
    try {
      await write({ signal: AbortSignal.any([dropped.signal, AbortSignal.timeout(writeMs)]) });
      return undefined;
    } catch (error) {
      return error instanceof UserError ? error.message : "Kubernetes didn't respond in time";
    }
  };

  return {
    add(write) {
      last = last.then(() => attempt(write));
      return last;
    },
    async drain() {
      const timer = setTimeout(() => dropped.abort(), writeMs);
      await last;
      clearTimeout(timer);
    },
  };
}
