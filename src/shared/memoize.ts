const maxEntries = 256;
/** The maximum combined length of the input texts in one cache. */
const maxTotalLength = 1024 * 1024;

/**
 * Caches a pure function of a string, which pays off because a cluster's nodes share most of their config text.
 *
 * Callers must not mutate a result. The least recently used entries are evicted, so hostile input can't exhaust memory.
 */
export function memoize<Result>(compute: (text: string) => Result): (text: string) => Result {
  const results = new Map<string, Result>();
  let totalLength = 0;

  return (text) => {
    const result = results.get(text) ?? compute(text);
    // A Map keeps insertion order, so deleting and setting the entry marks it as the most recently used.
    const wasCached = results.delete(text);
    if (!wasCached) totalLength += text.length;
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

/** Returns the cached result for a key, or computes and stores it. The cache can be a `Map` or a `WeakMap`. */
export function once<Key, Result>(cache: Cache<Key, Result>, key: Key, compute: () => Result): Result {
  const result = cache.get(key) ?? compute();
  cache.set(key, result);
  return result;
}
