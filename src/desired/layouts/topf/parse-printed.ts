/**
 * Parses the output of a topf template, in which secrets are still placeholders.
 *
 * topf inserts secrets before parsing the YAML. We parse first and insert each secret unchanged, so that a secret can't
 * be split into keys and values. A secret that topf would misread isn't rejected, because the error would reveal some
 * of its characters to a pull request.
 */
import { type ConfigNode, mapScalars, type ScalarNode, withText } from "../../../talos/tree/config-node.ts";
import { type ParseOptions, parseYaml } from "../../../talos/tree/parse-yaml.ts";

/**
 * Matches a placeholder such as `secretref+env://TOKEN+`, which becomes the reference `ref+env://TOKEN+`.
 *
 * If the template quoted the secret, a quote mark follows (see templates/go/format.ts). The mark is written with
 * Unicode escapes, which YAML decodes to `|quote&` only if it reads the quotes as those of a double-quoted string.
 */
const placeholderPattern = /secret(ref\+\w+:\/\/[^+\s]*\+)((?:\||\\u007c)quote(?:&|\\u0026))?/g;

/** Parses a template's output, and turns its placeholders into references. */
export function parsePrinted(text: string, options: ParseOptions): readonly ConfigNode[] {
  return parseYaml(text, options).map((root) => mapScalars(root, toReferences));
}

function toReferences(node: ScalarNode): ScalarNode {
  const text = node.text.replace(placeholderPattern, (_all, reference, quoteMark, offset) => {
    // After the literal word "secret", keep the long form. Otherwise, the word would be read as part of `secretref+`.
    const prefix = node.text.endsWith("secret", offset) ? "secret" : "";
    // If YAML didn't decode the mark's escape, the quotes are still in the value, so the secret needs escaping.
    return prefix + reference + (quoteMark?.startsWith("\\") ? "|quote" : "");
  });
  return text === node.text ? node : withText(node, text);
}
