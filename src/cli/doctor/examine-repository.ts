/** Checks the repository on GitHub: its settings, workflows, environments and runners. */

import {
  listDisabledWorkflows,
  listRunners,
  readForkApproval,
  readWorkflowPermissions,
} from "../../adapters/github/actions-settings.ts";
import { type DefaultBranch, readDefaultBranch } from "../../adapters/github/commits.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import { readEnvironmentRules } from "../../adapters/github/environment.ts";
import { findTeam, findUserId } from "../../adapters/github/people.ts";
import { isOurs, isSelfHosted, readWorkflows, type Workflow } from "../../adapters/github/read-workflow.ts";
import { openRepositoryFiles } from "../../adapters/github/repository-files.ts";
import type { Cluster, Settings } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { reviewedEnvironment } from "../../desired/cluster/reviewed-environment.ts";
import { hasBackups } from "../../desired/cluster/runner-needs.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import { checkEnvironment } from "./check-environment.ts";
import { checkForkApproval, checkRunners } from "./check-runners.ts";
import { checkBranchSettings, checkPeople, checkSettings, type NamedPeople } from "./check-settings.ts";
import {
  checkDefaults,
  checkDisabled,
  checkPaths,
  checkSchedules,
  checkWorkflows,
  diffsOnly,
  showsOnlyDiffs,
  workflowPath,
} from "./check-workflows.ts";
import { examineCredentials } from "./examine-credentials.ts";
import { type Finding, findingsOf, tryCheck } from "./finding.ts";

interface Options {
  readonly signal: AbortSignal;
}

export interface RemoteSettings {
  readonly files: RepositoryFiles | undefined;
  readonly settings: Settings | undefined;
  readonly findings: readonly Finding[];
  readonly branch: DefaultBranch | undefined;
}

/** Checks the settings of the default branch, which the bot and the action use, or of the commit `proposed`. */
export async function examineSettings(
  github: GitHub,
  { path, local, proposed }: { readonly path: string } & Readonly<Record<"local" | "proposed", string | undefined>>,
  { signal }: Options,
): Promise<RemoteSettings> {
  let branch: DefaultBranch | undefined;
  let files: RepositoryFiles | undefined;
  let settings: Settings | undefined;
  const findings = await tryCheck("settings", async () => {
    branch = await readDefaultBranch(github, { signal });
    if (proposed) branch = { ...branch, sha: proposed };

    files = openRepositoryFiles(github, branch.sha);
    settings = await readSettings(files, { path, signal });
    const text = (await files.read(path, { signal })) ?? "";
    return [
      ...(proposed ? [] : checkBranchSettings(local, text, branch.name)),
      ...checkSettings(settings),
      ...checkPeople(await findPeople(github, settings, { signal })),
    ];
  });
  return { settings, findings, branch, files };
}

async function findPeople(github: GitHub, { clusters }: Settings, options: Options): Promise<readonly NamedPeople[]> {
  const rules = clusters.flatMap(({ permissions }) => permissions);
  const users = [...new Set(rules.flatMap((rule) => rule.users ?? []))];
  const teams = [...new Set(rules.flatMap((rule) => rule.teams ?? []))];

  return Promise.all([
    ...users.map(async (login): Promise<NamedPeople> => {
      const found = (await findUserId(github, login, options)) !== undefined;
      return { login, kind: "user", found };
    }),
    ...teams.map(async (login): Promise<NamedPeople> => {
      const { kind } = await findTeam(github, login, options);
      // GitHub hides teams from non-members, so a team that isn't found may still exist.
      return { login, kind: "team", found: kind === "found" ? true : "unknown" };
    }),
  ]);
}

