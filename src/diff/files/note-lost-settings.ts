/**
 * Finds settings that are lost in a move between forms (see compare-forms.ts), when only files can be compared.
 *
 * Other files may set what the changed files lack, so defaults are ignored and no move is reported as harmless.
 */

import type { Note } from "../../shared/errors.ts";
import { overlay, without } from "../../talos/forms/values.ts";
import { documentKey, type MachineConfig } from "../../talos/tree/machine-config.ts";
import { compareConfigs } from "../compare-configs.ts";
import { compareForms } from "../compare-forms.ts";
import { nameSetting, settingCode } from "../describe-forms.ts";
import { type FileChange, readWritten } from "./compare-file.ts";
import { listPatches } from "./list-patches.ts";

/** Warns about settings that the changed files no longer have in either form. Empty if a file can't be parsed. */
export function noteLostSettings(changes: readonly FileChange[]): readonly Note[] {
  const patches = changes.filter(({ head, base }) => (head ?? base)?.kind !== "program");
  const [now, old] = [joinFiles(patches, "head"), joinFiles(patches, "base")];
  if (now === undefined || old === undefined) return [];

  const { moved, differences } = compareForms(now, old, compareConfigs(now, old));
  if (moved.out + moved.back === 0) return [];

  const lost = differences.filter(({ isForgotten }) => isForgotten);
  return lost.map((one) => ({ code: settingCode, severity: "warning", message: `Lost: ${nameSetting(one)}` }));
}

function joinFiles(changes: readonly FileChange[], side: "head" | "base"): MachineConfig | undefined {
  const files = changes.map((change) => readWritten(change[side]));
  if (files.some(({ documents }) => documents === undefined)) return undefined;

  const patches = files
    .flatMap((file) => listPatches(file).documents)
    .filter(({ root }) => !root.entries.has("$patch"));
  const documents = [...Map.groupBy(patches, ({ id }) => documentKey(id)).values()].flatMap(([first, ...others]) =>
    // Drop the role: the files may be for both roles, and a control plane node reads the most settings.
    first ? { ...first, root: without(overlay(first.root, ...others.map(({ root }) => root)), "machine.type") } : [],
  );
  return { documents };
}
