/** The gates that need the command, the diff or the runner's node. All others are in `health/gates/`. */

import type { OperationCommand } from "../chatops/command.ts";
import type { IdentifiedNode } from "../config/identify-nodes.ts";
import { isStaged, pendingInstall } from "../diff/install-record.ts";
import type { UserError } from "../errors.ts";
import type { GateFinding } from "../health/gate.ts";
import type { NodeIntent, OperationIntent } from "../health/intent.ts";
import type { ClusterObservation, NodeFacts } from "../health/observation.ts";
import { factsIn } from "../health/observe-cluster.ts";
import type { BoundPlan } from "./bind-plan.ts";
import { chooseRebootMode } from "./choose-works.ts";
import type { OperationSpec } from "./operation-spec.ts";
import type { RunnerNode } from "./order-nodes.ts";

export function gateUnidentified(nodes: readonly IdentifiedNode[]): readonly GateFinding[] {
  return nodes.flatMap((node) => ("error" in node ? [unplannable(node.name, node.error)] : []));
}

export function unplannable(node: string, { code: cause, message, hint }: UserError): GateFinding {
  const code = cause === "unreachable" ? "node_unreachable" : "config_invalid";
  return { code, severity: "error", message, evidence: [], ...(hint && { hint }), node };
}

/** Up to Talos 1.13 a node refuses a change that needs a reboot. Later versions accept it and delay part of it. */
export function gateApplyMode(mode: string, diffs: BoundPlan["diffs"]): readonly GateFinding[] {
  if (mode !== "no-reboot" && mode !== "try") return [];
  return [...diffs.values()].flatMap((diff): readonly GateFinding[] => {
    if (diff.kind !== "changed" || diff.reboot.kind === "none") return [];
    const { name } = diff.node;
    const isRefused = diff.reboot.kind === "automatic";
    const message = isRefused
      ? `${name} needs a reboot for this config`
      : `Part of this config takes effect on ${name} only after a reboot`;
    const hint = "Apply with `--mode auto`. It drains and reboots the node.";
    const severity = isRefused ? "error" : "warning";
    return [{ code: "reboot_needed", severity, message, evidence: diff.reboot.paths, hint, node: name }];
  });
}

/** A run that takes down its own node is interrupted. */
export function gateRunnerNode({ nodes }: OperationIntent, place: RunnerNode): readonly GateFinding[] {
  const disrupted = nodes.filter(({ disrupts }) => disrupts).length;
  if (place.kind !== "unknown" || disrupted === 0) return [];
  const message = "The runner is on an unknown node of this cluster and may take itself down";
  const hint = "Set NODE_NAME in the runner's pod from status.hostIP or spec.nodeName.";
  const evidence = [`${disrupted} ${disrupted === 1 ? "node goes" : "nodes go"} down`];
  return [{ code: "runner_place_unknown", severity: disrupted > 1 ? "error" : "warning", message, evidence, hint }];
}

/** Finds work that Talos would refuse or do differently, before any node is drained. */
export function gateTalosLimits(
  { command, cluster }: OperationSpec,
  planned: readonly NodeIntent[],
  observation: ClusterObservation,
): readonly GateFinding[] {
  return planned.flatMap((intent) => {
    const facts = factsIn(observation, intent.node.name);
    if (facts === undefined) return [];
    return [
      ...gateContainer(intent, facts),
      ...(command.name === "apply" && command.mode === "try" ? gateTry(intent, facts) : []),
      ...(chooseRebootMode(command, intent.node, cluster) === "powercycle"
        ? gatePowerCycle(intent, command, facts)
        : []),
    ];
  });
}

function gateContainer({ node, disrupts, target }: NodeIntent, { platform }: NodeFacts): readonly GateFinding[] {
  if (platform !== "container" || (!disrupts && target === undefined)) return [];
  const message = `${node.name} runs in a container, where Talos can't reboot, shut down, upgrade or wipe partitions`;
  const hint = `Restart or replace the container instead. To change its config first, use \`apply ${node.name} --mode staged\`.`;
  return [{ code: "platform_unsupported", severity: "error", message, evidence: [], hint, node: node.name }];
}

/** A second try would revert to the first try's config, not to the one on disk. */
function gateTry({ node }: NodeIntent, { stagedConfig }: NodeFacts): readonly GateFinding[] {
  if (!stagedConfig) return [];
  const message = `Cannot try a config on ${node.name}: it has a staged config or a running try`;
  const hint = "Wait for the try to end, or apply without `--mode try`.";
  return [{ code: "staged_config", severity: "error", message, evidence: [], hint, node: node.name }];
}

/** Rollback and reset calls have no reboot mode. Nor has the second reboot of a staged upgrade before Talos 1.13. */
function gatePowerCycle(
  { node, disrupts, target }: NodeIntent,
  command: OperationCommand,
  facts: NodeFacts,
): readonly GateFinding[] {
  const discards = target !== undefined && pendingInstall(facts) !== undefined && !isStaged(facts, target);
  const usesKexec =
    discards ||
    command.name === "rollback" ||
    (command.name === "reset" && command.reboot) ||
    (command.name === "upgrade" && command.stage && disrupts);
  if (!usesKexec) return [];
  const message = `${node.name} may reboot with kexec: Talos has no power cycle option for this ${command.name}`;
  const hint =
    'Turn kexec off first if the node hangs in it: set `kernel.kexec_load_disabled: "1"` in `machine.sysctls`.';
  return [{ code: "powercycle_unsupported", severity: "warning", message, evidence: [], hint, node: node.name }];
}
