/** Controls a running Kubernetes simulator: its objects, request log and faults. */
import { stringify } from "yaml";
import type { Authority, ClientRequest } from "../certificates/authority.ts";
import type { ApiState } from "./api/api-state.ts";
import { createObject } from "./api/create-object.ts";
import { deleteObject } from "./api/delete-object.ts";
import { applyObject } from "./api/patch-object.ts";
import type { ClusterLife } from "./controllers/cluster-life.ts";
import type { MachineView } from "./controllers/machine-view.ts";
import type { Program } from "./controllers/programs.ts";
import type { ResolvConf } from "./controllers/resolv-conf.ts";
import { setSpec } from "./controllers/write-objects.ts";
import { nodeKind } from "./objects/built-in-kinds.ts";
import { asObject, asText, type JsonObject } from "./objects/json.ts";
import type { KubeObject } from "./objects/kube-object.ts";
import type { ResourceKind } from "./objects/resource-kind.ts";
import type { ApiServer } from "./server/api-server.ts";
import type { ApiFault, ApiFaults } from "./server/faults.ts";
import type { RequestLog } from "./server/request-log.ts";
import type { VirtualEndpoint } from "./server/virtual-endpoint.ts";

export interface PlacedServer {
  readonly machine: MachineView;
  readonly server: ApiServer;
  readonly host: string;
  readonly port: number;
}

export interface SimulatedKubernetesParts {
  readonly name: string;
  readonly api: ApiState;
  readonly authority: () => Authority;
  readonly canWrite: () => boolean;
  readonly life: ClusterLife;
  readonly faults: ApiFaults;
  readonly log: RequestLog;
  readonly readers: Set<string>;
  readonly podUrls: Map<string, string>;
  readonly servers: readonly PlacedServer[];
  readonly endpoint: VirtualEndpoint | undefined;
  readonly stop: () => Promise<void>;
}

export interface KubeconfigOptions extends Partial<ClientRequest> {
  /** `https://127.4.5.6:6443`. Default: the first control plane node. */
  readonly server?: string;
  /** The CA that verifies servers. Default: the cluster's. */
  readonly authority?: Authority;
  /** The CA that signs the client certificate. Default: the cluster's. */
  readonly signer?: Authority;
}

export class SimulatedKubernetes {
  readonly api: ApiState;
  readonly log: RequestLog;
  /** Names of users outside `system:masters` who may read everything. */
  readonly readers: Set<string>;
  /** The URL of the server that the pod proxy reaches for each `namespace/pod:port`. */
  readonly podUrls: Map<string, string>;
  readonly #parts: SimulatedKubernetesParts;

  constructor(parts: SimulatedKubernetesParts) {
    this.#parts = parts;
    this.api = parts.api;
    this.log = parts.log;
    this.readers = parts.readers;
    this.podUrls = parts.podUrls;
  }

  /** Signs servers and clients. */
  get authority(): Authority {
    return this.#parts.authority();
  }

  /** Whether any running server can reach etcd. */
  get canWrite(): boolean {
    return this.#parts.canWrite();
  }

  /** The URL of each control plane node, such as `https://127.4.5.6:6443`. */
  get servers(): readonly string[] {
    return this.#parts.servers.map(({ host, port }) => `https://${host}:${port}`);
  }

  /** Maps the address that clients expect for each API server, such as `10.0.0.11:6443`, to where it really listens. */
  get listenersByNodeAddress(): Readonly<Record<string, Pick<PlacedServer, "host" | "port">>> {
    const { servers } = this.#parts;
    return Object.fromEntries(servers.map(({ machine, host, port }) => [`${machine.address}:6443`, { host, port }]));
  }

  /** The URL of the virtual IP. Undefined without control plane nodes. */
  get endpoint(): string | undefined {
    const { endpoint } = this.#parts;
    return endpoint && `https://${endpoint.host}:${endpoint.port}`;
  }

  /** A kubeconfig like the one from Talos. Default group: `system:masters`. */
  kubeconfig(options: KubeconfigOptions = {}): string {
    const { server = this.servers[0] ?? "", authority = this.authority, signer = this.authority, ...client } = options;
    const { certificate, key } = signer.issueClient({ roles: ["system:masters"], commonName: "admin", ...client });
    const base64 = (text: string) => Buffer.from(text).toString("base64");
    const { name } = this.#parts;
    return stringify({
      apiVersion: "v1",
      kind: "Config",
      clusters: [{ name, cluster: { server, "certificate-authority-data": base64(authority.certificate) } }],
      users: [
        {
          name: `admin@${name}`,
          user: { "client-certificate-data": base64(certificate), "client-key-data": base64(key) },
        },
      ],
      contexts: [{ name: `admin@${name}`, context: { cluster: name, namespace: "default", user: `admin@${name}` } }],
      "current-context": `admin@${name}`,
    });
  }

