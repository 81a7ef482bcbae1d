import damerauLevenshtein from "damerau-levenshtein";

/** Advice for an error about an unknown word. */
export interface Suggestion {
  /** The word that was probably meant. */
  readonly nearest?: string;
  readonly hint?: string;
}

/** Finds the candidate that a mistyped word most likely meant. Undefined if none is close. */
export function nearestName(word: string, candidates: readonly string[]): string | undefined {
  const typed = word.toLowerCase();
  const limit = Math.max(1, Math.floor(typed.length / 3));

  let nearest: string | undefined;
  let shortest = limit + 1;
  for (const candidate of candidates) {
    const distance = editDistance(typed, candidate.toLowerCase(), shortest);
    if (distance < shortest) {
      nearest = candidate;
      shortest = distance;
    }
  }

  return nearest ?? candidates.find((candidate) => typed.length >= 3 && candidate.toLowerCase().startsWith(typed));
}

/** Counts the insertions, deletions, substitutions and transpositions between two words, up to `limit`. */
export function editDistance(from: string, to: string, limit: number): number {
  // The lengths alone rule out a very long word, whose comparison would be slow.
  if (Math.abs(from.length - to.length) >= limit) return limit;
  return Math.min(limit, damerauLevenshtein(from, to).steps);
}
