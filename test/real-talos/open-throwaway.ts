/** Reads and writes the nodes of a throw-away cluster directly, so that the suite needn't believe the CLI. */
import { parseAllDocuments } from "yaml";
import * as z from "zod";
import { connectKubernetes } from "../../src/adapters/kubernetes/connect-kubernetes.ts";
import { connectTalos, type TalosConnection } from "../../src/adapters/talos/connect-talos.ts";
import { parseEndpoint } from "../../src/adapters/talos/talosconfig/parse-endpoint.ts";
import type { Node } from "../../src/desired/cluster/cluster.ts";
import type { LiveNode } from "../../src/diff/live-nodes.ts";
import type { KubernetesProbe, ManifestObject, ObjectName, TalosResource } from "../../src/health/probes.ts";
import { ignoreUserError, UserError } from "../../src/shared/errors.ts";
import { readConfigVersion } from "./read-config-version.ts";

/** A node, and what it had when the suite started. */
export interface SuiteNode extends Node {
  readonly original: LiveNode;
  readonly hasSpareDisk: boolean;
  /** Talos knows that only if it has host DNS. */
  readonly lacksNameserver: boolean;
  /** How many have a pod on it. */
  readonly daemonSets: number;
  /** Whether another node has pods. */
  readonly hasPeers: boolean;
  /** Names of controllers. */
  readonly failedAtStart: readonly string[];
}

export interface Throwaway {
  readonly nodes: readonly SuiteNode[];
  /** Opens a new connection, as the next run would. @throws if the node doesn't answer */
  read(node: Node): Promise<LiveNode>;
  /** Changes whenever the node gets a config. */
  configVersion(node: Node): Promise<string | undefined>;
  /** @param path namespace and type, such as `k8s/KubeletSpecs.kubernetes.talos.dev` */
  resources(node: Node, path: string): Promise<readonly TalosResource[]>;
  object(query: Parameters<KubernetesProbe["resources"]>[0]): Promise<unknown>;
  objects(query: Parameters<KubernetesProbe["resources"]>[0]): Promise<readonly unknown[]>;
  applyObject(object: ManifestObject): Promise<unknown>;
  removeObject(name: ObjectName): Promise<void>;
  /** The pods that the node's kubelet reports. */
  pods(node: Node): Promise<readonly unknown[]>;
  /** Leaves out the controllers that failed already when the suite started. */
  failingControllers(node: Node & Partial<Pick<SuiteNode, "failedAtStart">>): Promise<readonly string[]>;
  /** Uses the oldest connection, which may still pass a firewall that has locked us out. */
  apply(node: Node, config: Uint8Array): Promise<void>;
  close(): void;
}

const throwawayPrefix = "throwaway";

/** Each call has its own time limit. */
const unending = { signal: new AbortController().signal };
const now = () => new Date();

/**
 * Finds the cluster's nodes. It writes nothing.
 *
 * @param talosconfig the text of an admin's talosconfig
 * @throws UserError unless the live config of every node has a cluster name that starts with `throwaway`
 */
export async function openThrowaway(talosconfig: string): Promise<Throwaway> {
  const connect = () => connectTalos({ talosconfig: { text: talosconfig }, now });
  const talos = await connect();
  const { host } = parseEndpoint(talos.endpoints[0] ?? "");
  const endpoint: Node = { name: host, address: host, role: "controlplane" };
  const kubeconfig = () => talos.kubeconfig(endpoint, unending);
  const kubernetes = connectKubernetes({ kubeconfig, servers: [host], lockNamespace: "", signer: talos.signer, now });

  const cluster: Omit<Throwaway, "nodes"> = {
    async read(node) {
      const fresh = await connect();
      return readLive(fresh, node).finally(fresh.close);
    },
    configVersion: (node) => readConfigVersion(node, talosconfig, unending),
    resources(node, path) {
      const [namespace = "", type = ""] = path.split("/");
      return talos.nodes.resources(node, { namespace, type }, unending);
    },
    object: async (query) => (await kubernetes.probe.resources(query, unending))[0],
    objects: (query) => kubernetes.probe.resources(query, unending),
    applyObject: (object) => kubernetes.control.applyObject(object, { ...unending, manager: "talos-suite" }),
    removeObject: (name) => kubernetes.control.removeObject(name, unending),
    async pods({ name }) {
      const list = await kubernetes.probe.askKubelet(name, "pods", unending);
      return list.kind === "read" ? (JSON.parse(list.text).items ?? []) : [];
    },
    async failingControllers(node) {
      const failures = await talos.nodes.controllers(node, unending);
      const stopped = failures.filter(({ isStopped }) => isStopped).map(({ controller }) => controller);
      return stopped.filter((controller) => !node.failedAtStart?.includes(controller));
    },
    async apply(node, config) {
      await talos.control.apply(node, { config, mode: "no-reboot" }, unending);
    },
    close() {
      kubernetes.close();
      talos.close();
    },
  };

  try {
    requireThrowaway(endpoint, await readLive(talos, endpoint));
    const objects = await kubernetes.probe.resources({ apiVersion: "v1", kind: "Node" }, unending);
    const pods = await kubernetes.probe.resources({ apiVersion: "v1", kind: "Pod" }, unending);
    return { ...cluster, nodes: await Promise.all(objects.map((object) => describeNode(object, pods, cluster))) };
  } catch (error) {
    cluster.close();
    throw error;
  }
}

