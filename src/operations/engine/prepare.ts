/** Plans an operation and runs its gates. Read-only. */

import type { OperationCommand } from "../../chatops/command.ts";
import { selectNodes } from "../../chatops/select-nodes.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import { hasNeighbors } from "../../desired/cluster/neighbors.ts";
import { hasConfigs } from "../../desired/cluster/require-configs.ts";
import { errorsFirst } from "../../health/gate.ts";
import { factsIn, observeCluster, publicTokens } from "../../health/observe-cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import { withRedactedReasons } from "../../health/redact-reasons.ts";
import { openRevision, withoutUploads } from "../../plan/open-revision.ts";
import { UserError } from "../../shared/errors.ts";
import { isNewerFormat, requireKnownFormat } from "../../shared/stored-format.ts";
import { retryOutage } from "../execution/poll.ts";
import { tolerateTransientErrors } from "../rules/obstacles.ts";
import { withCommonGates } from "./gates/common-gates.ts";
import { type LockReading, readLock } from "./gates/gate-lock.ts";
import { withManualChanges } from "./gates/gate-manual-changes.ts";
import { withRevertHints } from "./gates/gate-takeover.ts";
import { type BoundPlan, bindWithoutDiff, planFromRepository } from "./planning/bind-plan.ts";
import { type ExecutablePlan, isNode, type PlanInputs } from "./planning/executable-plan.ts";
import { mayGuessReplaced } from "./planning/may-guess-replaced.ts";
import type { OperationDefinition } from "./planning/operation-definition.ts";
import type { OperatePorts, OperationSpec, PreparePorts } from "./planning/operation-spec.ts";
import { findRunnerNode, orderNodes } from "./planning/order-nodes.ts";
import { type AbsenceInputs, bindAbsent, findAbsent, withAbsenceHints } from "./planning/plan-absent.ts";
import { withBatches } from "./planning/plan-batches.ts";
import { findRepairable } from "./planning/plan-repair.ts";
import { findFailedValues } from "./planning/plan-revert.ts";
import { withTakeover } from "./planning/plan-takeover.ts";
import { withTime } from "./planning/plan-time.ts";
import { requireLookups } from "./planning/require-lookups.ts";
import { withNewSchematics } from "./planning/submit-schematics.ts";
import { redactFindings, withRedactedErrors } from "./redact-cluster-text.ts";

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
  const abortable = { signal: options.signal };
  requireClusterName(spec);

  const inputs = await readInputs(definition, spec, rawPorts, options);
  const { redactor, configs } = inputs.bound;
  const kubernetes = withRedactedErrors(rawPorts.access.kubernetes, redactor, [...configs.values()]);
  const ports = { ...rawPorts, access: { ...rawPorts.access, kubernetes } };

  const { found, failedValues } = inputs;
  const takeover = { found, failedValues, cluster: spec.cluster, isUnattended: ports.isUnattended };
  const planned = await definition.plan(spec, inputs, ports, abortable);
  // The order matters: the batches depend on the inherited reverts, and the time estimate depends on the batches.
  const draft = withBatches(withTakeover(planned, spec, takeover), spec);
  const plan = withTime(draft, spec, {
    timeLimitSeconds: ports.timeLimitSeconds,
    isTimed: definition.isTimed?.(spec.command),
  });

  const checked = await withCommonGates(await withNewSchematics(plan, inputs, ports), spec, inputs, ports);
  const gated = await withManualChanges(checked, spec, { ...inputs, ...abortable }, ports);
  const hinted = withAbsenceHints(gated.prepared.findings, spec, inputs.absenceInputs);
  // Only a rollout or a resumed operation waits for temporary problems. Other operations are refused.
  const hasStarted = spec.previous !== undefined;
  const canWait = hasStarted || plan.rollouts !== undefined;
  const findings = canWait ? errorsFirst(tolerateTransientErrors(hinted, { ...ports, hasStarted })) : hinted;
  const prepared = {
    ...gated.prepared,
    findings: withRevertHints(findings, plan, spec.previous ?? inputs.found),
    hasNeighbors: hasNeighbors(spec.cluster) || undefined,
  };
  return { ...gated, prepared: { ...prepared, findings: redactFindings(prepared) } };
}

/** Plans an operation that is about to run. During an outage, it plans again with a fresh observation. */
export function prepareWithRetries(
  definition: OperationDefinition,
  spec: OperationSpec,
  ports: PreparePorts & Pick<OperatePorts, "clock">,
  options: Abortable & { readonly lock?: LockReading },
): Promise<ExecutablePlan> {
  const attempt = () => requireLookups(ports, (watched) => prepare(definition, spec, watched, options));
  return retryOutage(attempt, { clock: ports.clock, signal: options.signal });
}

