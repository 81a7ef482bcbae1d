import type { Note } from "../../shared/errors.ts";
import { isNewerMinor } from "../releases.ts";

/** Returns a warning that lists the skipped checks, if the Talos minor version is newer than our tables. */
export function checkNewerTalos(version: string): readonly Note[] {
  if (!isNewerMinor(version)) return [];

  const message = `Talos ${version} is newer than talos-chatops. Not checked: its new fields and their dangers, and which Kubernetes versions it supports`;
  return [{ code: "talos_newer", severity: "warning", message, hint: "Update talos-chatops." }];
}
