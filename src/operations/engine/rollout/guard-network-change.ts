/**
 * Undoes a network change on the endangered nodes as soon as an earlier node has gone offline.
 *
 * This can't wait for `decide`. An offline node delays every observation by half a minute, which is about all the time
 * that the next worker has left.
 */

import pMap from "p-map";
import type { Node } from "../../../desired/cluster/cluster.ts";
import { bugOf, type Execution } from "../../execution/execution.ts";
import { sampleMs } from "../../execution/poll.ts";
import { describeLateFailure, unreachableHint } from "../../rules/changed-nodes.ts";
import { findEndangered, graceSeconds } from "../../rules/unconfirmed-change.ts";
import { waitingCode } from "../../state/operation-record.ts";
import type { RunningActions } from "./running-actions.ts";
import { readStatus, unreachable } from "./watch-changed-nodes.ts";

/** Watches the first nodes that have the network change, until the guard is disposed of. */
export function guardNetworkChange(actions: RunningActions, outer: Execution, onIntervention: () => void): Disposable {
  const over = new AbortController();
  const execution = { ...outer, signal: AbortSignal.any([outer.signal, over.signal]) };
  const { journal, nodes, cluster, observer, clock, signal } = execution;
  const findIdle = () => findEndangered(journal.current(), nodes, cluster.operations, actions.running);

  const undoAfter = async (lost: Node) => {
    // If none of them answers, this runner may have lost its own connection.
    const readAnswer = async (node: Node) => ((await readStatus(node, 0, execution)) ? [node] : []);
    const answering = new Set((await pMap(findIdle().get(lost) ?? [], readAnswer)).flat());
    // The connection may only just have come back, so the lost node gets another chance.
    if (answering.size === 0 || (await readStatus(lost, 0, execution))) return;

    const endangered = (findIdle().get(lost) ?? []).filter((node) => answering.has(node));
    const observation = observer.latest();
    if (endangered.length === 0 || observation === undefined || signal.aborted) return;

    const message = describeLateFailure(lost.name, unreachable.text);
    actions.blame([lost.name], { code: waitingCode, message, hint: unreachableHint(lost) });
    // The lost node may have taken the Kubernetes API down, so the writes must not depend on the lock.
    journal.beginRepair();
    const undos = endangered.map(({ name }) => ({ kind: "undo", node: name }) as const);
    void actions.start(undos, observation);
    onIntervention();
  };

  const watch = async (first: Node) => {
    const since = clock.now();
    while ((await readStatus(first, since, execution)) === undefined) {
      if (clock.now() - since >= graceSeconds * 1000) return undoAfter(first);
      await clock.sleep(sampleMs, signal);
    }
  };

  const keepWatching = async () => {
    for (;;) {
      await clock.sleep(sampleMs, signal);
      await pMap(findIdle().keys(), watch);
    }
  };
  keepWatching().catch((error: unknown) => {
    actions.bug ??= bugOf(error, signal);
  });

  return { [Symbol.dispose]: () => over.abort() };
}
