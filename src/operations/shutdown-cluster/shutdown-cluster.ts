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
/** How long to wait for a node that answered for the plan, but has gone silent since. */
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

  const states = new Map<Node, PowerState>();
  const follow = async (node: Node) => {
    let state: PowerState = { kind: "unreachable" };
    while (state.kind !== "off") {
      state = await advancePowerOff(node, state, ports, timing);
      if (states.get(node)?.kind !== state.kind) listener.onNode(node, state);
      states.set(node, state);
      await timing.clock.sleep(pauseMs, timing.signal);
    }
  };

  const awaited: (() => boolean)[] = [];
  const shutDownTogether = async (nodes: ShutdownPlan["nodes"], limitMs: number) => {
    const startedAt = timing.clock.now();
    for (const { node, isReachable } of nodes) {
      keepRunning(follow(node));
      const mayReturn = () => isReachable && timing.clock.now() < startedAt + returnMs;
      awaited.push(() => isSettled(states.get(node), mayReturn()));
    }
    const isDone = async () => awaited.every((isNodeDone) => isNodeDone()) || undefined;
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

    // Calls to a worker go through the control plane. A worker that is late or comes back is still followed afterward.
    const { worker: workers = [], controlplane: controlPlanes = [] } = Object.groupBy(
      plan.nodes,
      ({ node }) => node.role,
    );
    await shutDownTogether(workers, workersMs);
    await shutDownTogether(controlPlanes, controlPlaneMs);
    const nodes = plan.nodes.map(({ node }) => node);
    return { apps, nodes: new Map(nodes.map((node) => [node, states.get(node) ?? { kind: "unreachable" }])) };
  } finally {
    finished.abort();
    await Promise.all(background);
  }
}

/** Checks whether waiting for the node is pointless. */
function isSettled(state: PowerState | undefined, mayReturn: boolean): boolean {
  return state?.kind === "unreachable" ? !mayReturn : state?.kind === "off" || state?.kind === "maintenance";
}
