/** A command on an open pull request is a *trial*: its nodes run values that the default branch doesn't have yet. */

import { type ComparedField, type NodeFields, unset } from "../../diff/compare-fields.ts";
import type { Trial } from "../state/merge-schema.ts";
import { listValues, maxTrials } from "./failed-changes.ts";

/** Records the values that a command on a pull request is about to apply to the nodes. */
export function withTrial(trials: readonly Trial[], nodes: readonly NodeFields[], origin: Omit<Trial, "values">) {
  return [...trials, { ...origin, values: listValues(nodes, "wanted") }].slice(-maxTrials);
}

/**
 * Drops the trial values that the default branch now has, so that a later commit can replace them without a conflict.
 */
export function withoutMerged(trials: readonly Trial[], nodes: readonly NodeFields[]): readonly Trial[] {
  const isMerged = (address: string, [id, value]: readonly [string, string]) => {
    const fields = nodes.find(({ node }) => node.address === address)?.fields;
    return fields !== undefined && (fields.find((field) => field.id === id)?.wanted ?? unset) === value;
  };

  return trials.flatMap((trial) => {
    const values = Object.entries(trial.values).flatMap(([address, fields]) => {
      const unmerged = Object.entries(fields).filter((entry) => !isMerged(address, entry));
      return unmerged.length === 0 ? [] : [[address, Object.fromEntries(unmerged)] as const];
    });
    return values.length === 0 ? [] : { ...trial, values: Object.fromEntries(values) };
  });
}

/** Finds the latest trial that explains why a node's field differs from Git. */
export function findTrial(trials: readonly Trial[], address: string, { id, live, wanted }: ComparedField) {
  return trials.findLast(({ values }) => live.every((value) => value === wanted || value === values[address]?.[id]));
}
