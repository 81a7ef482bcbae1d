/** Keeps the start of a cluster's soak in a signed comment. Without it, the soak starts again. */
import type { MergeHistory } from "../../on-merge/merge-ports.ts";
import type { ClusterSigner } from "../../operations/ports/cluster-signer.ts";
import { codeSpan } from "../../report/text/escape-markdown.ts";
import type { Publisher } from "../job/publisher.ts";
import type { JobRepository } from "../job/repository.ts";
import { openSignedComment } from "./signed-comment.ts";

/** Gives access to the soaks of one cluster. */
export function openSoaks(
  cluster: string,
  repository: JobRepository,
  publisher: Publisher,
  signer: ClusterSigner,
): Pick<MergeHistory, "readSoak" | "saveSoak" | "removeSoak"> {
  const comment = openSignedComment({ cluster, purpose: "soak", word: "soak" }, repository, publisher, signer);

  return {
    async readSoak(merge) {
      const [since, state] = (await comment.read(merge))?.split(" ") ?? [];
      return state === undefined ? undefined : { since: Number(since), state };
    },
    saveSoak(merge, { since, state }) {
      const minute = new Date(since).toISOString().slice(0, 16).replace("T", " ");
      const text = `${codeSpan(cluster)} has matched the default branch and been healthy since ${minute} UTC.`;
      return comment.replace(merge, `${since} ${state}`, text);
    },
    removeSoak: comment.remove,
  };
}
