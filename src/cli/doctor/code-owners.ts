/**
 * Reads CODEOWNERS, and finds who can approve a change to a path.
 *
 * https://docs.github.com/en/repositories/managing-your-repositorys-settings-and-features/customizing-your-repository/about-code-owners
 */
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import type { Abortable } from "../../health/probes.ts";

export interface OwnerRule {
  readonly line: number;
  readonly pattern: string;
  /** Logins, `organization/team` and email addresses, in lower case and without a leading `@`. */
  readonly owners: readonly string[];
}

/** The possible locations of CODEOWNERS. GitHub uses the first file that exists. */
const locations = [".github/CODEOWNERS", "CODEOWNERS", "docs/CODEOWNERS"] as const;

/** Reads the CODEOWNERS file that GitHub uses. `paths` lists that file and the locations that take precedence. */
export async function readCodeOwners(files: RepositoryFiles, options: Abortable) {
  for (const [index, path] of locations.entries()) {
    const text = await files.read(path, options);
    if (text !== undefined) return { path, text, paths: locations.slice(0, index + 1) };
  }
  return { path: locations[0], text: "", paths: [] };
}

/** Parses the rules. A line that GitHub has rejected becomes a rule without owners. */
export function parseOwnerRules(text: string, rejectedLines: readonly number[]): readonly OwnerRule[] {
  return text.split("\n").flatMap((source, index) => {
    const withoutComment = source.replace(/(^|\s)#.*/, "");
    // Split at whitespace, except for an escaped space, as in `my\ docs/ @ann`.
    const [pattern, ...names] = withoutComment.match(/(\\ |\S)+/g) ?? [];
    const owners = rejectedLines.includes(index + 1) ? [] : names.map((name) => name.replace(/^@/, "").toLowerCase());
    return pattern === undefined ? [] : [{ line: index + 1, pattern, owners }];
  });
}

/**
 * Returns one list of owners for each rule that can apply to a path. An empty list means that there is no owner.
 *
 * The last matching rule wins. For a folder, every later rule that can match a file inside is included too, because a
 * user with write access can add such a file.
 * @param path a file, a folder with a trailing `/`, or `/` for the whole repository
 */
export function ownersOf(path: string, rules: readonly OwnerRule[]): readonly (readonly string[])[] {
  const index = rules.findLastIndex(({ pattern }) => covers(pattern, path));
  const later = path.endsWith("/") ? rules.slice(index + 1).filter(({ pattern }) => reachesInto(pattern, path)) : [];
  return [rules[index]?.owners ?? [], ...later.map(({ owners }) => owners)];
}

/** Checks whether a pattern matches a file, or everything in a folder. */
export function covers(pattern: string, path: string): boolean {
  const segments = segmentsOf(pattern).map((segment) =>
    segment === "**" ? "(/[^/]+)*" : `/${globToRegExpSource(segment)}`,
  );
  const expression = new RegExp(`^${segments.join("")}${descendantsRegExp(pattern)}$`);

  const fromRoot = `/${path}`.replace("//", "/");
  if (!path.endsWith("/")) return expression.test(fromRoot);

  // Test a folder with imaginary files named \0, a name that only `*` can match. `docs/*` misses the nested file.
  const directChild = `${fromRoot}\0`;
  const nestedChild = `${fromRoot}\0/\0`;
  return expression.test(directChild) && expression.test(nestedChild);
}

/** Returns the regex source for the rest of a path after the pattern. `docs` is a file or folder, `docs/` a folder. */
function descendantsRegExp(pattern: string): string {
  // Unlike in .gitignore, `docs/*` doesn't match files in subfolders of `docs`.
  if (pattern.endsWith("/*")) return "";
  return pattern.endsWith("/") ? "(/.+)" : "(/.+)?";
}

/** Checks whether a pattern could match any file inside a folder. */
function reachesInto(pattern: string, folder: string): boolean {
  const names = folder.split("/").filter(Boolean);
  for (const [index, segment] of segmentsOf(pattern).slice(0, names.length).entries()) {
    if (segment === "**") return true;
    if (!new RegExp(`^${globToRegExpSource(segment)}$`).test(names[index] ?? "")) return false;
  }
  return true;
}

/** Splits a pattern into path segments. Without a `/` before its last character, a pattern matches at any depth. */
function segmentsOf(pattern: string): readonly string[] {
  const segments = pattern.split("/").filter(Boolean);
  return pattern.slice(0, -1).includes("/") ? segments : ["**", ...segments];
}

/** Converts one glob segment to regex source. `?` must not match the imaginary file name \0 that `covers` uses. */
function globToRegExpSource(segment: string): string {
  const escaped = segment.replaceAll("\\", "").replace(/[^*?]+/g, RegExp.escape);
  return escaped.replaceAll("?", "[^/\0]").replace(/\*+/g, "[^/]*");
}
