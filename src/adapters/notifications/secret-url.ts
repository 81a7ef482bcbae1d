/** Calls a secret URL, such as a webhook. Errors never include any part of the URL. */

import { unescape as decodeLeniently } from "node:querystring";
import type { CallService, ServiceRequest } from "../../operations/ports/notifier.ts";
import { UserError } from "../../shared/errors.ts";
import { fetchRetrying } from "../../shared/network/fetch-retrying.ts";
import { readText } from "../../shared/network/read-text.ts";
import { describeFailure, isNetworkFailure, isOutageStatus } from "../../shared/network/request-failures.ts";

/** A request to a secret URL. `text` is sent unchanged. Without `text`, `body` is sent as JSON. */
export interface UrlRequest extends ServiceRequest {
  readonly text?: string;
}

const attemptMs = 5_000;
const maxBytes = 4 * 1024 * 1024;

/**
 * Reads a URL from an environment variable.
 *
 * @throws UserError `notification_failed`
 */
export function readSecretUrl(name: string, environment: NodeJS.ProcessEnv): URL {
  const value = environment[name]?.trim();
  if (!value) throw deliveryFailed(`${name} isn't set`);
  if (!/^https?:\/\//.test(value) || !URL.canParse(value)) throw deliveryFailed(`${name} isn't an http or https URL`);
  return new URL(value);
}

/** Creates the function that calls paths below a URL. A user and a password in the URL become basic authentication. */
export function callUrl(base: URL): CallService {
  return async (request, { signal }) => {
    try {
      const retrying = { signal, timeoutMs: attemptMs };
      const response = await fetchRetrying(toUrl(base, request), toRequestInit(base, request), retrying);
      return { status: response.status, text: (await readText(response, maxBytes)) ?? "" };
    } catch (error) {
      throw deliveryFailed(describeFailure(error, attemptMs), isNetworkFailure(error));
    }
  };
}

function toUrl(base: URL, { path, query = {} }: UrlRequest): URL {
  const url = Object.assign(new URL(base), { username: "", password: "" });
  if (path !== "") url.pathname = url.pathname.replace(/\/$/, "") + path;
  for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
  return url;
}

function toRequestInit({ username, password }: URL, { method, body, text }: UrlRequest): RequestInit {
  const headers = new Headers({ "content-type": text === undefined ? "application/json" : "text/plain" });
  // Decode leniently, because users paste passwords with an unescaped %.
  const login = Buffer.from(decodeLeniently(`${username}:${password}`)).toString("base64");
  if (username || password) headers.set("authorization", `Basic ${login}`);

  // Don't follow redirects, which would turn the POST into a GET that seems to succeed.
  return { method, headers, body: text ?? JSON.stringify(body), redirect: "manual" };
}

/**
 * Returns the body of a successful response. An error's body is dropped, because it can quote the URL.
 *
 * @throws UserError `notification_failed`
 */
export function requireSuccess({ status, text }: Awaited<ReturnType<CallService>>): string {
  if (status < 200 || status >= 300) throw deliveryFailed(`it responded with ${status}`, isOutageStatus(status));
  return text;
}

/** Creates the error for a failed delivery. */
export function deliveryFailed(reason: string, isOutage = false): UserError {
  return new UserError(reason, { code: "notification_failed", isOutage });
}
