/** Remembers the rate limit that GitHub last reported in a response's headers. */

import type { Octokit } from "@octokit/rest";
import { once } from "../../shared/memoize.ts";
import { fieldsOf } from "../../shared/untrusted-json.ts";

export interface Quota {
  readonly limit: number;
  readonly remaining: number;
  /** Unix seconds. */
  readonly reset: number;
}

/** The latest quota of each resource, such as `core` and `graphql`. */
export type Quotas = Map<string, Quota>;

const quotasByClient = new WeakMap<object, Quotas>();

/** Records the quotas in a client's responses. Clients that share a rate limit should share `quotas`. */
export function trackQuotas(client: Pick<Octokit, "hook">, quotas: Quotas = new Map()): void {
  const record = (response: unknown, { url }: { readonly url: string }) => {
    const header = (name: string) => fieldsOf(fieldsOf(response)["headers"])[`x-ratelimit-${name}`];
    // This endpoint's headers only repeat its body.
    if (header("remaining") === undefined || url.endsWith("/rate_limit")) return;

    const number = (name: string) => Number(header(name));
    const quota = { limit: number("limit"), remaining: number("remaining"), reset: number("reset") };
    quotas.set(String(header("resource") ?? "core"), quota);
  };

  quotasByClient.set(client, quotas);
  client.hook.after("request", record);
  client.hook.error("request", (error, request) => {
    record(fieldsOf(error)["response"], request);
    throw error;
  });
}

/** Returns the quotas that `trackQuotas` records for a client. */
export function quotasOf(client: object): Quotas {
  return once(quotasByClient, client, () => new Map());
}
