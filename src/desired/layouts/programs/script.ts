import { buildsConfigs, isScript } from "../../config/build-scripts.ts";
import type { Texts } from "../../recipes/trace.ts";
import { filesWith, type IsInput, referencedBy } from "./program.ts";

const sourceFile = /\.(py|go|ts|js|mjs|nix|ps1|nu|rb|cue|jsonnet|k)$/;
/** Matches a file from `talosctl gen config` with one more extension, such as `worker.yaml.enc`. */
const generatedName = /(^|\/)(controlplane\.ya?ml|worker\.ya?ml|talosconfig)\.\w+$/;
const talosFolder = /(^|\/)\.?talos([-_]?(linux|os|configs?|clusters?))?\//i;
const appOrHiddenFile = /(^|\/)apps\/|\/\.[^/]+$/;
const anyPath = /^/;

/** Finds the files that config-building scripts refer to. They can hold values even though no layout reads them. */
export function findScriptInputs(texts: Texts): IsInput {
  const scripts = findScripts(texts);
  const isReferenced = referencedBy(scripts, texts);
  return (path) => !scripts.includes(path) && isReferenced(path);
}

/** Finds the possible inputs of an unknown layout: config-building scripts, and files with Talos-related paths. */
export function findUnknownInputs(texts: Texts): IsInput {
  const scripts = findScripts(texts);
  return (path) =>
    scripts.includes(path) || generatedName.test(path) || (talosFolder.test(path) && !appOrHiddenFile.test(path));
}

function findScripts(texts: Texts): readonly string[] {
  return filesWith(texts, anyPath, buildsConfigs).filter((file) => isScript(file) || sourceFile.test(file));
}
