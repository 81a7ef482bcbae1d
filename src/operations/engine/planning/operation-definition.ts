import type { OperationCommand } from "../../../chatops/command.ts";
import type { Redactor } from "../../../diff/redaction/create-redactor.ts";
import type { SafeNodeDiff } from "../../../diff/redaction/redacted.ts";
import type { OperationTraits } from "../../../health/intent.ts";
import type { Abortable } from "../../../health/probes.ts";
import type { ComparedNode } from "./bind-plan.ts";
import type { ExecutablePlan, PlanInputs } from "./executable-plan.ts";
import type { OperationSpec, PreparePorts } from "./operation-spec.ts";

/** What an operation gives to the engine. `operations/table.ts` has one for each command. */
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
  /** Checks whether its nodes take the typical times, so that the plan can show an estimate. */
  isTimed?(command: Command): boolean;
  /** Limits a node's diff to what the operation does. */
  limitDiff?(node: ComparedNode, redactor: Redactor): SafeNodeDiff;
}
