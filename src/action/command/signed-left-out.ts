/**
 * Keeps the list of the workers that a merge still waits for, in a signed comment.
 *
 * The plan comment is edited when the first list is posted. The plan then approves only together with the list.
 */
import type { Cluster } from "../../cluster/cluster.ts";
import type { Merge } from "../../on-merge/merge-ports.ts";
import type { ClusterSigner } from "../../operations/ports/cluster-signer.ts";
import { codeSpan } from "../../report/text/escape-markdown.ts";
import { listNames } from "../../report/text/node-tables.ts";
import type { Publisher } from "../job/publisher.ts";
import type { JobRepository } from "../job/repository.ts";
import { openSignedComment } from "./signed-comment.ts";

/** Ends each part of a plan comment whose approval is limited to a list. */
export const limitedLine = "\n<!-- talos-chatops limited -->";

type Pull = Pick<Merge, "number">;

/** Gives access to one cluster's lists. Without `mayBeOff` there are none, and GitHub isn't asked. */
export function openLeftOut(cluster: Cluster, repository: JobRepository, publisher: Publisher, signer: ClusterSigner) {
  const isUsed = cluster.operations.mayBeOff !== undefined;
  const subject = { cluster: cluster.name, purpose: "left-out", word: "waits" } as const;
  const comment = openSignedComment(subject, repository, publisher, signer);

  async function read(pull: Pull): Promise<readonly string[] | undefined> {
    return isUsed ? (await comment.read(pull))?.split(" ") : undefined;
  }

  async function remove(pull: Pull): Promise<void> {
    if (isUsed) await comment.remove(pull);
  }

  function replace(pull: Pull, names: readonly string[]): Promise<void> {
    const text = `On ${codeSpan(cluster.name)}, this merge now approves only the sync of ${listNames(names, codeSpan)}.`;
    return comment.replace(pull, names.join(" "), text);
  }

  return { read, remove, replace };
}
