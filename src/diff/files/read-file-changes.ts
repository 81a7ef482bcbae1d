import { posix } from "node:path";
import pMap from "p-map";
import { findChangedFiles } from "../../cluster/find-changed-files.ts";
import type { RepositoryFiles, Revisions } from "../../cluster/repository-files.ts";
import {
  changesVariable,
  isScript,
  mayBeTalosFile,
  mayBuildConfigs,
  maySetVariables,
  talosFileKind,
} from "../../config/talos-files.ts";
import { isAboutFiles } from "../../shared/errors.ts";
import type { FileChange, FileVersion } from "./compare-file.ts";

export interface FileChanges {
  readonly changes: readonly FileChange[];
  /** Changed files that can't be read, such as links, and whose path suggests Talos. */
  readonly unreadable: readonly string[];
}

/** What counts as a Talos file, besides those that look like one. */
export interface OtherInputs {
  /** The files that configs are built from. */
  readonly used: ReadonlySet<string>;
  /** The variables that placeholders stand for. */
  readonly placeholders?: readonly string[];
  /** Whether the change of a script can be missing from the configs. `other` is its text in the other revision. */
  readonly mayMissScript: (text: string, other: string) => boolean;
}

/** Reads both revisions of each changed Talos file. It reads no file that is unchanged, or can't be one. */
export async function readFileChanges(
  { head, base }: Revisions,
  { used, placeholders = [], mayMissScript }: OtherInputs,
  { signal }: { readonly signal: AbortSignal },
): Promise<FileChanges> {
  const readText = async (files: RepositoryFiles, path: string) =>
    (await files.read(path, { signal }))?.replaceAll("\r\n", "\n");
  const toVersion = (path: string, text: string | undefined, other = ""): FileVersion | undefined => {
    if (text === undefined) return undefined;

    const isMissed = isScript(path) && mayBuildConfigs(path, text) && mayMissScript(text, other);
    const changesPlaceholder = maySetVariables(path) && changesVariable(text, other, placeholders);
    const otherKind = isMissed || changesPlaceholder ? "program" : undefined;
    return { path, text, kind: talosFileKind(path, text) ?? (used.has(path) ? "values" : otherKind) };
  };

  const unreadable: string[] = [];
  const read = async (path: string): Promise<FileChange> => {
    try {
      const [now, old] = await Promise.all([readText(head, path), readText(base, path)]);
      return { head: toVersion(path, now, old), base: toVersion(path, old, now) };
    } catch (error) {
      if (!isAboutFiles(error)) throw error;
      if (/talos/i.test(path) || talosFileKind(path, "") !== undefined) unreadable.push(path);
      return {};
    }
  };

  const paths = await findChangedFiles(base, head, {
    includes: (path) => mayBeTalosFile(path) || maySetVariables(path) || used.has(path),
    signal,
  });
  const all = await pMap(paths, read, { concurrency: 64, signal });
  const changes = all.filter(({ head, base }) => (head?.kind ?? base?.kind) && head?.text !== base?.text);
  return {
    changes: pairRenames(
      pairRenames(changes, ({ text }) => text),
      stemOf,
    ),
    unreadable: unreadable.sort(),
  };
}

const stemOf = ({ path }: FileVersion) => posix.basename(path).replace(/(\.[a-z]\w*)+$/, "");

/** Joins a removed and an added file if they, and no others, have the same key. */
function pairRenames(changes: readonly FileChange[], keyOf: (version: FileVersion) => string): readonly FileChange[] {
  const groups = Map.groupBy(changes, (change) => {
    const version = change.head ?? change.base;
    return version && !(change.head && change.base) ? keyOf(version) : change;
  });

  return [...groups.values()].flatMap((group) => {
    const head = group.find((change) => change.head)?.head;
    const base = group.find((change) => change.base)?.base;
    return group.length === 2 && head && base ? [{ head, base }] : group;
  });
}
