import { openSigner, signComment } from "../../on-merge/signatures.ts";
import type { SafePlan } from "../../redaction/redacted.ts";
import { isInvalid } from "../../report/plan/summarize-plan.ts";
import { redactionFailed } from "../job/publisher.ts";
import type { ClusterDiff } from "./present-diff.ts";

/** Lets a merge approve the plan, if its comment shows the changes of every node. */
export function signPlan(diff: ClusterDiff, pullRequest: number, writeIds?: readonly string[]): ClusterDiff {
  if (diff.kind !== "planned") return diff;
  const { safe, evidence } = diff.result;
  const isComplete = findUncompared(safe).length === 0 && !diff.summary.includes(redactionFailed);
  const signer = isComplete && openSigner(evidence);
  return signer
    ? { ...diff, comment: signComment(diff.comment, { cluster: safe.cluster, pullRequest }, signer, writeIds) }
    : diff;
}

export function findUncompared({ nodes }: SafePlan): SafePlan["nodes"] {
  return nodes.filter((node) => isInvalid(node) || node.kind === "unreachable" || node.kind === "withheld");
}
