/** The hourly rate limit. Tokens of an installation share one, and other tokens have their own. */
import type { Quota, State, Token } from "./state.ts";

const hourSeconds = 3600;

export interface RateLimit {
  readonly limit: number;
  readonly used: number;
  readonly remaining: number;
  /** Unix seconds. */
  readonly reset: number;
}

/** @returns the limit after this request. Refuse the request if `used` exceeds `limit` */
export function countRequest(state: State, token: Token, cost = 1): RateLimit {
  quotaNow(state, token).used += cost;
  return readRateLimit(state, token);
}

export function readRateLimit(state: State, token: Token): RateLimit {
  const limit = limitOf(state, token);
  const { used, resetsAt } = quotaNow(state, token);
  return { limit, used, remaining: Math.max(0, limit - used), reset: resetsAt };
}

/** https://docs.github.com/en/rest/using-the-rest-api/rate-limits-for-the-rest-api */
function limitOf(state: State, { installation, actor }: Token): number {
  if (installation) return state.installationRateLimit;
  return actor.type === "User" ? 5000 : state.rateLimit;
}

/** The hour starts with the first request. */
function quotaNow(state: State, token: Token): Quota {
  const quota = token.installation?.quota ?? token.quota;
  const now = Math.floor(state.now().getTime() / 1000);
  if (quota.resetsAt <= now) Object.assign(quota, { used: 0, resetsAt: now + hourSeconds });
  return quota;
}
