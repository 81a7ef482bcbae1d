/** Warns of the changes that are applied, but that a sync doesn't activate. */
import { findDelays } from "../../diff/delayed-changes.ts";
import { describeInactive, type InactiveNote, joinInactive } from "../../diff/describe-inactive.ts";
import type { InactiveChange } from "../../diff/inactive-schema.ts";
import { findStillInactive, gateStillInactive } from "../../health/effects/inactive-changes.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { Abortable } from "../../health/probes.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { Trigger } from "../../talos/changes/delay-rules.ts";
import { haveOtherKernelArguments } from "../../talos/schematic/compare-schematics.ts";
import type { PlanInputs } from "../engine/planning/executable-plan.ts";
import type { ReadAccess } from "../engine/planning/operation-spec.ts";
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
  const planned = [...listEvents(later), ...(apply.task?.intent.disrupts ? restarts : [])];
  if (installsOtherArguments(apply)) planned.push("schematic");

  const { documents, desired, facts } = apply.drift;
  return describeInactive(documents, { role: desired.node.role, version: facts.version, planned });
}

/** Checks whether a round installs a schematic with other kernel arguments, as when they have moved there. */
function installsOtherArguments({ drift: { facts }, task }: Forecast): boolean {
  const desired = task?.intent.target?.schematic;
  return facts.schematic !== undefined && desired !== undefined && haveOtherKernelArguments(facts.schematic, desired);
}

const restarts: readonly Trigger[] = ["restart", "dns-restart"];

function listEvents(forecasts: readonly Forecast[]): readonly Trigger[] {
  const events: Trigger[] = [];
  if (forecasts.some(({ task }) => task?.intent.disrupts)) events.push(...restarts);
  if (forecasts.some(({ task }) => task?.intent.target !== undefined)) events.push("upgrade");
  if (forecasts.some(installsOtherArguments)) events.push("schematic");
  if (forecasts.some(({ round }) => round.kind === "kubernetes")) events.push("manifests");
  return events;
}

/**
 * Reports the changes of earlier operations that stay inactive after this sync. A field that the sync changes again is
 * left to `gateInactiveSync`.
 * @param forecasts each node's rounds, by name
 */
export async function gateInactiveEarlier(
  forecasts: ReadonlyMap<string, readonly Forecast[]>,
  { ordered, lock }: PlanInputs,
  access: ReadAccess,
  abortable: Abortable,
): Promise<readonly GateFinding[]> {
  // Another gate reports an unreadable lock.
  const stored =
    lock.kind === "unreadable" ? undefined : await access.lock.readMerges(abortable).catch(ignoreUserError);
  const byNode = await findStillInactive(stored?.inactive ?? [], ordered, access, abortable);

  const remaining = [...byNode].map(([name, changes]) => {
    const rounds = forecasts.get(name) ?? [];
    const events = listEvents(rounds);
    const delays = rounds.flatMap(({ drift }) => findDelays(drift.documents, drift.facts.version));
    const isUntouched = ({ field, waitsFor }: InactiveChange) =>
      !events.includes(waitsFor) && !delays.some((delay) => delay.field === field);
    return [name, changes.filter(isUntouched)] as const;
  });
  return gateStillInactive(new Map(remaining));
}
