/** The gates that only `apply` has. */

import { describeInactive, joinInactive } from "../../diff/describe-inactive.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { NodeIntent } from "../../health/intent.ts";
import type { NodeFacts } from "../../health/observation.ts";
import type { BoundPlan } from "../engine/planning/bind-plan.ts";

/**
 * Reports changes that need a reboot in the modes `no-reboot` and `try`.
 *
 * Talos 1.13 and earlier reject such a change. Later versions accept it, but part of it waits for the next reboot.
 * See Talos v1.13.9 and v1.14.0-rc.1, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */
export function gateApplyMode(mode: string, diffs: BoundPlan["diffs"]): readonly GateFinding[] {
  if (mode !== "no-reboot" && mode !== "try") return [];

  return [...diffs.values()].flatMap((diff): readonly GateFinding[] => {
    if (diff.kind !== "changed" || diff.reboot.kind === "none") return [];

    const { name } = diff.node;
    // `automatic` means that Talos would reboot the node in mode auto, as it does up to 1.13.
    const isRefused = diff.reboot.kind === "automatic";
    const message = isRefused
      ? `${name} needs a reboot for this config`
      : `Part of this config takes effect on ${name} only after a reboot`;
    const hint = "Run `<command> --mode auto`. It drains and reboots the node.";
    const severity = isRefused ? "error" : "warning";
    return [{ code: "reboot_needed", severity, message, evidence: diff.reboot.paths, hint, node: name }];
  });
}

/**
 * Refuses try mode on a node that has a staged config or is already in try mode.
 *
 * A second try would roll back to the first try's config instead of the config on disk.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_runtime.go.
 */
export function gateTry({ node }: NodeIntent, { stagedConfig }: NodeFacts): readonly GateFinding[] {
  if (!stagedConfig) return [];

  const message = `Cannot try a config on ${node.name}: it has a staged config, or a config in try mode`;
  const hint = "Wait until try mode ends, or run `<command> without --mode try`.";
  return [{ code: "staged_config", severity: "error", message, evidence: [], hint, node: node.name }];
}

/** Reports the config changes that `apply` sends, but doesn't activate. */
export function gateInactiveApply(diffs: BoundPlan["diffs"]): readonly GateFinding[] {
  const changed = [...diffs.values()].filter((diff) => diff.kind === "changed");
  const notes = changed.map(({ node: { name, role }, documents, image }) => {
    return [name, describeInactive(documents, { role, version: image?.liveVersion ?? "" })] as const;
  });
  return joinInactive(notes).map((note) => ({ ...note, evidence: [] }));
}
