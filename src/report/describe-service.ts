/** The first sentences of a notice: whether the cluster still serves, and whether the person has to get up. */

import type { Availability } from "../health/assess-availability.ts";
import { plural } from "../shared/plain-text.ts";

/** For a failure outside an operation, which says nothing about the cluster. */
export const notObserved = "This run can't tell whether the cluster serves. If your apps work, this can wait.";

/** Says how the cluster is, and how urgent that is. */
export function describeService(service: Availability, { needsPerson }: { readonly needsPerson: boolean }): string {
  if (service.kind !== "serves") return `${describeTrouble(service)}${needsPerson ? " Look at it now." : ""}`;

  const { working, total, isAtQuorum } = service;
  const state = `The cluster ${needsPerson ? "still serves" : "serves"}, with ${working} of ${plural(total, "node")} working.`;
  const urgency = needsPerson ? "This can wait until the morning." : "You don't need to do anything.";
  return `${state} ${urgency}${isAtQuorum ? " Don't reboot another control plane node." : ""}`;
}

function describeTrouble(service: Exclude<Availability, { readonly kind: "serves" }>): string {
  switch (service.kind) {
    case "unknown":
      return "The cluster may be down: this run couldn't confirm that it serves.";
    case "api-down":
      return "The Kubernetes API is down, so no pod can start or move.";
    case "no-quorum":
      return "The cluster may be down: too few etcd members are healthy for a quorum.";
    case "lacks-nodes":
      return `Your apps may be down: ${service.usable} of their ${plural(service.total, "node")} can take pods.`;
    case "harmed":
      return `Your apps may be down: ${service.node} takes pods, and has a change that has failed.`;
    case "lacks-apps":
      return `The nodes work, but ${plural(service.count, "app")} didn't come back from a drain.`;
    default:
      return service satisfies never;
  }
}
