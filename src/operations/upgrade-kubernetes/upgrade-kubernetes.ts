/**
 * Upgrades Kubernetes: pulls the images, updates one component after another on all nodes, then applies the bootstrap
 * manifests. Each step skips work that is done, so the upgrade can be resumed at any point.
 */

import { findAbsentNodes, withoutNodes } from "../../health/absent-workers.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import { type Component, components } from "../../talos/images/kubernetes-images.ts";
import { withReconnect } from "../engine/reconnect.ts";
import { rollOut } from "../engine/rollout/roll-out.ts";
import { checkStop, type Execution, type ExecutionResult, type NextWork, pauseOrFail } from "../execution/execution.ts";
import { poll, retryKubernetes, waitInStages } from "../execution/poll.ts";
import { hasSentComponent, isComponent } from "../state/node-attempt.ts";
import type { WorkName } from "../state/operation.ts";
import { isFinished, type NodeRecord } from "../state/operation-record.ts";
import { type ImagePull, pullFirst } from "../steps/pull-first.ts";
import { changedSincePlan } from "../steps/read-own-config.ts";
import { snapshotOnce } from "../steps/take-snapshot.ts";
import { watchSeconds } from "../steps/verify-node.ts";
import { manifestSource } from "./forecast-manifests.ts";
import { usesInventory } from "./inventory.ts";
import { type KubernetesNodePlan, type KubernetesPlan, lowestVersion } from "./plan-kubernetes.ts";
import { syncManifests } from "./sync-manifests.ts";
import { type ComponentUpdate, updateComponent } from "./update-component.ts";

/** The parts of an upgrade in their order. A component has the same index here as in `components`. */
const parts: readonly WorkName[] = [...components, "manifests"];

/** Returns the component (or `manifests`) in progress according to the journal. Undefined before the first one. */
export function currentPart(entries: readonly NodeRecord[]): WorkName | undefined {
  return parts.find((part) => entries.some(({ phase }) => phase.work === part));
}

interface Upgrade extends ComponentUpdate {
  readonly plan: KubernetesPlan;
  readonly observation: ClusterObservation;
}

/**
 * Executes a planned Kubernetes upgrade. A failed step becomes the result.
 * @param repositoryNote says whether the repository has the new version
 */
export async function upgradeKubernetes(
  plan: KubernetesPlan,
  observation: ClusterObservation,
  execution: Execution,
  repositoryNote?: string,
): Promise<ExecutionResult> {
  let snapshotting: Promise<void> | undefined;
  const snapshot = () => {
    // Concurrent workers share one attempt. Clear it afterward, so that a lost connection can be retried.
    snapshotting ??= snapshotOnce(observation, execution).finally(() => {
      snapshotting = undefined;
    });
    return snapshotting;
  };

  return runSteps({ plan, observation, execution, snapshot }, repositoryNote).catch((error: unknown) =>
    pauseOrFail(error, execution),
  );
}

async function runSteps(upgrade: Upgrade, repositoryNote?: string): Promise<ExecutionResult> {
  const { plan, execution } = upgrade;
  const pullFailure = await pullImages(upgrade);
  if (pullFailure !== undefined) return pullFailure;

  for (const component of listRemaining(upgrade)) {
    const result = await updateEverywhere(component, upgrade);
    if (result.state !== "succeeded") return result;
  }

  // The stabilization time starts now, and passes while the manifests are applied.
  const stableAt = endOfStabilization(upgrade);
  // The manifests restart kube-proxy and CoreDNS.
  const stopOrPause = await findStopOrPause(execution, { disrupts: true });
  if (stopOrPause !== undefined) return stopOrPause;

  const [first] = plan.nodes;
  const interruption = first && (await withReconnect(() => applyManifests(first, upgrade), execution));
  if (interruption !== undefined) return interruption;

  await verify(upgrade, repositoryNote);
  await execution.clock.sleep(Math.max(0, stableAt - execution.clock.now()), execution.signal);
  // The components' rollouts have `endsRound: false`, so this empty rollout ends the round.
  return rollOut([], execution);
}

/**
 * Lists the components that remain to be updated, starting with the component in progress.
 *
 * @throws UserError `plan_changed` if a finished component has lost its new image, because the remaining components
 * would then be upgraded out of order
 */
function listRemaining({ plan, execution: { journal } }: Upgrade): readonly Component[] {
  const currentIndex = parts.indexOf(currentPart(journal.nodes()) ?? "kube-apiserver");
  for (const { intent, targets } of plan.nodes) {
    const { node } = intent;
    const entry = journal.entry(node.name);
    const hasFinishedCurrent = isComponent(entry?.phase.work) && isFinished(entry);
    const finished = components.slice(0, hasFinishedCurrent ? currentIndex + 1 : currentIndex);
    if (targets.some(({ component, current, image }) => finished.includes(component) && current !== image))
      throw changedSincePlan(node);
  }
  return components.slice(currentIndex);
}

/**
 * Returns when the last control plane node's stabilization time ends.
 * The rollout has only waited for the first node, so there is time left if several have changed.
 */
function endOfStabilization({ plan, execution: { clock, cluster } }: Upgrade): number {
  const changed = plan.nodes.filter(({ intent, unchanged }) => intent.node.role === "controlplane" && !unchanged);
  return clock.now() + (changed.length > 1 ? watchSeconds({ role: "controlplane" }, cluster.operations) * 1000 : 0);
}

