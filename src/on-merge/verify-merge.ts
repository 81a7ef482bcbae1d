/**
 * Decides whether merges approve a sync. A merge approves only the step from the commit before it to its own.
 * So each value that the sync changes must now be as it was before one of the latest merges, and those must all be approvals.
 */

import type { NodeEvidence } from "../diff/digest-plan.ts";
import { type Difference, findDifferences, overlap } from "../diff/find-differences.ts";
import type { LiveNode } from "../diff/live-nodes.ts";
import type { OperationPlan } from "../operations/engine/planning/operation-spec.ts";
import { writeIds } from "../operations/state/object-change.ts";
import type { Branch, Merge } from "./merge-ports.ts";
import { tryPlanSync } from "./plan-sync.ts";
import { readApproval, type SyncContext } from "./read-approval.ts";
import { hashForCommit, openSigner, type Signer } from "./signatures.ts";

/**
 * Verifies that merges have approved everything that the sync would change.
 *
 * @returns why the latest merge isn't an approval, or undefined if it is one
 */
export async function verifyMerge(
  merge: Merge,
  plan: OperationPlan,
  context: SyncContext,
): Promise<string | undefined> {
  if (context.cluster.onMerge !== "sync") return "The settings require a separate approval (`onMerge: ask`)";

  const signer = openSigner(plan.evidence);
  if (signer === undefined) return "The plan can't be verified, because no control plane node gave its key";

  const shown = await readApproval(merge, signer, context);
  if (typeof shown === "string") return shown;
  if (shown.desired !== hashForCommit(merge, signer)) {
    return "The default branch has other configs, secrets, images or nodes than the plan showed";
  }

  const hasUnlistedWrite = writeIds(plan.objects).some((id) => !shown.writeIds.includes(id));
  if (hasUnlistedWrite) return "The sync would write Kubernetes objects that the plan didn't list";

  const names = (await findUnapproved(plan, signer, context)).map(({ name }) => name);
  if (names.length === 0) return undefined;
  return `Other changes are pending on ${names.join(", ")}. They may come from a rejected, aborted or failed sync, a direct push, a rotated secret or a manual change`;
}

interface PendingNode {
  readonly name: string;
  readonly live: LiveNode;
  readonly differences: readonly Difference[];
}

/** Goes back through the approving merges, and returns the nodes with differences that none of them explains. */
async function findUnapproved(plan: OperationPlan, signer: Signer, context: SyncContext) {
  let pending = plan.evidence.flatMap(({ name, desired, live }): PendingNode[] =>
    desired && live ? [{ name, live, differences: findDifferences(desired, live) }] : [],
  );
  let expected: Signer | undefined = signer;

  for await (const merge of context.history.list(context.sha)) {
    const shown = await readApproval(merge, signer, context);
    // With another state, something was pushed between two merges.
    if (typeof shown === "string" || !expected || shown.desired !== hashForCommit(merge, expected)) break;

    const bases = await renderBases(merge, shown.base, context);
    const leftOut = await context.history.readLeftOut(merge);
    pending = pending
      .map((node) => (leftOut?.includes(node.name) === false ? node : keepOlder(node, bases)))
      .filter(({ differences }) => differences.length > 0);
    if (pending.length === 0) break;
    expected = openSigner(bases.at(-1) ?? []);
  }
  return pending;
}

type Base = readonly NodeEvidence[];

/** Renders the default branch as it was at the plan, and after any merge that came between the plan and this one. */
async function renderBases(merge: Merge, base: string, context: SyncContext): Promise<readonly Base[]> {
  const previous = await findPrevious(merge, context);
  const atPlan = await findLatestMerge({ ...context, sha: base });
  const hasMergeBetween = previous !== undefined && previous.number !== atPlan?.number;
  const commits = hasMergeBetween ? [base, previous.sha] : [base];
  return Promise.all(commits.map(async (sha) => (await tryPlanSync({ ...context, sha }))?.evidence ?? []));
}

async function findPrevious({ number }: Merge, { history, sha }: SyncContext): Promise<Merge | undefined> {
  let isNext = false;
  for await (const merge of history.list(sha)) {
    if (isNext) return merge;
    isNext = merge.number === number;
  }
  return undefined;
}

/** Finds the merge that decides, because a sync applies the whole default branch. */
export async function findLatestMerge({ cluster, history, sha }: Branch): Promise<Merge | undefined> {
  if (cluster.onMerge === "plan") return undefined;

  for await (const merge of history.list(sha)) return merge;
  return undefined;
}

/** Keeps the differences that the node would also have without the merge. */
function keepOlder(node: PendingNode, bases: readonly Base[]): PendingNode {
  const older: Difference[] = [];
  for (const base of bases) {
    const desired = base.find(({ name }) => name === node.name)?.desired;
    if (desired === undefined) return node;
    older.push(...findDifferences(desired, node.live));
  }

  const differences = node.differences.filter((difference) => older.some((other) => overlap(difference, other)));
  return { ...node, differences };
}
