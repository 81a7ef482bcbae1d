import { rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { openRepositoryFiles } from "../../adapters/github/repository-files.ts";
import { proposeFiles } from "../../adapters/github/setup-pull-request.ts";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import { systemErrorCode, UserError } from "../../shared/errors.ts";
import { openGitHub } from "../doctor/open-github.ts";
import type { Conversion } from "../migrate/prove.ts";
import type { CommandCall } from "../terminal/command.ts";
import { openRepository, type Repository } from "../terminal/open-repository.ts";

/** The repository to convert: the working tree, or the default branch with `--pull-request`. */
interface Destination extends Repository {
  /** Saves the converted files. Returns the pull request's URL, or undefined for the working tree. */
  save(writes: Conversion["writes"], summary: string): Promise<string | undefined>;
}

/** Opens the files to convert. @throws UserError `input_invalid` for `--pull-request` without access to GitHub */
export async function openDestination(call: CommandCall): Promise<Destination> {
  const local = await openRepository(call);
  if (!call.options.flag("pullRequest")) return { ...local, save: (writes) => writeAll(local, writes) };

  const { github } = await openGitHub(call, local.root);
  if (github === undefined) {
    const hint = "Run gh auth login or set GITHUB_TOKEN. Outside a clone, pass --repository.";
    throw new UserError("Cannot open a pull request: the token or the repository is unknown", {
      code: "input_invalid",
      hint,
    });
  }

  const branch = await readDefaultBranch(github, call);
  const save: Destination["save"] = async (writes, summary) => {
    const files = [...writes].map(([path, text]) => ({ path, text }));
    const body = `Written by \`talos-chatops migrate\`.\n\n${summary}`;
    const title = "Migrate the Talos configs";
    return (await proposeFiles(github, branch, { command: "migrate", title, body, files }, call)).url;
  };
  return { root: local.root, files: openRepositoryFiles(github, branch.sha), save };
}

/** Writes the files to the working tree. If one file fails, the earlier ones are restored. */
async function writeAll({ root, files }: Repository, writes: Conversion["writes"]): Promise<undefined> {
  const writeOrDelete = async (path: string, text: string | undefined) => {
    const file = join(root, path);
    const mode = (await stat(file).catch(() => undefined))?.mode ?? 0o644;
    if (text === undefined) await rm(file);
    else await writeFileAtomically(file, text, { replace: true, mode });
  };

  const originalTexts = new Map<string, string | undefined>();
  for (const [path, text] of writes) {
    try {
      const old = await files.read(path);
      await writeOrDelete(path, text);
      originalTexts.set(path, old);
    } catch (cause) {
      for (const entry of originalTexts) await writeOrDelete(...entry);
      throw new UserError(`Cannot write ${path} (${systemErrorCode(cause)}). No file was changed`, {
        code: "input_invalid",
        hint: "Check that you can create its folder and write to it.",
        cause,
      });
    }
  }
}
