import { once } from "node:events";
import { readFileSync } from "node:fs";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { parse, parseAllDocuments } from "yaml";

interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly type?: string;
}

/** `helm upgrade --install --create-namespace`. The records have Helm's names and labels, but no content. */
export async function installRelease(name: string, namespace: string, manifests: string): Promise<void> {
  const { items } = await call(`/api/v1/namespaces/${namespace}/secrets?labelSelector=owner=helm,name=${name}`);
  const statuses: string[] = items.map(({ metadata }: Manifest) => metadata.labels?.["status"]);
  if (statuses.at(-1)?.startsWith("pending")) {
    throw new Error("UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress");
  }
  const record = (status: string, version = statuses.length + 1) => {
    const labels = { owner: "helm", name, status, version: String(version) };
    const metadata = { name: `sh.helm.release.v1.${name}.v${version}`, labels };
    return apply({ apiVersion: "v1", kind: "Secret", type: "helm.sh/release.v1", metadata }, namespace);
  };
  await apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } }, namespace);
  await record(statuses.length === 0 ? "pending-install" : "pending-upgrade");
  try {
    for (const document of parseAllDocuments(manifests)) await apply(document.toJS(), namespace);
  } catch (error) {
    await record("failed");
    throw error;
  }
  if (statuses.length > 0) await record("superseded", statuses.length);
  await record("deployed");
}

async function apply(object: Manifest, namespace: string): Promise<void> {
  const base = object.apiVersion === "v1" ? "/api/v1" : `/apis/${object.apiVersion}`;
  const resource = (await call(base)).resources.find(({ kind }: Manifest) => kind === object.kind);
  const collection = `${base}${resource.namespaced ? `/namespaces/${namespace}` : ""}/${resource.name}`;
  await call(`${collection}/${object.metadata.name}?fieldManager=helm`, object);
}

const { clusters, users } = parse(readFileSync(process.env["KUBECONFIG"] ?? "", "utf8"));

async function call(path: string, applied?: Manifest) {
  const [{ cluster }, { user }] = [clusters[0], users[0]];
  const sent = request(new URL(path, cluster.server), {
    ...(applied && { method: "PATCH", headers: { "content-type": "application/apply-patch+yaml" } }),
    ca: atob(cluster["certificate-authority-data"]),
    cert: atob(user["client-certificate-data"]),
    key: atob(user["client-key-data"]).replaceAll("ED25519 PRIVATE", "PRIVATE"),
  });
  const [response] = await once(sent.end(JSON.stringify(applied)), "response");
  const body = JSON.parse(await text(response));
  if (response.statusCode >= 300) throw new Error(body.message);
  return body;
}