/** Checks the workflows. Unless they show only diffs, also checks environments, credentials, runners and backups. */
export async function examineRepository(
  github: GitHub,
  { settings, branch }: { readonly settings: Settings; readonly branch: DefaultBranch },
  { signal }: Options,
): Promise<readonly Finding[]> {
  const files = openRepositoryFiles(github, branch.sha);
  let workflows: readonly Workflow[] = [];
  const workflowFindings = await tryCheck("workflow", async () => {
    workflows = await readWorkflows(files, { signal });
    return [...checkWorkflows(workflows, settings.bot, branch.name), ...checkPaths(workflows, settings.clusters)];
  });
  if (showsOnlyDiffs(workflows)) return [...workflowFindings, diffsOnly];

  // Having no labels doesn't prove that the runner is GitHub-hosted: a job that only specifies a runner group has no
  // labels either. Such a job also has no `nodeRunner`.
  const labels = requiredLabels(workflows, settings);
  const isHostedOnly =
    labels.length === 0 && workflows.some(({ nodeRunner }) => nodeRunner && !isSelfHosted([nodeRunner]));

  const found = await Promise.all([
    tryCheck("workflow", async () => checkDefaults(await readWorkflowPermissions(github, { signal }))),
    ...settings.clusters.map((cluster) =>
      tryCheck("environment", async () => {
        const environment = reviewedEnvironment(cluster);
        if (environment === undefined) return [];
        const lookup = await readEnvironmentRules(github, environment, { signal });
        const facts = { lookup, isPrivate: !branch.isPublic, defaultBranch: branch.name };
        return checkEnvironment(cluster, environment, facts);
      }),
    ),
    tryCheck("workflow", async () => checkDisabled(await listDisabledWorkflows(github, { signal }), workflows)),
    tryCheck("workflow", async () => checkSchedules(workflows, settings.clusters)),
    tryCheck("credentials", () =>
      examineCredentials(github, { ...settings, workflows, files, defaultBranch: branch.name }, { signal }),
    ),
    tryCheck("runners", async () => (isHostedOnly ? [] : checkRunners(await listRunners(github, { signal }), labels))),
    tryCheck("runners", async () => {
      if (!branch.isPublic || isHostedOnly) return [];
      return [checkForkApproval(await readForkApproval(github, { signal }))];
    }),
  ]);

  const snapshots = branch.isPublic ? settings.clusters.flatMap(checkPublicSnapshots) : [];
  return [...workflowFindings, ...found.flat(), ...snapshots, ...settings.clusters.flatMap(checkBackups)];
}

function checkBackups(cluster: Cluster): readonly Finding[] {
  const { warning } = findingsOf("settings");
  if (cluster.snapshots.artifact) {
    const message = `Anyone with write access can delete all backups of the cluster ${cluster.name}: they are workflow artifacts`;
    return [
      warning("backup_deletable", message, "Replace `snapshots.artifact` with `s3` or `directory` in the settings."),
    ];
  }
  if (hasBackups(cluster)) return [];

  const message = `The cluster ${cluster.name} has no backup: its etcd snapshots are deleted when the job ends`;
  return [warning("backup_missing", message, "Run talos-chatops setup --backups with a bucket URL, or with artifact.")];
}

function checkPublicSnapshots({ name, snapshots }: Cluster): readonly Finding[] {
  if (!snapshots.beforeControlPlanes || snapshots.recipients.length > 0) return [];

  const message = `Control plane nodes of the cluster ${name} can't be rebooted or upgraded: their snapshot would be unencrypted in a public repository`;
  const hint = "Run talos-chatops setup, or add age recipients to `snapshots.recipients` in the settings.";
  return [findingsOf("settings").warning("snapshot_unencrypted", message, hint)];
}

/** Lists the runner labels of each self-hosted talos-chatops job. With a bot, only the bot's workflow counts. */
function requiredLabels(workflows: readonly Workflow[], { bot, clusters }: Settings): readonly (readonly string[])[] {
  const relevant = bot ? workflows.filter(({ path }) => path === workflowPath(bot)) : workflows;
  const ofJobs = relevant.filter(({ uses }) => uses.some(isOurs)).flatMap(({ labels }) => labels);
  const ofClusters = clusters.flatMap(({ runner }) => (runner === undefined ? [] : [[runner]]));
  return [...ofJobs, ...ofClusters].filter(isSelfHosted);
}
