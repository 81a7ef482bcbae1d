import { compareConfigs } from "../../diff/compare-configs.ts";
import { pendingInstall } from "../../diff/install-record.ts";
import type { NodeTask } from "../execution/node-task.ts";
import type { Round } from "../state/operation-record.ts";
import { chooseConfigTiming } from "./choose-config-timing.ts";
import { chooseSyncTask } from "./choose-task.ts";
import { afterKubernetes, type NodeDrift } from "./node-goal.ts";
import { limitToNetwork } from "./split-network.ts";
import { limitToRevert } from "./split-revert.ts";

/** The predicted work on one node in one round. */
export interface Forecast {
  readonly round: Round;
  /** The node as the earlier rounds leave it. */
  readonly drift: NodeDrift;
  /** The node's task. Undefined in a Kubernetes round. */
  readonly task?: NodeTask;
}

/** Predicts a node's work in each of its rounds. */
export async function forecastTasks(rounds: readonly Round[], start: NodeDrift): Promise<readonly Forecast[]> {
  const forecasts: Forecast[] = [];
  let drift = start;
  for (const round of rounds.filter(({ nodes }) => nodes.includes(nameOf(start)))) {
    const task = round.kind === "kubernetes" ? undefined : await chooseSyncTask(round, driftIn(round, drift));
    forecasts.push({ round, drift, task });

    drift = await predictDrift(round, drift);
    if (task === undefined) continue;
    // The install record identifies the previous Talos. A reboot ends it if the node has a new or pending install.
    const hasInstall = task.intent.target !== undefined || pendingInstall(drift.facts) !== undefined;
    const install = task.intent.disrupts && hasInstall ? undefined : drift.facts.install;
    drift = { ...drift, facts: { ...drift.facts, stagedConfig: false, install } };
  }
  return forecasts;
}

/** Predicts a node's versions and config after a round. It has to agree with `chooseSyncTask`. */
export async function predictDrift(round: Round, drift: NodeDrift): Promise<NodeDrift> {
  if (!round.nodes.includes(nameOf(drift))) return drift;
  if (round.kind === "kubernetes") return afterKubernetes(drift, round.version);
  if (round.isRevert || round.isNetwork) return predictPart(round, drift);

  const isApplied =
    round.kind === "config" || (round.kind === "nodes" && (await chooseConfigTiming(drift)) !== "after");
  const upgraded = withVersionAfter(round, drift);
  return isApplied ? { ...upgraded, current: drift.config, documents: [] } : upgraded;
}

/** Returns the part of the drift that a round works on. */
export function driftIn(round: Round, drift: NodeDrift): NodeDrift {
  if (round.isNetwork) return limitToNetwork(drift);
  return round.isRevert && round.kind !== "kubernetes" ? limitToRevert(drift) : drift;
}

/** Predicts the round on its part of the drift alone, and then returns what is left of the whole drift. */
async function predictPart(round: Round, drift: NodeDrift): Promise<NodeDrift> {
  const part = driftIn(round, drift);
  const { current, facts } = await predictDrift({ ...round, isRevert: false, isNetwork: false }, part);
  // `driftIn` keeps the same target object if the revert goes all the way to Git's image.
  const hasReachedTarget = round.kind === "nodes" && part.target === drift.target;
  const documents = compareConfigs(drift.config, current);
  return { ...drift, current, facts, documents, target: hasReachedTarget ? undefined : drift.target };
}

/** Predicts only the node's Talos version after a round. */
export function withVersionAfter(round: Round, drift: NodeDrift): NodeDrift {
  const { target, facts } = drift;
  if (target === undefined || !round.nodes.includes(nameOf(drift))) return drift;
  if (round.kind !== "talos" && round.kind !== "nodes") return drift;
  return { ...drift, facts: { ...facts, version: round.kind === "talos" ? round.version : target.version } };
}

/** Returns the name under which a round lists the node. */
export const nameOf = ({ desired }: NodeDrift) => desired.node.name;
