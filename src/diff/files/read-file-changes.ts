import pMap from "p-map";
import type { RepositoryFiles, Revisions } from "../../desired/cluster/repository-files.ts";
import { changesVariable, isScript, mayBuildConfigs, maySetVariables } from "../../desired/config/build-scripts.ts";
import { mayBeTalosFile, talosFileKind } from "../../desired/config/talos-files.ts";
import { withUnixLineEnds } from "../../shared/decode-text.ts";
import { isAboutFiles } from "../../shared/errors.ts";
import type { FileChange, FileVersion } from "./compare-file.ts";
import { findVersionChanges, maySetVersion } from "./find-version-changes.ts";
import { pairRenames } from "./pair-renames.ts";

export interface FileChanges {
  readonly changes: readonly FileChange[];
  /** Changed files that can't be read, such as links, and whose path suggests Talos. */
  readonly unreadable: readonly string[];
}

/** What counts as a Talos file, besides those that look like one or change a version of Talos. */
export interface OtherInputs {
  /** The files that configs are built from. */
  readonly used: ReadonlySet<string>;
  /** The Kubernetes Jobs that an operation runs. */
  readonly jobs?: readonly string[];
  /** The variables that reach the nodes, and whose values weren't read. */
  readonly variables?: readonly string[];
  /** Whether a file can affect the nodes in a way that isn't evaluated. */
  readonly isInput?: (path: string) => boolean;
  /** Returns the name of the program that reads an `isInput` file, if known. */
  readonly programOf?: (path: string) => string | undefined;
  /** Whether the rendered configs could fail to reflect a script's change. `other` is the other revision's text. */
  readonly mayMissScript?: (text: string, other: string) => boolean;
}

const suggestsTalos = /talos|patch|machine|control-?plane|worker/i;

/** Checks by path alone whether a changed file can matter to Talos, and therefore has to be read. */
export function mayMatter(path: string, { used, jobs, isInput }: OtherInputs): boolean {
  if (jobs?.includes(path)) return true;
  return used.has(path) || isInput?.(path) || mayBeTalosFile(path) || maySetVariables(path) || maySetVersion(path);
}

/** Reads both revisions of the changed files, and keeps those that matter to Talos. */
export async function readFileChanges(
  paths: readonly string[],
  { head, base }: Revisions,
  inputs: OtherInputs,
  { signal }: { readonly signal: AbortSignal },
): Promise<FileChanges> {
  const readText = async (files: RepositoryFiles, path: string) => {
    const text = await files.read(path, { signal });
    return text && withUnixLineEnds(text);
  };

  const unreadable: string[] = [];
  const read = async (path: string): Promise<FileChange | undefined> => {
    try {
      const [now, old] = await Promise.all([readText(head, path), readText(base, path)]);
      const isBump = maySetVersion(path) && findVersionChanges(path, old ?? "", now ?? "").length > 0;
      const fallbackKind = isBump ? "program" : undefined;
      const toVersion = (text: string | undefined, other = ""): FileVersion | undefined =>
        text === undefined ? undefined : { path, text, kind: kindOf(path, [text, other], inputs) ?? fallbackKind };
      return { head: toVersion(now, old), base: toVersion(old, now), program: inputs.programOf?.(path) };
    } catch (error) {
      if (!isAboutFiles(error)) throw error;
      const isKnownInput = inputs.isInput?.(path) || inputs.jobs?.includes(path);
      const isReported = isKnownInput || suggestsTalos.test(path) || talosFileKind(path, "");
      if (isReported) unreadable.push(path);
      return undefined;
    }
  };

  const candidates = paths.filter((path) => mayMatter(path, inputs));
  const results = await pMap(candidates, read, { concurrency: 64, signal });
  const readable = results.filter((change) => change !== undefined);
  const mattersToTalos = (change: FileChange) => (change.head?.kind ?? change.base?.kind) !== undefined;
  const changes = readable.filter((change) => mattersToTalos(change) && change.head?.text !== change.base?.text);
  return { changes: pairRenames(changes), unreadable: unreadable.sort() };
}

/**
 * Classifies one revision of a file, given the `other` revision's text. Undefined if it doesn't matter to Talos.
 * `program` is any file that can affect the nodes in a way that isn't evaluated, and not only a script.
 */
function kindOf(path: string, [text, other]: readonly [string, string], inputs: OtherInputs): FileVersion["kind"] {
  const { used, jobs, variables = [], isInput, mayMissScript } = inputs;
  if (jobs?.includes(path)) return "job";

  const kind = talosFileKind(path, text) ?? (used.has(path) ? "values" : undefined);
  if (kind !== undefined) return kind;

  const isUnevaluatedScript = isScript(path) && mayBuildConfigs(path, text) && mayMissScript?.(text, other);
  // In a file that isn't meant for variables, only look for uppercase names. A name such as `version` is too common.
  const names = maySetVariables(path) ? variables : variables.filter((name) => name === name.toUpperCase());
  return isUnevaluatedScript || changesVariable(text, other, names) || isInput?.(path) ? "program" : undefined;
}
