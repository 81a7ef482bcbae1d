/**
 * What has failed doesn't start again by itself, until Git wants something else or a person commands it.
 *
 * Talos, Kubernetes and the rest of the config count separately, so a new sysctl doesn't free a failed upgrade.
 * If a change of two sysctls has failed, a new value for either may be the fix, and frees both.
 */

import { type ComparedField, isChange, isSchematic, type NodeFields, unset } from "../../diff/compare-fields.ts";
import type { Failure } from "../state/merge-schema.ts";

/** Pull requests that were tried and never merged would add up. */
export const maxTrials = 20;

/** A new release doesn't fix a bad extension, so the schematic also counts on its own. */
const groups: readonly (readonly [Failure["part"], (field: ComparedField) => boolean])[] = [
  ["talos", ({ part }) => part === "talos"],
  ["talos", isSchematic],
  ["kubernetes", ({ part }) => part === "kubernetes"],
  ["config", ({ part }) => part === "config"],
];

/** Adds the changes that these nodes were to get. */
export function withFailed(
  failures: readonly Failure[],
  nodes: readonly NodeFields[],
  { wasInGit }: Pick<Failure, "wasInGit">,
): readonly Failure[] {
  const added = groups.flatMap(([part, isInGroup]) => {
    const own = nodes.map(({ node, fields }) => ({ node, fields: fields.filter(isInGroup) }));
    const values = listValues(own, "written");
    return Object.keys(values).length === 0 ? [] : { part, values, wasInGit };
  });

  const all = [...failures, ...added];
  return [...all.filter((one) => one.wasInGit), ...all.filter((one) => !one.wasInGit).slice(-maxTrials)];
}

/** Lists the new values of the fields that change, by the node's address and the field's id. */
export function listValues(nodes: readonly NodeFields[], form: "written" | "wanted"): Failure["values"] {
  const values = nodes.flatMap(({ node, fields }) => {
    const changes = fields.filter(isChange).map((field) => [field.id, field[form]] as const);
    return changes.length === 0 ? [] : [[node.address, Object.fromEntries(changes)] as const];
  });
  return Object.fromEntries(values);
}

/** Frees the nodes on which a person starts a failed change again. It stays stopped while it has other nodes. */
export function withoutCommanded(failures: readonly Failure[], nodes: readonly NodeFields[]): readonly Failure[] {
  return failures.flatMap((failure) => {
    if (!nodes.some(({ fields }) => fields.some(({ part }) => part === failure.part))) return failure;

    const again = new Set(nodes.filter((one) => isWanted(failure, [one])).map(({ node }) => node.address));
    const others = Object.entries(failure.values).filter(([address]) => !again.has(address));
    return others.length === 0 ? [] : { ...failure, values: Object.fromEntries(others) };
  });
}

/**
 * Forgets the changes that the default branch has wanted, and no longer wants.
 *
 * For example, the upgrade to v1.13.9 has failed, and its commit is reverted. The failure is forgotten, so a later commit
 * can try v1.13.9 again. But if that upgrade has failed on an open pull request, the default branch has never wanted
 * it. That failure stays, so that the merge doesn't repeat it.
 */
export function followGit(failures: readonly Failure[], nodes: readonly NodeFields[]): readonly Failure[] {
  return failures.flatMap((failure) => {
    if (!nodes.some(({ node }) => node.address in failure.values)) return failure;
    if (isWanted(failure, nodes)) return { ...failure, wasInGit: true };
    return failure.wasInGit ? [] : failure;
  });
}

/** Returns a function that checks whether a change has failed. What has failed on one node waits on all. */
export function matchFailures(failures: readonly Failure[], nodes: readonly NodeFields[]) {
  const wanted = failures.filter((failure) => isWanted(failure, nodes));
  const entries = wanted.flatMap(({ values }) => Object.values(values).flatMap(Object.entries));
  const failed = new Set(entries.map(([id, value]) => `${id} ${value}`));
  return ({ id, written }: ComparedField) => failed.has(`${id} ${written}`);
}

/**
 * Checks whether Git still wants all values of a failed change.
 *
 * If none of its nodes was read, nothing shows that Git wants something else, so the answer is yes.
 */
function isWanted({ values }: Failure, nodes: readonly NodeFields[]): boolean {
  return nodes.every(({ node, fields }) => {
    const writtenOf = (id: string) => fields.find((field) => field.id === id)?.written ?? unset;
    return Object.entries(values[node.address] ?? {}).every(([id, value]) => writtenOf(id) === value);
  });
}
