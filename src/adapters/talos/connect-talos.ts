/** Turns a talosconfig into the interfaces that read and change the nodes of a cluster. */

import { setImmediate } from "node:timers/promises";
import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import type { MachineProbe } from "../../health/bare-machine.ts";
import type { Abortable, ComponentProbe, NodeProbe } from "../../health/probes.ts";
import type { ClusterSigner } from "../../operations/ports/cluster-signer.ts";
import type { NodeControl } from "../../operations/ports/node-control.ts";
import { type ClusterRoute, chooseClusterProxy, type Environment } from "../../shared/proxy/choose-proxy.ts";
import { type CallLimits, defaultLimits } from "./connection/call-limits.ts";
import { dialAhead } from "./connection/dial-ahead.ts";
import type { OpenNodes } from "./open-nodes.ts";
import { createSigner } from "./talosconfig/create-signer.ts";
import { findTalosconfig, type TalosconfigSearch } from "./talosconfig/find-talosconfig.ts";
import { type Endpoint, parseEndpoint } from "./talosconfig/parse-endpoint.ts";
import { parseTalosconfig, type TalosContext } from "./talosconfig/parse-talosconfig.ts";
import { type ClientCertificate, type Credential, readCredential } from "./talosconfig/read-credential.ts";
import type { IssuedTalosconfig, TalosconfigRequest } from "./writing/issue-talosconfig.ts";

export interface TalosOptions {
  readonly talosconfig: TalosconfigSearch | { readonly text: string };
  /** Default: the file's current context. */
  readonly context?: string;
  /** The address of the only node to connect to, instead of the endpoints. */
  readonly directTo?: string;
  readonly maintenanceAddresses?: Cluster["maintenanceAddresses"];
  /** The environment variables that configure a proxy (default: none). */
  readonly environment?: Environment;
  readonly now: () => Date;
  readonly limits?: Partial<CallLimits>;
}

/** The client for one cluster's Talos API. It connects on first use. */
export interface TalosConnection {
  readonly context: string;
  /** `host:port`, in the order they are tried. */
  readonly endpoints: readonly string[];
  /** The proxy settings, which also apply to the Kubernetes API. */
  readonly route: ClusterRoute;
  readonly certificate: ClientCertificate;
  readonly signer: ClusterSigner;
  readonly liveNodes: LiveNodes;
  readonly nodes: NodeProbe & ComponentProbe;
  readonly machines: MachineProbe;
  readonly control: NodeControl;
  /** Fetches the admin kubeconfig from a control plane node. */
  kubeconfig(node: Node, abortable: Abortable): Promise<string>;
  /** Asks a node to issue a talosconfig with this connection's context name and endpoints. */
  issueTalosconfig(node: Node, request: TalosconfigRequest, abortable: Abortable): Promise<IssuedTalosconfig>;
  close(): void;
}

/**
 * Creates the connection to a cluster's Talos API. No node is contacted before the first call.
 * Reads the talosconfig now and for each new connection, because a mounted one is renewed every few hours.
 *
 * @throws UserError `talosconfig_invalid` or `credential_invalid`
 */
