/** Watches the verified nodes while their failure would put another node at risk. */

import pMap from "p-map";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { Symptom } from "../../../health/node-symptoms.ts";
import { observeInKubernetes } from "../../../health/observe-cluster.ts";
import { ignoreUserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import { sampleMs, withTimeout } from "../../execution/poll.ts";
import { findEndangered } from "../../rules/endangered-nodes.ts";
import { findLateSymptom, graceSeconds, graceSecondsOf, hasUnconfirmedChange } from "../../rules/unconfirmed-change.ts";
import { bootSecondsLeft, listVerifiedNames } from "../../state/operation-record.ts";
import { canUndoNetwork } from "./previous-networks.ts";

export interface Alarm {
  readonly failed: Node;
  readonly symptom: Symptom;
  /** The reachable nodes that have to lose their change. */
  readonly atRisk: readonly Node[];
  /** They also have to lose a network change that they have confirmed. */
  readonly withNetwork: boolean;
}

export const unreachable: Symptom = { kind: "silent", text: "it is unreachable" };

/** The calls to an offline node can take half a minute to fail, so each gets a time limit, of at least this. */
const minCallSeconds = 5;

/** Raises an alarm whenever a watched node has been unhealthy for its grace period. Rejects when the signal aborts. */
export async function watchChangedNodes(raise: (alarm: Alarm) => void, execution: Execution): Promise<never> {
  const { clock, signal } = execution;
  const { promise: broken, reject } = Promise.withResolvers<never>();
  // A slow node must not delay the others.
  const examined = new Set<Node>();

  const keepWatching = async () => {
    for (;;) {
      await clock.sleep(sampleMs, signal);
      for (const node of chooseWatched(execution).difference(examined)) {
        examined.add(node);
        examine(node, raise, execution).then(() => examined.delete(node), reject);
      }
    }
  };
  return Promise.race([broken, keepWatching()]);
}

/**
 * Chooses the nodes that show whether a network change lasts. While a node has an unconfirmed change, adds the first and
 * the most recently verified nodes, and any other that was last seen unhealthy.
 */
function chooseWatched(execution: Execution): ReadonlySet<Node> {
  const { nodes, journal, observer } = execution;
  const verified = new Set(listUnconfirmed(execution).length > 0 ? listVerifiedNames(journal.current()) : []);
  const chosen = new Set(observer.watchedNodes([...verified]));
  const watched = nodes.filter(({ name }) => chosen.has(name) || (verified.has(name) && observer.wasUnhealthy(name)));
  return new Set([...watched, ...mapEndangered(execution).keys()]);
}

function listUnconfirmed({ nodes, journal, cluster }: Execution): readonly Node[] {
  const entries = journal.nodes().filter((entry) => hasUnconfirmedChange(entry, journal.current(), cluster.operations));
  return entries.flatMap((entry) => nodes.find(({ name }) => name === entry.name) ?? []);
}

function mapEndangered(execution: Execution): ReadonlyMap<Node, readonly Node[]> {
  const { journal, nodes, intent, cluster, clock, failing, underWay } = execution;
  const present = nodes.filter(({ name }) => !intent.absent?.includes(name));
  const unconfirmed = listUnconfirmed(execution);
  return findEndangered(journal.current(), present, {
    unconfirmed,
    canUndo: (name) => canUndoNetwork(name, execution),
    isOverdue: ({ name, attempt }) =>
      underWay.has(name)
        ? failing.has(name)
        : bootSecondsLeft(attempt?.disruption, cluster.operations, clock.now()) === 0,
  });
}

/** Reads a node until it is healthy or no longer watched. A healthy node costs one call. */
async function examine(failed: Node, raise: (alarm: Alarm) => void, execution: Execution): Promise<void> {
  const { clock, signal } = execution;
  const failingSince = clock.now();
  let silentSince = failingSince;

  do {
    const symptom = await readSymptom(failed, graceSeconds - (clock.now() - silentSince) / 1000, execution);
    if (symptom === undefined) return;
    if (symptom !== unreachable) silentSince = clock.now();

    const isOverdue = clock.now() - failingSince >= graceSecondsOf(symptom) * 1000;
    const isLost = clock.now() - silentSince >= graceSeconds * 1000;
    if (isOverdue) await raiseIfAtRisk({ failed, symptom }, isLost, raise, execution);
    await clock.sleep(sampleMs, signal);
  } while (chooseWatched(execution).has(failed));
}

/** Raises an alarm if the node's failure puts a reachable node at risk. `isLost`: it has been silent for long enough. */
export async function raiseIfAtRisk(
  { failed, symptom }: Pick<Alarm, "failed" | "symptom">,
  isLost: boolean,
  raise: (alarm: Alarm) => void,
  execution: Execution,
): Promise<void> {
  const findAtRisk = () => {
    const endangered = isLost ? mapEndangered(execution).get(failed) : undefined;
    const isVerified = listVerifiedNames(execution.journal.current()).includes(failed.name);
    return { atRisk: endangered ?? (isVerified ? listUnconfirmed(execution) : []), withNetwork: Boolean(endangered) };
  };
  const readIfUp = async (node: Node) => {
    const stage = (await readStatus(node, minCallSeconds, execution))?.stage;
    return stage === "running" || stage === "booting" ? [node] : [];
  };

  // If none of them answers, this runner may have lost its own connection.
  const up = new Set((await pMap(findAtRisk().atRisk, readIfUp)).flat());
  if (up.size === 0) return;
  // The connection may only just have come back, so a silent node gets another chance.
  if (symptom === unreachable && (await readStatus(failed, minCallSeconds, execution))) return;

  execution.signal.throwIfAborted();
  const { atRisk: current, withNetwork } = findAtRisk();
  const atRisk = current.filter((node) => up.has(node));
  if (atRisk.length > 0) raise({ failed, symptom, atRisk, withNetwork });
}

/** Reads a node's stage and readiness with one call. Undefined if the node doesn't answer within `seconds`. */
export function readStatus(node: Node, seconds: number, execution: Execution) {
  const read = (signal: AbortSignal) => execution.ports.probes.nodes.machineStatus(node, { signal });
  return withTimeout("The call", execution, seconds, read).catch(ignoreUserError);
}

/** Reads a verified node's first symptom. */
async function readSymptom(node: Node, secondsLeft: number, execution: Execution): Promise<Symptom | undefined> {
  const { ports, observer } = execution;
  const status = await readStatus(node, Math.max(secondsLeft, minCallSeconds), execution);
  if (status === undefined) return unreachable;
  if (status.stage === "running" && status.ready && !observer.wasUnhealthy(node.name)) return undefined;

  const observed = { node, reading: await ports.probes.nodes.observe(node, execution) };
  return findLateSymptom(observed, await observeInKubernetes(observed, ports.probes, execution));
}
