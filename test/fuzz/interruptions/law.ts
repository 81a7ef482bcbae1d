/** The law: an interrupted operation ends as an undisturbed one does. docs/internals/operations.md lists its exceptions. */

import { isDeepStrictEqual } from "node:util";
import { type Ending, type Interruption, runSubject } from "./run-subject.ts";
import type { Subject } from "./subjects.ts";

/** The lock expires after 60 seconds, and try mode after about 300. */
const delays: readonly Omit<Interruption, "at">[] = [
  ...[70, 280, 3600].map((seconds) => ({ kind: "kill after" as const, seconds })),
  { kind: "kill before", seconds: 70 },
  ...[0, 30, 280].map((seconds) => ({ kind: "lost answer" as const, seconds })),
  { kind: "lost request", seconds: 90 },
  ...[0, 3600].map((seconds) => ({ kind: "pause" as const, seconds })),
];

/** Lists each kind of interruption at each write. After the last write, there is no operation left to kill. */
export function listInterruptions({ writes }: Ending): readonly Interruption[] {
  const all = writes.flatMap((_, at) => delays.map((delay) => ({ ...delay, at })));
  return all.filter(({ kind, at }) => kind !== "kill after" || at < writes.length - 1);
}

export interface LawResult {
  readonly kind: "same" | "previous config lost" | "install unknown" | "broken";
  readonly text: string;
}

/** Runs the subject with the interruption, and compares its end with the undisturbed one. */
export async function checkLaw(subject: Subject, interruption: Interruption, expected: Ending): Promise<LawResult> {
  const { kind, at, seconds } = interruption;
  const title = `${subject.name}: ${kind} at write ${at} (${expected.writes[at]}), ${seconds} s`;
  const actual = await runSubject(subject, interruption).catch((error: unknown) => String(error));
  if (typeof actual === "string") return { kind: "broken", text: `${title}: ${actual}` };

  const differences = listDifferences(actual, expected);
  // An operation has started only after its first two writes: the lock and the journal.
  if (kind.startsWith("lost") && at > 1 && actual.runs > 1) differences.push({ field: "another run" });

  const list = differences.map(({ node, field }) => (node ? `${field} of ${node}` : field)).join(", ");
  const text = `${title}: ${list}. ${actual.outcome}: ${actual.reason?.message ?? ""}`;
  if (differences.length === 0) return { kind: "same", text };

  const isExtraReboot = differences.every(({ field }) => field === "one more reboot");
  if (isExtraReboot && isInstallUnknown(interruption, expected)) return { kind: "install unknown", text };
  return { kind: isReportedLoss(subject, differences, actual) ? "previous config lost" : "broken", text };
}

interface Difference {
  readonly node?: string;
  readonly field: string;
}

const fields = ["config", "saved", "talos", "hasPendingInstall", "kubernetes", "isCordoned"] as const;

function listDifferences(actual: Ending, expected: Ending): Difference[] {
  const ofNodes = actual.nodes.flatMap((one, index) => {
    const other = expected.nodes[index];
    const differing: string[] = fields.filter((field) => !isDeepStrictEqual(one[field], other?.[field]));
    const extraReboots = one.reboots - (other?.reboots ?? 0);
    if (extraReboots > 0) differing.push(extraReboots === 1 ? "one more reboot" : "more reboots");
    return differing.map((field) => ({ node: one.name, field }));
  });
  const violations = actual.violations.map(({ rule }) => ({ field: rule }));
  return [...(actual.outcome === expected.outcome ? [] : [{ field: "outcome" }]), ...violations, ...ofNodes];
}

/**
 * The node has noted the start of an install, but not its end, so it reboots to find out. If it comes back with its old
 * Talos, the install is repeated. That is so if the installer has never started, or if the new Talos doesn't boot.
 */
function isInstallUnknown({ kind, at }: Interruption, { writes, reason }: Ending): boolean {
  const firstUnsent = kind === "kill before" || kind === "lost request" ? at : at + 1;
  const from = reason?.code === "node_rolled_back" ? firstUnsent - 1 : firstUnsent;
  return kind !== "pause" && writes.slice(from, firstUnsent + 1).some((write) => write.startsWith("install "));
}

/** A new process lacks the previous config, if that differs in more than an image. The report has to name each such node. */
function isReportedLoss({ change }: Subject, differences: readonly Difference[], { runs, reason }: Ending): boolean {
  const { hint = "" } = reason ?? {};
  const isNamed = ({ node, field }: Difference) =>
    node !== undefined && hint.includes(node) && ["config", "saved", "isCordoned"].includes(field);
  return runs > 1 && change.machine !== undefined && hint.includes("git revert") && differences.every(isNamed);
}
