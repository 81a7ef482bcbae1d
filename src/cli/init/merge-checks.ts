/** Merges the health checks of several tuppr objects into the single list that a cluster's settings have. */
import { isDeepStrictEqual } from "node:util";
import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { timeoutSeconds } from "../../health/gates/run-checks.ts";

interface CheckList {
  readonly file: string;
  /** TalosUpgrade or KubernetesUpgrade. */
  readonly kind?: string;
  readonly checks: readonly HealthCheck[];
}

/**
 * Merges the lists without duplicates, and returns remarks on how the result differs from tuppr's behavior.
 *
 * If both kinds check the same objects, the TalosUpgrade's check wins. For example, that check may allow reboots while
 * Ceph has a warning, and the KubernetesUpgrade's `HEALTH_OK` check would block those reboots.
 */
export function mergeChecks(lists: readonly CheckList[]) {
  const talosChecks = lists.filter(({ kind }) => kind === "TalosUpgrade").flatMap(({ checks }) => checks);
  const isOverruled = (check: HealthCheck) =>
    !hasCheck(talosChecks, check) && talosChecks.some((other) => hasSameObjects(check, other));

  const kept = lists.flatMap(({ checks }) => checks).filter((check) => !isOverruled(check));
  // Of duplicate checks, keep the one with the longest timeout.
  const longestFirst = kept.toSorted((a, b) => timeoutSeconds(b) - timeoutSeconds(a));
  const checks = longestFirst.filter((check, index) => !hasCheck(longestFirst.slice(0, index), check));

  const files = new Set(
    lists.filter((list) => list.checks.some((check) => hasCheck(checks, check))).map(({ file }) => file),
  );
  const sources = [...files].map((file) => `Health checks were imported from ${file}.`);
  const blocksConfigChanges = checks.some(({ guards }) => guards === undefined);
  const scope = blocksConfigChanges ? [widerScope] : [];
  return { checks, remarks: [...sources, ...scope, ...lists.flatMap((list) => describeDifferences(list, checks))] };
}

const widerScope = "Unlike in tuppr, a check also blocks config changes, unless it has `guards: reboots`.";

function describeDifferences({ file, kind, checks: own }: CheckList, merged: readonly HealthCheck[]) {
  const lost = own.filter((check) => !hasCheck(merged, check));
  // A check that replaces a lost one is already covered by the remark about the loss.
  const gained = merged.filter((check) => !hasCheck(own, check) && !lost.some((one) => hasSameObjects(one, check)));
  const upgrades = kind === "TalosUpgrade" ? "Talos upgrades" : "Kubernetes upgrades";

  const remarks: string[] = [];
  if (lost.length > 0) {
    remarks.push(
      `Not imported: the check of ${listKinds(lost)} in ${file}. It differs from the TalosUpgrade's check, which ${upgrades} now use too.`,
    );
  }
  if (gained.length > 0)
    remarks.push(`Unlike in ${file}, ${upgrades} also wait for the check of ${listKinds(gained)}.`);
  return remarks;
}

function hasCheck(checks: readonly HealthCheck[], check: HealthCheck): boolean {
  const expressionOf = ({ expr }: HealthCheck) => expr.replace(/\s+/g, " ").replaceAll('"', "'");
  return checks.some((other) => hasSameObjects(check, other) && expressionOf(check) === expressionOf(other));
}

function hasSameObjects(check: HealthCheck, other: HealthCheck): boolean {
  const fields = ["apiVersion", "kind", "namespace", "name", "labelSelector"] as const;
  return fields.every((field) => isDeepStrictEqual(check[field], other[field]));
}

const listKinds = (checks: readonly HealthCheck[]) => [...new Set(checks.map(({ kind }) => kind))].join(", ");
