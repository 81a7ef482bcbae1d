/** Existing settings come in. The same settings go out, with their layout fitted to today's files. */

import { isDeepStrictEqual } from "node:util";
import pMap from "p-map";
import { parse } from "yaml";
import type { Cluster } from "../../../desired/cluster/cluster.ts";
import type { RawCluster } from "../../../desired/cluster/settings-schema.ts";
import type { RenderContext } from "../../../desired/config/open-render-context.ts";
import { desireNodes } from "../../../desired/layouts/desire-nodes.ts";
import { discoverNodes } from "../../../desired/layouts/discover-nodes.ts";
import { identifyNodes } from "../../../desired/layouts/identify-nodes.ts";
import { formatSettings, type Proposal } from "../../../desired/layouts/proposal.ts";
import { proposeClusters, readProposed } from "../../../desired/settings/propose-clusters.ts";
import { parseSettings } from "../../../desired/settings/read-settings.ts";
import { ignoreUserError, type Note, UserError } from "../../../shared/errors.ts";
import type { ProposedSettings, Survey } from "../propose-settings.ts";
import { editYaml } from "./edit-yaml.ts";
import { createFinder, findNamesake, followMove, sourceOf } from "./follow-move.ts";
import { updateConfig } from "./update-config.ts";
import { hasVariable, listNewNodes, updateNodes } from "./update-nodes.ts";
import { updateVersions } from "./update-versions.ts";

export interface UpdatedSettings extends ProposedSettings {
  /** Where the settings stay different from what was detected. */
  readonly notes: readonly Note[];
}

interface Detected {
  readonly proposal: Proposal;
  /** As a first `init` would write it. */
  readonly settings: RawCluster;
}

interface Update {
  readonly clusters: readonly RawCluster[];
  readonly detected: readonly Detected[];
  readonly paths: readonly string[];
  readonly context: RenderContext;
  readonly force: boolean;
}

/**
 * Fits each cluster's paths, variables and nodes to the repository. It adds no cluster, and keeps all else.
 *
 * @param force takes what was detected even where the settings still fit the files
 * @throws UserError `settings_invalid` if the settings can't be read or edited, `layout_unknown` if a cluster's files
 *   are gone and no others clearly take their place
 */
export async function updateSettings(
  { path, text }: { readonly path: string; readonly text: string },
  survey: Survey,
  { force }: { readonly force: boolean },
): Promise<UpdatedSettings> {
  const { texts, context } = survey;
  const raw = parseSettings(path, text);
  const detected = (await proposeClusters(texts, context)).map(
    (proposal): Detected => ({ proposal, settings: parse(formatSettings([proposal])).clusters[proposal.name] }),
  );
  const paths = [...survey.paths, ...(await findUntracked(text, survey))];
  const update = { clusters: Object.values(raw.clusters), detected, paths, context, force };

  const results = await pMap(Object.entries(raw.clusters), async ([name, own]) => {
    const updating = sourceOf(own) ? updateCluster(name, own, update) : updateVersions(name, raw.clusters, survey);
    return { name, notes: [], newFile: undefined, ...(await updating) };
  });

  const clusters = Object.fromEntries(results.map(({ name, cluster }) => [name, cluster]));
  return {
    text: editYaml(text, { ...raw, clusters }) ?? refuseAliases(path),
    newFiles: results.flatMap(({ newFile }) => newFile ?? []),
    notes: results.flatMap(({ notes }) => notes),
  };
}

/** A file that the settings name isn't gone if Git merely doesn't track it yet. */
async function findUntracked(text: string, { paths, workTree }: Survey): Promise<readonly string[]> {
  const named = [...new Set(text.match(/[\w./-]+\.[a-z]\w*/g))].filter((path) => !paths.includes(path));
  const texts = await pMap(named, (path) => workTree.read(path).catch(ignoreUserError));
  return named.filter((_, index) => texts[index] !== undefined);
}

function refuseAliases(file: string): never {
  throw new UserError(`Cannot update ${file}: a value that has to go is shared through a YAML anchor`, {
    code: "settings_invalid",
    hint: "Replace the aliases under config with their values, and run init again.",
    location: { file },
  });
}

async function updateCluster(name: string, own: RawCluster, update: Update) {
  const { paths, force } = update;
  const find = createFinder(paths, own.config);
  const isGone = find(sourceOf(own)).length === 0;
  const match = findMatch(name, own, update);

  const followed = isGone ? followMove(own, findNewSource(name, own, match, update), find) : own;
  // An owner who keeps the old tool's files may still use them.
  const isTaken = match !== undefined && (isGone || force || isSameTool(own, match.settings));
  const merged = isTaken ? mergeCluster(followed, match.settings, update) : followed;

  const forced = match && mergeCluster(followed, match.settings, { ...update, force: true });
  return {
    cluster: await addMissing(merged, isTaken ? match : undefined, update),
    notes: forced ? noteDifferences(name, merged, forced) : [],
  };
}