/**
 * Pulls the new images. The kubelet is a Talos service, so its image goes into the system store.
 * See Talos v1.13.9, internal/app/machined/pkg/system/services/kubelet.go.
 */
function pullImages({ plan, execution }: Upgrade): Promise<ExecutionResult | undefined> {
  const pulls = plan.nodes.flatMap(({ intent: { node }, targets }) =>
    targets
      .filter(({ component, current, image }) => component !== "kube-proxy" && current !== image)
      .map(({ component, image }): ImagePull => ({ node, image, store: component === "kubelet" ? "system" : "cri" })),
  );

  return pullFirst(pulls, execution);
}

/** Rolls one component out to the nodes that run it. */
async function updateEverywhere(component: Component, upgrade: Upgrade): Promise<ExecutionResult> {
  const { plan, execution } = upgrade;
  const { journal } = execution;
  const tasks = plan.nodes.flatMap((node) => {
    const target = node.targets.find((candidate) => candidate.component === component);
    // After a resume, a node can look unchanged because it already has our config. It still has to be verified.
    const hasWork = !node.unchanged || hasSentComponent(journal.entry(node.intent.node.name));
    return target === undefined || !hasWork ? [] : [updateComponent(node, target, upgrade)];
  });

  journal.noteAll({ kind: "assign", work: component });
  const result = await rollOut(tasks, execution, { endsRound: false });
  if (result.state === "succeeded")
    journal.noteAll({ kind: "advance", work: parts[parts.indexOf(component) + 1] ?? "manifests" });
  return result;
}

async function applyManifests(first: KubernetesNodePlan, upgrade: Upgrade): Promise<ExecutionResult | undefined> {
  const { progress, journal, ports, clock, signal } = upgrade.execution;
  const { node } = first.intent;
  // The journal records steps by node, so this cluster-wide step is recorded on the first one.
  await journal.write(node.name, { step: "manifests" }, { signal });

  return progress.step(undefined, "manifests", async (detail) => {
    const source = manifestSource(upgrade.plan.nodes, (candidate) => candidate.intent.node) ?? first;
    detail(`from ${source.intent.node.name}`);
    const manifests = await readManifests(source, upgrade.execution);

    const { restartSeconds, stabilizationSeconds } = upgrade.execution.cluster.operations;
    return syncManifests(manifests, ports.kubernetesControl, {
      clock,
      signal,
      detail,
      holdLock: () => journal.hold({ signal }),
      applies: usesInventory(upgrade.observation),
      restartSeconds,
      stabilizationSeconds,
      allow: upgrade.execution.intent.consents.allow,
      approved: journal.current().digestParts,
      readStranded: () => readStranded(upgrade),
      findInterruption: () => findStopOrPause(upgrade.execution, { disrupts: false, isMidStep: true }),
    });
  });
}

/** Lists the pods on skipped workers that are down. */
async function readStranded({ observation, execution }: Upgrade) {
  const down = findAbsentNodes(observation, execution.intent.absent).filter(({ ready }) => !ready);
  const podsOn = (name: string) => execution.ports.kubernetesControl.podsOn(name, { signal: execution.signal });
  return (await Promise.all(down.map(({ name }) => retryKubernetes(() => podsOn(name), execution)))).flat();
}

async function findStopOrPause(execution: Execution, next: NextWork): Promise<ExecutionResult | undefined> {
  const stopped = checkStop(execution);
  if (stopped !== undefined) return stopped;

  const reason = await execution.reasonToPause?.(next);
  return reason && { state: "paused", reason };
}

/** Reads the node's manifests, once Talos has generated them with the new image of kube-proxy. */
async function readManifests({ intent: { node }, targets }: KubernetesNodePlan, execution: Execution) {
  const proxy = targets.find(({ component }) => component === "kube-proxy");
  const read = async () => {
    const objects = await execution.ports.components.manifests(node, { signal: execution.signal });
    const isCurrent = proxy === undefined || JSON.stringify(objects).includes(JSON.stringify(proxy.image));
    return isCurrent ? objects : undefined;
  };

  const objects = await poll(read, execution, execution.cluster.operations.restartSeconds);
  if (objects !== undefined) return objects;
  throw new UserError(`The bootstrap manifests of ${node.name} don't contain ${proxy?.image ?? ""}`, {
    code: "node_failed",
    hint: "Check them with `talosctl get manifests`.",
  });
}

async function verify({ plan: { to }, observation, execution }: Upgrade, repositoryNote?: string): Promise<void> {
  const { progress, ports, signal } = execution;
  const absent = findAbsentNodes(observation, execution.intent.absent);
  const findOtherVersion = async () => {
    const reading = withoutNodes(await ports.probes.kubernetes.observe({ signal, namespace: "kube-system" }), absent);
    const lowest = reading.kind === "read" ? lowestVersion(reading.facts) : undefined;
    return lowest === to ? undefined : (lowest ?? "an unknown version");
  };

  await progress.step(undefined, "verify", async (detail) => {
    const other = await waitInStages(findOtherVersion, execution, execution.cluster.operations.restartSeconds);
    const subject =
      absent.length === 0 ? "everything runs" : "the control plane and the kubelets that weren't skipped run";
    if (other === undefined) return detail(`${subject} ${to}${repositoryNote ? `; ${repositoryNote}` : ""}`);
    throw new UserError(`A Kubernetes component still runs ${other}, not ${to}`, {
      code: "node_timeout",
      hint: "Check the pods in kube-system. Run `continue` when they are Ready.",
    });
  });
}
