/** The gates that need the command or the runner's node. Gates that only need an observation are in `health/gates/`. */

import type { OperationCommand } from "../../../chatops/command.ts";
import type { IdentifiedNode } from "../../../desired/layouts/identify-nodes.ts";
import { isStaged, pendingInstall } from "../../../diff/install-record.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { NodeIntent, OperationIntent } from "../../../health/intent.ts";
import type { ClusterObservation, NodeFacts } from "../../../health/observation.ts";
import { factsIn } from "../../../health/observe-cluster.ts";
import type { UserError } from "../../../shared/errors.ts";
import { chooseRebootMode } from "../planning/choose-tasks.ts";
import type { OperationSpec } from "../planning/operation-spec.ts";
import type { RunnerNode } from "../planning/order-nodes.ts";

/** Reports an error for each node that couldn't be identified. */
export function gateUnidentified(nodes: readonly IdentifiedNode[]): readonly GateFinding[] {
  return nodes.flatMap((node) => ("error" in node ? [unplannable(node.name, node.error)] : []));
}

/** Turns the reason why a node can't be planned into a finding that blocks the operation. */
export function unplannable(node: string, { code: cause, message, hint }: UserError): GateFinding {
  const code = cause === "unreachable" ? "node_unreachable" : "config_invalid";
  return { code, severity: "error", message, evidence: [], hint, node };
}

/**
 * Reports a runner on an unknown node of the cluster, if any node goes down.
 *
 * A run that takes down its own node is interrupted.
 */
export function gateRunnerNode({ nodes }: OperationIntent, place: RunnerNode): readonly GateFinding[] {
  const disrupted = nodes.filter(({ disrupts }) => disrupts).length;
  if (place.kind !== "unknown" || disrupted === 0) return [];

  const message = "The runner is on an unknown node of this cluster and may take itself down";
  const hint = "Set NODE_NAME in the runner's pod from status.hostIP or spec.nodeName.";
  const evidence = [`${disrupted} ${disrupted === 1 ? "node goes" : "nodes go"} down`];
  return [{ code: "runner_place_unknown", severity: disrupted > 1 ? "error" : "warning", message, evidence, hint }];
}

/** The limits of Talos that apply only to one operation. */
export interface TalosLimits {
  /** Checks a node that changes. */
  readonly gateNode?: (intent: NodeIntent, facts: NodeFacts) => readonly GateFinding[];
  /**
   * Talos triggers the reboot as part of the call, so a power cycle can't be requested.
   * See Talos v1.13.9, api/machine/machine.proto (`ResetRequest`, `RollbackRequest`).
   */
  readonly ignoresRebootMode?: boolean;
}

/** Finds work that Talos would refuse or do differently, before any node is drained. */
export function gateTalosLimits(
  { command, cluster }: OperationSpec,
  planned: readonly NodeIntent[],
  observation: ClusterObservation,
  limits: TalosLimits = {},
): readonly GateFinding[] {
  return planned.flatMap((intent) => {
    const facts = factsIn(observation, intent.node.name);
    if (facts === undefined) return [];

    const findings = [...gateContainer(intent, facts), ...(limits.gateNode?.(intent, facts) ?? [])];
    if (chooseRebootMode(command, intent.node, cluster) === "powercycle") {
      findings.push(...gatePowerCycle(intent, command, facts, limits));
    }
    return findings;
  });
}

/** Refuses work that a container can't do. See Talos v1.13.9, internal/app/machined/pkg/runtime/mode.go. */
function gateContainer({ node, disrupts, target }: NodeIntent, { platform }: NodeFacts): readonly GateFinding[] {
  if (platform !== "container" || (!disrupts && target === undefined)) return [];

  const message = `${node.name} runs in a container, where Talos can't reboot, shut down, upgrade or wipe partitions`;
  const hint = `Restart or replace the container instead. To change its config first, use \`apply ${node.name} --mode staged\`.`;
  return [{ code: "platform_unsupported", severity: "error", message, evidence: [], hint, node: node.name }];
}

/** Warns if the node can't get the power cycle that was asked for. */
function gatePowerCycle(
  { node, disrupts, target }: NodeIntent,
  command: OperationCommand,
  facts: NodeFacts,
  { ignoresRebootMode }: TalosLimits,
): readonly GateFinding[] {
  const discardsPendingInstall =
    target !== undefined && pendingInstall(facts) !== undefined && !isStaged(facts, target);
  const usesKexec = discardsPendingInstall || (ignoresRebootMode && disrupts);
  if (!usesKexec) return [];

  const message = `${node.name} may reboot with kexec: Talos has no power cycle option for this ${command.name}`;
  const hint =
    'Disable kexec first if the node hangs during kexec: set `kernel.kexec_load_disabled: "1"` in `machine.sysctls`.';
  return [{ code: "powercycle_unsupported", severity: "warning", message, evidence: [], hint, node: node.name }];
}
