import type { FilesPlan } from "../setup/plan-files.ts";
import type { SetupStep } from "../setup/setup-step.ts";

/** What `uninstall` does about one part, such as a cluster or the labels. */
export interface Removal {
  /** In order. A step without `apply` is left to you. */
  readonly steps?: readonly SetupStep[];
  /** What stays on purpose. `manual` says why, or how to remove it. */
  readonly kept?: readonly SetupStep[];
  /** What couldn't be read, so that something of ours may be left there. */
  readonly unread?: readonly SetupStep[];
  /** The lines of the receipt that are needed after these steps, because their things stay. */
  readonly stillOurs?: readonly string[];
  readonly proposal?: FilesPlan["proposal"];
}

/** Joins the parts, and keeps their order. */
export function joinRemovals(parts: readonly Removal[]): Required<Removal> {
  return {
    steps: parts.flatMap(({ steps = [] }) => steps),
    kept: parts.flatMap(({ kept = [] }) => kept),
    unread: parts.flatMap(({ unread = [] }) => unread),
    stillOurs: parts.flatMap(({ stillOurs = [] }) => stillOurs),
    proposal: () => parts.map(({ proposal }) => proposal?.()).find(Boolean),
  };
}

/** Why a thing stays that has one of our names, but isn't in the receipt. */
export const notCreated = "setup has no record of creating it.";
