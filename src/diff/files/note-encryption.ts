import { alignCiphertext } from "../../desired/sops/align-ciphertext.ts";
import { parseSopsFile } from "../../desired/sops/sops-file.ts";
import { type Note, UserError } from "../../shared/errors.ts";
import { type ConfigNode, scalarAt } from "../../talos/tree/config-node.ts";
import type { FileChange, FileVersion } from "./compare-file.ts";

/** Warns if a SOPS file is encrypted again or no longer, or if other keys can decrypt it than before. No config shows that. */
export function noteEncryption(change: FileChange): readonly Note[] {
  return [noteReencrypted(change) ?? [], noteDecrypted(change) ?? [], noteRecipients(change) ?? []].flat();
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

function noteDecrypted({ head, base }: FileChange): Note | undefined {
  if (head?.kind !== "secrets" || head.text.includes("ENC[") || !base?.text.includes("ENC[")) return undefined;
  return {
    code: "secrets_decrypted",
    severity: "warning",
    message: "This file was encrypted, and now it isn't",
    hint: "Anyone who can read the commit has its secrets, so replace them.",
    location: { file: head.path },
  };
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
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

/** What names a key of age, PGP, AWS, Google, Azure, Vault or Huawei. */
const keyFields = "recipient fp arn resource_id vault_url name vault_address engine_path key_name key_id".split(" ");

/** Each recipient has its own encrypted copy of the data key, in `enc`. Key groups nest them. */
function listRecipients(node: ConfigNode): readonly string[] {
  if (node.kind === "scalar") return [];
  if (node.kind === "list") return node.items.flatMap(listRecipients);
  if (!node.entries.has("enc")) return [...node.entries.values()].flatMap(listRecipients);
  return [JSON.stringify(keyFields.map((key) => scalarAt(node, key)?.text))];
}
