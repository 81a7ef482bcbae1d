/** The gates that only `apply` has. */

import { describeInactive, joinInactive } from "../../diff/describe-inactive.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { NodeIntent } from "../../health/intent.ts";
import type { NodeFacts } from "../../health/observation.ts";
import type { BoundPlan } from "../engine/planning/bind-plan.ts";

/**
 * Reports changes that need a reboot in the modes `no-reboot` and `try`.
 *
 * Up to Talos 1.13 a node refuses a change that needs a reboot. Later versions accept it and delay part of it.
 */
export function gateApplyMode(mode: string, diffs: BoundPlan["diffs"]): readonly GateFinding[] {
  if (mode !== "no-reboot" && mode !== "try") return [];

  return [...diffs.values()].flatMap((diff): readonly GateFinding[] => {
    if (diff.kind !== "changed" || diff.reboot.kind === "none") return [];

    const { name } = diff.node;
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
 * Refuses a try on a node with a staged config or a running try.
 *
 * A second try would revert to the first try's config, not to the one on disk.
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
