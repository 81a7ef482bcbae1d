/**
 * Warns of each safeguard that a flag of the command disables for the whole operation.
 *
 * A flag that only accepts one finding, such as `--allow downgrade`, has no row, because that finding names the risk.
 */

import type { OperationCommand } from "../../../chatops/command.ts";
import type { Cluster } from "../../../desired/cluster/cluster.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { rollsOutConfig } from "../../../health/intent.ts";
import { endpoint } from "../../../health/node-probes/endpoint.ts";
import type { ConsentName } from "../../../shared/consents.ts";
import { lastingRisks, risksAfterBoot, risksOnNetwork } from "../../rules/can-revert.ts";
import { takesEffect } from "../../state/planned-task.ts";
import { changingTasks, type ExecutablePlan, hasDisruptiveWork, listDisruptions } from "../planning/executable-plan.ts";
import { listNetworkTasks } from "./gate-network.ts";

interface Safeguard {
  /** Lists the command's flags that disable the safeguard. */
  readonly flagsOf: (command: OperationCommand) => readonly string[];
  /** Checks whether the safeguard would protect this plan. Default: it would. */
  readonly applies?: (plan: ExecutablePlan, cluster: Cluster) => boolean;
  /** Completes "With <flags>, ". */
  readonly effect: string;
  readonly evidence?: readonly string[];
  /** What can go wrong without the safeguard. */
  readonly risk: string;
}

const allows =
  (names: readonly ConsentName[]) =>
  ({ allow = [] }: OperationCommand) =>
    allow.filter((name) => names.includes(name)).map((name) => `--allow ${name}`);

/** Lists the flags whose value is set. */
const given = (flags: Readonly<Record<string, unknown>>) => Object.keys(flags).filter((flag) => flags[flag]);

const hasMode = (command: OperationCommand, mode: string) => command.name === "apply" && command.mode === mode;

const canRollBack = ({ prepared }: ExecutablePlan, { operations }: Cluster) =>
  operations.autoRevert && Boolean(prepared.canaries?.length);

const takesNodeDown = (plan: ExecutablePlan) => listDisruptions(plan).length > 0;

