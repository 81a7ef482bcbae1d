/**
 * The table of *obstacles*: the problems that can block an operation, and how the operation reacts to each.
 *
 * The rules take their behavior from this table. To add an obstacle, add a row and its test, and run `npm run
 * generate:docs`. An error without a row refuses or fails the operation.
 */

import type { OperationSettings } from "../../desired/cluster/cluster.ts";
import { asWait, errorsOf, type GateCode, type GateFinding } from "../../health/gate.ts";
import type { Consents } from "../../health/intent.ts";
import { canBeAccepted, withoutOffer } from "../../health/require-consent.ts";
import type { ConsentName } from "../../shared/consents.ts";
import type { ErrorCode } from "../../shared/errors.ts";

/**
 * How an operation reacts to an obstacle:
 * - `harm`: the change caused the problem. Revert the node, and stop.
 * - `not-yet`: the problem may be temporary, as with an unreachable node. Wait, and pause after the timeout.
 * - `accepted`: the command allows the problem with `--allow`. Continue.
 */
export type Meaning = "harm" | "not-yet" | "accepted";

export interface Obstacle {
  /** The description for the generated reference documentation. */
  readonly seen: string;
  readonly meaning: Exclude<Meaning, "accepted">;
  /** The setting that limits the wait. If undefined, the check or step uses its own timeout. */
  readonly limit?: keyof typeof limits;
  readonly consent?: ConsentName;
  /** The codes of the findings and errors that map to this obstacle. Other obstacles come from a node's symptoms. */
  readonly codes?: readonly (GateCode | ErrorCode)[];
  /**
   * Whether a new operation is refused, as the obstacle may need manual intervention. A started operation always waits.
   * `"command"` only refuses a user's command. An automatic sync waits, as the problem may clear before anyone looks.
   */
  readonly refusesStart?: boolean | "command";
}

const limits = { rebootTimeout: "rebootSeconds", restartTimeout: "restartSeconds" } as const;

const table = {
  node_broken: {
    seen: "A changed node has a problem that it didn't have before",
    meaning: "harm",
  },
  controller_failed: {
    seen: "One of Talos' controllers fails with a new config, in a way that it didn't before",
    meaning: "harm",
    consent: "no-effect",
  },
  not_in_effect: {
    seen: "A node's new config doesn't take effect",
    meaning: "harm",
    consent: "no-effect",
  },
  ability_lost: {
    seen: "A changed node fails a probe that it passed before, and the other nodes pass it",
    meaning: "harm",
    consent: "no-effect",
  },
  locked_out: {
    seen: "A node with a new config doesn't accept new connections",
    meaning: "harm",
  },
  node_lost: {
    seen: "A node doesn't come back after a change",
    meaning: "harm",
  },
  nodes_crash: {
    seen: "For the second time, a changed node that isn't under `mayBeOff` rebooted unexpectedly. A power cut counts once",
    meaning: "harm",
  },
  rolled_back: {
    seen: "An upgraded node comes back with its old Talos",
    meaning: "harm",
  },
  check_broken: {
    seen: "A check with `onFailure: revert` passed before a change, and is false after it",
    meaning: "harm",
    consent: "failing-checks",
  },
  broken_elsewhere: {
    seen: "A changed node fails a probe for a possibly unrelated reason (for example, other nodes fail it too), or another node breaks while a config is in try mode",
    meaning: "not-yet",
    limit: "restartTimeout",
  },
  controller_backing_off: {
    seen: "A controller failed with the previous config, and Talos hasn't restarted it yet",
    meaning: "not-yet",
  },
  check_false: {
    seen: "A check is false, or its Job fails",
    meaning: "not-yet",
    codes: ["check_false", "check_matches_nothing"],
  },
  apps_missing: {
    seen: "An app that was ready before a drain hasn't recovered on any node",
    meaning: "not-yet",
    limit: "rebootTimeout",
    codes: ["apps_missing"],
  },
  drain_blocked: {
    seen: "A pod can't be evicted, or a volume can't be detached",
    meaning: "not-yet",
    codes: ["drain_blocked"],
  },
  no_other_host: {
    seen: "The nodes that should take the pods of a drain are unhealthy or cordoned",
    meaning: "not-yet",
    limit: "rebootTimeout",
    codes: ["drain_without_target"],
  },
  budget_exhausted: {
    seen: "A disruption budget blocks the drain of the only node, or a pod has several budgets",
    meaning: "not-yet",
    limit: "rebootTimeout",
    codes: ["budget_blocks_drain"],
    refusesStart: true,
  },
  etcd_settling: {
    seen: "An etcd member is joining or catching up, or the leader has just changed",
    meaning: "not-yet",
    limit: "rebootTimeout",
    codes: ["etcd_lag", "etcd_learner", "etcd_members_differ"],
  },
  storage_held: {
    seen: "Replicated storage can't spare the next node, or its state is unknown",
    meaning: "not-yet",
  },
  other_upgrader: {
    seen: "tuppr or system-upgrade-controller is running an upgrade on a node",
    meaning: "not-yet",
    limit: "rebootTimeout",
    codes: ["upgrader_at_work"],
  },
  no_spare_member: {
    seen: "etcd has no quorum, or would lose it with the next node",
    meaning: "not-yet",
    limit: "rebootTimeout",
    codes: ["etcd_no_leader", "etcd_not_bootstrapped", "etcd_quorum", "etcd_quorum_lost"],
    refusesStart: "command",
  },
  others_down: {
    seen: "Another node is unhealthy, and the next change needs it",
    meaning: "not-yet",
    limit: "rebootTimeout",
    codes: ["node_not_ready", "services_unhealthy", "workers_unavailable"],
    refusesStart: "command",
  },
  damaged: {
    seen: "A node is unhealthy in a way that this operation hasn't caused, and a config could spread the problem",
    meaning: "not-yet",
    limit: "rebootTimeout",
    consent: "unhealthy-nodes",
    codes: ["node_damaged"],
    refusesStart: "command",
  },
  check_unreadable: {
    seen: "A check can't be evaluated, or its Job has no result yet",
    meaning: "not-yet",
    codes: ["check_error", "check_not_run"],
  },
  no_answer: {
    seen: "A node, etcd or the Kubernetes API is unreachable",
    meaning: "not-yet",
    limit: "rebootTimeout",
    codes: [
      "etcd_unreadable",
      "kubernetes_unreachable",
      "kubernetes_unreadable",
      "node_unreachable",
      "unreachable",
      "upgrader_unreadable",
    ],
    refusesStart: true,
  },
} as const satisfies Record<string, Obstacle>;

