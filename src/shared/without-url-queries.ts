/** What starts a URL's query, fragment or parameters, also if the URL is encoded inside another URL. */
const delimiter = "(?:[?#;]|%3[BF]|%23)";
/**
 * A delimiter in a word that has a slash or a placeholder before it. The scheme isn't required, because it may already be
 * redacted. The lookbehind stops at the previous delimiter, which keeps the search linear.
 */
const queryStart = String.raw`(${delimiter})(?<=[/>](?:(?!${delimiter})\S)*${delimiter})`;
/** The rest of the word, without a closing quote, the backslashes that escape it, or trailing punctuation. */
const queryText = String.raw`[^\s"]*[^\s"'\x60\\)\],.:;]`;
const urlQuery = new RegExp(queryStart + queryText, "gi");

/**
 * Removes all that follows the path of each URL in text from the cluster.
 *
 * Registries redirect downloads to signed URLs, whose signatures aren't in any config.
 * `Get "https://host/blob?sig=a%2Bb"` becomes `Get "https://host/blob?<omitted>"`.
 *
 * Redact the known secrets first, because a secret can no longer be found once a part of it is removed.
 */
export function withoutUrlQueries(text: string): string {
  return text.replace(urlQuery, "$1<omitted>");
}

/** Removes the URL queries from the message of a failed call, which quotes a server. Other errors have our own URLs. */
export function withoutQuotedQueries(message: string, { lead }: { readonly lead?: string | undefined }): string {
  return lead === undefined ? message : withoutUrlQueries(message);
}
