/**
 * Distinguishes a *suspect*, a worker that our change may have broken, from a worker that was powered off on purpose.
 *
 * For example, w03 is listed in `mayBeOff`, and becomes unreachable after a config is applied without a reboot. It
 * isn't cordoned, so only the failed operation's journal shows that w03 isn't simply off. A new operation would replace
 * that journal, and the next sync would then skip w03 and apply the same config to w04.
 */
import { formatCommand } from "../../../chatops/format-command.ts";
import { findOptionalWorkers } from "../../../desired/cluster/optional-workers.ts";
import { errorsOf, type GateFinding } from "../../../health/gate.ts";
import type { ExecutablePlan, PlanInputs } from "../planning/executable-plan.ts";
import type { OperationSpec } from "../planning/operation-spec.ts";
import { supportsExcludeFlag, suspectsOf } from "../planning/plan-absent.ts";

/**
 * Refuses to replace a journal while a changed `mayBeOff` worker is unreachable, unless the worker is excluded.
 *
 * Repairs and commands that don't support `--exclude` only get a warning.
 * @param reported the planner's findings, which may already contain an error for the worker
 */
export function gateSuspects(
  { intent }: ExecutablePlan,
  reported: readonly GateFinding[],
  { cluster, command }: OperationSpec,
  { lock, absenceInputs, absences }: PlanInputs,
): readonly GateFinding[] {
  const isAbandoned = lock.kind === "free" || (lock.kind === "operation" && lock.expired);
  if (!isAbandoned || lock.record === undefined || intent.traits.lock === "none") return [];

  const { mayBeOff } = findOptionalWorkers(cluster, absenceInputs.nodes);
  const handled = [
    ...absences.map(({ name }) => name),
    ...intent.nodes.map(({ node }) => node.name),
    ...errorsOf(reported).map(({ node }) => node),
  ];
  const names = absenceInputs.observation.nodes
    .flatMap(({ node, reading }) => (reading.kind === "problem" ? [node.name] : []))
    .filter((name) => mayBeOff.includes(name) && !handled.includes(name))
    .filter(suspectsOf(absenceInputs));
  if (names.length === 0) return [];

  const message = `Cannot reach ${names.join(", ")}, which an unfinished operation changed`;
  const finding = { code: "operation_unfinished", message, evidence: [] } as const;
  const ruleOut =
    "Check whether the change broke the worker, because a later sync can apply the same change to other workers.";
  if (intent.repairs?.length || !supportsExcludeFlag(command))
    return [{ ...finding, severity: "warning", hint: ruleOut }];

  const line = formatCommand({ ...command, exclude: [...(command.exclude ?? []), ...names] });
  return [{ ...finding, severity: "error", hint: `${ruleOut} To proceed, run \`${line}\`.` }];
}
