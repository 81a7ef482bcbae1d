/** Creates the notes for a change of the Talos or Kubernetes version in any file of the repository. */

import type { Note, SourceLocation } from "../shared/errors.ts";
import { compareTalosVersions, minorDistance, parseTalosVersion } from "../talos/images/talos-version.ts";
import { checkVersionPath } from "../talos/validation/version-path.ts";
import type { VersionChange } from "./files/find-version-changes.ts";

/** Returns a note such as `Talos 1.9.4 → 1.9.5`, and warns of a downgrade or a skipped minor version. */
export function noteVersionChange({ product, from, to, location }: VersionChange): readonly Note[] {
  const code = product === "Talos" ? "talos_change" : "kubernetes_change";
  const warnings =
    product === "Talos"
      ? checkVersionPath(`v${from}`, `v${to}`, { isOffline: true }).map(asOfflineWarning)
      : checkKubernetesStep(`v${from}`, `v${to}`);
  const subject = { kind: "version", product, to } as const;
  const change: Note = { code, severity: "info", message: `${product} ${from} → ${to}`, subject };
  return [change, ...warnings].map((note) => ({ ...note, location }));
}

const talosHints: ReadonlyMap<string, string> = new Map([
  ["version_downgrade", "Check that the older version supports every field of the config."],
  ["secureboot_installer_lost", "Use the installer whose name ends in -secureboot."],
]);

/**
 * Turns a note into a warning with a hint that suits an offline diff.
 * It can't be an error, because the nodes may run a different version than the base, or be upgraded in steps.
 */
export function asOfflineWarning(note: Note): Note {
  return { ...note, severity: "warning", hint: talosHints.get(note.code) ?? note.hint };
}

/** Warns of a step that Kubernetes doesn't support: https://kubernetes.io/releases/version-skew-policy/ */
export function checkKubernetesStep(live = "", desired = "", location?: SourceLocation): readonly Note[] {
  const [from, to] = [live, desired].map(parseTalosVersion);
  if (from === undefined || to === undefined) return [];

  if (compareTalosVersions(to, from) < 0) {
    const message = `Kubernetes ${desired} is older than ${live}`;
    const hint = "Kubernetes doesn't support a downgrade to an older minor version.";
    const isMinor = minorDistance(from, to) !== 0;
    return [{ code: "kubernetes_downgrade", severity: "warning", message, hint: isMinor ? hint : undefined, location }];
  }
  if ((minorDistance(from, to) ?? 0) <= 1) return [];

  const message = `Upgrading from Kubernetes ${live} to ${desired} skips a minor version`;
  const hint = `Upgrade to ${from.major}.${from.minor + 1} first.`;
  return [{ code: "kubernetes_skips_minor", severity: "warning", message, hint, location }];
}
