/**
 * Decides whether a sync may start by itself. A push approves only the step from the commit before it to its own.
 * So each value that the sync changes must now be as it was before one of the latest pushes, and those must all be approvals.
 */

import type { NodeConfigs } from "../../diff/digest-plan.ts";
import { type Difference, findDifferences, overlap } from "../../diff/find-differences.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import { shorten, shortList } from "../../shared/plain-text.ts";
import type { OperationPlan } from "../engine/planning/operation-spec.ts";
import { isOpenFor } from "../state/merge-state.ts";
import { writeIds } from "../state/object-change.ts";
import type { People } from "./find-approver.ts";
import { nameOf } from "./find-push.ts";
import type { Push } from "./merge-ports.ts";
import { type Commit, renderCommit } from "./plan-sync.ts";
import { type PushApproval, readApproval, type SyncContext } from "./read-approval.ts";
import { openSigner } from "./signatures.ts";

/**
 * Verifies that pushes have approved everything that the sync would change.
 *
 * @returns who stands behind the latest push, or why the sync has to ask
 */
export async function verifyPushes(latest: Push, plan: OperationPlan, context: SyncContext): Promise<People | string> {
  if (context.cluster.onMerge !== "sync") return "The settings require a separate approval (`onMerge: ask`)";
  if (openSigner(plan.configs) === undefined) return "No control plane node has given the key that signs an approval";

  const head = { sha: context.sha, configs: plan.configs };
  const approval = await readApproval(latest, head, context);
  if (typeof approval === "string") return approval;

  const { receipt } = approval;
  const hasUnlistedWrite = receipt && writeIds(plan.objects).some((id) => !receipt.writeIds.includes(id));
  if (hasUnlistedWrite) return "The sync would write Kubernetes objects that the plan didn't list";

  const unapproved = (await findUnapproved(head, approval, context)).filter(({ changes }) => changes.length > 0);
  return unapproved.length === 0 ? approval : unapproved.map((one) => describeUnapproved(one, plan)).join(". ");
}

/** One value that the sync would change on one node. */
type Change = Difference & { readonly node: string };

interface Unapproved {
  readonly changes: readonly Change[];
  /** Undefined if the changes were there before any push that is still open. */
  readonly source?: { readonly push: Push; readonly reason: string };
}

/** Goes back through the approving pushes, until they explain every change or one of them isn't an approval. */
async function findUnapproved(
  head: Commit,
  latest: PushApproval,
  context: SyncContext,
): Promise<readonly Unapproved[]> {
  const { history, handled } = context;
  let pending = listChanges(head, head);
  let later: Commit | undefined;

  for await (const push of history.list(context.sha)) {
    const approval = later === undefined ? latest : await readApproval(push, later, context);
    const before = await renderCommit(push.before, context);
    if (typeof approval === "string") {
      const brought = withoutOlder(pending, [before], head);
      const fixed = later && hasFailed(push, context) ? withoutRepeated(brought, later, head) : [];
      const source = { push, reason: approval };
      return [{ changes: without(brought, fixed), source }, { changes: without(pending, brought) }];
    }

    // A plan folds what was pending when it was made, so the reviewer hasn't approved that.
    const planned = approval.receipt?.base ?? before.sha;
    const bases = planned === before.sha ? [before] : [before, await renderCommit(planned, context)];
    const synced = await listSynced(push, context);
    const open = pending.filter(({ node }) => !synced.includes(node) && (!handled || isOpenFor(node, push, handled)));
    pending = without(pending, withoutOlder(open, bases, head));
    if (pending.length === 0) break;
    later = before;
  }
  return [{ changes: pending }];
}

/**
 * Names the nodes that a command or the CLI has synced since the push. If one lacks it now, a person has done that.
 *
 * Others can write the history. A forged entry can only make the sync ask, and GitHub may not know its commit.
 */
async function listSynced(push: Push, context: SyncContext): Promise<readonly string[]> {
  const { handled, history, ports } = context;
  const entries = (handled && (await ports.audit?.readHistory(context))) ?? [];
  const since = entries.filter(
    ({ command, state, startedAt }) => /^sync\b/.test(command) && state === "succeeded" && startedAt >= push.at,
  );

  const names: string[] = [];
  for (const { revision, changes } of since) {
    if (await history.predates(revision, push).catch(ignoreUserError)) continue;
    names.push(...changes.flatMap(({ nodes, state }) => (state === "done" ? nodes : [])));
  }
  return names;
}

const without = (all: readonly Change[], some: readonly Change[]) => all.filter((change) => !some.includes(change));

/** Compares a commit with the nodes as they were read for the head. */
function listChanges(commit: Commit, head: Commit): readonly Change[] {
  return head.configs.flatMap(({ name, live }) => {
    const desired = desiredFor(name, commit);
    return desired && live ? findDifferences(desired, live).map((difference) => ({ ...difference, node: name })) : [];
  });
}

function desiredFor(node: string, { configs }: Commit): NodeConfigs["desired"] {
  return configs.find(({ name }) => name === node)?.desired;
}

/** Keeps the changes whose value is on the node as all of these commits want it. */
function withoutOlder(changes: readonly Change[], bases: readonly Commit[], head: Commit): readonly Change[] {
  const older = bases.flatMap((base) => listChanges(base, head));
  return changes
    .filter(({ node }) => bases.every((base) => desiredFor(node, base) !== undefined))
    .filter((change) => !older.some((other) => other.node === change.node && overlap(change, other)));
}

/** Only the cluster's signed record shows that the nodes lack a push's values because of us, and not of a person. */
function hasFailed({ id }: Push, { handled }: SyncContext): boolean {
  return handled?.hasFailed === true && handled.latest.id === id;
}

/** Keeps the changes to which a later push has given another value than the one that has failed. */
function withoutRepeated(changes: readonly Change[], failed: Commit, head: Commit): readonly Change[] {
  const tried = listChanges(failed, head);
  const isSame = (one: Change, other: Change) =>
    one.node === other.node && overlap(one, other) && one.wanted === other.wanted;
  return changes
    .filter(({ node }) => desiredFor(node, failed) !== undefined)
    .filter((change) => !tried.some((other) => isSame(change, other)));
}

function describeUnapproved({ changes, source }: Unapproved, { redactor }: OperationPlan): string {
  const names = [...new Set(changes.map(({ name }) => name))];
  const shown = names.map((name) => shorten(redactor.liveText(name), 80).replaceAll("`", "'"));
  const subject = `${shortList(shown, 3)} on ${shortList([...new Set(changes.map(({ node }) => node))], 3)}`;
  if (source !== undefined)
    return `The sync would also change ${subject}, from ${nameOf(source.push)}. ${source.reason}`;
  return `The sync would overwrite ${subject}. That differed from Git already, such as after a change by hand`;
}
