/** Updates one component on one node: pass the gates, patch the image, wait until it runs. */

import type { Node } from "../../cluster/cluster.ts";
import { type Component, imagePlace, versionOf } from "../../config/images/kubernetes-images.ts";
import { parseMachineConfig } from "../../config/tree/machine-config.ts";
import { UserError } from "../../errors.ts";
import { componentOf, findKubernetesNode } from "../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { awaitGates } from "../await-gates.ts";
import type { Execution } from "../execution.ts";
import { guardedWrite } from "../guarded-write.ts";
import type { StepName } from "../operation.ts";
import { retryKubernetes, waitWhile, withTimeout } from "../poll.ts";
import type { Detail } from "../record-progress.ts";
import { snapshotOnce } from "../take-snapshot.ts";
import { patchImage } from "./patch-image.ts";
import type { ComponentTarget, KubernetesNodePlan } from "./plan-kubernetes.ts";

/** The same timeout as in talosctl. */
const runningSeconds = 300;

export interface ComponentUpdate {
  readonly execution: Execution;
  readonly observation: ClusterObservation;
  /** The expected live config, by node name. */
  readonly configs: Map<string, Uint8Array>;
  /** Nodes that this operation has started on, also before an interruption. */
  readonly started: Set<string>;
}

/** @throws UserError `plan_changed`, `gate_refused`, `node_timeout` */
export async function updateComponent(plan: KubernetesNodePlan, target: ComponentTarget, update: ComponentUpdate) {
  const { node } = plan.intent;
  const { ports, signal } = update.execution;
  const config = await readConfig(node, update);
  const isConfigured = (await configuredImage(node, target.component, config, update)) === target.image;
  if (isConfigured && (await whyNotRunning(plan, target, update.execution)) === undefined) return;
  const step = steps[target.component];
  if (!isConfigured) {
    await checkGates(node, update);
    await snapshotOnce(update.observation, update.execution);
  }
  await writeStep(node, step, update, async (detail) => {
    const title = `${target.component} ${versionOf(target.image) ?? ""}`;
    detail(title);
    if (!isConfigured) {
      // Read again: the config may have changed while the gates waited.
      const text = Buffer.from(await readConfig(node, update)).toString();
      const patched = Buffer.from(patchImage(text, target.component, target.image, node.name));
      const apply = () => ports.nodeControl.apply(node, { config: patched, mode: "no-reboot" }, { signal });
      await guardedWrite(update.execution, undefined, apply);
      update.configs.set(node.name, patched);
    }
    const report = (problem: string) => detail(`${title}: ${problem}`);
    const problem = await waitWhile(
      () => whyNotRunning(plan, target, update.execution),
      update.execution,
      runningSeconds,
      report,
    );
    if (problem !== undefined) throw notRunning(node, target, problem);
    detail(title);
  });
}

const steps: Readonly<Record<Component, StepName>> = {
  "kube-apiserver": "static-pods",
  "kube-controller-manager": "static-pods",
  "kube-scheduler": "static-pods",
  "kube-proxy": "proxy",
  kubelet: "kubelet",
};

function writeStep({ name }: Node, step: StepName, update: ComponentUpdate, run: (detail: Detail) => Promise<void>) {
  return guardedWrite(update.execution, { name, step }, (detail) => {
    update.started.add(name);
    update.execution.progress.node(name, "running");
    return run(detail);
  });
}

async function readConfig(node: Node, { execution, configs }: ComponentUpdate): Promise<Uint8Array> {
  const reading = await execution.ports.liveNodes.read(node, { signal: execution.signal });
  if (reading.kind === "problem") {
    const { message, hint } = reading.problem;
    throw new UserError(`Cannot upgrade Kubernetes on ${node.name}: ${message}`, { code: "unreachable", hint });
  }
  const { config, persistentConfig } = reading.live;
  const known = configs.get(node.name);
  if (known !== undefined && Buffer.compare(config, known) === 0 && persistentConfig === undefined) return config;
  throw new UserError(`Cannot upgrade Kubernetes on ${node.name}: its config has changed since the plan`, {
    code: "plan_changed",
    hint: "Review the change with `diff`, then run the command again.",
  });
}