/** Reads everything that a planner needs: the repository, the diff, the cluster's state and the lock. */
async function readInputs(
  definition: OperationDefinition,
  spec: OperationSpec,
  ports: PreparePorts,
  { signal, lock: knownLock }: Abortable & { readonly lock?: LockReading },
): Promise<PlanInputs & { readonly lock: LockReading; readonly absenceInputs: AbsenceInputs }> {
  const { command, cluster } = spec;
  const traits = hasConfigs(cluster) ? definition.traits : { ...definition.traits, appliesConfig: false };
  const { access, runner, ...planPorts } = ports;

  const revision = await openRevision(cluster, spec.files, withoutUploads(planPorts, spec), signal);
  const nodes = revision.nodes.filter(isNode);
  const selectors = traits.bindsAllNodes ? [] : selectorsOf(command);
  const chosen = selectors.length === 0 ? nodes : selectNodes(cluster.name, revision.nodes, selectors);

  const [bound, observed] = await Promise.all([
    definition.usesDiff?.(command) ? planFromRepository(spec, selectors, ports, signal) : bindWithoutDiff(spec, chosen),
    observeCluster(nodes, access, { signal, concurrency: ports.concurrency }),
  ]);
  for (const token of publicTokens(observed)) bound.redactor.allow(token);
  const observation = await withRedactedReasons(observed, { ...access, redactor: bound.redactor }, { signal });

  const lock = knownLock ?? (await readLock(observation, access, { signal }));
  const unfinished = spec.previous ?? unfinishedIn(lock);
  const absenceInputs = { nodes: revision.nodes, chosen, selectors, observation, unfinished };
  const absences = findAbsent(spec, absenceInputs);
  const absent = absences.map(({ name }) => name);
  const present = chosen.filter(isNode).filter(({ name }) => !absent.includes(name));
  if (traits.lock !== "none") requireKnownFormats(lock, present, observation);

  const place = findRunnerNode(runner, observation);
  const repairable = findRepairable(spec, { traits, observation, bound, unfinished, isUnattended: ports.isUnattended });
  const ordered = orderNodes(present, observation, place, repairable);
  const presentBound = bindAbsent(limitDiffs(definition, bound), absences);

  const found = "record" in lock ? lock.record : undefined;
  const failed = findFailedValues(spec, found);
  const configs = traits.appliesConfig ? [...bound.configs.values()] : [];
  const mayGuessSecret = failed && (await mayGuessReplaced(spec, { configs, failed }, ports, signal));
  return {
    found,
    failedValues: mayGuessSecret ? undefined : failed,
    traits,
    revision,
    nodes,
    ordered,
    absences,
    repairable,
    bound: presentBound,
    observation,
    place,
    lock,
    absenceInputs,
  };
}

/** Throws if a newer version of talos-chatops has written the lock, or the install record of one of these nodes. */
function requireKnownFormats(lock: LockReading, nodes: readonly Node[], observation: PlanInputs["observation"]) {
  if (lock.kind === "unreadable" && isNewerFormat(lock.error)) throw lock.error;
  for (const { name } of nodes) {
    requireKnownFormat("install record", factsIn(observation, name)?.newerInstallFormat, `on ${name}`);
  }
}

function unfinishedIn(lock: LockReading): AbsenceInputs["unfinished"] {
  if (lock.kind === "unreadable") return "unknown";
  return lock.kind === "person" ? undefined : lock.record;
}

/** Limits the displayed diffs to the changes that the operation makes. */
function limitDiffs(definition: OperationDefinition, bound: BoundPlan): BoundPlan {
  const nodes = bound.safe.nodes.map((node) => {
    if (node.kind !== "changed" && node.kind !== "unchanged") return node;
    return definition.limitDiff?.(node, bound.redactor) ?? node;
  });
  return { ...bound, safe: { ...bound.safe, nodes } };
}

/** Throws if a command for the whole cluster was confirmed with another name. */
function requireClusterName({ command, cluster }: OperationSpec): void {
  if ("node" in command || !("confirm" in command) || command.confirm === cluster.name) return;
  throw new UserError(`Nothing was changed: --confirm doesn't match the cluster's name, ${cluster.name}`, {
    code: "confirmation_missing",
    hint: "Check that this is the cluster you mean.",
  });
}

/** Returns the command's node selectors. Empty if the approval is for the whole cluster. */
function selectorsOf(command: OperationCommand): readonly string[] {
  if ("nodes" in command) return command.nodes.length === 0 ? ["all"] : command.nodes;
  return "node" in command ? [command.node] : [];
}
