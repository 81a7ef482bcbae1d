/**
 * Parses the output of a topf template, in which secrets are still placeholders.
 *
 * topf inserts secrets and then parses the YAML, so a secret such as `a: b` can change the structure. We parse first,
 * so a secret always stays one value. Don't reject such secrets: the error would tell a pull request what they contain.
 */
import { type ConfigNode, mapScalars, type ScalarNode, withText } from "../../../talos/tree/config-node.ts";
import { type ParseOptions, parseYaml } from "../../../talos/tree/parse-yaml.ts";
import { isStillQuoted, quoteMarkPattern } from "../../templates/go/quote-mark.ts";

/** A reference has a short form, `ref+env://TOKEN+`. Placeholders use its long form, `secretref+env://TOKEN+`. */
const longFormPrefix = "secret";
const shortFormPattern = /ref\+\w+:\/\/[^+\s]*\+/;
const placeholderPattern = new RegExp(
  `${longFormPrefix}(${shortFormPattern.source})(${quoteMarkPattern.source})?`,
  "g",
);

/** Parses a template's output, and turns its placeholders into references. */
export function parsePrinted(text: string, options: ParseOptions): readonly ConfigNode[] {
  return parseYaml(text, { ...options, isSource: true }).map((root) => mapScalars(root, toReferences));
}

function toReferences(node: ScalarNode): ScalarNode {
  const text = node.text.replace(placeholderPattern, (_all, shortForm, mark, offset) => {
    // In `mysecret{{ .token }}`, the short form would give `mysecretref+…`, which reads as `my` and a long form.
    const needsLongForm = node.text.endsWith(longFormPrefix, offset);
    const reference = needsLongForm ? longFormPrefix + shortForm : shortForm;
    const needsEscaping = mark !== undefined && isStillQuoted(mark);
    return needsEscaping ? `${reference}|quote` : reference;
  });
  return text === node.text ? node : withText(node, text);
}
