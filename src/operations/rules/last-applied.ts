/**
 * Compares three states, as `kubectl apply` does: Git, the node, and the values that we last applied.
 *
 * An automatic sync may only change a field if Git has changed it, and nobody else has. For example, we last set
 * `vm.swappiness` to 10:
 *
 * | Git | Node | Result |
 * |---|---|---|
 * | 20 | 10 | The sync sets 20. |
 * | 10 or 20 | 7 | A user has set 7 manually, so the sync requires confirmation. |
 * | 7 | 7 | The user has committed 7, so it counts as applied from now on. |
 */

import { type ComparedField, isChange, isOfSystem, type NodeFields, unset } from "../../diff/compare-fields.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import type { KeyedHash } from "../../diff/keyed-hash.ts";
import type { FieldRecord, LastApplied, Trial } from "../state/merge-schema.ts";
import { followGit, matchFailures } from "./failed-changes.ts";
import type { Deliveries, Delivery } from "./interrupted-change.ts";
import { findTrial, withoutMerged } from "./trials.ts";

/**
 * A change that requires confirmation, for one of these causes:
 * - `by_hand`: the node has a value that we didn't apply.
 * - `failed`: the new value has failed before.
 * - `no_record`: we don't know which value we last applied.
 * - `not_from_git`: a secret changed in its store, or the CLI set the value.
 * - `trial`: a command on an open pull request set the value.
 */
export interface Conflict {
  readonly cause: "by_hand" | "failed" | "no_record" | "not_from_git" | "trial";
  readonly node: string;
  /** See `ComparedField.name`. */
  readonly field: string;
  /** Identifies the field and its live value. The ID changes if a user sets the value again after we overwrote it. */
  readonly id: string;
  readonly trial?: Trial;
}

/** Returns the stored record, or an empty record if none exists for the cluster's current hash key. */
export function recordFor(stored: LastApplied | undefined, hash: KeyedHash): LastApplied {
  const hashKeyId = hash("key").slice(0, 16);
  return stored?.hashKeyId === hashKeyId ? stored : { hashKeyId, nodes: {}, failures: [], trials: [] };
}

/**
 * Records the default branch's current values, and which fields of the nodes match them.
 *
 * A field is *due* from the commit that changes it until the node has the new value. For example, a commit that sets
 * `vm.swappiness` to 20 makes that field due. A token that changes in its secret store also differs from the node, but
 * Git has the same reference as before. So the token isn't due, and the sync requires confirmation.
 */
export function withGit(applied: LastApplied, nodes: readonly NodeFields[]): LastApplied {
  const noted = updateFields(applied, nodes, (field, { gitValue, lastAppliedValues, isDue }) => {
    if (!isChange(field)) return { gitValue: field.written, lastAppliedValues: [field.wanted] };
    return { gitValue: field.written, lastAppliedValues, isDue: isDue || gitValue !== field.written };
  });
  return { ...noted, failures: followGit(applied.failures, nodes), trials: withoutMerged(applied.trials, nodes) };
}

/**
 * Lists the changes that an automatic sync must not make.
 * Call `withGit` for the same nodes first. Otherwise, only the cause `by_hand` is reliable.
 */
export function findConflicts(
  applied: LastApplied,
  nodes: readonly NodeFields[],
  deliveries?: Deliveries,
): readonly Conflict[] {
  const failureOf = matchFailures(applied.failures, nodes);
  return nodes.flatMap(({ node: { name, address }, fields }) =>
    fields.filter(isChange).flatMap((field) => {
      const trial = findTrial(applied.trials, address, field);
      const cause = findConflictCause(field, recordOf(field, applied.nodes[address]), trial);
      if (cause === undefined && failureOf(field) === undefined) return [];

      const differingValues = field.live.filter((value) => value !== field.wanted);
      const isSetAgain = deliveryOf(field, name, deliveries) === "arrived";
      const id = sha256(`${field.id} ${differingValues} ${isSetAgain}`).slice(0, 12);
      return {
        cause: cause ?? "failed",
        node: name,
        field: field.name,
        id,
        trial: cause === "trial" ? trial : undefined,
      };
    }),
  );
}

function findConflictCause(
  { wanted, live }: ComparedField,
  { lastAppliedValues, isDue }: FieldRecord,
  trial: Trial | undefined,
): Conflict["cause"] | undefined {
  if (lastAppliedValues.length === 0) return trial ? "trial" : "no_record";
  if (live.some((value) => value !== wanted && !lastAppliedValues.includes(value))) return "by_hand";
  if (isDue) return undefined;
  return trial ? "trial" : "not_from_git";
}

/** Checks whether the record has the field's desired value, so that the node has lost a value that we applied. */
export function hasApplied(applied: LastApplied, address: string, field: ComparedField): boolean {
  return recordOf(field, applied.nodes[address]).lastAppliedValues.includes(field.wanted);
}

/** Records what an interrupted run applied, because it never called `withFinalValues`. Only updates sent fields. */
export function withDeliveries(
  applied: LastApplied,
  nodes: readonly NodeFields[],
  deliveries: Deliveries | undefined,
): LastApplied {
  const begun = nodes.filter(({ node }) => deliveries?.has(node.name) && node.address in applied.nodes);
  return updateFields(applied, begun, (field, record, node) => {
    const sent = unconfirmedValueOf(record);
    if (sent === undefined || field.live.includes(sent)) return record;

    const delivery = deliveryOf(field, node, deliveries);
    // The node received the sent value and no longer has it, so even the old value now counts as a manual change.
    if (delivery === "arrived") return withValues(record, [sent]);

    // Accept the live value as ours if it may be a step toward the target, as any version or image may be.
    const mayBeIntermediate = delivery === "own" || field.part !== "config";
    if (!mayBeIntermediate) return record;
    return withValues(record, endWith([...record.lastAppliedValues, ...field.live], sent));
  });
}

