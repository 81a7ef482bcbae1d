/** A change can fail late, or harm something else. So the changed nodes and the checks count again and again. */
import type { Node } from "../../../cluster/cluster.ts";
import { errorsOf, type GateFinding } from "../../../health/gate.ts";
import { runChecks } from "../../../health/gates/run-checks.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import { findSymptoms, isMissingAnswer, type Symptom } from "../../../health/node-symptoms.ts";
import type { ClusterObservation, ObservedNode } from "../../../health/observation.ts";
import { isRepair } from "../../../health/repair.ts";
import { UserError } from "../../../shared/errors.ts";
import { awaitGates, type GateOptions } from "../../execution/await-gates.ts";
import { bugOf, type Execution, type ExecutionResult, reasonOf } from "../../execution/execution.ts";
import type { Detail } from "../../execution/record-progress.ts";
import { UnhealthyNodeError } from "../../execution/unhealthy-node.ts";
import type { OperationRecord } from "../../state/operation-record.ts";
import { readFailureLog, unhealthyHint, waitUntilStable } from "../../steps/verify-node.ts";

/**
 * Waits until a node may be changed: for the nodes before it, the checks and its gates.
 *
 * @returns the observation with which it passed
 * @throws UserError `gate_refused`, or UnhealthyNodeError for an earlier node
 */
export async function awaitNodeGates({ node, disrupts }: NodeIntent, execution: Execution, options: GateOptions) {
  const first = options.first ?? (await execution.observer.around([node]));
  if (isRepair(first, node.name, execution.intent)) return awaitGates(execution, node, { ...options, first });

  const { batch } = execution;
  const others = changedNodes(execution).filter((name) => !batch.has(name));
  const hasWaited = await batch.once("earlier nodes", () => requireHealthy(others, first, execution, options.detail));

  // The first config without a reboot may be what fixes a check.
  const mayFixChecks = (!disrupts && others.length === 0) || isExemptFromChecks(node, execution);
  const needsChecks = !mayFixChecks && canRunChecks(first, execution) && !isAnyDrained(first, execution);
  const state = `The operation stopped before ${node.name}`;
  if (needsChecks) await batch.once("checks before", () => requireChecks(execution, state));

  const isOutdated = hasWaited || needsChecks;
  const current = isOutdated ? undefined : first;
  return awaitGates(execution, node, { ...options, first: current });
}

/**
 * Waits for the checks.
 *
 * @param state says how far the operation has come
 */
async function requireChecks(execution: Execution, state: string): Promise<void> {
  const failed = await findFailedChecks(execution, { waits: true });
  if (failed.length === 0) return;

  throw new UserError([...failed.map(({ message }) => message), state].join(". "), {
    code: "gate_refused",
    hint:
      failed[0]?.hint ??
      "If a commit has caused this, revert it and run `sync`. Otherwise run `continue` when the checks pass.",
  });
}

/** Checks whether the node may change while the checks fail: with consent, or to undo what broke them. */
export function isExemptFromChecks({ name }: Node, { undone = [], intent, journal }: Execution): boolean {
  // The Kubernetes round of a sync repairs no node, but its plan has asked for the same consent.
  const takesConsent = intent.repairs !== undefined || journal.current().rounds !== undefined;
  const hasConsent = takesConsent && intent.consents.allow?.includes("failing-checks") === true;
  return hasConsent || undone.includes(name);
}

/**
 * Looks at the changed nodes and the checks once more, after the last node.
 *
 * @throws as `awaitNodeGates`
 */
export async function verifyCluster(execution: Execution): Promise<void> {
  const { observer, progress } = execution;
  const changed = changedNodes(execution);
  if (changed.length === 0) return;

  await progress.step(undefined, "check", async (detail) => {
    const observation = await observer.all();
    await requireHealthy(changed, observation, execution, detail);
    if (canRunChecks(observation, execution)) await requireChecks(execution, "All planned changes were made");
    detail("the changed nodes are still healthy");
  });
}

/** Watches the nodes outside the plan that an interrupted operation has changed. Only its journal knows of them. */
export async function verifyLeftovers(
  found: OperationRecord | undefined,
  first: ClusterObservation,
  execution: Execution,
) {
  const { journal, progress, intent } = execution;
  if (intent.repairs?.length) return;

  const isLeftover = ({ name }: Node) =>
    !journal.entry(name) && found?.nodes.some((entry) => entry.name === name && entry.before);
  // The gates deal with a node that is unhealthy already.
  const suspects = first.nodes.filter(
    (observed) => isLeftover(observed.node) && findSymptoms(observed, first.kubernetes).length === 0,
  );
  for (const observed of suspects) {
    await progress.step(undefined, "check", (detail) =>
      verifyAgain(observed.node, expectedName(observed), execution, detail),
    );
  }
}

/**
 * After a failure, withdraws "done" from each earlier node that is broken now.
 * If a revert has cured another node, these are reverted too.
 *
 * @throws the first internal error of a revert, after all nodes have had their turn
 */
export async function reportLateFailures({ reason }: ExecutionResult, execution: Execution): Promise<void> {
  const { journal, progress, observer } = execution;
  const done = progress.current().nodes.filter(({ name, state }) => state === "done" && journal.entry(name)?.verified);
  if (done.length === 0) return;

  const { nodes, kubernetes } = await observer.all();
  const errors: unknown[] = [];
  for (const observed of nodes.filter(({ node }) => done.some(({ name }) => name === node.name))) {
    const symptom = findSymptoms(observed, kubernetes).find((candidate) => !isMissingAnswer(candidate));
    if (symptom === undefined) continue;

    const { node } = observed;
    if (reason?.code === "canary_failed")
      await revertIfBroken(observed, execution).catch((error) => errors.push(error));
    else progress.node(node.name, "failed", { code: "node_failed", message: describeLate(node, symptom) });
  }
  if (errors.length > 0) throw errors[0];
}

