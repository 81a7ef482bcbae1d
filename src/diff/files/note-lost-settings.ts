/**
 * Says what a move to documents loses, if only its files can be compared.
 *
 * They are a part of the config, and another part may set what they lack. So no default counts, and no move is called pure.
 */

import type { Note } from "../../shared/errors.ts";
import { overlay, without } from "../../talos/forms/values.ts";
import { documentKey, type MachineConfig } from "../../talos/tree/machine-config.ts";
import { compareConfigs } from "../compare-configs.ts";
import { compareForms } from "../compare-forms.ts";
import { nameSetting, settingCode } from "../describe-forms.ts";
import { type FileChange, readWritten } from "./compare-file.ts";
import { listPatches } from "./list-patches.ts";

/** Names the settings that the changed files had, and now have in neither form. It needs all of them field by field. */
export function noteLostSettings(changes: readonly FileChange[]): readonly Note[] {
  const patches = changes.filter(({ head, base }) => (head ?? base)?.kind !== "program");
  const [now, old] = [joinFiles(patches, "head"), joinFiles(patches, "base")];
  if (now === undefined || old === undefined) return [];

  const { moved, differences } = compareForms(now, old, compareConfigs(now, old));
  const lost = moved.out + moved.back === 0 ? [] : differences.filter(({ isForgotten }) => isForgotten);
  return lost.map((one) => ({ code: settingCode, severity: "warning", message: `Lost: ${nameSetting(one)}` }));
}

function joinFiles(changes: readonly FileChange[], side: "head" | "base"): MachineConfig | undefined {
  const files = changes.map((change) => readWritten(change[side]));
  if (files.some(({ documents }) => documents === undefined)) return undefined;

  const patches = files
    .flatMap((file) => listPatches(file).documents)
    .filter(({ root }) => !root.entries.has("$patch"));
  const documents = [...Map.groupBy(patches, ({ id }) => documentKey(id)).values()].flatMap(([first, ...others]) =>
    // The files may be for both roles, and a control plane node reads the most.
    first ? { ...first, root: without(overlay(first.root, ...others.map(({ root }) => root)), "machine.type") } : [],
  );
  return { documents };
}
