/**
 * Your answers, while only the pull request of `setup` has them. After the merge, the repository has them.
 *
 * They are kept on this machine, because any writer can change that pull request.
 */

import { readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import * as z from "zod/mini";
import type { OpenProposal, Proposal } from "../../adapters/github/setup-pull-request.ts";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";

/** The answers that you have given, by question (`reviewers main`), and the flags that you have passed (`--window`). */
export type Answers = Map<string, string>;

const savedAnswers = z.object({ url: z.string(), answers: z.record(z.string(), z.string()) });

/** Reads the answers behind this open pull request. Returns undefined if this clone hasn't written it. */
export async function readAnswers(root: string, { url }: OpenProposal): Promise<Answers | undefined> {
  const json = await readFile(await answersFile(root), "utf8")
    .then(JSON.parse)
    .catch(() => undefined);
  const { data } = savedAnswers.safeParse(json);
  return data?.url === url ? new Map(Object.entries(data.answers)) : undefined;
}

/** Saves the answers behind a pull request, in place of earlier ones. */
export async function saveAnswers(root: string, { url }: Proposal, answers: Answers): Promise<void> {
  const text = JSON.stringify({ url, answers: Object.fromEntries(answers) });
  await writeFileAtomically(await answersFile(root), text, { replace: true });
}

/** The file is in Git's own folder, which no branch can write to. In a worktree, `.git` is a file that names that folder. */
async function answersFile(root: string): Promise<string> {
  const link = await readFile(join(root, ".git"), "utf8").catch(() => "");
  return resolve(root, /^gitdir: (.+)/.exec(link)?.[1] ?? ".git", "talos-chatops-answers.json");
}
