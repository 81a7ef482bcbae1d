import type { JournalApproval } from "../state/operation-record.ts";
import type { Branch, Push, Recipient } from "./merge-ports.ts";
import { checkedSha, type MergeHistory } from "./merge-ports.ts";

/** Finds the push that decides, because a sync applies the whole default branch. */
export async function findLatestPush({ cluster, history, sha }: Branch): Promise<Push | undefined> {
  if (cluster.onMerge === "plan") return undefined;

  for await (const push of history.list(sha)) return push;
  return undefined;
}

/** Finds the push whose sync has this approval. */
export async function findPush(approval: JournalApproval, { history, sha }: Branch): Promise<Push | undefined> {
  if (approval.kind === "command") return undefined;

  for await (const push of history.list(sha)) if (isFor(approval, push)) return push;
  return undefined;
}

/** Checks whether an operation is the sync of this push. A command on a merged pull request is too. */
export function isFor(approval: JournalApproval | undefined, { id, pull }: Push): boolean {
  return approval?.push === id || (pull !== undefined && approval?.pullRequest === pull.number);
}

/** Names a push for a person: `#12`, or `the push of 3f9a1c2`. */
export function nameOf({ pull, sha }: Pick<Push, "pull" | "sha">): string {
  return pull === undefined ? `the push of ${sha.slice(0, 7)}` : `#${pull.number}`;
}

/** Returns whom to tell about an operation whose push isn't known. */
export function recipientOf({ requester: by, pullRequest: number }: JournalApproval): Recipient {
  return { by, pull: number === undefined ? undefined : { number } };
}

/** Lists a push's outcomes. A force push can bring back a commit that still shows those of an earlier time. */
export async function listOutcomes(push: Push, history: MergeHistory) {
  return (await history.listOutcomes(checkedSha(push))).filter(({ at }) => push.pull !== undefined || at >= push.at);
}
