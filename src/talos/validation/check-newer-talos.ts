import type { Note } from "../../shared/errors.ts";
import { firstUnknownVersion, isNewerMinor, kubernetesRange } from "../releases.ts";

/** Names the checks that can't be made for a Talos that is newer than our tables. */
export function checkNewerTalos(version: string, { isGenerated }: { readonly isGenerated: boolean }): readonly Note[] {
  if (!isNewerMinor(version)) return [];

  const matrix = kubernetesRange(version) === undefined ? ", and which Kubernetes versions it supports" : "";
  const form = isGenerated
    ? ` Until then, the generated config lacks the defaults that are new since Talos ${firstUnknownVersion}.`
    : "";
  return [
    {
      code: "talos_newer",
      severity: "warning",
      message: `Talos ${version} is newer than talos-chatops. Not checked: its new fields and their dangers${matrix}`,
      hint: `Update talos-chatops.${form}`,
    },
  ];
}
