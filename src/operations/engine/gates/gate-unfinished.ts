/** The Lease keeps one journal. Decides whether a new operation may replace the journal of an unfinished one. */

import { formatCommand } from "../../../chatops/format-command.ts";
import { commandToFinish, withoutAcceptance } from "../../../chatops/narrow-command.ts";
import { pendingInstall } from "../../../diff/install-record.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { OperationIntent } from "../../../health/intent.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import { hasOurCordon } from "../../rules/rollout-scope.ts";
import { hasSentConfig } from "../../state/node-attempt.ts";
import { isFinished, type NodeRecord, type OperationRecord } from "../../state/operation-record.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";

interface Leftover {
  readonly node: string;
  readonly text: string;
  /** Whether the new operation has to include the node. */
  readonly needsOwner: boolean;
}

/** Reports an unfinished operation that was found in the Lease. Never blocks the repair of an unhealthy node. */
export function gateUnfinished(
  { prepared, intent, nodesToRevert }: ExecutablePlan,
  found: OperationRecord | undefined,
): readonly GateFinding[] {
  if (found === undefined || found.nodes.length === 0) return [];

  const finding = gateLeftovers(found, prepared.observation, intent);
  // If the plan reverts or repeats the failed operation, don't suggest finishing that operation.
  const repeats = [withoutAcceptance(found.command), commandToFinish(found.command, found.nodes, isFinished)].map(
    withoutPin,
  );
  const command = withoutPin(withoutAcceptance(formatCommand({ ...prepared.command, dryRun: false })));
  const isRepeat = found.status.kind !== "discarded" && repeats.includes(command);
  const needsNoHint = isRepeat || Boolean(nodesToRevert?.length);
  return [needsNoHint && finding.severity !== "error" ? { ...finding, hint: undefined } : finding];
}

const withoutPin = (command: string) => command.replace(/ @\S+$/, "");

/**
 * Refuses an operation that would abandon a cordoned or handed over node before `abort`, and otherwise warns.
 * After `abort`, it warns only of what is left on nodes that the new operation doesn't include.
 *
 * Doesn't always refuse, because the new operation is often the repair: a rollback, or a fixed config.
 */
function gateLeftovers(
  { id, command, requester, nodes, status }: OperationRecord,
  observation: ClusterObservation,
  intent: OperationIntent,
): GateFinding {
  const title = `${id} (${command}, requested by ${requester})`;
  const finding = { code: "operation_unfinished", evidence: [] } as const;
  const isRepair = (intent.repairs ?? []).length > 0;
  if (observation.kubernetes.kind !== "read" && !isRepair) {
    const message = `Cannot check what the unfinished operation ${title} left: the Kubernetes API is unreachable`;
    return { ...finding, severity: "error", message, hint: "Try again when the API is available." };
  }

  const leftovers = nodes.flatMap((node) => leftoversOf(node, observation));
  const returnedToService = intent.traits.keepsCordons ? [] : intent.nodes.map(({ node }) => node.name);
  const orphans = leftovers.filter(({ node, needsOwner }) => needsOwner && !returnedToService.includes(node));
  if (status.kind === "discarded") {
    const message = describe(`This operation takes over from ${title}, which ${status.by} aborted`, leftovers);
    const isSettled = leftovers.every(({ node }) => returnedToService.includes(node));
    if (isSettled) return { ...finding, severity: "info", message };
    return { ...finding, severity: "warning", message, hint: "Run `sync` when those nodes are healthy." };
  }
  if (orphans.length > 0 && !isRepair) {
    const names = [...new Set(orphans.map(({ node }) => node))].join(", ");
    const hint = `Run \`continue\`, or a command that includes ${names}. To discard the operation, run \`abort\` and then \`<command>\`.`;
    return { ...finding, severity: "error", message: describe(`Operation ${title} is unfinished`, orphans), hint };
  }

  return {
    ...finding,
    severity: "warning",
    message: describe(`This operation takes over from the unfinished operation ${title}`, leftovers),
    hint: `The unfinished operation won't be resumed. If it had other nodes or changes, run \`${commandToFinish(command, nodes, isFinished)}\` afterwards.`,
  };
}

/** Lists what the unfinished operation has left on one node. */
function leftoversOf(record: NodeRecord, observation: ClusterObservation): readonly Leftover[] {
  const observed = observation.nodes.find(({ node }) => node.name === record.name);
  if (observed === undefined) return [];

  const facts = observed.reading.kind === "read" ? observed.reading.facts : undefined;

  const leftovers: Leftover[] = [];
  const node = record.name;
  if (hasOurCordon(observed, observation)) leftovers.push({ node, text: "was left cordoned", needsOwner: true });
  if (facts === undefined) return leftovers;

  if (record.phase.kind === "handed-over") {
    leftovers.push({ node, text: "was left for another runner", needsOwner: true });
  }
  if (pendingInstall(facts) && record.attempt?.hasInstalled) {
    leftovers.push({ node, text: "was left with a staged upgrade", needsOwner: false });
  }
  if (facts.stagedConfig && hasSentConfig(record)) {
    leftovers.push({ node, text: "was left with a staged or unconfirmed config", needsOwner: false });
  }
  return leftovers;
}

function describe(headline: string, leftovers: readonly Leftover[]): string {
  return [headline, ...leftovers.map(({ node, text }) => `${node} ${text}`)].join(". ");
}
