/** Puts the storage's answer into words, so that plans, waits and `health` say the same. */

import { shortList } from "../../shared/plain-text.ts";
import type { GateFinding } from "../gate.ts";
import type { StorageSystem } from "../operators/operator.ts";
import { type Hold, isUnknown } from "./ask-storage.ts";

export interface HoldSummary extends Pick<GateFinding, "code" | "message" | "evidence" | "hint"> {
  readonly system: StorageSystem;
  readonly holds: readonly Hold[];
  /** The names of the held nodes in the settings. */
  readonly nodes: readonly string[];
}

/** The kinds of hold, the most serious first. */
const messages: Readonly<Record<Hold["kind"], (system: string, nodes: string) => string>> = {
  "last-copy": (system, nodes) => `${system} can't spare ${nodes}, because too few healthy copies would be left`,
  fault: (system, nodes) => `${system} can't spare ${nodes}, because a disk on another node isn't ready`,
  check: (system, nodes) => `${system} can't spare ${nodes}, because your check of it fails`,
  recovering: (system, nodes) => `${system} can't spare ${nodes}, because copies are still being rebuilt`,
  outdated: (system, nodes) => `Cannot tell whether ${system} can spare ${nodes}, because the status is outdated`,
  unreadable: (system, nodes) => `Cannot tell whether ${system} can spare ${nodes}, because the storage can't be read`,
};

/**
 * Summarizes the holds of each system and kind, the most serious first. Only `evidence` and `hint` quote the cluster.
 *
 * @param holdsByNode the holds by the name of their node in the settings
 */
export function describeHolds(holdsByNode: ReadonlyMap<string, readonly Hold[]>): readonly HoldSummary[] {
  const all = [...holdsByNode].flatMap(([name, holds]) => holds.map((hold) => ({ name, hold })));
  const order = Object.keys(messages);
  const rankOf = ({ kind, mayClear }: Hold) => 2 * order.indexOf(kind) + Number(mayClear);
  const sorted = all.toSorted((a, b) => rankOf(a.hold) - rankOf(b.hold));
  // If Kubernetes is down, all systems are unreadable for the same reason.
  const keyOf = ({ system, kind, evidence }: Hold) => `${kind} ${kind === "unreadable" ? evidence : system.name}`;
  const groups = Map.groupBy(sorted, ({ hold }) => keyOf(hold));

  return [...groups.values()].flatMap((group) => {
    const holds = group.map(({ hold }) => hold);
    const [first] = holds;
    if (first === undefined) return [];

    const { system, kind, advice: hint } = first;
    const nodes = [...new Set(group.map(({ name }) => name))];
    const code = isUnknown(first) ? "storage_unreadable" : "storage_needs_node";
    const evidence = [...new Set(holds.map((hold) => hold.evidence))];
    const systems = new Intl.ListFormat("en-GB", { type: "disjunction" }).format(
      new Set(holds.map((hold) => hold.system.name)),
    );
    return { code, message: messages[kind](systems, shortList(nodes, 8)), evidence, hint, system, holds, nodes };
  });
}
