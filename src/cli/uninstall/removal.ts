import type { FilesPlan } from "../setup/plan-files.ts";
import type { SetupStep } from "../setup/setup-step.ts";

/** The plan for one part of `uninstall`, such as a cluster or the labels. */
export interface Removal {
  /** The steps, in order. A step without `apply` is manual. */
  readonly steps?: readonly SetupStep[];
  /** The resources that are kept on purpose. `manual` explains why, or how to remove the resource. */
  readonly kept?: readonly SetupStep[];
  /** The places that couldn't be read, and may still contain our resources. */
  readonly unread?: readonly SetupStep[];
  /** The lines to keep in the receipt (the list of what `setup` created), because their resources remain. */
  readonly keptReceiptLines?: readonly string[];
  /** Returns the pull request that removes our files, once the steps have opened it. */
  readonly proposal?: FilesPlan["proposal"];
}

/** Joins the parts, and keeps their order. */
export function joinRemovals(parts: readonly Removal[]): Required<Removal> {
  return {
    steps: parts.flatMap(({ steps = [] }) => steps),
    kept: parts.flatMap(({ kept = [] }) => kept),
    unread: parts.flatMap(({ unread = [] }) => unread),
    keptReceiptLines: parts.flatMap(({ keptReceiptLines = [] }) => keptReceiptLines),
    proposal: () => parts.map(({ proposal }) => proposal?.()).find(Boolean),
  };
}

/** The reason for keeping a resource that has one of our names, but isn't in the receipt. */
export const notCreated = "setup has no record of creating it.";
