import { readWorkflows } from "../../adapters/github/read-workflow.ts";
import type { Cluster, Settings } from "../../desired/cluster/cluster.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import { checkRunnerAccess } from "../doctor/check-runner-access.ts";
import { checkSettings } from "../doctor/check-settings.ts";
import { diffsOnly, showsOnlyDiffs } from "../doctor/check-workflows.ts";
import { examineApp } from "../doctor/examine-app.ts";
import { examineBackups } from "../doctor/examine-backups.ts";
import { examineNotifications } from "../doctor/examine-notifications.ts";
import { examineRepository, examineSettings } from "../doctor/examine-repository.ts";
import { examineTalos } from "../doctor/examine-talos.ts";
import { areas, type Finding, findingsOf, renderFindings, tryCheck } from "../doctor/finding.ts";
import { type GitHubClients, openGitHub } from "../doctor/open-github.ts";
import { findUpgraders } from "../init/find-upgraders.ts";
import { checkRules } from "../setup/renovate/check-rules.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { openRepository, type Repository, selectClusters, settingsPath } from "../terminal/open-repository.ts";

/** Checks the setup and prints the findings. Returns 1 for an error, and with `--strict` for a warning. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { output, options } = call;
  const repository = await openRepository(call);
  const clients = await openGitHub(call, repository.root);
  const findings = await examine(call, repository, clients);
  const isFailure = ({ severity }: Finding) =>
    severity === "error" || (options.flag("strict") && severity === "warning");
  const ok = !findings.some(isFailure);

  if (output.json) output.writeJson({ version: 1, kind: "doctor", repository: clients.repository, ok, findings });
  else output.write(renderFindings(clients.repository ?? repository.root, findings, output.terminal));
  return ok ? 0 : 1;
}

/**
 * Runs the checks that the credentials allow, and returns their findings sorted by area.
 *
 * @param proposed a commit to check in place of the default branch
 */
export async function examine(
  call: CommandCall,
  repository: Repository,
  clients: GitHubClients,
  proposed?: string,
): Promise<readonly Finding[]> {
  const { signal, output } = call;
  output.progress("checking the App");
  const app = await examineApp(clients, { signal });
  // The App is examined first, because its installation token is the fallback if the user has no token.
  const github = clients.github ?? app.github;

  output.progress("checking the settings");
  const path = settingsPath(call, repository.root);
  const local = await examineLocalSettings(repository.files, path, { signal });
  const remote = github && (await examineSettings(github, { path, local: local.text, proposed }, { signal }));
  // The workflows use the settings on GitHub. The working tree stands in if those can't be read.
  const settings = remote?.settings ?? local.settings;

  output.progress("checking GitHub and the nodes");
  const repositoryFindings =
    github && remote?.settings && remote.branch
      ? await examineRepository(github, { settings: remote.settings, branch: remote.branch }, { signal })
      : await examineLocalWorkflows(call, repository);

  // Workflows that only show diffs use no environment, runner or node, so those checks are skipped.
  const isDiffsOnly = repositoryFindings.some(({ code }) => code === diffsOnly.code);
  const isRelevant = ({ code }: Finding) => !(isDiffsOnly && code === "environment_unnamed");
  const needsNodes = settings && !isDiffsOnly;
  const mayUseBot = settings === undefined || settings.bot !== undefined || Boolean(call.environment["APP_ID"]);

  // Only settings that are on the default branch can have produced a backup.
  const backupClusters = needsNodes && remote?.settings && !proposed ? selectClusters(call, remote.settings) : [];
  // Check Renovate's rules on GitHub, where Renovate reads them. The working tree doesn't have the rules that `setup`
  // just proposed.
  const renovateFiles = remote?.files ?? repository.files;

  const found = await Promise.all([
    (remote?.findings ?? local.findings).filter(isRelevant),
    needsNodes ? examineUpgraders(call, repository, renovateFiles) : [],
    repositoryFindings,
    needsNodes ? tryCheck("runners", () => checkRunnerAccess(repository.files, signal)) : [],
    mayUseBot ? app.findings(settings?.bot?.appId) : [],
    ...(needsNodes ? examineNodes(call, repository, settings) : []),
    // Prefer the local settings, because users test a notification target before they merge it.
    ...(needsNodes ? examineNotificationTargets(call, repository, local.settings ?? settings) : []),
    ...(github ? backupClusters.map((cluster) => examineBackups(call, cluster, { repository, github })) : []),
    github ? [] : [githubSkipped(clients)],
  ]);
  return found.flat().toSorted((left, right) => areas.indexOf(left.area) - areas.indexOf(right.area));
}

function examineNodes(call: CommandCall, repository: Repository, settings: Settings) {
  const check = (cluster: Cluster) => tryCheck("talosconfig", () => examineTalos(call, cluster, repository));
  return selectClusters(call, settings).map(check);
}

function examineNotificationTargets(call: CommandCall, repository: Repository, settings: Settings) {
  const check = (cluster: Cluster) => tryCheck("settings", () => examineNotifications(call, cluster, repository));
  return selectClusters(call, settings).map(check);
}

function examineUpgraders({ signal }: CommandCall, { files }: Repository, renovateFiles: Repository["files"]) {
  const { warning } = findingsOf("settings");
  return tryCheck("settings", async () => {
    const rules = await checkRules(renovateFiles, { signal });
    const notes = [...(await findUpgraders(files, signal, rules)), ...rules.notes];
    return notes.map(({ code, message, hint }) => warning(code, message, hint));
  });
}

function examineLocalWorkflows(call: CommandCall, { files }: Repository) {
  return tryCheck("workflow", async () => {
    const workflows = await readWorkflows(files, call);
    return showsOnlyDiffs(workflows) ? [diffsOnly] : [];
  });
}

async function examineLocalSettings(files: Repository["files"], path: string, { signal }: { signal: AbortSignal }) {
  let settings: Settings | undefined;
  let text: string | undefined;
  const findings = await tryCheck("settings", async () => {
    text = await files.read(path, { signal });
    settings = await readSettings(files, { path, signal });
    return checkSettings(settings);
  });
  return { text, settings, findings };
}

function githubSkipped({ repository }: GitHubClients): Finding {
  const skipped = (reason: string, hint: string) =>
    findingsOf("workflow").unknown("github_skipped", `GitHub was not checked: ${reason}`, hint);

  if (repository === undefined) {
    return skipped(
      "the repository is unknown",
      "Pass --repository owner/name. For GitHub Enterprise Server, set GITHUB_API_URL.",
    );
  }
  return skipped(
    "there is no token",
    "Run gh auth login or set GITHUB_TOKEN. To list runners, the token needs Administration: read.",
  );
}
