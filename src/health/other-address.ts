import type { NodeProblem } from "../diff/live-nodes.ts";
import type { Problem } from "../shared/errors.ts";
import { hasAddress } from "./kubernetes-objects.ts";
import type { KubernetesNode, ObservedNode } from "./observation.ts";

const unreachableKinds: readonly NodeProblem["kind"][] = ["unreachable", "rebooting", "timeout"];

/**
 * Describes a node that is unreachable at its address but Ready in Kubernetes at another, which DHCP can cause.
 *
 * The address hasn't necessarily changed, because a machine can use separate networks for Talos and Kubernetes.
 */
export function describeOtherAddress(
  { node, reading }: ObservedNode,
  kubernetesNode: KubernetesNode | undefined,
): Problem | undefined {
  if (reading.kind !== "problem" || !unreachableKinds.includes(reading.problem.kind)) return undefined;

  const { name, address } = node;
  const isSameIpFamily = (candidate: string) => candidate.includes(":") === address.includes(":");
  const other = kubernetesNode?.addresses.find(isSameIpFamily);
  const isIpAddress = /^[\d.]+$|:/.test(address);
  if (!isIpAddress || other === undefined || !kubernetesNode?.ready || hasAddress(kubernetesNode, address))
    return undefined;

  return {
    message: `${name} is unreachable at ${address}, but is Ready in Kubernetes at ${other}`,
    hint: `If DHCP has moved ${name}, reserve ${address} for it and restart it, or change its address to ${other} in the repository.`,
  };
}
