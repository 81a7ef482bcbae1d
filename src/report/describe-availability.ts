/** The part of a notice that says whether the cluster is available, and how urgent the problem is. */

import type { Availability } from "../health/assess-availability.ts";
import { plural, shortList } from "../shared/plain-text.ts";

/** The text for a failure outside an operation, when the cluster's health is unknown. */
export const notObserved = "The cluster's health wasn't checked. If your apps are working, this isn't urgent.";

/** The text for an operation that may have changed a node, and whose run couldn't read the cluster afterward. */
export const stateUnknown = "The cluster's state is unknown, because this run ended before it could check.";

/** Describes the cluster's availability. With `requiresAction`, also says whether the required action is urgent. */
export function describeAvailability(
  availability: Availability,
  { requiresAction }: { readonly requiresAction: boolean },
): string {
  if (availability.kind !== "serves")
    return `${describeTrouble(availability)}${requiresAction ? " This is urgent." : ""}`;

  const { working, total, isAtQuorum } = availability;
  const state = `The cluster is ${requiresAction ? "still " : ""}available (${working} of ${plural(total, "node")} ready)`;
  const urgency = requiresAction ? "so this isn't urgent." : "and no action is required.";
  return `${state}, ${urgency}${isAtQuorum ? " Don't reboot another control plane node until etcd has recovered." : ""}`;
}

function describeTrouble(availability: Exclude<Availability, { readonly kind: "serves" }>): string {
  switch (availability.kind) {
    case "unknown":
      return "The cluster may be down: this run couldn't confirm that it is available.";
    case "api-down":
      return "The Kubernetes API is down, so no pod can start or move.";
    case "no-quorum":
      return "The cluster may be down: too few etcd members are healthy for a quorum.";
    case "lacks-nodes":
      return `Your apps may be down: ${availability.usable} of ${plural(availability.total, "node")} can run them.`;
    case "harmed":
      return `Your apps may be down: ${availability.node} still has the faulty change and is accepting pods.`;
    case "lacks-apps":
      return `The nodes are ready, but ${shortList(availability.apps, 4)} didn't recover after a drain.`;
    case "lacks-storage":
      return `Your apps may be down: ${availability.outage}.`;
    default:
      return availability satisfies never;
  }
}
