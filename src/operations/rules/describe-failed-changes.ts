/** Tells whoever is offered a change that it has failed before: what failed, where and how. */

import { type ComparedField, isSchematic } from "../../diff/compare-fields.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { GateFinding } from "../../health/gate.ts";
import { shortList } from "../../shared/plain-text.ts";
import type { FailureReport } from "../state/merge-schema.ts";
import { nameFields } from "../state/name-changes.ts";
import type { RetriedFailure } from "./failed-changes.ts";

interface Options {
  readonly redactor: Redactor;
  /** Leaves out the reason and the names of config fields, because both can contain text from a node. */
  readonly omitsNodeText?: boolean;
  /** The version comes from the command, so Git has nothing to revert. */
  readonly isFromCommand?: boolean;
}

/** Returns one finding for each operation whose failed change would be applied again. */
export function describeFailedChanges(failures: readonly RetriedFailure[], options: Options): readonly GateFinding[] {
  return failures.map(({ fields, report }) => ({
    code: "change_failed_before",
    severity: "warning",
    message: `An earlier rollout of ${nameChange(fields, options)} ${describeOutcome(report)}`,
    evidence: report?.reason === undefined || options.omitsNodeText ? [] : [report.reason],
    hint: advise(report, options),
    url: report?.url,
  }));
}

/** Names a change: `Talos v1.13.9 and the change to machine.certSANs`. */
function nameChange(fields: readonly ComparedField[], { redactor, omitsNodeText }: Options): string {
  const releases = new Set(fields.flatMap(({ release }) => (release ? redactor.text(release) : [])));
  const schematic = fields.some(isSchematic) ? ["the new schematic"] : [];

  // The images in a config only repeat the release or the schematic of their part.
  const namedParts = new Set(fields.filter((field) => field.release || isSchematic(field)).map(({ part }) => part));
  const others = fields.filter(({ part }) => !namedParts.has(part)).map(({ name }) => ({ field: name }));
  const config = omitsNodeText ? "a config change" : `the change to ${nameFields(others, { redactor })}`;
  return [...releases, ...schematic, ...(others.length > 0 ? [config] : [])].join(" and ");
}

function describeOutcome(report: FailureReport | undefined): string {
  const { nodes = [], reason, wasRolledBack } = report ?? {};
  // Without a node or a reason, the sync may also have been refused before it started.
  if (nodes.length === 0) return reason === undefined ? "didn't finish" : "failed";
  return `failed on ${shortList(nodes, 3)}${wasRolledBack ? ", which was rolled back" : ""}`;
}

function advise(report: FailureReport | undefined, { isFromCommand }: Options): string {
  const avoid = isFromCommand
    ? "Choose another version."
    : "Revert the failed change in Git first, so that other changes can be applied without it.";
  const sentences = [
    report?.isChangeSuspected !== false && avoid,
    "Only retry the change after you have fixed the cause of the failure.",
    report?.url === undefined && "To see the earlier operation, run `history`.",
  ];
  return sentences.filter(Boolean).join(" ");
}
