import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import { observeCluster } from "../../health/observe-cluster.ts";
import { waitWhile, watchFor } from "../execution/poll.ts";
import type { Stage, StageContext } from "./stage.ts";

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
export async function awaitCluster(check: Check, context: StageContext, seconds = 0): Promise<string> {
  let last = "";
  const whyNotMet = async () => {
    const { isMet, text } = check(await observeCluster(context.nodes, context.ports.probes, context));
    last = text;
    context.detail(isMet && seconds > 0 ? `${text}; has to stay so for ${seconds} s` : text);
    return isMet ? undefined : text;
  };

  await waitWhile(() => watchFor(whyNotMet, context, seconds), context, Infinity);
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
