const maxEntries = 64;
const maxTextLength = 64 * 1024;

/**
 * Caches a pure function of a text, because the nodes of a cluster share most of their text.
 * Callers must not change a result. Long texts aren't cached, so that hostile input can't fill the memory.
 */
export function memoize<Result>(compute: (text: string) => Result): (text: string) => Result {
  const results = new Map<string, Result>();
  return (text) => {
    if (results.size > maxEntries) results.clear();
    const result = results.get(text) ?? compute(text);
    if (text.length <= maxTextLength) results.set(text, result);
    return result;
  };
}
