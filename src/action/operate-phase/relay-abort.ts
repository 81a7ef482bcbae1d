/**
 * Lets the operate job read `/talos abort` comments itself. The operation may occupy the only runner, and then the
 * abort's own job couldn't start until the operation had ended.
 */

import type { Timing } from "../../operations/execution/poll.ts";
import type { ClusterLock } from "../../operations/ports/cluster-lock.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { pauseTimeOf } from "../../operations/state/operation-status.ts";
import type { Publisher } from "../job/publisher.ts";
import { type Abort, type AbortScope, type Inbox, openInbox, triageAborts } from "./abort-inbox.ts";
import { findJobStart, readPlanJob } from "./job-times.ts";

interface Relay extends AbortScope {
  readonly lock: Pick<ClusterLock, "requestAbort">;
  readonly publisher: Pick<Publisher, "log" | "react">;
  /** The journal, if this job resumes an earlier job's operation. */
  readonly paused?: Pick<OperationRecord, "status" | "approval">;
}

/** The time between polls. A workflow's token is limited to 1,000 API calls per hour. */
const pollEveryMs = 15_000;
/** The timeout for one poll. After this long, polling again is faster than waiting for the client's retries. */
const pollTimeoutMs = 45_000;

/** Passes the first permitted abort to the cluster lock. It ends with `signal`, and never throws. */
export async function relayAbort(relay: Relay, { clock, signal }: Timing): Promise<void> {
  const withTimeout = () => AbortSignal.any([signal, AbortSignal.timeout(pollTimeoutMs)]);
  const logFailure = () => {
    if (!signal.aborted) relay.publisher.log.info("Cannot check for `/talos abort` now. Trying again soon.");
  };
  let inbox: Inbox | undefined;

  while (!signal.aborted) {
    try {
      await clock.sleep(pollEveryMs, signal);
      inbox ??= openInbox(relay, relay.paused ? findUnreadSince(relay.paused) : await readStart(relay, signal));
      // The pages before a failure may already hold an abort.
      await inbox.read({ signal: withTimeout() }).catch(logFailure);
      const abort = await triageAborts(inbox, withTimeout());
      if (abort !== undefined && (await deliver(abort, relay, signal))) return;
    } catch {
      logFailure();
    }
  }
}

/** Returns the time since which no job has read comments, in Unix ms. Aborts from before the approval don't count. */
function findUnreadSince(paused: NonNullable<Relay["paused"]>): number {
  // The previous job's last successful poll may have been a while before its pause.
  const lastReadAt = pauseTimeOf(paused) - 4 * pollEveryMs;
  return Math.max(lastReadAt, paused.approval?.at ?? 0);
}

/**
 * Reads the time from which aborts count, in Unix milliseconds. Uses GitHub's clock, which also dates the comments.
 *
 * This is the start of the plan job, because an abort posted during planning may only get a runner after this job.
 */
async function readStart({ context: { repository } }: Relay, signal: AbortSignal) {
  const planJob = await readPlanJob({ ...repository, signal });
  return planJob?.startedAt ?? findJobStart({ ...repository, signal });
}

/** Writes the abort to the lock. Returns false if the operation doesn't hold the lock yet. */
async function deliver({ id, author }: Abort, { lock, publisher }: Relay, signal: AbortSignal): Promise<boolean> {
  const isReceived = await lock.requestAbort(author.login, { signal });
  if (isReceived) await publisher.react(id, "+1");
  return isReceived;
}
