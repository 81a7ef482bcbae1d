/** Reads the current context of a kubeconfig. */
import { parse, stringify } from "yaml";
import * as z from "zod/mini";
import { UserError } from "../../../shared/errors.ts";
import { fixKeyLabel } from "../../../shared/network/fix-key-label.ts";

export interface Kubeconfig {
  readonly server: string;
  /** The CA certificates (default: the system's CAs). Certificates and the key are PEM. */
  readonly authorities: string | undefined;
  readonly certificate: string | undefined;
  readonly key: string | undefined;
  readonly token: string | undefined;
  /** The name to verify in the server's certificate (default: the host in its URL). */
  readonly serverName: string | undefined;
}

const text = z.string();
const optionalText = z.nullish(text);

const clusterSchema = z.object({
  server: z.string(),
  "certificate-authority-data": optionalText,
  "tls-server-name": optionalText,
  "insecure-skip-tls-verify": z.nullish(z.boolean()),
});

const userSchema = z.object({
  "client-certificate-data": optionalText,
  "client-key-data": optionalText,
  token: optionalText,
});

const kubeconfigSchema = z.object({
  "current-context": text,
  contexts: z.array(z.object({ name: text, context: z.object({ cluster: text, user: text }) })),
  clusters: z.array(z.object({ name: text, cluster: clusterSchema })),
  users: z.array(z.object({ name: text, user: userSchema })),
});

/**
 * Returns the server and credentials of the kubeconfig's current context.
 * The kubeconfig comes from a node, so only inline data is read. Files and programs that it names are ignored.
 */
export function parseKubeconfig(source: string): Kubeconfig {
  const file = parseFile(source);
  const current = file["current-context"];
  const context = findByName(file.contexts, current, "context").context;
  const { cluster } = findByName(file.clusters, context.cluster, "cluster");
  const { user } = findByName(file.users, context.user, "user");

  if (cluster["insecure-skip-tls-verify"]) throw invalid("it disables TLS verification");
  if (!URL.canParse(cluster.server) || new URL(cluster.server).protocol !== "https:") {
    throw invalid("its server isn't an HTTPS URL");
  }

  return {
    server: cluster.server,
    authorities: decodePem("CA", cluster["certificate-authority-data"]),
    certificate: decodePem("certificate", user["client-certificate-data"]),
    key: decodePem("key", user["client-key-data"]),
    token: user.token || undefined,
    serverName: cluster["tls-server-name"] || undefined,
  };
}

/**
 * Rewrites a kubeconfig for another server, and for a proxy if there is one.
 * Keeps only the fields that we know, so a node can't make kubectl or helm run a program.
 */
export function withServer(source: string, server: string, proxyUrl?: string): string {
  const file = parseFile(source);
  const clusters = file.clusters.map(({ name, cluster }) => ({
    name,
    cluster: { ...cluster, server, "proxy-url": proxyUrl },
  }));
  return stringify({ apiVersion: "v1", kind: "Config", ...file, clusters }, { lineWidth: 0, compat: "yaml-1.1" });
}

function parseFile(source: string): z.infer<typeof kubeconfigSchema> {
  let value: unknown;
  try {
    value = parse(source, { maxAliasCount: 10, logLevel: "silent" });
  } catch {
    throw invalid("it is not valid YAML");
  }

  const result = kubeconfigSchema.safeParse(value);
  if (result.success) return result.data;

  const paths = result.error.issues.map(({ path }) => path.join(".")).filter((path) => path !== "");
  if (paths.length === 0) throw invalid("it isn't a YAML mapping");
  throw invalid(`invalid value at ${paths.join(", ")}`);
}

function findByName<Entry extends { readonly name: string }>(
  entries: readonly Entry[],
  name: string,
  kind: string,
): Entry {
  const found = entries.find((entry) => entry.name === name);
  if (found === undefined) throw invalid(`its current ${kind} is missing`);
  return found;
}

function decodePem(field: string, base64: string | null | undefined): string | undefined {
  if (!base64) return undefined;
  const pem = Buffer.from(base64, "base64").toString("latin1");
  if (!pem.includes("-----BEGIN ")) throw invalid(`its ${field} cannot be read`);
  return fixKeyLabel(pem);
}

const invalid = (problem: string): UserError =>
  new UserError(`Cannot use the kubeconfig: ${problem}`, {
    code: "kubernetes_failed",
    hint: "Inspect the kubeconfig from `talosctl kubeconfig`.",
  });
