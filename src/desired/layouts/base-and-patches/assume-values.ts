/** Chooses the value that an offline diff uses for a template variable whose real value is unknown. */

import { placeholder } from "../../../talos/tree/placeholder.ts";
import type { Definition } from "../../cluster/cluster.ts";

/** Matches a `{{ … }}` or `{% … %}` on one line. */
const jinjaTag = /\{\{(?:(?!\{\{).)*?\}\}|\{%(?:(?!\{%).)*?%\}/g;
/** Matches the start of `{% if … %}` or `{% elif … %}`. */
const conditionTag = /^\{%[-+]?\s*(el)?if\b/;
/** Matches the fallback in `{{ mtu | default(1500) }}` or `{{ mtu if mtu else 1500 }}`. */
const inlineFallback = /\|\s*d(efault)?\b| if /;

/**
 * Chooses a value for an unknown variable, based on how the templates use the variable.
 *
 * @param templates the combined text of the templates
 * @param options.isPassed the recipe passes some value for the variable
 * @returns undefined to leave the variable unset, null for a placeholder, or a map of placeholders if the templates
 * read fields of the variable
 */
export function assumeValue(name: string, templates: string, { isPassed }: { readonly isPassed: boolean }) {
  const word = new RegExp(`(?<![\\w-])${RegExp.escape(name)}(?![\\w-])`);
  const tags = (templates.match(jinjaTag) ?? []).filter((tag) => word.test(tag));

  // A loop over a placeholder would repeat for each of its characters.
  const loop = new RegExp(`\\bfor .{0,200} in ${RegExp.escape(name)}\\s*[-+]?%\\}`);
  if (tags.some((tag) => loop.test(tag))) return undefined;

  const isTested = tags.some((tag) => conditionTag.test(tag));
  const alwaysHasFallback = tags.length > 0 && tags.every((tag) => inlineFallback.test(tag));
  if (!isPassed && (isTested || alwaysHasFallback)) return undefined;

  const paths = findFieldPaths(name, tags);
  return paths.length === 0 ? null : nestPlaceholders(name, paths);
}

/** Lists the fields that the tags read from a variable: `{{ net.vlans['iot'] }}` gives `["vlans", "iot"]` for `net`. */
function findFieldPaths(name: string, tags: readonly string[]): readonly (readonly string[])[] {
  const lookup = new RegExp(`(?<![\\w.-])${RegExp.escape(name)}((?:\\.\\w+|\\[["'][\\w.-]+["']\\])+)`, "g");
  const key = /(?<=["'])[\w.-]+|\w+/g;
  return [...tags.join().matchAll(lookup)].map(([, accessors = ""]) => accessors.match(key) ?? []);
}

/** Builds a map that has a placeholder at each of the paths. */
function nestPlaceholders(name: string, paths: readonly (readonly string[])[]): Definition {
  const byKey = Map.groupBy(
    paths.filter((path) => path.length > 0),
    ([key = ""]) => key,
  );
  if (byKey.size === 0) return placeholder(name);

  const below = (key: string, group: typeof paths) =>
    nestPlaceholders(
      `${name}.${key}`,
      group.map((path) => path.slice(1)),
    );
  return Object.fromEntries([...byKey].map(([key, group]) => [key, below(key, group)]));
}
