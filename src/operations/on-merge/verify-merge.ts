/**
 * Decides whether merges approve a sync. A merge approves only the step from the commit before it to its own.
 * So each value that the sync changes must now be as it was before one of the latest merges, and those must all be approvals.
 */

import type { NodeConfigs } from "../../diff/digest-plan.ts";
import { type Difference, findDifferences, overlap } from "../../diff/find-differences.ts";
import type { LiveNode } from "../../diff/live-nodes.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import { isOpenFor } from "../state/merge-state.ts";
import { writeIds } from "../state/object-change.ts";
import type { MergePeople } from "./find-approver.ts";
import type { Branch, Merge } from "./merge-ports.ts";
import { tryPlanSync } from "./plan-sync.ts";
import { type MergeApproval, readApproval, type SyncContext } from "./read-approval.ts";
import { openSigner } from "./signatures.ts";

/**
 * Verifies that merges have approved everything that the sync would change.
 *
 * @returns who stands behind the latest merge, or why it isn't an approval
 */
export async function verifyMerge(
  merge: Merge,
  plan: OperationPlan,
  context: SyncContext,
): Promise<MergePeople | string> {
  if (context.cluster.onMerge !== "sync") return "The settings require a separate approval (`onMerge: ask`)";

  const signer = openSigner(plan.configs);
  if (signer === undefined) return "The plan's signature can't be verified, because no control plane node gave its key";

  const approval = await readApproval(merge, signer, context);
  if (typeof approval === "string") return approval;

  const hasUnlistedWrite = writeIds(plan.objects).some((id) => !approval.writeIds.includes(id));
  if (hasUnlistedWrite) return "The sync would write Kubernetes objects that the plan didn't list";

  const names = (await findUnapproved(plan, { merge, approval }, context)).map(({ name }) => name);
  if (names.length === 0) return approval;
  return `The sync would also make changes on ${names.join(", ")} that no merge has approved. Those changes may come from a rejected, aborted or failed sync, a direct push, a rotated secret or a manual change`;
}

interface ApprovingMerge {
  readonly merge: Merge;
  readonly approval: MergeApproval;
}

interface PendingNode {
  readonly name: string;
  readonly live: LiveNode;
  readonly differences: readonly Difference[];
}

/** Goes back through the approving merges, and returns the nodes with differences that none of them explains. */
async function findUnapproved(plan: OperationPlan, latest: ApprovingMerge, context: SyncContext) {
  const { handled } = context;
  let pending = plan.configs.flatMap(({ name, desired, live }): PendingNode[] =>
    desired && live ? [{ name, live, differences: findDifferences(desired, live) }] : [],
  );

  for (let { merge, approval } = latest; ; ) {
    const previous = await findPrevious(merge, context);
    const bases = await renderBases(approval.base, previous, context);
    pending = pending
      .map((node) => (handled && !isOpenFor(node.name, merge, handled) ? node : keepOlder(node, bases)))
      .filter(({ differences }) => differences.length > 0);
    if (pending.length === 0 || previous === undefined) return pending;

    // If its plan showed another state, something was pushed between the two merges.
    const expected = openSigner(bases.at(-1) ?? []);
    const earlier = expected && (await readApproval(previous, expected, context));
    if (earlier === undefined || typeof earlier === "string") return pending;
    [merge, approval] = [previous, earlier];
  }
}

type Base = readonly NodeConfigs[];

/** Renders the default branch as it was at the plan, and after any merge that came between the plan and this one. */
async function renderBases(base: string, previous: Merge | undefined, context: SyncContext): Promise<readonly Base[]> {
  const atPlan = await findLatestMerge({ ...context, sha: base });
  const hasMergeBetween = previous !== undefined && previous.number !== atPlan?.number;
  const commits = hasMergeBetween ? [base, previous.sha] : [base];
  return Promise.all(commits.map(async (sha) => (await tryPlanSync({ ...context, sha }))?.configs ?? []));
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

/** Finds a pull request among the merges that changed the cluster's files. */
export async function findMerge(number: number | undefined, { history, sha }: Branch): Promise<Merge | undefined> {
  for await (const merge of history.list(sha)) if (merge.number === number) return merge;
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
