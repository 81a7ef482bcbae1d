/** Plans `upgrade-k8s` and runs its gates. */

import pMap from "p-map";
import type { OperationCommandOf } from "../../chatops/command.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import { hasConfigs } from "../../desired/cluster/require-configs.ts";
import { builtOf, type DesiredResult, desireStates } from "../../desired/layouts/desire-nodes.ts";
import { desiredKubernetesVersion } from "../../diff/desired-kubernetes-version.ts";
import { withoutAbsent } from "../../health/absent-workers.ts";
import { errorsOf, type GateFinding } from "../../health/gate.ts";
import { gateKubernetesApi } from "../../health/gates/gate-kubernetes.ts";
import { gateOperation } from "../../health/gates/gate-operation.ts";
import type { OperationIntent } from "../../health/intent.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { openRevision, type Revision } from "../../plan/open-revision.ts";
import { UserError } from "../../shared/errors.ts";
import { formatTalosVersion, parseTalosVersion } from "../../talos/images/talos-version.ts";
import { unplannable } from "../engine/gates/gate-plan.ts";
import { bindParts } from "../engine/planning/bind-plan.ts";
import { type ExecutablePlan, intentOf, type PlanInputs, toPrepared } from "../engine/planning/executable-plan.ts";
import type { OperationSpec, PreparePorts, ReadAccess } from "../engine/planning/operation-spec.ts";
import { orderNodes, type RunnerNode } from "../engine/planning/order-nodes.ts";
import { batchParts } from "../engine/planning/plan-batches.ts";
import { requirePassed } from "../execution/await-gates.ts";
import type { Execution } from "../execution/execution.ts";
import { pollCluster } from "../execution/poll-cluster.ts";
import { toGateResult } from "../rules/evaluate-gates.ts";
import { obstacleOf, tolerateTransientErrors } from "../rules/obstacles.ts";
import { isWritten } from "../state/object-change.ts";
import { checkRemoved, gateUpgrade } from "./gate-upgrade.ts";
import { listObjects, sourceOfUpgrade } from "./list-objects.ts";
import {
  type KubernetesNodePlan,
  type KubernetesPlan,
  type KubernetesRound,
  type KubernetesTarget,
  type LiveKubernetesNode,
  lowestVersion,
  parseConfigOf,
  planNode,
} from "./plan-kubernetes.ts";
import { outdatedImages, type RepositorySources, suggestChange } from "./suggest-change.ts";
import { kubernetesTraits } from "./traits.ts";
import { currentPart, upgradeKubernetes } from "./upgrade-kubernetes.ts";

type KubernetesSpec = OperationSpec<OperationCommandOf<"upgrade-k8s">>;

const readConcurrency = 16;

/** Plans the upgrade to the command's Kubernetes version (default: the repository's), without changing anything. */
export async function prepareKubernetes(
  spec: KubernetesSpec,
  inputs: PlanInputs,
  ports: PreparePorts,
  { signal }: { readonly signal: AbortSignal },
): Promise<ExecutablePlan> {
  const { command } = spec;
  const { access } = ports;
  const { revision, nodes, ordered, observation, place } = inputs;

  const desired = await renderDesired(revision);
  const version = command.version ?? desiredKubernetesVersion(desired.map(requireBuilt));
  const { consents, absent } = intentOf(command, inputs, []);
  const options = { access, consents, absent, signal };
  const { plan, intent, gates } = await planAndGate({ version }, ordered, observation, options);
  const { suggestion, notes, repositoryNote } = await compareWithRepository(plan, spec, desired, ports, signal);

  const manifestObjects = await listObjects(sourceOfUpgrade(plan, observation), spec, { access, observation, signal });
  const writesObjects = manifestObjects.objects.some(isWritten);
  const tasks = writesObjects ? ensureChangedNode(plan.nodes, "applies the bootstrap manifests") : plan.nodes;
  const findings = [...gates, ...manifestObjects.findings, ...notes];

  const images = plan.nodes.map(({ intent: { node }, targets }): [string, string] => [
    `kubernetes/${node.name}`,
    JSON.stringify(targets.map(({ component, current }) => [component, current])),
  ]);
  const bound = bindParts(inputs.bound, [
    ...images,
    ["version", version],
    ...manifestObjects.parts,
    ...batchParts(spec.cluster.operations),
  ]);
  const changesImages = tasks.some(({ targets }) => targets.some(({ current, image }) => current !== image));

  const prepared = toPrepared(command, bound, { observation, tasks, findings });
  return {
    prepared: {
      ...prepared,
      // The gates treat the restart of an API server like a disruption, but no node goes down.
      nodes: prepared.nodes.map((node) => ({ ...node, disruptive: false })),
      objects: manifestObjects.objects,
      pullsFirst: changesImages,
    },
    intent,
    nodes,
    runnerNode: place.name,
    rollouts: [{ tasks, isKubernetes: true }],
    takesSnapshot: spec.cluster.snapshots.beforeControlPlanes && changesImages,
    suggestedChange: suggestion,
    changeNodes: (execution) => upgradeKubernetes({ ...plan, nodes: tasks }, observation, execution, repositoryNote),
  };
}

