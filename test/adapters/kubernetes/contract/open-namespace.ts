/** Gives a test its own namespace on an API server, the product's adapter, and a client that shares no code with it. */
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { type RequestOptions, request } from "node:https";
import { KubeConfig } from "@kubernetes/client-node";
import { onTestFinished } from "vitest";
import { connectKubernetes, type KubernetesOptions } from "../../../../src/adapters/kubernetes/connect-kubernetes.ts";
import type { ManifestObject } from "../../../../src/health/probes.ts";
import { signer } from "../../../support/signer.ts";

/** The simulator, or a real control plane that other tests use too. */
export interface ApiServer {
  kubeconfig(): string;
  /** Makes etcd forget all revisions but the newest. */
  compact(): void | Promise<void>;
}

export type OpenServer = () => Promise<ApiServer>;
export type TestNamespace = Awaited<ReturnType<typeof openNamespace>>;

export const abortable = { signal: new AbortController().signal };
export const mergePatch = "application/merge-patch+json";
export const applyPatch = "application/apply-patch+yaml";

/** A real server on a busy machine is slow. */
export const patientLimits = { connectMs: 60_000, callMs: 60_000, totalMs: 120_000 };

/** Names outside a namespace must contain `namespace`, which is different for each test. */
export async function openNamespace(openServer: OpenServer) {
  const server = await openServer();
  const kubeconfig = server.kubeconfig();
  const namespace = `test-${randomBytes(4).toString("hex")}`;
  const client = await createClient(kubeconfig, namespace);
  await client.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });

  /** Acts as a separate process. */
  const connect = (options: Partial<KubernetesOptions> = {}) => {
    const connection = connectKubernetes({
      kubeconfig: async () => kubeconfig,
      servers: [],
      lockNamespace: namespace,
      signer,
      now: () => new Date(),
      limits: patientLimits,
      ...options,
    });
    onTestFinished(() => connection.close());
    return connection;
  };
  return { server, namespace, connect, ...client, ...connect() };
}

async function createClient(kubeconfig: string, namespace: string) {
  const config = new KubeConfig();
  config.loadFromString(kubeconfig);
  const options: RequestOptions = {};
  await config.applyToHTTPSOptions(options);
  const { ca, cert, key } = options;

  /** Returns the answer, whatever its status. A body that is a string is sent as it is. */
  const send = async (method: string, path: string, body?: object | string, type = "application/json") => {
    const text = typeof body === "string" ? body : (JSON.stringify(body) ?? "");
    const headers = { "content-type": type, "content-length": Buffer.byteLength(text) };
    const outgoing = request(`${config.getCurrentCluster()?.server}${path}`, { ca, cert, key, method, headers });
    const [response] = await once(outgoing.end(text), "response");

    const answer: string = (await response.setEncoding("utf8").toArray()).join("");
    const isJson = response.headers["content-type"] === "application/json";
    return { code: Number(response.statusCode), text: answer, body: isJson ? JSON.parse(answer) : undefined };
  };
  const succeed = async (...args: Parameters<typeof send>) => {
    const { code, text, body } = await send(...args);
    if (code >= 300) throw new Error(`${args[0]} ${args[1]}: ${text}`);
    return body;
  };

  const collectionOf = ({ apiVersion, kind }: Pick<ManifestObject, "apiVersion" | "kind">, within = namespace) => {
    const root = apiVersion === "v1" ? "/api/v1" : `/apis/${apiVersion}`;
    const scope = clusterKinds.includes(kind) ? "" : `/namespaces/${within}`;
    return `${root}${scope}/${kind.toLowerCase()}s`;
  };
  const pathOf = (object: ManifestObject) =>
    `${collectionOf(object, object.metadata.namespace)}/${object.metadata.name}`;

  return {
    send,
    succeed,
    collectionOf,
    pathOf,
    /** Returns undefined if the object doesn't exist. */
    async read(object: ManifestObject) {
      const { code, body } = await send("GET", pathOf(object));
      return code === 404 ? undefined : body;
    },
    apply: (object: ManifestObject, manager = "test") =>
      succeed("PATCH", `${pathOf(object)}?fieldManager=${manager}&force=true`, object, applyPatch),
    patch: (object: ManifestObject, change: object, subresource = "") =>
      succeed("PATCH", `${pathOf(object)}${subresource}?fieldManager=kubectl-patch`, change, mergePatch),
  };
}

const clusterKinds = ["Namespace", "Node", "ClusterRole", "CustomResourceDefinition"];
