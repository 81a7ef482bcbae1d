import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import { openRenderContext } from "../../desired/config/open-render-context.ts";
import { identifyNodes } from "../../desired/layouts/identify-nodes.ts";
import { openInspectAccess } from "../../open-cluster.ts";
import { isFor, nameOf } from "../../operations/on-merge/find-push.ts";
import { findOpenPush } from "../../operations/on-merge/on-merge.ts";
import { approvalMs } from "../../operations/on-merge/read-approval.ts";
import { describeJournal } from "../../report/describe-journal.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import { openMergeHistory } from "../command/merge-history.ts";
import type { Job } from "../job/open-job.ts";

/** What will bring the default branch to the nodes without a person. */
export interface Waiting {
  /** An operation runs, or resumes by itself. */
  readonly hasOperation?: boolean;
  /** The name of a push or merge whose sync has yet to start. */
  readonly push?: string;
}

/** Reads the lock and the latest push. If that fails, nothing is known to wait. */
export async function findWaiting(cluster: Cluster, sha: string, job: Job): Promise<Waiting> {
  return (await read(cluster, sha, job).catch(ignoreUserError)) ?? {};
}

async function read(cluster: Cluster, sha: string, { connector, publisher, repository }: Job): Promise<Waiting> {
  const { signal } = repository;
  const identified = await identifyNodes(cluster, await openRenderContext(repository.filesAt(sha), { signal }));
  const nodes = identified.filter((node): node is Node => !("error" in node));
  const { lock, close } = await openInspectAccess(cluster, nodes, connector.optionsFor(cluster));
  try {
    const state = await lock.read({ signal });
    const record = state.kind === "person" ? undefined : state.record;
    const isRunning = state.kind === "operation" && !state.expired;
    const now = Date.now();
    const hasOperation =
      record !== undefined && describeJournal(record, { cluster, now, isRunning }).kind !== "stopped";

    const history = openMergeHistory(cluster, repository, publisher);
    const push = await findOpenPush({ cluster, sha, history, lock, signal }).catch(ignoreUserError);
    const waits = push !== undefined && now - push.at <= approvalMs && !isFor(record?.approval, push);
    return { hasOperation, push: waits ? nameOf(push) : undefined };
  } finally {
    close();
  }
}
