/** Finds the lines in the repository that have to change after a Kubernetes upgrade. */

import { type Cluster, defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { hasConfigs } from "../../desired/cluster/require-configs.ts";
import type { DesiredVersion } from "../../desired/config/desired-node.ts";
import { valueFiles } from "../../desired/config/node-variables.ts";
import { builtOf, type DesiredResult } from "../../desired/layouts/desire-nodes.ts";
import { asRelease } from "../../desired/layouts/versions/read-versions.ts";
import { once } from "../../shared/memoize.ts";
import { imageOf, imagePlace, versionOf } from "../../talos/images/kubernetes-images.ts";
import { type ConfigNode, childrenOf } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import type { SuggestedChange } from "../state/operation.ts";
import type { KubernetesPlan } from "./plan-kubernetes.ts";

export interface RepositorySources {
  readonly cluster: Cluster;
  readonly files: RepositoryFiles;
  readonly desired: readonly DesiredResult[];
  /** Renders an edited repository, to verify a suggestion. */
  render(cluster: Cluster, files: RepositoryFiles): Promise<readonly DesiredResult[]>;
}

export interface OutdatedImage {
  /** The config path, such as `cluster.apiServer.image`. */
  readonly path: string;
  /** The repository's current value, or undefined if it isn't set. */
  readonly before: string | undefined;
  readonly after: string;
  readonly file: string | undefined;
  readonly line: number | undefined;
}

/** Lists the planned images that the repository doesn't set to the target version. */
export function outdatedImages(
  { to, nodes }: KubernetesPlan,
  cluster: Cluster,
  desired: readonly DesiredResult[],
): readonly OutdatedImage[] {
  const states = desired.flatMap(builtOf);
  if (!hasConfigs(cluster)) return outdatedVersion(to, states[0]?.versions?.kubernetes);

  const configs = new Map(states.map(({ node, config }) => [node.name, config]));
  return nodes.flatMap(({ intent: { node }, targets }) =>
    targets.flatMap(({ component, image }): readonly OutdatedImage[] => {
      const config: MachineConfig = configs.get(node.name) ?? { documents: [] };
      const { title, node: written } = imagePlace(config, component);
      if (versionOf(written?.text) === to) return [];

      const after = written === undefined ? image : imageOf(component, to, written.text);
      const { file, line } = written?.origin ?? {};
      return [{ path: title, before: written?.text, after, file, line }];
    }),
  );
}

function outdatedVersion(to: string, written: DesiredVersion | undefined): readonly OutdatedImage[] {
  if (written === undefined || written.version === to) return [];
  const { version, location } = written;
  return [{ path: "versions.kubernetes", before: version, after: to, ...location }];
}

/**
 * Suggests edits that update the repository to the new version. `unplaced` lists the values that the edits miss.
 * @returns undefined if the repository is up to date
 */
export async function suggestChange(
  plan: KubernetesPlan,
  repository: RepositorySources,
): Promise<SuggestedChange | undefined> {
  const outdated = outdatedImages(plan, repository.cluster, repository.desired);
  if (outdated.length === 0) return undefined;

  const changes = await findChanges(plan.to, outdated, repository);
  const remaining = outdatedImages(plan, repository.cluster, await renderWith(plan.to, changes, outdated, repository));
  const values = new Map(remaining.map(({ path, after }) => [`${path} ${after}`, { path, value: after }]));
  return { changes, unplaced: [...values.values()] };
}

/** Extracts the version from an image reference or a plain version. */
const versionIn = (value: string | undefined) => versionOf(value) ?? asRelease(value);

type Change = SuggestedChange["changes"][number];

/** Finds the lines to edit: the image's own line, or else the lines that define its template variables. */
async function findChanges(
  to: string,
  outdated: readonly OutdatedImage[],
  { cluster, files, desired }: RepositorySources,
): Promise<readonly Change[]> {
  const cache = new Map<string, Promise<readonly string[]>>();
  const linesOf = (file: string) => once(cache, file, async () => ((await files.read(file)) ?? "").split("\n"));

  const dataFiles = [...valueFiles(cluster.config), ...(cluster.config.definitionFiles ?? [])];
  const values = { ...cluster.config.variables, ...cluster.config.definitions };
  const candidates = [...new Set([...desired.flatMap(filesOf), ...dataFiles, defaultSettingsPath])];

  const changes = new Map<string, Change>();
  const suggestIfChanged = (file: string, line: number, before: string, oldVersion: string) => {
    const after = withVersion(before, oldVersion, to);
    if (after !== before) changes.set(`${file}:${line}`, { file, line, before, after });
  };

  for (const { file, line, before: value } of outdated) {
    const oldVersion = versionIn(value);
    if (file === undefined || line === undefined || oldVersion === undefined) continue;

    const sourceLine = (await linesOf(file))[line - 1] ?? "";
    if (withVersion(sourceLine, oldVersion, to) !== sourceLine) {
      suggestIfChanged(file, line, sourceLine, oldVersion);
      continue;
    }

    // A variable's value can itself be a template, such as `{{ versions.kubernetes }}`. Look for its last name too.
    const names = variablesIn(sourceLine).flatMap((name) => [name, ...variablesIn(String(values[name])).slice(-1)]);
    for (const candidate of candidates) {
      for (const [index, text] of (await linesOf(candidate)).entries()) {
        if (names.some((name) => hasWord(text, name))) suggestIfChanged(candidate, index + 1, text, oldVersion);
      }
    }
  }

  return [...changes.values()].toSorted((a, b) => a.file.localeCompare(b.file) || a.line - b.line);
}

/** Lists the files that a node's config was rendered from. */
function filesOf(result: DesiredResult): readonly string[] {
  if (result.kind === "failed") return [];
  return (result.desired.config?.documents ?? []).flatMap(({ root }) => originFiles(root));
}

function originFiles(node: ConfigNode): readonly string[] {
  const below = [...childrenOf(node)].flatMap(([, child]) => originFiles(child));
  return node.origin === undefined ? below : [node.origin.file, ...below];
}

/** Replaces a whole version, with or without `v`. Drops the digest, which belongs to the old image. */
function withVersion(text: string, old: string, to: string): string {
  const from = RegExp.escape(old.replace(/^v/, ""));
  // 1.34.1 must not match inside 11.34.1, 1.34.10 or 1.34.1.2.
  const pattern = new RegExp(`(?<![\\d.])${from}(?![\\d]|\\.\\d)(@sha256:[0-9a-f]{64})?`, "g");
  return text.replaceAll(pattern, to.replace(/^v/, ""));
}

/** Lists the names in a line's template expressions, such as `VERSION` in `{{ ENV.VERSION }}`. */
function variablesIn(line: string): readonly string[] {
  return [...line.matchAll(/\{\{(.*?)\}\}/g)].flatMap(([, expression = ""]) =>
    [...expression.matchAll(/[A-Za-z_]\w*/g)].map(([name]) => name).filter((name) => name !== "ENV"),
  );
}

const hasWord = (text: string, word: string): boolean => new RegExp(`(?<!\\w)${word}(?!\\w)`).test(text);

/**
 * Renders the repository as it would be with the changes.
 *
 * Variables in the settings are edited in memory instead of reloaded, because only the default branch's settings are
 * trusted.
 */
async function renderWith(
  to: string,
  changes: readonly Change[],
  outdated: readonly OutdatedImage[],
  { cluster, files, render }: RepositorySources,
): Promise<readonly DesiredResult[]> {
  const editedFiles: RepositoryFiles = {
    revision: files.revision,
    read: async (path, options) => {
      const text = await files.read(path, options);
      return text === undefined ? undefined : applyChanges(text, changes, path);
    },
    list: (directory, options) => files.list(directory, options),
  };

  const settingsChanges = changes.filter(({ file }) => file === defaultSettingsPath);
  if (settingsChanges.length === 0) return render(cluster, editedFiles);

  const oldVersions = new Set(outdated.flatMap(({ before }) => versionIn(before) ?? []));
  const replaceIn = <T>(values: Readonly<Record<string, T | string>>): Readonly<Record<string, T | string>> =>
    Object.fromEntries(
      Object.entries(values).map(([name, value]) => {
        const isOnEditedLine = settingsChanges.some(({ before }) => hasWord(before, name));
        if (!isOnEditedLine || typeof value !== "string") return [name, value];
        return [name, [...oldVersions].reduce<string>((text, version) => withVersion(text, version, to), value)];
      }),
    );

  const { variables, definitions } = cluster.config;
  const config = { ...cluster.config, variables: replaceIn(variables), definitions: replaceIn(definitions) };
  const nodes = cluster.nodes.map((node) => ({ ...node, variables: replaceIn(node.variables) }));
  return render({ ...cluster, config, nodes }, editedFiles);
}

function applyChanges(text: string, changes: readonly Change[], path: string): string {
  const newLines = new Map(changes.filter(({ file }) => file === path).map(({ line, after }) => [line, after]));
  return text
    .split("\n")
    .map((line, index) => newLines.get(index + 1) ?? line)
    .join("\n");
}
