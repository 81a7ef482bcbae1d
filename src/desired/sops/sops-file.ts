/** Reads a SOPS file without decrypting it. The format: https://getsops.io/docs/#encryption-protocol */
import { createHash } from "node:crypto";
import {
  type ConfigNode,
  type ConfigPath,
  mapChildren,
  mapScalars,
  nodeAt,
  type ScalarNode,
} from "../../talos/tree/config-node.ts";
import { parseYaml } from "../../talos/tree/parse-yaml.ts";

export interface SopsFile {
  readonly file: string;
  /** The file's documents, without the SOPS metadata and encrypted comments. */
  readonly documents: readonly ConfigNode[];
  /** The same documents as SOPS authenticates them. To SOPS 3.13, the merge key `<<` is an ordinary key. */
  readonly unmerged: readonly ConfigNode[];
  /** The `sops` section. Undefined for an unencrypted file. */
  readonly metadata: ConfigNode | undefined;
}

/** Splits a YAML file into its documents and its SOPS metadata. It decrypts nothing, and also accepts a plain file. */
export function parseSopsFile(text: string, file: string, { isSource = false } = {}): SopsFile {
  const all = parseYaml(text, { file, isSource });
  const metadata = nodeAt(all[0], "sops.mac") && nodeAt(all[0], "sops");
  if (metadata === undefined) return { file, documents: all, unmerged: all, metadata };

  const documents = withoutMetadata(all);
  const unmerged = text.includes("<<") ? withoutMetadata(parseYaml(text, { file, keepsMergeKeys: true })) : documents;
  return { file, documents, unmerged, metadata };
}

function withoutMetadata(documents: readonly ConfigNode[]): readonly ConfigNode[] {
  return documents
    .map((root) => (root.kind === "map" ? mapChildren(root, (node, key) => (key === "sops" ? undefined : node)) : root))
    .map((root) => mapScalars(root, (node) => (parseEncrypted(node)?.type === "comment" ? undefined : node)));
}

export interface EncryptedValue {
  /** The ciphertext, which has the same length as the plaintext. */
  readonly data: Buffer;
  readonly iv: Buffer;
  readonly tag: Buffer;
  readonly type: string;
}

/** Parses an `ENC[AES256_GCM,…]` value. Returns undefined for anything else. */
export function parseEncrypted(node: ConfigNode | undefined): EncryptedValue | undefined {
  const text = node?.kind === "scalar" ? node.text : "";
  const [, data, iv, tag, type] = /^ENC\[AES256_GCM,data:([^,]*),iv:([^,]+),tag:([^,]+),type:(\w+)\]$/.exec(text) ?? [];
  const bytes = (base64 = "") => Buffer.from(base64, "base64");
  return type === undefined ? undefined : { data: bytes(data), iv: bytes(iv), tag: bytes(tag), type };
}

/** Replaces each encrypted value by a `ref+sops://` reference to it, except that a boolean gets its real value. */
export function withReferences({ file, documents, metadata }: SopsFile): readonly ConfigNode[] {
  if (metadata === undefined) return documents;

  const replace = (node: ScalarNode, path: ConfigPath): ScalarNode => {
    const encrypted = parseEncrypted(node);
    if (encrypted === undefined) return node;
    if (encrypted.type === "bool") {
      // SOPS doesn't hide lengths, so a boolean isn't secret.
      const value = encrypted.data.length === "true".length;
      return { ...node, value, text: String(value), quoted: false };
    }

    const reference = `ref+sops://${encodePath(file.split("/"))}?version=${sopsVersionOf(node)}#/${encodePath(path)}+`;
    const isNumber = encrypted.type === "int" || encrypted.type === "float";
    return { ...node, value: reference, text: reference, quoted: !isNumber };
  };

  return documents.map((root) => mapScalars(root, replace));
}

/**
 * Returns a short hash of the ciphertext.
 *
 * Changes when the value is encrypted again, so that an offline diff shows a new secret.
 */
export function sopsVersionOf({ text }: ScalarNode): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 8);
}

function encodePath(path: ConfigPath): string {
  const encode = (text: string) => Buffer.from(text).toString("hex").replace(/../g, "%$&");
  return path.map((step) => String(step).replace(/[^\w.-]+/g, encode)).join("/");
}

/** Finds the scalar at a path of map keys and list positions. A null counts as missing. */
export function scalarBelow(node: ConfigNode | undefined, [step, ...rest]: readonly string[]): ScalarNode | undefined {
  if (step === undefined) return node?.kind === "scalar" && node.value !== null ? node : undefined;
  if (node?.kind === "list") return /^\d+$/.test(step) ? scalarBelow(node.items[Number(step)], rest) : undefined;
  return node?.kind === "map" ? scalarBelow(node.entries.get(step), rest) : undefined;
}
