/** Reports the manual changes that a plan overwrites. Only a user who has seen the plan can accept overwriting them. */

import { compareFields, isChange } from "../../../diff/compare-fields.ts";
import { openKeyedHash } from "../../../diff/keyed-hash.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { findDeliveries } from "../../rules/interrupted-change.ts";
import { type Conflict, findConflicts, recordFor, withDeliveries, withUnrecorded } from "../../rules/last-applied.ts";
import { nameChanges } from "../../state/name-changes.ts";
import { type ExecutablePlan, type PlanInputs, replaceFindings } from "../planning/executable-plan.ts";
import type { OperationSpec, PreparePorts } from "../planning/operation-spec.ts";
import { readKey } from "../read-key.ts";

/**
 * Adds the manual changes that the plan overwrites, and a finding for those that no user has accepted yet.
 *
 * @throws UserError if the lock could be read, but the `LastApplied` record couldn't
 */
export async function withManualChanges(
  draft: ExecutablePlan,
  spec: OperationSpec,
  inputs: PlanInputs,
  ports: PreparePorts,
): Promise<ExecutablePlan> {
  const { configs, observation, findings } = draft.prepared;
  const deliveries = findDeliveries(spec.previous ?? inputs.found, configs, observation);
  const planWithDeliveries = { ...draft, prepared: { ...draft.prepared, deliveries } };

  const manualChanges = await findManualChanges(planWithDeliveries, spec, inputs, ports);
  const plan = { ...planWithDeliveries, prepared: { ...planWithDeliveries.prepared, manualChanges } };
  const unaccepted = manualChanges.filter(({ id }) => !spec.previous?.overriddenManualChanges.includes(id));
  return unaccepted.length === 0 ? plan : replaceFindings(plan, [describeFinding(unaccepted, plan, spec), ...findings]);
}

/** Compares the live values that the plan changes with `LastApplied`, the record of the values that we last set. */
async function findManualChanges(
  { intent, prepared, nodes }: ExecutablePlan,
  { cluster, previous }: OperationSpec,
  { lock, revision }: PlanInputs,
  { access }: PreparePorts,
): Promise<readonly Conflict[]> {
  const { setsParts } = intent.traits;
  const { configs, deliveries } = prepared;
  if (!setsParts || configs.length === 0) return [];

  const hasRecord = cluster.onMerge === "sync" && lock.kind !== "unreadable";
  const stored = hasRecord ? (await access.lock.readMerges(revision.context)).applied : undefined;
  // A resumed operation can detect a manual revert without a record, from its journal and `withUnrecorded`.
  if (!stored && !previous) return [];

  const hash = openKeyedHash(configs) ?? (await readKey(nodes, access.liveNodes, revision.context));
  if (hash === undefined) return [];

  const changing = configs.filter(({ name }) => prepared.nodes.some((one) => one.node.name === name && !one.unchanged));
  const changes = compareFields(changing, hash).map(({ node, fields }) => ({
    node,
    fields: fields.filter((field) => isChange(field) && setsParts.includes(field.part)),
  }));
  const lastApplied = previous ? withUnrecorded(recordFor(stored, hash), changes) : recordFor(stored, hash);
  const conflicts = findConflicts(withDeliveries(lastApplied, changes, deliveries), changes, deliveries);
  return conflicts.filter(({ cause }) => cause === "by_hand");
}

function describeFinding(changes: readonly Conflict[], { prepared }: ExecutablePlan, spec: OperationSpec): GateFinding {
  const message = `This overwrites a manual change to ${nameChanges(changes, prepared)}`;
  const finding = { code: "changed_by_hand", message, evidence: [] } as const;
  const keep = "To keep that change, commit it first.";
  if (spec.isReviewed) return { ...finding, severity: "warning", hint: keep };

  const overwrite = spec.previous
    ? "For a new plan that overwrites it, run `<command>`."
    : "To overwrite it, run `<command>`.";
  return { ...finding, severity: "error", hint: `${keep} ${overwrite}` };
}
