/**
 * A `?` in a word that has a slash or a placeholder before it. The scheme isn't required, because it may already be
 * redacted. The lookbehind stops at the previous `?`, which keeps the search linear.
 */
const queryStart = String.raw`\?(?<=[/>][^\s?]*\?)`;
/** The rest of the word, without a closing quote, the backslashes that escape it, or trailing punctuation. */
const queryText = String.raw`[^\s"]*[^\s"'\x60\\)\],.:;]`;
const urlQuery = new RegExp(queryStart + queryText, "g");

/**
 * Removes the query of each URL in text from the cluster. Registries redirect downloads to signed URLs, whose
 * signatures aren't in any config: `Get "https://host/blob?sig=a%2Bb"` becomes `Get "https://host/blob?<omitted>"`.
 *
 * Redact the known secrets first, because a secret can no longer be found once a part of it is removed.
 */
export function withoutUrlQueries(text: string): string {
  return text.replace(urlQuery, "?<omitted>");
}
