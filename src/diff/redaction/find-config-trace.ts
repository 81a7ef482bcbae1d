/**
 * Recognizes a machine config, or a part of one, inside other text.
 *
 * A password can only be told from an ordinary value by its field. In a quoted mail, a diff or a log line, the fields
 * can't be read reliably, so such text must not be printed. A wrong match only costs a refusal.
 */
import { unescape as decodePercent } from "node:querystring";
import { findField } from "../../talos/fields/find-field.ts";

/** What separates a key from its value in YAML, JSON or HCL, also inside a quoted string. */
const separator = String.raw`["'\\]*[ \t]*[:=][ \t]*`;
/** What follows a key whose value starts on the next line: an optional anchor, opening character and comment. */
const blockStart = String.raw`(?:&\S+[ \t]*)?(?:[|>{[][\d+-]*[ \t]*)?(?:#|$)`;

/** Rules out the `cluster:` in "cannot join the cluster: network: timeout". */
const notInSentence = String.raw`(?<![a-z] )\b`;

/** The fields whose content is hidden because of its place, whatever its keys are called. */
const hiddenBlocks = [
  ...["machine", "cluster", "registries", "inlineManifests", "configFiles", "systemDiskEncryption"],
  ...["contents?", "manifest", "stringData", "password", "passphrase"],
];

const traces = new RegExp(
  [
    // `apiVersion: v1alpha1`, which starts every document
    String.raw`(?:apiVersion|version)${separator}["'\\]*v1alpha1\b`,
    // `registries:` at the end of a line
    `${notInSentence}(?:${hiddenBlocks.join("|")})${separator}${blockStart}`,
    ...["machine", "cluster"].flatMap((key) => [
      // `"machine": {"type":`
      String.raw`${notInSentence}${key}${separator}[{\s"'\\]*(?:${fieldsOf(key)})${separator}`,
      // `machine:` and `type:` on two lines, after any prefix
      String.raw`${key}${separator}${blockStart}\s[^\r\n]{0,200}?\b(?:${fieldsOf(key)})${separator}`,
    ]),
    // `path: /machine/files/-` in a JSON patch
    String.raw`path${separator}["'\\]*/(?:machine|cluster)\b`,
    // `machine.files.0.content = …`, as yq and gron flatten a config
    String.raw`\b(?:machine|cluster)\.(?:${fieldsOf("machine")}|${fieldsOf("cluster")})\S{0,200} = `,
    // A hunk of a diff, which can start in the middle of a file or a manifest
    String.raw`@@ -\d+(?:,\d+)? \+\d`,
  ].join("|"),
  "m",
);

function fieldsOf(key: string): string {
  const field = findField(undefined, [key]);
  return [...(field?.kind === "object" ? field.fields.keys() : [])].join("|");
}

/** Returns the number of the first line that seems to belong to a machine config. */
export function findConfigTrace(text: string): number | undefined {
  const readable = text.replace(base64Block, withDecodedBase64).split("\n").map(withoutEscapes).join("\n");
  const index = readable.search(traces);
  return index < 0 ? undefined : readable.slice(0, index).split("\n").length;
}

/** A long run of base64, which may be wrapped and indented. */
const base64Block = /[A-Za-z0-9+/]{40,}(?:\n[ \t]*[A-Za-z0-9+/]+(?=[=\n]|$))*/g;

// Decoded line breaks become carriage returns, which end a line for `traces` but don't change the line numbers.
function withDecodedBase64(block: string): string {
  return `\r${Buffer.from(block, "base64").toString("latin1").replaceAll("\n", "\r")}\r${block}`;
}

/** A color code whose escape character was lost, or written as text. */
const pastedColor = /(?:\^\[|\\+(?:u001b|x1b|033|e))?\[[\d;]{0,20}m/gi;

function withoutEscapes(line: string): string {
  return decodePercent(line)
    .replace(pastedColor, "")
    .replace(/(?<!\\)\\+[nr]|\n/g, "\r");
}