export async function connectTalos(options: TalosOptions): Promise<TalosConnection> {
  const { talosconfig, context, directTo, environment, now, limits, maintenanceAddresses = {} } = options;
  const load = () => readContext(talosconfig, context);
  const initial = await load();

  let credential: Credential = readCredential(initial, { now: now() });
  let signingKeys = initial;
  let isFirstDial = true;
  const currentSecureContext = async () => {
    if (!isFirstDial) {
      const latest = await load();
      // This throws for an unusable certificate, so the signer never switches to its key.
      credential = readCredential(latest, { now: now() });
      signingKeys = latest;
    }
    isFirstDial = false;
    return credential.secureContext;
  };

  const route = { proxyUrl: initial.proxyUrl, environment };
  const listed = initial.endpoints.map((text) => parseEndpoint(text));
  const chosen = directTo === undefined ? listed : [endpointAt(directTo, listed)];
  const endpoints = chosen.map((endpoint) => withProxy(endpoint, route));
  const loadAndOpenNodes = async () => {
    const [first] = endpoints;
    const ahead = first && first.proxy === undefined ? dialAhead(first) : undefined;
    // Let the connection start before loading the gRPC code blocks the event loop.
    await setImmediate();
    const { openNodes } = await import("./open-nodes.ts");
    return openNodes({
      endpoints,
      ahead,
      limits: { ...defaultLimits, ...limits },
      secureContext: currentSecureContext,
      roles: () => credential.certificate.roles,
      headers: callHeaders(initial),
    });
  };

  // Each method below only forwards its call, after loading the implementation on first use.
  let openedNodes: Promise<OpenNodes> | undefined;
  const nodes = () => {
    openedNodes ??= loadAndOpenNodes();
    return openedNodes;
  };
  const control = async () => (await nodes()).control();

  const maintenance = () => import("./maintenance.ts");
  const maintenanceOptions = (node: Node, { signal }: Abortable) => ({
    endpoint: withProxy(maintenanceEndpoint(node, maintenanceAddresses, endpoints), route),
    limits: { ...defaultLimits, ...limits },
    signal,
  });

  const labels = endpoints.map(({ label }) => label);
  return {
    context: initial.name,
    endpoints: labels,
    route,
    certificate: credential.certificate,
    signer: createSigner(() => signingKeys),
    liveNodes: { read: async (node, abortable) => (await nodes()).read(node, abortable) },
    nodes: {
      get access() {
        const { roles, daysLeft, shortLived } = credential.certificate;
        return { endpoints: labels, roles, daysLeft, shortLived };
      },
      observe: async (node, abortable) => (await nodes()).observe(node, abortable),
      machineStatus: async (node, abortable) => (await nodes()).machineStatus(node, abortable),
      components: async (node, abortable) => (await nodes()).components(node, abortable),
      manifests: async (node, abortable) => (await nodes()).manifests(node, abortable),
      logTail: async (node, source, abortable) => (await nodes()).logTail(node, source, abortable),
      controllers: async (...args) => (await nodes()).controllers(...args),
      resources: async (...args) => (await nodes()).resources(...args),
      endpointsOf: async (...args) => (await nodes()).endpointsOf(...args),
      acceptsConnection: async (...args) => (await nodes()).acceptsConnection(...args),
      reachesNameserver: async (...args) => (await nodes()).reachesNameserver(...args),
      reachesTimeServer: async (...args) => (await nodes()).reachesTimeServer(...args),
      reachesRegistry: async (...args) => (await nodes()).reachesRegistry(...args),
      isNotFound: async (...args) => (await nodes()).isNotFound(...args),
    },
    machines: {
      volumes: async (node, abortable) => (await nodes()).volumes(node, abortable),
      folders: async (node, abortable) => (await nodes()).folders(node, abortable),
      inspect: async (node, abortable) =>
        (await maintenance()).inspectMachine(node, maintenanceOptions(node, abortable)),
    },
    control: {
      applyFirstConfig: async (node, request, abortable) =>
        (await maintenance()).applyFirstConfig(node, request, maintenanceOptions(node, abortable)),
      bootstrap: async (...args) => (await control()).bootstrap(...args),
      uploadSnapshot: async (...args) => (await control()).uploadSnapshot(...args),
      apply: async (...args) => (await control()).apply(...args),
      reboot: async (...args) => (await control()).reboot(...args),
      shutdown: async (...args) => (await control()).shutdown(...args),
      reset: async (...args) => (await control()).reset(...args),
      recordInstall: async (...args) => (await control()).recordInstall(...args),
      removeInstallRecord: async (...args) => (await control()).removeInstallRecord(...args),
      rollback: async (...args) => (await control()).rollback(...args),
      pullImage: async (...args) => (await control()).pullImage(...args),
      installImage: async (...args) => (await control()).installImage(...args),
      upgradeAtOnce: async (...args) => (await control()).upgradeAtOnce(...args),
      forfeitLeadership: async (...args) => (await control()).forfeitLeadership(...args),
      defragment: async (...args) => (await control()).defragment(...args),
      disarmAlarms: async (...args) => (await control()).disarmAlarms(...args),
      removeMember: async (...args) => (await control()).removeMember(...args),
      async *snapshot(...args) {
        yield* (await control()).snapshot(...args);
      },
    },
    kubeconfig: async (...args) => (await control()).kubeconfig(...args),
    issueTalosconfig: async (node, request, abortable) =>
      (await control()).issueTalosconfig(
        node,
        { ...request, context: initial.name, endpoints: initial.endpoints, proxyUrl: initial.proxyUrl },
        abortable,
      ),
    close: () => {
      openedNodes?.then(({ close }) => close()).catch(() => undefined);
    },
  };
}

function withProxy(endpoint: Endpoint, route: ClusterRoute): Endpoint {
  return { ...endpoint, proxy: chooseClusterProxy(endpoint, route) };
}

function callHeaders({ cluster }: TalosContext): Record<string, string> {
  if (cluster === undefined) return { runtime: "Talos" };
  return { runtime: "Talos", context: cluster };
}

/**
 * Chooses a machine's endpoint for maintenance mode: from the settings, the talosconfig, or else the node's address.
 */
function maintenanceEndpoint(
  { name, address }: Node,
  addresses: NonNullable<Cluster["maintenanceAddresses"]>,
  endpoints: readonly Endpoint[],
): Endpoint {
  const configured = Object.hasOwn(addresses, name) ? addresses[name] : undefined;
  return configured === undefined ? endpointAt(address, endpoints) : parseEndpoint(configured);
}

/** Uses the port that the talosconfig has for this address, if any. */
function endpointAt(address: string, endpoints: readonly Endpoint[]): Endpoint {
  return parseEndpoint(endpoints.find(({ host }) => host === address)?.label ?? address);
}

/** Reads one context of the talosconfig (default: the current one). */
export async function readContext(talosconfig: TalosOptions["talosconfig"], context?: string): Promise<TalosContext> {
  if ("text" in talosconfig) return parseTalosconfig(talosconfig.text, { file: "the talosconfig", context });

  const { text, path } = await findTalosconfig(talosconfig);
  return parseTalosconfig(text, { file: path, context });
}
