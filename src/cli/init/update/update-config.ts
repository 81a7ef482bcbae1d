/**
 * Merges a detected `config` section into the user's existing section (`own`).
 *
 * Settings that are still valid are kept, because the user may have corrected them manually.
 */

import { posix } from "node:path";
import { valueFiles } from "../../../desired/config/node-variables.ts";
import { isUsedBy } from "../../../desired/settings/to-sources.ts";
import { createFinder, type FindFiles, type RawConfig } from "./follow-moves.ts";

/** The base config or one patch. */
type Layer = NonNullable<RawConfig["patches"]>[number];

export interface ConfigMerge {
  readonly own: RawConfig;
  readonly detected: RawConfig;
  /** The patches that the user has assigned to individual nodes. */
  readonly nodePatches: readonly Layer[];
  /** The schematics that were detected for individual nodes. */
  readonly nodeSchematics: readonly string[];
  /** `detected` was guessed from file names, and not read from a recipe. */
  readonly isGuess: boolean;
  /** All files of the repository. */
  readonly paths: readonly string[];
  /** Prefers the detected values even if the user's settings are still valid. */
  readonly force: boolean;
}

/** Returns the `config` section for the current files. TODOs are renewed only if a layer is added or removed. */
export function updateConfig(merge: ConfigMerge): RawConfig {
  const { own, detected, paths, force } = merge;
  const find = createFinder(paths, own);
  const exists = (path: string | undefined) => path !== undefined && find(path).length > 0;
  const chooseFile = (key: "schematic" | "secretsBundle") => {
    if (!exists(own[key])) return detected[key];
    return force && detected[key] ? detected[key] : own[key];
  };
  const mergeFileLists = (key: "envFiles" | "definitionFiles") => [
    ...new Set([...(own[key] ?? []).filter(exists), ...(detected[key] ?? [])]),
  ];

  const layout = (["topf", "talhelper"] as const).find((key) => key in detected) ?? "base";
  const config = {
    ...own,
    generate: undefined,
    topf: detected.topf,
    talhelper: detected.talhelper,
    ...(layout === "base" && updateLayers(merge)),
    schematic: isSchematicSplit(merge) ? detected.schematic : chooseFile("schematic"),
    secretsBundle: chooseFile("secretsBundle"),
    // After a move away from talhelper, drop its talenv files even if they exist, because only talhelper reads them.
    envFiles: own.talhelper && layout !== "talhelper" ? detected.envFiles : mergeFileLists("envFiles"),
    definitionFiles: mergeFileLists("definitionFiles"),
    variables: updateValues(own.variables, detected.variables, { force, exists }),
    definitions: updateValues(own.definitions, detected.definitions, { force, exists }),
  };
  // Empty lists and maps are omitted, unless the user wrote them that way.
  const shouldWrite = ([key, value]: [string, unknown]) =>
    isUsedBy(layout, key) && value !== undefined && (!isEmpty(value) || isEmpty(Object(own)[key]));
  return Object.fromEntries(Object.entries(config).filter(shouldWrite));
}

const isEmpty = (value: unknown) => value instanceof Object && Object.keys(value).length === 0;

/** Checks whether the user's schematic now applies only to some nodes, because other nodes use a new file. */
function isSchematicSplit({ own, detected, nodeSchematics, paths }: ConfigMerge): boolean {
  const filesOf = (config: RawConfig) => createFinder(paths, config)(config.schematic ?? "");
  const [ownFiles, detectedFiles] = [filesOf(own), filesOf(detected)];
  const isStillUsed = ownFiles.every((file) => detectedFiles.includes(file) || nodeSchematics.includes(file));
  return isStillUsed && detectedFiles.some((file) => !ownFiles.includes(file));
}

/**
 * Returns the detected base with the merged patches. Returns `{}` if the user's are up to date and `force` isn't set.
 *
 * For example, the user has the patches `[a, mine, b]`, and the recipe (the script that builds the configs) now applies
 * `[a, new, b]`. The result is `[a, new, mine, b]`.
 */
function updateLayers(merge: ConfigMerge) {
  const layers = compareLayers(merge);
  if (!merge.force && !needsNewLayers(layers, merge)) return {};

  const detectedPatches = layers.detected.filter(({ isBase }) => !isBase);
  const extraPatches = layers.extras.filter(({ isBase }) => !isBase);
  const patches = mergePatches(layers.own, detectedPatches, extraPatches);
  const { base, roleNames } = merge.detected;
  return { base, patches, roleNames, todo: chooseTodos(layers, merge) };
}

interface LayerComparison {
  readonly own: readonly FoundLayer[];
  readonly detected: readonly FoundLayer[];
  /** The user's layers that still exist, but weren't detected. */
  readonly extras: readonly FoundLayer[];
}

