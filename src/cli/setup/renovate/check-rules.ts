/** Checks that our Renovate rules still match their files, because outdated rules silently find no updates. */
import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import type { Abortable } from "../../../health/probes.ts";
import type { Note } from "../../../shared/errors.ts";
import { shortList } from "../../../shared/plain-text.ts";
import { readConfig, readPatterns } from "./edit-config.ts";
import type { VersionPattern } from "./find-versions.ts";

export interface RulesCheck {
  /** One of our custom managers finds a Talos version, so Renovate offers every release. */
  readonly followsTalos: boolean;
  readonly notes: readonly Note[];
}

/**
 * Tries each pattern of our managers on its file, and warns of those that find nothing.
 *
 * @throws UserError `input_invalid` if Renovate's configuration has our rules, and isn't valid
 */
export async function checkRules(files: RepositoryFiles, options: Abortable): Promise<RulesCheck> {
  const config = await readConfig(files, options);
  const patterns = config ? readPatterns(config) : [];
  const texts = await Promise.all(patterns.map(({ file }) => files.read(file, options)));
  const { found = [], lost } = Object.groupBy(patterns, ({ pattern }, index) =>
    matches(pattern, texts[index]) ? "found" : "lost",
  );
  return {
    followsTalos: found.some(({ product }) => product === "Talos"),
    notes: lost ? [noteOutdatedPatterns(lost)] : [],
  };
}

function matches(pattern: string, text = ""): boolean {
  try {
    return new RegExp(pattern).test(text);
  } catch {
    // A manual edit has made the pattern invalid.
    return false;
  }
}

function noteOutdatedPatterns(lost: readonly VersionPattern[]): Note {
  const products = [...new Set(lost.map(({ product }) => product))].join(" and ");
  const files = shortList([...new Set(lost.map(({ file }) => file))], 3);
  return {
    code: "renovate_outdated",
    severity: "warning",
    message: `Renovate misses updates of ${products}, because a pattern that setup added no longer matches ${files}`,
    hint: "When every node renders, run `talos-chatops init`, and push. If this warning persists, run `talos-chatops setup`.",
  };
}