/** Parses a config into plain data, without its comments and layout. */
export function documentsOf({ config }: Pick<LiveNode, "config">): readonly unknown[] {
  return parseAllDocuments(Buffer.from(config).toString()).map((document) => document.toJS());
}

/** Reads a value by a path such as `spec.taints`. */
export function valueAt(data: unknown, path: string): unknown {
  return path
    .split(".")
    .reduce((parent, key) => (parent instanceof Object ? Reflect.get(parent, key) : undefined), data);
}

async function readLive(talos: TalosConnection, node: Node): Promise<LiveNode> {
  const reading = await talos.liveNodes.read(node, unending);
  if (reading.kind === "read") return reading.live;
  throw new UserError(`Cannot read ${node.name}: ${reading.problem.message}`, { code: "unreachable" });
}

function requireThrowaway(node: Node, live: LiveNode): void {
  // Since Talos 1.14, the name is in the document KubeClusterConfig.
  const names = documentsOf(live).map((one) => valueAt(one, "cluster.clusterName") ?? valueAt(one, "clusterName"));
  const name = names.find((one) => typeof one === "string");
  if (name?.startsWith(throwawayPrefix)) return;

  throw new UserError(`Nothing was changed: ${node.name} belongs to the cluster ${name ?? "without a name"}`, {
    code: "operation_refused",
    hint: `Create a cluster whose name starts with ${throwawayPrefix}, because the suite can destroy it.`,
  });
}

const nodeSchema = z.object({
  metadata: z.object({ name: z.string() }),
  status: z.object({ addresses: z.array(z.object({ type: z.string(), address: z.string() })) }),
});

async function describeNode(
  object: unknown,
  allPods: readonly unknown[],
  cluster: Omit<Throwaway, "nodes">,
): Promise<SuiteNode> {
  const { metadata, status } = nodeSchema.parse(object);
  const address = status.addresses.find(({ type }) => type === "InternalIP")?.address ?? metadata.name;
  const node = { name: metadata.name, address, role: "worker" } as const;

  const original = await cluster.read(node);
  requireThrowaway(node, original);

  const isWorker = documentsOf(original).some((document) => valueAt(document, "machine.type") === "worker");
  const disks = await cluster.resources(node, "runtime/Disks.block.talos.dev");
  const writable = disks.filter(({ spec }) => !valueAt(spec, "readonly") && !valueAt(spec, "cdrom"));
  const upstreams = await cluster.resources(node, "network/DNSUpstreams.net.talos.dev").catch(ignoreUserError);
  const health = new Set(upstreams?.map(({ spec }) => String(valueAt(spec, "healthy"))));
  const pods = allPods.filter((pod) => valueAt(pod, "spec.nodeName") === node.name);
  return {
    ...node,
    lacksNameserver: health.has("false") && !health.has("true"),
    daemonSets: pods.filter((pod) => valueAt(pod, "metadata.ownerReferences.0.kind") === "DaemonSet").length,
    hasPeers: allPods.some((pod) => (valueAt(pod, "spec.nodeName") ?? node.name) !== node.name),
    role: isWorker ? "worker" : "controlplane",
    original,
    hasSpareDisk: writable.length > 1,
    failedAtStart: await cluster.failingControllers(node),
  };
}
