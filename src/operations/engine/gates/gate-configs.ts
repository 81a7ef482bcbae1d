/** Refuses configs that a node would reject, before the first node changes. */

import { type DesiredNode, hasConfig } from "../../../desired/config/desired-node.ts";
import { compareConfigs } from "../../../diff/compare-configs.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import { warnOfBootDangers } from "../../../diff/dangers/find-dangers.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { desiredTarget } from "../../../health/intent.ts";
import { formatLocation, type Note } from "../../../shared/errors.ts";
import { minorsBetween } from "../../../talos/images/talos-version.ts";
import { replacedBy } from "../../../talos/validation/find-new-errors.ts";
import { validateConfig } from "../../../talos/validation/validate-config.ts";
import type { BoundPlan } from "../planning/bind-plan.ts";

/**
 * Turns the validation errors of the desired configs into findings.
 *
 * @param options.upgrades whether the nodes get the Talos version that the configs were validated for
 */
export async function gateConfigs(
  { diffs, configs }: BoundPlan,
  { upgrades }: { readonly upgrades: boolean },
): Promise<readonly GateFinding[]> {
  const findings: GateFinding[] = [];
  for (const { name, desired, live } of configs.values()) {
    if (desired === undefined || !hasConfig(desired) || live === undefined || diffs.get(name)?.kind === "unchanged")
      continue;

    const errors = desired.notes.filter(({ severity }) => severity === "error");
    if (!upgrades) errors.push(...(await errorsOnRunningVersion(desired, live)));
    for (const error of await withoutAccepted(errors, desired, live)) findings.push(toFinding(name, error));
  }
  return findings;
}

/** Reports the validation errors of a machine's first config, and what can break its boot. */
export function gateFirstConfig({ node, notes, config }: DesiredNode): readonly GateFinding[] {
  const errors = notes.filter(({ severity }) => severity === "error").map((error) => toFinding(node.name, error));
  const warnings = warnOfBootDangers({ node, config }).map((note): GateFinding => {
    return { ...toFinding(node.name, note), code: "dangerous_change", severity: "warning", message: note.message };
  });
  return [...errors, ...warnings];
}

/** Validates the config for the running Talos, if it was written for another minor version. */
async function errorsOnRunningVersion(desired: DesiredNode, { version }: LiveNode): Promise<readonly Note[]> {
  if (minorsBetween(version, desiredTarget(desired).version ?? "") === 0) return [];

  const hint = `The node runs Talos ${version}. If the config is for another version, run \`sync\`.`;
  const notes = await validateConfig(desired.config, { talosVersion: version, role: desired.node.role });
  return notes.filter(({ severity }) => severity === "error").map((error) => ({ ...error, hint }));
}

/**
 * Drops the validation errors that the same value also causes in the live config.
 * The node already accepts that value, and a mistake in our validation must not block a repair.
 */
async function withoutAccepted(errors: readonly Note[], { node, config }: DesiredNode, live: LiveNode) {
  if (errors.length === 0) return [];
  const running = parseLiveConfig(node, live).config;
  const ignores = replacedBy(compareConfigs(config, running));
  const notes = await validateConfig(running, { talosVersion: live.version, role: node.role, ignores });
  const accepted = notes.filter(({ severity }) => severity === "error");
  return errors.filter((error) => !accepted.some(({ message }) => message === error.message));
}

function toFinding(node: string, { message, location, hint = "Run `talos-chatops validate`." }: Note): GateFinding {
  const evidence = location === undefined ? [] : [formatLocation(location)];
  return { code: "config_invalid", severity: "error", message: `Invalid config: ${message}`, evidence, hint, node };
}
