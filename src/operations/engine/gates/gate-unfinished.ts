/** The Lease keeps one journal. Decides whether a new operation may replace the journal of an unfinished one. */
import { pendingInstall } from "../../../diff/install-record.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { OperationIntent } from "../../../health/intent.ts";
import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import { hasStarted, type NodeRecord, type OperationRecord } from "../../state/operation-record.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";

interface Leftover {
  readonly node: string;
  readonly text: string;
  /** Whether the new operation has to include the node. */
  readonly needsOwner: boolean;
}

/** Reports the journal that comes with the lock. It never blocks the repair of a damaged node. */
export function gateUnfinished(
  { prepared, intent }: ExecutablePlan,
  found: OperationRecord | undefined,
): readonly GateFinding[] {
  if (found === undefined || found.nodes.length === 0) return [];
  return [gateLeftovers(found, prepared.observation, intent)];
}

/** Doesn't always refuse, because the new operation is often the repair: a rollback, or a fixed config. */
function gateLeftovers(
  { id, command, requester, nodes }: OperationRecord,
  observation: ClusterObservation,
  intent: OperationIntent,
): GateFinding {
  const title = `${id} (${command}, requested by ${requester})`;
  const finding = { code: "operation_unfinished", evidence: [] } as const;
  const isRepair = (intent.repairs ?? []).length > 0;
  if (observation.kubernetes.kind !== "read" && !isRepair) {
    const message = `Cannot check what the unfinished operation ${title} left: the Kubernetes API doesn't answer`;
    return { ...finding, severity: "error", message, hint: "Try again when it answers." };
  }
  const leftovers = nodes.flatMap((node) => leftoversOf(node, observation));
  const included = intent.traits.keepsCordons ? [] : intent.nodes.map(({ node }) => node.name);
  const orphans = leftovers.filter(({ node, needsOwner }) => needsOwner && !included.includes(node));
  if (orphans.length > 0 && !isRepair) {
    const names = [...new Set(orphans.map(({ node }) => node))].join(", ");
    const hint = `Run \`continue\`, or a command that includes ${names}. To give up on a broken node, use \`kubectl uncordon\`.`;
    return { ...finding, severity: "error", message: describe(`Operation ${title} is unfinished`, orphans), hint };
  }
  return {
    ...finding,
    severity: "warning",
    message: describe(`This operation takes over from the unfinished operation ${title}`, leftovers),
    hint: "That operation can no longer be resumed. Run its command again if you still need it.",
  };
}

function leftoversOf(record: NodeRecord, { nodes, kubernetes }: ClusterObservation): readonly Leftover[] {
  const observed = nodes.find(({ node }) => node.name === record.name);
  if (observed === undefined) return [];
  const facts = observed.reading.kind === "read" ? observed.reading.facts : undefined;
  const known = findKubernetesNode(observed, kubernetes);
  // `kubectl uncordon` leaves our annotation behind.
  const isCordoned = known?.cordon !== undefined && known.unschedulable;
  const leftover = (text: string, needsOwner: boolean) => [{ node: record.name, text, needsOwner }];
  return [
    ...(isCordoned ? leftover("was left cordoned", true) : []),
    ...(facts && record.state === "handed-over" ? leftover("was handed over to another run", true) : []),
    ...(facts && pendingInstall(facts) && hasStarted(record, "install")
      ? leftover("was left with a staged upgrade", false)
      : []),
    ...(facts?.stagedConfig && hasStarted(record, "apply")
      ? leftover("was left with a staged or unconfirmed config", false)
      : []),
  ];
}

function describe(headline: string, leftovers: readonly Leftover[]): string {
  return [headline, ...leftovers.map(({ node, text }) => `${node} ${text}`)].join(". ");
}
