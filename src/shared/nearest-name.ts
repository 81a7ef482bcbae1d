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
  if (Math.abs(from.length - to.length) >= limit) return limit;

  // A cell is the distance between the first `row` letters of `from` and the first `column` letters of `to`.
  let beforePrevious: number[] = [];
  let previous = Array.from({ length: to.length + 1 }, (_, index) => index);
  for (let row = 1; row <= from.length; row++) {
    const current = [row];
    for (let column = 1; column <= to.length; column++) {
      const same = from[row - 1] === to[column - 1];
      const swapped = row > 1 && column > 1 && from[row - 1] === to[column - 2] && from[row - 2] === to[column - 1];
      const deletion = at(previous, column) + 1;
      const insertion = at(current, column - 1) + 1;
      const substitution = at(previous, column - 1) + (same ? 0 : 1);
      const transposition = swapped ? at(beforePrevious, column - 2) + 1 : Number.POSITIVE_INFINITY;
      current.push(Math.min(deletion, insertion, substitution, transposition));
    }
    [beforePrevious, previous] = [previous, current];
  }
  return Math.min(limit, at(previous, to.length));
}

function at(row: readonly number[], column: number): number {
  return row[column] ?? Number.POSITIVE_INFINITY;
}
