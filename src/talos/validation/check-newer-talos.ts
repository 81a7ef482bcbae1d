import type { Note } from "../../shared/errors.ts";
import { firstUnknownVersion } from "../fields/find-field.ts";
import { atLeast, parseTalosVersion } from "../images/talos-version.ts";
import { kubernetesRange } from "./kubernetes-matrix.ts";

/** Names the checks that can't be made for a Talos that is newer than our tables. */
export function checkNewerTalos(version: string, { isGenerated }: { readonly isGenerated: boolean }): readonly Note[] {
  if (parseTalosVersion(version) === undefined || !atLeast(version, firstUnknownVersion)) return [];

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
