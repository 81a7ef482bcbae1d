import type { ValueMatch } from "./match-values.ts";

const word = /[a-z0-9]+/g;

/** Unlike `toLowerCase`, this never changes the length of a text. */
const toAsciiLowerCase = (text: string) => text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());

/**
 * Returns a function that finds the names in a text. It ignores case, prefers the longest name, and matches only whole
 * words: `zeus` is found in `etcd-Zeus`, but not in `zeuses`.
 */
export function createNameFinder(names: Iterable<string>): (text: string) => readonly ValueMatch[] {
  const longestFirst = [...names].map(toAsciiLowerCase).toSorted((a, b) => b.length - a.length);
  const byFirstWord = Map.groupBy(longestFirst, (name) => name.match(word)?.[0]);
  if (byFirstWord.size === 0) return () => [];

  return (text) => {
    const lower = toAsciiLowerCase(text);
    const matches: ValueMatch[] = [];
    for (const { 0: firstWord, index: start } of lower.matchAll(word)) {
      if (start < (matches.at(-1)?.end ?? 0)) continue;

      const isAtStart = (name: string) =>
        lower.startsWith(name, start) && !/[a-z0-9]/.test(lower.charAt(start + name.length));
      const end = start + (byFirstWord.get(firstWord)?.find(isAtStart)?.length ?? 0);
      if (end > start) matches.push({ start, end, value: text.slice(start, end) });
    }
    return matches;
  };
}
