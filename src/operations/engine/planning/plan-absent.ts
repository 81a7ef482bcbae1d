/** Decides which workers are *absent*: skipped because they are excluded, powered off, or haven't joined yet. */

import type { OperationCommand } from "../../../chatops/command.ts";
import { findCommand } from "../../../chatops/command-table.ts";
import { findOptionalWorkers, selectWorkers } from "../../../desired/cluster/optional-workers.ts";
import type { IdentifiedNode } from "../../../desired/layouts/identify-nodes.ts";
import { sha256 } from "../../../diff/digest-plan.ts";
import { type Absence, absenceReasons, isNewWorker, isOff } from "../../../health/absent-workers.ts";
import { etcdSources, hasPeerAddress } from "../../../health/etcd-members.ts";
import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import type { ClusterObservation, ObservedNode } from "../../../health/observation.ts";
import { UserError } from "../../../shared/errors.ts";
import { firstFew } from "../../../shared/plain-text.ts";
import { baselineOf, isSameHash, type OperationRecord } from "../../state/operation-record.ts";
import { type BoundPlan, bindParts } from "./bind-plan.ts";
import { changedNodes } from "./compare-digests.ts";
import type { OperationSpec } from "./operation-spec.ts";

/** What is known about the cluster before a planner runs. */
export interface AbsenceInputs {
  readonly nodes: readonly IdentifiedNode[];
  /** The nodes that the command selects. */
  readonly chosen: readonly IdentifiedNode[];
  /** The command's node selectors. The settings never exclude a node that is selected by name. */
  readonly selectors: readonly string[];
  readonly observation: ClusterObservation;
  /** The journal of an unfinished operation, which may have taken a worker down. `unknown`: the lock is unreadable. */
  readonly unfinished: OperationRecord | "unknown" | undefined;
}

/**
 * Lists the workers that the command skips.
 *
 * A resumed operation skips the same workers as the approved plan, even if their availability has changed.
 * @throws UserError for a control plane node, an unknown node, or if no node is left
 */
export function findAbsent({ command, cluster, previous }: OperationSpec, inputs: AbsenceInputs): readonly Absence[] {
  if (!supportsExcludeFlag(command)) return [];

  const { nodes, chosen, observation } = inputs;
  const excludedByFlag = selectWorkers(cluster.name, nodes, command.exclude, "--exclude");
  const { excluded: excludedBySettings, mayBeOff } = findOptionalWorkers(cluster, nodes);
  const isSuspect = suspectsOf(inputs);

  // In order of precedence: the approved plan, the command, the settings, and then the worker's current state.
  const reasonFor = (observed: ObservedNode): Absence["reason"] | undefined => {
    const { name } = observed.node;
    // The journal only has the hash of the reason, in the digest part that `bindAbsent` adds.
    const approved = absenceReasons.find((reason) =>
      isSameHash(previous?.digestParts[`absent/${name}`], sha256(reason)),
    );
    if (approved !== undefined) return approved;
    if (excludedByFlag.includes(name)) return "excluded";
    if (isSelectedByName(name, inputs)) return undefined;
    if (excludedBySettings.includes(name)) return "excluded";

    if (previous !== undefined || isSuspect(name)) return undefined;
    if (mayBeOff.includes(name) && isOff(observed, observation)) return "off";
    return isNewWorker(observed, observation) && chosen.some((node) => node.name === name) ? "new" : undefined;
  };
  const absent = observation.nodes.flatMap((observed) => {
    const reason = observed.node.role === "worker" ? reasonFor(observed) : undefined;
    return reason ? [{ name: observed.node.name, reason }] : [];
  });

  requireWorkers(absent, observation);
  requireNodesLeft(chosen, absent);
  return absent;
}

/** Checks whether the command supports `--exclude`. */
export function supportsExcludeFlag({ name }: OperationCommand): boolean {
  return findCommand(name)?.flags.some(({ field }) => field === "exclude") === true;
}

