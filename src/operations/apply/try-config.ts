/**
 * Applies a config in try mode (a "try"). Talos activates the config without saving it, and rolls it back after a
 * timeout. Applying the config again in `no-reboot` mode confirms it, which saves it and cancels the timer.
 * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 *
 * A try has two deadlines. The node has to be healthy by `endsAt`, and Talos rolls the config back at `revertsAt`:
 *
 *     apply ── verify ── endsAt ── stabilization time ── gates, confirm ── revertsAt
 */

import { UserError } from "../../shared/errors.ts";
import { factsOf, type NodeContext, type NodeView, type StepContext } from "../execution/node-task.ts";
import { poll } from "../execution/poll.ts";
import { UnhealthyNodeError } from "../execution/unhealthy-node.ts";
import { limitOf } from "../rules/obstacles.ts";
import { confirmsFirst } from "../rules/revert-strategy.ts";
import { hasSentConfig } from "../state/node-attempt.ts";
import { openChangeOf } from "../state/operation-record.ts";
import { saveTriedConfig } from "../steps/save-tried-config.ts";
import { type ConfigChange, compareActive } from "../steps/verify-config.ts";
import { requireReachable } from "../steps/verify-effects.ts";
import { restartStages, watchSeconds } from "../steps/verify-node.ts";

/** The share of an explicit try timeout that verification may use. The rest is reserved for confirming. */
const shareToVerify = 0.7;
/** The time that is reserved for confirming the config at the end of a try. */
const confirmSeconds = 90;
/** Like `confirmSeconds`, but shorter, because a resumed try has little time left. */
const resumedConfirmSeconds = 15;
/** The gates get at least this long to pass, even if the try ends earlier. */
const minGateSeconds = 60;
const noDeadline = Number.POSITIVE_INFINITY;

/** Checks whether mode auto uses try mode for any change. Talos' rollback must not restore the config of another try. */
export function canTry(context: NodeContext): boolean {
  const { node, reading, limits } = context;
  return limits.autoRevert && isWorthRestoring(context) && !factsOf(node, reading).stagedConfig;
}

/** Checks that Talos' rollback would restore neither a failed change nor a Kubernetes API outage. */
function isWorthRestoring({ observation, before }: NodeContext): boolean {
  return before?.config !== undefined && observation.kubernetes.kind === "read";
}

/**
 * Tries a config, verifies the node, and confirms the config.
 * @param explicitSeconds how long the try lasts, apart from the stabilization time. Default: enough for all restarts.
 */
export async function tryConfig(context: NodeContext, change: ConfigChange, explicitSeconds?: number): Promise<void> {
  const { config } = change;
  const { node, reading, before, limits, clock, signal } = context;
  if (factsOf(node, reading).stagedConfig) throw alreadyStagedError(node.name);

  const { revertAfterSeconds, revertsAt, endsAt } = scheduleTry(context, change, explicitSeconds);
  await context.write({ step: "apply", config, revertsAt }, async (detail) => {
    const warnings = await sendTry(context, config, { revertAfterSeconds, endsAt });
    detail([`in try mode for up to ${revertAfterSeconds} seconds`, ...warnings].join("; "));
  });

  // A node that was already unhealthy may fail its verification, and would then lose a partial fix when the try ends.
  const hasOwnTime = explicitSeconds !== undefined;
  if (confirmsFirst(before, hasOwnTime) || (!hasOwnTime && !isWorthRestoring(context))) {
    await context.step("wait", () => clock.sleep(limits.stabilizationSeconds * 1000, signal));
    await requireReachable(context);
    await confirm(context, config, revertsAt);
    return context.verify({ config });
  }

  await context.verify({ config, endsAt });
  const spareSeconds = (revertsAt - clock.now()) / 1000 - confirmSeconds;
  await requireGates(context, Math.min(limitOf("broken_elsewhere", limits), spareSeconds));
  await confirm(context, config, revertsAt);
}

