/**
 * Recognizes a machine config, or a part of one, inside other text.
 *
 * A password can only be told from an ordinary value by its field. In a quoted mail, a diff or a log line, the fields
 * can't be read reliably, so such text must not be printed. Every repeat in the patterns has a limit, which keeps the
 * search linear.
 */
import { unescape as decodePercent } from "node:querystring";
import { documentFields, findField } from "../../talos/fields/find-field.ts";

const quotes = String.raw`["'\\]{0,16}`;
/** What separates a key from its value in YAML, JSON or HCL, also inside a quoted string. */
const separator = String.raw`${quotes}[ \t]{0,40}[:=][ \t]{0,40}`;
/** The rest of a line whose value starts on the next line: an anchor, a comment, or only marks such as `|` and `^M$`. */
const blockStart = String.raw`(?:&\S{1,100}[ \t]{0,40})?(?:#|(?:[|>]\d|\^M|[^\w"'*\r\n]){0,300}$)`;
/** Rules out the `cluster:` in "cannot join the cluster: network: timeout". */
const notInSentence = String.raw`(?<![a-z] )\b`;

/** The fields whose content is hidden because of its place, whatever its keys are called. */
const hiddenBlocks = [
  ...["machine", "cluster", "registries", "inlineManifests", "configFiles", "systemDiskEncryption"],
  ...["contents?", "manifest", "stringData", "password", "passphrase"],
];
const configPath = String.raw`(?:machine[./](?:${fieldsOf("machine")})|cluster[./](?:${fieldsOf("cluster")}))\b\S{0,200}`;

const traces = new RegExp(
  [
    // The start of a document
    String.raw`(?:apiVersion|version): v1alpha1\b`,
    String.raw`kind${separator}${quotes}(?:${[...documentFields.keys()].join("|")})\b`,
    "kind: Secret$",
    // `registries:` at the end of a line
    `${notInSentence}(?:${hiddenBlocks.join("|")})${separator}${blockStart}`,
    ...["machine", "cluster"].flatMap((key) => [
      // `"machine": {"type":`
      String.raw`${notInSentence}${key}${separator}(?:map\[|[{\s"'\\]{0,200})(?:${fieldsOf(key)})${separator}`,
      // `machine:` and `type:` on two lines, after any prefix
      String.raw`${key}${separator}${blockStart}\s[^\r\n]{0,200}?\b(?:${fieldsOf(key)})${separator}`,
    ]),
    // `path: /machine/files/-` in a JSON patch
    String.raw`path${separator}${quotes}/(?:machine|cluster)\b`,
    // `machine.files.0.content = …` from yq or gron, and such a path as a heading from dyff
    String.raw`\b${configPath} = |^\W{0,8}${configPath}(?: {2}\(| @@|$)`,
    // A hunk of a unified, normal or context diff, which can start in the middle of a file or a manifest
    String.raw`@@ -\d{1,9}(?:,\d{1,9})? \+\d|\b\d{1,9}[acd][\d,]{1,19}$\s[^\r\n]{0,200}?[<>] |\*{3} \d{1,9},\d{1,9} \*{4}`,
  ].join("|"),
  "m",
);

function fieldsOf(key: string): string {
  const field = findField(undefined, [key]);
  return [...(field?.kind === "object" ? field.fields.keys() : [])].join("|");
}

/** A long run of base64, which may be wrapped and indented. */
const base64Block = /[A-Za-z0-9+/]{40,}(?:\n[ \t]*[A-Za-z0-9+/]+(?=[=\n]|$))*/g;

/** Returns the number of a line that seems to belong to a machine config. */
export function findConfigTrace(text: string): number | undefined {
  const lineAt = (source: string, index: number) => source.slice(0, index).split("\n").length;

  const readable = text.split("\n").map(withoutEscapes).join("\n");
  const index = readable.search(traces);
  if (index >= 0) return lineAt(readable, index);

  const encoded = [...text.matchAll(base64Block)].find(([block]) =>
    traces.test(Buffer.from(block, "base64").toString()),
  );
  return encoded && lineAt(text, encoded.index);
}

/** A color code whose escape character was lost, or written as text. */
const pastedColor = /(?:\^\[|\\{1,16}(?:u001b|x1b|033|e))?\[(?:[\d;]{1,20}m|m(?![a-z]))/gi;

/** Escaped line breaks become carriage returns, which end a line for `traces` but don't change the line numbers. */
function withoutEscapes(line: string): string {
  return decodePercent(line)
    .replace(pastedColor, "")
    .replace(/\\{1,16}[nr]|\n/g, "\r");
}
