/**
 * Requires consent for a firewall change that blocks traffic between nodes.
 *
 * With the default action `block`, established connections stay open, and we can't force the nodes to reconnect. The
 * failure would therefore only show at the next restart.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/nftables_chain_config.go.
 */
import type { Node } from "../../../desired/cluster/cluster.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import { type IncomingConnection, readFirewall } from "../../../diff/firewall.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { findKubernetesNode } from "../../../health/kubernetes-objects.ts";
import type { ClusterObservation, ObservedNode } from "../../../health/observation.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { shortList } from "../../../shared/plain-text.ts";
import { isGoIp } from "../../../talos/fields/parse-scalar.ts";
import type { ExecutablePlan, PlanInputs } from "../planning/executable-plan.ts";

/**
 * A port that other nodes connect to.
 * See Talos v1.11.5, website/content/v1.11/talos-guides/network/ingress-firewall.md.
 */
interface Flow extends Omit<IncomingConnection, "source"> {
  readonly title: string;
  readonly isUsed: (from: Node, to: Node, cluster: ClusterObservation) => boolean;
  readonly sourcesOf: (from: ObservedNode, cluster: ClusterObservation) => readonly string[];
}

const isControlPlane = ({ role }: Node) => role === "controlplane";
const betweenMembers = (from: Node, to: Node) => isControlPlane(from) && isControlPlane(to);

const flows: readonly Flow[] = [
  {
    title: "the Talos API",
    protocol: "tcp",
    port: 50000,
    isUsed: isForwarded,
    sourcesOf: ({ node }) => [node.address],
  },
  {
    title: "trustd",
    protocol: "tcp",
    port: 50001,
    isUsed: (from, to) => !isControlPlane(from) && isControlPlane(to),
    sourcesOf: kubernetesAddresses,
  },
  { title: "etcd", protocol: "tcp", port: 2379, isUsed: betweenMembers, sourcesOf: etcdAddresses },
  { title: "etcd", protocol: "tcp", port: 2380, isUsed: betweenMembers, sourcesOf: etcdAddresses },
  {
    title: "the API server",
    protocol: "tcp",
    port: 6443,
    isUsed: (_, to) => isControlPlane(to),
    sourcesOf: kubernetesAddresses,
  },
  {
    title: "the kubelet",
    protocol: "tcp",
    port: 10250,
    isUsed: (from) => isControlPlane(from),
    sourcesOf: kubernetesAddresses,
  },
  {
    title: "Flannel",
    protocol: "udp",
    port: 4789,
    isUsed: (_from, _to, cluster) => runsFlannel(cluster),
    sourcesOf: kubernetesAddresses,
  },
];

/** Returns one finding that lists every required port that the plan closes, or no finding if all stay open. */
export function gateFirewall(
  { intent, rollouts = [] }: ExecutablePlan,
  { bound, observation }: PlanInputs,
): readonly GateFinding[] {
  const tasks = rollouts.flatMap((rollout) => rollout.tasks).filter(({ changes }) => changes?.some(isFirewallChange));
  const evidence = tasks.flatMap(({ intent: { node } }) => {
    const { desired, live } = bound.configs.get(node.name) ?? {};
    if (desired?.config === undefined || live === undefined) return [];

    const firewalls = { before: readFirewall(parseLiveConfig(node, live).config), after: readFirewall(desired.config) };
    return flows.flatMap((flow) => describeClosed(flow, node, firewalls, observation));
  });
  if (evidence.length === 0) return [];

  const message = "The firewall blocks other nodes of the cluster";
  const hint =
    "The cluster can break immediately, or only later when existing connections close. Add the nodes' subnet to the rules.";
  return [requireConsent("network", { code: "dangerous_change", message, evidence, hint }, intent.consents)];
}

/**
 * Checks an entry of `listChanges`, which is JSON with the document's kind and the field's path.
 *
 * KubeSpan's traffic bypasses the firewall. A removed section is a single entry, so KubeSpan's parents count too.
 */
function isFirewallChange(change: string): boolean {
  const isAboveKubeSpan = ['["machine"]', '["machine","network"]'].some((path) => change.includes(path));
  return isAboveKubeSpan || /Network(Rule|DefaultAction)Config|kubespan/i.test(change);
}

type Admits = (connection: IncomingConnection) => boolean;

const maxNames = 3;

function describeClosed(
  flow: Flow,
  to: Node,
  { before, after }: { readonly before: Admits; readonly after: Admits },
  cluster: ClusterObservation,
): readonly string[] {
  const { title, protocol, port } = flow;
  const isNewlyBlocked = (from: ObservedNode) => {
    const connections = flow
      .sourcesOf(from, cluster)
      .filter(isGoIp)
      .map((source) => ({ source, protocol, port }));
    return connections.some(before) && !connections.some(after);
  };

  const clients = cluster.nodes.filter(({ node }) => node.name !== to.name && flow.isUsed(node, to, cluster));
  const names = clients.filter(isNewlyBlocked).map(({ node }) => node.name);
  if (names.length === 0) return [];

  return [`${to.name}: ${title} (${port}/${protocol}) is closed to ${shortList(names, maxNames)}`];
}

/** Matches everything but the host in `10.0.0.1:50000` or `[fd00::1]:50000`. */
const aroundEndpointHost = /^\[|\]?:\d+$/g;
/** Matches everything but the host in `https://10.0.0.1:2380` or `https://[fd00::1]:2380`. */
const aroundUrlHost = /^\w+:\/\/\[?|\]?:\d+$/g;

/**
 * Checks whether our Talos API calls to `to` may be proxied by `from`, whose apid keeps its connection open.
 * See Talos v1.13.9, internal/app/apid/pkg/backend/apid.go.
 */
function isForwarded(from: Node, to: Node, { access: { endpoints }, nodes }: ClusterObservation): boolean {
  const isListed = endpoints.some((endpoint) => endpoint.replace(aroundEndpointHost, "") === to.address);
  // Endpoints can be DNS names. If there are enough endpoints, assume that each control plane node has its own.
  const hasOwnName = isControlPlane(to) && endpoints.length >= nodes.filter(({ node }) => isControlPlane(node)).length;
  return isControlPlane(from) && !isListed && !hasOwnName;
}

function kubernetesAddresses(observed: ObservedNode, { kubernetes }: ClusterObservation): readonly string[] {
  return findKubernetesNode(observed, kubernetes)?.addresses ?? [observed.node.address];
}

function etcdAddresses({ node, reading }: ObservedNode): readonly string[] {
  const etcd = reading.kind === "read" ? reading.facts.etcd : undefined;
  const urls = etcd?.members?.find(({ id }) => id === etcd.memberId)?.peerUrls;
  return urls?.map((url) => url.replace(aroundUrlHost, "")) ?? [node.address];
}

function runsFlannel({ kubernetes }: ClusterObservation): boolean {
  return kubernetes.kind === "read" && kubernetes.facts.pods.some(({ labels }) => labels["k8s-app"] === "flannel");
}