function compareLayers(merge: ConfigMerge): LayerComparison {
  const find = createFinder(merge.paths, merge.own);
  const own = listLayers(merge.own, find);
  const nodeLayers = listLayers({ ...merge.own, patches: [...merge.nodePatches] }, find);

  // A patch that the user has assigned only to individual nodes must not become a patch of the whole cluster.
  const isOnlyForNodes = (found: FoundLayer) => !isConfigured(found, own) && isConfigured(found, nodeLayers);
  const allDetected = listLayers(merge.detected, createFinder(merge.paths, merge.detected));
  const detected = allDetected.filter((found) => found.isBase || !isOnlyForNodes(found));
  return { own, detected, extras: own.filter((layer) => !isMissing(layer) && !isDetected(layer, detected)) };
}

function needsNewLayers({ own, detected, extras }: LayerComparison, { isGuess }: ConfigMerge): boolean {
  const ownBase = own.find(({ isBase }) => isBase);
  if (ownBase === undefined) return true;
  // An existing base that the recipe doesn't use is the user's choice, so the base and its patches are kept.
  if (extras.includes(ownBase)) return false;

  const ownFiles = own.flatMap(({ files }) => files);
  const hasNewFile = ({ files }: FoundLayer) => files.some((file) => !ownFiles.includes(file));
  return own.some(isMissing) || (!isGuess && detected.some(hasNewFile));
}

/** Keeps the user's TODOs if files only moved. Otherwise takes the detected ones, except those about `extras`. */
function chooseTodos({ own, detected, extras }: LayerComparison, merge: ConfigMerge) {
  const isNothingAdded = detected.every((found) => isConfigured(found, own));
  const isOnlyMoved = isNothingAdded && own.filter(isMissing).every((layer) => isDetected(layer, detected));
  if (isOnlyMoved) return merge.own.todo;

  const isAnswered = (question: string) => extras.some(({ files }) => files.some((file) => question.includes(file)));
  return merge.detected.todo?.filter((question) => !isAnswered(question));
}

/**
 * Merges the patches in the user's order, because later patches win. A new patch follows its predecessor in the recipe.
 *
 * @param extras the user's patches to keep although they weren't detected
 */
function mergePatches(own: readonly FoundLayer[], detected: readonly FoundLayer[], extras: readonly FoundLayer[]) {
  const kept = own.flatMap((layer) =>
    extras.includes(layer) ? layer : detected.filter((found) => isSameLayer(layer, found)),
  );
  const merged = [...new Set(kept)];
  for (const [index, found] of detected.entries()) {
    const previous = detected[index - 1];
    if (!merged.includes(found)) merged.splice(previous ? merged.indexOf(previous) + 1 : 0, 0, found);
  }
  return merged.map(({ layer }) => layer);
}

interface FoundLayer {
  readonly layer: Layer;
  readonly isBase: boolean;
  /** The existing files that the layer's path matches. Empty for an inline patch. */
  readonly files: readonly string[];
}

function listLayers({ base, patches = [] }: RawConfig, find: FindFiles): readonly FoundLayer[] {
  const layers = base === undefined ? [] : [base, ...patches];
  const filesOf = (layer: Layer) => (typeof layer === "string" ? find(layer) : []);
  return layers.map((layer, index) => ({ layer, isBase: index === 0, files: filesOf(layer) }));
}

/** Checks whether a required path matches no file. A trailing `?` marks an optional path. */
const isMissing = ({ layer, files }: FoundLayer) => typeof layer === "string" && !layer.endsWith("?") && !files.length;

// These two aren't interchangeable, because `isSameLayer` needs to know which layer is the user's.
const isConfigured = (found: FoundLayer, own: readonly FoundLayer[]) => own.some((layer) => isSameLayer(layer, found));
const isDetected = (layer: FoundLayer, detected: readonly FoundLayer[]) =>
  detected.some((found) => isSameLayer(layer, found));

/**
 * Checks whether two layers share a file. If the user's file is missing, compares the file names instead.
 * An inline patch matches nothing. It is kept exactly once, because only files are detected.
 */
function isSameLayer(own: FoundLayer, detected: FoundLayer): boolean {
  if (isMissing(own)) return posix.basename(String(own.layer)) === posix.basename(String(detected.layer));
  return own.files.some((file) => detected.files.includes(file));
}

type Values = Readonly<Record<string, unknown>>;

/**
 * Merges variables or definitions. Adds the detected values, and drops the user's values that read a missing file.
 *
 * `null` marks an unknown value. It is never added, and the user's `null` stays only while the detected one is `null`
 * too. The user's other values take precedence unless `force` is set.
 */
function updateValues(
  own: Values = {},
  detected: Values = {},
  { force, exists }: { readonly force: boolean; readonly exists: (path: string) => boolean },
): Values {
  const allFilesExist = (value: unknown) =>
    [...valueFiles({ variables: {}, definitions: { value: String(value) } })].every(exists);
  const detectedEntries = Object.entries(detected).filter(([, value]) => value !== null);
  const ownEntries = Object.entries(own).filter(([name, value]) =>
    value === null ? detected[name] === null : allFilesExist(value),
  );
  return Object.fromEntries(force ? [...ownEntries, ...detectedEntries] : [...detectedEntries, ...ownEntries]);
}
