/** Gives a plan the ID that confirms it, as in `sync @plan-5e1d07c3a9b4`. */

import { planIdOf, sha256 } from "../diff/digest-plan.ts";
import { listSurpriseIds } from "../health/surprises.ts";
import { acceptedPrefix, holdPrefix, jobsPart } from "./engine/planning/compare-digests.ts";
import type { OperationPlan, OperationSpec } from "./engine/planning/operation-spec.ts";
import { objectTitle } from "./state/object-change.ts";

/**
 * Adds the plan's ID, which covers its changes and its surprises. Adds an error if the command has another ID.
 *
 * @param givenId the ID in the command
 */
export function identifyPlan(plan: OperationPlan, spec: OperationSpec, givenId?: string): OperationPlan {
  const id = computeId(plan, spec.defaultBranch && spec.files.revision);
  plan.redactor.allow(id);

  // The command that a pull request's plan offers also works after the merge, if the plan is still the same.
  const isCurrent = (given: string) => given === id || given === computeId(plan, spec.mergedCommit);
  if (givenId === undefined || isCurrent(givenId)) return { ...plan, id };

  const message = "The plan has changed since this command was offered";
  const hint = "Read the new plan, then run `<command>`.";
  return {
    ...plan,
    id,
    findings: [{ code: "plan_outdated", severity: "error", message, hint, evidence: [] }, ...plan.findings],
  };
}

/**
 * An offered command can add a consent, so the ID has to be the same with and without that consent.
 *
 * @param proposal see `planIdOf`
 */
function computeId({ command, configs, digest, findings, objects }: OperationPlan, proposal: string | undefined) {
  const { revision: _, command: __, journal, ...parts } = digest.parts;
  const others = [
    command.name,
    parts[jobsPart],
    // A consent can change the action on an object, so only the names count.
    objects?.map(objectTitle).sort(),
    ...Object.keys(parts).filter((part) => part.startsWith(acceptedPrefix)),
    ...findings.flatMap(({ consent, message, evidence }) => (consent === "last-copy" ? [message, ...evidence] : [])),
    ...listSurpriseIds(findings),
    ...(journal === undefined ? [] : [journal]),
  ];
  if (configs.length > 0) return planIdOf(configs, others, proposal);

  // Without a diff, only the digest describes the work.
  const work = Object.entries(parts).filter(([name]) => !name.startsWith(holdPrefix) && !name.startsWith("manifest/"));
  return sha256(JSON.stringify([work.sort(), others])).slice(0, 12);
}
