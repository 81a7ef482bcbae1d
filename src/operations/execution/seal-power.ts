/**
 * Keeps the calls that take a node down away from all tasks and steps, so that no command can skip the storage rule.
 * An import rule in .dependency-cruiser.mjs lists the files that may use this module.
 */

import type { NodeControl, PowerControl } from "../ports/node-control.ts";

const key = Symbol("power");

export interface SealedPower {
  readonly [key]: PowerControl;
}

/** Splits the port into the calls that any step may use, and the sealed ones. */
export function sealPower({ reboot, reset, rollback, shutdown, upgradeAtOnce, ...nodeControl }: NodeControl) {
  const power: SealedPower = { [key]: { reboot, reset, rollback, shutdown, upgradeAtOnce } };
  return { nodeControl, power };
}

/** Opens the seal. Ask the storage first. */
export const unsealPower = (sealed: SealedPower): PowerControl => sealed[key];