async function configuredImage(node: Node, component: Component, config: Uint8Array, { execution }: ComponentUpdate) {
  if (component !== "kube-proxy") {
    const { images } = await execution.ports.components.components(node, { signal: execution.signal });
    return images[component];
  }
  const file = `the config of ${node.name}`;
  return imagePlace(parseMachineConfig(Buffer.from(config).toString(), { file }), component).node?.text;
}

/** After the first change, the gates wait for transient errors to clear. */
async function checkGates(node: Node, { execution, started }: ComponentUpdate): Promise<void> {
  const waitSeconds = started.size > 0 ? execution.cluster.operations.rebootSeconds : 0;
  await execution.progress.step(node.name, "check", (detail) => awaitGates(execution, node, { waitSeconds, detail }));
}

function notRunning({ name }: Node, { component, image }: ComponentTarget, problem: string): UserError {
  return new UserError(`${component} on ${name} does not run ${image} after ${runningSeconds} seconds: ${problem}`, {
    code: "node_timeout",
    hint: "Check its log with `talosctl logs -k` or `talosctl logs kubelet`. Run `continue` when it is healthy.",
  });
}

/** Uses only a pod's image and readiness, because its annotations differ between Talos versions. */
async function whyNotRunning(plan: KubernetesNodePlan, { component, image }: ComponentTarget, execution: Execution) {
  if (component === "kube-proxy") return undefined;
  if (component === "kubelet") return whyKubeletNotRunning(plan.intent.node, image, execution);
  const { ports, signal } = execution;
  const pods = await retryKubernetes(() => ports.kubernetesControl.podsOn(plan.kubernetesName, { signal }), execution);
  const own = pods.filter((pod) => componentOf(pod) === component);
  const current = own.find(({ images, deleting }) => images[component] === image && !deleting);
  if (current === undefined) return own.length === 0 ? "its pod is missing" : "its pod has the old image";
  return current.ready ? undefined : "its pod is not Ready";
}

async function whyKubeletNotRunning(node: Node, image: string, { ports, signal }: Execution) {
  const { images } = await ports.components.components(node, { signal });
  if (images.kubelet !== image) return "Talos hasn't applied the image yet";
  const reading = await ports.probes.nodes.observe(node, { signal });
  if (reading.kind !== "read") return "the node does not answer";
  const service = reading.facts.services.find(({ id }) => id === "kubelet");
  if (service?.state !== "Running" || !service.healthy) return "its service is starting";
  const kubernetes = await ports.probes.kubernetes.observe({ signal });
  if (kubernetes.kind === "problem") return "the Kubernetes API does not answer";
  const found = findKubernetesNode({ node, reading }, kubernetes);
  if (found?.kubeletVersion !== versionOf(image)) return `its node reports ${found?.kubeletVersion ?? "no version"}`;
  return found?.ready ? undefined : "its node is not Ready";
}

/** Pulls before anything changes. The kubelet is a Talos service, so it uses another image store than pods. */
export async function pullImages(plan: KubernetesNodePlan, update: ComponentUpdate): Promise<void> {
  const { node } = plan.intent;
  const desired = plan.targets.filter(
    ({ component, current, image }) => component !== "kube-proxy" && current !== image,
  );
  if (desired.length === 0) return;
  const { ports, cluster } = update.execution;
  const seconds = cluster.operations.installSeconds;
  await writeStep(node, "pull", update, async (detail) => {
    for (const { component, image } of desired) {
      detail(component);
      const store = component === "kubelet" ? "system" : "cri";
      const onProgress = (percent: number) => detail(`${component} ${Math.floor(percent)} %`);
      await withTimeout(`Pulling ${component} on ${node.name}`, update.execution, seconds, (limited) =>
        ports.nodeControl.pullImage(node, image, { signal: limited, store, onProgress }).catch(skipUnsupported),
      );
    }
    detail(desired.map(({ component }) => component).join(", "));
  });
}

/** The node then pulls the image on demand. */
function skipUnsupported(error: unknown): undefined {
  if (error instanceof UserError && error.code === "operation_unsupported") return undefined;
  throw error;
}
