/** A checked-out branch may be a stranger's. Its settings can name programs to run, and hosts that get credentials. */
import { posix } from "node:path";
import { openDefaultBranches } from "../adapters/workspace/git.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { readSettings } from "../cluster/read-settings.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import { sha256 } from "../diff/digest-plan.ts";
import { logText } from "../report/text/plain-text.ts";
import { UserError } from "../shared/errors.ts";
import type { CommandCall } from "./command.ts";
import { confirm } from "./confirm.ts";
import { type Repository, settingsPath } from "./open-repository.ts";

/**
 * Asks before the CLI uses such a setting that the default branch lacks. `--yes` doesn't answer this question.
 *
 * @throws UserError `confirmation_missing`
 */
export async function confirmBranch(call: CommandCall, { root, files }: Repository, cluster: Cluster): Promise<void> {
  const used = await listSensitive(cluster, files);
  if (used.length === 0 || call.options.flag("trustBranch")) return;

  const branches = await openDefaultBranches(root);
  if (branches === undefined) return;

  const trusted = await Promise.all(branches.map((branch) => listTrusted(branch, settingsPath(call, root), cluster)));
  const added = used.filter((line) => !trusted.flat().includes(line));
  if (added.length === 0) return;

  call.output.say("Only this branch has these settings. They can run programs, or send your credentials elsewhere:");
  for (const line of added) call.output.say(`  ${logText(line)}`);
  await confirm(call, { hint: "If you trust these settings, add --trust-branch." });
}

async function listTrusted(files: RepositoryFiles, path: string, { name }: Cluster): Promise<readonly string[]> {
  const settings = await readSettings(files, { path }).catch(ignoreUserError);
  const cluster = settings?.clusters.find((candidate) => candidate.name === name);
  return cluster === undefined ? [] : listSensitive(cluster, files);
}

/** Lists the settings that can run a program or send credentials elsewhere, as lines to compare. */
async function listSensitive(cluster: Cluster, files: RepositoryFiles): Promise<readonly string[]> {
  const { commands, ...stores } = cluster.secrets;
  const { s3, recipients } = cluster.snapshots;
  return [
    ...describe("secrets.commands", commands),
    ...describe("secrets", stores),
    ...describe("snapshots", { s3, recipients }),
    ...describe("maintenanceAddresses", cluster.maintenanceAddresses ?? {}),
    ...(await describeScripts(Object.values(commands).flat(), files)),
  ];
}

function describe(section: string, values: object): readonly string[] {
  return Object.entries(values)
    .filter(([, value]) => value !== undefined && value.length !== 0)
    .map(([key, value]) => `${section}.${key}: ${JSON.stringify(value)}`);
}

/**
 * Lists the repository files that the arguments name, with their hashes.
 *
 * A command such as `[sh, scripts/secrets.sh]` runs the branch's copy of that file.
 */
async function describeScripts(args: readonly string[], files: RepositoryFiles): Promise<readonly string[]> {
  const words = args.join(" ").match(/[\w./-]{1,200}/g) ?? [];
  const paths = words.map((word) => posix.normalize(word)).filter((path) => !/^(\.\.)?\//.test(path));

  const lines: string[] = [];
  for (const path of new Set(paths)) {
    const content = await identifyFile(path, files);
    if (content !== undefined) lines.push(`${path}, which secrets.commands uses (${content})`);
  }
  return lines;
}

/**
 * Describes a file by its hash, or returns undefined if it is missing.
 *
 * A shell also runs a file that is too large or isn't text. Such a file never equals that of another revision.
 */
async function identifyFile(path: string, files: RepositoryFiles): Promise<string | undefined> {
  try {
    const text = await files.read(path);
    return text === undefined ? undefined : `SHA-256 ${sha256(text)}`;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return `can't be compared in ${files.revision}`;
  }
}

function ignoreUserError(error: unknown): undefined {
  if (error instanceof UserError) return undefined;
  throw error;
}
