/**
 * Starts a sequence that takes a node down.
 * An OK response only confirms the request; events show whether it starts.
 */

import { setTimeout as pause } from "node:timers/promises";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { Abortable } from "../../../health/probes.ts";
import { failedCall, UserError } from "../../../shared/errors.ts";
import { readNodeLog } from "../connection/call-failure.ts";
import type { CallLimits } from "../connection/call-limits.ts";
import { bootTimeCall } from "../reading/node-calls.ts";
import { type ControlCall, type Execute, UnansweredError } from "./execute.ts";
import { type FollowOptions, followEvents, type MachineEvent } from "./follow-events.ts";

export interface SequenceRequest extends Omit<ControlCall<string>, "once"> {
  /** Talos' name for the sequence, such as `reboot`. */
  readonly sequence: string;
  /** Sends the request. Returns the actor ID with which Talos tags the request's events, or "" if there is none. */
  readonly run: ControlCall<string>["run"];
}

export interface StartOptions extends Abortable, Pick<CallLimits, "readyMs" | "startMs" | "workMs"> {
  readonly execute: Execute;
}

const reconnectMs = 200;
/** Stands for a missing actor ID. If our request has none, any event of the same sequence counts as ours. */
const noActor = "";

/**
 * Requests a sequence, such as a reboot, and follows the node's events to confirm it.
 * Resolves once the sequence has started, or the node has rebooted or become unreachable after the request.
 */
export async function startSequence(node: Node, request: SequenceRequest, options: StartOptions): Promise<void> {
  const { execute, startMs, workMs, signal } = options;
  execute.requireRole(node, request);

  // The caller has just decided that the node may go down. That decision expires, because the lock could be lost.
  const isStale = expiresAfter(options.readyMs);
  const stopFollowing = new AbortController();
  const following = { execute, limitMs: workMs, signal: AbortSignal.any([signal, stopFollowing.signal]) };

  try {
    // Subscribe and read the boot time before sending. Afterward, we could miss the start, or the node could be down.
    const [events, bootTime] = await Promise.all([followEvents(node, following), readBootTime(node, following)]);
    const sent = await sendRequest(node, request, { execute, signal, isStale });

    const deadline = setTimeout(() => stopFollowing.abort(), startMs);
    const pending = { node, request, actor: sent.actor, bootTime, following };
    await untilStartedOrGone(events, pending).finally(() => clearTimeout(deadline));

    // The wait also ends after an abort or the deadline, so rule those out.
    signal.throwIfAborted();
    const hasTimedOut = stopFollowing.signal.aborted;
    if (hasTimedOut) throw sent.failure ?? notStartedError(node, request, startMs);
  } finally {
    stopFollowing.abort();
  }
}

interface SentRequest {
  readonly actor: string;
  /** Set if the response was lost. The events then show whether the request arrived. */
  readonly failure?: UnansweredError;
}

async function sendRequest(
  node: Node,
  request: SequenceRequest,
  { execute, signal, isStale }: Pick<StartOptions, "execute" | "signal"> & { readonly isStale: () => boolean },
): Promise<SentRequest> {
  const run: SequenceRequest["run"] = (...connection) => {
    // Check inside `run`, so that the time spent on connecting and failover counts.
    if (isStale()) throw staleRequestError(node, request);
    return request.run(...connection);
  };

  try {
    return { actor: await execute(node, { ...request, once: true, run }, { signal }) };
  } catch (error) {
    if (error instanceof UnansweredError) return { actor: noActor, failure: error };
    throw error;
  }
}

/**
 * Returns a function that tells whether `ms` have passed.
 * Uses both clocks: the monotonic one stops during sleep, and the wall clock can be set back.
 */
function expiresAfter(ms: number): () => boolean {
  const monotonicStart = performance.now();
  const wallStart = Date.now();
  return () => Math.max(performance.now() - monotonicStart, Date.now() - wallStart) > ms;
}

const staleRequestError = (node: Node, { action }: SequenceRequest): UserError =>
  failedCall(`Cannot ${action}`, `reaching ${node.name} took too long, so the request wasn't sent`, {
    code: "timeout",
    hint: "Run `continue`. It checks the cluster again first.",
  });

interface PendingSequence {
  readonly node: Node;
  readonly request: SequenceRequest;
  /** The request's actor ID, or `noActor`. */
  readonly actor: string;
  /** The node's boot time before the request, in Unix seconds. */
  readonly bootTime: number;
  readonly following: FollowOptions;
}

async function untilStartedOrGone(events: AsyncIterable<MachineEvent>, pending: PendingSequence): Promise<void> {
  for await (const event of events) if (hasStarted(event, pending)) return;

  // The stream ended. Either the node is going down, or only the connection was lost.
  for (;;) {
    const resumed = await resubscribe(pending);
    if (resumed === undefined) return;
    for await (const event of resumed) {
      // A replayed `locked` event has no actor ID, so it may be from an earlier request.
      const mayBeOld = canReplay(pending) && event.actor === noActor;
      if (!mayBeOld && hasStarted(event, pending)) return;
    }
  }
}

/** Tells whether we could recognize our own events among past events, which requires an actor ID. */
const canReplay = ({ actor }: PendingSequence): boolean => actor !== noActor;

/**
 * Subscribes to the events again.
 * Returns undefined after an abort, if a call to the node fails, or if the node has rebooted and lost its actor IDs.
 */
async function resubscribe(pending: PendingSequence): Promise<AsyncIterable<MachineEvent> | undefined> {
  const { node, bootTime, following } = pending;
  try {
    await pause(reconnectMs, undefined, { signal: following.signal });
    const events = await followEvents(node, { ...following, past: canReplay(pending) });
    const hasRebooted = Math.abs((await readBootTime(node, following)) - bootTime) > clockStepSeconds;
    return hasRebooted ? undefined : events;
  } catch (error) {
    if (following.signal.aborted || error instanceof UserError) return undefined;
    throw error;
  }
}

/** The tolerance for comparing boot times. A boot time is derived from the uptime, so a clock adjustment shifts it. */
const clockStepSeconds = 2;

const readBootTime = (node: Node, { execute, signal }: FollowOptions): Promise<number> =>
  execute(node, { ...bootTimeCall, roles: ["os:reader", "os:operator"] }, { signal });

/** Tells whether the event shows that our sequence has started. Throws if it failed, or another one blocks it. */
function hasStarted(event: MachineEvent, { node, request, actor }: PendingSequence): boolean {
  if (event.name !== request.sequence) return false;

  const isOurs = actor === noActor || event.actor === actor;
  // Talos reports a locked sequence without an actor ID.
  // See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_controller.go.
  if (event.state === "locked" && (isOurs || event.actor === noActor)) {
    throw failedCall(`Cannot ${request.action}`, `${node.name} is busy with a boot, reboot, upgrade or reset`, {
      code: "node_busy",
      hint: "Wait until it is done. To see its progress, run talosctl dmesg.",
    });
  }
  if (event.state === "failed" && isOurs) {
    throw failedCall(`Cannot ${request.action}`, `Talos reported a failure on ${node.name}`, {
      code: "operation_refused",
      hint: readNodeLog(node),
    });
  }

  return isOurs;
}

const notStartedError = (node: Node, { action }: SequenceRequest, startMs: number): UserError =>
  failedCall(`Cannot ${action}`, `nothing started on ${node.name} within ${startMs / 1000} s of the request`, {
    code: "timeout",
    hint: readNodeLog(node),
  });