  list(plural: string, namespace = ""): readonly KubeObject[] {
    return this.#parts.api.store.list(this.#kind(plural), namespace);
  }

  get(plural: string, name: string, namespace = ""): KubeObject | undefined {
    return this.#parts.api.store.get(this.#kind(plural), { namespace, name });
  }

  /** Applies a manifest. */
  apply(manifest: JsonObject, manager = "playground"): KubeObject {
    const { api } = this.#parts;
    const [group = "", version = ""] = splitVersion(asText(manifest["apiVersion"]));
    const kind = api.kinds
      .all()
      .find((known) => known.group === group && known.version === version && known.kind === manifest["kind"]);
    if (kind === undefined) throw new RangeError(`There is no kind ${manifest["apiVersion"]} ${manifest["kind"]}`);
    const metadata = asObject(manifest["metadata"]);
    const namespace = kind.namespaced ? asText(metadata["namespace"]) || "default" : "";
    const write = { manager, dryRun: false, subresource: "", force: true };
    const { object } = applyObject(api, kind, { namespace, name: asText(metadata["name"]) }, manifest, write);
    const status = manifest["status"];
    return status === undefined ? object : api.store.put(kind, { ...object, status });
  }

  createNamespace(name: string): void {
    const kind = this.#kind("namespaces");
    createObject(
      this.#parts.api,
      kind,
      "",
      { metadata: { name } },
      { manager: "playground", dryRun: false, subresource: "" },
    );
  }

  delete(plural: string, name: string, namespace = ""): void {
    deleteObject(this.#parts.api, this.#kind(plural), { namespace, name }, { dryRun: false });
  }

  /** Makes new pods ready immediately. */
  settle(): void {
    this.#parts.life.settle();
  }

  /** Returns a function that removes the fault. */
  addFault(fault: ApiFault): () => void {
    return this.#parts.faults.add(fault);
  }

  repair(): void {
    this.#parts.faults.clear();
  }

  /** Drops the history. Older continue tokens get 410. */
  compact(): void {
    this.#parts.api.store.compact();
  }

  /** Says what the pods with this image do. Any other image runs until it is stopped. */
  setProgram(image: string, program: Program): void {
    this.#parts.life.programs.set(image, program);
  }

  /** Makes a pod get stuck terminating. */
  holdPod(namespace: string, name: string): () => void {
    const { life } = this.#parts;
    life.heldPods.add(`${namespace}/${name}`);
    return () => life.heldPods.delete(`${namespace}/${name}`);
  }

  /** While set, the node never becomes Ready. */
  setNeverReady(nodeName: string, neverReady = true): void {
    const { life } = this.#parts;
    for (const kubelet of life.kubelets) if (kubelet.machine.nodeName === nodeName) kubelet.neverReady = neverReady;
    life.wake();
  }

  /** Sets the conditions that say what the node lacks: `DiskPressure`, `MemoryPressure`, `PIDPressure`. */
  setPressure(nodeName: string, conditions: readonly string[]): void {
    const { life } = this.#parts;
    for (const kubelet of life.kubelets) if (kubelet.machine.nodeName === nodeName) kubelet.pressure = conditions;
    life.wake();
  }

  /** Lets the containers of a ready pod crash once. It can't be a static pod. */
  crashPod(namespace: string, name: string): void {
    const { life } = this.#parts;
    const pod = this.get("pods", name, namespace);
    if (pod === undefined) throw new RangeError(`There is no pod ${namespace}/${name}`);
    for (const kubelet of life.kubelets) kubelet.crash(pod);
    life.wake();
  }

  /** Returns the resolv.conf that a pod has started with. */
  resolvConfOf(namespace: string, name: string): ResolvConf | undefined {
    const pod = this.get("pods", name, namespace);
    return pod && this.#parts.life.kubelets.map((kubelet) => kubelet.resolvConfOf(pod)).find(Boolean);
  }

  /** Cordons the node as another user. */
  cordon(nodeName: string): void {
    const { api } = this.#parts;
    const node = api.store.get(nodeKind, { namespace: "", name: nodeName });
    if (node === undefined) throw new RangeError(`There is no node ${nodeName}`);
    setSpec(api, nodeKind, node, { ...asObject(node["spec"]), unschedulable: true }, "kube-controller-manager");
  }

  async stop(): Promise<void> {
    this.#parts.life.stop();
    // Closing the servers also closes the connections that came through the endpoint.
    await Promise.all(this.#parts.servers.map(({ server }) => server.setRunning(false)));
    await this.#parts.stop();
  }

  #kind(plural: string): ResourceKind {
    const kind = this.#parts.api.kinds.all().find((known) => known.plural === plural);
    if (kind === undefined) throw new RangeError(`There are no ${plural}`);
    return kind;
  }
}

const splitVersion = (apiVersion: string): readonly string[] =>
  apiVersion.includes("/") ? apiVersion.split("/") : ["", apiVersion];
