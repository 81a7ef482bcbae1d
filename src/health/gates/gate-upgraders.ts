/** The gates for *upgraders*: other tools that upgrade nodes, such as tuppr. They don't respect our lock. */

import type { Product } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import type { GateFinding } from "../gate.ts";
import type { Consents } from "../intent.ts";
import { matchesLabels } from "../kubernetes-objects.ts";
import type { ClusterObservation, Upgrader } from "../observation.ts";

/** The names of the Nodes that an operation takes to another version. */
export type VersionChanges = Readonly<Record<Product, readonly string[]>>;

/** Reports each upgrader that is running an upgrade on any node, because two nodes must not go down at once. */
export function gateUpgraderWork(
  observation: ClusterObservation,
  { withoutLock = false }: Partial<Consents> = {},
): readonly GateFinding[] {
  const { kubernetes } = observation;
  const reading = kubernetes.kind === "read" ? kubernetes.facts.upgraders : undefined;
  if (reading?.kind === "problem") {
    const { message: cause, hint } = reading.problem;
    const message = "Cannot determine whether tuppr or system-upgrade-controller is running an upgrade";
    const severity = withoutLock ? "warning" : "error";
    return [{ code: "upgrader_unreadable", severity, message, evidence: [cause], hint }];
  }

  return upgradersIn(observation).flatMap((upgrader): readonly GateFinding[] => {
    const { tool, isUpgrading, upgradingNodes: nodes } = upgrader;
    if (!isUpgrading) return [];

    const message = `${tool} is running an upgrade on ${nodes.length === 0 ? "the cluster" : shortList(nodes, 3)}`;
    const hint = `Let it finish. If it is stuck, ${describeRemedy(upgrader)}.`;
    return [{ code: "upgrader_at_work", severity: "error", message, evidence: [describeObject(upgrader)], hint }];
  });
}

/**
 * Warns of each upgrader that manages a version which the operation changes.
 *
 * The version in its object doesn't matter. Before a merge, the object still has the old one, and a new version also
 * restarts an upgrader that has completed or failed.
 */
export function gateUpgraderConflict(observation: ClusterObservation, changes: VersionChanges): readonly GateFinding[] {
  return upgradersIn(observation).flatMap((upgrader): readonly GateFinding[] => {
    const { tool, product, isActive } = upgrader;
    if (!isActive || product === undefined) return [];

    if (!listSelected(upgrader, observation).some((name) => changes[product].includes(name))) return [];

    // Naming the nodes would make this a new surprise whenever a node is done.
    const message = `${tool} also upgrades ${product} on the nodes that this plan changes`;
    const hint = `It can take down a second node at the same time, or undo this upgrade. To prevent that, ${describeRemedy(upgrader)}.`;
    return [{ code: "upgrader_conflict", severity: "warning", message, evidence: [describeObject(upgrader)], hint }];
  });
}

/** Checks whether a finding says that another tool manages a version which the plan changes. */
export function isUpgraderConflict({ code }: { readonly code: string }): boolean {
  return code === "upgrader_conflict";
}

/** Lists the upgraders of an observation. It is empty if they weren't read. */
export function upgradersIn({ kubernetes }: ClusterObservation): readonly Upgrader[] {
  const reading = kubernetes.kind === "read" ? kubernetes.facts.upgraders : undefined;
  return reading?.kind === "read" ? reading.found : [];
}

/**
 * Lists the Nodes that an upgrader changes. `talosctl upgrade-k8s` changes all Nodes, whichever Node is selected.
 * See Talos v1.13.9, pkg/cluster/kubernetes/talos_managed.go.
 */
function listSelected({ selector, product }: Upgrader, { kubernetes }: ClusterObservation): readonly string[] {
  if (selector === undefined || kubernetes.kind === "problem") return [];

  const { nodes } = kubernetes.facts;
  const selected = nodes.filter(({ labels = {} }) => matchesLabels(selector, labels));
  const changed = product === "Kubernetes" && selected.length > 0 ? nodes : selected;
  return changed.map(({ name }) => name);
}

function describeObject({ kind, namespace, name, version }: Upgrader): string {
  const object = `${kind} ${namespace === undefined ? name : `${namespace}/${name}`}`;
  return version === undefined ? object : `${object} specifies ${version}`;
}

function describeRemedy({ tool, kind, name }: Upgrader): string {
  if (tool !== "tuppr") return `remove its ${kind}, or scale ${tool} to zero`;
  return `remove its ${kind}, or suspend it with \`kubectl annotate ${kind.toLowerCase()} ${name} tuppr.home-operations.com/suspend=true\``;
}
