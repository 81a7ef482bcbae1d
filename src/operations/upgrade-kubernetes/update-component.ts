/** Updates one component on one node: patch the image, and wait until it runs. */

import type { Node } from "../../desired/cluster/cluster.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import { componentOf, findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { findSymptoms } from "../../health/node-conditions.ts";
import type { Symptom } from "../../health/node-symptoms.ts";
import { observeInKubernetes } from "../../health/observe-cluster.ts";
import { ignoreCodes, type UserError } from "../../shared/errors.ts";
import { type Component, imagePlace, versionOf } from "../../talos/images/kubernetes-images.ts";
import type { Execution } from "../execution/execution.ts";
import type { NodeContext, NodeTask, WaitContext } from "../execution/node-task.ts";
import { retryNode, waitInStages } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import { UnhealthyNodeError } from "../execution/unhealthy-node.ts";
import type { WriteStep } from "../state/operation.ts";
import { patchImage } from "../steps/patch-image.ts";
import { changedSincePlan, readOwnConfig } from "../steps/read-own-config.ts";
import { readSymptoms } from "../steps/read-symptoms.ts";
import { watchForFinal } from "../steps/watch-for-final.ts";
import { type ComponentTarget, type KubernetesNodePlan, parseConfigOf } from "./plan-kubernetes.ts";

export interface ComponentUpdate {
  readonly execution: Execution;
  /** Takes the snapshot before the first change. */
  snapshot(): Promise<void>;
}

/** Plans the work that brings one component of a node to its target image. */
export function updateComponent(plan: KubernetesNodePlan, target: ComponentTarget, update: ComponentUpdate): NodeTask {
  const { node } = plan.intent;
  const { execution } = update;
  const isConfigured = async () => (await configuredImage(plan, target, execution)) === target.image;

  return {
    // The plan's intent counts a restarting control plane as a disruption, but this task never takes the node down.
    intent: { ...plan.intent, disrupts: false },
    summary: plan.summary,
    changes: [target.component, ...(plan.changes ?? [])],
    restarts: [target.component],
    unchanged: target.current === target.image,
    // The image of kube-proxy takes effect later, with the manifests.
    revertible: target.component !== "kube-proxy",
    restartsKubernetes: true,
    previousImage: target.current ? { field: target.component, reference: target.current } : undefined,
    status: async () => {
      if (!(await isConfigured())) return "pending";
      return (await whyNotRunning(plan, target, execution)) === undefined ? "done" : "started";
    },
    run: async (context) => {
      const isAlreadyConfigured = await retryNode(isConfigured, context);
      const config = isAlreadyConfigured ? undefined : await prepareConfig(context, plan, target, update);
      await context.write({ step: steps[target.component], config }, async (detail) => {
        const title = `${target.component} ${versionOf(target.image) ?? ""}`;
        detail(title);
        if (config)
          await context.ports.nodeControl.apply(node, { config, mode: "no-reboot" }, { signal: context.signal });
        await waitUntilRunning(context, plan, target, { ...execution, signal: context.signal }, (problem, deadline) =>
          detail(`${title}: ${problem}`, deadline),
        );
        detail(title);
      });
    },
  };
}

/** Takes the snapshot, and only then reads and patches the config, because a snapshot can take minutes. */
async function prepareConfig(
  context: NodeContext,
  plan: KubernetesNodePlan,
  target: ComponentTarget,
  update: ComponentUpdate,
) {
  await update.snapshot();
  await context.endPreparation();
  const live = await retryNode(() => readVerifiedConfig(plan, target, update.execution), update.execution);
  return Buffer.from(patchImage(Buffer.from(live).toString(), target.component, target.image, plan.intent.node.name));
}

async function waitUntilRunning(
  context: WaitContext,
  plan: KubernetesNodePlan,
  target: ComponentTarget,
  execution: Execution,
  report: Detail,
) {
  const { node, ports, signal } = context;
  const throwIfFinal = watchForFinal(context);
  const findProblem = async () => {
    const problem = await whyNotRunning(plan, target, execution);
    if (problem !== undefined)
      throwIfFinal(findSymptoms({ node, reading: await ports.probes.nodes.observe(node, { signal }) }, undefined));
    return problem;
  };
  const problem = await waitInStages(findProblem, execution, context.limits.restartSeconds, report);
  if (problem !== undefined) throw await notRunningError(context, target, problem);
}

