import { hashAccepted } from "../../rules/accepted-failures.ts";
import { acceptsFailures } from "../../rules/failing-checks.ts";
import { bindAccepted } from "../planning/bind-plan.ts";
import { acceptedPrefix } from "../planning/compare-digests.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";
import type { OperationSpec } from "../planning/operation-spec.ts";
import type { CheckResults } from "./find-failing-checks.ts";

/** Sets the failures that `--allow failing-checks` accepts, and binds the approval to them. */
export function withAcceptedFailures(
  plan: ExecutablePlan,
  { failures }: CheckResults,
  spec: OperationSpec,
): ExecutablePlan {
  if (!acceptsFailures(plan.intent.consents)) return plan;
  if (spec.previous !== undefined) return { ...plan, acceptedFailures: spec.previous.acceptedFailures };

  const { ids, bound } = bindAccepted(plan.prepared, acceptedPrefix, hashAccepted(failures), spec);
  return { ...plan, acceptedFailures: ids, prepared: bound };
}
