/**
 * Protects the user from an untrusted checked-out branch, whose settings can run programs, delete backups or send
 * credentials to other hosts, and whose files can influence a program.
 */
import { posix } from "node:path";
import { openDefaultBranches } from "../../adapters/workspace/default-branch.ts";
import { equalsCommit } from "../../adapters/workspace/git.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { logText } from "../../shared/plain-text.ts";
import type { CommandCall } from "./command.ts";
import { confirm } from "./confirm.ts";
import { type Repository, settingsPath } from "./open-repository.ts";

/**
 * Asks for confirmation if the branch has sensitive settings that the default branch doesn't have, or if a program
 * would read the branch's changed files. `--trust-branch` skips the question, but `--yes` doesn't.
 *
 * @returns the repository to open the cluster with. If the branch has trusted settings but other changes, it has
 * `trustedFiles`, the only files that programs can see. Otherwise, programs can see the whole checkout.
 * @throws UserError `confirmation_missing`
 */
export async function confirmBranch(
  call: CommandCall,
  repository: Repository,
  cluster: Cluster,
  { runsHelmfile = false } = {},
): Promise<Repository> {
  const { root, files } = repository;
  const sensitiveSettings = await listSensitive(cluster, files);
  const isHarmless = sensitiveSettings.length === 0 && !runsHelmfile;
  if (isHarmless || call.options.flag("trustBranch")) return repository;

  const found = await openDefaultBranches(root);
  if (found.kind === "no-repository" || found.kind === "checked-out") return repository;
  if (found.kind === "unknown")
    call.output.say("The default branch is unknown. Run `git remote set-head origin --auto`.");

  // These are the local and the remote default branch. Matching either is enough.
  const defaultBranches = found.kind === "opened" ? found.branches : [];
  const trustedSettings = await Promise.all(
    defaultBranches.map((branch) => listTrusted(branch, settingsPath(call, root), cluster)),
  );
  const risks = sensitiveSettings.filter((line) => !trustedSettings.flat().includes(line));

  const comparisons = await Promise.all(defaultBranches.map(({ revision }) => equalsCommit(root, revision)));
  const hasChangedFiles = !comparisons.includes(true);
  if (hasChangedFiles) risks.push(...listUnconfined(cluster, root, runsHelmfile));

  if (risks.length > 0) {
    await askToTrust(call, risks);
    return repository;
  }
  if (!hasChangedFiles) return repository;

  // The scripts match the default branch, because their hashes were compared above. Other files may differ.
  const scripts = await findScripts(cluster, files);
  return { ...repository, trustedFiles: [...scripts.keys()] };
}

async function askToTrust(call: CommandCall, risks: readonly string[]): Promise<void> {
  call.output.say(
    "This branch differs from the default branch. It can run programs, delete backups, or send your credentials elsewhere:",
  );
  for (const line of risks) call.output.say(`  ${logText(line)}`);
  await confirm(call, { hint: "If you trust all files of this branch, add --trust-branch." });
}

/** Lists the programs that can't be limited to `trustedFiles`, because they read the checkout from any folder. */
function listUnconfined({ secrets }: Cluster, root: string, runsHelmfile: boolean): readonly string[] {
  const lines = Object.entries(secrets.commands)
    .filter(([, command]) => command.some((argument) => argument.includes(root)))
    .map(([scheme]) => `secrets.commands.${scheme}, which has the path of this checkout`);
  if (runsHelmfile) lines.push("bootstrap, which runs helm, helmfile and kustomize with this branch's hooks and files");
  return lines;
}

async function listTrusted(files: RepositoryFiles, path: string, { name }: Cluster): Promise<readonly string[]> {
  const settings = await readSettings(files, { path }).catch(ignoreUserError);
  const cluster = settings?.clusters.find((candidate) => candidate.name === name);
  return cluster === undefined ? [] : listSensitive(cluster, files);
}

/** Lists the settings that can run a program, delete backups or send credentials elsewhere, as lines to compare. */
async function listSensitive(cluster: Cluster, files: RepositoryFiles): Promise<readonly string[]> {
  const { commands, ...stores } = cluster.secrets;
  const { s3, recipients } = cluster.snapshots;
  const scripts = await findScripts(cluster, files);
  return [
    ...describe("secrets.commands", commands),
    ...describe("secrets", stores),
    ...describe("snapshots", { s3, recipients }),
    ...describeRetention(cluster),
    ...describe("maintenanceAddresses", cluster.maintenanceAddresses ?? {}),
    ...[...scripts].map(([path, content]) => `${path}, which secrets.commands uses (${content})`),
    ...(cluster.jobs ?? []).map(
      ({ file, when, text = "" }) => `${file}, a Job with when: ${when} (SHA-256 ${sha256(text)})`,
    ),
  ];
}

function describe(section: string, values: object): readonly string[] {
  const isSet = (value?: { readonly length?: number }) => value !== undefined && value.length !== 0;
  return Object.entries(values)
    .filter(([, value]) => isSet(value))
    .map(([key, value]) => `${section}.${key}: ${JSON.stringify(value)}`);
}

/**
 * Describes `snapshots.keep` together with its destination, because the same retention could delete the backups in
 * another folder, such as an archive. Without `keep`, nothing is deleted.
 */
function describeRetention({ snapshots: { keep, directory, s3 } }: Cluster): readonly string[] {
  const destination = directory ?? s3;
  // The CLI deletes no backups in the other destinations: workflow artifacts and the user's own folder.
  if (keep === undefined || destination === undefined) return [];
  return [`snapshots.keep: ${JSON.stringify(keep)}, which deletes older snapshots in ${JSON.stringify(destination)}`];
}

/**
 * Finds the repository files that `secrets.commands` names, with their hashes.
 *
 * A command such as `[sh, scripts/secrets.sh]` runs the branch's copy of that file.
 */
async function findScripts({ secrets }: Cluster, files: RepositoryFiles): Promise<ReadonlyMap<string, string>> {
  const args = Object.values(secrets.commands).flat();
  // Any word may be a path, also inside an argument such as that of `sh -c`. Words that name no file are dropped below.
  const words = args.join(" ").match(/[\w./-]{1,200}/g) ?? [];
  const outsideRepository = /^(\.\.)?\//;
  const paths = words.map((word) => posix.normalize(word)).filter((path) => !outsideRepository.test(path));

  const scripts = new Map<string, string>();
  for (const path of new Set(paths)) {
    const content = await identifyFile(path, files);
    if (content !== undefined) scripts.set(path, content);
  }
  return scripts;
}

/**
 * Describes a file by its hash, or returns undefined if the file is missing.
 *
 * A shell can also run a file that we can't read because it is binary or too large. Such a file's description includes
 * the revision, so that it never matches a trusted file.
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
