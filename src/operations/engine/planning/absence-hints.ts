import { formatCommand } from "../../../chatops/format-command.ts";
import { hasOurCordon, isOff } from "../../../health/absent-workers.ts";
import { errorsOf, type GateFinding } from "../../../health/gate.ts";
import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import type { ObservedNode } from "../../../health/observation.ts";
import type { OperationSpec } from "./operation-spec.ts";
import { type AbsenceInputs, isSelectedByName, supportsExcludeFlag, suspectsOf } from "./plan-absent.ts";

/** Adds a workaround to each error about a worker that is down. */
export function withAbsenceHints(
  findings: readonly GateFinding[],
  { command }: OperationSpec,
  inputs: AbsenceInputs,
): readonly GateFinding[] {
  const isDown = ({ code }: GateFinding) => code === "node_unreachable" || code === "node_not_ready";
  const blocking = errorsOf(findings).filter(isDown);
  const workers = inputs.observation.nodes.filter(
    ({ node }) =>
      node.role === "worker" &&
      !isSelectedByName(node.name, inputs) &&
      blocking.some((finding) => finding.node === node.name),
  );
  if (workers.length === 0 || !supportsExcludeFlag(command)) return findings;

  const exclude = [...(command.exclude ?? []), ...workers.map(({ node }) => node.name)];
  const line = formatCommand({ ...command, exclude });
  return findings.map((finding) => {
    const worker = blocking.includes(finding) ? workers.find(({ node }) => node.name === finding.node) : undefined;
    if (worker === undefined) return finding;
    return { ...finding, hint: [finding.hint, describeWorkaround(worker, line, inputs)].filter(Boolean).join(" ") };
  });
}

function describeWorkaround(worker: ObservedNode, line: string, inputs: AbsenceInputs): string {
  const { name } = worker.node;
  const kubernetesNode = findKubernetesNode(worker, inputs.observation.kubernetes);
  const excludeHint = `To proceed without it, run \`${line}\`.`;

  if (kubernetesNode && hasOurCordon(kubernetesNode)) {
    const { unfinished } = inputs;
    const isBlocked = unfinished !== undefined && unfinished !== "unknown" && unfinished.status.kind !== "discarded";
    const steps = isBlocked ? `To proceed without it, run \`abort\` and then \`${line}\`.` : excludeHint;
    return `An operation left ${name} cordoned, and may have broken it. ${steps}`;
  }
  if (inputs.unfinished !== "unknown" && suspectsOf(inputs)(name)) {
    return `An unfinished operation changed ${name}. Check whether that change broke the node. ${excludeHint}`;
  }
  if (kubernetesNode?.ready && worker.reading.kind === "problem") {
    return `Kubernetes shows ${name} as Ready, so check the route to it. ${excludeHint}`;
  }
  if (!isOff(worker, inputs.observation)) return excludeHint;

  const join = kubernetesNode === undefined ? `If ${name} is a new node, boot it and run \`join ${name}\`. ` : "";
  return `${join}${excludeHint} If it is often off, add it to \`operations.mayBeOff\` in the settings.`;
}
