const maxEntries = 256;
/** For all texts together. */
const maxTotalLength = 1024 * 1024;

/**
 * Caches a pure function of a text, because the nodes of a cluster share most of their text.
 *
 * Callers must not change a result. The text that was unused for longest leaves first, so that hostile input can't
 * fill the memory.
 */
export function memoize<Result>(compute: (text: string) => Result): (text: string) => Result {
  const results = new Map<string, Result>();
  let totalLength = 0;

  return (text) => {
    const result = results.get(text) ?? compute(text);
    if (!results.delete(text)) totalLength += text.length;
    results.set(text, result);

    for (const oldest of results.keys()) {
      if (results.size <= maxEntries && totalLength <= maxTotalLength) break;
      results.delete(oldest);
      totalLength -= oldest.length;
    }
    return result;
  };
}

interface Cache<Key, Result> {
  get(key: Key): Result | undefined;
  set(key: Key, result: Result): unknown;
}

/** Returns the cached result for a key, and computes it if there is none. With a `WeakMap`, it goes with its key. */
export function once<Key, Result>(cache: Cache<Key, Result>, key: Key, compute: () => Result): Result {
  const result = cache.get(key) ?? compute();
  cache.set(key, result);
  return result;
}
