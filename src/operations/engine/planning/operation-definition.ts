import type { OperationCommand } from "../../../chatops/command.ts";
import type { Redactor } from "../../../diff/redaction/create-redactor.ts";
import type { SafeNodeDiff } from "../../../diff/redaction/redacted.ts";
import type { OperationTraits } from "../../../health/intent.ts";
import type { Abortable } from "../../../health/probes.ts";
import type { ComparedNode } from "./bind-plan.ts";
import type { ExecutablePlan, PlanInputs } from "./executable-plan.ts";
import type { OperationSpec, PreparePorts } from "./operation-spec.ts";

/** The interface that each operation implements for the engine. `operations/table.ts` lists the definitions. */
export interface OperationDefinition<Command extends OperationCommand = OperationCommand> {
  readonly traits: OperationTraits;
  /** Plans the work, and runs the operation's own gates. Read-only: only the result's `changeNodes` can write. */
  plan(
    spec: OperationSpec<Command>,
    inputs: PlanInputs,
    ports: PreparePorts,
    abortable: Abortable,
  ): Promise<ExecutablePlan>;
  /** Checks whether the plan needs the diff between the repository and the nodes. The approval is then bound to it. */
  usesDiff?(command: Command): boolean;
  /** Checks whether the typical durations apply to this command, so that the plan can show an estimate. */
  isTimed?(command: Command): boolean;
  /** Limits a node's diff to what the operation does. */
  limitDiff?(node: ComparedNode, redactor: Redactor): SafeNodeDiff;
}
