/** Sends a request to the server that responded last, and to the others if that fails. */
import { setTimeout as sleep } from "node:timers/promises";
import { untilAborted } from "../../../shared/until-aborted.ts";
import { ApiFailure, isTemporary } from "./api-failure.ts";
import {
  classifyAttempts,
  classifyCredentialFailure,
  type FailedAttempt,
  isConnectionReset,
  isRefusedCredential,
} from "./classify-failure.ts";
import type { Access, Credentials } from "./credentials.ts";
import { type ApiRequest, type ApiResponse, type RequestLimits, sendRequest } from "./send-request.ts";
import type { Server } from "./server.ts";

export interface CallOptions {
  readonly signal: AbortSignal;
  /** Accepts a response that would otherwise be retried. */
  readonly isFinal?: (response: ApiResponse) => boolean;
  /** The timeout for all attempts together (default: `totalMs` plus `extraMs`). */
  readonly withinMs?: number;
  /** Extra time for a slow request, added to each attempt's timeout and to the default of `withinMs`. */
  readonly extraMs?: number;
}

/**
 * Sends a request and returns the response, even with an error status.
 * Throws ApiFailure if no server responds, or if a new credential is rejected too (401).
 * Retries can deliver a request twice, so guard every write with a resource version, a uid or a unique name.
 */
export type CallApi = (request: ApiRequest, options: CallOptions) => Promise<ApiResponse>;

const maxRounds = 3;
const firstPauseMs = 200;
const maxPauseMs = 5_000;

/**
 * Creates the function that calls the Kubernetes API, with failover between the servers.
 * It retries temporary errors, and fetches a new kubeconfig once per call if the credential is rejected.
 */
export function createCallApi(credentials: Credentials, limits: RequestLimits): CallApi {
  // The server to try first, shared by all calls. Empty means the configured order.
  let preferredLabel = "";

  return async (request, { signal, isFinal = () => false, extraMs = 0, withinMs = limits.totalMs + extraMs }) => {
    const deadline = AbortSignal.timeout(withinMs);
    const call: ApiCall = {
      request,
      limits: { ...limits, callMs: limits.callMs + extraMs },
      signal: AbortSignal.any([signal, deadline]),
      isSettled: (response) => !isTemporary(response) || isFinal(response),
    };

    try {
      return await sendWithCredential(call);
    } catch (error) {
      signal.throwIfAborted();
      throw deadline.aborted ? timeoutFailure(withinMs) : error;
    }
  };

  async function sendWithCredential(call: ApiCall): Promise<ApiResponse> {
    const access = await accessFor(call);
    const outcome = await sendWithRetries(call, access);
    if (!isUnauthorized(outcome)) return responseOrThrow(outcome);

    credentials.renew(access);
    const retried = await sendWithRetries(call, await accessFor(call));
    if ("response" in retried && retried.response.status === 401) throw credentialFailure();
    return responseOrThrow(retried);
  }

  function accessFor({ signal }: ApiCall): Promise<Access> {
    return untilAborted(credentials.access, signal).catch((error: unknown) => {
      throw classifyCredentialFailure(error);
    });
  }

  /** Repeats the round over all servers while it ends with a temporary error response, such as 503. */
  async function sendWithRetries(call: ApiCall, { servers }: Access): Promise<Outcome> {
    let outcome = await tryServers(call, servers);
    for (let round = 1; round < maxRounds; round++) {
      if (!("response" in outcome) || call.isSettled(outcome.response)) break;
      await sleep(backoffMs(round, outcome.response), undefined, { signal: call.signal });
      outcome = await tryServers(call, servers);
    }
    return outcome;
  }

  /** Tries each server until a response is final. Otherwise returns a temporary error response, or the failures. */
  async function tryServers(call: ApiCall, servers: readonly Server[]): Promise<Outcome> {
    const failures: FailedAttempt[] = [];
    let temporaryError: Outcome | undefined;
    for (const server of preferredFirst(servers)) {
      const result = await tryServer(call, server).catch((error: unknown) => {
        // This call was aborted or ran out of time. A short call, such as a heartbeat, does so before a hanging server
        // times out, so the next call starts at the following server.
        preferredLabel = servers[servers.indexOf(server) + 1]?.label ?? "";
        throw error;
      });
      if ("error" in result) {
        failures.push(result);
        continue;
      }

      preferredLabel = server.label;
      if (call.isSettled(result.response)) return result;
      temporaryError = result;
    }

    // Don't wait for a cluster that is down. Only the caller knows how long that may take.
    return temporaryError ?? { failures, limits: call.limits };
  }

  function preferredFirst(servers: readonly Server[]): readonly Server[] {
    return servers.toSorted((a, b) => Number(b.label === preferredLabel) - Number(a.label === preferredLabel));
  }
}

interface ApiCall {
  readonly request: ApiRequest;
  readonly limits: RequestLimits;
  readonly signal: AbortSignal;
  /** Tells whether to return this response instead of retrying. */
  readonly isSettled: (response: ApiResponse) => boolean;
}

/** A response, or each server's failure if none responded. */
type Outcome =
  { readonly response: ApiResponse } | { readonly failures: readonly FailedAttempt[]; readonly limits: RequestLimits };

/** Returns the server's response or failure. Throws only if the call's signal is aborted. */
async function tryServer(
  { request, ...options }: ApiCall,
  server: Server,
): Promise<{ readonly response: ApiResponse } | FailedAttempt> {
  const attempt = async () => ({ response: await sendRequest(server, request, options) });
  const toFailedAttempt = (error: unknown): FailedAttempt => {
    options.signal.throwIfAborted();
    return { server, error };
  };

  // A pooled connection may have died unnoticed. The second attempt opens a new one.
  return attempt().catch((error: unknown) => {
    if (isConnectionReset(error)) return attempt().catch(toFailedAttempt);
    return toFailedAttempt(error);
  });
}

function isUnauthorized(outcome: Outcome): boolean {
  if ("response" in outcome) return outcome.response.status === 401;
  return outcome.failures.some(({ error }) => isRefusedCredential(error));
}

function responseOrThrow(outcome: Outcome): ApiResponse {
  if ("response" in outcome) return outcome.response;
  throw classifyAttempts(outcome.failures, outcome.limits);
}

function backoffMs(round: number, { headers: { "retry-after": seconds = "" } }: ApiResponse): number {
  const requestedMs = /^\d{1,6}$/.test(seconds) ? Number(seconds) * 1000 : 0;
  return Math.min(maxPauseMs, Math.max(requestedMs, firstPauseMs * 2 ** (round - 1)));
}

const timeoutFailure = (withinMs: number): ApiFailure =>
  new ApiFailure({
    kind: "timeout",
    message: `Kubernetes didn't respond within ${withinMs / 1000} s`,
    hint: "Run `status`. The API server may be overloaded, or etcd may be slow.",
  });

const credentialFailure = (): ApiFailure =>
  new ApiFailure({
    kind: "credential",
    message: "Kubernetes rejected the kubeconfig's certificate, even after it was reissued",
    hint: "Check the cluster's CAs, and the clocks of this machine and the control plane nodes.",
  });
