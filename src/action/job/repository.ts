/** Reads the repository on GitHub: files at pinned commits, and settings from the default branch. */

import { createDiffLimit, type DiffLimit } from "../../adapters/clock/create-diff-limit.ts";
import { readMergeBase } from "../../adapters/github/commits.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import type { PullRequest } from "../../adapters/github/pull-request.ts";
import { openRepositoryFiles } from "../../adapters/github/repository-files.ts";
import { openWorkspace } from "../../adapters/workspace/open-workspace.ts";
import { chooseClusters } from "../../desired/cluster/choose-cluster.ts";
import type { Cluster, Settings } from "../../desired/cluster/cluster.ts";
import { defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { clusterAt } from "../../desired/layouts/discover-nodes.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import {
  findChangedSources,
  readSettingsChange,
  type SettingsChange,
} from "../../desired/settings/read-settings-change.ts";
import { readSettingsText } from "../../desired/settings/read-settings-text.ts";
import { once } from "../../shared/memoize.ts";
import type { Inputs } from "./inputs.ts";
import { reportOverrun } from "./open-diff.ts";

interface RepositoryAccess {
  readonly github: GitHub;
  /** A client with the input `team-token`, because the workflow's own token can't read teams. */
  readonly teams: GitHub | undefined;
  readonly run: CurrentRun;
  readonly signal: AbortSignal;
}

export interface CurrentRun {
  readonly id: string;
  readonly attempt: string;
  readonly ref: string;
  /** The head of `ref` when the run was created. */
  readonly sha: string;
  /** The file name of the workflow. */
  readonly workflow: string | undefined;
  /** The version that `setup` gave the workflow. Undefined if its owner maintains it. */
  readonly workflowVersion?: string;
  /** The action's repository and short commit id, such as `acme/talos-chatops@3f8a1c9e7b2d`. */
  readonly action?: string;
}

/** Returns the name of the branch that the workflow runs on. */
export const branchOf = ({ ref }: CurrentRun): string => ref.replace("refs/heads/", "");

export interface JobRepository extends RepositoryAccess {
  readonly settingsPath: string;
  /** The resource limit for read-only work on a pull request's files. */
  readonly limit: DiffLimit;
  filesAt(sha: string): RepositoryFiles;
  /** @param nodesAt the commit whose files define the nodes that the settings don't list */
  settingsAt(sha: string, nodesAt?: string): Promise<Settings>;
  /** Selects clusters and files for read-only work, which may use the input `root`. Operations always use a commit. */
  select(target: Target, selectors: readonly string[], options?: SelectOptions): Promise<Selection>;
}

interface SelectOptions {
  /** Detects the clusters if there are no settings. */
  readonly mayDetect?: boolean;
  /** Also reads what the commit changes in the settings, for a diff. */
  readonly readsSettingsChange?: boolean;
}

/** The commits that a plan reads. They are pinned once. */
export interface Target {
  /** The commit with the desired config. */
  readonly sha: string;
  /** The head of the default branch. Only its settings decide what is contacted, and which secrets are read. */
  readonly settingsSha: string;
  readonly pullRequest?: number;
  /** The pull request's base branch, if it isn't the default branch. */
  readonly otherBase?: string;
  /** The command is on a merged pull request or an issue, and therefore uses the default branch. */
  readonly isMerged?: boolean;
  /** The last commit of the merged pull request. */
  readonly mergedCommit?: string;
  /** The push removed commits from the default branch. `readBase` never returns a removed commit. */
  readonly isForcePush?: boolean;
  /** The commit is on a branch of the merge queue, which has no pull request. */
  readonly isQueued?: boolean;
  /** False for forks, which never reach secrets or nodes. */
  readonly trusted: boolean;
  /** The commit that an offline diff compares with. */
  readBase(): Promise<string | undefined>;
}

/** The clusters that have a selected node, and the files to render them from. */
export interface Selection {
  readonly target: Target;
  readonly selectors: readonly string[];
  readonly files: RepositoryFiles;
  readonly clusters: readonly Cluster[];
  /** The settings have several clusters, so a command has to name one. */
  readonly hasOthers?: boolean;
  /** The default branch has no settings. Detected or proposed settings are unreviewed, and get no secrets or nodes. */
  readonly isDetected?: boolean;
  /** The clusters detected at the base commit, keyed by their names in `clusters`. Set only without settings. */
  readonly baseClusters?: ReadonlyMap<string, Cluster>;
  /** What the commit's branch changes in the settings. It has no effect on `clusters`. */
  readonly settingsChange?: SettingsChange;
}

