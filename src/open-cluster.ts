/**
 * Creates the adapters for a cluster, for the action and the CLI. Never use this module with content from a fork.
 * Adapters are imported on demand, and they connect on their first call.
 */

import type { NotifierOptions } from "./adapters/notifications/create-notifier.ts";
import type { SecretStoresOptions } from "./adapters/secret-stores/create-secret-stores.ts";
import type { SnapshotOptions } from "./adapters/snapshots/open-snapshots.ts";
import type { TalosConnection, TalosOptions } from "./adapters/talos/connect-talos.ts";
import type { TalosconfigRequest } from "./adapters/talos/writing/issue-talosconfig.ts";
import type { Cluster, Node } from "./desired/cluster/cluster.ts";
import type { RepositoryFiles } from "./desired/cluster/repository-files.ts";
import { openRenderContext } from "./desired/config/open-render-context.ts";
import { identifyNodes, isNode } from "./desired/layouts/identify-nodes.ts";
import { refuseOpenQuestions } from "./desired/layouts/render-node.ts";
import { layoutOf } from "./desired/layouts/table.ts";
import type { SecretStore } from "./desired/secrets/secret-store.ts";
import { isNamedSecret } from "./diff/redaction/looks-secret.ts";
import type { Abortable, KubernetesProbe } from "./health/probes.ts";
import { readOwnAddresses } from "./health/read-own-addresses.ts";
import { trackInstallResults } from "./operations/execution/track-install-results.ts";
import type { ReadAccess, WriteAccess } from "./operations/operate.ts";
import type { AuditTrail } from "./operations/ports/audit-trail.ts";
import type { ClusterLock } from "./operations/ports/cluster-lock.ts";
import type { ClusterSigner } from "./operations/ports/cluster-signer.ts";
import type { PowerRoute } from "./operations/ports/node-control.ts";
import type { Notifier } from "./operations/ports/notifier.ts";
import type { SnapshotChecks, SnapshotSource, SnapshotStore } from "./operations/ports/snapshot-store.ts";
import type { PlanAccess } from "./plan/plan-changes.ts";
import type { HistoryAccess } from "./report/inspect/read-history.ts";
import { callWithin } from "./shared/call-within.ts";
import { ignoreUserError, UserError } from "./shared/errors.ts";
import { once } from "./shared/memoize.ts";
import type { ImageFactory } from "./talos/schematic/image-factory.ts";

export interface ClusterOptions extends SecretStoresOptions, SnapshotOptions {
  readonly talosconfig: TalosOptions["talosconfig"];
  /** Receives each secret from a kubeconfig before any other code sees it. */
  readonly onSecret?: (value: string) => void;
  /** Receives each secret from a secret store before any other code sees it. */
  readonly onResolved?: (value: string) => void;
  /** Receives each secret reference before it is resolved, because a store's error can quote the reference. */
  readonly onVisible?: (text: string) => void;
  readonly signal: AbortSignal;
}

export interface ClusterAccess {
  readonly factory: ImageFactory;
  readonly read: ReadAccess;
  /** The only way to change a node. */
  readonly write: WriteAccess;
  readonly audit: AuditTrail;
  readonly notifier: Notifier;
  close(): void;
}

/**
 * Opens read and write access to a cluster, for an operation. The caller closes it.
 *
 * @throws UserError `talosconfig_invalid`, `credential_invalid`, `settings_invalid`
 */
export async function openCluster(
  cluster: Cluster,
  files: RepositoryFiles,
  options: ClusterOptions,
): Promise<ClusterAccess> {
  const [factory, stores] = await Promise.all([openFactory(cluster), openStores(cluster, files, options)]);
  const identified = await identifyNodes(cluster, await openRenderContext(files, { signal: options.signal, factory }));
  // The plan reports nodes without a role or an address.
  const nodes = identified.filter(isNode);
  // If no control plane node was identified, report why now. A failed Kubernetes call would hide the cause.
  const unidentified = identified.find((node) => "error" in node);
  if (unidentified && !nodes.some(({ role }) => role === "controlplane")) throw unidentified.error;

  const { talos, kubernetes, saveInstallResult, close } = await connect(cluster, nodes, options);
  const snapshots = lazySnapshots(cluster, { ...options, signer: talos.signer });
  const openHelmfile = async () =>
    (await import("./adapters/helmfile/create-helmfile.ts")).createHelmfile(options.environment);

  return {
    factory,
    read: {
      liveNodes: talos.liveNodes,
      stores,
      credentials: listCredentials(cluster, options),
      nodes: talos.nodes,
      machines: talos.machines,
      kubernetes: kubernetes.probe,
      lock: kubernetes.lock,
      registry: factory,
      helmVersions: async (program, abortable) => (await openHelmfile()).version(program, abortable),
      async kustomize(folder, inputs, abortable) {
        const { createKustomize } = await import("./adapters/kustomize/create-kustomize.ts");
        return createKustomize(options.environment)(folder, inputs, abortable);
      },
      storedSnapshots: snapshots,
      close,
    },
    write: {
      nodes: talos.control,
      kubernetes: kubernetes.control,
      openHelmfile,
      lock: kubernetes.lock,
      snapshots,
      saveInstallResult,
    },
    audit: kubernetes.audit,
    notifier: await openNotifier(cluster, { environment: options.environment, reachService: kubernetes.reachService }),
    close,
  };
}

