import { posix } from "node:path";
import { readRepositoryName } from "../../adapters/workspace/read-remote.ts";
import { onlyTracked } from "../../adapters/workspace/tracked-files.ts";
import { type Cluster, defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import { recordReads } from "../../desired/cluster/repository-files.ts";
import { hasConfigs } from "../../desired/cluster/require-configs.ts";
import type { DesiredState } from "../../desired/config/desired-node.ts";
import { openRenderContext } from "../../desired/config/open-render-context.ts";
import { readProposed } from "../../desired/settings/propose-clusters.ts";
import { readSettingsText } from "../../desired/settings/read-settings-text.ts";
import { desiredTarget } from "../../health/intent.ts";
import { logLine } from "../../report/text/terminal.ts";
import { formatLocation, type Note, UserError } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import { checkDesiredVersion } from "../../talos/validation/check-supported.ts";
import { listVersionFiles } from "../init/find-versions.ts";
import { type ProposedSettings, proposeSettings, withNewFiles } from "../init/propose-settings.ts";
import {
  checkCluster,
  formatFinding,
  hasFailed,
  listBuilt,
  notesOf,
  type ValidationFinding,
} from "../terminal/check-cluster.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { Repository } from "../terminal/open-repository.ts";
import { readLiveCluster } from "../terminal/read-live-cluster.ts";
import { showNotes } from "../terminal/show-error.ts";
import { noteNewerTuppr } from "./note-newer-tuppr.ts";
import type { SetupState } from "./setup-state.ts";

/** The settings that `setup` starts from, with the results of rendering their nodes. */
export interface SetupLayout extends ProposedSettings {
  readonly clusters: readonly Cluster[];
  /** Patterns for a workflow's `paths`. They cover every file that rendering looks for. */
  readonly paths: readonly string[];
  readonly usesSops: boolean;
  /** The nodes that render, by the name of their cluster. */
  readonly nodes: ReadonlyMap<string, readonly DesiredState[]>;
  /** The text of each file that rendering looks for, by path. Undefined for a missing file. */
  readonly used: ReadonlyMap<string, string | undefined>;
}

/**
 * Finds the settings and renders their nodes. Prints the validation results only if a node has an error.
 *
 * Prefers the settings on GitHub, then the local settings, and otherwise detects new settings.
 */
export async function findSetupLayout(call: CommandCall, { files, local }: SetupState): Promise<SetupLayout> {
  const { output } = call;
  const localText = await local.files.read(defaultSettingsPath, call);
  const existing =
    (await files.read(defaultSettingsPath, call)) ?? (await readSettingsText(local.files, defaultSettingsPath, call));
  if (localText !== undefined && localText !== existing) {
    output.say(
      `note: setup uses ${defaultSettingsPath} from GitHub, and your copy differs. Run git pull to update it, or merge your edits if you made any.`,
    );
  }

  // Problems only stop `setup` if it has detected the settings. With existing settings, invalid nodes are just printed.
  const isDetected = existing === undefined;
  const settings = isDetected ? await detectSettings(call, local) : { text: existing, newFiles: [] };
  const planned = withNewFiles(local.files, settings);
  const clusters = await readProposed(settings.text, planned);
  const [openQuestion] = clusters.flatMap(({ config }) => config.todo ?? []);
  if (isDetected && openQuestion !== undefined) {
    output.say(logLine(openQuestion));
    throw incompleteSettingsError();
  }

  const used = new Map<string, string | undefined>();
  const nodes = new Map<string, readonly DesiredState[]>();
  for (const cluster of clusters) {
    const finding = await checkCluster(call, cluster, { ...local, files: recordReads(planned, used) });
    nodes.set(cluster.name, listBuilt(finding));
    const isInvalid = finding.nodes.some(hasFailed);
    if (isInvalid) output.say(formatFinding(finding, output.color.stderr).trimEnd());
    showNotes(await noteNewerTuppr(cluster, listBuilt(finding), local.files, call.signal), output);
    showNotes(noteUnsupported(cluster, listBuilt(finding)), output);
    if (isInvalid && isDetected) throw explainFailure(finding);
  }

  // topf also reads patch folders that don't exist yet. `toPatterns` covers them through the folder of topf.yaml,
  // except in the root, where each needs a placeholder entry.
  const hasRootTopf = clusters.some(({ config: { topf } }) => topf !== undefined && !topf.includes("/"));
  if (hasRootTopf) {
    for (const name of ["all", "control-plane", "worker", "class", "node"]) used.set(`${name}/*`, "");
  }

  // A versions-only cluster needs no SOPS key: encrypted values in a version's file are never decrypted.
  const usesSops =
    clusters.some(hasConfigs) && [...used.values()].some((file = "") => /ENC\[AES256_GCM,|ref\+sops:/.test(file));

  // Also watch other files with versions, so that a pull request's plan can say that they don't affect the nodes.
  const versionFiles = clusters.every(hasConfigs)
    ? []
    : await listVersionFiles(await onlyTracked(local.root, local.files), call);
  const patterns = [...toPatterns([...used.keys()].sort())];
  const uncovered = versionFiles.filter((path) => !patterns.some((pattern) => posix.matchesGlob(path, pattern)));
  return { ...settings, clusters, nodes, used, usesSops, paths: [...patterns, ...uncovered, defaultSettingsPath] };
}

/** Warns once for each version in the repository whose nodes no command would change. */
function noteUnsupported({ name }: Cluster, nodes: readonly DesiredState[]): readonly Note[] {
  const versions = new Set(nodes.map((node) => desiredTarget(node).version));
  return [...versions].flatMap((version) => checkDesiredVersion(name, version));
}

async function detectSettings(call: CommandCall, local: Repository): Promise<ProposedSettings> {
  const context = await openRenderContext(await onlyTracked(local.root, local.files), { signal: call.signal });
  const { text, newFiles, alternative } = await proposeSettings(context, () => readLiveCluster(call, local), {
    workTree: local.files,
    repositoryName: await readRepositoryName(local.root),
  });
  if (alternative) await explainVersionsOnly(call, alternative, local);
  return { text, newFiles };
}

/** Shows why no config of the detected layout can be built, because the cause may be a mistake in one file. */
async function explainVersionsOnly(call: CommandCall, draft: ProposedSettings, local: Repository): Promise<void> {
  const { output } = call;
  try {
    for (const cluster of await readProposed(draft.text, local.files)) {
      output.say(formatFinding(await checkCluster(call, cluster, local), output.color.stderr).trimEnd());
    }
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const { code, message, hint, location } = error;
    showNotes([{ code, severity: "warning", message, hint, location }], output);
  }
  output.say(
    "note: No machine config can be built, so setup will only enable version upgrades. To manage configs too, cancel, fix the problems above, and run setup again.",
  );
}

/** Creates the error for invalid nodes. The error points to the faulty files, unless the settings are incomplete. */
function explainFailure({ nodes }: ValidationFinding): UserError {
  const errors = nodes.flatMap<Pick<Note, "code" | "location">>((node) =>
    node.kind === "failed" ? node.error : notesOf(node).filter(({ severity }) => severity === "error"),
  );
  const isInSettings = errors.some(({ code, location }) =>
    location ? location.file === defaultSettingsPath : code === "settings_invalid",
  );
  if (isInSettings) return incompleteSettingsError();

  const places = new Set(errors.flatMap(({ location }) => (location ? formatLocation(location) : [])));
  return new UserError(`Nothing was changed: found errors in ${shortList([...places], 3) || "the machine configs"}`, {
    code: "layout_unknown",
    hint: "Fix the errors above, then run setup again.",
  });
}

function incompleteSettingsError(): UserError {
  return new UserError("Nothing was changed: the detected settings are incomplete", {
    code: "layout_unknown",
    hint: `Run talos-chatops init and complete ${defaultSettingsPath}. Then run setup again.`,
  });
}

/**
 * Widens paths to patterns for whole folders, so that the file of a new node counts too.
 *
 * `talos/base.yaml` and `talos/nodes/a.yaml` become `talos/**`. In the root, `a.yaml` becomes `*.yaml`.
 */
function toPatterns(paths: readonly string[]): ReadonlySet<string> {
  const folders = paths.map(posix.dirname).toSorted((a, b) => a.length - b.length);
  return new Set(
    paths.map((path) => {
      const folder = folders.find((name) => path.startsWith(`${name}/`));
      if (folder !== undefined) return `${folder}/**`;
      return path.startsWith(".") ? path : `*${posix.extname(path)}`;
    }),
  );
}
