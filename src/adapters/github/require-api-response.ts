import { isOutageStatus } from "../../shared/network.ts";

/** A response that didn't come from GitHub's API, or not in full. Its status says nothing about the resource. */
export class UnexpectedResponseError extends Error {
  override readonly name = "UnexpectedResponseError";
  readonly status: number;
  /** The start of an HTML page, which is untrusted. Empty for other bodies. */
  readonly pageStart: string;

  constructor(received: "an HTML page" | "incomplete JSON", status: number, pageStart = "") {
    super(received);
    this.status = status;
    this.pageStart = pageStart;
  }
}

/** A body can have 15 MB, so only this much is decoded at each end. */
const sampleBytes = 4096;
const closingBrackets: Readonly<Record<string, string>> = { "{": "}", "[": "]" };

/**
 * Rejects an HTML page, or JSON without its closing bracket. Octokit would return either as a string, and a proxy's
 * 404 page would count as a missing resource.
 *
 * @throws UnexpectedResponseError
 */
export function requireApiResponse({ ok, status }: Response, body: Uint8Array): void {
  // A redirect's body is never used, and the retry plugins need the headers of a server error or a rate limit.
  const isRedirect = status >= 300 && status < 400;
  if (isRedirect || isOutageStatus(status)) return;

  const decoder = new TextDecoder();
  const start = decoder.decode(body.subarray(0, sampleBytes)).trimStart();
  // Drop the text after the last tag, because a redactor wouldn't recognize half of a secret.
  if (start.startsWith("<"))
    throw new UnexpectedResponseError("an HTML page", status, start.slice(0, start.lastIndexOf("<")));

  const end = decoder.decode(body.subarray(-sampleBytes)).trimEnd();
  const bracket = closingBrackets[start.charAt(0)];
  if (ok && bracket !== undefined && !end.endsWith(bracket))
    throw new UnexpectedResponseError("incomplete JSON", status);
}