const renderDesired = ({ cluster, nodes, context }: Revision) =>
  desireStates(cluster, nodes, context, { concurrency: 4 });

function requireBuilt(result: DesiredResult) {
  if (result.kind === "failed") throw result.error;
  return result.desired;
}

/**
 * Plans a Kubernetes round of `sync`, waiting for the cluster to recover from the previous round.
 * @throws UserError `gate_refused`, `waiting`
 */
export async function planKubernetesRound(
  target: KubernetesTarget,
  { access, place }: { readonly access: ReadAccess; readonly place: RunnerNode },
  execution: Execution,
): Promise<KubernetesRound> {
  const { intent, cluster, signal } = execution;
  const { consents, absent } = intent;
  const nodes = execution.nodes.filter(({ name }) => !absent?.includes(name));
  const planOn = async (observation: ClusterObservation) => {
    const options = { access, consents, absent, signal };
    const planned = await planAndGate(target, orderNodes(nodes, observation, place), observation, options);
    // A resumed upgrade leaves the waiting to the rollout, which can tell whether an unhealthy node needs a rollback.
    const isResumed = currentPart(execution.journal.nodes()) !== undefined;
    const hasAllNodes = planned.plan.nodes.length === nodes.length;
    return {
      ...planned,
      observation,
      gates: isResumed && hasAllNodes ? tolerateTransientErrors(planned.gates, { hasStarted: true }) : planned.gates,
    };
  };

  const attempt = async (observation: ClusterObservation) => {
    const planned = await planOn(observation);
    const hasTransientError = errorsOf(planned.gates).some((error) => obstacleOf(error) !== undefined);
    return hasTransientError ? undefined : planned;
  };
  const cleared = await pollCluster(attempt, execution, { seconds: cluster.operations.rebootSeconds });
  // After the timeout, plan once more to report the errors that remain.
  const round = cleared ?? (await planOn(await execution.observer.all()));
  requirePassed(toGateResult(errorsOf(round.gates)));

  const skipped = nodes.find(({ name }) => !round.intent.nodes.some(({ node }) => node.name === name));
  if (skipped === undefined) return round;
  const hint = "Check the node with `status`, then run `continue`.";
  throw new UserError(`Cannot plan the Kubernetes upgrade for ${skipped.name}`, { code: "gate_refused", hint });
}

interface RoundOptions extends Pick<OperationIntent, "absent" | "consents"> {
  readonly access: ReadAccess;
  readonly signal: AbortSignal;
}

async function planAndGate(
  target: KubernetesTarget,
  ordered: readonly Node[],
  observation: ClusterObservation,
  { access, consents, absent, signal }: RoundOptions,
) {
  const present = withoutAbsent(observation, absent);
  const { plan, nodeErrors, liveNodes } = await planCluster(target, ordered, present, access, signal);
  const nodes = plan.nodes.map((task) => task.intent);
  const intent = { traits: kubernetesTraits, nodes, consents, absent, kubernetesVersion: target.version } as const;

  const configured = liveNodes.map((live) => ({ node: live.node, config: parseConfigOf(live) }));
  const gates = [
    ...gateKubernetesApi(observation, "error"),
    ...nodeErrors,
    ...gateUpgrade(present, plan),
    ...gateOperation(observation, intent),
    ...(await checkRemoved(plan.from, plan.to, configured, access.kubernetes, { signal })),
  ];
  return { plan, intent, gates };
}

async function planCluster(
  { version, desiredImage }: KubernetesTarget,
  nodes: readonly Node[],
  observation: ClusterObservation,
  access: ReadAccess,
  signal: AbortSignal,
) {
  const parsed = parseTalosVersion(version);
  const to = parsed === undefined ? version : formatTalosVersion(parsed);
  const { kubernetes } = observation;
  if (kubernetes.kind === "problem" || parsed === undefined) {
    // The gates report both of these problems.
    return { plan: { from: to, to, nodes: [] }, liveNodes: [], nodeErrors: [] };
  }

  const from = lowestVersion(kubernetes.facts) ?? kubernetes.facts.version;
  const inOrder = [...nodes.filter(isControlPlane), ...nodes.filter((node) => !isControlPlane(node))];
  const planOne = async (node: Node): Promise<NodeAndPlan | UnplannedNode> => {
    try {
      const read = await readNode(node, observation, access, signal);
      if (read.kind !== "read") return read;
      const plan = planNode(read.live, { version: to, desiredImage }, kubernetes.facts.pods);
      return { kind: "planned", live: read.live, plan };
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      return { kind: "refused", finding: unplannable(node.name, error) };
    }
  };

  const results = await pMap(inOrder, planOne, { concurrency: readConcurrency });
  const planned = results.filter((result) => result.kind === "planned");
  const plans = planned.map(({ plan }) => plan);
  return {
    plan: { from, to, nodes: from === to ? plans : ensureChangedNode(plans, `bootstrap manifests: ${from} → ${to}`) },
    liveNodes: planned.map(({ live }) => live),
    nodeErrors: results.flatMap((result) => (result.kind === "refused" ? [result.finding] : [])),
  };
}