/** Lists the values of the environment variables that hold secrets. */
function listCredentials({ secrets }: Cluster, { environment }: ClusterOptions): readonly string[] {
  return Object.entries(environment).flatMap(([name, value = ""]) => {
    const isSecret = isNamedSecret(name, value) || /^TALOS_\w+_URL$/.test(name) || secrets.environment?.includes(name);
    return isSecret ? [value] : [];
  });
}

/** How long to wait for an answer that we can do without. Diffs and repairs have to work while Kubernetes is down. */
const briefMs = 5_000;

/** Opens read-only access to the live configs, the secret stores and the inactive changes. The caller closes it. */
export async function openPlanAccess(
  cluster: Cluster,
  files: RepositoryFiles,
  nodes: readonly Node[],
  options: ClusterOptions & { readonly readsEffects?: boolean },
): Promise<PlanAccess> {
  const [connection, stores] = await Promise.all([
    connect(cluster, nodes, options),
    openStores(cluster, files, options),
  ]);
  const { talos, kubernetes, readMerges, close } = connection;

  const read = async (abortable: Abortable) => (await readMerges(abortable)).inactive ?? [];
  const inactive = { read, nodes: talos.nodes, liveNodes: talos.liveNodes, kubernetes: kubernetes.probe };

  const observe: KubernetesProbe["observe"] = async (scope) =>
    (await askBriefly((limited) => kubernetes.probe.observe({ ...scope, ...limited }), scope).catch(
      ignoreUserError,
    )) ?? { kind: "problem", problem: { kind: "timeout", message: noResponse } };
  const probes = { nodes: talos.nodes, kubernetes: { ...kubernetes.probe, observe } };

  const effects = options.readsEffects ? talos.nodes : undefined;
  return { liveNodes: talos.liveNodes, effects, inactive, probes, stores, close };
}

const noResponse = "The Kubernetes API didn't respond in time";

/** Reads from Kubernetes. @throws UserError `kubernetes_unreachable` after `briefMs` */
function askBriefly<Value>(read: (abortable: Abortable) => Promise<Value>, { signal }: Abortable) {
  const whenLate = () => new UserError(noResponse, { code: "kubernetes_unreachable" });
  return callWithin(read, { ms: briefMs, whenLate, signal });
}

/** Opens read-only access to the nodes, Kubernetes and the lock. The caller closes it. */
export async function openInspectAccess(
  cluster: Cluster,
  nodes: readonly Node[],
  options: ClusterOptions,
): Promise<HistoryAccess & { readonly lock: ClusterLock }> {
  const { talos, kubernetes, close } = await connect(cluster, nodes, options);
  const { probe, lock, audit } = kubernetes;
  return { nodes: talos.nodes, liveNodes: talos.liveNodes, kubernetes: probe, lock, audit, close };
}

/** Creates the notifier for the cluster's `notifications`. Only an Alertmanager in the cluster needs `reachService`. */
export async function openNotifier(cluster: Cluster, options: NotifierOptions): Promise<Notifier> {
  const { createNotifier } = await import("./adapters/notifications/create-notifier.ts");
  return createNotifier(cluster, options);
}

