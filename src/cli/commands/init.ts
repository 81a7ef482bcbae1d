import { join } from "node:path";
import pMap from "p-map";
import { readWorkflows } from "../../adapters/github/read-workflow.ts";
import { readRepositoryName } from "../../adapters/workspace/read-remote.ts";
import { readRemoval } from "../../adapters/workspace/read-removal.ts";
import { listUntracked, onlyTracked } from "../../adapters/workspace/tracked-files.ts";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import { type Cluster, defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import { recordReads } from "../../desired/cluster/repository-files.ts";
import { hasConfigs } from "../../desired/cluster/require-configs.ts";
import { openRenderContext, type RenderContext } from "../../desired/config/open-render-context.ts";
import { noteUnwatchedFiles } from "../../desired/layouts/unwatched-files.ts";
import { readProposed } from "../../desired/settings/propose-clusters.ts";
import { readSettingsText } from "../../desired/settings/read-settings-text.ts";
import { logText } from "../../shared/plain-text.ts";
import { findUpgraders } from "../init/find-upgraders.ts";
import { noteUnreadFiles } from "../init/note-unread-files.ts";
import { noteUnstagedFiles } from "../init/note-unstaged-files.ts";
import {
  type InitialSettings,
  type ProposedSettings,
  proposeSettings,
  surveyRepository,
  withNewFiles,
} from "../init/propose-settings.ts";
import { type UpdatedSettings, updateSettings } from "../init/update/update-settings.ts";
import { checkRules } from "../setup/renovate/check-rules.ts";
import { updateRules } from "../setup/renovate/update-rules.ts";
import { checkCluster, describeFinding, formatFinding, listBuilt } from "../terminal/check-cluster.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { formatDiff } from "../terminal/format-diff.ts";
import { openRepository, type Repository, settingsPath } from "../terminal/open-repository.ts";
import { readLiveCluster } from "../terminal/read-live-cluster.ts";
import { formatNote } from "../terminal/show-error.ts";

/** Creates the settings file, or updates the settings and our Renovate rules. Then lists what is missing. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { options, output, signal } = call;
  const repository = await openRepository(call);
  const { root, files } = repository;
  const path = settingsPath(call, root);
  const old = await readSettingsText(files, path, call);
  const edited = new Set<string>();
  const context = await openRenderContext(await onlyTracked(root, files, edited), { signal });
  const settings = await findSettings(call, repository, context, { path, old });
  const { text, newFiles, alternative, notes = [] } = settings;
  const clusters = await readProposed(text, files);

  const { findings, used, layout } = await checkClusters(call, clusters, repository, settings);
  const ownPaths = [path, ...newFiles.map((file) => file.path)];
  const unstaged = [...edited, ...(await listUntracked(root))].filter((file) => !ownPaths.includes(file));
  // Settings at another path are only a draft, so they must not change Renovate's rules.
  const renovate = layout && path === defaultSettingsPath ? await updateRules(repository, layout, call) : undefined;

  // Write the settings last, so that they never refer to a missing file.
  const changed = [...newFiles, ...(renovate ? [renovate] : []), ...(text === old ? [] : [{ path, text }])];
  const rules = await checkRules(withNewFiles(files, { newFiles: changed }), call);
  if (!options.flag("dryRun")) {
    for (const file of changed) await writeFileAtomically(join(root, file.path), file.text, { replace: true });
  }

  const warnings = [
    ...(await noteUnstagedFiles(unstaged, used, { files, signal })),
    ...notes,
    ...(layout ? await noteUnreadFiles(clusters, layout.used, context, path) : []),
    ...(await findUpgraders(context.files, signal, rules)),
    ...rules.notes,
    ...noteUnwatchedFiles(await readWorkflows(files, call), clusters),
  ];
  const questions = clusters.flatMap(({ config }) => config.todo ?? []);
  const results = findings.map(describeFinding);
  const complete = questions.length === 0 && results.every(({ nodes }) => nodes.every(({ ok }) => ok));

  if (output.json) {
    output.writeJson({ path, text, newFiles, renovate, alternative, complete, questions, warnings, clusters: results });
    return 0;
  }

  showSettings(call, { path, old }, settings);
  if (renovate) showUpdate(call, renovate);
  const passedLabel = questions.length > 0 ? "open" : "ok";
  for (const finding of findings) output.say(formatFinding(finding, output.color.stderr, passedLabel));
  for (const warning of warnings) output.say(formatNote(warning, output.color.stderr));
  for (const question of questions) output.say(`todo: ${logText(question)}`);

  const managesConfigs = clusters.some(hasConfigs);
  if (old === undefined && !managesConfigs) output.say(describeVersionsOnly(settings));
  output.say(describeNextStep({ complete, managesConfigs }));
  return 0;
}

interface SettingsFile {
  readonly path: string;
  /** The file's text before this run. Undefined if the file doesn't exist. */
  readonly old: string | undefined;
}

