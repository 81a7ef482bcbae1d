/** Mode try: the config is active immediately, and the node reverts it unless it is confirmed in time. */
import { UserError } from "../errors.ts";
import { factsOf, type NodeTurn, type NodeView } from "./node-work.ts";
import { hasStarted } from "./operation-record.ts";
import { poll } from "./poll.ts";
import { UnhealthyNodeError } from "./unhealthy-node.ts";
import { type ConfigChange, compareActive, configUnknown } from "./verify-config.ts";
import { restartSeconds, watchSeconds } from "./verify-node.ts";

/** Confirming has to reach the node before its timer ends. */
const shareToVerify = 0.7;
const confirmSeconds = 90;
/** How long to wait for an answer before confirming. */
const answerSeconds = 120;

/** Checks whether a try protects this change. It would also undo the partial repair of an unhealthy node. */
export function canTry({ node, reading, before, limits }: NodeTurn): boolean {
  const wasHealthy = before?.config !== undefined && before.symptoms.length === 0;
  return limits.autoRevert && wasHealthy && !factsOf(node, reading).stagedConfig;
}

/**
 * Tries a config, verifies the node, and confirms the config.
 * @param seconds how long the try lasts, apart from the stabilization time. Default: long enough for all restarts.
 */
export async function tryConfig(turn: NodeTurn, { config }: ConfigChange, seconds?: number): Promise<void> {
  const { node, ports, reading, limits, pace, signal } = turn;
  if (factsOf(node, reading).stagedConfig) throw stagedAlready(node.name);

  const verifySeconds = seconds === undefined ? restartSeconds(limits) : seconds * shareToVerify;
  const revertAfterSeconds = Math.ceil((seconds ?? verifySeconds + confirmSeconds) + watchSeconds(node, limits));
  const revertsAt = pace.now() + revertAfterSeconds * 1000;
  turn.note({ revertsAt });
  await turn.write("apply", async (detail) => {
    const { warnings } = await ports.nodeControl.apply(node, { config, mode: "try", revertAfterSeconds }, { signal });
    detail([`reverts after ${revertAfterSeconds} seconds unless confirmed`, ...warnings].join("; "));
  });

  await turn.verify({ config, seconds: verifySeconds });
  await confirm(turn, config, revertsAt);
}

/** After an interrupted try, the node has the desired config, but is going to revert it. */
export function isUnconfirmed({ reading, started }: NodeView, { unchanged, unsaved }: ConfigChange): boolean {
  return (
    unchanged &&
    (unsaved || hasStarted(started, "apply", "confirm")) &&
    reading.kind === "read" &&
    reading.facts.stagedConfig
  );
}

export async function resumeTry(turn: NodeTurn, { live }: ConfigChange): Promise<void> {
  await turn.verify({ config: live });
  await confirm(turn, live);
}

async function confirm(turn: NodeTurn, config: Uint8Array, endsAt = Number.POSITIVE_INFINITY): Promise<void> {
  const { node, ports, signal } = turn;
  await requireGates(turn);
  await turn.write("confirm", async () => {
    const seconds = Math.min(answerSeconds, (endsAt - turn.pace.now()) / 1000);
    const active = await poll(() => compareActive(turn, config), turn, seconds);
    // Confirming a config that the node has reverted would apply it again, permanently.
    if (turn.pace.now() >= endsAt || active === "different") throw endedEarly(node.name);
    if (active === undefined) throw configUnknown(turn);
    await ports.nodeControl.apply(node, { config, mode: "no-reboot" }, { signal });
  });
  turn.note({ revertsAt: undefined });
}

/** A config can harm other nodes while its own stays healthy. */
async function requireGates({ node, gate }: NodeTurn): Promise<void> {
  try {
    await gate();
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const { message, code, hint } = error;
    throw new UnhealthyNodeError(message, { code, hint, node, symptoms: [{ kind: "check", text: message }] });
  }
}

function endedEarly(name: string): UserError {
  return new UserError(`The try on ${name} ended before it could be confirmed: the node reverts by itself`, {
    code: "node_failed",
    hint: "Check the node, then run the command again. With `--mode try`, raise `--for`.",
  });
}

/** A second try would revert to the first try's config, not to the one on disk. */
function stagedAlready(name: string): UserError {
  return new UserError(`Cannot try a config on ${name}: it has a staged config or a running try`, {
    code: "operation_refused",
    hint: "Wait for the try to end, or apply without `--mode try`.",
  });
}
