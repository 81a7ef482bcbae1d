/** The table of the operators that we know. Code outside this folder finds an operator here, and names none. */
import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import type { KubernetesPod } from "../observation.ts";
import { cloudNativePg } from "./cloudnative-pg.ts";
import { longhorn } from "./longhorn.ts";
import type { BudgetRules, Operator, StorageRules } from "./operator.ts";
import { rook } from "./rook.ts";

export const operators: readonly Operator[] = [rook, longhorn, cloudNativePg];

export const storageSystems: readonly StorageRules[] = operators.flatMap(({ storage }) => storage ?? []);

/** Finds the rules of the operator that manages the pod's budget. Undefined for an ordinary budget. */
export function findBudgetOperator(pod: KubernetesPod): BudgetRules | undefined {
  return operators.find(({ budget }) => budget.guards(pod))?.budget;
}

/** Finds the storage whose health a check reads. Undefined for any other check. */
export function findCheckedStorage(check: HealthCheck): StorageRules | undefined {
  return storageSystems.find(({ isCoveredBy }) => isCoveredBy(check));
}

/** Checks whether any of these checks reads the health of replicated storage. */
export function hasStorageCheck(checks: readonly HealthCheck[]): boolean {
  return checks.some(findCheckedStorage);
}

/** Names the storage whose health these checks read, such as `Longhorn`. Empty if there is none. */
export function nameCheckedStorage(checks: readonly HealthCheck[]): string {
  return [...new Set(checks.flatMap((check) => findCheckedStorage(check)?.name ?? []))].join(" or ");
}
