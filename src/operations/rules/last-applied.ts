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

import { type ComparedField, isChange, isOfSystem, type NodeFields, unset } from "../../diff/compare-fields.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import type { KeyedHash } from "../../diff/keyed-hash.ts";
import type { FieldRecord, LastApplied, Trial } from "../state/merge-schema.ts";
import { followGit, matchFailures } from "./failed-changes.ts";
import type { Deliveries, Delivery } from "./interrupted-change.ts";
import { findTrial, withoutMerged } from "./trials.ts";

/** A change that a person has to ask for. `not_from_git`: a secret has changed in its store, or the CLI has set the value. */
export interface Conflict {
  readonly cause: "by_hand" | "failed" | "no_record" | "not_from_git" | "trial";
  readonly node: string;
  /** As `ComparedField.name`. */
  readonly field: string;
  /** Identifies the field with its live value. The same value gets another id if a person sets it again after we undid it. */
  readonly id: string;
  readonly trial?: Trial;
}

/** Returns the stored record, or an empty one if there is none for the cluster's present key. */
export function recordFor(stored: LastApplied | undefined, hash: KeyedHash): LastApplied {
  const hashKeyId = hash("key").slice(0, 16);
  return stored?.hashKeyId === hashKeyId ? stored : { hashKeyId, nodes: {}, failures: [], trials: [] };
}

/**
 * Notes what the default branch says now, and which fields of the nodes are equal to it.
 *
 * A field is *due* from the commit that changes it until the node has the new value. For example, a commit that sets
 * `vm.swappiness` to 20 makes that field due. A token that changes in its secret store also differs from the node, but
 * Git has the same reference as before. So the token isn't due, and the sync asks.
 */
export function withGit(applied: LastApplied, nodes: readonly NodeFields[]): LastApplied {
  const noted = updateFields(applied, nodes, (field, { gitValue, lastAppliedValues, isDue }) => {
    if (!isChange(field)) return { gitValue: field.written, lastAppliedValues: [field.wanted] };
    return { gitValue: field.written, lastAppliedValues, isDue: isDue || gitValue !== field.written };
  });
  return { ...noted, failures: followGit(applied.failures, nodes), trials: withoutMerged(applied.trials, nodes) };
}

/** Lists the changes that a sync must not make by itself. Only `by_hand` is reliable without `withGit` of the same nodes. */
export function findConflicts(
  applied: LastApplied,
  nodes: readonly NodeFields[],
  deliveries?: Deliveries,
): readonly Conflict[] {
  const hasFailed = matchFailures(applied.failures, nodes);
  return nodes.flatMap(({ node: { name, address }, fields }) =>
    fields.filter(isChange).flatMap((field) => {
      const trial = findTrial(applied.trials, address, field);
      const cause = findConflictCause(field, recordOf(field, applied.nodes[address]), trial);
      if (cause === undefined && !hasFailed(field)) return [];

      const others = field.live.filter((value) => value !== field.wanted);
      const id = sha256(`${field.id} ${others} ${deliveryOf(field, name, deliveries) === "arrived"}`).slice(0, 12);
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

/** Does what `withLeft` would have done, for an operation that has lost its runner. The other fields stay as they are. */
export function withDeliveries(
  applied: LastApplied,
  nodes: readonly NodeFields[],
  deliveries: Deliveries | undefined,
): LastApplied {
  const begun = nodes.filter(({ node }) => deliveries?.has(node.name) && node.address in applied.nodes);
  return updateFields(applied, begun, (field, known, node) => {
    const sent = known.lastAppliedValues.slice(1).at(-1);
    if (sent === undefined || field.live.includes(sent)) return known;

    const delivery = deliveryOf(field, node, deliveries);
    if (delivery === "arrived") return withValues(known, [sent]);

    const isOnTheWay = delivery === "own" || field.part !== "config";
    return isOnTheWay ? withValues(known, endWith([...known.lastAppliedValues, ...field.live], sent)) : known;
  });
}

/** Takes all that was sent to these nodes as arrived. It is for a journal that is replaced before anyone has compared them. */
export function withArrivals(applied: LastApplied, addresses: readonly string[]): LastApplied {
  const nodes = Object.entries(applied.nodes)
    .filter(([address]) => addresses.includes(address))
    .map(([address, fields]) => {
      const settled = Object.entries(fields).map(
        ([id, known]) => [id, withValues(known, known.lastAppliedValues.slice(-1))] as const,
      );
      return [address, Object.fromEntries(settled)] as const;
    });
  return { ...applied, nodes: { ...applied.nodes, ...Object.fromEntries(nodes) } };
}

function deliveryOf(field: ComparedField, node: string, deliveries: Deliveries | undefined): Delivery | undefined {
  return deliveries?.get(node)?.[isOfSystem(field) ? "system" : "config"];
}

/** Stands in for the record of a resumed operation's nodes that have none, so that its journal alone can show a revert. */
export function withUnrecorded(applied: LastApplied, nodes: readonly NodeFields[]): LastApplied {
  const unknown = nodes.filter(({ node }) => !(node.address in applied.nodes));
  return updateFields(applied, unknown, ({ live, wanted }, known) => withValues(known, endWith(live, wanted)));
}

const withValues = (known: FieldRecord, lastAppliedValues: readonly string[]) => ({ ...known, lastAppliedValues });
const endWith = (values: readonly string[], last: string) => [...new Set(values.filter((one) => one !== last)), last];

/** Notes the values that an operation is about to send. If its runner is lost, they still count as ours. */
export function withSent(
  applied: LastApplied,
  nodes: readonly NodeFields[],
  parts: readonly ComparedField["part"][],
): LastApplied {
  return updateFields(applied, nodes, ({ live, part, wanted }, known) => {
    if (!parts.includes(part)) return known;

    // Without a record, a person has commanded the change of whatever the node has.
    const earlier = known.lastAppliedValues.length > 0 ? known.lastAppliedValues : live;
    return withValues(known, endWith(earlier, wanted));
  });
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
    if (!isChange(field))
      return { ...known, lastAppliedValues: [field.wanted], isDue: known.isDue && known.gitValue !== field.written };

    const ours = field.live.filter((value) => known.lastAppliedValues.includes(value) || isOurs(node, field, value));
    return withValues(known, ours.length > 0 ? ours : known.lastAppliedValues.slice(0, 1));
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
  return { ...applied, syncedCommit: undefined, nodes: { ...applied.nodes, ...Object.fromEntries(updated) } };
}

const unsetField = { name: "", part: "config", wanted: unset, written: unset, live: [unset] } as const;

const isUnset = ({ gitValue, lastAppliedValues, isDue }: FieldRecord) =>
  gitValue === unset && !isDue && lastAppliedValues.length === 1 && lastAppliedValues[0] === unset;

function recordOf({ id, written }: ComparedField, node: LastApplied["nodes"][string] | undefined): FieldRecord {
  if (node === undefined) return { gitValue: written, lastAppliedValues: [], isDue: true };
  return node[id] ?? { gitValue: unset, lastAppliedValues: [unset] };
}
