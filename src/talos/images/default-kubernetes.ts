import { parseTalosVersion, releaseOf } from "./talos-version.ts";

/**
 * `DefaultKubernetesVersion` in pkg/machinery/constants at each tag of Talos.
 * `patches` has the patch number of Kubernetes for each Talos patch release, starting with .0.
 */
const defaults: Readonly<Record<string, { readonly minor: string; readonly patches: readonly number[] }>> = {
  "1.9": { minor: "1.32", patches: [0, 0, 0, 1, 2, 3, 4] },
  "1.10": { minor: "1.33", patches: [0, 0, 0, 1, 1, 2, 3, 4, 6, 6] },
  "1.11": { minor: "1.34", patches: [0, 0, 1, 1, 1, 1, 1] },
  "1.12": { minor: "1.35", patches: [0, 0, 0, 0, 0, 2, 2, 4, 4, 4, 4, 4] },
  "1.13": { minor: "1.36", patches: [0, 0, 0, 1, 1, 2, 2, 2, 2, 3] },
};

/** Returns the version of a Kubernetes component whose config names no image. Undefined for an unknown release. */
export function defaultKubernetes(talosVersion: string): string | undefined {
  const talos = parseTalosVersion(releaseOf(talosVersion));
  if (talos === undefined || talos.suffix !== "") return undefined;

  const { minor, patches } = defaults[`${talos.major}.${talos.minor}`] ?? {};
  const patch = patches?.[talos.patch];
  return patch === undefined ? undefined : `${minor}.${patch}`;
}
