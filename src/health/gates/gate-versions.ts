import { atLeast, minorsBetween, parseTalosVersion } from "../../talos/images/talos-version.ts";
import { kubernetesRange } from "../../talos/releases.ts";
import type { GateFinding } from "../gate.ts";
import type { NodeTarget, OperationIntent } from "../intent.ts";
import { findKubernetesNode, runningComponents } from "../kubernetes-objects.ts";
import type { ClusterObservation, KubernetesFacts, NodeFacts, ObservedNode } from "../observation.ts";
import { gateTalosPath } from "./gate-talos-path.ts";

/** Checks the upgrade path, and that the new Talos version supports the node's Kubernetes components. */
export function gateTalosVersion(
  { nodes, kubernetes }: ClusterObservation,
  observed: ObservedNode,
  facts: NodeFacts,
  { version }: NodeTarget,
  intent: OperationIntent,
): readonly GateFinding[] {
  if (version === undefined || version === facts.version) return [];

  const { name } = observed.node;
  const pathFindings = gateTalosPath(name, facts, version, intent, nodes);
  const nodeName = findKubernetesNode(observed, kubernetes)?.name;
  if (kubernetes.kind === "problem" || nodeName === undefined) return pathFindings;

  const unsupported = runningComponents(kubernetes.facts).filter(
    (component) => component.node === nodeName && !supports(version, component.version),
  );
  const [first] = unsupported;
  return first
    ? [...pathFindings, { ...unsupportedVersionError(name, version, first.version, unsupported), node: name }]
    : pathFindings;
}

/** Checks that the Kubernetes target is the same or the next minor version, and that every node's Talos supports it. */
export function gateKubernetesVersion(
  { nodes, kubernetes }: ClusterObservation,
  target: string | undefined,
): readonly GateFinding[] {
  if (target === undefined) return [];

  const running = kubernetes.kind === "read" ? versionsToCheck(kubernetes.facts, target) : [];
  const talos = nodes.flatMap(({ node, reading }) =>
    reading.kind === "read" ? [{ name: node.name, version: reading.facts.version }] : [],
  );
  const unsupported = talos.filter(({ version }) => !supports(version, target));

  const pathFindings = gateKubernetesPath(running, target);
  const [first] = unsupported;
  if (first === undefined) return pathFindings;

  const names = unsupported.map(({ name }) => name).join(", ");
  return [...pathFindings, unsupportedVersionError(names, first.version, target, unsupported)];
}

function gateKubernetesPath(running: readonly NamedVersion[], target: string): readonly GateFinding[] {
  const evidence = running.map(({ name, version }) => `${name}: ${version} → ${target}`);
  const refuse = (message: string, hint: string): readonly GateFinding[] => [
    { code: "kubernetes_version", severity: "error", message, evidence, hint },
  ];
  if (!parseTalosVersion(target)) return refuse(`${target} isn't a Kubernetes version`, "Write it as v1.34.1.");

  const steps = running.flatMap(({ version }) => {
    const distance = minorsBetween(version, target);
    return distance === undefined ? [] : [{ version, distance }];
  });
  const skipping = steps.find(({ distance }) => distance > 1);
  if (skipping !== undefined) {
    const message = `Upgrading Kubernetes from ${skipping.version} to ${target} skips a minor version`;
    return refuse(message, "Upgrade one minor version at a time.");
  }

  const downgrade = steps.find(({ distance }) => distance < 0);
  if (downgrade === undefined) return [];
  return refuse(
    `Cannot downgrade Kubernetes from ${downgrade.version} to ${target}`,
    "Choose this or the next minor version.",
  );
}

interface NamedVersion {
  readonly name: string;
  readonly version: string;
}

function versionsToCheck({ version, nodes }: KubernetesFacts, target: string): readonly NamedVersion[] {
  // A worker that was absent catches up with the API server in one step, so it may skip minor versions.
  const isApiServerAtTargetMinor = minorsBetween(version, target) === 0;
  const checkedNodes = nodes.filter(({ controlPlane, kubeletVersion }) => {
    const catchesUp = !controlPlane && isApiServerAtTargetMinor && atLeast(target, kubeletVersion);
    return !catchesUp;
  });
  return [
    { name: "kube-apiserver", version },
    ...checkedNodes.map(({ name, kubeletVersion }) => ({ name: `kubelet of ${name}`, version: kubeletVersion })),
  ];
}

/**
 * Checks whether a Talos version supports a Kubernetes version.
 *
 * Unknown versions count as supported: custom builds have their own numbers.
 */
export function supports(talosVersion: string, kubernetesVersion: string): boolean {
  const range = kubernetesRange(talosVersion);
  const version = parseTalosVersion(kubernetesVersion);
  if (range === undefined || version === undefined || version.major !== 1) return true;
  return version.minor >= range.oldest && version.minor <= range.newest;
}

function unsupportedVersionError(
  name: string,
  talos: string,
  kubernetes: string,
  found: readonly NamedVersion[],
): GateFinding {
  const range = kubernetesRange(talos);
  const supported = range === undefined ? "" : `, it supports 1.${range.oldest} to 1.${range.newest}`;
  return {
    code: "kubernetes_version",
    severity: "error",
    message: `${name}: Talos ${talos} does not support Kubernetes ${kubernetes}${supported}`,
    evidence: found.map((component) => `${component.name}: ${component.version}`),
    hint: "Upgrade Kubernetes and Talos in steps that both support.",
  };
}