/** Marks all values sent to these nodes as applied. Use this if a journal is replaced without reading its nodes. */
export function withArrivals(applied: LastApplied, addresses: readonly string[]): LastApplied {
  const nodes = Object.entries(applied.nodes)
    .filter(([address]) => addresses.includes(address))
    .map(([address, fields]) => {
      const settled = Object.entries(fields).map(
        ([id, record]) => [id, withValues(record, record.lastAppliedValues.slice(-1))] as const,
      );
      return [address, Object.fromEntries(settled)] as const;
    });
  return { ...applied, nodes: { ...applied.nodes, ...Object.fromEntries(nodes) } };
}

function deliveryOf(field: ComparedField, node: string, deliveries: Deliveries | undefined): Delivery | undefined {
  return deliveries?.get(node)?.[isOfSystem(field) ? "system" : "config"];
}

/** Adds placeholder records for the nodes that have none, so that a resumed operation can detect a manual revert. */
export function withUnrecorded(applied: LastApplied, nodes: readonly NodeFields[]): LastApplied {
  const unrecorded = nodes.filter(({ node }) => !(node.address in applied.nodes));
  return updateFields(applied, unrecorded, ({ live, wanted }, record) => withValues(record, endWith(live, wanted)));
}

const withValues = (record: FieldRecord, lastAppliedValues: readonly string[]) => ({ ...record, lastAppliedValues });
/** Returns the value that `withSent` has appended to the earlier ones, if any. */
const unconfirmedValueOf = ({ lastAppliedValues: all }: FieldRecord) => (all.length > 1 ? all.at(-1) : undefined);
/** Removes duplicates, and moves or appends `last` to the end, which is the place of the value being sent. */
const endWith = (values: readonly string[], last: string) => [...new Set(values.filter((one) => one !== last)), last];

/** Records the values that an operation is about to send, so that they count as ours even if the run is interrupted. */
export function withSent(
  applied: LastApplied,
  nodes: readonly NodeFields[],
  parts: readonly ComparedField["part"][],
): LastApplied {
  return updateFields(applied, nodes, ({ live, part, wanted }, record) => {
    if (!parts.includes(part)) return record;

    // Without a record, a user requested this change, so accept the live value as the starting point.
    const earlier = record.lastAppliedValues.length > 0 ? record.lastAppliedValues : live;
    return withValues(record, endWith(earlier, wanted));
  });
}

/**
 * Records the values that the nodes have at the end of an operation.
 *
 * For example, `withSent` recorded both the old 10 and the new 20. If the node ends with 20, only 20 is kept. After a
 * revert, only 10 is kept. If a user has set 7 meanwhile, 10 is kept too, so the next sync detects the manual change.
 * @param isOurs checks whether the operation set a value that it didn't plan, such as an intermediate version
 */
export function withFinalValues(
  applied: LastApplied,
  nodes: readonly NodeFields[],
  isOurs: (node: string, field: ComparedField, value: string) => boolean,
): LastApplied {
  return updateFields(applied, nodes, (field, record, node) => {
    if (!isChange(field)) {
      // The field stays due if the operation's commit has another value than the default branch.
      const isDue = record.isDue && record.gitValue !== field.written;
      return { ...record, lastAppliedValues: [field.wanted], isDue };
    }

    const ours = field.live.filter((value) => record.lastAppliedValues.includes(value) || isOurs(node, field, value));
    return withValues(record, ours.length > 0 ? ours : record.lastAppliedValues.slice(0, 1));
  });
}

type Update = (field: ComparedField, record: FieldRecord, node: string) => FieldRecord;

/**
 * Applies `update` to every field of the nodes, including recorded fields that neither Git nor the node has anymore.
 * Drops the records that end up unset, and clears `syncedCommit`.
 */
function updateFields(applied: LastApplied, nodes: readonly NodeFields[], update: Update): LastApplied {
  const updated = nodes.map(({ node: { name, address }, fields }) => {
    const nodeRecord = applied.nodes[address];
    const listed = new Set(fields.map(({ id }) => id));
    const gone = Object.keys(nodeRecord ?? {}).flatMap((id) => (listed.has(id) ? [] : { ...unsetField, id }));
    const entries = [...fields, ...gone].map(
      (field) => [field.id, update(field, recordOf(field, nodeRecord), name)] as const,
    );
    return [address, Object.fromEntries(entries.filter(([, record]) => !isUnset(record)))] as const;
  });
  return { ...applied, syncedCommit: undefined, nodes: { ...applied.nodes, ...Object.fromEntries(updated) } };
}

const unsetField = { name: "", part: "config", wanted: unset, written: unset, live: [unset] } as const;

const isUnset = ({ gitValue, lastAppliedValues, isDue }: FieldRecord) =>
  gitValue === unset && !isDue && lastAppliedValues.length === 1 && lastAppliedValues[0] === unset;

/** Returns a field's record. An unrecorded node has no known values. On a recorded node, a missing field was unset. */
function recordOf({ id, written }: ComparedField, node: LastApplied["nodes"][string] | undefined): FieldRecord {
  if (node === undefined) return { gitValue: written, lastAppliedValues: [], isDue: true };
  return node[id] ?? { gitValue: unset, lastAppliedValues: [unset] };
}
