/** Explains permissions and required approvals, for `/talos whoami`. */
import type { CommandName } from "./command.ts";
import { commandTable } from "./command-table.ts";
import { decidePermission } from "./decide-permission.ts";
import { isSubjectToRules, type Person, type ResolvedRule } from "./permission.ts";

export type NeededApproval =
  | { readonly kind: "none" }
  | { readonly kind: "cli" }
  /** `byAnother` means that someone other than the requester must approve. */
  | { readonly kind: "environment"; readonly environment?: string; readonly byAnother: boolean }
  | { readonly kind: "comment"; readonly byAnother: true };

export interface ClusterRules {
  readonly rules: readonly ResolvedRule[];
  readonly approvals: {
    readonly change: "environment" | "comment" | "none";
    readonly destroy: "environment" | "comment" | "cli";
  };
  readonly environment?: string;
}

function neededApproval(risk: "change" | "destroy", { approvals, environment }: ClusterRules): NeededApproval {
  const kind = approvals[risk];
  if (kind === "none" || kind === "cli") return { kind };
  if (kind === "comment") return { kind, byAnother: true };
  return { kind, environment, byAnother: risk === "destroy" };
}

export interface AllowedCommands {
  /** The commands that are allowed on nodes of both roles, or for the cluster as a whole. */
  readonly everywhere: readonly CommandName[];
  readonly controlPlanes: readonly CommandName[];
  readonly workers: readonly CommandName[];
  /** The required approval for each risk level at which the user may run a command. */
  readonly approvals: readonly { readonly risk: "change" | "destroy"; readonly approval: NeededApproval }[];
}

/** Lists the commands that a user may run on a cluster, by node role, and the required approvals. */
export function describeRights(person: Person, cluster: ClusterRules): AllowedCommands {
  const { rules } = cluster;
  const rights = commandTable.filter(isSubjectToRules).map(({ name, risk, args }) => {
    const mayRunOn = (role: "controlplane" | "worker") =>
      decidePermission({ name }, person, rules, [role]).kind === "allowed";
    const isForNodes = args.some(({ kind }) => kind === "node" || kind === "nodes");
    const mayRunOnCluster = decidePermission({ name }, person, rules, []).kind === "allowed";
    if (isForNodes) return { name, risk, controlplane: mayRunOn("controlplane"), worker: mayRunOn("worker") };
    return { name, risk, controlplane: mayRunOnCluster, worker: mayRunOnCluster };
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
