import { hasStorageCheck } from "../../../health/operators/table.ts";
import { canDrain } from "../../../health/repair.ts";
import { storageWaitPrefix, undrainablePrefix } from "../../rules/await-storage.ts";
import { bindParts } from "../planning/bind-plan.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";
import type { OperationSpec } from "../planning/operation-spec.ts";
import { forecastRepairs } from "./forecast-repairs.ts";

/**
 * Adds digest parts for the repairs whose nodes can't be drained, and for those that wait for the storage.
 *
 * Only a plan for approval decides this, and a resumed operation has the parts in its journal. A node that fails or
 * recovers later can therefore neither remove a wait nor void the approval.
 */
export function bindStorageWaits(plan: ExecutablePlan, spec: OperationSpec): ExecutablePlan {
  const { intent, prepared, replacedNodes = [] } = plan;
  const repairs = new Set([...(intent.repairs ?? []), ...replacedNodes]);
  if (repairs.size === 0 || spec.previous !== undefined || !hasStorageCheck(spec.cluster.checks)) return plan;

  const rebooting = intent.nodes.flatMap(({ node, disrupts }) => (disrupts && repairs.has(node.name) ? node.name : []));
  const undrainable = rebooting.filter((name) => !canDrain(prepared.observation, name));
  // The forecast of the waits depends on the first parts.
  const bound = bindNodes(plan, undrainablePrefix, undrainable, spec);
  // The revert of the runner's own node only goes last on this runner, and another runner has to start with it.
  const waitsOnAnyRunner = (name: string) => name !== plan.runnerNode || intent.repairs?.includes(name);
  return bindNodes(bound, storageWaitPrefix, forecastRepairs(bound, spec).waiting.filter(waitsOnAnyRunner), spec);
}

/** Adds a part for each node, or the approved plan's parts with this prefix. Their order must not follow the etcd leader. */
function bindNodes(plan: ExecutablePlan, prefix: string, names: readonly string[], { approvedParts }: OperationSpec) {
  const approved = approvedParts && Object.keys(approvedParts).filter((part) => part.startsWith(prefix));
  const parts = (approved ?? names.map((name) => prefix + name)).toSorted().map((part) => [part, part] as const);
  return parts.length === 0 ? plan : { ...plan, prepared: bindParts(plan.prepared, parts) };
}
