/** Keeps a cluster's soak in check runs. Any workflow can create one, so it counts only if the talosconfig has signed it. */
import { listCheckSummaries, recordCheckRun } from "../../adapters/github/check-run.ts";
import type { MergeHistory, Soak } from "../../on-merge/merge-ports.ts";
import type { ClusterSigner, Statement } from "../../operations/ports/cluster-signer.ts";
import type { JobRepository } from "../job/repository.ts";

const soakLine = /<!-- talos-chatops soak (\d+) (\d+) ([0-9a-f]*) ([\w+/=.]+) -->/;

const running = { conclusion: "success", title: "The cluster is healthy with this commit" } as const;
const interrupted = { conclusion: "neutral", title: "The cluster is unhealthy, or lacks this commit" } as const;

/** Gives access to the soaks of one cluster. */
export function openSoaks(
  cluster: string,
  { github, signal }: JobRepository,
  signer: ClusterSigner,
): Pick<MergeHistory, "readSoak" | "saveSoak"> {
  const name = `talos soak / ${cluster}`;
  const statementOf = (sha: string, { since, state = "" }: Soak, at: number): Statement => ({
    purpose: "soak",
    at,
    fields: [cluster, sha, since, state],
  });

  return {
    async readSoak(sha) {
      const records = (await listCheckSummaries(github, { name, sha }, { signal })).flatMap(parseRecord);
      const signed = records.filter(({ soak, at, signature }) => signer.verify(statementOf(sha, soak, at), signature));
      // The order of the check runs proves nothing: a writer can post an old one again.
      return signed.toSorted((a, b) => a.at - b.at).at(-1)?.soak;
    },
    async saveSoak(sha, soak) {
      const at = Date.now();
      const fields = [at, soak.since, soak.state ?? "", signer.sign(statementOf(sha, soak, at))];
      const summary = `Since ${new Date(soak.since).toISOString()}.\n<!-- talos-chatops soak ${fields.join(" ")} -->`;
      await recordCheckRun(github, { name, sha, summary, ...(soak.state ? running : interrupted) }, { signal });
    },
  };
}

function parseRecord(summary: string) {
  const [, at, since, state, signature] = soakLine.exec(summary) ?? [];
  if (signature === undefined) return [];
  return [{ at: Number(at), soak: { since: Number(since), state: state || undefined }, signature }];
}
