import { alignCiphertext } from "../../desired/sops/align-ciphertext.ts";
import { parseSopsFile } from "../../desired/sops/sops-file.ts";
import { ignoreUserError, type Note } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import { type ConfigNode, scalarAt } from "../../talos/tree/config-node.ts";
import { clusterKeyPlaces } from "../dangers/secret-rules.ts";
import { valuesAt } from "../dangers/watched-value.ts";
import { type FileChange, type FileVersion, isPureRename, readWritten } from "./compare-file.ts";
import { listPatches } from "./list-patches.ts";

/**
 * Warns if a SOPS file is re-encrypted, is decrypted or changes recipients, or if a file gains plaintext keys.
 * A config diff shows none of these changes.
 *
 * @param all all changes of the pull request, to recognize keys that only moved from another file
 */
export function noteEncryption(change: FileChange, all: readonly FileChange[]): readonly Note[] {
  if (isPureRename(change)) return [];

  const notes = [noteReencrypted(change), noteDecrypted(change) ?? notePlainKeys(change, all), noteRecipients(change)];
  return notes.filter((note) => note !== undefined);
}

function noteReencrypted({ head, base }: FileChange): Note | undefined {
  if (head === undefined || alignCiphertext(head.path, base?.text ?? "", head.text) === undefined) return undefined;
  return {
    code: "secrets_reencrypted",
    severity: "warning",
    message: "Secrets were re-encrypted",
    hint: "Without the key, this diff can't tell whether their values changed too.",
    location: { file: head.path },
  };
}

const replaceHint = "Anyone who can read the commit can read these secrets, so rotate them.";

function noteDecrypted({ head, base }: FileChange): Note | undefined {
  if (head?.kind !== "secrets" || head.text.includes("ENC[") || !base?.text.includes("ENC[")) return undefined;
  return {
    code: "secrets_decrypted",
    severity: "warning",
    message: "This file is no longer encrypted",
    hint: replaceHint,
    location: { file: head.path },
  };
}

/** Where a secrets bundle and a talosconfig have their keys. */
const bundlePlaces = ["certs.*.key", "secrets.*", "trustdinfo.token", "contexts.*.key"];
/** A token, a key in base64, or one in PEM. A reference, a variable or a ciphertext has none of these forms. */
const plainKey =
  /^[a-z\d]{6}\.[a-z\d]{16}$|^[A-Za-z\d+/]{43,}={0,2}$|^-----BEGIN [A-Z\d ]*PRIVATE KEY-----\s+[\w+/]{40}/;

function notePlainKeys({ head }: FileChange, all: readonly FileChange[]): Note | undefined {
  const isOld = (key: string) => all.some(({ base }) => listPlainKeys(base).includes(key));
  if (head === undefined || listPlainKeys(head).every(isOld)) return undefined;
  return {
    code: "secrets_committed",
    severity: "warning",
    message: "Cluster keys or tokens are now in Git as plain text",
    hint: replaceHint,
    location: { file: head.path },
  };
}

const plainKeys = new WeakMap<FileVersion, readonly string[]>();

function listPlainKeys(version: FileVersion | undefined): readonly string[] {
  if (version === undefined) return [];

  return once(plainKeys, version, () => {
    const file = readWritten(version);
    const inBundle = version.kind === "secrets" ? valuesAt({ documents: file.documents ?? [] }, ...bundlePlaces) : [];
    const values = [...inBundle, ...valuesAt(listPatches(file), ...clusterKeyPlaces)];
    return values.flatMap(({ node }) => (node.kind === "scalar" && plainKey.test(node.text) ? node.text : []));
  });
}

function noteRecipients({ head, base }: FileChange): Note | undefined {
  const [now, old] = [head, base].map(readRecipients);
  if (head === undefined || now === undefined || old === undefined) return undefined;

  const [added, removed] = [countMissing(now, old), countMissing(old, now)];
  if (added + removed === 0) return undefined;
  return {
    code: "recipients_changed",
    severity: "warning",
    message: `The recipients of ${head.path} change: ${added} added, ${removed} removed`,
    hint: "A new recipient can decrypt all its secrets. A removed one can still decrypt the older commits.",
    location: { file: head.path },
  };
}

const countMissing = (keys: readonly string[], others: readonly string[]) =>
  keys.filter((key) => !others.includes(key)).length;

function readRecipients(version: FileVersion | undefined): readonly string[] | undefined {
  if (!version?.text.includes("ENC[")) return undefined;
  try {
    const { metadata } = parseSopsFile(version.text, version.path);
    return metadata && listRecipients(metadata);
  } catch (error) {
    return ignoreUserError(error);
  }
}

/** The SOPS metadata fields that identify an age, PGP, AWS, Google, Azure, Vault or Huawei key. */
const keyFields = "recipient fp arn resource_id vault_url name vault_address engine_path key_name key_id".split(" ");

/** Lists the recipients in SOPS metadata, including key groups. A recipient is a map with an `enc` data key. */
function listRecipients(node: ConfigNode): readonly string[] {
  if (node.kind === "scalar") return [];
  if (node.kind === "list") return node.items.flatMap(listRecipients);
  if (!node.entries.has("enc")) return [...node.entries.values()].flatMap(listRecipients);
  return [JSON.stringify(keyFields.map((key) => scalarAt(node, key)?.text))];
}
