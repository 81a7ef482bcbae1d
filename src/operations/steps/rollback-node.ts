/** Boots one node into its other boot entry. */

import type { Node } from "../../desired/cluster/cluster.ts";
import { pendingInstall, previousSystem, runsSystem } from "../../diff/install-record.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import {
  factsOf,
  type NodeContext,
  type NodeTask,
  type NodeView,
  rebootedSince,
  type WaitContext,
} from "../execution/node-task.ts";
import { apiSeconds, retry } from "../execution/poll.ts";
import { parseBootedSystem } from "../state/booted-system.ts";
import type { TaskStatus } from "../state/planned-task.ts";
import { readSameBoot, switchEntry } from "./boot-entries.ts";
import { afterFailure, disruptNode } from "./disrupt-node.ts";
import { gateRollback } from "./gate-rollback.ts";
import { waitUntilBack } from "./wait-for-node.ts";

/**
 * Plans the work that drains a node and boots its other boot entry.
 *
 * @param facts undefined if the node couldn't be read for the plan
 */
export function rollbackNode(node: Node, facts: NodeFacts | undefined): NodeTask {
  return {
    intent: { node, disrupts: true, drains: true, leavesEtcd: false },
    unchanged: false,
    summary: summarize(facts),
    status: async (view) => status(view),
    run: async (context) => {
      const before = factsOf(node, context.reading);
      if (status(context) === "started") throw await afterFailure(context, sameVersionError(node, before));
      await requireSafe(context, before);
      await rollBack(context, before);
    },
  };
}

function summarize(facts: NodeFacts | undefined): string {
  if (facts === undefined) return "reboots into its other boot entry";

  const pending = pendingInstall(facts);
  if (pending !== undefined) return `stays at ${facts.version}, reboots to discard the staged ${pending.version}`;

  const previous = previousSystem(facts);
  return previous ? `${facts.version} → ${previous.version}, reboots` : "reboots into its other boot entry";
}

function status(view: NodeView): TaskStatus {
  const { reading, entry } = view;
  if (reading.kind !== "read" || !rebootedSince(view)) return "pending";
  const systemBefore = parseBootedSystem(entry?.attempt?.start?.system);
  if (!runsSystem(reading.facts, systemBefore)) return "done";

  // Discarding a staged upgrade is meant to boot the same system again: the one from before the install.
  const { install } = reading.facts;
  if (install !== undefined && runsSystem(reading.facts, install.previous)) return "done";

  // The node came back with the same system. `started` makes `run` fail instead of repeating the rollback.
  return entry?.attempt?.disruption?.by === "rollback" ? "started" : "pending";
}

/** Throws unless the other boot entry is safe to start with the config on the node's disk. */
async function requireSafe(context: WaitContext, facts: NodeFacts): Promise<void> {
  const { node, ports, signal } = context;
  const readConfig = async () => {
    const reading = await ports.liveNodes.read(node, { signal });
    if (reading.kind === "read") return reading.live.persistentConfig ?? reading.live.config;
    throw new UserError(`Cannot roll back ${node.name}: ${reading.problem.message}`, { code: "unreachable" });
  };

  const [refusal] = await gateRollback(node, facts, await retry(readConfig, context, apiSeconds), context.before);
  if (refusal !== undefined) throw new UserError(refusal.message, { code: "gate_refused", hint: refusal.hint });
}

async function rollBack(context: NodeContext, before: NodeFacts): Promise<void> {
  const { node } = context;
  // Discarding a staged upgrade must boot the running system again. Any other rollback must boot a different one.
  const target = pendingInstall(before)?.previous;
  await disruptNode(context, {
    afterDrain: async () => {
      await readSameBoot(context, before);
    },
    act: (power) => switchEntry(context, power),
    wait: () =>
      context.step("wait", async (detail) => {
        const factsAfter = await waitUntilBack(context, {
          bootTimeBefore: before.bootTime,
          target: target ?? {},
          detail,
        });
        if (target === undefined && runsSystem(factsAfter, before)) throw sameVersionError(node, before);
        detail(factsAfter.version);
      }),
  });
}

function sameVersionError({ name }: Node, { version }: NodeFacts): UserError {
  return new UserError(`${name} came back with ${version} again: its other boot entry is gone, or does not boot`, {
    code: "rollback_failed",
    hint: `Run \`upgrade ${name} --version <version>\` with the version that you need.`,
  });
}
