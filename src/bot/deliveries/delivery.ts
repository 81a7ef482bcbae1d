import * as z from "zod/mini";
import { isAssociated } from "../../shared/own-issue.ts";
import { fieldsOf } from "../../shared/untrusted-json.ts";
import type { BotLog } from "../telemetry/create-log.ts";

/** A webhook delivery with a valid signature, or a polled event in the same shape. */
export interface Delivery {
  /** `X-GitHub-Delivery`, which a redelivery keeps, or the ID of the polled event. */
  readonly id: string;
  /** `X-GitHub-Event` */
  readonly name: string;
  readonly payload: unknown;
  readonly bytes: number;
  readonly lane: string;
  /** Unix milliseconds. */
  readonly receivedAt: number;
}

export interface DeliveryScope {
  readonly owner: string;
  readonly repo: string;
  readonly pullRequest: number | undefined;
}

const numbered = z.object({ number: z.int() });

const schema = z.object({
  repository: z.object({ name: z.string(), owner: z.object({ login: z.string() }) }),
  issue: z.optional(numbered),
  pull_request: z.optional(numbered),
});

/**
 * Reads which repository and pull request a payload is about.
 *
 * @returns undefined if the event has no repository
 */
export function readScope(payload: unknown): DeliveryScope | undefined {
  const result = z.safeParse(schema, payload);
  if (!result.success) return undefined;

  const { repository, issue, pull_request } = result.data;
  return {
    owner: repository.owner.login,
    repo: repository.name,
    pullRequest: issue?.number ?? pull_request?.number,
  };
}

/** The lane for all comments by possible strangers, so that a flood can't hold up the other lanes. */
export const strangersLane = "possible strangers";

/** Returns a delivery's lane in the queue. Deliveries for one pull request share a lane, so they run in order. */
export function laneOf(id: string, payload: unknown): string {
  if (mayBeFromStranger(payload)) return strangersLane;

  const scope = readScope(payload);
  return scope?.pullRequest === undefined ? id : `${scope.owner}/${scope.repo} #${scope.pullRequest}`;
}

/** Checks whether a payload has a comment by a stranger, or by a private organization member, who looks the same. */
export function mayBeFromStranger(payload: unknown): boolean {
  const association = fieldsOf(fieldsOf(payload)["comment"])["author_association"];
  return association !== undefined && !isAssociated(association);
}

/** Whether any handler wants the event. */
export type DeliveryFilter = (event: string, action: string | undefined, payload: unknown) => boolean;

/** Returns a log that adds the delivery and its scope to every line. */
export function logFor({ id, name, payload }: Pick<Delivery, "id" | "name" | "payload">, log: BotLog): BotLog {
  const scope = readScope(payload);
  const repository = scope && `${scope.owner}/${scope.repo}`;
  return log.with({ delivery: id, event: name, repository, pullRequest: scope?.pullRequest });
}
