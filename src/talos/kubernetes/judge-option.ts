/** Checks whether a Kubernetes version supports a flag or feature gate. Unknown names are accepted. */

import { parseTalosVersion } from "../images/talos-version.ts";
import { kubernetesReleases, type Names } from "./kubernetes-releases.ts";
import type { ComponentOption } from "./read-options.ts";

/** A change to an option in Kubernetes 1.`minor`. A `locked` feature gate accepts only one value. */
export interface OptionChange {
  readonly kind: "added" | "locked" | "removed";
  readonly minor: number;
}

/** Returns the change that makes this Kubernetes version reject the option at startup, if any. */
export function findRefusal(option: ComponentOption, version: string | undefined): OptionChange | undefined {
  const minor = parseTalosVersion(version ?? "")?.minor;
  if (minor === undefined) return undefined;
  // An option is rejected before it is added, and once it is locked or removed. A removal wins over an earlier lock.
  return historyOf(option).findLast((change) =>
    change.kind === "added" ? minor < change.minor : minor >= change.minor,
  );
}

/** Lists the changes to an option, oldest first. A lock is included only if it conflicts with the option's value. */
export function historyOf(option: ComponentOption): readonly OptionChange[] {
  const { name, isOn } = option;
  const key = keyOf(option);
  // The table lists a lock with its only accepted value, so `Gate=false` conflicts with an enabled gate.
  const conflictingLock = key === "gates" && isOn !== undefined ? `${name}=${!isOn}` : undefined;

  return kubernetesReleases.flatMap(({ minor, added, locked, removed }): readonly OptionChange[] => {
    if (containsName(removed[key], name)) return [{ kind: "removed", minor }];

    const changes: OptionChange[] = [];
    if (containsName(added?.[key], name)) changes.push({ kind: "added", minor });
    if (conflictingLock !== undefined && containsName(locked, conflictingLock)) changes.push({ kind: "locked", minor });
    return changes;
  });
}

const keys = { "feature gate": "gates", "admission plugin": "plugins", API: "apis" } as const;

const keyOf = ({ kind, component }: ComponentOption): keyof Names => (kind === "flag" ? component : keys[kind]);

/** Checks whether a whitespace-separated list contains a name. */
function containsName(names: string | undefined, name: string): boolean {
  // Avoid splitting if possible. This runs for every flag of every node, and most flags aren't listed.
  if (!names?.includes(name)) return false;
  return names.split(/\s+/).includes(name);
}

/** Finds the table's row for a Kubernetes version. */
export function findKubernetesRelease(version: string) {
  const minor = parseTalosVersion(version)?.minor;
  return kubernetesReleases.find((release) => release.minor === minor);
}
