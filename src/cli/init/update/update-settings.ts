/** Updates existing settings to match the current files. In this folder, `own` means the user's existing settings. */

import { isDeepStrictEqual } from "node:util";
import pMap from "p-map";
import { parse } from "yaml";
import type { Cluster } from "../../../desired/cluster/cluster.ts";
import type { RawCluster } from "../../../desired/cluster/settings-schema.ts";
import type { RenderContext } from "../../../desired/config/open-render-context.ts";
import { desireNodes } from "../../../desired/layouts/desire-nodes.ts";
import { discoverNodes } from "../../../desired/layouts/discover-nodes.ts";
import { identifyNodes } from "../../../desired/layouts/identify-nodes.ts";
import { formatSettings } from "../../../desired/layouts/proposal.ts";
import { parseSettings } from "../../../desired/settings/parse-settings.ts";
import { proposeClusters, readProposed } from "../../../desired/settings/propose-clusters.ts";
import { ignoreUserError, type Note, UserError } from "../../../shared/errors.ts";
import type { ProposedSettings, Survey } from "../propose-settings.ts";
import { editYaml } from "./edit-yaml.ts";
import { type Detected, findMatch } from "./find-match.ts";
import { createFinder, followMoves, listMissing, type ReadRemoval, sourceOf } from "./follow-moves.ts";
import { updateConfig } from "./update-config.ts";
import { hasVariable, listNewNodes, updateNodes } from "./update-nodes.ts";
import { updateSecrets } from "./update-secrets.ts";
import { updateVersions } from "./update-versions.ts";

export interface UpdatedSettings extends ProposedSettings {
  /** Notes about removed paths, and about values that were kept although different values were detected. */
  readonly notes: readonly Note[];
}

interface Update {
  readonly clusters: readonly RawCluster[];
  readonly detected: readonly Detected[];
  readonly paths: readonly string[];
  readonly context: RenderContext;
  readonly force: boolean;
  readonly readRemoval: ReadRemoval;
}

/**
 * Updates each cluster's paths, variables and nodes. Never adds a cluster, and preserves the other settings.
 *
 * @param force prefers the detected values even if the user's settings are still valid
 * @throws UserError `settings_invalid` if the settings can't be read or edited, or `layout_unknown` if a cluster's
 * files are missing and have no clear replacement
 */
export async function updateSettings(
  { path, text }: { readonly path: string; readonly text: string },
  survey: Survey,
  { force, readRemoval }: Pick<Update, "force" | "readRemoval">,
): Promise<UpdatedSettings> {
  const { texts, context } = survey;
  const raw = parseSettings(path, text);
  const detected = (await proposeClusters(texts, context)).map(
    (proposal): Detected => ({ proposal, settings: parse(formatSettings([proposal])).clusters[proposal.name] }),
  );
  const paths = [...survey.paths, ...(await findUntracked(text, survey))];
  const withMovedPaths = await followMoves(raw.clusters, paths, readRemoval);
  const update = { clusters: Object.values(withMovedPaths), detected, paths, context, force, readRemoval };

  const results = await pMap(Object.entries(withMovedPaths), async ([name, own]) => {
    const managesConfigs = sourceOf(own) !== "";
    const updating = managesConfigs ? updateCluster(name, own, update) : updateVersions(name, withMovedPaths, survey);
    return { name, notes: [], newFile: undefined, ...(await updating) };
  });

  const clusters = Object.fromEntries(results.map(({ name, cluster }) => [name, cluster]));
  return {
    text: editYaml(text, { ...raw, clusters }) ?? refuseAliases(path),
    newFiles: results.flatMap(({ newFile }) => newFile ?? []),
    notes: results.flatMap(({ notes }) => notes),
  };
}

/** Lists the untracked files that the settings mention, so that they aren't mistaken for deleted files. */
async function findUntracked(text: string, { paths, workTree }: Survey): Promise<readonly string[]> {
  const pathWithExtension = /[\w./-]+\.[a-z]\w*/g;
  const named = [...new Set(text.match(pathWithExtension))].filter((path) => !paths.includes(path));
  const texts = await pMap(named, (path) => workTree.read(path).catch(ignoreUserError));
  return named.filter((_, index) => texts[index] !== undefined);
}

function refuseAliases(file: string): never {
  throw new UserError(`Cannot update ${file}: a value that must be removed is shared through a YAML anchor`, {
    code: "settings_invalid",
    hint: "Replace the aliases under config with their values, and run init again.",
    location: { file },
  });
}

async function updateCluster(name: string, own: RawCluster, update: Update) {
  const { paths, force } = update;
  const isGone = createFinder(paths, own.config)(sourceOf(own)).length === 0;
  const match = await findMatch(name, own, { ...update, isGone });
  if (isGone && match === undefined) throw missingFilesError(name, own, update);

  // Don't switch to another tool while the old tool's files exist, because the user may still use them.
  const usesMatch = match !== undefined && (isGone || force || isSameTool(own, match.settings));
  const merged = usesMatch ? mergeCluster(own, match, update) : own;

  // This merge is never saved. It only tells the user what `--force` would change.
  const forced = match && mergeCluster(own, match, { ...update, force: true });
  return {
    cluster: await addNodesAndVariables(merged, usesMatch ? match : undefined, update),
    notes: [...noteDropped(own, merged, paths), ...(forced ? noteDifferences(name, merged, forced) : [])],
  };
}

