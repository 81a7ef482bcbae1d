/**
 * Stops the apps, then the workers, then the control plane. No failure stops it, and it leaves nothing to undo.
 *
 * It doesn't ask the storage, because all copies stop together.
 */

import type { Node } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import { poll } from "../execution/poll.ts";
import type { ShutdownPlan } from "./plan-shutdown.ts";
import { advancePowerOff, type PowerState } from "./power-off.ts";
import type { ShutdownPorts } from "./shutdown-ports.ts";
import { type AppsOutcome, pauseScheduler, stopApps } from "./stop-apps.ts";

export interface ShutdownListener {
  onApps(state: AppsOutcome | "stopping"): void;
  /** Receives each change of a node's `kind`. */
  onNode(node: Node, state: PowerState): void;
}

export interface ShutdownResult {
  readonly apps: AppsOutcome;
  readonly nodes: ReadonlyMap<Node, PowerState>;
}

/** How long the control plane waits for the workers. A kubelet needs up to 30 seconds for its pods. */
const workersMs = 60_000;
/** How long to follow the control plane. Talos gives pods that don't stop several minutes before it kills them. */
const controlPlaneMs = 300_000;
/** How long to wait for a node that has answered, but went silent without a shutdown, as in a reboot. */
const returnMs = 60_000;
const pauseMs = 1_000;

/** Executes the plan, and returns each node's last state. */
export async function shutdownCluster(
  plan: ShutdownPlan,
  ports: ShutdownPorts,
  listener: ShutdownListener,
  abortable: Abortable,
): Promise<ShutdownResult> {
  const finished = new AbortController();
  const timing = { clock: ports.clock, signal: AbortSignal.any([abortable.signal, finished.signal]) };
  const background: Promise<void>[] = [];
  const keepRunning = (work: Promise<void>) => {
    background.push(work.catch((error: unknown) => finished.abort(error)));
  };

  const { worker: workers = [], controlplane: controlPlanes = [] } = Object.groupBy(
    plan.nodes,
    ({ node }) => node.role,
  );
  const states = new Map<Node, PowerState>();
  const followed = new Set<Node>();
  const answeredAt = new Map<Node, number>();

  const follow = async (node: Node) => {
    const isSeenByEndpoints = () =>
      node.role === "worker" ? !controlPlanes.some((other) => followed.has(other.node)) : controlPlanes.length === 1;

    let state: PowerState = { kind: "unreachable" };
    while (!isFinal(state)) {
      state = await advancePowerOff(node, state, ports, { ...timing, isSeenByEndpoints });
      if (state.kind !== "unreachable") answeredAt.set(node, timing.clock.now());
      if (states.get(node)?.kind !== state.kind) listener.onNode(node, state);
      states.set(node, state);
      await timing.clock.sleep(pauseMs, timing.signal);
    }
  };

  const isSettled = (node: Node) => {
    const state = states.get(node);
    const mayReturn = timing.clock.now() < (answeredAt.get(node) ?? Number.NEGATIVE_INFINITY) + returnMs;
    return state !== undefined && (state.kind === "unreachable" ? !mayReturn : isFinal(state));
  };

  const shutDownTogether = async (nodes: ShutdownPlan["nodes"], limitMs: number) => {
    for (const { node, problem } of nodes) {
      if (problem === undefined) answeredAt.set(node, timing.clock.now());
      followed.add(node);
      keepRunning(follow(node));
    }
    const isDone = async () => [...followed].every(isSettled) || undefined;
    await poll(isDone, { ...timing, intervalMs: pauseMs / 4 }, limitMs / 1000);
  };

  try {
    let apps: AppsOutcome = plan.appCount === undefined ? "unknown" : "stopped";
    if (plan.appCount) {
      listener.onApps("stopping");
      keepRunning(pauseScheduler(ports, timing));
      apps = await stopApps(ports, timing);
      listener.onApps(apps);
    }

    // A worker that is late or comes back is still followed while the control plane shuts down.
    await shutDownTogether(workers, workersMs);
    await shutDownTogether(controlPlanes, controlPlaneMs);
    const nodes = plan.nodes.map(({ node }) => node);
    return { apps, nodes: new Map(nodes.map((node) => [node, states.get(node) ?? { kind: "unreachable" }])) };
  } finally {
    finished.abort();
    await Promise.all(background);
  }
}

const isFinal = ({ kind }: PowerState): boolean => kind === "off" || kind === "unconfirmed";
