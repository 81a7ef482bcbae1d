/**
 * Keeps the list of the workers that a merge still waits for. A writer can forge, edit and delete what we post.
 *
 * So the list is signed, and the plan comment is edited when the first list is posted. The plan then approves only
 * together with the list, and a list that was edited, deleted or posted again doesn't count.
 */
import { listOwnComments } from "../../adapters/github/own-comments.ts";
import { publishStickyComment, removeStickyComment } from "../../adapters/github/sticky-comment.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { Merge } from "../../on-merge/merge-ports.ts";
import type { ClusterSigner, Statement } from "../../operations/ports/cluster-signer.ts";
import { codeSpan } from "../../report/text/escape-markdown.ts";
import { listNames } from "../../report/text/node-tables.ts";
import type { Publisher } from "../job/publisher.ts";
import type { JobRepository } from "../job/repository.ts";

/** Ends each part of a plan comment whose approval is limited to a list. */
export const limitedLine = "\n<!-- talos-chatops limited -->";

const listLine = /\n<!-- talos-chatops waits (\d+) ([\w+/=.]+) for (.+) -->\s*$/;

/** From signing to posting, with the difference between the runner's clock and GitHub's. */
const maxPostingMs = 180_000;

type Pull = Pick<Merge, "number">;

/** Gives access to one cluster's lists. Without `mayBeOff` there are none, and GitHub isn't asked. */
export function openLeftOut(
  cluster: Cluster,
  { github, signal }: JobRepository,
  publisher: Publisher,
  signer: ClusterSigner,
) {
  const isUsed = cluster.operations.mayBeOff !== undefined;
  const placeOf = ({ number }: Pull) => ({ number, key: `waits ${cluster.name}` });
  const statementOf = ({ number }: Pull, names: string, at: number): Statement => ({
    purpose: "left-out",
    at,
    fields: [cluster.name, number, names],
  });

  async function read(pull: Pull): Promise<readonly string[] | undefined> {
    const comments = isUsed ? await listOwnComments(github, placeOf(pull), { signal }) : [];
    for (const { body, createdAt, updatedAt } of comments) {
      const [, at, signature = "", names = ""] = listLine.exec(body) ?? [];
      const isOriginal = createdAt === updatedAt && Date.parse(createdAt) <= Number(at) + maxPostingMs;
      if (isOriginal && signer.verify(statementOf(pull, names, Number(at)), signature)) return names.split(" ");
    }
    return undefined;
  }

  async function remove(pull: Pull): Promise<void> {
    if (isUsed) await removeStickyComment(github, placeOf(pull), { signal: publisher.finalSignal() });
  }

  async function replace(pull: Pull, names: readonly string[]): Promise<void> {
    await remove(pull);

    const at = Date.now();
    const list = names.join(" ");
    const line = `<!-- talos-chatops waits ${at} ${signer.sign(statementOf(pull, list, at))} for ${list} -->`;
    const text = `On ${codeSpan(cluster.name)}, this merge now approves only the sync of ${listNames(names, codeSpan)}.`;
    const comment = { ...placeOf(pull), parts: [`${text}\n${line}`] };
    await publishStickyComment(github, comment, { signal: publisher.finalSignal() });
  }

  return { read, remove, replace };
}
