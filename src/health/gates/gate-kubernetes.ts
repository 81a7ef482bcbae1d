import { changeText, describeKubernetesChanges } from "../../diff/compare-kubernetes.ts";
import type { NodeDiff } from "../../diff/node-diff.ts";
import { minorsBetween } from "../../talos/images/talos-version.ts";
import type { GateFinding } from "../gate.ts";
import type { Consents, NodeIntent } from "../intent.ts";
import { findKubernetesNode, type RunningComponent, runningComponents } from "../kubernetes-objects.ts";
import type { ClusterObservation } from "../observation.ts";
import { requireConsent } from "../require-consent.ts";

/** Reports that the Kubernetes API can't be read, with the given severity. */
export function gateKubernetesApi(
  { kubernetes }: ClusterObservation,
  severity: GateFinding["severity"],
): readonly GateFinding[] {
  if (kubernetes.kind === "read") return [];

  const { message: cause, hint } = kubernetes.problem;
  const message = "Kubernetes cannot be read";
  return [{ code: "kubernetes_unreadable", severity, message, evidence: [cause], hint }];
}

/** Notes that the Kubernetes API will be unavailable if the change restarts the only API server. */
export function gateApiRestart({ nodes }: ClusterObservation, planned: NodeIntent): readonly GateFinding[] {
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  if (!planned.restartsApiServer || controlPlanes.length > 1) return [];

  const { name } = planned.node;
  const message = `The only API server restarts on ${name}, so the Kubernetes API can be down for a few minutes`;
  const hint = "Running pods keep running. If the node is slow, raise `operations.restartTimeout`.";
  return [{ code: "kubernetes_api_restart", severity: "info", message, evidence: [], hint, node: name }];
}

/** How many minor versions a kubelet may be older than the API server. */
export const maxKubeletLag = 3;

/** Finds static pods and kubelets that break https://kubernetes.io/releases/version-skew-policy/. */
export function gateSkew({ nodes, kubernetes }: ClusterObservation): readonly GateFinding[] {
  if (kubernetes.kind === "problem") return [];

  const running = runningComponents(kubernetes.facts).filter(({ name }) => name !== "kube-proxy");
  const servers = running.filter(({ name }) => name === "kube-apiserver");
  return [...Map.groupBy(running, ({ node }) => node)].flatMap(([nodeName, components]): readonly GateFinding[] => {
    const skews = components.flatMap((component) => servers.flatMap((server) => describeSkew(component, server) ?? []));
    if (skews.length === 0) return [];

    const observed = nodes.find((candidate) => findKubernetesNode(candidate, kubernetes)?.name === nodeName);
    const node = observed?.node.name ?? nodeName;
    const message = `${node} has a version skew that Kubernetes doesn't support`;
    const hint =
      "Run `upgrade-k8s`. If it refuses, commit the right version and run `apply all --allow kubernetes-version`, which skips the ordered rollout.";
    return [{ code: "kubernetes_skew", severity: "error", message, evidence: [...new Set(skews)], hint, node }];
  });
}

function describeSkew({ name, version }: RunningComponent, server: RunningComponent): string | undefined {
  const behind = minorsBetween(version, server.version);
  if (behind === undefined) return undefined;
  // API servers are compared in both directions, so the older one reports their skew.
  if (behind < 0 && name !== server.name) return `${name} ${version} is newer than ${server.name} ${server.version}`;

  const maxBehind = name === "kubelet" ? maxKubeletLag : 1;
  if (behind <= maxBehind) return undefined;
  return `${name} ${version} is ${behind} minor versions behind ${server.name} ${server.version}`;
}

/**
 * Requires consent for a config that changes a Kubernetes version.
 *
 * `apply` starts with the workers and checks no upgrade path, so it leaves Kubernetes versions to `upgrade-k8s`.
 */
export function gateKubernetesChange(
  observation: ClusterObservation,
  diffs: ReadonlyMap<string, NodeDiff>,
  consents: Pick<Consents, "allow">,
): readonly GateFinding[] {
  const byVersions = Map.groupBy(findChanges(observation, diffs), changeText);
  return [...byVersions].map(([versions, changes]) => {
    const byNode = Map.groupBy(changes, ({ node }) => node);
    const finding = {
      code: "kubernetes_change" as const,
      message: `This config changes ${versions}`,
      evidence: [...byNode].map(([node, found]) => `${node}: ${found.map(({ component }) => component).join(", ")}`),
      hint: describeKubernetesChanges(changes)[0]?.hint,
    };
    return requireConsent("kubernetes-version", finding, consents);
  });
}

/**
 * Lists the version changes of all nodes.
 *
 * If the live config names no image, the running version counts. Pinning that version changes nothing.
 */
function findChanges({ nodes, kubernetes }: ClusterObservation, diffs: ReadonlyMap<string, NodeDiff>) {
  const running = kubernetes.kind === "read" ? runningComponents(kubernetes.facts) : [];
  return nodes.flatMap((observed) => {
    const diff = diffs.get(observed.node.name);
    if (diff?.kind !== "changed") return [];

    const nodeName = findKubernetesNode(observed, kubernetes)?.name;
    return (diff.kubernetes ?? []).flatMap((change) => {
      const live =
        change.live ?? running.find(({ node, name }) => node === nodeName && name === change.component)?.version;
      return live === change.desired ? [] : [{ ...change, live, node: observed.node.name }];
    });
  });
}