const safeguards: readonly Safeguard[] = [
  {
    flagsOf: allows(["no-effect"]),
    effect: "the operation doesn't verify that the change works, only that each node stays healthy",
    evidence: [
      "no check that the config takes effect, or that Talos' controllers accept it",
      "no probes, such as for DNS, registries, time servers and DaemonSet pods",
      "no test pod, and no test of a changed controller manager or scheduler",
    ],
    risk: "A fault, such as a wrong nameserver or a broken pod network, can reach every node. Make other changes separately, without this flag.",
  },
  {
    flagsOf: allows(["failing-checks"]),
    applies: (plan, cluster) =>
      canRollBack(plan, cluster) && cluster.checks.some(({ onFailure }) => onFailure === "revert"),
    effect: "no check causes a rollback",
    risk: "If the change breaks a check with `onFailure: revert`, the operation only pauses.",
  },
  {
    flagsOf: allows(["unhealthy-nodes"]),
    applies: ({ intent }) => rollsOutConfig(intent),
    effect:
      "no unhealthy node blocks a change without a reboot, even if it only becomes unhealthy during the operation",
    risk: "A faulty config can reach the remaining nodes, including the etcd members that the quorum needs.",
  },
  {
    flagsOf: allows(lastingRisks),
    applies: canRollBack,
    effect: "a node isn't rolled back once it has passed verification",
    risk: "If the change turns out to be faulty later, the earlier nodes keep it.",
  },
  {
    flagsOf: allows(risksAfterBoot),
    applies: (plan, cluster) => canRollBack(plan, cluster) && takesNodeDown(plan),
    effect: "a node isn't rolled back once it has rebooted and passed verification",
    risk: "If the change turns out to be faulty later, the earlier nodes keep it.",
  },
  {
    flagsOf: allows(risksOnNetwork),
    applies: (plan, cluster) => canRollBack(plan, cluster) && listNetworkTasks(plan).length > 1,
    effect: "a confirmed network change isn't rolled back after later changes or `continue`",
    risk: "If it takes the first node offline by then, the other nodes can follow.",
  },
  {
    flagsOf: allows(endpoint.consents ?? []),
    effect: "the operation doesn't test that the cluster's endpoint stays reachable",
    risk: "Check it yourself afterward.",
  },
  {
    flagsOf: allows(["control-plane"]),
    effect: "the operation doesn't require that the runner still reaches a changed node's API server",
    risk: "An API server that no longer accepts connections can go unnoticed.",
  },
  {
    flagsOf: allows(["extensions"]),
    applies: ({ intent }) => intent.nodes.some(({ target }) => target?.image),
    effect: "the operation doesn't check that a node keeps its extensions",
    risk: "A custom image can lack a storage or network driver.",
  },
  {
    flagsOf: ({ withoutLock }) => given({ "--without-lock": withoutLock }),
    effect: "the operation doesn't stop while the Kubernetes API is down",
    evidence: [
      "while it is down: no lock, no drain, no health checks, no wait for apps, and no Jobs",
      "no wait if the state of tuppr or system-upgrade-controller can't be read",
    ],
    risk: "If the operation takes a node down in that state, a database or storage that only your checks protect can lose data.",
  },
  {
    flagsOf: (command) =>
      given({ "--no-drain": command.noDrain, "--force": command.name === "shutdown" && command.force }),
    applies: takesNodeDown,
    effect: "no disruption budget keeps a node from going down, and its volumes aren't detached first",
    risk: "If a budget protects a database or storage, this can lose data.",
  },
  {
    flagsOf: ({ drainExclude, drainDelete }) =>
      given({ "--drain-exclude": drainExclude?.length, "--drain-delete": drainDelete?.length }),
    applies: takesNodeDown,
    effect: "disruption budgets don't protect the selected pods",
    risk: "This includes the pods that only match by the time of the drain. If they keep replicated data, it can be lost.",
  },
  {
    flagsOf: (command) => given({ "--now": command.name === "sync" && command.now }),
    applies: (plan, { windows }) => Boolean(windows?.length) && hasDisruptiveWork(plan),
    effect: "the operation ignores the maintenance windows",
    risk: "Reboots and Kubernetes upgrades start as soon as the plan is approved.",
  },
  {
    flagsOf: (command) => given({ "--mode no-reboot": hasMode(command, "no-reboot") }),
    effect: "the config isn't applied in Talos' try mode",
    risk: "If it makes a node unreachable, Talos doesn't restore the previous config.",
  },
  {
    flagsOf: (command) =>
      given({ "--mode staged": hasMode(command, "staged"), "--stage": command.name === "upgrade" && command.stage }),
    // Before Talos 1.13, `--stage` reboots the node, and the upgrade is verified as usual.
    applies: (plan) => !changingTasks(plan).every(takesEffect),
    effect: "this operation doesn't verify the change, and can't roll it back",
    risk: "The change takes effect at a node's next boot, even after a power cut.",
  },
];

/** Returns one warning for each safeguard that is disabled. Empty unless a rollout changes or verifies a node. */
export function gateFlags(plan: ExecutablePlan, cluster: Cluster): readonly GateFinding[] {
  if (changingTasks(plan).length === 0 && !plan.unverifiedNodes?.length) return [];

  return safeguards.flatMap(({ flagsOf, applies, effect, evidence = [], risk }) => {
    const flags = flagsOf(plan.prepared.command);
    if (flags.length === 0 || applies?.(plan, cluster) === false) return [];

    const message = `With ${flags.join(" and ")}, ${effect}`;
    return { code: "safeguard_off", severity: "warning", message, evidence, hint: risk };
  });
}
