/** Runs an operation: acquires the lock, plans again, compares with the approved plan, and executes the plan. */

import { createHash } from "node:crypto";
import type { Command } from "../chatops/command.ts";
import { planIdOf } from "../diff/digest-plan.ts";
import { withoutUselessOffers } from "../health/require-consent.ts";
import { acquireLock, awaitLock } from "./engine/acquire-lock.ts";
import { executePlan, openOperation, refuse } from "./engine/execute-plan.ts";
import { passesPersonLock } from "./engine/gates/gate-lock.ts";
import { beforeApproval } from "./engine/planning/before-approval.ts";
import { changedParts, jobsPart, planChanged } from "./engine/planning/compare-digests.ts";
import type {
  ApprovedPlan,
  OperateOptions,
  OperatePorts,
  OperationPlan,
  OperationResult,
  OperationSpec,
  PreparePorts,
} from "./engine/planning/operation-spec.ts";
import { repairsApi } from "./engine/planning/plan-repair.ts";
import { prepare, prepareWithRetries } from "./engine/prepare.ts";
import { reasonOf } from "./execution/execution.ts";
import { releaseOnError } from "./execution/journal.ts";
import { withWorkaround } from "./plan-workaround.ts";
import { objectTitle } from "./state/object-change.ts";
import { compactTime } from "./steps/take-snapshot.ts";
import { definitionOf } from "./table.ts";

export { type ContinueRequest, continueOperation } from "./continue-operation.ts";
export type * from "./engine/planning/operation-spec.ts";

/**
 * Plans an operation for approval, without changing anything. Problems with nodes are reported as findings.
 *
 * @throws UserError for unknown nodes, invalid settings or templates
 */
export async function prepareOperation(
  spec: OperationSpec,
  ports: PreparePorts,
  { signal }: { readonly signal: AbortSignal },
): Promise<OperationPlan> {
  const access = { ...ports.access, registry: beforeApproval(ports.access.registry, spec) };
  const limited = { ...ports, access };
  const command: Command = spec.command;
  const isReviewed = spec.isReviewed || command.planId !== undefined;
  const { prepared } = await prepare(definitionOf(spec.command), { ...spec, isReviewed }, limited, { signal });
  const plan = await withWorkaround(prepared, spec, limited, { signal });
  return withId({ ...plan, findings: withoutUselessOffers(plan.findings) }, spec);
}

/** Adds the plan's ID, and an error if the command refers to a different plan ID. */
function withId(plan: OperationPlan, spec: OperationSpec): OperationPlan {
  const command: Command = spec.command;
  // A suggested command can add a consent that changes the action on an object, so the ID only covers object names.
  const others = [
    plan.digest.parts[jobsPart],
    plan.objects?.map(objectTitle).sort(),
    ...(plan.handChanges ?? []).map(({ id }) => id),
  ];
  const id = planIdOf(plan.configs, others, spec.defaultBranch && spec.files.revision);
  if (id !== undefined) plan.redactor.allow(id);
  if (command.planId === undefined || command.planId === id) return { ...plan, id };

  const message = "The plan has changed since this command was offered";
  const hint = "Read the new plan, then run `<command>`.";
  return {
    ...plan,
    id,
    findings: [{ code: "plan_outdated", severity: "error", message, hint, evidence: [] }, ...plan.findings],
  };
}

/**
 * Acquires the lock, plans again, and executes the plan if it is still the approved one.
 *
 * Every outcome is returned, including a refusal. Errors during planning and internal errors are thrown.
 * @param approval undefined if none is required
 */
export async function operate(
  given: OperationSpec,
  ports: OperatePorts,
  approval: ApprovedPlan | undefined,
  options: OperateOptions,
): Promise<OperationResult> {
  // The digest covers the live configs, so an approved plan already accounts for every manual change.
  const spec = { ...given, isReviewed: approval !== undefined };
  let { lock, plan } = await lockAndPlan(spec, ports, options);
  // The Kubernetes API may only be restarting, so wait and try again before a repair proceeds without the lock.
  if (lock.kind === "unreachable" && repairsApi(plan)) {
    await awaitLock(spec, plan.prepared.observation, ports, options);
    ({ lock, plan } = await lockAndPlan(spec, ports, options));
  }

  const startedAt = ports.clock.now();
  const id = operationId(spec.command.name, startedAt, ports.holder.identity);
  const hasQueued = lock.kind === "held" && lock.hasQueued;
  const held = lock.kind === "held" ? lock.held : undefined;
  const context = await releaseOnError(held, () =>
    openOperation({ id, spec, plan, ports, options, startedAt, hasQueued }),
  );
  if ((lock.kind === "refused" && !passesPersonLock(plan)) || (lock.kind === "unreachable" && !repairsApi(plan))) {
    return refuse(context, reasonOf(lock.error, options.signal));
  }

  const changed = approval === undefined ? [] : changedParts(approval, plan.prepared.digest);
  return executePlan(context, held, planChanged(changed));
}

/**
 * Tries to acquire the lock, then plans.
 *
 * The order matters: a plan made while another operation runs is out of date when that one ends.
 */
async function lockAndPlan(spec: OperationSpec, ports: OperatePorts, options: OperateOptions) {
  const definition = definitionOf(spec.command);
  const lock = await acquireLock(spec, definition.traits, ports, options);
  if (lock.kind !== "held") return { lock, plan: await prepareWithRetries(definition, spec, ports, options) };

  return releaseOnError(lock.held, async () => {
    await reportEarlierAbort(ports, options);
    const found = { kind: "free", record: lock.held.previous } as const;
    return { lock, plan: await prepareWithRetries(definition, spec, ports, { signal: options.signal, lock: found }) };
  });
}

/**
 * Passes the time of the last abort to `onEarlierAbort`.
 *
 * An abort only reaches the lock holder, so this run would otherwise miss an abort from just before it got the lock.
 */
async function reportEarlierAbort({ onEarlierAbort, write }: OperatePorts, { signal }: OperateOptions): Promise<void> {
  if (onEarlierAbort === undefined) return;

  const state = await write.lock.read({ signal });
  if (state.kind !== "person" && state.abortedAt !== undefined) await onEarlierAbort(state.abortedAt);
}

/** Builds an id that sorts by time and differs between processes: `20261123-084026-upgrade-1f3c`. */
function operationId(commandName: string, startedAt: number, identity: string): string {
  const time = compactTime(startedAt).replace("T", "-").slice(0, -1);
  const hash = createHash("sha256").update(`${identity} ${startedAt} ${commandName}`).digest("hex");
  return `${time}-${commandName.replaceAll(" ", "-")}-${hash.slice(0, 4)}`;
}