export type ObstacleName = keyof typeof table;
export const obstacles: Readonly<Record<ObstacleName, Obstacle>> = table;

const byCode = new Map<string, ObstacleName>();
// `Object.keys` doesn't keep the type of the keys.
for (const name of Object.keys(obstacles) as ObstacleName[]) {
  for (const code of obstacles[name].codes ?? []) byCode.set(code, name);
}

/** Finds the obstacle that a finding or an error reports, if it reports one. */
export function obstacleOf({ code }: { readonly code: string }): ObstacleName | undefined {
  return byCode.get(code);
}

/** Returns what an obstacle means for a command with these consents. */
export function meaningOf(name: ObstacleName, { allow = [] }: Pick<Consents, "allow">): Meaning {
  const { meaning, consent } = obstacles[name];
  return consent !== undefined && allow.includes(consent) ? "accepted" : meaning;
}

/** Checks whether the command allows all of these obstacles, so that the caller can skip looking for them. */
export function acceptsAll(names: readonly ObstacleName[], consents: Pick<Consents, "allow">): boolean {
  return names.every((name) => meaningOf(name, consents) === "accepted");
}

/** Returns how many seconds to wait for an obstacle, or 0 if its row has no limit. */
export function limitOf(name: ObstacleName, settings: OperationSettings): number {
  const { limit } = obstacles[name];
  return limit === undefined ? 0 : settings[limits[limit]];
}

/** Downgrades the plan's errors that the operation would wait for to warnings. The remaining errors block the plan. */
export function tolerateTransientErrors(
  findings: readonly GateFinding[],
  { hasStarted, isUnattended }: { readonly hasStarted: boolean; readonly isUnattended?: boolean },
): readonly GateFinding[] {
  const refuses = ({ refusesStart }: Obstacle) => (refusesStart === "command" ? !isUnattended : refusesStart);
  const isWaitedFor = (finding: GateFinding) => {
    const name = obstacleOf(finding);
    return finding.severity === "error" && name !== undefined && (hasStarted || !refuses(obstacles[name]));
  };
  const isBlocked = !hasStarted && errorsOf(findings).some((error) => !isWaitedFor(error) && !canBeAccepted(error));

  return findings.map((finding) => {
    if (!isWaitedFor(finding)) return finding;

    // An automatic sync can't accept a risk, and only the plan of a command knows which flags that command needs.
    const advice = isUnattended ? withoutOffer(finding) : finding;
    // The hint doesn't announce the wait if another error keeps the operation from starting.
    return isBlocked ? { ...asWait(advice), hint: advice.hint } : asWait(advice);
  });
}
