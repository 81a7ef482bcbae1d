/**
 * topf prints a secret and then parses the YAML. We parse first, so that a secret can't be cut into keys and values.
 * Where the results could differ, the secret is refused. That depends only on its kinds of characters, so it confirms no guess.
 */
import { print } from "../../templates/go/values.ts";
import { type ConfigNode, mapScalars, type ScalarNode, withText } from "../tree/config-node.ts";
import { goScalar, isGoTime } from "../tree/go-scalar.ts";
import { type ParseOptions, parseYaml } from "../tree/parse-yaml.ts";

/** Follows each placeholder. Double quotes change its first half and single quotes its second, which shows the style. */
const probe = "\\u0021''!";
const placeholder = /secretref\+\w+:\/\/[^+\s]*\+/g;
/** A placeholder, the probe, and the mark that `quote` and `toJson` leave. */
const parsed = /secret(ref\+\w+:\/\/[^+\s]*\+)(!|\\u0021)(''?)!((?:\||\\u007c)quote(?:&|\\u0026))?/g;

/** Parses a template's output, and turns its placeholders into references. */
export function parsePrinted(text: string, options: ParseOptions): readonly ConfigNode[] {
  return parseYaml(text.replace(placeholder, `$&${probe}`), options).map((root) => mapScalars(root, toReferences));
}

function toReferences(node: ScalarNode): ScalarNode {
  const patterns = new Set([...node.text.matchAll(parsed)].flatMap((match) => unsafeAt(match, node)));
  const text = node.text.replace(parsed, (_all, reference, _first, _second, mark, offset) => {
    // The short form would take this word for its prefix.
    const prefix = node.text.endsWith("secret", offset) ? "secret" : "";
    // A secret needs escaping only if its quotes are still in the value.
    return prefix + reference + (mark?.startsWith("\\") ? "|quote" : "");
  });
  if (text === node.text) return node;

  const frame = withText(node, node.text.replace(parsed, "1"));
  const breaksYaml = (secret: string) =>
    [...patterns].some((pattern) => pattern.test(secret)) || isRespelled(secret, frame);
  return { ...withText(node, text), breaksYaml };
}

const unsafe = {
  anywhere: /[^\P{Cc}\t]|[\u2028\u2029]/u,
  double: /["\\]/,
  single: /'/,
  block: /^\s/,
  plain: /[,[\]{}]|(^|\s)#|:(\s|$)|^\s|\s$/,
  plainStart: /^([!&*|>'"%@`]|[-?](\s|$))/,
  json: /[<>&]/,
};

/** Lists the patterns that a secret must not match, given the quoting around its placeholder. */
function unsafeAt(match: RegExpExecArray, { quoted }: ScalarNode): readonly RegExp[] {
  const [, , firstHalf, secondHalf, mark] = match;
  const isDoubleQuoted = firstHalf === "!";
  const isSingleQuoted = secondHalf === "'";
  if (isDoubleQuoted) return mark ? [] : [unsafe.anywhere, unsafe.double];

  const patterns = [unsafe.anywhere];
  if (mark?.endsWith("\\u0026")) patterns.push(unsafe.json);
  if (quoted) return [...patterns, isSingleQuoted ? unsafe.single : unsafe.block];

  patterns.push(unsafe.plain);
  if (match.index === 0) patterns.push(unsafe.plainStart);
  return patterns;
}

/** Whether topf would read another type and write it differently. @param frame the value with 1 for each secret */
function isRespelled(secret: string, frame: ScalarNode): boolean {
  if (typeof goScalar(frame) === "string") return false;
  if (frame.text !== "1") return /^[-+\d._]+$/.test(secret);
  const node = withText(frame, secret);
  return /^(~|[Nn]ull|NULL|True|TRUE|False|FALSE)$/.test(secret) || isGoTime(node) || print(goScalar(node)) !== secret;
}
