/** Adds a cluster to the user's kubeconfig, and keeps everything else in it. */
import { X509Certificate } from "node:crypto";
import { readFile, realpath } from "node:fs/promises";
import { parseDocument } from "yaml";
import * as z from "zod/mini";
import { decodeFile } from "../../shared/decode-text.ts";
import { systemErrorCode, UserError } from "../../shared/errors.ts";
import { writeFileAtomically } from "./write-file.ts";

export interface KubeconfigMerge {
  readonly context: string;
  /** The file has this server already, and a certificate that is still valid. */
  readonly isCurrent: boolean;
  /** Saves the merged kubeconfig. Returns the path of the backup, if there was an earlier file. */
  write(): Promise<string | undefined>;
}

const fields = z.nullish(z.record(z.string(), z.unknown()));
const entries = z.nullish(z.array(z.object({ name: z.string(), cluster: fields, user: fields, context: fields })));
const schema = z.object({ kind: z.literal("Config"), clusters: entries, users: entries, contexts: entries });

type Kubeconfig = z.infer<typeof schema>;
type Kind = "cluster" | "user" | "context";

const caField = "certificate-authority-data";

/**
 * Reads the user's kubeconfig. A missing file counts as an empty kubeconfig.
 *
 * @throws UserError `input_invalid` if the file exists and isn't a kubeconfig
 */
export async function readKubeconfigFile(path: string) {
  const bytes = await readFile(path).catch((error: unknown) => {
    if (systemErrorCode(error) === "ENOENT") return new Uint8Array();
    throw cannotSave(path, `it can't be read (${systemErrorCode(error)})`);
  });

  const text = decodeFile(bytes, path);
  const document = parseDocument(text.trim() === "" ? "apiVersion: v1\nkind: Config\n" : text, { compat: "yaml-1.1" });
  const content = document.errors.length === 0 ? schema.safeParse(document.toJS()).data : undefined;
  if (content === undefined) throw cannotSave(path, "it isn't a valid kubeconfig");
  return { text, document, content };
}

/**
 * Merges an issued kubeconfig into the one at `path`, and selects its context. Nothing is saved before `write`.
 *
 * @param issued a kubeconfig with one cluster and one user
 * @param name the cluster's name in the settings
 */
export async function mergeKubeconfig(path: string, issued: string, name: string): Promise<KubeconfigMerge> {
  const { text, document, content } = await readKubeconfigFile(path);
  const { clusters, users } = schema.parse(parseDocument(issued).toJS());
  const cluster = clusters?.[0]?.cluster;
  const user = users?.[0]?.user;
  const clusterName = chooseName(content, name, cluster?.[caField]);
  const context = `admin@${clusterName}`;

  // Edits go to `document`, which keeps the user's comments. `content` still describes the file before the merge.
  const upsert = (kind: Kind, name: string, value: unknown) => {
    const list = content[`${kind}s`] ?? [];
    const index = list.findIndex((entry) => entry.name === name);
    if (list.length === 0) document.set(`${kind}s`, document.createNode([]));
    document.setIn([`${kind}s`, index === -1 ? list.length : index], document.createNode({ name, [kind]: value }));
  };
  upsert("cluster", clusterName, { ...find(content, "cluster", clusterName), ...cluster });
  upsert("user", context, user);
  upsert("context", context, { ...find(content, "context", context), cluster: clusterName, user: context });
  document.set("current-context", context);

  const isCurrent =
    find(content, "cluster", clusterName)?.["server"] === cluster?.["server"] &&
    find(content, "context", context) !== undefined &&
    isUnexpired(find(content, "user", context)?.["client-certificate-data"]);
  return { context, isCurrent, write: () => writeWithBackup(path, text, document.toString({ lineWidth: 0 })) };
}

function find(content: Kubeconfig, kind: Kind, name: string) {
  return content[`${kind}s`]?.find((entry) => entry.name === name)?.[kind] ?? undefined;
}

/**
 * Chooses the cluster's name in the kubeconfig.
 * Many clusters are called `main`, so a name that a cluster with another CA uses gets a suffix: `main-1`.
 */
function chooseName(content: Kubeconfig, base: string, issuedAuthority: unknown): string {
  for (let number = 0; ; number++) {
    const name = number === 0 ? base : `${base}-${number}`;
    const existingEntry =
      find(content, "cluster", name) ??
      find(content, "user", `admin@${name}`) ??
      find(content, "context", `admin@${name}`);
    // Only a cluster entry has a CA, so a leftover user or context also makes the name unavailable.
    if (existingEntry === undefined || existingEntry[caField] === issuedAuthority) return name;
  }
}

function isUnexpired(base64: unknown): boolean {
  try {
    return new X509Certificate(Buffer.from(String(base64), "base64")).validToDate.getTime() > Date.now();
  } catch {
    return false;
  }
}

async function writeWithBackup(path: string, before: string, after: string): Promise<string | undefined> {
  const backup = before === "" ? undefined : `${path}.backup`;
  const options = { replace: true, mode: 0o600 };

  try {
    if (backup !== undefined) await writeFileAtomically(backup, before, options);
    // Write to the real path, because renaming would replace a symbolic link.
    await writeFileAtomically(await realpath(path).catch(() => path), after, options);
    return backup;
  } catch (error) {
    throw cannotSave(path, `it can't be written (${systemErrorCode(error)})`);
  }
}

function cannotSave(path: string, why: string): UserError {
  const hint = "Fix the file, or set KUBECONFIG to another one.";
  return new UserError(`Cannot save the kubeconfig in ${path}: ${why}`, { code: "input_invalid", hint });
}
