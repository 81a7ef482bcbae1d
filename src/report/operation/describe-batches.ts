/** Describes a plan's batches in a few sentences, however many nodes there are. */

import type { PlannedBatch, PlannedBatches } from "../../operations/state/planned-batches.ts";
import { groupConsecutive } from "../text/group-consecutive.ts";

const maxListed = 8;

/** Lists the sizes of the batches: `6 batches. Zone a: 1, 2. Zone b: 3. Control plane: 3 × 1.` */
export function describeBatches({ list, topologyKey }: PlannedBatches): string {
  const titleOf = ({ role, zone }: PlannedBatch) => {
    if (role === "controlplane") return "Control plane";
    if (topologyKey === undefined) return "Workers";
    return zone === undefined ? "Without a zone" : `Zone ${zone}`;
  };
  const rounds = runsOf(list, ({ round }) => String(round));
  const groups = rounds.flatMap((round) => {
    const lead = rounds.length === 1 ? "" : `Pass ${round.key} · `;
    const runs = runsOf(round.items, titleOf);
    return runs.map(({ key, items }, index) => `${index === 0 ? lead : ""}${key}: ${describeSizes(items)}`);
  });

  const sentences = [
    `${list.length} batches${rounds.length === 1 ? "" : ` in ${rounds.length} passes over the nodes`}`,
    ...shorten(groups),
  ];
  const lacksZone = ({ role, zone }: PlannedBatch) =>
    role === "worker" && topologyKey !== undefined && zone === undefined;
  const unlabelled = new Set(list.filter(lacksZone).flatMap(({ nodes }) => nodes));
  if (unlabelled.size > 0) {
    const names = shorten([...unlabelled]).join(", ");
    sentences.push(`A worker without the label ${topologyKey} counts as its own zone: ${names}`);
  }
  return `${sentences.join(". ")}. A disruption budget or a worker that is down can make a batch smaller.`;
}

function describeSizes(batches: readonly PlannedBatch[]): string {
  const runs = runsOf(batches, ({ nodes }) => String(nodes.length));
  return shorten(runs.map(({ key, items }) => (items.length === 1 ? key : `${items.length} × ${key}`))).join(", ");
}

/** Groups consecutive items that have the same key. */
function runsOf<Item>(items: readonly Item[], keyOf: (item: Item) => string) {
  const runs = groupConsecutive(items, (previous, next) => keyOf(previous) === keyOf(next));
  return runs.map((run) => ({ key: keyOf(run[0]), items: run }));
}

/** Keeps the start and the end of a long list. */
function shorten(parts: readonly string[]): readonly string[] {
  if (parts.length <= maxListed) return parts;
  return [...parts.slice(0, maxListed - 2), `(${parts.length - maxListed + 1} more)`, ...parts.slice(-1)];
}
