/** Merges a detected `config` into the owner's. What still fits the files stays, because the owner may have corrected it. */

import { posix } from "node:path";
import { valueFiles } from "../../../desired/config/node-variables.ts";
import { isUsedBy } from "../../../desired/settings/read-settings.ts";
import { createFinder, type FindFiles, type RawConfig } from "./follow-move.ts";

type Layer = NonNullable<RawConfig["patches"]>[number];

export interface ConfigMerge {
  readonly own: RawConfig;
  readonly detected: RawConfig;
  /** All files of the repository. */
  readonly paths: readonly string[];
  /** Takes what was detected even where the owner's setting still fits. */
  readonly force: boolean;
}

/** Returns the cluster's `config` for today's files. The open questions are asked again only if a layer comes or goes. */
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
    schematic: choose("schematic"),
    secretsBundle: choose("secretsBundle"),
    envFiles: unite("envFiles"),
    definitionFiles: unite("definitionFiles"),
    variables: updateValues(own.variables, detected.variables, { force, exists }),
    definitions: updateValues(own.definitions, detected.definitions, { force, exists }),
  };
  const isWritten = ([key, value]: [string, unknown]) =>
    isUsedBy(layout, key) && value !== undefined && (!isEmpty(value) || isEmpty(Object(own)[key]));
  return Object.fromEntries(Object.entries(config).filter(isWritten));
}

const isEmpty = (value: unknown) => value instanceof Object && Object.keys(value).length === 0;

/**
 * Takes the detected base and patches if a file is gone or new, and keeps the patches that only the owner has.
 *
 * A base that still exists, and that the recipe doesn't use, is the owner's choice. Its patches stay too.
 */
function updateLayers({ own, detected, paths, force }: ConfigMerge) {
  const ownLayers = listLayers(own, createFinder(paths, own));
  const detectedLayers = listLayers(detected, createFinder(paths, detected));

  const ownFiles = ownLayers.flatMap(({ files }) => files);
  const isNew = ({ files }: FoundLayer) => files.some((file) => !ownFiles.includes(file));
  const isDetected = (layer: FoundLayer) => detectedLayers.some((found) => isSameLayer(layer, found));
  const isExtra = (layer: FoundLayer) => !isGone(layer) && !isDetected(layer);

  const [ownBase, ...ownPatches] = ownLayers;
  const fits = !ownLayers.some(isGone) && !detectedLayers.some(isNew);
  if (!force && ownBase !== undefined && (fits || isExtra(ownBase))) return {};

  // A later patch wins, so each of the owner's stays before the layer that followed it.
  const patches = detectedLayers.slice(1);
  for (const [index, extra] of ownPatches.entries()) {
    if (!isExtra(extra)) continue;
    const next = patches.findIndex((found) => ownPatches.slice(index + 1).some((later) => isSameLayer(later, found)));
    patches.splice(next < 0 ? patches.length : next, 0, extra);
  }

  const isOnlyMoved =
    detectedLayers.every((found) => ownLayers.some((layer) => isSameLayer(layer, found))) &&
    ownLayers.filter(isGone).every(isDetected);
  const extraFiles = ownPatches.filter(isExtra).flatMap(({ files }) => files);
  const questions = detected.todo?.filter((question) => !extraFiles.some((file) => question.includes(file)));
  const todo = isOnlyMoved ? own.todo : questions;
  return { base: detected.base, patches: patches.map(({ layer }) => layer), roleNames: detected.roleNames, todo };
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

/** A layer whose files are gone is known by its file name. */
function isSameLayer(own: FoundLayer, detected: FoundLayer): boolean {
  if (isGone(own)) return posix.basename(String(own.layer)) === posix.basename(String(detected.layer));
  return own.files.some((file) => detected.files.includes(file));
}

type Values = Readonly<Record<string, unknown>>;

/** Adds the names whose values are known. A value that reads a missing file no longer fits. */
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