async function revertIfBroken(observed: ObservedNode, execution: Execution): Promise<void> {
  const { progress, signal } = execution;
  const { node } = observed;
  try {
    await progress.step(node.name, "verify", (detail) => verifyAgain(node, expectedName(observed), execution, detail));
  } catch (error) {
    progress.node(node.name, "failed", { ...reasonOf(error, signal), log: undefined });
    if (bugOf(error, signal)) throw error;
  }
}

function describeLate({ name }: Node, symptom: Symptom | undefined): string {
  return `${name} has failed since it was changed: ${symptom?.text}`;
}

/**
 * Waits for the checks, once all nodes of the batch are back in service.
 *
 * @throws UnhealthyNodeError `node_failed`
 */
export async function verifyChecks(node: Node, execution: Execution): Promise<void> {
  const { cluster, batch, progress } = execution;
  if (cluster.checks.length === 0) return;

  await batch.meet(node, "back");
  if (await batch.once("left drained", () => isLeftDrained(execution))) {
    return progress.skip(node.name, "check", "another node is still drained");
  }

  await progress.step(node.name, "check", async (detail) => {
    detail("waiting for the checks");
    const failed = await batch.once("checks after", () => findFailedChecks(execution, { waits: true }));
    if (failed.length === 0) return detail("the checks pass");

    const symptoms = failed.map(
      ({ code, message }): Symptom => ({ kind: code === "check_error" ? "kubernetes-silent" : "check", text: message }),
    );
    const message = `${failed[0]?.message} since ${node.name} was changed`;
    throw new UnhealthyNodeError(message, { code: "node_failed", hint: unhealthyHint, node, symptoms });
  });
}

/** Checks whether a failure or an interruption has left a node drained. The checks then wait for a later batch. */
async function isLeftDrained(execution: Execution): Promise<boolean> {
  const { batch, observer } = execution;
  if (!batch.hasFailure && batch.leftovers.length === 0) return false;
  return isAnyDrained(await observer.around(batch.nodes), execution);
}

/** Runs the checks from the settings. With `waits`, each gets its timeout to pass. */
export async function findFailedChecks(
  { cluster, ports, clock, signal }: Execution,
  { waits }: { readonly waits: boolean },
): Promise<readonly GateFinding[]> {
  const options = waits ? { signal, clock } : { signal };
  return errorsOf(await runChecks(cluster.checks, ports.probes.kubernetes, options));
}

/** Checks for our own cordon. A check such as Ceph's health can't pass until that is gone. */
export function isDrained({ name }: Node, { nodes, kubernetes }: ClusterObservation): boolean {
  const observed = nodes.find(({ node }) => node.name === name);
  const known = observed && findKubernetesNode(observed, kubernetes);
  return known?.cordon !== undefined && known.unschedulable;
}

/** Checks for our own cordon on any node that the operation still has to return to service. */
export function isAnyDrained(observation: ClusterObservation, { batch }: Execution): boolean {
  return [...batch.nodes, ...batch.leftovers].some((node) => isDrained(node, observation));
}

function canRunChecks(observation: ClusterObservation, execution: Execution): boolean {
  return execution.cluster.checks.length > 0 && expectsKubernetes(observation, execution);
}

function expectsKubernetes({ kubernetes }: ClusterObservation, { intent }: Execution): boolean {
  return kubernetes.kind === "read" || !intent.consents.withoutLock;
}

function changedNodes({ journal }: Execution): readonly string[] {
  return journal.nodes().flatMap(({ name, verified, before }) => (verified || before ? [name] : []));
}

/**
 * Waits for each named node that has symptoms, or whose verification was interrupted, to stabilize.
 *
 * @returns whether it has waited
 */
async function requireHealthy(
  names: readonly string[],
  observation: ClusterObservation,
  execution: Execution,
  detail: Detail,
) {
  const unverified = execution.journal.nodes().flatMap(({ name, before }) => (before ? [name] : []));
  const kubernetes = expectsKubernetes(observation, execution) ? observation.kubernetes : undefined;
  const named = new Set(names);
  const suspects = observation.nodes
    .filter(({ node }) => named.has(node.name))
    .filter((observed) => unverified.includes(observed.node.name) || findSymptoms(observed, kubernetes).length > 0);

  for (const observed of suspects) {
    const kubernetesName = kubernetes && expectedName(observed);
    await verifyAgain(observed.node, kubernetesName, execution, detail);
  }
  return suspects.length > 0;
}

/** Returns the name that the node should have in Kubernetes. */
function expectedName({ node, reading }: ObservedNode): string | undefined {
  return reading.kind === "read" ? reading.facts.kubernetesName : node.name;
}

/** Waits until a changed node is stable. If it fails instead, tries its late revert and throws. */
async function verifyAgain(node: Node, kubernetesName: string | undefined, execution: Execution, detail: Detail) {
  const before = execution.journal.entry(node.name)?.before;
  const watch = { ...execution, node, before, kubernetesName, limits: execution.cluster.operations };

  try {
    await waitUntilStable(watch, (text) => detail(`${node.name}: ${text}`));
    execution.journal.note(node.name, { before: undefined, verified: true });
  } catch (error) {
    if (!(error instanceof UnhealthyNodeError)) throw error;

    const { symptoms, hint } = error;
    const log = await readFailureLog(watch, symptoms);
    const message = describeLate(node, symptoms[0]);
    const failure = new UnhealthyNodeError(message, { code: "node_failed", hint, log, node, symptoms });

    const revert = execution.lateReverts.get(node.name);
    throw (await revert?.(failure)) ?? failure;
  }
}