const steps: Readonly<Record<Component, WriteStep>> = {
  "kube-apiserver": "static-pods",
  "kube-controller-manager": "static-pods",
  "kube-scheduler": "static-pods",
  "kube-proxy": "proxy",
  kubelet: "kubelet",
};

/** Reads the node's live config, and throws if it was changed outside this operation. */
async function readVerifiedConfig(
  plan: KubernetesNodePlan,
  target: ComponentTarget,
  execution: Execution,
): Promise<Uint8Array> {
  const { node } = plan.intent;
  const source = { ...execution, node, entry: execution.journal.entry(node.name) };
  const { config, persistentConfig } = await readOwnConfig(source, sha256(plan.config));

  // `readOwnConfig` accepts every config that this operation has sent. A user may have restored an early one, which
  // lacks the new images of the components before `target`.
  const earlier = plan.targets.slice(0, plan.targets.indexOf(target)).filter(({ current, image }) => current !== image);
  const hasEarlierImages = earlier.every(({ image }) => Buffer.from(config).includes(image));
  const hasStagedConfig = persistentConfig !== undefined;
  if (!hasEarlierImages || hasStagedConfig) throw changedSincePlan(node);
  return config;
}

async function configuredImage(plan: KubernetesNodePlan, target: ComponentTarget, execution: Execution) {
  const { node } = plan.intent;
  const { component } = target;
  const config = await readVerifiedConfig(plan, target, execution);
  if (component !== "kube-proxy") {
    const { images } = await execution.ports.components.components(node, { signal: execution.signal });
    return images[component];
  }

  return imagePlace(parseConfigOf({ node, config }), component).node?.text;
}

async function notRunningError(
  context: WaitContext,
  { component, image }: ComponentTarget,
  problem: string,
): Promise<UserError> {
  const { node, ports, signal } = context;
  const found = await readSymptoms(context, await ports.probes.nodes.observe(node, { signal }));
  const fallback: Symptom = {
    kind: component === "kubelet" ? "service" : "static-pod",
    name: component,
    text: problem,
  };

  return new UnhealthyNodeError(
    `${component} on ${node.name} isn't ready with ${image} after ${context.limits.restartSeconds} seconds without progress: ${problem}`,
    {
      code: "node_timeout",
      hint: "Run `continue` when it is healthy.",
      limit: "restartTimeout",
      node,
      symptoms: found.length > 0 ? found : [fallback],
    },
  );
}

/** Returns undefined once the component runs its image, and always for kube-proxy, which the manifests update later. */
async function whyNotRunning(plan: KubernetesNodePlan, { component, image }: ComponentTarget, execution: Execution) {
  if (component === "kube-proxy") return undefined;
  if (component === "kubelet") return whyKubeletNotRunning(plan.intent.node, image, execution);

  const { ports, signal } = execution;
  const pods = await ports.kubernetesControl.podsOn(plan.kubernetesName, { signal }).catch(ignoreOutage);
  if (pods === undefined) return "the Kubernetes API is unreachable";

  const componentPods = pods.filter((pod) => componentOf(pod) === component);
  const current = componentPods.find(({ images, deleting }) => images[component] === image && !deleting);
  if (current === undefined) return componentPods.length === 0 ? "its pod is missing" : "its pod has the old image";
  return current.ready ? undefined : "its pod is not Ready";
}

/** Ignores an unreachable Kubernetes API, because the cluster's only API server may be restarting. */
const ignoreOutage = ignoreCodes("kubernetes_unreachable");

async function whyKubeletNotRunning(node: Node, image: string, { ports, signal }: Execution) {
  const { images } = await ports.components.components(node, { signal });
  if (images.kubelet !== image) return "Talos hasn't applied the image yet";

  const reading = await ports.probes.nodes.observe(node, { signal });
  if (reading.kind !== "read") return "the node is unreachable";
  const service = reading.facts.services.find(({ id }) => id === "kubelet");
  if (service?.state !== "Running" || !service.healthy) return "its service isn't healthy";

  const kubernetes = await observeInKubernetes({ node, reading }, ports.probes, { signal });
  if (kubernetes.kind === "problem") return "the Kubernetes API is unreachable";
  const found = findKubernetesNode({ node, reading }, kubernetes);
  if (found?.kubeletVersion !== versionOf(image)) return `its node reports ${found?.kubeletVersion ?? "no version"}`;
  return found?.ready ? undefined : "its node is not Ready";
}
