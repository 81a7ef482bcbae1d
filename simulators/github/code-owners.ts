/**
 * Reads CODEOWNERS as GitHub does.
 *
 * https://docs.github.com/en/repositories/managing-your-repositorys-settings-and-features/customizing-your-repository/about-code-owners
 */
import type { Repository, State, User } from "./state.ts";

export interface OwnerLine {
  readonly number: number;
  readonly source: string;
  readonly pattern: string;
  /** Teams are replaced by their members. */
  readonly owners: readonly User[];
  /** The owners that don't exist or can't write. GitHub doesn't assign them. */
  readonly unknown: readonly string[];
}

/** Reads the first of the three files that exists at the commit. */
export function readOwnerFile(state: State, repository: Repository, sha: string) {
  const files = repository.objects.files(sha);
  const path = [".github/CODEOWNERS", "CODEOWNERS", "docs/CODEOWNERS"].find((name) => name in files);
  if (path === undefined) return undefined;

  const lines = String(files[path]?.content)
    .split("\n")
    .flatMap((source, index): OwnerLine[] => {
      const [pattern, ...names] = source.replace(/#.*/, "").match(/\S+/g) ?? [];
      if (pattern === undefined) return [];

      const owners = names.flatMap((name) => writersNamed(state, repository, name));
      const unknown = names.filter((name) => writersNamed(state, repository, name).length === 0);
      return [{ number: index + 1, source, pattern, owners, unknown }];
    });
  return { path, lines };
}

/** The last matching line decides, even if it names nobody. */
export function ownersOf(path: string, lines: readonly OwnerLine[]): readonly User[] {
  return lines.findLast(({ pattern }) => matches(pattern, path))?.owners ?? [];
}

export function canWrite({ roles }: Repository, { id }: User): boolean {
  return ["write", "maintain", "admin"].includes(roles.get(id) ?? "");
}

/** Teams have no role of their own here, so a team counts through its members. */
function writersNamed({ users, teams }: State, repository: Repository, name: string): readonly User[] {
  const isNamed = ({ id, login }: User) =>
    `@${login}`.toLowerCase() === name.toLowerCase() || teams.get(name.slice(1))?.members.has(id);
  return [...users.values()].filter((user) => isNamed(user) && canWrite(repository, user));
}

/** As in .gitignore, except that `docs/*` doesn't reach into the folders of docs. */
function matches(pattern: string, path: string): boolean {
  const wildcards: Readonly<Record<string, string>> = { "?": ".", "*": ".*" };
  const parts = pattern.split("/").filter(Boolean);
  const isAnchored = pattern.slice(0, -1).includes("/");

  const walk = ([part, ...laterParts]: readonly string[], names: readonly string[]): boolean => {
    if (part === undefined) return names.length === 0 ? !pattern.endsWith("/") : !pattern.endsWith("/*");
    if (part === "**") return names.some((_, index) => walk(laterParts, names.slice(index)));

    const [name, ...laterNames] = names;
    const source = [...part].map((character) => wildcards[character] ?? RegExp.escape(character)).join("");
    return name !== undefined && new RegExp(`^${source}$`).test(name) && walk(laterParts, laterNames);
  };
  return walk(isAnchored ? parts : ["**", ...parts], path.split("/"));
}
