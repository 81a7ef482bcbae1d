import { buildsConfigs, isScript } from "../../config/talos-files.ts";
import type { Texts } from "../../recipes/trace.ts";
import { filesWith, type IsInput, namedBy } from "./program.ts";

const code = /\.(py|go|ts|js|mjs|nix|ps1|nu|rb|cue|jsonnet|k)$/;
const talosFolder = /(^|\/)\.?talos([-_]?(linux|os|configs?|clusters?))?\//i;

/**
 * If the layout isn't understood, much can be an input: each script that builds configs, in any language,
 * the files that it names, and whatever is in a folder that is named after Talos.
 */
export function findScriptInputs(texts: Texts): IsInput {
  const scripts = filesWith(texts, /^/, buildsConfigs).filter((file) => isScript(file) || code.test(file));
  const isNamed = namedBy(scripts, texts);
  const isInTalosFolder = (path: string) => talosFolder.test(path) && !/(^|\/)apps\/|\/\.[^/]+$/.test(path);
  return (path) => scripts.includes(path) || isNamed(path) || isInTalosFolder(path);
}
