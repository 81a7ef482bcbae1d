/** Warns of the changes that an operation applies, but doesn't activate. */
import { describeInactive, type InactiveNote, joinInactive } from "../../diff/describe-inactive.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { Trigger } from "../../talos/changes/delay-rules.ts";
import { haveOtherKernelArguments } from "../../talos/schematic/compare-schematics.ts";
import type { Forecast } from "./forecast-tasks.ts";

/**
 * Reports the config changes that still aren't active after a node's last round.
 * @param nodes each node's name, with its rounds
 */
export function gateInactiveSync(nodes: readonly (readonly [string, readonly Forecast[]])[]): readonly GateFinding[] {
  const notes = joinInactive(nodes.map(([name, forecasts]) => [name, findInactive(forecasts)]));
  return notes.map((note) => ({ ...note, evidence: [] }));
}

function findInactive(forecasts: readonly Forecast[]): readonly InactiveNote[] {
  const hasChanges = (forecast: Forecast | undefined) => forecast !== undefined && forecast.drift.documents.length > 0;
  return forecasts.flatMap((forecast, index) => {
    const later = forecasts.slice(index + 1);
    // A forecast has the drift from before its round, so the config is applied where the drift disappears.
    const appliesChanges = hasChanges(forecast) && !hasChanges(later[0]);
    return appliesChanges ? inactiveAfter(forecast, later) : [];
  });
}

function inactiveAfter(apply: Forecast, later: readonly Forecast[]): readonly InactiveNote[] {
  const planned: Trigger[] = [];
  if ([apply, ...later].some(({ task }) => task?.intent.disrupts)) planned.push("restart", "dns-restart");
  if (later.some(({ task }) => task?.intent.target !== undefined)) planned.push("upgrade");
  if ([apply, ...later].some(installsOtherArguments)) planned.push("schematic");
  if (later.some(({ round }) => round.kind === "kubernetes")) planned.push("manifests");

  const { documents, desired, facts } = apply.drift;
  return describeInactive(documents, { role: desired.node.role, version: facts.version, planned });
}

/** Checks whether a round installs a schematic with other kernel arguments, as when they have moved there. */
function installsOtherArguments({ drift: { facts }, task }: Forecast): boolean {
  const desired = task?.intent.target?.schematic;
  return facts.schematic !== undefined && desired !== undefined && haveOtherKernelArguments(facts.schematic, desired);
}
