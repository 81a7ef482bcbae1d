/**
 * Verifies that a changed controller manager or scheduler works as the leader.
 * A standby instance reports ready even with a broken config, so each instance has to lead once.
 */

import type { Node } from "../../desired/cluster/cluster.ts";
import { kubernetesUnreachableSymptom } from "../../health/node-symptoms.ts";
import type { NodeFacts } from "../../health/observation.ts";
import type { ElectedComponent } from "../../health/probes.ts";
import { ignoreKubernetesError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import { evaluateLeaderTest, findLeaders, newLeaderTest, noteLease } from "../rules/leader-election.ts";
import type { Baseline } from "../state/operation-record.ts";
import type { FindRegressions } from "./watch-regressions.ts";

/**
 * Returns a polling function that triggers leader elections until the node's instances lead.
 *
 * The returned function can throw UserError `lock_held`.
 */
export function watchLeaders(node: Node, before: Baseline | undefined, execution: Execution): FindRegressions {
  const leaders = findLeaders(
    before?.mustLead,
    execution.nodes,
    execution.cluster.operations,
    execution.intent.consents,
  );
  const watchers = leaders.map((component) => watchLeader(node, component, execution));
  return async (facts) => (await Promise.all(watchers.map((find) => find(facts)))).flat();
}

function watchLeader(node: Node, component: ElectedComponent, execution: Execution): FindRegressions {
  const { nodes, ports, journal, cluster, clock, signal } = execution;
  const limits = { settings: cluster.operations, candidates: nodes.filter(({ role }) => role === node.role).length };
  let leaderTest = newLeaderTest(component);

  const advance = async ({ hostname }: NodeFacts) => {
    const lease = await ports.probes.kubernetes.leaderLease(component, { signal });
    if (lease === undefined) return [];

    leaderTest = noteLease(leaderTest, lease, hostname, clock.now());
    const { regression, needsElection } = evaluateLeaderTest(leaderTest, limits);
    if (needsElection) {
      await journal.hold({ signal });
      leaderTest = { ...leaderTest, elections: leaderTest.elections + 1 };
      await ports.kubernetesControl.startElection(component, { signal });
    }
    return regression === undefined ? [] : [regression];
  };

  return (facts) =>
    advance(facts).catch((error: unknown) => {
      ignoreKubernetesError(error);
      return [{ ...kubernetesUnreachableSymptom, seconds: cluster.operations.restartSeconds }];
    });
}
