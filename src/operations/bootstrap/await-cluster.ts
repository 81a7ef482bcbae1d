import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import { observeCluster } from "../../health/observe-cluster.ts";
import { waitWhile, watchFor } from "../execution/poll.ts";
import type { Stage, StageTurn } from "./stage.ts";

export interface Condition {
  readonly isMet: boolean;
  /** What was observed. */
  readonly text: string;
}

type Check = (observation: ClusterObservation) => Condition;

/** Turns a check into a stage's `whyDone`, which returns the check's text if its condition is met. */
export function whyMet(check: Check): Stage["whyDone"] {
  return async ({ observation }) => {
    const { isMet, text } = check(observation);
    return isMet ? text : undefined;
  };
}

/** Observes the cluster until the condition has held for `seconds`, or the stage's deadline. @returns the last text */
export async function awaitCluster(check: Check, turn: StageTurn, seconds = 0): Promise<string> {
  let last = "";
  const whyNotMet = async () => {
    const { isMet, text } = check(await observeCluster(turn.nodes, turn.ports.probes, turn));
    last = text;
    turn.detail(isMet && seconds > 0 ? `${text}; has to stay so for ${seconds} s` : text);
    return isMet ? undefined : text;
  };

  await waitWhile(() => watchFor(whyNotMet, turn, seconds), turn, Infinity);
  return last;
}

/** Lists nodes by state: `m01, m02: Ready; m03: not registered`. Nodes without a state aren't listed. */
export function describeNodes(
  nodes: readonly ObservedNode[],
  stateOf: (node: ObservedNode) => string | undefined,
): string {
  return [...Map.groupBy(nodes, stateOf)]
    .flatMap(([state, group]) => (state ? [`${group.map(({ node }) => node.name).join(", ")}: ${state}`] : []))
    .join("; ");
}
