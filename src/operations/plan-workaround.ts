/** Finds a command that can still change the other nodes while a control plane node is unreachable. */

import type { Command, OperationCommandOf } from "../chatops/command.ts";
import { formatCommand } from "../chatops/format-command.ts";
import type { Node } from "../desired/cluster/cluster.ts";
import { changesOnlyInstaller } from "../diff/changes-only-installer.ts";
import { errorsOf, type GateCode, type GateFinding } from "../health/gate.ts";
import type { Abortable } from "../health/probes.ts";
import { ignoreUserError } from "../shared/errors.ts";
import { applyOperation } from "./apply/definition.ts";
import { readLock } from "./engine/gates/gate-lock.ts";
import { gateUnfinished } from "./engine/gates/gate-unfinished.ts";
import type { OperationPlan, OperationSpec, PreparePorts } from "./engine/planning/operation-spec.ts";
import { prepare } from "./engine/prepare.ts";
import { transitionStatus } from "./state/operation-status.ts";

type Apply = Command & OperationCommandOf<"apply">;

/** The errors that a missing control plane node causes. */
const causedCodes: readonly GateCode[] = ["etcd_quorum", "node_unreachable", "operation_unfinished"];

/**
 * Adds a workaround hint to a `sync` or `apply` that is refused because a control plane node is unreachable.
 *
 * The suggested command is planned first, and is only offered if it passes every gate.
 */
export async function withWorkaround(
  plan: OperationPlan,
  spec: OperationSpec,
  ports: PreparePorts,
  abortable: Abortable,
): Promise<OperationPlan> {
  const unreachable = listUnreachableControlPlanes(plan);
  const errors = errorsOf(plan.findings);
  const refusal = errors.find(({ code }) => causedCodes.includes(code));
  const needsOnlyConsent = errors.every(({ consent }) => consent);
  if (unreachable.length === 0 || refusal === undefined || needsOnlyConsent) return plan;

  const command = applyToOthers(plan);
  const steps = command && (await findSteps({ ...spec, command }, plan, ports, abortable).catch(ignoreUserError));
  if (steps === undefined) return plan;

  const hint = `If you can't bring ${unreachable.join(", ")} back yet, and this config didn't cause the outage, you can change the other nodes without a reboot: run ${steps}.`;
  const others = plan.findings.filter((finding) => finding !== refusal).map(withoutFutileHint);
  const lead = withoutFutileHint(refusal);
  return { ...plan, findings: [{ ...lead, hint: [lead.hint, hint].filter(Boolean).join(" ") }, ...others] };
}

function listUnreachableControlPlanes({ observation }: OperationPlan): readonly string[] {
  const unreachable = observation.nodes.filter(
    ({ node, reading }) => node.role === "controlplane" && reading.kind !== "read",
  );
  return unreachable.map(({ node }) => node.name);
}

/**
 * Builds the `apply` for the command's nodes whose config changes without a reboot.
 * A new installer image alone doesn't count, because `apply` doesn't upgrade Talos.
 */
function applyToOthers({ command, safe, observation }: OperationPlan): Apply | undefined {
  if (command.name !== "sync" && command.name !== "apply") return undefined;

  const changing = safe.nodes.filter(
    (diff) =>
      diff.kind === "changed" &&
      diff.documents.length > 0 &&
      !changesOnlyInstaller(diff.documents) &&
      diff.reboot.kind === "none",
  );
  const names = new Set<string>(changing.map(({ name }) => name));
  const allNodes = observation.nodes.map(({ node }) => node);
  const nodes = toSelectors(names, allNodes);
  if (nodes.length === 0) return undefined;

  const { allow, dryRun } = command;
  const { cluster, commit }: Command = command;
  const mode = command.name === "apply" && command.mode !== "powercycle" ? command.mode : "auto";
  return { name: "apply", nodes, mode, allow, cluster, commit, dryRun, acceptDowntime: false, withoutLock: false };
}

/** Converts node names to selectors. Uses `workers` if possible, because many names wouldn't fit in a command. */
function toSelectors(names: ReadonlySet<string>, nodes: readonly Node[]): readonly string[] {
  const workers = nodes.filter(({ role }) => role === "worker").map(({ name }) => name);
  const hasAllWorkers = workers.length > 1 && workers.every((name) => names.has(name));
  const selectors = nodes.filter(({ name }) => names.has(name)).map(({ name }) => name);
  return hasAllWorkers ? [...selectors.filter((name) => !workers.includes(name)), "workers"] : selectors;
}

/**
 * Plans the workaround as if `abort` had run, and returns the commands to suggest.
 * Returns undefined if the lock is unavailable, or the plan has an error that `--allow` can't override.
 */
async function findSteps(
  spec: OperationSpec<Apply>,
  { observation }: OperationPlan,
  ports: PreparePorts,
  { signal }: Abortable,
): Promise<string | undefined> {
  const currentLock = await readLock(observation, ports.access, { signal });
  const isIdle = currentLock.kind === "free" || (currentLock.kind === "operation" && currentLock.expired);
  if (!isIdle) return undefined;

  const lock = {
    ...currentLock,
    record: currentLock.record && transitionStatus(currentLock.record, { kind: "discard", by: spec.requester }),
  };
  // A user will run this command without having seen its plan, and is refused where an automatic sync would wait.
  const workaround = { ...spec, commandText: formatCommand(spec.command), diff: undefined, isReviewed: false };
  const plan = await prepare(applyOperation, workaround, { ...ports, isUnattended: false }, { signal, lock });
  const errors = errorsOf(plan.prepared.findings);
  if (!errors.every(({ consent }) => consent)) return undefined;

  const allow = [...new Set([...(spec.command.allow ?? []), ...errors.flatMap(({ consent }) => consent ?? [])])].sort();
  const line = `\`${formatCommand({ ...spec.command, allow: allow.length > 0 ? allow : undefined })}\``;
  const needsAbort = errorsOf(gateUnfinished(plan, currentLock.record)).length > 0;
  return needsAbort ? `\`abort\` to discard the unfinished operation, and then ${line}` : line;
}

/** Removes a hint to retry with a consent or after `abort`, because the retry would be refused too. */
function withoutFutileHint(finding: GateFinding): GateFinding {
  const { severity, code, consent } = finding;
  const isDeadEnd = severity === "error" && (consent === "unhealthy-nodes" || code === "operation_unfinished");
  return isDeadEnd ? { ...finding, consent: undefined, hint: undefined } : finding;
}