/** New settings may have an `alternative`, and updated settings have `notes`. */
type FoundSettings = ProposedSettings & Partial<InitialSettings & UpdatedSettings>;

async function findSettings(
  call: CommandCall,
  repository: Repository,
  context: RenderContext,
  { path, old }: SettingsFile,
): Promise<FoundSettings> {
  const { root, files: workTree } = repository;
  const readLive = () => readLiveCluster(call, repository);
  if (old === undefined)
    return proposeSettings(context, readLive, { workTree, repositoryName: await readRepositoryName(root) });

  const survey = await surveyRepository(context, readLive, workTree);
  return updateSettings({ path, text: old }, survey, {
    force: call.options.flag("force"),
    readRemoval: (missingPath) => readRemoval(root, toGlob(missingPath)),
  });
}

/** Converts a path from the settings to a glob: `nodes/{node}.yaml?` (optional) becomes `nodes/*.yaml`. */
function toGlob(path: string): string {
  return path.replace(/\{\w+\}/g, "*").replace("?", "");
}

/**
 * Renders and validates the nodes of all clusters.
 *
 * `layout` has each cluster's nodes and the files that they `used`. It is undefined unless every node renders, because
 * a failed node may not have read all its files.
 */
async function checkClusters(
  call: CommandCall,
  clusters: readonly Cluster[],
  local: Repository,
  { newFiles }: FoundSettings,
) {
  const used = new Map<string, string | undefined>();
  const files = recordReads(withNewFiles(local.files, { newFiles }), used);
  const withNodes = clusters.filter(({ nodes }) => nodes.length > 0);
  // Ignore the open questions in `config.todo`, which would hide other problems.
  const findings = await pMap(withNodes, (cluster) =>
    checkCluster(call, { ...cluster, config: { ...cluster.config, todo: [] } }, { root: local.root, files }),
  );

  const nodes = new Map(findings.map((finding) => [finding.cluster, listBuilt(finding)]));
  const allRender = clusters.every((cluster) => nodes.get(cluster.name)?.length === cluster.nodes.length);
  return { findings, used, layout: allRender ? { nodes, used, newFiles } : undefined };
}

function showSettings(call: CommandCall, { path, old }: SettingsFile, { text, newFiles }: FoundSettings): void {
  const { options, output } = call;
  const isDryRun = options.flag("dryRun");

  if (old === undefined) {
    if (!isDryRun) output.say(logText(text));
    output.write(isDryRun ? text : `wrote ${path}\n`);
  } else if (old === text) {
    output.write(`${path} is unchanged. To include new files, run git add first.\n`);
  } else {
    showUpdate(call, { path, old, text });
  }
  for (const file of newFiles) output.say(describeNewFile(file, isDryRun));
}

function showUpdate(call: CommandCall, file: Readonly<Record<"path" | "old" | "text", string>>): void {
  call.output.write(formatDiff(call, file));
  if (!call.options.flag("dryRun")) call.output.write(`updated ${file.path}\n`);
}

function describeNewFile({ path, text }: InitialSettings["newFiles"][number], isDryRun: boolean): string {
  const lead = isDryRun ? `init would also write ${path}` : `wrote ${path}. Commit it too`;
  return `${lead}. setup asks whether Renovate should update it.\n${logText(text)}`;
}

function describeNextStep({ complete, managesConfigs }: Record<"complete" | "managesConfigs", boolean>): string {
  if (!complete) return "The setup isn't complete. Fix the problems above, then run: talos-chatops validate";
  return `${managesConfigs ? "Every node renders." : "The settings are complete."} Next: talos-chatops diff`;
}

/** Explains which commands work when only versions are managed, and how to add the configs. */
function describeVersionsOnly({ alternative }: FoundSettings): string {
  const works = "With versions only, you can use diff, status, upgrade, upgrade-k8s, sync, reboot and etcd snapshot.";
  const next =
    "apply and new nodes need the configs. For talosctl gen config, use the setting config.generate: see docs/guides/layouts.md#add-configs.";
  const draft =
    "\ninit found configs, but can't build them yet. For a draft of their settings, run: talos-chatops init --config draft.yaml --dry-run --json | jq -r .alternative.text";
  return `\n${works}\n${next}${alternative ? draft : ""}`;
}
