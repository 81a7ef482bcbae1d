/** Turns failed API calls into errors that say how to fix them. */

import { UserError } from "../../shared/errors.ts";
import { findProxyError, proxyHint } from "../../shared/proxy/proxy-error.ts";

/** A key of a workflow's `permissions:` with the access a call needs. */
export type TokenPermission =
  | "actions: read"
  | "actions: write"
  | "administration: write"
  | "checks: read"
  | "checks: write"
  | "contents: read"
  | "contents: write"
  | "deployments: write"
  | "environments: read"
  | "issues: read"
  | "issues: write"
  | "members: read"
  | "metadata: read"
  | "pull-requests: read"
  | "pull-requests: write"
  | "secrets: read"
  | "secrets: write"
  | "variables: write"
  | "workflows: write";

/**
 * Waits for an API call. Every function in this folder reports failures this way.
 *
 * @param what follows "Cannot" in the message
 * @throws UserError `github_failed`, with the status and the missing permission. An abort is rethrown as it is.
 */
export async function awaitApi<T>(
  call: Promise<T>,
  what: string,
  needs: TokenPermission = "metadata: read",
): Promise<T> {
  try {
    return await call;
  } catch (cause) {
    if (isAbort(cause) || cause instanceof UserError) throw cause;
    const [reason, hint] = explain(cause, needs);
    throw new UserError(`Cannot ${what}: ${reason}`, { code: "github_failed", hint, cause });
  }
}

/** Returns a `catch` handler that turns these HTTP statuses into undefined. */
export function ignoreStatus(...statuses: readonly number[]): (error: unknown) => undefined {
  return (error) => {
    if (!statuses.includes(failureStatus(error) ?? 0)) throw error;
  };
}

/** Returns the HTTP status of a failed call, or undefined if no response arrived. */
export function failureStatus(error: unknown): number | undefined {
  return answerOf(error)?.status;
}

/** Tells whether a failed call may still have taken effect, as after a server or connection error. */
export function mayHaveHappened(error: unknown): boolean {
  const status = failureStatus(error);
  return !isAbort(error) && (status === undefined || status >= 500);
}

/** Tells whether an error from `awaitApi` is permanent, so that a retry would fail too. */
export function isRefused(error: unknown): boolean {
  const answer = error instanceof UserError ? answerOf(error.cause) : undefined;
  if (answer === undefined || answer.status >= 500) return false;

  const isTimeout = answer.status === 408;
  const isThrottled = answer.status === 429 || (answer.status === 403 && isRateLimit(answer));
  return !isTimeout && !isThrottled;
}

/** Tells whether the call behind an error from `awaitApi` may still have taken effect. */
export function isLost(error: unknown): error is UserError {
  if (!(error instanceof UserError) || isRefused(error)) return false;
  return mayHaveHappened(error.cause);
}

interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, unknown>>;
}

function explain(error: unknown, needs: TokenPermission): readonly [reason: string, hint: string] {
  const proxy = findProxyError(error);
  if (proxy !== undefined) return [proxy.message, proxyHint];

  const answer = answerOf(error);
  if (answer === undefined) return ["GitHub could not be reached", "Check the network and GitHub's status page."];

  const { status } = answer;
  const fact = `GitHub answered ${status}`;
  if (status === 401) return [`${fact}, the token is invalid`, "Check the input github-token."];
  if (status === 429 || (status === 403 && isRateLimit(answer))) {
    return [`${fact}, the rate limit is exceeded`, "Try again later, or use a token with its own limit."];
  }
  if (status === 403) {
    const hint = needs === "members: read" ? teamHint : `Add \`${needs}\` to the job's \`permissions:\`.`;
    return [`${fact}, the token lacks "${lacking(answer) ?? needs}"`, hint];
  }
  if (status === 404) return [`${fact}, not found`, `Check that the job's \`permissions:\` include \`${needs}\`.`];
  if (status >= 500) return [fact, "Check GitHub's status page, then try again."];
  return [`${fact}, the request was refused`, "Check the run's log. If it happens again, report a bug."];
}

// A workflow's `permissions:` can't grant this.
const teamHint = "Set the input team-token to a token that can read the organization's members.";

/**
 * Names the missing permissions.
 * GitHub lists the permissions that would work, as `issues=write; pull_requests=write`.
 */
function lacking(answer: Answer | undefined): string | undefined {
  const accepted = answer?.headers["x-accepted-github-permissions"];
  if (typeof accepted !== "string" || !/^[a-z_=;, ]{1,200}$/.test(accepted)) return undefined;
  return accepted.replaceAll("=", ": ").replaceAll("_", "-").replaceAll("; ", " or ");
}

function isRateLimit(answer: Answer | undefined): boolean {
  return answer?.headers["x-ratelimit-remaining"] === "0" || answer?.headers["retry-after"] !== undefined;
}

/** Returns the response in an error. Octokit reports a failed connection as status 500, but without a response. */
function answerOf(error: unknown): Answer | undefined {
  if (!(error instanceof Error) || !("response" in error) || !("status" in error)) return undefined;
  const { response, status } = error;
  if (typeof status !== "number" || typeof response !== "object" || response === null) return undefined;

  const headers = "headers" in response && typeof response.headers === "object" ? response.headers : {};
  return { status, headers: { ...headers } };
}

function isAbort(error: unknown): boolean {
  return error instanceof Error && error.name === "AbortError";
}

export type Lookup<T> =
  | { readonly kind: "found"; readonly value: T }
  | { readonly kind: "missing" }
  | { readonly kind: "forbidden" };

/**
 * Waits for a call that the token may not be allowed to make. GitHub hides some such data behind a 404.
 * Returns `missing` or `forbidden` for those cases. Other failures throw as in `awaitApi`.
 */
export function lookUp<T, Value>(
  call: Promise<{ data: T }>,
  what: string,
  toValue: (data: T) => Value | Promise<Value>,
): Promise<Lookup<Value>> {
  const found = async ({ data }: { data: T }) => ({ kind: "found", value: await toValue(data) }) as const;
  return awaitApi(call.then(found, whyUnknown), what);
}

function whyUnknown(error: unknown): Lookup<never> {
  const answer = answerOf(error);
  if (answer?.status === 404) return { kind: "missing" };
  if (answer?.status === 403 && !isRateLimit(answer)) return { kind: "forbidden" };
  throw error;
}
