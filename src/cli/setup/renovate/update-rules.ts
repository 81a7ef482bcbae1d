import type { Abortable } from "../../../health/probes.ts";
import type { Repository } from "../../terminal/open-repository.ts";
import { type ConfigFile, readAnswer, readConfig, readPatterns, withRules } from "./edit-config.ts";
import { findVersionPatterns, type RenderedLayout } from "./find-versions.ts";
import { renovateRules } from "./renovate-rules.ts";

/**
 * Updates the Renovate rules from `setup` to match the current layout. Returns the file only if it changes.
 *
 * @throws UserError `input_invalid` if Renovate's configuration has our rules but is invalid
 */
export async function updateRules(
  local: Repository,
  layout: RenderedLayout,
  options: Abortable,
): Promise<(ConfigFile & { readonly old: string }) | undefined> {
  const config = await readConfig(local.files, options);
  if (config === undefined || readAnswer(config) === "none") return undefined;

  const found = await findVersionPatterns(layout, local);
  // If a product has no editable version anymore, keep its old patterns so that `checkRules` reports the problem.
  const lost = readPatterns(config).filter((old) => !found.some(({ product }) => product === old.product));
  const text = withRules(config, renovateRules(readAnswer(config), [...found, ...lost]));
  return text === config.text ? undefined : { ...config, text, old: config.text };
}