/** Opens the access that `uninstall` needs to remove our resources, without secret stores. The caller closes it. */
export async function openUninstallAccess(cluster: Cluster, nodes: readonly Node[], options: ClusterOptions) {
  const { talos, kubernetes, close } = await connect(cluster, nodes, options);
  const { probe, control, lock, leftovers } = kubernetes;
  return {
    nodes: talos.nodes,
    nodeControl: talos.control,
    kubernetes: probe,
    kubernetesControl: control,
    lock,
    leftovers,
    close,
  };
}

/** Opens the access that `shutdown-cluster` needs, without secret stores, notifications or the lock. The caller closes it. */
export async function openShutdownAccess(cluster: Cluster, nodes: readonly Node[], options: ClusterOptions) {
  // Ask all nodes at once, because there is no time to wait for a dead one.
  const raceForKubeconfig: typeof readKubeconfig = (talos, controlPlane) =>
    Promise.any(controlPlane.map((node) => readKubeconfig(talos, [node], options))).catch(
      ({ errors }: AggregateError) =>
        errors.length > 0 ? Promise.reject(errors[0]) : readKubeconfig(talos, [], options),
    );

  const { talos, kubernetes, close } = await connect(cluster, nodes, options, raceForKubeconfig);
  const connections = new Map<string, Promise<TalosConnection>>();
  const connectTo = ({ address }: Node) => once(connections, address, () => openTalos(cluster, options, address));
  const direct: PowerRoute = {
    machineStatus: async (node, ...rest) => (await connectTo(node)).nodes.machineStatus(node, ...rest),
    shutdown: async (node, ...rest) => (await connectTo(node)).control.shutdown(node, ...rest),
  };

  return {
    nodes: talos.nodes,
    direct,
    forwarded: { machineStatus: talos.nodes.machineStatus, shutdown: talos.control.shutdown },
    kubernetes: kubernetes.probe,
    kubernetesControl: kubernetes.control,
    close() {
      close();
      for (const connection of connections.values()) connection.then((opened) => opened.close()).catch(() => undefined);
    },
  };
}

/** Opens the stored snapshots. Reads the talosconfig, but doesn't contact any node. */
export async function openSnapshotSource(cluster: Cluster, options: ClusterOptions): Promise<SnapshotSource> {
  const { signer } = await openTalos(cluster, options);
  return lazySnapshots(cluster, { ...options, signer });
}

/** Creates the client for the cluster's Image Factory. */
export async function openFactory(cluster: Cluster): Promise<ImageFactory> {
  const { createImageFactory } = await import("./adapters/image-factory/create-image-factory.ts");
  return createImageFactory({ url: cluster.factory });
}

/** Opens the configured secret stores and the one for SOPS. Each passes the secrets that it finds to `onResolved`. */
export async function openStores(
  cluster: Cluster,
  files: RepositoryFiles,
  options: ClusterOptions,
): Promise<readonly SecretStore[]> {
  const { createSecretStores } = await import("./adapters/secret-stores/create-secret-stores.ts");
  const configured = createSecretStores(cluster.secrets, options);

  // The first store for a scheme wins. For generated configs such as topf's, our SOPS store goes first, because vals
  // would read the files from disk instead of from the planned revision.
  const sops = openSopsStore(files, options.environment);
  const stores = layoutOf(cluster.config).isGenerated ? [sops, ...configured] : [...configured, sops];
  return stores.map((store) => withListeners(store, options));
}

function withListeners(store: SecretStore, options: ClusterOptions): SecretStore {
  return {
    ...store,
    async read(references, readOptions) {
      for (const { text } of references) options.onVisible?.(text);
      const lookups = await store.read(references, readOptions);
      for (const lookup of lookups) {
        if (lookup.kind === "found") options.onResolved?.(lookup.value);
      }
      return lookups;
    },
  };
}

/** Creates the store that decrypts `ref+sops` references from the repository with age keys. */
export function openSopsStore(planned: RepositoryFiles, environment: ClusterOptions["environment"]): SecretStore {
  return {
    scheme: "ref+sops",
    async read(references, { signal, files = planned }) {
      const { readAgeKeys } = await import("./adapters/secret-stores/read-age-keys.ts");
      const { lookUpSops } = await import("./desired/sops/look-up-sops.ts");
      return lookUpSops(references, { files, keys: await readAgeKeys(environment), signal });
    },
  };
}

/**
 * Creates the Talos client from the talosconfig. The caller closes it.
 *
 * @throws UserError `settings_invalid` if the settings have an open question, because a role or address may be a guess
 */
