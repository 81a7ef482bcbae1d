/** One node changes first. If it or the checks fail afterwards, it goes back and the sync ends. */
import { parseLiveConfig } from "../../diff/compare-node.ts";
import type { LiveNode } from "../../diff/live-nodes.ts";
import { UserError } from "../../errors.ts";
import { runChecks, timeoutSeconds } from "../../health/gates/run-checks.ts";
import { applyConfig, applyWith } from "../apply-config.ts";
import type { Execution, ExecutionResult } from "../execution.ts";
import { bootedSystem, type NodeTurn, type NodeWork } from "../node-work.ts";
import type { Reason } from "../operation.ts";
import { hasStarted, type NodeRecord, type Round } from "../operation-record.ts";
import { rebootNode } from "../reboot-or-shutdown.ts";
import { rollbackNode } from "../rollback-node.ts";
import { verifyConfig } from "../verify-config.ts";
import { waitUntilBack } from "../wait-for-node.ts";
import { configChangeOf, isAlsoValid, type NodeGap } from "./node-goal.ts";
import { isOriginalConfig } from "./read-gaps.ts";

type RevertRound = Extract<Round, { readonly kind: "revert" }>;

/** Right after a change, the checks still see the state from before it. */
const settleSeconds = 60;
const healthySeconds = 120;

/** Moves the canary's work to the front. Without a reboot, it is a try: Talos undoes that even if the node is cut off. */
export function withCanary(rounds: readonly Round[], { desired, facts }: NodeGap, reboots: boolean): readonly Round[] {
  const { name } = desired.node;
  const nodes = [name];
  const isOwn = (round: Round) => round.kind !== "kubernetes" && round.nodes.includes(name);
  const own = rounds.filter(isOwn).map((round) => ({ ...round, nodes }));
  const rest = rounds.map((one) => (isOwn(one) ? { ...one, nodes: one.nodes.filter((node) => node !== name) } : one));
  return reboots
    ? [...own, { kind: "watch", nodes, ran: bootedSystem(facts) }, ...rest]
    : [{ kind: "try", nodes }, ...rest];
}

export function tryOnCanary(gap: NodeGap, execution: Execution): NodeWork {
  const checkSeconds = Math.max(0, ...execution.cluster.checks.map(timeoutSeconds));
  const revertAfterSeconds = Math.ceil(settleSeconds + checkSeconds + 2 * healthySeconds);
  const options = { mode: "try", rebootMode: gap.rebootMode, revertAfterSeconds } as const;
  const work = applyConfig(gap.desired.node, configChangeOf(gap), options);
  return { ...work, run: (turn) => work.run({ ...turn, gate: () => awaitHealth(turn, execution).then(turn.gate) }) };
}

export function watchCanary({ desired: { node } }: NodeGap, execution: Execution): NodeWork {
  return {
    intent: { node, disrupts: false, drains: false, leavesEtcd: false },
    unchanged: false,
    summary: "waits for the checks",
    status: async () => "started",
    run: (turn) => awaitHealth(turn, execution),
  };
}

async function awaitHealth(turn: NodeTurn, { cluster }: Execution): Promise<void> {
  const { pace, ports, signal } = turn;
  await turn.step("canary", async (detail) => {
    detail("waiting for the health checks");
    await pace.sleep(settleSeconds * 1000, signal);
    const [failed] = await runChecks(cluster.checks, ports.probes.kubernetes, { pace, signal });
    if (failed !== undefined) throw new UserError(failed.message, { code: "node_failed" });
    await waitUntilBack(turn, { seconds: healthySeconds, detail });
    detail("healthy");
  });
}

/** The round that undoes the canary, if its change made it fail. A failed drain or a lost lock says nothing about that. */
export function revertRoundAfter({ state, reason }: ExecutionResult, rounds: readonly Round[], { journal }: Execution) {
  const watch = rounds.find((round) => round.kind === "watch");
  if (watch === undefined || state !== "failed" || reason === undefined) return undefined;
  const record = journal.nodes().find(({ name }) => watch.nodes.includes(name));
  if (!isCausedByChange(reason, record)) return undefined;
  // Later sentences describe a state that is about to change.
  return { ...watch, kind: "revert", cause: reason.message.split(". ")[0] ?? "" } as const satisfies Round;
}

