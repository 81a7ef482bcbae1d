import { buildsConfigs, isScript } from "../../config/talos-files.ts";
import type { Texts } from "../../recipes/trace.ts";
import { filesWith, type IsInput, namedBy } from "./program.ts";

const code = /\.(py|go|ts|js|mjs|nix|ps1|nu|rb|cue|jsonnet|k)$/;
const generatedName = /(^|\/)(controlplane\.ya?ml|worker\.ya?ml|talosconfig)\.\w+$/;
const talosFolder = /(^|\/)\.?talos([-_]?(linux|os|configs?|clusters?))?\//i;

/** The files that a script names can hold values for its commands, although no layout reads them. */
export function findScriptInputs(texts: Texts): IsInput {
  const scripts = findScripts(texts);
  const isNamed = namedBy(scripts, texts);
  return (path) => !scripts.includes(path) && isNamed(path);
}

/** If the layout isn't understood, the scripts are inputs too, and so is all that is named after Talos or its files. */
export function findUnknownInputs(texts: Texts): IsInput {
  const scripts = findScripts(texts);
  return (path) =>
    scripts.includes(path) ||
    generatedName.test(path) ||
    (talosFolder.test(path) && !/(^|\/)apps\/|\/\.[^/]+$/.test(path));
}

function findScripts(texts: Texts): readonly string[] {
  return filesWith(texts, /^/, buildsConfigs).filter((file) => isScript(file) || code.test(file));
}
