/**
 * Merges a detected `config` section into the user's existing section (`own`).
 *
 * Settings that are still valid are kept, because the user may have corrected them manually.
 */

import { posix } from "node:path";
import { valueFiles } from "../../../desired/config/node-variables.ts";
import { isUsedBy } from "../../../desired/settings/read-settings.ts";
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
  const choose = (key: "schematic" | "secretsBundle") =>
    exists(own[key]) && !(force && detected[key]) ? own[key] : detected[key];
  const unite = (key: "envFiles" | "definitionFiles") => [
    ...new Set([...(own[key] ?? []).filter(exists), ...(detected[key] ?? [])]),
  ];

  const layout = (["topf", "talhelper"] as const).find((key) => key in detected) ?? "base";
  const config = {
    ...own,
    generate: undefined,
    topf: detected.topf,
    talhelper: detected.talhelper,
    ...(layout === "base" && updateLayers(merge)),
    schematic: isSchematicSplit(merge) ? detected.schematic : choose("schematic"),
    secretsBundle: choose("secretsBundle"),
    // After a move away from talhelper, drop its talenv files even if they exist, because only talhelper reads them.
    envFiles: own.talhelper && layout !== "talhelper" ? detected.envFiles : unite("envFiles"),
    definitionFiles: unite("definitionFiles"),
    variables: updateValues(own.variables, detected.variables, { force, exists }),
    definitions: updateValues(own.definitions, detected.definitions, { force, exists }),
  };
  const isWritten = ([key, value]: [string, unknown]) =>
    isUsedBy(layout, key) && value !== undefined && (!isEmpty(value) || isEmpty(Object(own)[key]));
  return Object.fromEntries(Object.entries(config).filter(isWritten));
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
 * Returns the detected base and patches if a file is missing or the recipe has a new file, and otherwise `{}`.
 *
 * An existing base that the recipe doesn't use is the user's choice, so the base and its patches are kept. `force`
 * always uses the detected layers.
 */
function updateLayers({ own, detected, nodePatches, isGuess, paths, force }: ConfigMerge) {
  const find = createFinder(paths, own);
  const ownLayers = listLayers(own, find);
  const isKnown = (found: FoundLayer, layers = ownLayers) => layers.some((layer) => isSameLayer(layer, found));
  const ofNodes = listLayers({ ...own, patches: [...nodePatches] }, find);
  const detectedLayers = listLayers(detected, createFinder(paths, detected)).filter(
    (found, index) => index === 0 || isKnown(found) || !isKnown(found, ofNodes),
  );

  const ownFiles = ownLayers.flatMap(({ files }) => files);
  const isNew = ({ files }: FoundLayer) => !isGuess && files.some((file) => !ownFiles.includes(file));
  const isDetected = (layer: FoundLayer) => detectedLayers.some((found) => isSameLayer(layer, found));
  const extras = ownLayers.filter((layer) => !isGone(layer) && !isDetected(layer));

  const [ownBase] = ownLayers;
  const fits = !ownLayers.some(isGone) && !detectedLayers.some(isNew);
  if (!force && ownBase !== undefined && (fits || extras.includes(ownBase))) return {};

  const patches = mergePatches(
    ownLayers,
    detectedLayers.slice(1),
    extras.filter((layer) => layer !== ownBase),
  );
  const isOnlyMoved = detectedLayers.every((found) => isKnown(found)) && ownLayers.filter(isGone).every(isDetected);
  const isAnswered = (question: string) => extras.some(({ files }) => files.some((file) => question.includes(file)));
  const todo = isOnlyMoved ? own.todo : detected.todo?.filter((question) => !isAnswered(question));
  return { base: detected.base, patches, roleNames: detected.roleNames, todo };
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
  readonly files: readonly string[];
}

function listLayers({ base, patches = [] }: RawConfig, find: FindFiles): readonly FoundLayer[] {
  const layers = base === undefined ? [] : [base, ...patches];
  return layers.map((layer) => ({ layer, files: typeof layer === "string" ? find(layer) : [] }));
}

const isGone = ({ layer, files }: FoundLayer) => typeof layer === "string" && !layer.endsWith("?") && !files.length;

/** Checks whether two layers share a file. If the user's file is missing, compares the file names instead. */
function isSameLayer(own: FoundLayer, detected: FoundLayer): boolean {
  if (isGone(own)) return posix.basename(String(own.layer)) === posix.basename(String(detected.layer));
  return own.files.some((file) => detected.files.includes(file));
}

type Values = Readonly<Record<string, unknown>>;

/**
 * Merges variables or definitions. Adds the detected values, and drops the user's values that read a missing file.
 *
 * `null` marks an unknown value. The user's values take precedence unless `force` is set.
 */
function updateValues(
  own: Values = {},
  detected: Values = {},
  { force, exists }: { readonly force: boolean; readonly exists: (path: string) => boolean },
): Values {
  const fits = (value: unknown) =>
    [...valueFiles({ variables: {}, definitions: { value: String(value) } })].every(exists);
  const known = Object.entries(detected).filter(([, value]) => value !== null);
  const kept = Object.entries(own).filter(([name, value]) => (value === null ? detected[name] === null : fits(value)));
  return Object.fromEntries(force ? [...kept, ...known] : [...known, ...kept]);
}
