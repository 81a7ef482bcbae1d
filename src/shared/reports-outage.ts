/** The network errors and HTTP statuses that programs print during an outage. Exit codes don't identify outages. */
const outagePatterns = [
  /connection (refused|reset)|no route to host|unreachable|(unexpected|:) EOF/i,
  /no such host|server misbehaving|could not resolve host|name resolution/i,
  /\btimeout\b|timed out|deadline exceeded/i,
  /too many requests|rate.?limit|bad gateway|service unavailable|internal server error/i,
  /(\(|status|code|HTTP)[: =]*(429|50[0234])\b/i,
];

/** Checks whether a program's error output describes an outage. */
export function reportsOutage(errorText: string): boolean {
  // References and quoted names are chosen by the user, and may contain a word such as "timeout".
  const urlOrQuotedName = /\b\w+:\/\/[^\s"']+|["'][\w/.-]+["']/g;
  const text = errorText.replaceAll(urlOrQuotedName, "");
  return outagePatterns.some((pattern) => pattern.test(text));
}
