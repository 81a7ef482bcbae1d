/**
 * Connects a cluster's settings to the adapters, for the action and the CLI. Never use it for content from a fork.
 * Adapters are imported on demand, and they connect on their first call.
 */
import { resolve } from "node:path";
import type { SecretStoresOptions } from "./adapters/secret-stores/create-secret-stores.ts";
import type { TalosConnection, TalosOptions } from "./adapters/talos/connect-talos.ts";
import type { Cluster, Node } from "./cluster/cluster.ts";
import type { RepositoryFiles } from "./cluster/repository-files.ts";
import { identifyNodes } from "./config/identify-nodes.ts";
import { openRenderContext } from "./config/open-render-context.ts";
import type { ImageFactory } from "./config/schematic/image-factory.ts";
import type { SecretStore } from "./config/secrets/secret-store.ts";
import { UserError } from "./errors.ts";
import type { ImageRegistry } from "./health/probes.ts";
import type { InspectAccess } from "./inspect.ts";
import type { ReadAccess, WriteAccess } from "./operate.ts";
import type { PlanAccess } from "./plan.ts";

export interface ClusterOptions extends SecretStoresOptions {
  readonly talosconfig: TalosOptions["talosconfig"];
  /** Used for etcd snapshots if the settings name no directory. */
  readonly temporaryFolder: string;
  /** Only in the CLI, where a snapshot can be a local path. */
  readonly currentFolder?: string;
  /** Receives each secret from a store or a kubeconfig before any other code sees it. */
  readonly onSecret?: (value: string) => void;
  readonly signal: AbortSignal;
}

export interface ClusterAccess {
  readonly factory: ImageFactory;
  readonly read: ReadAccess;
  /** The only way to change a node. */
  readonly write: WriteAccess;
  close(): void;
}

/**
 * Access for the operate journey.
 *
 * @throws UserError `talosconfig_invalid`, `credential_invalid`, `settings_invalid`
 */
export async function openCluster(
  cluster: Cluster,
  files: RepositoryFiles,
  options: ClusterOptions,
): Promise<ClusterAccess> {
  const [factory, stores] = await Promise.all([openFactory(cluster), openStores(cluster, options)]);
  const identified = await identifyNodes(cluster, await openRenderContext(files, { signal: options.signal, factory }));
  // The plan reports nodes without a role or an address.
  const nodes = identified.flatMap((node) => ("error" in node ? [] : [node]));
  const { talos, kubernetes, close } = await connect(cluster, nodes, options);
  const { createSnapshotStore } = await import("./adapters/snapshots/snapshot-store.ts");
  const { directory = options.temporaryFolder, recipients } = cluster.snapshots;
  const snapshots = createSnapshotStore({ directory: resolve(options.root, directory), recipients });
  const { createSnapshotSource } = await import("./adapters/snapshots/snapshot-source.ts");
  const { openFolder } = await import("./adapters/snapshots/folder.ts");
  const destination = openFolder(resolve(options.root, directory));
  const storedSnapshots = createSnapshotSource({ ...options, cluster: cluster.name, destination });
  const registry = toRegistry(factory);
  const openHelmfile = async () =>
    (await import("./adapters/helmfile/create-helmfile.ts")).createHelmfile(options.environment);
  return {
    factory,
    read: {
      liveNodes: talos.liveNodes,
      stores,
      nodes: talos.nodes,
      machines: talos.machines,
      kubernetes: kubernetes.probe,
      registry,
      helmVersions: async (program, waiting) => (await openHelmfile()).version(program, waiting),
      storedSnapshots,
      close,
    },
    write: { nodes: talos.control, kubernetes: kubernetes.control, openHelmfile, lock: kubernetes.lock, snapshots },
    close,
  };
}

export async function openPlanAccess(cluster: Cluster, options: ClusterOptions): Promise<PlanAccess> {
  const [talos, stores] = await Promise.all([openTalos(cluster, options), openStores(cluster, options)]);
  return { liveNodes: talos.liveNodes, stores, close: () => talos.close() };
}

export async function openInspectAccess(
  cluster: Cluster,
  nodes: readonly Node[],
  options: ClusterOptions,
): Promise<InspectAccess> {
  const { talos, kubernetes, close } = await connect(cluster, nodes, options);
  return { nodes: talos.nodes, kubernetes: kubernetes.probe, lock: kubernetes.lock, close };
}

export async function openFactory(cluster: Cluster): Promise<ImageFactory> {
  const { createImageFactory } = await import("./adapters/image-factory/create-image-factory.ts");
  return createImageFactory({ url: cluster.factory });
}

export async function openStores(cluster: Cluster, options: ClusterOptions): Promise<readonly SecretStore[]> {
  const { createSecretStores } = await import("./adapters/secret-stores/create-secret-stores.ts");
  return createSecretStores(cluster.secrets, options).map((store) => ({
    ...store,
    async read(references, waiting) {
      const lookups = await store.read(references, waiting);
      for (const lookup of lookups) if (lookup.kind === "found") options.onSecret?.(lookup.value);
      return lookups;
    },
  }));
}

export async function openTalos(
  { context, maintenanceAddresses }: Cluster,
  { talosconfig }: ClusterOptions,
): Promise<TalosConnection> {
  const { connectTalos } = await import("./adapters/talos/connect-talos.ts");
  return connectTalos({ talosconfig, context, maintenanceAddresses, now: () => new Date() });
}

async function connect(cluster: Cluster, nodes: readonly Node[], options: ClusterOptions) {
  const { connectKubernetes } = await import("./adapters/kubernetes/connect-kubernetes.ts");
  const talos = await openTalos(cluster, options);
  const controlPlane = nodes.filter(({ role }) => role === "controlplane");
  const kubernetes = connectKubernetes({
    kubeconfig: () => readKubeconfig(talos, controlPlane, options),
    servers: controlPlane.map(({ address }) => address),
    lockNamespace: cluster.operations.lockNamespace,
    now: () => new Date(),
  });
  const close = () => {
    kubernetes.close();
    talos.close();
  };
  return { talos, kubernetes, close };
}

/** Any control plane node can issue a kubeconfig. */
async function readKubeconfig(talos: TalosConnection, nodes: readonly Node[], { onSecret, signal }: ClusterOptions) {
  let failure: UserError | undefined;
  for (const node of nodes) {
    try {
      const text = await talos.kubeconfig(node, { signal });
      for (const [, key = ""] of text.matchAll(/(?:client-key-data|token):\s*(\S{20,})/g)) onSecret?.(key);
      return text;
    } catch (error) {
      signal.throwIfAborted();
      if (!(error instanceof UserError)) throw error;
      failure ??= error;
    }
  }
  throw failure ?? new UserError("Cannot get a kubeconfig: no control plane node found", { code: "settings_invalid" });
}

/** If the registry is unreachable, it stays unknown whether the image exists. */
function toRegistry(factory: ImageFactory): ImageRegistry {
  return {
    hasImage: (reference, waiting) =>
      factory.hasImage(reference, waiting).catch((error: unknown) => {
        if (error instanceof UserError && !waiting.signal.aborted) return undefined;
        throw error;
      }),
  };
}
