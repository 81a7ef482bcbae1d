import { UserError } from "../../shared/errors.ts";
import type { StepContext } from "../execution/node-task.ts";
import { poll } from "../execution/poll.ts";
import { compareActive, configUnknown } from "./verify-config.ts";

/** How long to wait for an unreachable node. */
const reconnectSeconds = 120;

/**
 * Makes a config in try mode permanent. Call it inside a write.
 * @param revertsAt when Talos rolls the config back, in milliseconds by `clock.now()`
 */
export async function saveTriedConfig(context: StepContext, config: Uint8Array, revertsAt: number): Promise<void> {
  const { node, ports, clock, signal } = context;
  const seconds = Math.min(reconnectSeconds, (revertsAt - clock.now()) / 1000);
  const active = await poll(() => compareActive(context, config), context, seconds);
  // Confirming a config that the node has reverted would apply it again, permanently.
  if (clock.now() >= revertsAt || active === "different") throw tryExpiredError(node.name);
  if (active === undefined) throw configUnknown(context);

  await ports.nodeControl.apply(node, { config, mode: "no-reboot" }, { signal });
}

function tryExpiredError(name: string): UserError {
  return new UserError(
    `Try mode ended on ${name} before the new config was confirmed, so Talos restores the previous config`,
    {
      code: "node_failed",
      hint: "Check the node, then run `<command>`. If you have limited the time of try mode, allow more time.",
    },
  );
}
