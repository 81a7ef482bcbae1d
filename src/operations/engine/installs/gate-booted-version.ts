import type { DesiredNode } from "../../../desired/config/desired-node.ts";
import type { BareMachine } from "../../../health/bare-machine.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { desiredTarget } from "../../../health/intent.ts";
import { atLeast } from "../../../talos/images/talos-version.ts";
import { newestTalos } from "../../../talos/releases.ts";
import { findUnreadableParts } from "../../../talos/validation/find-new-errors.ts";

/**
 * The newest Talos that doesn't report its version in maintenance mode.
 * The resource was added in Talos v1.10.0, pkg/machinery/resources/runtime/version.go.
 */
const lastWithoutVersion = "v1.9";
const maxEvidence = 3;

/** Refuses a machine whose booted Talos would reject the config, before the operation removes anything. */
export async function gateBootedVersion(desired: DesiredNode, machine: BareMachine): Promise<readonly GateFinding[]> {
  const booted = machine.version ?? lastWithoutVersion;
  const writtenFor = desiredTarget(desired).version ?? newestTalos;
  if (atLeast(booted, writtenFor)) return [];

  const problems = await findUnreadableParts(desired.config, { on: booted, writtenFor });
  if (problems.length === 0) return [];

  const { name } = desired.node;
  const message = `${name} has booted Talos ${machine.version ?? `${booted} or older`}, which is too old for its config`;
  const evidence = problems.slice(0, maxEvidence).map((one) => one.message);
  const wipe = machine.systemDisk ? " Select the ISO's reset entry first, to wipe the installed Talos." : "";
  const hint = `Get the matching ISO with \`download-image ${name}\`, and boot the machine from it.${wipe}`;
  return [{ code: "machine_too_old", severity: "error", message, evidence, hint, node: name }];
}