/** Gives access to the repository's files and settings. Each commit is opened once. */
export function openJobRepository(
  access: RepositoryAccess,
  { settingsPath: path, root, cluster }: Inputs,
): JobRepository {
  const { github, signal } = access;
  const opened = new Map<string, RepositoryFiles>();

  const filesAt = (sha: string) => once(opened, sha, () => openRepositoryFiles(github, sha));

  // A branch's settings choose the files to render, so they never get the workspace, which may hold secrets.
  const readChange = ({ sha, settingsSha, readBase }: Target) => {
    const openBase = async () => filesAt((await readBase()) ?? sha);
    return readSettingsChange({ head: filesAt(sha), defaultBranch: filesAt(settingsSha), openBase }, { path, signal });
  };

  return {
    ...access,
    settingsPath: path,
    limit: createDiffLimit({ signal, report: reportOverrun }),
    filesAt,
    settingsAt: (sha, nodesAt = sha) => readSettings(filesAt(sha), { path, nodesFrom: filesAt(nodesAt), signal }),
    async select(target, selectors, options) {
      // Never use the workspace for a fork, which could have written the files there.
      const files = root !== undefined && target.trusted ? await openWorkspace(root) : filesAt(target.sha);
      const settingsFiles = target.sha === target.settingsSha ? files : filesAt(target.settingsSha);
      const mayDetect = options?.mayDetect === true && path === defaultSettingsPath;
      const lacksSettings = mayDetect && (await settingsFiles.read(path, { signal })) === undefined;
      const selection = { target, selectors, files, isDetected: lacksSettings };

      // If the default branch has no settings, use those that the commit adds, as the `setup` pull request does.
      // Without those, detect the clusters from the files.
      const addsSettings =
        lacksSettings && target.trusted && (await readSettingsText(files, path, { signal })) !== undefined;
      if (lacksSettings && !addsSettings) {
        const { pairClusters } = await import("../../desired/settings/pair-clusters.ts");
        const base = filesAt((await target.readBase()) ?? target.settingsSha);
        const pairs = await pairClusters({ base, head: files }, { name: cluster, selectors, signal });
        const baseClusters = new Map(pairs.map((pair) => [pair.cluster.name, pair.baseCluster]));
        return { ...selection, clusters: pairs.map((pair) => pair.cluster), baseClusters };
      }

      const hasOwnSettings = options?.readsSettingsChange && !lacksSettings && target.sha !== target.settingsSha;
      const settingsChange = hasOwnSettings ? await readChange(target) : undefined;
      const settings = settingsChange
        ? await readBesideChange(settingsChange, { settingsFiles, files }, { path, signal })
        : await readSettings(addsSettings ? files : settingsFiles, { path, nodesFrom: files, signal });
      const clusters = chooseClusters(settings, { name: cluster, selectors });
      return { ...selection, clusters, settingsChange, hasOthers: settings.clusters.length > 1 };
    },
  };
}

/** Reads the default branch's settings. They can't discover nodes in a cluster whose files the branch has moved. */
async function readBesideChange(
  change: SettingsChange,
  { settingsFiles, files }: Readonly<Record<"settingsFiles" | "files", RepositoryFiles>>,
  options: { readonly path: string; readonly signal: AbortSignal },
): Promise<Settings> {
  const settings = await readSettings(settingsFiles, options);
  const withNodes = (cluster: Cluster) =>
    findChangedSources(change, cluster.name) ? cluster : clusterAt(cluster, files, options);
  return { ...settings, clusters: await Promise.all(settings.clusters.map(withNodes)) };
}

export type PullRequestCommits = Pick<PullRequest, "number" | "headSha" | "baseSha" | "otherBase" | "fork">;

/** Builds the target for a pull request's head. A fork's is untrusted. */
export function pullRequestTarget(
  pull: PullRequestCommits,
  settingsSha: string,
  { github, signal }: JobRepository,
): Target {
  let base: Promise<string> | undefined;
  const readBase = () => {
    base ??= readMergeBase(github, { base: pull.baseSha, head: pull.headSha }, { signal });
    return base;
  };
  const { headSha: sha, number: pullRequest, otherBase } = pull;
  return { sha, settingsSha, pullRequest, otherBase, trusted: !pull.fork, readBase };
}