const isControlPlane = ({ role }: Node): boolean => role === "controlplane";

type UnplannedNode = { readonly kind: "skipped" } | { readonly kind: "refused"; readonly finding: GateFinding };
type ReadNode = { readonly kind: "read"; readonly live: LiveKubernetesNode };
type NodeAndPlan = { readonly kind: "planned"; readonly live: LiveKubernetesNode; readonly plan: KubernetesNodePlan };

/**
 * Reads a node's config and components.
 *
 * Skips a node that is unreachable or unknown to Kubernetes. The gates report it.
 */
async function readNode(
  node: Node,
  observation: ClusterObservation,
  { nodes, liveNodes }: PreparePorts["access"],
  signal: AbortSignal,
): Promise<ReadNode | UnplannedNode> {
  const observed = observation.nodes.find((candidate) => candidate.node.name === node.name);
  const kubernetesNode = observed && findKubernetesNode(observed, observation.kubernetes);
  if (observed?.reading.kind !== "read" || kubernetesNode === undefined) return { kind: "skipped" };
  if (observed.reading.facts.stagedConfig) return { kind: "refused", finding: stagedConfigError(node) };

  const [read, facts] = await Promise.all([liveNodes.read(node, { signal }), nodes.components(node, { signal })]);
  if (read.kind !== "read") throw new UserError(read.problem.message, { code: "unreachable", hint: read.problem.hint });
  // A config may have been staged since the observation.
  if (read.live.persistentConfig !== undefined) return { kind: "refused", finding: stagedConfigError(node) };
  return { kind: "read", live: { node, kubernetesNode, facts, config: read.live.config } };
}

/**
 * Refuses a node with a staged config.
 *
 * The upgrade saves the active config with new images, so the one on disk would be lost.
 * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */
function stagedConfigError({ name }: Node): GateFinding {
  const message = `${name} has a different config on disk, which the Kubernetes upgrade would overwrite`;
  const evidence = [`${name}: the config on disk isn't the active one`];
  const hint = `Reboot the node or run \`apply ${name}\` first.`;
  return { code: "staged_config", severity: "error", message, evidence, hint, node: name };
}

/** Marks the first node as changed if no node is, so that the manifests still update objects such as kube-proxy. */
function ensureChangedNode(plans: readonly KubernetesNodePlan[], summary: string): readonly KubernetesNodePlan[] {
  const [first, ...others] = plans;
  if (first === undefined || plans.some(({ unchanged }) => !unchanged)) return plans;
  return [{ ...first, unchanged: false, summary }, ...others];
}

/** Checks whether the repository has the target version. If not, returns a suggested change and a warning. */
async function compareWithRepository(
  plan: KubernetesPlan,
  { files, cluster }: KubernetesSpec,
  desired: readonly DesiredResult[],
  { access: _, runner: _runner, ...ports }: PreparePorts,
  signal: AbortSignal,
) {
  const render: RepositorySources["render"] = async (...edited) =>
    renderDesired(await openRevision(...edited, ports, signal));
  const suggestion = await suggestChange(plan, { cluster, files, desired, render });
  const repositoryHasVersion =
    hasConfigs(cluster) || desired.flatMap(builtOf).some(({ versions }) => versions?.kubernetes);
  if (!repositoryHasVersion)
    return { suggestion, notes: [], repositoryNote: "no version was read from the repository" };
  if (suggestion === undefined) return { suggestion, notes: [], repositoryNote: "the repository is up to date" };

  const places = outdatedImages(plan, cluster, desired).map(({ path, before, file, line }) => {
    const where = file === undefined ? "" : ` (${file}${line === undefined ? "" : `:${line}`})`;
    return `${path} is ${before ?? "not set"}${where}`;
  });
  const note: GateFinding = {
    code: "repository_behind",
    severity: "warning",
    message: `The repository doesn't have ${plan.to} yet${hasConfigs(cluster) ? ": apply is refused until it does" : ""}`,
    evidence: [...new Set(places)],
    hint: "Commit the suggested change after the upgrade.",
  };
  return { suggestion, notes: [note], repositoryNote: "the repository still has to be updated" };
}