function scheduleTry(
  { node, limits, clock }: NodeContext,
  { restarts, restartsEtcd }: ConfigChange,
  explicitSeconds?: number,
) {
  // A try can't be extended, and a node that loses its network stays offline until the try ends. Therefore only changes
  // that restart components get a long timeout.
  const restartTimeouts = restarts.length > 0 || restartsEtcd ? restartStages : 1;
  const verifySeconds =
    explicitSeconds === undefined ? restartTimeouts * limits.restartSeconds : explicitSeconds * shareToVerify;
  const trySeconds = explicitSeconds ?? verifySeconds + confirmSeconds;
  const revertAfterSeconds = Math.ceil(trySeconds + watchSeconds(node, limits));
  // Our timer starts before the request is sent, so it never ends later than the node's timer.
  const revertsAt = clock.now() + revertAfterSeconds * 1000;
  const endsAt = clock.now() + verifySeconds * 1000;
  return { revertAfterSeconds, revertsAt, endsAt };
}

/**
 * Applies the config in try mode, and returns the node's warnings.
 *
 * A lost response is left to the verification, because the new config itself can drop the connection.
 * @throws UserError `unreachable` or `timeout` if the node is reachable before `endsAt`, but doesn't have the config
 */
async function sendTry(
  context: StepContext,
  config: Uint8Array,
  { revertAfterSeconds, endsAt }: { readonly revertAfterSeconds: number; readonly endsAt: number },
): Promise<readonly string[]> {
  const { node, ports, signal } = context;
  try {
    return (await ports.nodeControl.apply(node, { config, mode: "try", revertAfterSeconds }, { signal })).warnings;
  } catch (error) {
    const isResponseLost = error instanceof UserError && ["timeout", "unreachable"].includes(error.code);
    if (!isResponseLost) throw error;

    // Once the try has expired, the old config no longer proves that the request was lost.
    const seconds = (endsAt - context.clock.now()) / 1000;
    if ((await poll(() => compareActive(context, config), context, seconds)) === "different") throw error;
    return ["the node didn't respond"];
  }
}

/**
 * Checks whether the active config, which is the desired one, still has to be saved.
 *
 * After an interrupted try, the node has the desired config, but is going to revert it. `stagedConfig` shows this,
 * because it is set whenever the config on disk isn't the active one.
 */
export function isUnconfirmed({ reading, entry }: NodeView, { unsaved }: ConfigChange): boolean {
  const mayBeUnsaved = unsaved || hasSentConfig(entry);
  return mayBeUnsaved && reading.kind === "read" && reading.facts.stagedConfig;
}

/** Verifies and confirms a config that is active but not saved. There is a deadline only if the journal has a try. */
export async function resumeTry(context: NodeContext, config: Uint8Array): Promise<void> {
  // Verify before the try expires. Otherwise Talos' rollback would make a faulty config look healthy.
  const { revertsAt = noDeadline } = openChangeOf(context.entry) ?? {};
  const endsAt = revertsAt - (watchSeconds(context.node, context.limits) + resumedConfirmSeconds) * 1000;

  await context.verify({ config, endsAt });
  await requireGates(context);
  await confirm(context, config, revertsAt);
}

function confirm(context: StepContext, config: Uint8Array, revertsAt: number): Promise<void> {
  return context.write({ step: "confirm", config }, () => saveTriedConfig(context, config, revertsAt));
}

/** Requires the gates to pass before confirming. A config can break other nodes while this node stays healthy. */
async function requireGates({ node, gate }: NodeContext, waitSeconds = 0): Promise<void> {
  try {
    await gate(Math.max(waitSeconds, minGateSeconds));
  } catch (error) {
    if (!(error instanceof UserError)) throw error;

    const code = "gate_refused";
    const { hint } = error;
    const message = `Cannot confirm the config on ${node.name}. ${error.message}`;
    throw new UnhealthyNodeError(message, { code, hint, node, symptoms: [{ kind: "elsewhere", text: message }] });
  }
}

/** Creates the error for a node that can't enter try mode. See `gateTry` for the reason. */
function alreadyStagedError(name: string): UserError {
  return new UserError(`Cannot try a config on ${name}: it has a staged config, or a config in try mode`, {
    code: "operation_refused",
    hint: "Wait until try mode ends, or run `<command> without --mode try`.",
  });
}
