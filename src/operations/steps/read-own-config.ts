import type { Node } from "../../desired/cluster/cluster.ts";
import type { LiveNode } from "../../diff/live-nodes.ts";
import { UserError } from "../../shared/errors.ts";
import type { NodeContext } from "../execution/node-task.ts";
import { isOwnConfig } from "../rules/own-config.ts";

type ConfigSource = Pick<NodeContext, "node" | "entry" | "ports" | "signal">;

/**
 * Reads a node's configs, and verifies that nothing but this operation has changed the active config.
 *
 * @param planned the SHA-256 of the config that the work was planned against
 * @throws UserError `unreachable`, `plan_changed`
 */
export async function readOwnConfig(
  { node, entry, ports, signal }: ConfigSource,
  planned: string | undefined,
): Promise<LiveNode> {
  const reading = await ports.liveNodes.read(node, { signal });
  if (reading.kind === "problem") {
    const { message, hint } = reading.problem;
    throw new UserError(`Cannot change ${node.name}: ${message}`, { code: "unreachable", hint });
  }

  if (!isOwnConfig(reading.live.config, entry?.sentConfigs, planned)) throw changedSincePlan(node);
  return reading.live;
}

/** Creates the error for a node whose config someone else has changed. */
export function changedSincePlan({ name }: Node): UserError {
  return new UserError(`Cannot change ${name}: its config has changed since the plan`, {
    code: "plan_changed",
    hint: "Run `<command>` and approve the new plan.",
  });
}
