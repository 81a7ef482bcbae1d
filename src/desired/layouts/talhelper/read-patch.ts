import { posix } from "node:path";
import {
  type ConfigNode,
  mapScalars,
  type Origin,
  type ScalarNode,
  withText,
} from "../../../talos/tree/config-node.ts";
import { parseYaml } from "../../../talos/tree/parse-yaml.ts";
import { refusal } from "../../config/remarks.ts";
import { readWithReferences } from "../../sops/read-with-references.ts";
import { parseSopsFile } from "../../sops/sops-file.ts";
import { isIgnored } from "./is-ignored.ts";
import type { TalhelperNode } from "./read-node.ts";
import { hasAction, renderActions } from "./render-actions.ts";
import { splitComments } from "./split-comments.ts";
import { isEncrypted, readTalhelperFile, type Talconfig } from "./talconfig.ts";
import { hasMark } from "./variables.ts";

/** The nodes that a patch is written for. */
export type PatchScope = "all" | "role" | "node";

export interface Patch {
  /** A topic such as `hostname`, or the file name without its numeric prefix and extension. */
  readonly name?: string;
  readonly scope: PatchScope;
  /** The parsed patch. Secret variables are still marks (see variables.ts). */
  readonly documents: readonly ConfigNode[];
  /** The parts of the talconfig that the patch comes from. */
  readonly sources: readonly ConfigNode[];
  /** The source of an inline patch or patch file. Variables are replaced with marks, unless the file is encrypted. */
  readonly text?: string;
  readonly file?: string;
}

export interface PatchEntry {
  readonly entry: ConfigNode;
  readonly scope: PatchScope;
  /** The entry is from `extraManifests`, so it is always a path, and variables in the file aren't substituted. */
  readonly isManifest?: boolean;
}

/**
 * Reads a patch. How its entry is written decides what is expanded:
 *
 * - inline text: variables, then template actions
 * - `@FILE`: template actions, then variables
 * - `FILE`: nothing
 * - an extra manifest: only template actions, unless the file is encrypted
 */
export async function readPatch(source: PatchEntry, node: TalhelperNode, talconfig: Talconfig): Promise<Patch> {
  const { entry, scope, isManifest } = source;
  if (entry.kind !== "scalar") throw refusal(entry, "A patch isn't text", "Start it with |- or write @FILE.");
  if (hasMark(entry.text))
    throw refusal(entry, "Cannot read a patch that is encrypted as a whole", "Move it to a SOPS file of its own.");

  const { variables } = talconfig;
  const patch = { scope, sources: [entry] };
  // A path without @ is read by the Talos library, so talhelper doesn't expand variables or actions in the file.
  // See Talos v1.13.9, pkg/machinery/config/configpatcher/load.go.
  const isVerbatim = /^[\w./-]+$/.test(entry.text) && !isManifest;
  const isInline = !isVerbatim && !isManifest && !entry.text.startsWith("@");
  if (isInline) {
    const start = startOfText(entry, talconfig);
    const { text, origins } = render(variables.markYaml(entry.text, start), start, node, talconfig);
    return {
      ...patch,
      text,
      documents: parseYaml(variables.withPlainValues(text), { file: start.file, origins, isSource: true }),
    };
  }

  const file = patchPathOf(entry, talconfig);
  if (await skipIfGitIgnored(file, talconfig)) return { ...patch, documents: [] };

  const name = posix.basename(file).replace(/^\d+[-_]|\.(ya?ml|json|tpl)\b/g, "");
  const content = await readTalhelperFile(file, talconfig.files);
  const expandsVariables = !isVerbatim && !isManifest;
  if (isEncrypted(content)) {
    talconfig.encryptedFiles.set(file, parseSopsFile(content, file));
    const documents = await readWithReferences(file, talconfig);
    const expand = (root: ConfigNode) => mapScalars(root, (value) => expandScalar(value, node, talconfig));
    return { ...patch, name, file, text: content, documents: expandsVariables ? documents.map(expand) : documents };
  }

  talconfig.plainFiles.add(file);
  const start = { file, line: 1 };
  const rendered = isVerbatim ? asWritten(content, start) : render(content, start, node, talconfig);
  const text = expandsVariables ? variables.markYaml(rendered.text, start) : rendered.text;
  const documents = parseYaml(variables.withPlainValues(text), { file, origins: rendered.origins, isSource: true });
  return { ...patch, name, file, text, documents };
}

/** Checks whether an offline diff can skip a missing file because Git ignores it. If so, also adds a note. */
export async function skipIfGitIgnored(
  file: string,
  { files, remarks, allowsPlaceholders }: Talconfig,
): Promise<boolean> {
  if (!allowsPlaceholders) return false;
  const exists = (await files.read(file)) !== undefined;
  if (exists || !(await isIgnored(file, files))) return false;

  remarks.add({
    code: "file_ignored",
    severity: "info",
    message: `Git ignores ${file}, so the configs are compared without it`,
  });
  return true;
}

/** Returns where an inline patch starts, which is the line below its `|`. */
function startOfText({ origin }: ScalarNode, { file }: Talconfig): Start {
  return { file, line: (origin?.line ?? 0) + 1 };
}

type Start = Origin & { readonly line: number };

function render(text: string, start: Start, node: TalhelperNode, talconfig: Talconfig) {
  const hasActions = hasAction(text) && splitComments(text).some((part) => !part.isComment && hasAction(part.text));
  return hasActions ? renderActions(text, start, node, talconfig) : asWritten(text, start);
}

function asWritten(text: string, { file, line }: Start) {
  return { text, origins: text.split("\n").map((_, index) => ({ file, line: line + index })) };
}

/** Expands the actions and variables in an unencrypted value of an encrypted patch. */
function expandScalar(value: ScalarNode, node: TalhelperNode, talconfig: Talconfig): ScalarNode {
  const { variables } = talconfig;
  const origin = value.origin ?? { file: talconfig.file };
  const rendered = hasAction(value.text) ? renderActions(value.text, origin, node, talconfig) : value;
  const text = variables.withPlainValues(variables.markText(rendered.text, origin));
  return text === value.text ? value : withText(value, text);
}

/** Resolves an entry such as `@FILE` to a path from the repository root. Refuses a path outside of it. */
export function patchPathOf(entry: ScalarNode, { folder, file, variables }: Talconfig): string {
  const relativePath = variables
    .withPlainValues(variables.markText(entry.text, entry.origin ?? { file }))
    .replace(/^@/, "")
    .trim();
  if (hasMark(relativePath))
    throw refusal(entry, "A path needs a variable that is encrypted or not set", "Set the variable in talenv.yaml.");

  const path = posix.join(folder, relativePath);
  if (!relativePath.startsWith("/") && !path.startsWith("../")) return path;
  throw refusal(
    entry,
    `${relativePath} is outside the repository`,
    "Move it into the repository, and use a relative path.",
  );
}
