/**
 * Keeps automatic sync from retrying a failed change, until Git changes or a user runs the change manually.
 *
 * Talos, Kubernetes and the rest of the config are tracked separately, so a new sysctl doesn't unblock a failed
 * upgrade. If a change of two sysctls failed, a new value for either may be the fix, and unblocks both.
 */

import { type ComparedField, isChange, isSchematic, type NodeFields, unset } from "../../diff/compare-fields.ts";
import type { FailedChange, FailureReport } from "../state/merge-schema.ts";

/** The most records to keep for pull requests, which would accumulate if they are never merged. */
export const maxTrials = 20;

/**
 * The fields that are blocked together. The schematic is in the first group, with the Talos version. It also has its
 * own group, which stays blocked when the version changes, because a new release won't fix an extension.
 */
const groups: readonly (readonly [FailedChange["part"], (field: ComparedField) => boolean])[] = [
  ["talos", ({ part }) => part === "talos"],
  ["talos", isSchematic],
  ["kubernetes", ({ part }) => part === "kubernetes"],
  ["config", ({ part }) => part === "config"],
];

/** Records the nodes' planned changes as failed, with one entry for each group. */
export function withFailed(
  failures: readonly FailedChange[],
  nodes: readonly NodeFields[],
  { wasInGit, report }: Pick<FailedChange, "wasInGit" | "report">,
): readonly FailedChange[] {
  const added = groups.flatMap(([part, isInGroup]) => {
    const inGroup = nodes.map(({ node, fields }) => ({ node, fields: fields.filter(isInGroup) }));
    const values = listValues(inGroup, "written");
    return Object.keys(values).length === 0 ? [] : { part, values, wasInGit, report };
  });

  const all = [...failures, ...added];
  return [...all.filter((one) => one.wasInGit), ...all.filter((one) => !one.wasInGit).slice(-maxTrials)];
}

/**
 * Lists the new values of the fields that change, by the node's address and the field's id.
 * @param form `written` is the value as Git has it, and `wanted` is the value with its secrets resolved
 */
export function listValues(nodes: readonly NodeFields[], form: "written" | "wanted"): FailedChange["values"] {
  const values = nodes.flatMap(({ node, fields }) => {
    const changes = fields.filter(isChange).map((field) => [field.id, field[form]] as const);
    return changes.length === 0 ? [] : [[node.address, Object.fromEntries(changes)] as const];
  });
  return Object.fromEntries(values);
}

/**
 * Removes the nodes on which a user retries a failed change. The change stays blocked while other nodes remain.
 * @param nodes the command's nodes, with only the fields that the command sets
 */
export function withoutRetried(
  failures: readonly FailedChange[],
  nodes: readonly NodeFields[],
): readonly FailedChange[] {
  return failures.flatMap((failure) => {
    const setsFailedPart = nodes.some(({ fields }) => fields.some(({ part }) => part === failure.part));
    if (!setsFailedPart) return failure;

    const retried = new Set(nodes.filter((one) => wantsFailedValues(failure, [one])).map(({ node }) => node.address));
    const others = Object.entries(failure.values).filter(([address]) => !retried.has(address));
    return others.length === 0 ? [] : { ...failure, values: Object.fromEntries(others) };
  });
}

/**
 * Drops the failed changes that were on the default branch, and have since been replaced there.
 *
 * For example, the upgrade to v1.13.9 fails, and its commit is reverted. The failure is dropped, so a later commit can
 * try v1.13.9 again. But if the upgrade failed on an open pull request, it was never on the default branch. That
 * failure is kept, so that the merge doesn't repeat it.
 */
export function followGit(failures: readonly FailedChange[], nodes: readonly NodeFields[]): readonly FailedChange[] {
  return failures.flatMap((failure) => {
    if (!nodes.some(({ node }) => node.address in failure.values)) return failure;
    if (wantsFailedValues(failure, nodes)) return { ...failure, wasInGit: true };
    return failure.wasInGit ? [] : failure;
  });
}

/**
 * Returns a function that finds the latest failure of a field's new value. A failure on one node blocks all nodes.
 */
export function matchFailures(failures: readonly FailedChange[], nodes: readonly NodeFields[]) {
  return indexFailures(failures.filter((failure) => wantsFailedValues(failure, nodes)));
}

function indexFailures(failures: readonly FailedChange[]) {
  const entries = failures.flatMap((failure) =>
    Object.values(failure.values)
      .flatMap(Object.entries)
      .map(([id, value]) => [`${id} ${value}`, failure] as const),
  );
  // A later entry replaces an earlier one.
  const byValue = new Map(entries);
  return ({ id, written }: ComparedField) => byValue.get(`${id} ${written}`);
}

/** The fields of one failed operation that a plan would set to the same values again. */
export interface RetriedFailure {
  readonly fields: readonly ComparedField[];
  readonly report: FailureReport | undefined;
}

/**
 * Lists the failures that a plan from the repository would retry.
 * @param nodes the plan's nodes, with all their fields
 * @param toSet the nodes that the plan changes, with only the fields that it sets
 */
export function findRetriedFailures(
  failures: readonly FailedChange[],
  nodes: readonly NodeFields[],
  toSet = nodes,
): readonly RetriedFailure[] {
  return groupByOperation(toSet, matchFailures(failures, nodes));
}

/** Lists the failures of the versions in a command, which has none of the other fields that failed with them. */
export function findFailedVersions(
  failures: readonly FailedChange[],
  versions: readonly NodeFields[],
): readonly RetriedFailure[] {
  return groupByOperation(versions, indexFailures(failures));
}

/** One operation can have several entries, such as for Talos and for the config. They have the same report. */
function groupByOperation(
  nodes: readonly NodeFields[],
  failureOf: (field: ComparedField) => FailedChange | undefined,
): readonly RetriedFailure[] {
  const failed = nodes.flatMap(({ fields }) => fields.filter((field) => isChange(field) && failureOf(field)));
  const byReport = Map.groupBy(failed, (field) => JSON.stringify(failureOf(field)?.report));
  return [...byReport.values()].map((fields) => ({ fields, report: fields.map(failureOf)[0]?.report }));
}

/** Checks whether the nodes are still to get all their values of a failed change. True if it involves none of them. */
function wantsFailedValues({ values }: FailedChange, nodes: readonly NodeFields[]): boolean {
  return nodes.every(({ node, fields }) => {
    const writtenOf = (id: string) => fields.find((field) => field.id === id)?.written ?? unset;
    return Object.entries(values[node.address] ?? {}).every(([id, value]) => writtenOf(id) === value);
  });
}
