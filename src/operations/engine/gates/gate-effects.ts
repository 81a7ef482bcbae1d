/** Warns of configs that aren't in effect, or whose effect can't be verified. */

import type { OperationSettings } from "../../../desired/cluster/cluster.ts";
import { breaksBoot, stopsAny } from "../../../health/effects/blocking-mismatches.ts";
import { describeMismatches } from "../../../health/effects/describe-mismatches.ts";
import type { Mismatch } from "../../../health/effects/mismatch.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { effectTable } from "../../../talos/changes/effect-table.ts";
import { findLeaders } from "../../rules/leader-election.ts";
import { baselineOf, type OperationRecord } from "../../state/operation-record.ts";
import type { PlannedTask } from "../../state/planned-task.ts";
import { changingTasks, type ExecutablePlan, type PlanInputs } from "../planning/executable-plan.ts";
import type { PreparePorts } from "../planning/operation-spec.ts";

/** Reports the changed fields whose effect can't be verified. With `--allow no-effect`, `gateFlags` reports them all. */
export function gateUnverified({ rollouts = [], intent }: ExecutablePlan): readonly GateFinding[] {
  if (intent.consents.allow?.includes("no-effect")) return [];

  const fields = new Set(rollouts.flatMap(({ tasks }) => tasks.flatMap(({ effects }) => effects?.unverified ?? [])));
  if (fields.size === 0) return [];

  const message = `talos-chatops can't check whether these changes take effect: ${[...fields].join(", ")}`;
  const hint =
    "Test these changes manually. The operation checks only that the node stays healthy and passes its probes.";
  return [{ code: "change_not_verified", severity: "info", message, evidence: [], hint }];
}

/** Announces the leader elections that the operation forces to test a changed controller manager or scheduler. */
export function gateElections(
  plan: ExecutablePlan,
  settings: OperationSettings,
  unfinished: OperationRecord | undefined,
): readonly GateFinding[] {
  const planned = changingTasks(plan).flatMap(({ restarts = [] }) => restarts);
  const inherited = unfinished?.nodes.flatMap((entry) => baselineOf(entry)?.mustLead ?? []) ?? [];
  const leaders = findLeaders([...planned, ...inherited], plan.nodes, settings, plan.intent.consents);
  if (leaders.length === 0) return [];

  const message = `The changed ${leaders.join(" and ")} must become the leader on the first node, so the operation starts elections`;
  const evidence = [
    ...leaders.map((name) => `writes to the Lease kube-system/${name}`),
    "each election restarts the leader, and pauses its work for about 15 seconds",
  ];
  return [{ code: "leader_election", severity: "info", message, evidence }];
}

/** Warns about failing Talos controllers that would keep a node from booting, or its change from taking effect. */
export async function gateRefusedConfigs(
  plan: ExecutablePlan,
  { observation, revision }: PlanInputs,
  { access: { nodes, liveNodes } }: PreparePorts,
): Promise<readonly GateFinding[]> {
  const tasks = changingTasks(plan).filter(({ intent }) => !intent.wipes);
  const tasksOf = Map.groupBy(tasks.filter(isAtRisk), ({ intent }) => intent.node.name);
  const observed = observation.nodes.filter(({ node }) => tasksOf.has(node.name));

  const reports = await describeMismatches(observed, [], {
    nodes,
    liveNodes,
    redactor: plan.prepared.redactor,
    signal: revision.context.signal,
  });
  return reports
    .filter(({ finding, mismatches }) => tasksOf.get(finding.node ?? "")?.some((task) => isHindered(task, mismatches)))
    .map(({ finding }) => ({
      ...finding,
      hint: "If this change doesn't fix the error, fix the config first and run `sync`.",
    }));
}

function isAtRisk({ intent, effects }: PlannedTask): boolean {
  return intent.disrupts || effects?.names.some((name) => effectTable[name].stoppedBy) === true;
}

function isHindered({ intent, effects }: PlannedTask, mismatches: readonly Mismatch[]): boolean {
  const stopsChange = mismatches.some((mismatch) => stopsAny(effects?.names ?? [], mismatch));
  return stopsChange || (intent.disrupts && breaksBoot(mismatches));
}