function isCausedByChange({ code }: Reason, record: NodeRecord | undefined): boolean {
  const isActive = hasStarted(record, "cordon")
    ? hasStarted(record, "reboot", "upgrade")
    : record?.changedEarlier === true || hasStarted(record, "apply");
  const isRefusal = code === "config_rejected" || code === "gate_refused";
  const isUnhealthy = code === "node_failed" || code === "node_timeout" || code === "node_rolled_back";
  return isActive && (isUnhealthy || (isRefusal && record?.changedEarlier === true));
}

/** Configs hold secrets, so the journal has none. After an interruption, the previous one may be lost. */
export async function revertCanary(
  { ran }: RevertRound,
  gap: NodeGap,
  first: LiveNode | undefined,
  execution: Execution,
): Promise<NodeWork> {
  const { facts, live, desired } = gap;
  const { node } = desired;
  // Until it has rebooted, the node looks as if it were back already.
  if (["rebooting", "upgrading"].includes(facts.stage) || (facts.fallbackPending && bootedSystem(facts) === ran)) {
    throw new UserError("It hasn't finished its reboot", { code: "node_busy" });
  }
  const isOriginal = (config?: Uint8Array) => config !== undefined && isOriginalConfig(node.name, config, execution);
  const previous = [live.config, live.persistentConfig, first?.config].find(isOriginal);
  const versions = { on: ran.split(" ")[0] ?? "", writtenFor: facts.version };
  const canBoot = previous !== undefined || (await isAlsoValid(parseLiveConfig(node, live).config, versions));
  const rollsBack = canBoot && bootedSystem(facts) !== ran;
  const change = { ...configChangeOf(gap), config: previous ?? live.config };
  const reboot = rollsBack ? rollbackNode(node, facts) : rebootNode(node, gap.rebootMode);
  if (!rollsBack && change.config === live.config) {
    const options = { mode: "no-reboot", rebootMode: gap.rebootMode, revertAfterSeconds: 0 } as const;
    return applyConfig(node, { ...change, unchanged: true, unsaved: facts.stagedConfig }, options);
  }
  return {
    ...reboot,
    run: async (turn) => {
      // Staged before the drain: from here on, an interruption can't lose it.
      await applyWith(turn, change, "staged");
      await reboot.run(turn);
      await verifyConfig(turn, change.config);
    },
  };
}

/** The outcome of the sync after its revert round. */
export async function afterRevert(
  { nodes: [name = ""], cause }: RevertRound,
  result: ExecutionResult,
  execution: Execution,
) {
  execution.progress.node(name, "failed");
  if (result.state === "succeeded") return canaryFailed(`${cause}. ${await describeCanary(name, execution)}`);
  const why = result.reason?.message ?? "The runner is on it";
  const message = `${headline}. ${cause}. ${name} hasn't gone back yet. ${why}`;
  return { ...result, reason: { code: "canary_not_reverted", message, hint: "Fix that, then run `continue`." } };
}

const headline = "The canary failed, so no other node was changed";

export function canaryFailed(details: string): ExecutionResult {
  const hint = "Fix or revert the commit, then run `sync` again.";
  return { state: "failed", reason: { code: "canary_failed", message: `${headline}. ${details}`, hint } };
}

async function describeCanary(name: string, execution: Execution): Promise<string> {
  const node = execution.nodes.find((one) => one.name === name);
  const reading = node && (await execution.ports.liveNodes.read(node, { signal: execution.signal }));
  if (reading?.kind !== "read") return `${name} doesn't answer`;
  const { version, config } = reading.live;
  return isOriginalConfig(name, config, execution)
    ? `${name} went back to ${version} and its previous config`
    : `${name} runs ${version}, but still has the new config: the previous one was lost in the interruption`;
}
