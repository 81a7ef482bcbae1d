/**
 * Keeps a value in a comment on a pull request. A writer can forge, edit and delete what we post.
 *
 * So the value is signed, and a comment that was edited or posted again doesn't count. A writer can only take it away.
 */
import { listOwnComments } from "../../adapters/github/own-comments.ts";
import { publishStickyComment, removeStickyComment } from "../../adapters/github/sticky-comment.ts";
import type { Merge } from "../../on-merge/merge-ports.ts";
import type { ClusterSigner, Statement } from "../../operations/ports/cluster-signer.ts";
import type { Publisher } from "../job/publisher.ts";
import type { JobRepository } from "../job/repository.ts";

/** From signing to posting, with the difference between the runner's clock and GitHub's. */
const maxPostingMs = 180_000;

type Pull = Pick<Merge, "number">;

interface Subject {
  readonly cluster: string;
  readonly purpose: Statement["purpose"];
  /** Names the comment in its hidden lines. */
  readonly word: string;
}

/** Gives access to one cluster's comments of one kind. A pull request has at most one. */
export function openSignedComment(
  { cluster, purpose, word }: Subject,
  { github, signal }: JobRepository,
  publisher: Publisher,
  signer: ClusterSigner,
) {
  const valueLine = new RegExp(String.raw`\n<!-- talos-chatops ${word} (\d+) ([\w+/=.]+) for (.+) -->\s*$`);
  const placeOf = ({ number }: Pull) => ({ number, key: `${word} ${cluster}` });
  const statementOf = ({ number }: Pull, value: string, at: number): Statement => ({
    purpose,
    at,
    fields: [cluster, number, value],
  });

  async function read(pull: Pull): Promise<string | undefined> {
    for (const { body, createdAt, updatedAt } of await listOwnComments(github, placeOf(pull), { signal })) {
      const [, at, signature = "", value = ""] = valueLine.exec(body) ?? [];
      const isOriginal = createdAt === updatedAt && Date.parse(createdAt) <= Number(at) + maxPostingMs;
      if (isOriginal && signer.verify(statementOf(pull, value, Number(at)), signature)) return value;
    }
    return undefined;
  }

  function remove(pull: Pull): Promise<void> {
    return removeStickyComment(github, placeOf(pull), { signal: publisher.finalSignal() });
  }

  /** @param text what people see */
  async function replace(pull: Pull, value: string, text: string): Promise<void> {
    await remove(pull);

    const at = Date.now();
    const line = `<!-- talos-chatops ${word} ${at} ${signer.sign(statementOf(pull, value, at))} for ${value} -->`;
    const comment = { ...placeOf(pull), parts: [`${text}\n${line}`] };
    await publishStickyComment(github, comment, { signal: publisher.finalSignal() });
  }

  return { read, remove, replace };
}
