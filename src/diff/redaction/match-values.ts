/**
 * Finds many values at once in a text, however the text is wrapped, indented or quoted.
 *
 * Both sides first lose their whitespace and quotes, so `hunter2` is found in `"hun" "ter2"`. At each position, the
 * next four characters select the candidates, and a rolling hash (Rabin-Karp) picks the longest that matches. Finally,
 * the matches are mapped back to positions in the original text.
 */

export interface ValueMatch {
  readonly start: number;
  readonly end: number;
  /** The secret that the matched form encodes. */
  readonly value: string;
}

/** Characters that wrapping, indenting, quoting and escaping put into a text. */
const formattingCharacters = /[ \t\n\r\\'"\u00a0\u2028\u2029\ufeff\u200b-\u200d\u2060]+/g;

/** Removes whitespace, quotes and backslashes. */
export function squeeze(text: string): string {
  return text.replace(formattingCharacters, "");
}

/** The number of leading characters that forms are indexed by. `prefixHashAt` reads exactly this many. */
const prefixLength = 4;

interface Entry {
  readonly form: string;
  readonly value: string;
}

/** Forms with the same prefix. */
interface Bucket {
  readonly entries: Entry[];
  /** The entries by length (longest first), then by hash. Built lazily, because most prefixes never occur in a text. */
  byLength: readonly (readonly [number, ReadonlyMap<number, readonly Entry[]>])[] | undefined;
}

/** A search index of *forms*, the encoded spellings of secrets. A rolling hash keeps crafted values from slowing it. */
export class ValueIndex {
  private readonly byPrefix = new Map<string, Bucket>();
  /** A flag for the hash of each known prefix, so that most text positions need no map lookup. */
  private readonly hasPrefixHash = new Uint8Array(1 << 16);
  private readonly forms = new Set<string>();

  /** Adds a form of the secret `value`, unless it is known or shorter than `prefixLength`. `squeeze` the form first. */
  add(form: string, value: string): void {
    if (form.length < prefixLength || this.forms.has(form)) return;
    this.forms.add(form);
    const start = form.slice(0, prefixLength);
    const entries = this.byPrefix.get(start)?.entries ?? [];
    entries.push({ form, value });
    this.byPrefix.set(start, { entries, byLength: undefined });
    this.hasPrefixHash[prefixHashAt(form, 0)] = 1;
  }

  /**
   * Finds the forms in a text. Matches may overlap, so a match that ends inside a secret doesn't expose the rest.
   *
   * @param isSearched selects the forms to search for
   */
  find(text: string, isSearched: (form: string) => boolean = () => true): readonly ValueMatch[] {
    if (this.forms.size === 0 || text.length < prefixLength) return [];
    const squeezed = squeeze(text);
    const slices = new SliceHashes(squeezed);
    const found: ValueMatch[] = []; // With positions in `squeezed`.
    let coveredUntil = 0;
    for (let index = 0; index <= squeezed.length - prefixLength; index += 1) {
      // Inside a match, trust the hash: comparing would take quadratic time, and a collision only hides more text.
      const isMatch = (form: string) => isSearched(form) && (index < coveredUntil || squeezed.startsWith(form, index));
      const entry = this.longestEntryAt(squeezed, index, slices, isMatch);
      if (entry === undefined || index + entry.form.length <= coveredUntil) continue;

      coveredUntil = index + entry.form.length;
      found.push({ start: index, end: coveredUntil, value: entry.value });
    }
    if (found.length === 0) return [];

    // `end` is exclusive. Map the last character instead, so that the formatting after a match stays outside it.
    const toOriginal = originalPositions(text);
    return found.map(({ start, end, value }) => ({ start: toOriginal(start), end: toOriginal(end - 1) + 1, value }));
  }

  /** Finds every form that occurs in one of the texts, even inside another form. */
  findForms(texts: Iterable<string>): ReadonlySet<string> {
    const found = new Set<string>();
    for (const text of [...texts].map(squeeze)) {
      const slices = new SliceHashes(text);
      for (let index = 0; index <= text.length - prefixLength;) {
        const entry = this.longestEntryAt(
          text,
          index,
          slices,
          (form) => !found.has(form) && text.startsWith(form, index),
        );
        // After a match, stay at this position: a shorter form can start here too.
        if (entry === undefined) index += 1;
        else found.add(entry.form);
      }
    }
    return found;
  }

  /** Finds the longest entry that has the hash of the text at `index`, and that `isMatch` accepts. */
  private longestEntryAt(text: string, index: number, slices: SliceHashes, isMatch: (form: string) => boolean) {
    if (this.hasPrefixHash[prefixHashAt(text, index)] === 0) return undefined;
    const bucket = this.byPrefix.get(text.slice(index, index + prefixLength));
    if (bucket === undefined) return undefined;
    bucket.byLength ??= groupEntries(bucket.entries);
    for (const [length, byHash] of bucket.byLength) {
      if (index + length > text.length) continue;
      const alike = byHash.get(slices.at(index, length));
      const entry = alike?.find(({ form }) => isMatch(form));
      if (entry !== undefined) return entry;
    }
    return undefined;
  }
}

function groupEntries(entries: readonly Entry[]) {
  return [...Map.groupBy(entries, ({ form }) => form.length)]
    .sort(([a], [b]) => b - a)
    .map(([length, group]) => [length, Map.groupBy(group, ({ form }) => hashOf(form))] as const);
}

const hashBase = 0x01000193;

/** Returns the polynomial hash of a text, modulo 2^32. It must agree with `SliceHashes`. */
function hashOf(text: string): number {
  let hash = 0;
  for (let index = 0; index < text.length; index += 1) hash = (Math.imul(hash, hashBase) + text.charCodeAt(index)) | 0;
  return hash;
}

/** Hashes any slice in constant time, after one pass over the text on first use. */
class SliceHashes {
  private readonly text: string;
  /** `sums[n]` is the hash of the first `n` characters, and `powers[n]` is `hashBase ** n`. */
  private sums: Int32Array | undefined;
  private powers = new Int32Array(0);

  constructor(text: string) {
    this.text = text;
  }

  /** Equals `hashOf(text.slice(index, index + length))`, because hash(ab) = hash(a) * hashBase ** |b| + hash(b). */
  at(index: number, length: number): number {
    const sums = this.sums ?? this.buildTables();
    return ((sums[index + length] ?? 0) - Math.imul(sums[index] ?? 0, this.powers[length] ?? 0)) | 0;
  }

  private buildTables(): Int32Array {
    const { length } = this.text;
    const sums = new Int32Array(length + 1);
    this.powers = new Int32Array(length + 1);
    this.powers[0] = 1;
    for (let index = 0; index < length; index += 1) {
      sums[index + 1] = Math.imul(sums[index] ?? 0, hashBase) + this.text.charCodeAt(index);
      this.powers[index + 1] = Math.imul(this.powers[index] ?? 0, hashBase);
    }
    this.sums = sums;
    return sums;
  }
}

/** Hashes four characters to 16 bits, in base 31. This hash is independent of the rolling hash. */
function prefixHashAt(text: string, index: number): number {
  const first = text.charCodeAt(index) * 31 + text.charCodeAt(index + 1);
  const second = text.charCodeAt(index + 2) * 31 + text.charCodeAt(index + 3);
  return (first * 31 ** 2 + second) & 0xffff;
}

/** Maps a position in the squeezed text to the original text. */
function originalPositions(text: string): (index: number) => number {
  const positions = new Uint32Array(text.length);
  let kept = 0;
  let from = 0;
  const keep = (end: number) => {
    for (let index = from; index < end; index += 1) positions[kept++] = index;
  };

  for (const match of text.matchAll(formattingCharacters)) {
    keep(match.index);
    from = match.index + match[0].length;
  }
  keep(text.length);
  return (index) => positions[index] ?? text.length;
}
