/** Faults that tests can inject into the GitHub API. */
import type { State } from "./state.ts";

export type Fault =
  /** A server error. */
  | { readonly kind: "status"; readonly status: number }
  /** A proxy responds with its own page, and the request isn't executed. */
  | { readonly kind: "html"; readonly status: number }
  /** The secondary rate limit: 403, with or without `retry-after`. */
  | { readonly kind: "secondary-limit"; readonly retryAfterSeconds?: number }
  /** GraphQL fails with the status 200. Internal errors have no `type`. */
  | { readonly kind: "query-error"; readonly message: string; readonly type?: string }
  /** The hourly limit: 403 with `x-ratelimit-remaining: 0`. */
  | { readonly kind: "primary-limit"; readonly resetInSeconds: number }
  /** `/rate_limit` reports an unused quota: https://github.com/anthropics/claude-code/issues/81959 */
  | { readonly kind: "unused-quota" }
  | { readonly kind: "slow"; readonly delayMs: number }
  /** A read sees this earlier state, from `copyState`. A write gets a 404 if that state lacks what it names. */
  | { readonly kind: "stale"; readonly state: State }
  /** The connection closes before the request is executed. */
  | { readonly kind: "drop" }
  /** The request is executed, but its response is lost. */
  | { readonly kind: "drop-answer" };

export interface FaultRule {
  readonly method?: string | RegExp;
  /** Matched against the path and query. */
  readonly path?: RegExp;
  /** The caller's login. */
  readonly actor?: string;
  readonly fault: Fault;
  /** How many matching requests to skip first. Default: 0. */
  readonly after?: number;
  /** How many requests are affected. Default: 1. */
  readonly times?: number;
  /** Called before an affected request is handled. */
  readonly onHit?: (request: FaultyRequest) => void;
}

export interface FaultyRequest {
  readonly method: string;
  readonly path: string;
  /** Undefined for an unknown token or an App's JWT. */
  readonly actor: string | undefined;
}

/** Rules match in the order they were added, until they are used up. */
export class Faults {
  readonly #rules: { readonly rule: FaultRule; toPass: number; left: number }[] = [];
  /** Chooses the fault for a request that matches no rule. */
  otherwise: ((request: FaultyRequest) => Fault | undefined) | undefined;

  add(rule: FaultRule): void {
    this.#rules.push({ rule, toPass: rule.after ?? 0, left: rule.times ?? 1 });
  }

  clear(): void {
    this.#rules.length = 0;
  }

  /** Consumes the fault that matches this request, if any. */
  take(request: FaultyRequest): Fault | undefined {
    const hit = this.#rules.find((entry) => {
      if (entry.left === 0 || !concerns(entry.rule, request)) return false;
      entry.toPass -= 1;
      return entry.toPass < 0;
    });
    if (hit === undefined) return this.otherwise?.(request);
    hit.left -= 1;
    hit.rule.onHit?.(request);
    return hit.rule.fault;
  }
}

function concerns({ method, path, actor }: FaultRule, request: FaultyRequest): boolean {
  return (
    (method instanceof RegExp ? method.test(request.method) : (method ?? request.method) === request.method) &&
    (actor ?? request.actor) === request.actor &&
    (path?.test(request.path) ?? true)
  );
}
