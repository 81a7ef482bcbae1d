/**
 * A worker may have `trustdCheckExtKeyUsage` only while all control plane nodes run Talos 1.15 or later.
 *
 * Such a worker rejects an older trustd, and so can't renew the certificate of its Talos API. That may show only at its
 * next boot, and then no config can reach it.
 * See Talos v1.15.0, hack/release.toml.
 */

import pMap from "p-map";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { DesiredState } from "../../../desired/config/desired-node.ts";
import { nodeConcurrency } from "../../../desired/layouts/desire-nodes.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import { hasValue } from "../../../diff/dangers/watched-value.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import type { ClusterObservation, ObservedNode } from "../../../health/observation.ts";
import { factsIn } from "../../../health/observe-cluster.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { firstWith, hasFeature } from "../../../talos/releases.ts";
import { versionAfterRollback } from "../../steps/gate-rollback.ts";
import type { ExecutablePlan, PlanInputs } from "../planning/executable-plan.ts";
import type { OperationPlan, PreparePorts } from "../planning/operation-spec.ts";

const field = "machine.features.trustdCheckExtKeyUsage";

/** The Talos version of each node that an operation installs, by node name. Undefined if it isn't known yet. */
type InstalledVersions = ReadonlyMap<string, string | undefined>;

/**
 * Lists the control plane nodes that need their upgrade before this node can get its config.
 * @param live undefined for a new machine
 */
export function listOlderTrustds(
  { node, config }: DesiredState,
  live: LiveNode | undefined,
  observation: ClusterObservation,
  installing: InstalledVersions = new Map(),
): readonly string[] {
  if (node.role !== "worker" || config === undefined || !hasValue(config, "true", field)) return [];
  if (live !== undefined && hasValue(parseLiveConfig(node, live).config, "true", field)) return [];

  const mayHaveOldTrustd = (observed: ObservedNode) => {
    const { name } = observed.node;
    const version = installing.get(name) ?? versionOf(observed, observation);
    if (version !== undefined) return hasOldTrustd(version);
    // An unreachable node could come back with any version, unless this operation has yet to install it.
    return observed.reading.kind === "problem" && !installing.has(name);
  };
  return observation.nodes
    .filter((one) => one.node.role === "controlplane" && mayHaveOldTrustd(one))
    .map((one) => one.node.name);
}

const hasOldTrustd = (version: string | undefined) => version !== undefined && !hasFeature(version, "trustd-key-usage");

/** Returns a node's Talos version. For an unreachable node, falls back to the version in its Node object. */
function versionOf(observed: ObservedNode, { kubernetes }: ClusterObservation): string | undefined {
  const { reading } = observed;
  return reading.kind === "read" ? reading.facts.version : findKubernetesNode(observed, kubernetes)?.talosVersion;
}

/**
 * Checks that no task leaves a worker with the field enabled while a control plane node runs an older trustd.
 * A sync of all nodes passes, because the workers' configs are applied in a separate round.
 */
export async function gateTrustdOrder(
  plan: ExecutablePlan,
  inputs: PlanInputs,
  ports: PreparePorts,
): Promise<readonly GateFinding[]> {
  return [...gateEnabling(plan, inputs), ...(await gateDowngrade(plan, inputs, ports))];
}

/** Refuses to enable the field on a worker before all control plane nodes have been upgraded. */
function gateEnabling(
  { rollouts = [], intent: { repairs } }: ExecutablePlan,
  { bound, observation }: PlanInputs,
): readonly GateFinding[] {
  const upgraded = new Set<string>();
  for (const { intent, changes = [] } of rollouts.flatMap(({ tasks }) => tasks)) {
    const { node, target } = intent;
    if (target?.version && !hasOldTrustd(target.version)) upgraded.add(node.name);

    const { desired, live } = bound.configs.get(node.name) ?? {};
    if (changes.length === 0 || desired === undefined) continue;

    const older = listOlderTrustds(desired, live, observation).filter((name) => !upgraded.has(name));
    if (older.length > 0) return [refusal(node, older, { isRepair: repairs?.includes(node.name) })];
  }
  return [];
}

