import { LruMap } from "toad-cache";
import { parseRequest, type UserRequest } from "../../chatops/request.ts";
import { UserError } from "../../shared/errors.ts";

/** A rate limit's verdict. `reaches` is refused with a reply, and `beyond` silently, to prevent a flood. */
export type RateVerdict = "within" | "reaches" | "beyond";

export type RateLimit = (repositoryUrl: string, request: UserRequest) => RateVerdict;

interface CountedRequest {
  readonly id: string;
  readonly at: number;
  readonly commands: number;
}

const limit = { commands: 20, minutes: 10 };

/**
 * Creates the limit on one user's commands on one pull request or issue. A request that is retried counts once.
 *
 * The counts are in memory. After a restart, the first poll restores them.
 */
export function createRateLimit(): RateLimit {
  const histories = new LruMap<readonly CountedRequest[]>(5_000);

  return (repositoryUrl, request) => {
    const key = `${repositoryUrl} ${request.number} ${request.author.id}`;
    const current = { id: request.id, at: Date.parse(request.createdAt), commands: parseRequest(request).length };
    const windowStart = current.at - limit.minutes * 60_000;
    const others = (histories.get(key) ?? []).filter(({ id, at }) => id !== current.id && at >= windowStart);
    histories.set(key, [...others, current]);

    const earlier = others.filter(({ at }) => at <= current.at).reduce((sum, { commands }) => sum + commands, 0);
    if (earlier > limit.commands) return "beyond";
    return earlier + current.commands > limit.commands ? "reaches" : "within";
  };
}

/** Builds the error for the request that reaches the limit. */
export function tooManyCommands(): UserError {
  return new UserError(`Command not run: you sent more than ${limit.commands} commands in ${limit.minutes} minutes`, {
    code: "too_many_requests",
    hint: `Wait ${limit.minutes} minutes. Until then, your commands on this pull request are ignored.`,
  });
}
