/** Builds a pattern that finds the names in any case, but not inside a word: `zeus` in `etcd-Zeus`, but not in `zeuses`. */
export function namePattern(names: Iterable<string>): RegExp {
  // The first alternative that matches wins, so a name must come before the shorter names that it starts with.
  const longestFirst = [...names].toSorted((a, b) => b.length - a.length);
  const alternatives = longestFirst.map((name) => name.replace(/\W/g, "\\$&")).join("|");
  return new RegExp(`(?<![a-z0-9])(?:${alternatives})(?![a-z0-9])`, "gi");
}
