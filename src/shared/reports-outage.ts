const rateLimitPattern = /too many requests|rate.?limit|(\(|status|code|HTTP)[: =]*429\b/i;

/** The network errors and HTTP statuses that programs print during an outage. Exit codes don't identify outages. */
const outagePatterns = [
  /connection (refused|reset)|no route to host|unreachable|(unexpected|:) EOF/i,
  /no such host|server misbehaving|could not resolve host|name resolution/i,
  /\btimeout\b|timed out|deadline exceeded/i,
  rateLimitPattern,
  /bad gateway|service unavailable|internal server error/i,
  /(\(|status|code|HTTP)[: =]*50[0234]\b/i,
];

/** Checks whether a program's error output describes an outage. */
export function reportsOutage(errorText: string): boolean {
  const text = withoutNames(errorText);
  return outagePatterns.some((pattern) => pattern.test(text));
}

/** Checks whether a program's error output describes a rate limit, which is one kind of outage. */
export function reportsRateLimit(errorText: string): boolean {
  return rateLimitPattern.test(withoutNames(errorText));
}

/** Removes references and quoted names, which are chosen by the user and may contain a word such as "timeout". */
function withoutNames(errorText: string): string {
  const urlOrQuotedName = /\b\w+:\/\/[^\s"']+|["'][\w/.-]+["']/g;
  return errorText.replaceAll(urlOrQuotedName, "");
}
