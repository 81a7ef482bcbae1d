import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import { observeCluster } from "../../health/observe-cluster.ts";
import { type Problem, UserError } from "../../shared/errors.ts";
import type { Role } from "../../talos/role.ts";
import { watchForDeadEnd } from "../execution/dead-end.ts";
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

interface WaitOptions {
  /** How long the condition has to hold. */
  readonly seconds?: number;
  /** The nodes that the condition depends on. Default: all. */
  readonly role?: Role;
}

/**
 * Observes the cluster until the condition holds, or until the stage's deadline.
 *
 * @returns the condition's last text
 * @throws UserError `stage_timeout` if a node needs manual intervention
 */
export async function awaitCluster(check: Check, context: StageContext, options: WaitOptions = {}): Promise<string> {
  const { seconds = 0, role } = options;
  const findDeadEnd = watchForDeadEnd((nodes: readonly ObservedNode[]) => findStuck(nodes, context), context.clock);
  let lastText = "";
  const whyNotMet = async () => {
    const observation = await observeCluster(context.nodes, context.ports.probes, context);
    const relevantNodes = observation.nodes.filter(({ node }) => role === undefined || node.role === role);
    const deadEnd = await findDeadEnd(relevantNodes);
    if (deadEnd) throw new UserError(deadEnd.message, { code: "stage_timeout", hint: deadEnd.hint });

    const { isMet, text } = check(observation);
    lastText = text;
    context.detail(isMet && seconds > 0 ? `${text}; must remain stable for ${seconds} s` : text);
    return isMet ? undefined : text;
  };

  // Any failure restarts the `seconds`. The stage's deadline ends the wait, through the context's signal.
  const whyNotStable = () => watchFor(whyNotMet, context, seconds);
  await waitWhile(whyNotStable, context, Infinity);
  return lastText;
}

/** Finds machines that need manual intervention, because they are in maintenance mode or reject our credentials. */
async function findStuck(nodes: readonly ObservedNode[], context: StageContext): Promise<Problem | undefined> {
  const unread = nodes.filter(({ reading }) => reading.kind !== "read");
  // A machine in maintenance mode may not have its configured address yet.
  const machines = await Promise.all(unread.map(({ node }) => context.ports.machines.inspect(node, context)));
  const unconfigured = unread.filter((_, index) => machines[index]?.kind === "maintenance");
  if (unconfigured.length > 0) {
    return {
      message: `Cannot continue without a config for ${describeNodes(unconfigured, () => "in maintenance mode")}`,
      hint: `Run \`bootstrap --confirm ${context.cluster.name}\` to get a new plan with these machines. If one has installed Talos already, remove its ISO and restart it first.`,
    };
  }

  const refusals = describeNodes(unread, ({ reading }) =>
    reading.kind === "problem" && reading.problem.kind === "credential" ? reading.problem.message : undefined,
  );
  const hint =
    "Check the addresses and the talosconfig. If a machine has another cluster's config, wipe it from the ISO.";
  return refusals === "" ? undefined : { message: `Cannot authenticate to ${refusals}`, hint };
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
