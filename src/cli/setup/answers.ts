/**
 * Saves the user's answers until the pull request of `setup` is merged and the repository reflects them.
 *
 * The answers are stored locally, because anyone with write access can change the pull request.
 */

import { readFile, rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import * as z from "zod/mini";
import type { OpenProposal, Proposal } from "../../adapters/github/setup-pull-request.ts";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import { defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { blobId } from "../../shared/blob-id.ts";

/** The user's answers, keyed by question (`reviewers main`). Flags that were passed also have a key (`--window`). */
export type Answers = Map<string, string>;

const savedAnswers = z.object({ url: z.string(), settingsId: z.string(), answers: z.record(z.string(), z.string()) });

/** The user's clone, and the files of the default branch. */
interface Origin {
  readonly local: { readonly root: string };
  readonly files: RepositoryFiles;
}

/**
 * Reads the answers that produced an open pull request.
 *
 * @returns undefined if another clone created the pull request, or if the settings have changed since then, because the
 * newer settings take precedence
 */
export async function readAnswers(
  { url }: OpenProposal,
  { local: { root }, files }: Origin,
): Promise<Answers | undefined> {
  const json = await readFile(await answersFile(root), "utf8")
    .then(JSON.parse)
    .catch(() => undefined);
  const { data } = savedAnswers.safeParse(json);
  return data?.url === url && data.settingsId === (await identifySettings(files))
    ? new Map(Object.entries(data.answers))
    : undefined;
}

/** Saves the answers that produced a pull request, replacing any earlier answers. */
export async function saveAnswers(
  answers: Answers,
  { url }: Proposal,
  { local: { root }, files }: Origin,
): Promise<void> {
  const text = JSON.stringify({ url, settingsId: await identifySettings(files), answers: Object.fromEntries(answers) });
  await writeFileAtomically(await answersFile(root), text, { replace: true });
}

/** Deletes the saved answers of the clone in this folder, if it has any. */
export async function removeAnswers(root: string): Promise<void> {
  await rm(await answersFile(root), { force: true });
}

async function identifySettings(files: RepositoryFiles): Promise<string> {
  return blobId((await files.read(defaultSettingsPath)) ?? "");
}

/**
 * Returns the path of the answers file. The file is in Git's own folder, which a branch can't write to.
 *
 * In a worktree, `.git` is a file that points to that folder.
 */
async function answersFile(root: string): Promise<string> {
  const link = await readFile(join(root, ".git"), "utf8").catch(() => "");
  return resolve(root, /^gitdir: (.+)/.exec(link)?.[1] ?? ".git", "talos-chatops-answers.json");
}
