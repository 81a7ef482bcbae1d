import { isOutageStatus } from "../../shared/network/request-failures.ts";
import { fieldsOf, parseJson } from "../../shared/untrusted-json.ts";

/** A response that didn't come from GitHub's API, or not in full. Its status says nothing about the resource. */
export class UnexpectedResponseError extends Error {
  override readonly name = "UnexpectedResponseError";
  readonly status: number;
  /** The start of an HTML page or the message of an internal error, which is untrusted. Otherwise empty. */
  readonly pageStart: string;

  constructor(received: "an HTML page" | "incomplete JSON" | "an internal error", status: number, pageStart = "") {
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
 * 404 page would count as a missing resource. Also rejects GraphQL's internal errors, so that every client retries them.
 *
 * @throws UnexpectedResponseError
 */
export function requireApiResponse(url: string, { ok, status }: Response, body: Buffer): void {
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

  const mayHaveQueryErrors = ok && url.endsWith("/graphql") && body.includes('"errors"');
  if (!mayHaveQueryErrors) return;
  const errors = [fieldsOf(parseJson(body.toString()))["errors"] ?? []].flat().map(fieldsOf);
  const internal = errors.find(isInternalError);
  if (internal) throw new UnexpectedResponseError("an internal error", status, String(internal["message"] ?? ""));
}

/**
 * Checks whether GitHub failed to execute a valid query, which it reports with the status 200.
 *
 * An error about the data has a type such as `NOT_FOUND`, and an error in the query has `locations` or `extensions`.
 * @see https://github.com/octokit/plugin-retry.js/issues/395
 */
function isInternalError({ type, message, locations, extensions }: Readonly<Record<string, unknown>>): boolean {
  if (type !== undefined) return type === "INTERNAL" || type === "SERVICE_UNAVAILABLE";
  return (locations ?? extensions) === undefined || String(message).startsWith("Something went wrong");
}
