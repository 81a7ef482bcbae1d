/** One rule for every probe: compare the changed node with itself before, and with the other nodes now. */

import type { Node, OperationSettings } from "../../desired/cluster/cluster.ts";
import type { Ability, TestedAbility } from "../../health/abilities/probe-node.ts";
import type { Consents } from "../../health/intent.ts";
import type { Symptom } from "../../health/node-symptoms.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import type { NodeRecord } from "../state/operation-record.ts";
import { acceptsAll, limitOf } from "./obstacles.ts";

/** Checks whether a node has to keep an ability that it had. What was broken before isn't asked about. */
export function hasToKeep({ probe }: Ability, { allow = [] }: Pick<Consents, "allow">): boolean {
  return !acceptsAll(["ability_lost"], { allow }) && !probe.consents?.some((name) => allow.includes(name));
}

/** Leaves out the losses that another one explains, so that the blame follows the cause. */
export function withoutEffects(lost: readonly TestedAbility[]): readonly TestedAbility[] {
  const failing = new Set(lost.flatMap(({ probe, state }) => (state === "fails" ? [probe] : [])));
  return lost.filter(({ probe: { dependsOn } }) => dependsOn === undefined || !failing.has(dependsOn));
}

const maxWitnesses = 2;

/** Chooses the nodes to compare with: those without the change as long as there are any, and the same role first. */
export function chooseWitnesses(
  changed: Node,
  nodes: readonly Node[],
  entries: readonly NodeRecord[],
): readonly Node[] {
  const others = nodes.filter(({ name }) => name !== changed.name);
  const withChange = new Set(entries.flatMap(({ name, step }) => (step === undefined ? [] : [name])));
  const unchanged = others.filter(({ name }) => !withChange.has(name));

  const distance = ({ role }: Node) => Number(role !== changed.role);
  return (unchanged.length > 0 ? unchanged : others)
    .toSorted((one, other) => distance(one) - distance(other))
    .slice(0, maxWitnesses);
}

/** Something that a healthy node has yet to show that it can do. */
export interface Loss extends Symptom {
  /** How long that may take without progress. */
  readonly seconds: number;
}

export interface Comparison {
  /** The same ability on other nodes that are healthy. */
  readonly elsewhere: readonly TestedAbility[];
  /** When the change began, in Unix milliseconds. */
  readonly changedAt: number;
  readonly settings: OperationSettings;
}

/** What needs no start of a program is back within seconds, or not at all. */
export const quickSeconds = 30;

/** Says whose fault it is that a changed node has lost an ability. */
export function judgeLoss(lost: TestedAbility, comparison: Comparison): Loss {
  const { probe, subject, state } = lost;
  const { settings } = comparison;
  const text = probe.describeLoss(subject);
  const undecided = (reason: string): Loss => ({
    kind: "elsewhere",
    text: reason,
    seconds: limitOf("broken_elsewhere", settings),
  });

  if (state === "unknown") return undecided(`there is no answer that rules out that ${text}`);
  const otherCause = findOtherCause(lost, comparison);
  if (otherCause !== undefined) return undecided(`${text}, ${otherCause}`);
  return { kind: "ability", text, seconds: probe.isSlow ? settings.restartSeconds : quickSeconds };
}

function findOtherCause({ probe, wasReplaced }: TestedAbility, { elsewhere, changedAt }: Comparison) {
  if (wasReplaced) return "and has just got a new version";

  const isNewlyBroken = ({ state, since = changedAt }: TestedAbility) => state === "fails" && since >= changedAt;
  if (elsewhere.some(isNewlyBroken)) return "and other nodes have the same problem";

  const isAlone = probe.needsOtherHost && !elsewhere.some(({ state }) => state === "works");
  return isAlone ? "and no other node shows that the cause is on this node" : undefined;
}

/**
 * Checks whether another node has rebooted since a change began. That explains a problem, and also its end.
 * @param changedAt Unix milliseconds
 */
export function hasOtherRebooted(changed: Node, changedAt: number, { nodes }: ClusterObservation): boolean {
  return nodes.some(
    ({ node, reading }) =>
      node.name !== changed.name && reading.kind === "read" && reading.facts.bootTime >= Math.floor(changedAt / 1000),
  );
}
