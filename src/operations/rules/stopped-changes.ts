/**
 * What has failed or was aborted doesn't start again by itself, until Git wants something else or a person commands it.
 *
 * Talos, Kubernetes and the rest of the config count separately, so a new sysctl doesn't free a failed upgrade.
 * If a change of two sysctls has failed, a new value for either may be the fix, and frees both. If a person has aborted
 * that change, the other sysctl stays stopped.
 */

import { type ComparedField, isChange, type NodeFields, unset } from "../../diff/compare-fields.ts";
import type { Stop } from "../state/merge-schema.ts";

/** Pull requests that were tried and never merged would add up. */
const maxTrials = 20;

/** Adds the changes that these nodes were to get. */
export function withStopped(
  stops: readonly Stop[],
  nodes: readonly NodeFields[],
  how: Omit<Stop, "part" | "values">,
): readonly Stop[] {
  const added = (["talos", "kubernetes", "config"] as const).flatMap((part) => {
    const values = nodes.flatMap(({ node, fields }) => {
      const changes = fields.filter((field) => field.part === part && isChange(field));
      const written = Object.fromEntries(changes.map((field) => [field.id, field.written]));
      return changes.length === 0 ? [] : [[node.address, written] as const];
    });
    return values.length === 0 ? [] : { ...how, part, values: Object.fromEntries(values) };
  });

  const all = [...stops, ...added];
  return [...all.filter(({ wasInGit }) => wasInGit), ...all.filter(({ wasInGit }) => !wasInGit).slice(-maxTrials)];
}

/** Frees the nodes on which a person starts a stopped change again. It stays stopped while it has other nodes. */
export function withoutCommanded(stops: readonly Stop[], nodes: readonly NodeFields[]): readonly Stop[] {
  return stops.flatMap((stop) => {
    if (!nodes.some(({ fields }) => fields.some(({ part }) => part === stop.part))) return stop;

    const again = new Set(nodes.filter((one) => isWanted(stop, [one])).map(({ node }) => node.address));
    const others = Object.entries(stop.values).filter(([address]) => !again.has(address));
    return others.length === 0 ? [] : { ...stop, values: Object.fromEntries(others) };
  });
}

/**
 * Forgets the changes that the default branch has wanted, and no longer wants.
 *
 * For example, the upgrade to v1.13.9 has failed, and its commit is reverted. The stop is forgotten, so a later commit
 * can try v1.13.9 again. But if that upgrade has failed on an open pull request, the default branch has never wanted
 * it. That stop stays, so that the merge doesn't repeat the failure.
 */
export function followGit(stops: readonly Stop[], nodes: readonly NodeFields[]): readonly Stop[] {
  return stops.flatMap((stop) => {
    if (!nodes.some(({ node }) => node.address in stop.values)) return stop;
    if (isWanted(stop, nodes)) return { ...stop, wasInGit: true };
    return stop.wasInGit ? [] : stop;
  });
}

/** Returns a function that says why a change is stopped, if it is. What has failed on one node waits on all. */
export function findStopCause(stops: readonly Stop[], nodes: readonly NodeFields[]) {
  const causes = new Map<string, Stop["cause"]>();
  for (const { cause, values } of stops.filter((stop) => isWanted(stop, nodes))) {
    for (const [id, value] of Object.values(values).flatMap(Object.entries)) causes.set(`${id} ${value}`, cause);
  }
  return ({ id, written }: ComparedField) => causes.get(`${id} ${written}`);
}

/**
 * Checks whether Git still wants a stopped change: all values of a failed change, or any value of an aborted one.
 *
 * If none of the stop's nodes was read, nothing shows that Git wants something else, so the answer is yes.
 */
function isWanted(stop: Stop, nodes: readonly NodeFields[]): boolean {
  const answers = nodes.flatMap((node) => compareValues(node, stop));
  return answers.every(Boolean) || (stop.cause === "aborted" && answers.some(Boolean));
}

/** Says for each of the node's stopped values whether it is wanted. */
function compareValues({ node, fields }: NodeFields, { values }: Stop): readonly boolean[] {
  const writtenOf = (id: string) => fields.find((field) => field.id === id)?.written ?? unset;
  return Object.entries(values[node.address] ?? {}).map(([id, value]) => writtenOf(id) === value);
}
