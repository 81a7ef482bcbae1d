/** Reports how an operation handles the problems that an unfinished operation left behind. */

import { sha256 } from "../../../diff/digest-plan.ts";
import { describeMissingApps } from "../../../health/apps/describe-missing-apps.ts";
import { listMissing, readAppStatuses } from "../../../health/apps/read-app-statuses.ts";
import { asWarning, errorsOf, type GateFinding } from "../../../health/gate.ts";
import { factsIn } from "../../../health/observe-cluster.ts";
import type { Abortable, KubernetesProbe } from "../../../health/probes.ts";
import { offerLastCopy } from "../../../health/require-consent.ts";
import { shortList } from "../../../shared/plain-text.ts";
import { obstacleOf } from "../../rules/obstacles.ts";
import { isWaiting, type OperationRecord, unverifiedBaseline } from "../../state/operation-record.ts";
import { pendingReboot, pendingRebootFinding } from "../../state/pending-reboot.ts";
import { commandToRevert, missingAppsHint, withRevertHint } from "../../state/revert-hint.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";
import { hasSameDesiredConfig } from "../planning/inherit-nodes.ts";

/** Reports the revert of the failed change, the nodes whose revert needs a reboot, and the missing apps. */
export async function gateTakeover(
  plan: ExecutablePlan,
  found: OperationRecord | undefined,
  source: Abortable & { readonly kubernetes: KubernetesProbe },
): Promise<readonly GateFinding[]> {
  if (found === undefined || plan.rollouts === undefined) return [];
  return [
    ...gateHeldReverts(plan, found),
    ...noteReverts(plan),
    ...gatePendingReboots(plan, found),
    ...(await gateApps(plan, found, source)),
  ];
}

/** Refuses to repeat a failed change while its rollback is paused, because that would discard the previous config. */
function gateHeldReverts({ prepared, intent }: ExecutablePlan, found: OperationRecord): readonly GateFinding[] {
  const held = isWaiting(found) ? found.nodes.filter(({ phase }) => phase.kind === "reverting") : [];
  return held
    .filter(({ name }) => hasSameDesiredConfig(name, found, prepared))
    .map((entry) => {
      const message = `The rollback of ${entry.name} is paused, and this command would repeat the change that failed`;
      const command = commandToRevert(entry, prepared.observation, intent.consents);
      const hint = `To finish the rollback once the storage can spare the node, run \`continue\`. ${offerLastCopy(command)}`;
      return { code: "operation_unfinished", severity: "error", message, evidence: [], hint, node: entry.name };
    });
}

function noteReverts({ nodesToRevert = [] }: ExecutablePlan): readonly GateFinding[] {
  if (nodesToRevert.length === 0) return [];

  const message = `The failed change will be rolled back on ${shortList(nodesToRevert, 8)} first, one node at a time`;
  const hint =
    "Degraded nodes and unavailable apps don't block the rollback, but it still protects etcd quorum and each volume's last copy. A failing check has its own warning, which says whether the rollback waits for it.";
  return [{ code: "revert_first", severity: "info", message, evidence: [], hint }];
}

function gatePendingReboots({ prepared }: ExecutablePlan, found: OperationRecord): readonly GateFinding[] {
  return found.nodes.flatMap((entry): readonly GateFinding[] => {
    const { name } = entry;
    const pending = pendingReboot(unverifiedBaseline(entry), factsIn(prepared.observation, name));
    if (pending === undefined) return [];

    const live = prepared.configs.find((configs) => configs.name === name)?.live;
    const reboots = prepared.nodes.some(({ node, disruptive }) => node.name === name && disruptive);
    if (reboots || live === undefined || sha256(live.config) !== pending.config) return [];

    return [asWarning(pendingRebootFinding(name, pending))];
  });
}

async function gateApps(
  plan: ExecutablePlan,
  { carryover }: OperationRecord,
  source: Abortable & { readonly kubernetes: KubernetesProbe },
): Promise<readonly GateFinding[]> {
  const { observation } = plan.prepared;
  const overdue = carryover.evictedApps.filter(({ isOverdue }) => isOverdue);
  const missing = listMissing(await readAppStatuses(overdue, { ...source, observation }));
  const isAwaited = plan.carryover?.evictedApps.some(({ isOverdue }) => isOverdue);
  const hint = isAwaited ? describeWait(plan) : "The operation won't wait for these apps.";
  // Repairs don't wait for the apps, and reverts only do so afterward.
  const { intent, nodesToRevert = [] } = plan;
  const exempt = [...(intent.repairs ?? []), ...nodesToRevert];
  const nodes = intent.nodes.map(({ node }) => node.name).filter((name) => !exempt.includes(name));
  const holds = { nodes, work: "disruptive" } as const;
  return missing.length === 0 ? [] : [{ ...asWarning(describeMissingApps(missing)), hint, isAwaited, holds }];
}

function describeWait({ nodesToRevert = [] }: ExecutablePlan): string {
  if (nodesToRevert.length > 0) return "The operation waits for these apps after the rollback.";
  return `The operation waits for these apps before it drains a node, and before it is done. ${missingAppsHint}`;
}

/** Adds a revert hint to the plan's first error, if an unverified change may have caused that error. */
export function withRevertHints(
  findings: readonly GateFinding[],
  { nodesToRevert = [] }: ExecutablePlan,
  unfinished: OperationRecord | undefined,
): readonly GateFinding[] {
  const [first, ...others] = findings;
  if (first?.severity !== "error" || obstacleOf(first) === undefined || nodesToRevert.length > 0) return findings;

  // Don't suggest running `sync` while a node is unreachable, because the sync would be refused too.
  const hasUnreachableNode = errorsOf(findings).some(({ code }) => code === "node_unreachable");
  const advice = hasUnreachableNode ? "If a commit caused this, revert it before the next sync." : undefined;
  return [{ ...first, hint: withRevertHint(first.hint, unfinished, advice) }, ...others];
}
