import { UserError } from "../../shared/errors.ts";
import { formatPath, mapScalars, type ScalarNode } from "../../talos/tree/config-node.ts";
import { parseEncrypted, parseSopsFile } from "./sops-file.ts";

/**
 * Returns the old text of a re-encrypted file with the new ciphertexts, so that a diff shows only definite changes.
 *
 * `sops edit` keeps the ciphertext of unchanged values, so a file that keeps no ciphertext was re-encrypted.
 * SOPS doesn't hide lengths, so a value whose length differs has really changed, and keeps its old ciphertext.
 * @returns undefined if the file wasn't re-encrypted
 */
export function alignCiphertext(file: string, oldText: string, newText: string): string | undefined {
  if (oldText === newText || !oldText.includes("ENC[") || !newText.includes("ENC[")) return undefined;

  const [before, after] = [listEncrypted(file, oldText), listEncrypted(file, newText)];
  const sameLengthPairs = [...before].flatMap(([path, value]) => {
    const other = after.get(path);
    return other && lengthOf(other) === lengthOf(value) ? [[value.text, other.text] as const] : [];
  });
  // With a single value, re-encryption can't be told from an edit.
  if (sameLengthPairs.length < 2 || sameLengthPairs.some(([from, to]) => from === to)) return undefined;

  const replacements = new Map(sameLengthPairs);
  return oldText.replace(/ENC\[[^[\]\s]*\]/g, (text) => replacements.get(text) ?? text);
}

const lengthOf = (node: ScalarNode) => parseEncrypted(node)?.data.length;

function listEncrypted(file: string, text: string): ReadonlyMap<string, ScalarNode> {
  const values = new Map<string, ScalarNode>();
  try {
    for (const [index, root] of parseSopsFile(text, file).documents.entries()) {
      mapScalars(root, (node, path) => {
        if (parseEncrypted(node)) values.set(formatPath([index, ...path]), node);
        return node;
      });
    }
  } catch (error) {
    // Rendering reports the broken file.
    if (!(error instanceof UserError)) throw error;
  }
  return values;
}
