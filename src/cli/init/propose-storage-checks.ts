import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { withoutComments } from "../../desired/recipes/read-recipes.ts";
import type { Texts } from "../../desired/recipes/trace.ts";
import { storageSystems } from "../../health/operators/table.ts";

/**
 * Proposes a health check for each kind of replicated storage that the cluster's files install.
 *
 * A rebooted node is Ready long before the storage has recovered. No second check is added to a user's own check, which
 * may accept warnings on purpose.
 */
export function proposeStorageChecks(texts: Texts, checks: readonly HealthCheck[]) {
  const proposals = storageSystems.flatMap(({ name, installPattern, check, isCoveredBy }) => {
    const [file] = [...texts].find(([, text]) => installPattern.test(withoutComments(text))) ?? [];
    if (file === undefined || checks.some(isCoveredBy)) return [];

    const remark = `${file} installs ${name}, so reboots wait until ${name} is healthy. If this cluster doesn't run ${name}, remove the check.`;
    return [{ check, remark }];
  });
  return { checks: proposals.map(({ check }) => check), remarks: proposals.map(({ remark }) => remark) };
}
