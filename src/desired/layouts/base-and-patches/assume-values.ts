/** Chooses the value that an offline diff uses for a template variable whose real value is unknown. */

import { placeholder } from "../../../talos/tree/placeholder.ts";
import type { Definition } from "../../cluster/cluster.ts";

/**
 * Chooses a value for an unknown variable, based on how the templates use the variable.
 *
 * @param templates the combined text of the templates
 * @param options.isPassed the recipe passes some value for the variable
 * @returns undefined to leave the variable unset, null for a placeholder, or a map of placeholders if the templates
 * read fields of the variable
 */
export function assumeValue(name: string, templates: string, { isPassed }: { readonly isPassed: boolean }) {
  const word = new RegExp(`(?<![\\w-])${escaped(name)}(?![\\w-])`);
  const tags = (templates.match(/\{\{(?:(?!\{\{).)*?\}\}|\{%(?:(?!\{%).)*?%\}/g) ?? []).filter((tag) => word.test(tag));

  // A loop over a placeholder would repeat for each of its characters.
  const loop = new RegExp(`\\bfor .{0,200} in ${escaped(name)}\\s*[-+]?%\\}`);
  const isOptional = (tag: string) => /^\{%[-+]?\s*(el)?if\b|\|\s*d(efault)?\b| if /.test(tag);
  const isTested = tags.some((tag) => /^\{%[-+]?\s*(el)?if\b/.test(tag));
  if (tags.some((tag) => loop.test(tag))) return undefined;
  if (!isPassed && tags.length > 0 && (isTested || tags.every(isOptional))) return undefined;

  const lookups = new RegExp(`(?<![\\w.-])${escaped(name)}((?:\\.\\w+|\\[["'][\\w.-]+["']\\])+)`, "g");
  const paths = [...tags.join().matchAll(lookups)].map(([, steps = ""]) => steps.match(/(?<=["'])[\w.-]+|\w+/g) ?? []);
  return paths.length === 0 ? null : nest(name, paths);
}

function escaped(name: string): string {
  return name.replace(/\W/g, "\\$&");
}

/** Builds a map that has a placeholder at each of the paths. */
function nest(name: string, paths: readonly (readonly string[])[]): Definition {
  const byKey = Map.groupBy(
    paths.filter((path) => path.length > 0),
    ([key = ""]) => key,
  );
  if (byKey.size === 0) return placeholder(name);

  const below = (key: string, group: typeof paths) =>
    nest(
      `${name}.${key}`,
      group.map((path) => path.slice(1)),
    );
  return Object.fromEntries([...byKey].map(([key, group]) => [key, below(key, group)]));
}
