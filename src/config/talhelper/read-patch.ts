import { posix } from "node:path";
import { checkSource } from "../../migrate/talhelper/check-reencoding.ts";
import { splitComments } from "../../migrate/talhelper/comments.ts";
import { UserError } from "../../shared/errors.ts";
import { renderGoTemplate } from "../../templates/go/render-go-template.ts";
import { Struct } from "../../templates/go/values.ts";
import { refusal } from "../remarks.ts";
import { readWithReferences } from "../sops/read-with-references.ts";
import { parseSopsFile } from "../sops/sops-file.ts";
import { type ConfigNode, meaning, type Origin, type ScalarNode, scalarAt } from "../tree/config-node.ts";
import { parseYaml } from "../tree/parse-yaml.ts";
import { type TalhelperNode, withNodeValues } from "./read-node.ts";
import { entriesOf, isEncrypted, readTalhelperFile, type Talconfig } from "./talconfig.ts";
import { hasMark } from "./variables.ts";

/** The widest folder of topf that a patch may go to. */
export type PatchScope = "all" | "role" | "node";

export interface Patch {
  /** The file's name, without a number and `.yaml`. */
  readonly name: string;
  readonly scope: PatchScope;
  /** For the new file. Variables are marks. */
  readonly text: string;
  /** For the proof, with the lines of the old files. */
  readonly documents: readonly ConfigNode[];
}

interface PatchEntry {
  readonly entry: ConfigNode;
  readonly scope: PatchScope;
  /** An entry of `extraManifests` is always a path, and its file has no variables. */
  readonly isManifest?: boolean;
}

/** Reads an inline patch or a patch file, and turns its variables into marks. An encrypted file keeps its text. */
export async function readPatch(
  { entry, scope, isManifest }: PatchEntry,
  node: TalhelperNode,
  talconfig: Talconfig,
): Promise<Patch> {
  if (entry.kind !== "scalar") throw refusal(entry, "A patch isn't text", "Start it with |- or write @FILE.");

  const { variables, comments } = talconfig;
  // Talos itself reads a path without @, so that file has no variables.
  const isVerbatim = isManifest || /^[\w./-]+$/.test(entry.text);
  const path = isVerbatim || entry.text.startsWith("@") ? patchPathOf(entry, talconfig) : undefined;
  const name = path && posix.basename(path).replace(/^\d+[-_]|\.(ya?ml|json|tpl)\b/g, "");
  const source = path ? await readTalhelperFile(path, talconfig.files) : entry.text;
  if (path && isEncrypted(source))
    return { name: name ?? "", scope, text: source, documents: await readEncrypted(path, source, talconfig) };

  if (path) talconfig.copied.add(path);
  const start = path ? { file: path, line: 1 } : { file: talconfig.file, line: (entry.origin?.line ?? 0) + 1 };
  const mark = (text: string) => (isVerbatim ? text : variables.markYaml(text, start));
  const render = (text: string) => {
    if (isVerbatim && !isManifest) return text;
    const hasActions = splitComments(text).some((part) => !part.isComment && part.text.includes("{{"));
    return hasActions ? renderActions(text, start, node, talconfig) : text;
  };
  const text = path ? mark(render(source)) : render(mark(source));
  if (path) checkSource(text, path, talconfig.remarks);

  const origins = text.split("\n").map((_, index) => ({ ...start, line: start.line + index }));
  const documents = parseYaml(variables.withPlainValues(text), { file: start.file, origins });
  return {
    name: name ?? topicOf(documents[0]),
    scope,
    text: comments.encode([], [entry]) + withFinalNewline(text),
    documents,
  };
}

/** Resolves an entry such as `@FILE` to a path from the repository root. Refuses a path outside of it. */
export function patchPathOf(entry: ScalarNode, { folder, file, variables }: Talconfig): string {
  const written = variables
    .withPlainValues(variables.markText(entry.text, entry.origin ?? { file }))
    .replace(/^@/, "")
    .trim();
  const path = posix.join(folder, written);
  if (!written.startsWith("/") && !path.startsWith("../")) return path;
  throw refusal(entry, `${written} is outside the repository`, "Move it into the repository, and use a relative path.");
}

/**
 * Reads an encrypted patch, with references in place of its secrets.
 *
 * The file is copied as it is, because a change would break its MAC.
 */
function readEncrypted(file: string, source: string, talconfig: Talconfig) {
  const line = source.split("\n").findIndex((text) => /^[^#]*(\$[\w{$]|\{\{)/.test(text)) + 1;
  if (line > 0)
    throw refusal(
      { origin: { file, line } },
      "An encrypted patch has a variable or a template",
      "Move that part to a plain patch.",
    );

  talconfig.encrypted.set(file, parseSopsFile(source, file));
  return readWithReferences(file, talconfig);
}

/** An action that only prints a field or a text. */
const simpleAction = /\{\{-?\s*(\.[.\w]+|"[^"]*"|`[^`]*`)\s*-?\}\}/g;

/**
 * Renders the Go template actions in a text.
 *
 * talhelper's templates can read the whole config. Only what topf also knows can be converted.
 */
export function renderActions(
  text: string,
  { file, line = 1 }: Origin,
  node: TalhelperNode,
  talconfig: Talconfig,
): string {
  const place = { origin: { file, line: line + text.slice(0, text.indexOf("{{")).split("\n").length - 1 } };
  const unsupported = refusal(place, "Cannot convert this template", "Write its result instead.");

  // A function has to compute with values instead of marks.
  const computes = text.replace(simpleAction, "").includes("{{");
  const ClusterName = scalarAt(talconfig.root, "clusterName")?.text ?? "";
  if (computes && (hasMark(text + ClusterName) || /\benv\s+"/.test(text))) throw unsupported;

  const InstallImage = computes ? withNodeValues(node.image, node, talconfig) : node.image;
  const data = new Struct({
    MachineConfig: new Struct({ MachineType: node.role, MachineInstall: new Struct({ InstallImage }) }),
    ClusterConfig: new Struct({ ClusterName }),
  });
  try {
    const rendered = renderGoTemplate(text, { file, data, environment: new Map() }).text;
    if (computes) talconfig.remarks.warn("template_replaced", place, "This template is replaced by its current result");
    return rendered;
  } catch (error) {
    throw error instanceof UserError ? unsupported : error;
  }
}

/**
 * Ends the text with a newline, if its meaning stays the same.
 *
 * A newline after a block of text would become part of it. Its header gets a `-`, which drops the newline again.
 */
function withFinalNewline(text: string): string {
  const meaningOf = (candidate: string) => parseYaml(candidate, { file: "" }).map(meaning).join();
  const candidates = [`${text}\n`, `${text.replace(/^(.*[:-] [|>])\n/s, "$1-\n")}\n`];
  return text.endsWith("\n")
    ? text
    : (candidates.find((candidate) => meaningOf(candidate) === meaningOf(text)) ?? text);
}

/** Names a patch after its kind, or else the first key of its first section, in kebab-case. */
export function topicOf(root: ConfigNode | undefined): string {
  const [section] = Object.values(entriesOf(root));
  const name = scalarAt(root, "kind")?.text.replace(/Config$/, "") ?? Object.keys(entriesOf(section))[0] ?? "";
  return name.replace(/(?<=[a-z])(?=[A-Z])|\W+/g, "-").toLowerCase();
}
