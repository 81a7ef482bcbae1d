/** Watches the verified nodes while another node has an unconfirmed change. See `rules/unconfirmed-change.ts`. */

import type { Node } from "../../../desired/cluster/cluster.ts";
import type { Symptom } from "../../../health/node-symptoms.ts";
import { observeInKubernetes } from "../../../health/observe-cluster.ts";
import { ignoreUserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import { sampleMs, withTimeout } from "../../execution/poll.ts";
import { LateFailureError } from "../../execution/unhealthy-node.ts";
import { describeLateFailure } from "../../rules/changed-nodes.ts";
import { findLateSymptom, graceSeconds, graceSecondsOf, hasUnconfirmedChange } from "../../rules/unconfirmed-change.ts";
import { listVerifiedNames, waitingCode } from "../../state/operation-record.ts";

/** Runs a wait of the changing node. The signal aborts if a verified node fails. */
export type WhileWatching = <T>(wait: (signal: AbortSignal) => Promise<T>) => Promise<T>;

export const unreachable: Symptom = { kind: "silent", text: "it is unreachable" };

/**
 * Returns a wrapper for the waits of a node's task. If a verified node fails during such a wait, the wrapper calls
 * `undo` at once, ends the wait, and throws UserError `waiting`.
 */
export function watchChangedNodes(
  changing: Node,
  undo: (failure: string) => Promise<void>,
  execution: Execution,
): WhileWatching {
  const { journal, cluster, clock } = execution;
  /** In Unix milliseconds, by node name. It spans the waits, because a failure may begin at the end of one. */
  const failingSince = new Map<string, number>();

  const watchNode = async (node: Node, signal: AbortSignal): Promise<{ name: string; symptom: Symptom }> => {
    for (;;) {
      await clock.sleep(sampleMs, signal);
      const since = failingSince.get(node.name) ?? clock.now();
      const symptom = await readSymptom(node, since, { ...execution, signal });
      if (symptom === undefined) failingSince.delete(node.name);
      else failingSince.set(node.name, since);

      if (symptom === undefined || clock.now() - since < graceSecondsOf(symptom) * 1000) continue;
      if (await reachesAnyNode(changing, { ...execution, signal })) return { name: node.name, symptom };
      failingSince.delete(node.name);
    }
  };

  return async (wait) => {
    const isAtRisk = hasUnconfirmedChange(journal.entry(changing.name), journal.current(), cluster.operations);
    const watched = isAtRisk ? chooseWatched(execution) : [];
    if (watched.length === 0) return wait(execution.signal);

    const over = new AbortController();
    const signal = AbortSignal.any([execution.signal, over.signal]);
    const waiting = wait(signal);
    const failing = Promise.race(watched.map((node) => watchNode(node, signal)));
    const failure = await Promise.race([waiting.then(() => undefined), failing]).finally(() => over.abort());
    if (failure === undefined) return waiting;

    const attempt = { node: failure.name, at: clock.now() };
    journal.update({
      carryover: { inconclusiveAttempts: [...journal.current().carryover.inconclusiveAttempts, attempt] },
    });
    const message = describeLateFailure(failure.name, failure.symptom.text);
    // The wait may be in the middle of a slow call, so don't let it delay the undo.
    await undo(message).finally(() => waiting.catch(() => undefined));
    throw new LateFailureError(message, { code: waitingCode });
  };
}

/** Chooses the first and the most recently verified nodes, and any other that was last seen unhealthy. */
function chooseWatched(execution: Execution): readonly Node[] {
  const { nodes, journal, observer } = execution;
  const verified = listVerifiedNames(journal.current());
  const chosen = new Set(observer.watchedNodes(verified));
  const isVerified = new Set(verified);
  return nodes.filter(({ name }) => chosen.has(name) || (isVerified.has(name) && observer.wasUnhealthy(name)));
}

/**
 * Reads a node's stage and readiness with one call. Undefined if the node doesn't answer.
 *
 * The calls to an offline node can take half a minute to fail, so they only get the rest of the grace period.
 * @param since when the node began to fail, or now
 */
export function readStatus(node: Node, since: number, execution: Execution) {
  const secondsLeft = graceSeconds - (execution.clock.now() - since) / 1000;
  const read = (signal: AbortSignal) => execution.ports.probes.nodes.machineStatus(node, { signal });
  return withTimeout("The call", execution, Math.max(secondsLeft, minCallSeconds), read).catch(ignoreUserError);
}

/** Reads a verified node's first symptom. A healthy node costs one call. */
async function readSymptom(node: Node, since: number, execution: Execution): Promise<Symptom | undefined> {
  const { ports, observer } = execution;
  const status = await readStatus(node, since, execution);
  if (status === undefined) return unreachable;
  if (status.stage === "running" && status.ready && !observer.wasUnhealthy(node.name)) return undefined;

  const observed = { node, reading: await ports.probes.nodes.observe(node, execution) };
  return findLateSymptom(observed, await observeInKubernetes(observed, ports.probes, execution));
}

const minCallSeconds = 5;

/** Checks that this runner hasn't lost its own connection. Asking the changing node first avoids a slow observation. */
async function reachesAnyNode(changing: Node, { ports, observer, signal }: Execution): Promise<boolean> {
  if (await ports.probes.nodes.machineStatus(changing, { signal })) return true;
  return (await observer.around([changing])).nodes.some(({ reading }) => reading.kind === "read");
}
