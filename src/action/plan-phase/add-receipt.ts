import { absentCode } from "../../diff/note-absent.ts";
import type { SafeNodeDiff, SafePlan } from "../../diff/redaction/redacted.ts";
import { formatReceipt, listShown, openSigner } from "../../operations/on-merge/signatures.ts";
import { isInvalid } from "../../report/plan/plan-facts.ts";
import { isCutOff } from "../../report/text/pack-pieces.ts";
import type { Target } from "../job/repository.ts";
import type { ClusterDiff } from "./present-diff.ts";

/** Adds a receipt to a diff's check run, so that a merge can approve it, if it shows the changes of every node. */
export function addReceipt(diff: ClusterDiff, target: Target, writeIds: readonly string[] = []): ClusterDiff {
  const { pullRequest, sha: headSha } = target;
  if (diff.kind !== "planned" || pullRequest === undefined) return diff;

  const { safe, configs } = diff.result;
  const isComplete = findUncompared(safe).length === 0 && diff.showsDetails && !isCutOff([diff.summary]);
  const signer = isComplete && openSigner(configs);
  if (!signer) return diff;

  const subject = { cluster: safe.cluster, pullRequest, headSha };
  const receipt = formatReceipt({ at: Date.now(), ids: [...listShown(configs, signer), ...writeIds] }, subject, signer);
  return { ...diff, check: { ...diff.check, summary: `${diff.check.summary}\n${receipt}` } };
}

/**
 * Lists the nodes whose changes a plan doesn't show reliably: invalid, unreachable or withheld ones.
 *
 * An absent worker doesn't count: the merge approves nothing for it, and the sync leaves it out.
 */
export function findUncompared({ nodes }: SafePlan): SafePlan["nodes"] {
  const isUnseen = ({ kind, notes }: SafeNodeDiff) =>
    kind === "unreachable" && !notes.some(({ code }) => code === absentCode);
  return nodes.filter((node) => isInvalid(node) || isUnseen(node) || node.kind === "withheld");
}
