import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { aboutCluster, completeHint, inComment } from "../../report/complete-hint.ts";
import { audienceOfApproval } from "../command/audience.ts";
import type { Job } from "../job/open-job.ts";
import { tell } from "../job/tell.ts";
import { findMissedWindow } from "./next-start.ts";

export interface WaitingSync extends Pick<OperationRecord, "id" | "command" | "approval"> {
  readonly pausedFor: string | undefined;
  /** Since when the sync could have resumed, in Unix milliseconds. */
  readonly pausedAt: number;
}

/** Notifies a waiting sync's requester and approvers, once, if its maintenance window passed without a run. */
export async function tellMissedWindow(record: WaitingSync, cluster: Cluster, { publisher }: Job): Promise<void> {
  const { id, command, approval } = record;
  const missed = findMissedWindow(record, cluster, Date.now());
  if (missed === undefined || approval === undefined) return;

  const hint = "Check that your runner was online. To sync now, outside a window, comment `<command> --now`.";
  const texts = publisher.redactor.data({
    cluster: cluster.name,
    title: `The sync of cluster ${cluster.name} missed its maintenance window`,
    text: `No run resumed the sync in the window of ${missed.text}. The sync is postponed until the next window.`,
    hint: completeHint(hint, { ...aboutCluster(cluster), command }, inComment),
  });

  const notice = { ...texts, event: "paused", topic: "operation", operation: id, url: publisher.links.runUrl } as const;
  const incident = `${id} missed ${missed.opensAt}`;
  await tell({ notice, incident, audience: audienceOfApproval(approval), clusters: [cluster] }, publisher);
}
