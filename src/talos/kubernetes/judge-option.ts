/** Judges a flag or feature gate by the Kubernetes version that reads it. A name that we don't know passes. */

import { parseTalosVersion } from "../images/talos-version.ts";
import { kubernetesReleases, type Names } from "./kubernetes-releases.ts";
import type { ComponentOption } from "./read-options.ts";

/** What a minor version did to an option. */
export interface OptionChange {
  readonly kind: "added" | "locked" | "removed";
  readonly minor: number;
}

/** Finds the change because of which a component of this version doesn't start with the option. */
export function findRefusal(option: ComponentOption, version: string | undefined): OptionChange | undefined {
  const minor = parseTalosVersion(version ?? "")?.minor;
  if (minor === undefined) return undefined;
  return historyOf(option).findLast((change) =>
    change.kind === "added" ? minor < change.minor : minor >= change.minor,
  );
}

/** Lists what happened to an option, oldest first. A lock counts only if the option has the other value. */
export function historyOf(option: ComponentOption): readonly OptionChange[] {
  const { name, isOn } = option;
  const key = keyOf(option);
  const otherValue = key === "gates" && isOn !== undefined ? `${name}=${!isOn}` : undefined;

  return kubernetesReleases.flatMap(({ minor, added, locked, removed }): readonly OptionChange[] => {
    if (lists(removed[key], name)) return [{ kind: "removed", minor }];

    const changes: OptionChange[] = [];
    if (lists(added?.[key], name)) changes.push({ kind: "added", minor });
    if (otherValue !== undefined && lists(locked, otherValue)) changes.push({ kind: "locked", minor });
    return changes;
  });
}

const keys = { "feature gate": "gates", "admission plugin": "plugins", API: "apis" } as const;

const keyOf = ({ kind, component }: ComponentOption): keyof Names => (kind === "flag" ? component : keys[kind]);

function lists(names: string | undefined, name: string): boolean {
  // This runs for each flag of each node, and most of them are in no list.
  if (!names?.includes(name)) return false;
  return names.split(/\s+/).includes(name);
}

/** Finds the table's row for a Kubernetes version. */
export function findKubernetesRelease(version: string) {
  const minor = parseTalosVersion(version)?.minor;
  return kubernetesReleases.find((release) => release.minor === minor);
}
