/** Upgrades one node to another Talos version or schematic. */
import type { Node, RebootMode } from "../cluster/cluster.ts";
import { atLeast } from "../config/images/talos-version.ts";
import type { NodeTarget } from "../health/intent.ts";
import { hasRebooted, runsTarget } from "../health/node-state.ts";
import type { NodeFacts } from "../health/observation.ts";
import { afterFailure, disruptNode, uncordon } from "./disrupt-node.ts";
import { factsOf, type NodeTurn, type NodeWork } from "./node-work.ts";
import { hasStarted, type NodeRecord } from "./operation-record.ts";
import { withTimeout } from "./poll.ts";
import { describeReboot } from "./reboot-or-shutdown.ts";
import { waitUntilBack } from "./wait-for-node.ts";

export interface UpgradeTarget extends NodeTarget {
  readonly version: string;
  readonly image: string;
}

export interface UpgradeOptions {
  /** Install now, boot into it at the next reboot. */
  readonly stage: boolean;
  readonly mode: RebootMode;
  /** Undefined if the node couldn't be read for the plan. */
  readonly facts: NodeFacts | undefined;
  /** Runs on the drained node. */
  readonly beforeReboot?: (turn: NodeTurn) => Promise<void>;
}

export function upgradeNode(node: Node, target: UpgradeTarget, options: UpgradeOptions): NodeWork {
  const { stage, mode, facts } = options;
  // Before Talos 1.13, even a staged upgrade reboots.
  const staysUp = stage && facts !== undefined && hasInstallApi(facts);
  const unchanged = facts !== undefined && runsTarget(facts, target);
  const disrupts = !staysUp && !unchanged;
  return {
    intent: { node, disrupts, drains: disrupts, leavesEtcd: false, target },
    unchanged,
    image: target.image,
    summary: summarize(facts, target, { unchanged, staysUp, mode }),
    status: async ({ reading, started }) => {
      if (reading.kind !== "read") return "pending";
      const isDone = runsTarget(reading.facts, target) || (staysUp && isInstalled(reading.facts, started, target));
      if (isDone) return "done";
      return wasRolledBack(reading.facts, started, target) ? "started" : "pending";
    },
    run: async (turn) => {
      const running = factsOf(node, turn.reading);
      if (wasRolledBack(running, turn.started, target)) return reportRollback(turn, target);
      if (!hasInstallApi(running)) return upgradeAtOnce(turn, running, target, options);
      return stage ? installOnly(turn, target) : installAndReboot(turn, running, target, options);
    },
  };
}

const hasInstallApi = ({ version }: NodeFacts): boolean => atLeast(version, "1.13");

function summarize(
  facts: NodeFacts | undefined,
  target: UpgradeTarget,
  { unchanged, staysUp, mode }: { readonly unchanged: boolean; readonly staysUp: boolean; readonly mode: RebootMode },
): string {
  const schematic = target.schematicId === undefined ? "" : ` with schematic ${target.schematicId.slice(0, 8)}`;
  if (unchanged) return `already runs ${target.version}`;
  const isSame = facts?.version === target.version;
  const change = isSame ? `${target.version}${schematic}` : `${facts?.version ?? "?"} → ${target.version}`;
  return staysUp ? `installs ${change}, boots into it at the next reboot` : `${change}, ${describeReboot(mode)}`;
}

/** The install finished if a later step started, the node hasn't rebooted, and a new boot entry is waiting. */
function isInstalled(facts: NodeFacts, started: NodeRecord | undefined, { image }: UpgradeTarget): boolean {
  if (started?.image !== image || started.bootTime === undefined || !facts.fallbackPending) return false;
  return hasStarted(started, "verify", "move-leader", "reboot") && !hasRebooted(started.bootTime, facts.bootTime);
}

/** The interrupted operation rebooted the node, and it came back with the old version. */
function wasRolledBack(running: NodeFacts, started: NodeRecord | undefined, { image }: UpgradeTarget): boolean {
  if (started?.image !== image || started.state === "failed" || started.bootTime === undefined) return false;
  return hasStarted(started, "reboot", "upgrade") && hasRebooted(started.bootTime, running.bootTime);
}

async function reportRollback(turn: NodeTurn, target: UpgradeTarget): Promise<void> {
  try {
    await turn.step("wait", (detail) => waitUntilBack(turn, { target, detail }));
    await uncordon(turn);
  } catch (error) {
    throw await afterFailure(turn, error);
  }
}

async function installAndReboot(
  turn: NodeTurn,
  running: NodeFacts,
  target: UpgradeTarget,
  { mode, beforeReboot }: UpgradeOptions,
) {
  const { node, ports, signal } = turn;
  const isReady = isInstalled(running, turn.started, target);
  if (isReady) turn.skip("install", `${target.version} is installed already`);
  const pinned = isReady ? undefined : await pull(turn, target.image);
  await disruptNode(turn, {
    prepare: async () => {
      if (pinned !== undefined) await install(turn, pinned);
      await beforeReboot?.(turn);
    },
    act: () => turn.write("reboot", () => ports.nodeControl.reboot(node, mode, { signal })),
    wait: () => wait(turn, running, target),
  });
}

async function installOnly(turn: NodeTurn, target: UpgradeTarget): Promise<void> {
  await install(turn, await pull(turn, target.image));
  await turn.write("verify", async (detail) => detail(`${target.version} starts at the next reboot`));
}

async function pull(turn: NodeTurn, image: string): Promise<string> {
  const { node, ports, limits } = turn;
  await turn.snapshot();
  return turn.write("pull", (detail) =>
    withTimeout(`Pulling the image on ${node.name}`, turn, limits.installSeconds, (signal) =>
      ports.nodeControl.pullImage(node, image, { signal, onProgress: (percent) => detail(`${Math.floor(percent)} %`) }),
    ),
  );
}

async function install(turn: NodeTurn, image: string): Promise<void> {
  const { node, ports, limits } = turn;
  await turn.write("install", () =>
    withTimeout(`Installing on ${node.name}`, turn, limits.installSeconds, (signal) =>
      ports.nodeControl.installImage(node, image, { signal }),
    ),
  );
}

async function upgradeAtOnce(
  turn: NodeTurn,
  running: NodeFacts,
  target: UpgradeTarget,
  { stage, mode, beforeReboot }: UpgradeOptions,
): Promise<void> {
  const { node, ports, limits, signal } = turn;
  await disruptNode(turn, {
    prepare: async () => beforeReboot?.(turn),
    act: () =>
      turn.write("upgrade", () => ports.nodeControl.upgradeAtOnce(node, target.image, { stage, mode, signal })),
    wait: () => wait(turn, running, target, limits.installSeconds + limits.rebootSeconds),
  });
}

async function wait(turn: NodeTurn, before: NodeFacts, target: UpgradeTarget, seconds?: number): Promise<void> {
  await turn.step("wait", async (detail) => {
    const back = await waitUntilBack(turn, { bootTimeBefore: before.bootTime, target, detail, seconds });
    detail(back.version);
  });
}
