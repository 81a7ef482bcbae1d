/** Plans an operation and runs its gates. Read-only. */

import { hasNeighbors } from "../../desired/cluster/neighbors.ts";
import { errorsFirst } from "../../health/gate.ts";
import type { Abortable } from "../../health/probes.ts";
import { redactFindings } from "../../health/redact-findings.ts";
import { UserError } from "../../shared/errors.ts";
import { retryOutage } from "../execution/poll.ts";
import { tolerateTransientErrors } from "../rules/obstacles.ts";
import { withCommonGates } from "./gates/common-gates.ts";
import { withChangeGates } from "./gates/gate-changes.ts";
import { withStorage } from "./gates/gate-storage.ts";
import { withRevertHints } from "./gates/gate-takeover.ts";
import { listUndelayed } from "./gates/list-undelayed.ts";
import { withAbsenceHints } from "./planning/absence-hints.ts";
import type { ExecutablePlan, LockReading } from "./planning/executable-plan.ts";
import type { OperationDefinition } from "./planning/operation-definition.ts";
import type { OperatePorts, OperationSpec, PreparePorts } from "./planning/operation-spec.ts";
import { withBatches, withRevertOrder } from "./planning/plan-batches.ts";
import { withTakeover } from "./planning/plan-takeover.ts";
import { withTime } from "./planning/plan-time.ts";
import { requireLookups } from "./planning/require-lookups.ts";
import { withNewSchematics } from "./planning/submit-schematics.ts";
import { withUnconfiguredFirst } from "./planning/with-unconfigured-first.ts";
import { readPlanInputs } from "./read-plan-inputs.ts";
import { withRedactedErrors } from "./redact-cluster-text.ts";

/**
 * Reads the repository and the cluster, asks the command's planner, and runs the gates that all plans share.
 *
 * @param options.lock the lock as it was before this process acquired it. Default: it is read.
 */
export async function prepare(
  definition: OperationDefinition,
  spec: OperationSpec,
  rawPorts: PreparePorts,
  options: Abortable & { readonly lock?: LockReading },
): Promise<ExecutablePlan> {
  requireClusterName(spec);

  const inputs = await readPlanInputs(definition, spec, rawPorts, options);
  const { redactor, configs } = inputs.bound;
  const kubernetes = withRedactedErrors(rawPorts.access.kubernetes, redactor, [...configs.values()]);
  const ports = { ...rawPorts, access: { ...rawPorts.access, kubernetes } };

  let plan = await definition.plan(spec, inputs, ports, { signal: options.signal });
  // The order matters: the batches depend on the reverts and the storage, and the time estimate on the batches.
  plan = withTakeover(plan, spec, inputs, ports);
  plan = await withStorage(plan, spec, ports, { signal: options.signal });
  plan = withRevertOrder(plan, spec);
  plan = withBatches(plan, spec);
  const isTimed = definition.isTimed?.(spec.command);
  plan = withTime(plan, spec, { timeLimitSeconds: ports.timeLimitSeconds, isTimed });

  let gated = await withNewSchematics(plan, inputs, ports);
  gated = await withCommonGates(gated, spec, inputs, ports);
  gated = await withChangeGates(gated, spec, inputs, ports);

  const ordered = withUnconfiguredFirst(gated.prepared.findings, inputs.observation);
  const hinted = withAbsenceHints(ordered, spec, inputs.absenceInputs);
  // Only a rollout or a resumed operation waits for temporary problems. Other operations are refused.
  const hasStarted = spec.previous !== undefined;
  const canWait = hasStarted || plan.rollouts !== undefined;
  const findings = canWait ? errorsFirst(tolerateTransientErrors(hinted, { ...ports, hasStarted })) : hinted;
  const prepared = {
    ...gated.prepared,
    findings: withRevertHints(
      findings.map(({ holds: _, ...finding }) => finding),
      plan,
      spec.previous ?? inputs.found,
    ),
    undelayedNodes: listUndelayed(gated, findings, spec),
    hasNeighbors: hasNeighbors(spec.cluster) || undefined,
  };
  return { ...gated, prepared: { ...prepared, findings: redactFindings(prepared) } };
}

/** Plans an operation that is about to run. During an outage, it plans again with a fresh observation. */
export function prepareWithRetries(
  definition: OperationDefinition,
  spec: OperationSpec,
  ports: PreparePorts & Pick<OperatePorts, "clock" | "onRetry">,
  options: Abortable & { readonly lock?: LockReading },
): Promise<ExecutablePlan> {
  const attempt = () => requireLookups(ports, (watched) => prepare(definition, spec, watched, options));
  return retryOutage(attempt, { clock: ports.clock, signal: options.signal, detail: ports.onRetry });
}

/** Throws if a command for the whole cluster was confirmed with another name. */
function requireClusterName({ command, cluster }: OperationSpec): void {
  if ("node" in command || !("confirm" in command) || command.confirm === cluster.name) return;
  throw new UserError(`Nothing was changed: --confirm doesn't match the cluster's name, ${cluster.name}`, {
    code: "confirmation_missing",
    hint: "Check that this is the cluster you mean.",
  });
}