/** Checks whether the command names the node, as `w03` or `homelab/w03`. */
export function isSelectedByName(name: string, { selectors }: AbsenceInputs): boolean {
  return selectors.some((selector) => selector === name || selector.endsWith(`/${name}`));
}

/**
 * Returns a function that checks whether an unfinished operation may have changed a worker.
 * Skipping such a worker could hide a faulty change, and let it spread.
 */
export function suspectsOf({ unfinished, observation }: AbsenceInputs): (name: string) => boolean {
  // Without a readable journal, every worker is a suspect, unless the whole Kubernetes API is unreachable.
  if (unfinished === "unknown") return () => observation.kubernetes.kind === "read";

  const entries = unfinished?.nodes ?? [];
  const changed = changedNodes(entries);
  return (name) => changed.has(name) || entries.some((entry) => entry.name === name && baselineOf(entry));
}

/**
 * Throws if an absent worker is really a control plane node.
 * A pull request can declare any node a worker, and no gate checks the role of an absent node.
 */
function requireWorkers(absent: readonly Absence[], { nodes, kubernetes }: ClusterObservation): void {
  const names = new Set(absent.map(({ name }) => name));
  const members = etcdSources(nodes).flatMap(({ facts }) => facts.members ?? []);
  const isControlPlane = (observed: ObservedNode) => {
    const { node, reading } = observed;
    if (reading.kind === "read") return reading.facts.role === "controlplane";
    const isMember = members.some((member) => hasPeerAddress(member, node));
    return isMember || findKubernetesNode(observed, kubernetes)?.controlPlane;
  };

  const disguised = nodes.find((observed) => names.has(observed.node.name) && isControlPlane(observed));
  if (disguised === undefined) return;
  throw new UserError(`Cannot exclude ${disguised.node.name}: it is registered as a control plane node`, {
    code: "input_invalid",
    hint: `Correct its role or address in the repository. If it is dead, run \`replace ${disguised.node.name}\`.`,
  });
}

function requireNodesLeft(chosen: readonly IdentifiedNode[], absent: readonly Absence[]): void {
  const skipped = chosen.flatMap((node) => absent.find(({ name }) => name === node.name) ?? []);
  if (chosen.length === 0 || skipped.length < chosen.length) return;

  const names = firstFew(skipped, 5).map(({ name, reason }) => `${name} is ${reason}`);
  if (skipped.length > names.length) names.push(`and ${skipped.length - names.length} more`);
  throw new UserError(`No node is left to change: ${names.join(", ")}`, {
    code: "input_invalid",
    hint: "Select other nodes. To change a worker that the settings exclude, specify it by name.",
  });
}

/**
 * Removes the absent workers from the diff and the digest, and binds the approval to their absence instead.
 *
 * Their desired configs stay in the plan, because a merge approves the state of all nodes, including those that are
 * off.
 */
export function bindAbsent(bound: BoundPlan, absent: readonly Absence[]): BoundPlan {
  if (absent.length === 0) return bound;

  const names = new Set<string>(absent.map(({ name }) => name));
  // A node's parts have names such as `live/w03`.
  const parts = Object.entries(bound.digest.parts).filter(([part]) => !names.has(part.split("/")[1] ?? ""));
  const configs = [...bound.configs.values()].map((node) =>
    names.has(node.name) ? { ...node, live: undefined } : node,
  );
  const present: BoundPlan = {
    ...bound,
    safe: { ...bound.safe, nodes: bound.safe.nodes.filter(({ name }) => !names.has(name)) },
    digest: { ...bound.digest, parts: Object.fromEntries(parts) },
    diffs: new Map([...bound.diffs].filter(([name]) => !names.has(name))),
    configs: new Map(configs.map((node) => [node.name, node])),
  };
  return bindParts(
    present,
    absent.map(({ name, reason }) => [`absent/${name}`, reason]),
  );
}
