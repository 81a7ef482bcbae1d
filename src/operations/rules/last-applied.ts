/**
 * Compares three states, as `kubectl apply` does: what Git wants, what a node runs, and what we last left there.
 *
 * A sync that starts by itself may change a field only if Git has changed it, and nobody else has. For example, we
 * have left `vm.swappiness` at 10:
 *
 * | Git | Node | Result |
 * |---|---|---|
 * | 20 | 10 | The sync sets 20. |
 * | 10 or 20 | 7 | A person has set 7, so the sync asks. |
 * | 7 | 7 | The person has committed it, so 7 counts as ours from now on. |
 */

import { type ComparedField, isChange, type NodeFields, unset } from "../../diff/compare-fields.ts";
import type { KeyedHash } from "../../diff/keyed-hash.ts";
import type { FieldRecord, LastApplied, Stop } from "../state/merge-schema.ts";
import { findStopCause, followGit } from "./stopped-changes.ts";

/** A change that a person has to ask for. `not_from_git`: a secret has changed in its store, or a command has set the value. */
export interface Conflict {
  readonly cause: Stop["cause"] | "by_hand" | "no_record" | "not_from_git";
  readonly node: string;
  /** As `ComparedField.name`. */
  readonly field: string;
}

/** Returns the stored record, or an empty one if there is none for the cluster's present key. */
export function recordFor(stored: LastApplied | undefined, hash: KeyedHash): LastApplied {
  const key = hash("key").slice(0, 16);
  return stored?.key === key ? stored : { key, nodes: {}, stops: [] };
}

/**
 * Notes what the default branch says now, and which fields of the nodes are equal to it.
 *
 * A field is *due* from the commit that changes it until the node has the new value. For example, a commit that sets
 * `vm.swappiness` to 20 makes that field due. A token that changes in its secret store also differs from the node, but
 * Git has the same reference as before. So the token isn't due, and the sync asks.
 */
export function withGit(applied: LastApplied, nodes: readonly NodeFields[]): LastApplied {
  const noted = updateFields(applied, nodes, (field, { git, left, isDue }) => {
    if (!isChange(field)) return { git: field.written, left: [field.wanted] };
    return { git: field.written, left, isDue: isDue || git !== field.written };
  });
  return { ...noted, stops: followGit(applied.stops, nodes) };
}

/** Lists the changes that a sync must not make by itself. The record has to be `withGit` of the same nodes. */
export function findConflicts(applied: LastApplied, nodes: readonly NodeFields[]): readonly Conflict[] {
  const stopCauseOf = findStopCause(applied.stops, nodes);
  return nodes.flatMap(({ node, fields }) =>
    fields.filter(isChange).flatMap((field) => {
      const cause = judgeChange(field, recordOf(field, applied.nodes[node.address])) ?? stopCauseOf(field);
      return cause === undefined ? [] : { cause, node: node.name, field: field.name };
    }),
  );
}

function judgeChange({ wanted, live }: ComparedField, { left, isDue }: FieldRecord): Conflict["cause"] | undefined {
  if (left.length === 0) return "no_record";
  if (live.some((value) => value !== wanted && !left.includes(value))) return "by_hand";
  return isDue ? undefined : "not_from_git";
}

/** Notes the values that an operation is about to send. If its runner is lost, they still count as ours. */
export function withSent(applied: LastApplied, nodes: readonly NodeFields[]): LastApplied {
  return updateFields(applied, nodes, ({ wanted }, known) => ({
    ...known,
    left: [...new Set([...known.left, wanted])],
  }));
}

/**
 * Notes what an operation has left on its nodes.
 *
 * For example, `withSent` has noted both the old 10 and the new 20 as ours. If the node ends with 20, only 20 stays.
 * After a revert, only 10 stays. If a person has set 7 meanwhile, 10 stays too, so the next sync sees a change by hand.
 * @param isOurs says whether the operation has set a value that it didn't plan, such as a version on the way
 */
export function withLeft(
  applied: LastApplied,
  nodes: readonly NodeFields[],
  isOurs: (node: string, field: ComparedField, value: string) => boolean,
): LastApplied {
  return updateFields(applied, nodes, (field, known, node) => {
    if (!isChange(field)) return { ...known, left: [field.wanted], isDue: known.isDue && known.git !== field.written };

    const ours = field.live.filter((value) => known.left.includes(value) || isOurs(node, field, value));
    return { ...known, left: ours.length > 0 ? ours : known.left.filter((value) => value !== field.wanted) };
  });
}

type Update = (field: ComparedField, known: FieldRecord, node: string) => FieldRecord;

/** A field that neither Git nor the node has any more is updated too, and forgotten once nothing is left to know. */
function updateFields(applied: LastApplied, nodes: readonly NodeFields[], update: Update): LastApplied {
  const updated = nodes.map(({ node: { name, address }, fields }) => {
    const known = applied.nodes[address];
    const listed = new Set(fields.map(({ id }) => id));
    const gone = Object.keys(known ?? {}).flatMap((id) => (listed.has(id) ? [] : { ...unsetField, id }));
    const entries = [...fields, ...gone].map(
      (field) => [field.id, update(field, recordOf(field, known), name)] as const,
    );
    return [address, Object.fromEntries(entries.filter(([, record]) => !isUnset(record)))] as const;
  });
  return { ...applied, matched: undefined, nodes: { ...applied.nodes, ...Object.fromEntries(updated) } };
}

const unsetField = { name: "", part: "config", wanted: unset, written: unset, live: [unset] } as const;

const isUnset = ({ git, left, isDue }: FieldRecord) =>
  git === unset && !isDue && left.length === 1 && left[0] === unset;

function recordOf({ id, written }: ComparedField, node: LastApplied["nodes"][string] | undefined): FieldRecord {
  if (node === undefined) return { git: written, left: [], isDue: true };
  return node[id] ?? { git: unset, left: [unset] };
}
