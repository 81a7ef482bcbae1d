import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import { observeCluster } from "../../health/observe-cluster.ts";
import { poll } from "../poll.ts";
import type { Stage, StageTurn } from "./stage.ts";

export interface Condition {
  readonly isMet: boolean;
  /** What was observed. */
  readonly text: string;
}

type Check = (observation: ClusterObservation) => Condition;

export function whyMet(check: Check): Stage["whyDone"] {
  return async ({ observation }) => {
    const { isMet, text } = check(observation);
    return isMet ? text : undefined;
  };
}

/** Observes the cluster until the condition is met or the stage's deadline has passed. @returns the last text */
export async function awaitCluster(check: Check, turn: StageTurn): Promise<string> {
  const attempt = async () => {
    const { isMet, text } = check(await observeCluster(turn.nodes, turn.ports.probes, turn));
    turn.detail(text);
    return isMet ? text : undefined;
  };
  return (await poll(attempt, turn, Infinity)) ?? "";
}

/** `m01, m02: Ready; m03: not registered`. Nodes without a state aren't listed. */
export function describeNodes(
  nodes: readonly ObservedNode[],
  stateOf: (node: ObservedNode) => string | undefined,
): string {
  return [...Map.groupBy(nodes, stateOf)]
    .flatMap(([state, group]) => (state ? [`${group.map(({ node }) => node.name).join(", ")}: ${state}`] : []))
    .join("; ");
}