/**
 * Finds the detected cluster that the settings mean: the one with the same source, else with the same name.
 *
 * Otherwise one cluster must be left on each side, so that a deleted `staging` can't get the files of `production`.
 */
function findMatch(name: string, own: RawCluster, { clusters, detected }: Update): Detected | undefined {
  const withSourceOf = (cluster: RawCluster) =>
    detected.find(({ settings }) => sourceOf(settings) === sourceOf(cluster));
  const free = detected.filter((found) => !clusters.some((cluster) => withSourceOf(cluster) === found));
  const unmatched = clusters.filter((cluster) => withSourceOf(cluster) === undefined);
  const certain = free.filter(
    ({ proposal }) => free.filter((other) => other.proposal.folder === proposal.folder).length === 1,
  );

  const onlyOne = free.length === 1 && unmatched.length === 1 ? free[0] : undefined;
  return withSourceOf(own) ?? certain.find(({ proposal }) => proposal.name === name) ?? onlyOne;
}

function isSameTool(own: RawCluster, detected: RawCluster): boolean {
  return (
    sourceOf(own) === sourceOf(detected) || (own.config?.base !== undefined && detected.config?.base !== undefined)
  );
}

/** Nothing detects `generate`, or a layout without a recipe and usual names. Their file's name leads to the new folder. */
function findNewSource(name: string, own: RawCluster, match: Detected | undefined, update: Update): string {
  const unclaimed = update.paths.filter((path) => !update.clusters.some((cluster) => sourceOf(cluster) === path));
  const namesake = update.clusters.length === 1 ? findNamesake(sourceOf(own), unclaimed) : undefined;
  const source = match ? sourceOf(match.settings) : namesake;
  if (source !== undefined) return source;

  const found = update.detected.map(({ settings }) => sourceOf(settings)).join(", ") || "no configs";
  throw new UserError(`Cannot tell where the files of ${name} are: ${sourceOf(own)} is gone, and Git has ${found}`, {
    code: "layout_unknown",
    hint: "If Git doesn't track the new files yet, run git add. Otherwise, correct this one path in the settings, and run init again.",
  });
}

function mergeCluster(own: RawCluster, detected: RawCluster, { paths, force }: Update): RawCluster {
  const config = updateConfig({ own: own.config ?? {}, detected: detected.config ?? {}, paths, force });
  const nodes = updateNodes({ ...own, config }, detected.nodes ?? {}, createFinder(paths, config));

  // talhelper and topf take a new variable from the environment. One that has a value in the settings needs no entry.
  const isRead = (name: string) =>
    !hasVariable({ ...own, config }, name) || config.variables?.[name] === `env://${name}`;
  const names = [...(own.secrets?.environment ?? []), ...(detected.secrets?.environment ?? []).filter(isRead)];
  const secrets = names.length === 0 ? own.secrets : { ...own.secrets, environment: [...new Set(names)] };
  return { ...own, config, ...(nodes && { nodes }), ...(secrets && { secrets }) };
}

/** Adds the new nodes to an existing list, and a TODO for each name that a template needs and the recipe doesn't tell. */
async function addMissing(own: RawCluster, match: Detected | undefined, { clusters, context }: Update) {
  const text = JSON.stringify({ clusters: { main: { config: own.config, nodes: own.nodes } } });
  const [cluster] = (await readProposed(text, context.files).catch(ignoreUserError)) ?? [];
  if (cluster === undefined) return own;

  const discovered = await discoverNodes(cluster.config, context.files, context);
  const sharing = [own, ...clusters.filter((other) => sourceOf(other) === sourceOf(own))];
  const nodes = own.nodes && { ...own.nodes, ...listNewNodes(discovered.nodes, match?.settings.nodes ?? {}, sharing) };

  const needed = await findUndefinedNames(cluster, context);
  const complete = (section: "variables" | "definitions", isNeeded: (name: string) => boolean) => {
    const open = Object.entries(match?.proposal.config[section] ?? {}).filter(([name]) => isNeeded(name));
    return open.length === 0 ? {} : { [section]: { ...Object.fromEntries(open), ...own.config?.[section] } };
  };
  const variables = complete("variables", (name) => needed.has(name) && !hasVariable(own, name));
  const definitions = complete("definitions", (name) => needed.has(name));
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
  await desireNodes(cluster, await identifyNodes(cluster, context), { ...context, render }, { concurrency: 8 });
  return names;
}

function noteDifferences(name: string, { config: kept }: RawCluster, { config: forced }: RawCluster) {
  const keys = Object.entries(forced ?? {})
    .filter(([key, value]) => key !== "todo" && !isDeepStrictEqual(value, Object(kept)[key]))
    .map(([key]) => `config.${key}`);
  const note: Note = {
    code: "layout_differs",
    severity: "info",
    message: `For ${name}, init detects other values of ${keys.join(", ")}. Yours stay, because their files still exist`,
    hint: "To see the detected values, run `talos-chatops init --force --dry-run`.",
  };
  return keys.length === 0 ? [] : [note];
}
