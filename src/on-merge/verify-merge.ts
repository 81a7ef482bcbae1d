/** Decides whether a merge approves a sync: it does if the sync is what the pull request's plan showed. */

import { isStopped, type OperationRecord, type PlanState } from "../lifecycle/operation-record.ts";
import { writeIds } from "../lifecycle/upgrade-kubernetes/object-change.ts";
import { changedNodes } from "../operate/compare-digests.ts";
import type { OperationPlan } from "../operate/operation-spec.ts";
import type { Merge, MergeContext } from "./merge-ports.ts";
import { tryPlanSync } from "./plan-sync.ts";
import { openSigner, type Signer, verifyComment } from "./signatures.ts";

/** @returns why the merge isn't an approval, or undefined if it is one */
export async function verifyMerge(
  merge: Merge,
  plan: OperationPlan,
  journal: OperationRecord | undefined,
  context: MergeContext,
): Promise<string | undefined> {
  const { cluster, history } = context;
  if (cluster.onMerge !== "sync") return "The settings require a separate approval (`onMerge: ask`)";
  if (!(await history.mayRun(merge.by, plan.command))) return `${merge.by.login} has no permission to run sync`;
  const signer = openSigner(plan.evidence);
  if (signer === undefined) return "The plan can't be verified, because the nodes have no `machine.token`";
  const shown = await readShown(merge, signer, context);
  if (typeof shown === "string") return shown;
  if (shown.desired !== signer.state.desired)
    return "The default branch has other configs, secrets, images or nodes than the plan showed";
  if (journal && isStopped(journal) && journal.startedAt >= shown.at)
    return `Operation ${journal.id} has stopped since the plan was posted`;
  const drifted = await findDrifted(plan, shown, journal, signer, context);
  if (drifted.length > 0) return `The live config or image of ${drifted.join(", ")} has changed since the plan`;
  if (writeIds(plan.objects).some((id) => !shown.writeIds?.includes(id)))
    return "The sync would write Kubernetes objects that the plan didn't list";
  return undefined;
}

async function readShown(merge: Merge, signer: Signer, { cluster, history }: MergeContext) {
  const comment = await history.readPlanComment(merge);
  if (comment === undefined) return "No plan was posted";
  if (comment.updatedAt > merge.at) return "The plan was posted or edited after the merge";
  const state = verifyComment(comment.parts, { cluster: cluster.name, pullRequest: merge.number }, signer);
  if (state === "unsigned") return "The plan was incomplete, or was posted before `onMerge: sync` was set";
  return state === "edited" ? "The plan comment was edited" : { ...state, at: comment.updatedAt };
}

/** Each one costs several calls. A node that none of them explains counts as drifted. */
const maxEarlierMerges = 30;

/** A node may differ from the plan only because the sync of an earlier merge took it on from the same state. */
async function findDrifted(
  plan: OperationPlan,
  shown: PlanState,
  journal: OperationRecord | undefined,
  signer: Signer,
  context: MergeContext,
): Promise<readonly string[]> {
  const pendingIn = ({ nodes }: OperationPlan) =>
    nodes.flatMap(({ node, unchanged }) => (unchanged ? [] : [node.name]));
  // The nodes are the same as in the plan, so their hashes have the same order.
  const shownHash = (name: string) => shown.live[signer.state.live.indexOf(signer.liveHash(name))] ?? "";
  const startsAsShown = (name: string, state: PlanState | undefined) => state?.live.includes(shownHash(name)) === true;
  const halfDone = changedNodes(journal?.nodes.filter(({ state }) => state !== "done") ?? []);
  let drifted = pendingIn(plan)
    .filter((name) => !startsAsShown(name, signer.state))
    .filter((name) => !(halfDone.has(name) && startsAsShown(name, journal?.approval)));
  if (drifted.length === 0) return [];
  let merges = 0;
  for await (const earlier of context.history.list(context.sha)) {
    if (++merges > maxEarlierMerges) break;
    const state = await readShown(earlier, signer, context);
    if (typeof state === "string" || state.desired === shown.desired) continue;
    const candidates = drifted.filter((name) => startsAsShown(name, state));
    const synced = candidates.length === 0 ? [] : await findSynced({ ...context, sha: earlier.sha }, signer);
    drifted = drifted.filter((name) => !(candidates.includes(name) && synced.includes(name)));
    if (drifted.length === 0) break;
  }
  return drifted;
}

/** The nodes that have exactly the state of this commit. */
async function findSynced(context: MergeContext, signer: Signer): Promise<readonly string[]> {
  const { nodes = [], evidence = [] } = (await tryPlanSync(context)) ?? {};
  const again = openSigner(evidence);
  const names = nodes.flatMap(({ node, unchanged }) => (unchanged ? [node.name] : []));
  return names.filter((name) => again?.liveHash(name) === signer.liveHash(name));
}
