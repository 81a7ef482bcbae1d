/**
 * topf prints a secret and then parses the YAML. We parse first, so that a secret can't be cut into keys and values.
 * It is then inserted as it is stored. Refusing one that topf would misread would tell a pull request its characters.
 */
import { type ConfigNode, mapScalars, type ScalarNode, withText } from "../../../talos/tree/config-node.ts";
import { type ParseOptions, parseYaml } from "../../../talos/tree/parse-yaml.ts";

/** A placeholder, and the mark that `quote` and `toJson` leave. */
const parsed = /secret(ref\+\w+:\/\/[^+\s]*\+)((?:\||\\u007c)quote(?:&|\\u0026))?/g;

/** Parses a template's output, and turns its placeholders into references. */
export function parsePrinted(text: string, options: ParseOptions): readonly ConfigNode[] {
  return parseYaml(text, options).map((root) => mapScalars(root, toReferences));
}

function toReferences(node: ScalarNode): ScalarNode {
  const text = node.text.replace(parsed, (_all, reference, mark, offset) => {
    // The short form would take this word for its prefix.
    const prefix = node.text.endsWith("secret", offset) ? "secret" : "";
    // A secret needs escaping only if its quotes are still in the value.
    return prefix + reference + (mark?.startsWith("\\") ? "|quote" : "");
  });
  return text === node.text ? node : withText(node, text);
}
