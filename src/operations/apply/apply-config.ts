/** Applies the desired config to one node. */
import type { Node, RebootMode } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import { hasFeature } from "../../talos/releases.ts";
import {
  type ExecutionPorts,
  factsOf,
  type NodeContext,
  type NodeTask,
  type NodeView,
} from "../execution/node-task.ts";
import { retryNode } from "../execution/poll.ts";
import { hasStarted } from "../state/operation-record.ts";
import { describeReboot, drainAndReboot } from "../steps/reboot-node.ts";
import type { ConfigChange } from "../steps/verify-config.ts";
import { canTry, isUnconfirmed, resumeTry, tryConfig } from "./try-config.ts";

export interface ApplyOptions {
  readonly mode: "auto" | "no-reboot" | "staged" | "try";
  readonly rebootMode: RebootMode;
  readonly skipsDrain?: boolean;
  /** For mode try. */
  readonly revertAfterSeconds: number;
}

/**
 * Plans the work that applies a config to one node.
 *
 * In mode auto, a change that needs a reboot is staged. Then the node is drained and rebooted.
 */
export function applyConfig(node: Node, change: ConfigChange, options: ApplyOptions): NodeTask {
  const reboots = options.mode === "auto" && !change.unchanged && change.reboot.kind !== "none";
  const restartsApiServer = !reboots && options.mode !== "staged" && change.restarts.includes("kube-apiserver");
  const isActivated = !change.unchanged && options.mode !== "staged";
  /** What is left of the change, as `status` has last seen it. */
  let rest = change;
  return {
    intent: { node, disrupts: reboots, drains: reboots, leavesEtcd: false, restartsApiServer },
    unchanged: change.unchanged && !change.unsaved,
    summary: summarize(change, options, reboots),
    changes: change.changes,
    effects: isActivated ? change.effects : undefined,
    restarts: isActivated ? change.restarts : undefined,
    config: isActivated && !reboots ? change.config : undefined,
    isInert: change.isInert && !reboots,
    revertible: options.mode !== "staged",
    rebootMode: options.rebootMode,
    status: async (view, ports, abortable) => {
      rest = await readRest(view, change, ports, abortable);
      if (isUnconfirmed(view, rest)) return "started";
      return rest.unchanged ? "done" : "pending";
    },
    run: async (context) => {
      if (isUnconfirmed(context, rest)) return resumeTry(context, rest);
      if (options.mode === "try") return tryConfig(context, change, options.revertAfterSeconds);
      if (options.mode === "staged") return applyWith(context, change, "staged");

      if (reboots && (await needsReboot(context, change))) {
        await drainAndReboot(context, options.rebootMode, () => applyWith(context, change, "staged"));
        return context.verify({ config: change.config });
      }

      if (!reboots && options.mode === "auto") await refuseReboot(context, change);
      if (options.mode === "auto" && canTry(context)) return tryConfig(context, change);
      await applyWith(context, change, "no-reboot");
      await context.verify({ config: change.config });
    },
  };
}

/**
 * Reads what is left of the change. The node may have got the config before the connection was lost.
 * @throws as `checkLive`
 */
async function readRest(
  { node, started }: NodeView,
  change: ConfigChange,
  ports: ExecutionPorts,
  abortable: Abortable,
) {
  const active = await readActive(node, ports, abortable);
  if (Buffer.compare(active, change.live) === 0) return change;

  const isOwnWrite = hasStarted(started, "apply") && Buffer.compare(active, change.config) === 0;
  if (!isOwnWrite) throw changedSincePlan(node);
  return { ...change, live: active, unchanged: true };
}

/** Checks whether the planned reboot is needed. The forecast stands if the node can't be asked. */
async function needsReboot(context: NodeContext, change: ConfigChange): Promise<boolean> {
  const resolved = (await dryRun(context, change)) ?? "reboot";
  return resolved === "reboot" || change.reboot.kind === "manual";
}

function summarize(
  { unchanged, unsaved, changes, reboot }: ConfigChange,
  { mode, rebootMode, skipsDrain, revertAfterSeconds }: ApplyOptions,
  reboots: boolean,
): string {
  if (unsaved) return "saves the active config, replacing a different one on disk";
  if (unchanged) return "already has the desired config";

  const what = changes.length === 1 ? "1 change" : `${changes.length} changes`;
  if (reboots) return `${what}, ${skipsDrain ? "no drain" : "drains"}, ${describeReboot(rebootMode)}`;
  if (mode === "staged") return `${what}, active after the next reboot`;
  if (mode === "try")
    return `${what}, in try mode: kept if the node stays healthy, else reverted after ${revertAfterSeconds} seconds plus the stabilization time`;
  return reboot.kind === "manual" ? `${what}, partly active only after a reboot` : `${what}, without a reboot`;
}

/**
 * Reads the node's config, and requires it to be the one that the change was planned against.
 * @throws UserError `unreachable`, `plan_changed`
 */
export async function checkLive(
  node: Node,
  { live }: ConfigChange,
  ports: ExecutionPorts,
  abortable: Abortable,
): Promise<void> {
  if (Buffer.compare(await readActive(node, ports, abortable), live) !== 0) throw changedSincePlan(node);
}

async function readActive(node: Node, ports: ExecutionPorts, { signal }: Abortable): Promise<Uint8Array> {
  const reading = await ports.liveNodes.read(node, { signal });
  if (reading.kind === "problem") {
    const { message, hint } = reading.problem;
    throw new UserError(`Cannot apply to ${node.name}: ${message}`, { code: "unreachable", hint });
  }
  return reading.live.config;
}

function changedSincePlan(node: Node): UserError {
  return new UserError(`Cannot apply to ${node.name}: its config has changed since the plan`, {
    code: "plan_changed",
    hint: "Run `<command>` and approve the new plan.",
  });
}

async function refuseReboot(context: NodeContext, change: ConfigChange): Promise<void> {
  if ((await dryRun(context, change)) !== "reboot") return;
  throw new UserError(`Cannot apply to ${context.node.name}: the node needs a reboot that isn't in the approved plan`, {
    code: "plan_changed",
    hint: `Run \`apply ${context.node.name} --mode staged\`, then \`reboot ${context.node.name}\`.`,
  });
}

/**
 * Asks the node whether the config needs a reboot.
 * @returns undefined from Talos 1.14 on, which doesn't report it. Also with another config on disk, because a dry run
 * would cancel the revert of a running try.
 */
async function dryRun(context: NodeContext, { config }: ConfigChange) {
  const { ports, reading, signal, node } = context;
  const facts = factsOf(node, reading);
  if (hasFeature(facts.version, "applies-without-reboot") || facts.stagedConfig) return undefined;

  await context.holdLock();
  return context.step("check", async (detail) => {
    const ask = () => ports.nodeControl.apply(node, { config, mode: "auto", dryRun: true }, { signal });
    const { resolved } = await retryNode(ask, context);
    detail(resolved === "reboot" ? "the node says that it needs a reboot" : "the node says that no reboot is needed");
    return resolved;
  });
}

/**
 * Sends the config to the node, unless its live config has changed since the plan.
 * @throws as `checkLive`
 */
export async function applyWith(
  context: NodeContext,
  change: ConfigChange,
  mode: "no-reboot" | "staged",
): Promise<void> {
  const { ports, signal, node } = context;
  await retryNode(() => checkLive(node, change, ports, { signal }), context);
  await context.write("apply", async (detail) => {
    const { warnings } = await ports.nodeControl.apply(node, { config: change.config, mode }, { signal });
    if (warnings.length > 0) detail(warnings.join("; "));
  });
}
