/** Explains permissions and required approvals, for `/talos can` and `/talos whoami`. */
import type { Command, CommandName } from "./command.ts";
import { commandTable, isApprovable, riskOf } from "./command-table.ts";
import { decideEach, decidePermission, minRoleOf, type PermissionDecision } from "./decide-permission.ts";
import { isRuled, type NodeRole, type Person, type RepositoryRole, type ResolvedRule } from "./permission.ts";

export interface PermissionExplanation {
  readonly decision: PermissionDecision;
  readonly rules: readonly DecidingRule[];
  readonly approval: NeededApproval;
}

export interface DecidingRule {
  /** Position in the settings, from 1. */
  readonly number: number;
  /** The node roles that this rule decides. Empty if the command has no nodes. */
  readonly nodes: readonly NodeRole[];
  /** Whether it allows this person. */
  readonly lets: boolean;
  /** The minimum repository role. */
  readonly role?: RepositoryRole;
  readonly users: readonly string[];
  readonly teams: readonly string[];
}

export type NeededApproval =
  | { readonly kind: "none" }
  | { readonly kind: "cli" }
  /** `byAnother`: the requester can't approve. */
  | { readonly kind: "environment"; readonly environment?: string; readonly byAnother: boolean }
  | { readonly kind: "comment"; readonly byAnother: true }
  /** The same approval as the operation that is resumed. */
  | { readonly kind: "as-before" };

export interface ClusterRules {
  readonly rules: readonly ResolvedRule[];
  readonly approvals: {
    readonly change: "environment" | "comment" | "none";
    readonly destroy: "environment" | "comment" | "cli";
  };
  readonly environment?: string;
}

export function explainPermission(
  command: Command,
  person: Person,
  cluster: ClusterRules,
  nodeRoles: readonly (NodeRole | undefined)[],
): PermissionExplanation {
  return {
    decision: decidePermission(command, person, cluster.rules, nodeRoles),
    rules: findDeciding(command, person, cluster.rules, nodeRoles),
    approval: approvalOf(command, cluster),
  };
}

function findDeciding(
  command: Command,
  person: Person,
  rules: readonly ResolvedRule[],
  nodeRoles: readonly (NodeRole | undefined)[],
): readonly DecidingRule[] {
  const subject = { name: command.name, risk: riskOf(command) };
  if (!isRuled(subject)) return [];
  const decisions = decideEach(subject, person, rules, nodeRoles);
  return rules.flatMap((rule, index): readonly DecidingRule[] => {
    const own = decisions.filter(({ decision }) => decision.rule === index + 1);
    if (own.length === 0) return [];
    const role = minRoleOf(rule, person);
    return [
      {
        number: index + 1,
        nodes: own.flatMap(({ nodes }) => (nodes === undefined ? [] : [nodes])),
        lets: own.every(({ decision }) => decision.kind === "allowed"),
        ...(role !== undefined && { role }),
        users: rule.users ?? [],
        teams: rule.teams ?? [],
      },
    ];
  });
}

function approvalOf(command: Command, cluster: ClusterRules): NeededApproval {
  if (command.name === "continue") return { kind: "as-before" };
  if (!isApprovable(command)) return { kind: "none" };
  return neededApproval(riskOf(command) === "destroy" ? "destroy" : "change", cluster);
}

function neededApproval(risk: "change" | "destroy", { approvals, environment }: ClusterRules): NeededApproval {
  const kind = approvals[risk];
  if (kind === "none" || kind === "cli") return { kind };
  if (kind === "comment") return { kind, byAnother: true };
  return { kind, ...(environment !== undefined && { environment }), byAnother: risk === "destroy" };
}

export interface AllowedCommands {
  /** Allowed on nodes of any role, or for the cluster as a whole. */
  readonly everywhere: readonly CommandName[];
  readonly controlPlanes: readonly CommandName[];
  readonly workers: readonly CommandName[];
  /** Only the risks for which the person may run a command. */
  readonly approvals: readonly { readonly risk: "change" | "destroy"; readonly approval: NeededApproval }[];
}

export function describeRights(person: Person, cluster: ClusterRules): AllowedCommands {
  const { rules } = cluster;
  const rights = commandTable.filter(isRuled).map(({ name, risk, args }) => {
    const may = (role: "controlplane" | "worker") =>
      decidePermission({ name }, person, rules, [role]).kind === "allowed";
    const isForNodes = args.some(({ kind }) => kind === "node" || kind === "nodes");
    const whole = decidePermission({ name }, person, rules, []).kind === "allowed";
    return isForNodes
      ? { name, risk, controlplane: may("controlplane"), worker: may("worker") }
      : { name, risk, controlplane: whole, worker: whole };
  });
  const names = (wants: { controlplane: boolean; worker: boolean }) =>
    rights
      .filter(({ controlplane, worker }) => controlplane === wants.controlplane && worker === wants.worker)
      .map(({ name }) => name);
  return {
    everywhere: names({ controlplane: true, worker: true }),
    controlPlanes: names({ controlplane: true, worker: false }),
    workers: names({ controlplane: false, worker: true }),
    approvals: (["change", "destroy"] as const)
      .filter((risk) => rights.some((right) => right.risk === risk && (right.controlplane || right.worker)))
      .map((risk) => ({ risk, approval: neededApproval(risk, cluster) })),
  };
}
