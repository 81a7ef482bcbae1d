/** Decides which installer images a sync can pull before a round. */

import type { Round } from "../state/operation-record.ts";
import type { ImagePull } from "../steps/pull-first.ts";
import type { Forecast } from "./forecast-tasks.ts";

/**
 * Lists the installer images of the remaining rounds that can be pulled now.
 *
 * Images that follow a node's config round are skipped, because that config may add a registry mirror or credentials.
 * Unhealthy nodes are skipped too, because they may be unable to pull.
 */
export function planPulls(rounds: readonly Round[], forecasts: readonly Forecast[]): readonly ImagePull[] {
  // The rounds come from the journal, so they aren't the same objects as the rounds of the forecasts.
  const keyOf = (round: Round, name: string) => `${name} ${round.kind} ${"version" in round ? round.version : ""}`;
  const planned = new Map(
    forecasts.map((forecast) => [keyOf(forecast.round, forecast.drift.desired.node.name), forecast]),
  );
  const awaitsConfig = new Set<string>();
  const pulls: ImagePull[] = [];

  for (const round of rounds) {
    for (const name of round.nodes) {
      if (round.kind === "config" && !round.isNetwork) awaitsConfig.add(name);

      const { drift, task } = planned.get(keyOf(round, name)) ?? {};
      const canPull = !awaitsConfig.has(name) && !drift?.needsRepair;
      if (canPull && task?.pulls) pulls.push({ node: task.intent.node, image: task.pulls });
    }
  }
  return pulls;
}