export async function openTalos(
  { config, context, maintenanceAddresses }: Cluster,
  { talosconfig, environment }: ClusterOptions,
  directTo?: string,
): Promise<TalosConnection> {
  refuseOpenQuestions(config);

  const { connectTalos } = await import("./adapters/talos/connect-talos.ts");
  return connectTalos({ talosconfig, context, directTo, maintenanceAddresses, environment, now: () => new Date() });
}

/** Describes the talosconfig's client certificate, even if it has expired. Doesn't contact any node. */
export async function readClientCertificate({ context }: Cluster, { talosconfig }: ClusterOptions) {
  const { readContext } = await import("./adapters/talos/connect-talos.ts");
  const { readCertificate } = await import("./adapters/talos/talosconfig/read-credential.ts");
  return readCertificate(await readContext(talosconfig, context), new Date());
}

/** Asks a control plane node for a new talosconfig. */
export async function issueTalosconfig(
  cluster: Cluster,
  nodes: readonly Node[],
  request: TalosconfigRequest,
  options: ClusterOptions,
) {
  const talos = await openTalos(cluster, options);
  const issue = (node: Node) => talos.issueTalosconfig(node, request, options);
  return fromControlPlane("a talosconfig", nodes, issue, options.signal).finally(() => talos.close());
}

async function connect(
  cluster: Cluster,
  nodes: readonly Node[],
  options: ClusterOptions,
  kubeconfigOf = readKubeconfig,
) {
  const { connectKubernetes } = await import("./adapters/kubernetes/connect-kubernetes.ts");
  const talos = await openTalos(cluster, options);

  const controlPlane = nodes.filter(({ role }) => role === "controlplane");
  const kubernetes = connectKubernetes({
    kubeconfig: () => kubeconfigOf(talos, controlPlane, options),
    servers: controlPlane.map(({ address }) => address),
    addressesOf: async (server, signal) => {
      const node = controlPlane.find(({ address }) => address === server);
      return node ? readOwnAddresses(node, talos.nodes, { signal }) : [];
    },
    route: talos.route,
    lockNamespace: cluster.operations.lockNamespace,
    signer: talos.signer,
    now: () => new Date(),
  });

  const close = () => {
    kubernetes.close();
    talos.close();
  };
  const readMerges = (abortable: Abortable) => askBriefly((limited) => kubernetes.lock.readMerges(limited), abortable);
  const { saveInstallResult, ...readers } = trackInstallResults(talos, { ...kubernetes.lock, readMerges });
  return { talos: { ...talos, ...readers }, kubernetes, readMerges, saveInstallResult, close };
}

async function readKubeconfig(talos: TalosConnection, nodes: readonly Node[], { onSecret, signal }: ClusterOptions) {
  const text = await fromControlPlane("a kubeconfig", nodes, (node) => talos.kubeconfig(node, { signal }), signal);
  const credentialPattern = /(?:client-key-data|token):\s*(\S{20,})/g;
  for (const [, credential = ""] of text.matchAll(credentialPattern)) onSecret?.(credential);
  return text;
}

/** Asks each control plane node in turn for a credential. If all fail, it throws the first error. */
async function fromControlPlane<T>(
  what: string,
  nodes: readonly Node[],
  issue: (node: Node) => Promise<T>,
  signal: AbortSignal,
): Promise<T> {
  let failure: UserError | undefined;
  for (const node of nodes.filter(({ role }) => role === "controlplane")) {
    try {
      return await issue(node);
    } catch (error) {
      signal.throwIfAborted();
      if (!(error instanceof UserError)) throw error;
      failure ??= error;
    }
  }
  throw failure ?? new UserError(`Cannot get ${what}: no control plane node found`, { code: "settings_invalid" });
}

function lazySnapshots(
  cluster: Cluster,
  options: ClusterOptions & { readonly signer: ClusterSigner },
): SnapshotStore & SnapshotSource & SnapshotChecks {
  const open = async () => (await import("./adapters/snapshots/open-snapshots.ts")).openSnapshots(cluster, options);
  return {
    keep: async (...args) => (await open()).keep(...args),
    discard: async (...args) => (await open()).discard(...args),
    whyNotSaved: async () => (await open()).whyNotSaved(),
    whyNotRestored: async (...args) => (await open()).whyNotRestored(...args),
    list: async (...args) => (await open()).list(...args),
    find: async (...args) => (await open()).find(...args),
    fetch: async (...args) => (await open()).fetch(...args),
  };
}