/**
 * Requires consent to downgrade a control plane node while a worker has the field enabled, or is unreachable.
 * The downgrade isn't refused outright, because it may be a repair.
 */
async function gateDowngrade(
  { rollouts = [], intent, prepared }: ExecutablePlan,
  { bound, observation, revision }: PlanInputs,
  ports: PreparePorts,
): Promise<readonly GateFinding[]> {
  const tasks = rollouts.flatMap((rollout) => rollout.tasks);
  const firstDowngrade = tasks.findIndex((task) => bringsOlderTrustd(task.intent, prepared));
  if (firstDowngrade === -1) return [];

  // These nodes will have their desired config by the time of the downgrade. The others keep their live config.
  const configured = tasks
    .slice(0, firstDowngrade)
    .flatMap((task) => (task.changes?.length ? task.intent.node.name : []));
  const readConfigAtDowngrade = async (node: Node) => {
    const desiredConfig = bound.configs.get(node.name)?.desired?.config;
    if (desiredConfig && configured.includes(node.name)) return desiredConfig;

    const reading = await ports.access.liveNodes.read(node, revision.context);
    return reading.kind === "read" ? parseLiveConfig(node, reading.live).config : undefined;
  };
  const nameIfMayHaveField = async ({ node }: ObservedNode) => {
    const config = await readConfigAtDowngrade(node);
    return config === undefined || hasValue(config, "true", field) ? [node.name] : [];
  };
  // A worker that is known to run an older Talos can't have the field.
  const workers = observation.nodes.filter(
    (one) => one.node.role === "worker" && !hasOldTrustd(versionOf(one, observation)),
  );
  const evidence = (await pMap(workers, nameIfMayHaveField, { concurrency: nodeConcurrency })).flat();
  if (evidence.length === 0) return [];

  const message = `A worker with ${field} can't obtain a certificate from the older Talos version`;
  const hint = "Remove that field from these workers first, or their Talos API can be lost at their next boot.";
  return [requireConsent("downgrade", { code: "dangerous_change", message, evidence, hint }, intent.consents)];
}

function bringsOlderTrustd({ node, target }: NodeIntent, { command, observation }: OperationPlan): boolean {
  const facts = node.role === "controlplane" ? factsIn(observation, node.name) : undefined;
  if (facts === undefined || hasOldTrustd(facts.version)) return false;
  return hasOldTrustd(command.name === "rollback" ? versionAfterRollback(facts) : target?.version);
}

/** Checks the first config of a new worker. */
export function gateTrustdOfNew(
  desired: DesiredState,
  observation: ClusterObservation,
  installing: InstalledVersions,
): readonly GateFinding[] {
  const older = listOlderTrustds(desired, undefined, observation, installing);
  if (older.length === 0) return [];

  const finding = refusal(desired.node, older);
  const unreachable = older.filter((name) => !installing.has(name) && factsIn(observation, name) === undefined);
  if (unreachable.length === 0) return [finding];

  const hint = `Wait for ${unreachable.join(", ")} to come online and try again, or set the field to false for now.`;
  return [{ ...finding, hint }];
}

/** Builds the error. For a repair, the hint omits upgrading the control plane, which the unhealthy worker blocks. */
function refusal({ name }: Node, older: readonly string[], { isRepair = false } = {}): GateFinding {
  const otherWay = isRepair ? "" : `, or run \`sync ${older.join(" ")}\` first`;
  return {
    code: "config_invalid",
    severity: "error",
    message: `${name} can use ${field} only after the control plane runs Talos ${firstWith("trustd-key-usage")}`,
    evidence: [],
    hint: `Set the field to false for now${otherWay}.`,
    node: name,
  };
}
