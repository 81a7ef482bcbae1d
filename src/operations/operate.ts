/**
 * The two entry points of an operation, which may run hours apart and in different processes:
 * 1. `prepareOperation` makes the plan that a user approves. The approval holds a *digest* of the plan's inputs.
 * 2. `operate` acquires the lock and plans again. It executes the new plan only if the digest still matches.
 */

import type { Command } from "../chatops/command.ts";
import { sha256 } from "../diff/digest-plan.ts";
import { withoutUselessOffers } from "../health/require-consent.ts";
import { acquireLock, awaitLock } from "./engine/acquire-lock.ts";
import { executePlan, refuse } from "./engine/execute-plan.ts";
import { mayIgnoreManualLock } from "./engine/gates/gate-lock.ts";
import { openOperation } from "./engine/open-operation.ts";
import { beforeApproval } from "./engine/planning/before-approval.ts";
import { findChange } from "./engine/planning/compare-digests.ts";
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
import { releaseOnError } from "./execution/journal-lease.ts";
import { identifyPlan } from "./identify-plan.ts";
import { withWorkaround } from "./plan-workaround.ts";
import { compactTime } from "./steps/take-snapshot.ts";
import { definitionOf } from "./table.ts";

export { continueOperation } from "./continue-operation.ts";
export type * from "./engine/planning/operation-spec.ts";
export type { ContinueRequest } from "./plan-remaining-work.ts";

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
  // An unapproved pull request must not choose which registries the runner contacts.
  const access = { ...ports.access, registry: beforeApproval(ports.access.registry, spec) };
  const unapprovedPorts = { ...ports, access };
  const command: Command = spec.command;
  // A plan ID shows that the user has read this plan, including the manual changes that it overwrites.
  const isReviewed = spec.isReviewed || command.planId !== undefined;
  const { prepared } = await prepare(definitionOf(spec.command), { ...spec, isReviewed }, unapprovedPorts, { signal });
  const plan = await withWorkaround(prepared, spec, unapprovedPorts, { signal });
  const findings = withoutUselessOffers([...plan.findings, ...(spec.findings ?? [])]);
  return identifyPlan({ ...plan, findings }, spec, command.planId);
}

/**
 * Acquires the lock, plans again, and executes the plan if it is still the approved one.
 *
 * Every outcome is returned, including a refusal. Errors during planning and internal errors are thrown.
 * @param approval undefined if none is required
 */
export async function operate(
  request: OperationSpec,
  ports: OperatePorts,
  approval: ApprovedPlan | undefined,
  options: OperateOptions,
): Promise<OperationResult> {
  // The digest covers the live configs, so an approved plan already accounts for every manual change.
  const spec = { ...request, isReviewed: approval !== undefined, approvedParts: approval?.parts };
  const { lock, plan } = await lockAndPlanWithRetry(spec, ports, options);

  const startedAt = ports.clock.now();
  const id = operationId(spec.command.name, startedAt, ports.holder.identity);
  const hasQueued = lock.kind === "held" && lock.hasQueued;
  const held = lock.kind === "held" ? lock.held : undefined;
  const context = await releaseOnError(held, () =>
    openOperation({ id, spec, plan, ports, options, startedAt, hasQueued }),
  );
  // Two plans may start anyway: `etcd defrag` when a full etcd can't release a manual lock, and a repair of the API.
  const isLockRefused = lock.kind === "refused" && !mayIgnoreManualLock(plan);
  const isLockUnreachable = lock.kind === "unreachable" && !repairsApi(plan);
  if (isLockRefused || isLockUnreachable) return refuse(context, reasonOf(lock.error, options.signal));

  const refusal = approval && findChange(approval, plan.prepared);
  // `executePlan` releases the lock, even after a refusal. Without a refusal, it still checks the plan's errors.
  const result = await executePlan(context, held, refusal);
  // The new plan is shown, so its reader can confirm it.
  return refusal ? { ...result, prepared: identifyPlan(result.prepared, spec) } : result;
}

/** Tries once more before a repair proceeds without the lock, because the Kubernetes API may only be restarting. */
async function lockAndPlanWithRetry(spec: OperationSpec, ports: OperatePorts, options: OperateOptions) {
  const { lock, plan } = await lockAndPlan(spec, ports, options);
  if (lock.kind !== "unreachable" || !repairsApi(plan)) return { lock, plan };

  await awaitLock(spec, plan.prepared.observation, ports, options);
  return lockAndPlan(spec, ports, options);
}

/**
 * Tries to acquire the lock, then plans. It plans even without the lock, because the plan decides whether it needs one.
 *
 * The order matters: a plan made while another operation runs is out of date when that one ends.
 */
async function lockAndPlan(spec: OperationSpec, ports: OperatePorts, options: OperateOptions) {
  const definition = definitionOf(spec.command);
  const lock = await acquireLock(spec, definition.traits, ports, options);
  if (lock.kind !== "held") return { lock, plan: await prepareWithRetries(definition, spec, ports, options) };

  return releaseOnError(lock.held, async () => {
    await reportEarlierAbort(ports, options);
    // The gates must see the lock as we found it. Our own hold would hide an unfinished operation from them.
    const lockBefore = { kind: "free", record: lock.held.previous } as const;
    return {
      lock,
      plan: await prepareWithRetries(definition, spec, ports, { signal: options.signal, lock: lockBefore }),
    };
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
  const hash = sha256(`${identity} ${startedAt} ${commandName}`);
  return `${time}-${commandName.replaceAll(" ", "-")}-${hash.slice(0, 4)}`;
}