/** Checks for the same source file. Any two `base` templates also count as the same tool. */
function isSameTool(own: RawCluster, detected: RawCluster): boolean {
  const bothUseBase = own.config?.base !== undefined && detected.config?.base !== undefined;
  return bothUseBase || sourceOf(own) === sourceOf(detected);
}

function missingFilesError(name: string, own: RawCluster, { detected }: Update): UserError {
  const found = detected.map(({ settings }) => sourceOf(settings)).join(", ") || "no configs";
  return new UserError(
    `Cannot determine where the files of ${name} are: ${sourceOf(own)} no longer exists, and the repository contains ${found}`,
    {
      code: "layout_unknown",
      hint: "If Git doesn't track the new files yet, run git add. Otherwise, correct this path in the settings, and run init again.",
    },
  );
}

function mergeCluster(
  own: RawCluster,
  { settings: detected, proposal }: Detected,
  { paths, force }: Update,
): RawCluster {
  const nodePatches = Object.values(own.nodes ?? {}).flatMap((node) => node?.patches ?? []);
  const isGuess = proposal.offline?.isGuess === true;
  const config = updateConfig({
    own: own.config ?? {},
    detected: detected.config ?? {},
    nodePatches,
    nodeSchematics: proposal.nodes.flatMap(({ schematic }) => schematic ?? []),
    isGuess,
    paths,
    force,
  });
  const nodes = updateNodes({ ...own, config }, detected.nodes ?? {}, createFinder(paths, config));
  const secrets = updateSecrets({ ...own, config }, detected.secrets);
  return { ...own, config, ...(nodes && { nodes }), ...(secrets && { secrets }) };
}

/** Adds new nodes to an existing list, and the detected entry (a value or a TODO) of each undefined variable. */
async function addNodesAndVariables(own: RawCluster, match: Detected | undefined, { clusters, context }: Update) {
  // Parse the cluster as a settings file of its own, to get the form that can be rendered. JSON is valid YAML.
  const text = JSON.stringify({ clusters: { main: { config: own.config, nodes: own.nodes } } });
  const [cluster] = (await readProposed(text, context.files).catch(ignoreUserError)) ?? [];
  if (cluster === undefined) return own;

  const discovered = await discoverNodes(cluster.config, context.files, context);
  const clustersWithSameSource = [own, ...clusters.filter((other) => sourceOf(other) === sourceOf(own))];
  const nodes = own.nodes && {
    ...own.nodes,
    ...listNewNodes(discovered.nodes, match?.settings.nodes ?? {}, clustersWithSameSource),
  };

  const undefinedNames = await findUndefinedNames(cluster, context);
  const completeSection = (section: "variables" | "definitions", isNeeded: (name: string) => boolean) => {
    const missingEntries = Object.entries(match?.proposal.config[section] ?? {}).filter(([name]) => isNeeded(name));
    return missingEntries.length === 0
      ? {}
      : { [section]: { ...Object.fromEntries(missingEntries), ...own.config?.[section] } };
  };
  const variables = completeSection("variables", (name) => undefinedNames.has(name) && !hasVariable(own, name));
  const definitions = completeSection("definitions", (name) => undefinedNames.has(name));
  return { ...own, config: { ...own.config, ...variables, ...definitions }, nodes };
}

/** Lists the undefined names for which the templates have no default, without `ENV.`. */
async function findUndefinedNames(cluster: Cluster, source: RenderContext): Promise<ReadonlySet<string>> {
  const names = new Set<string>();
  const render: RenderContext["render"] = async (file, values) => {
    const rendered = await source.render(file, { ...values, strict: false });
    for (const { name, use } of rendered.blanks ?? []) if (use !== "optional") names.add(name.replace(/^ENV\./, ""));
    return rendered;
  };

  const context = { ...source, allowsPlaceholders: true };
  await desireNodes(cluster, await identifyNodes(cluster, context), { ...context, render });
  return names;
}

function noteDropped(own: RawCluster, merged: RawCluster, paths: readonly string[]): readonly Note[] {
  const stillMissing = listMissing(merged, paths);
  const dropped = listMissing(own, paths).filter((path) => !stillMissing.includes(path));
  const message = `Removed ${dropped.join(", ")} from the settings, because Git doesn't track these files`;
  const hint = "Before you push, run `talos-chatops diff` to check that no config would be removed from the nodes.";
  return dropped.length === 0 ? [] : [{ code: "path_dropped", severity: "warning", message, hint }];
}

function noteDifferences(name: string, { config: kept }: RawCluster, { config: forced }: RawCluster) {
  const keys = Object.entries(forced ?? {})
    .filter(([key, value]) => key !== "todo" && !isDeepStrictEqual(value, Object(kept)[key]))
    .map(([key]) => `config.${key}`);
  const note: Note = {
    code: "layout_differs",
    severity: "info",
    message: `For ${name}, init detected different values for ${keys.join(", ")}. Your values were kept, because their files still exist`,
    hint: "To see the detected values, run `talos-chatops init --force --dry-run`.",
  };
  return keys.length === 0 ? [] : [note];
}
