import type { Node } from "../../desired/cluster/cluster.ts";
import type { Symptom } from "../../health/node-symptoms.ts";
import { UserError, type UserErrorOptions } from "../../shared/errors.ts";

/**
 * Reports a node that failed after its change.
 *
 * The symptoms decide whether the change is reverted, and which log is shown.
 */
export class UnhealthyNodeError extends UserError {
  readonly node: Node;
  readonly symptoms: readonly Symptom[];
  /** The setting under `operations` whose time ran out. Undefined if more time wouldn't have helped. */
  readonly limit?: "rebootTimeout" | "restartTimeout";

  constructor(message: string, options: UserErrorOptions & Pick<UnhealthyNodeError, "node" | "symptoms" | "limit">) {
    super(message, options);
    this.node = options.node;
    this.symptoms = options.symptoms;
    this.limit = options.limit;
  }
}

/** Finds an UnhealthyNodeError in an error or its causes. */
export function findUnhealthy(error: unknown): UnhealthyNodeError | undefined {
  if (error instanceof UnhealthyNodeError) return error;
  return error instanceof UserError ? findUnhealthy(error.cause) : undefined;
}
