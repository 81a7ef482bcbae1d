/** Warns that a plan applies a change that has failed before. Never blocks it, because a user may retry. */

import { compareFields } from "../../../diff/compare-fields.ts";
import type { KeyedHash } from "../../../diff/keyed-hash.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { describeFailedChanges } from "../../rules/describe-failed-changes.ts";
import { findFailedVersions, findRetriedFailures } from "../../rules/failed-changes.ts";
import type { FailedChange } from "../../state/merge-schema.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";
import { filterByPart, versionsFromCommand } from "../planning/fields-to-set.ts";

/** @param hash the function that the failures were hashed with */
export function gateFailedChanges(
  { intent, prepared }: ExecutablePlan,
  failures: readonly FailedChange[],
  hash: KeyedHash,
): readonly GateFinding[] {
  const { command, configs, redactor } = prepared;
  if (failures.length === 0) return [];

  if (configs.length === 0) {
    const isFromCommand = "version" in command && command.version !== undefined;
    const retried = findFailedVersions(failures, versionsFromCommand(intent, hash));
    return describeFailedChanges(retried, { redactor, isFromCommand });
  }

  const changing = new Set(prepared.nodes.flatMap(({ node, unchanged }) => (unchanged ? [] : node.name)));
  const nodes = compareFields(configs, hash);
  const toSet = filterByPart(intent.traits.setsParts, nodes).filter(({ node }) => changing.has(node.name));
  return describeFailedChanges(findRetriedFailures(failures, nodes, toSet), { redactor });
}
