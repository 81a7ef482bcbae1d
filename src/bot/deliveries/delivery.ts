import * as z from "zod/mini";
import type { BotLog } from "../telemetry/create-log.ts";

/** A webhook delivery with a valid signature, or one that was fetched from GitHub. */
export interface Delivery {
  /** `X-GitHub-Delivery`. A redelivery has the same id. */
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
  readonly run: number | undefined;
}

const numbered = z.object({ number: z.int() });
const identified = z.object({ id: z.int() });

const schema = z.object({
  repository: z.object({ name: z.string(), owner: z.object({ login: z.string() }) }),
  issue: z.optional(numbered),
  pull_request: z.optional(numbered),
  workflow_run: z.optional(z.nullable(identified)),
  workflow_job: z.optional(z.object({ run_id: z.int() })),
});

/**
 * Reads which repository, pull request and run a payload is about.
 *
 * @returns undefined if the event has no repository
 */
export function readScope(payload: unknown): DeliveryScope | undefined {
  const result = z.safeParse(schema, payload);
  if (!result.success) return undefined;

  const { repository, issue, pull_request, workflow_run, workflow_job } = result.data;
  return {
    owner: repository.owner.login,
    repo: repository.name,
    pullRequest: issue?.number ?? pull_request?.number,
    run: workflow_run?.id ?? workflow_job?.run_id,
  };
}

/**
 * Names a delivery's lane in the queue.
 *
 * Deliveries for the same pull request or run share a lane, and are handled in order.
 */
export function laneOf(id: string, payload: unknown): string {
  const scope = readScope(payload);
  if (scope === undefined) return id;

  const { owner, repo, pullRequest, run } = scope;
  if (pullRequest !== undefined) return `${owner}/${repo} #${pullRequest}`;
  return `${owner}/${repo} run ${run ?? ""}`;
}

/** Whether any handler wants the event. GitHub's list of past deliveries has no payloads. */
export type DeliveryFilter = (event: string, action: string | undefined, payload?: unknown) => boolean;

/** Returns a log that adds the delivery and its scope to every line. */
export function logFor({ id, name, payload }: Pick<Delivery, "id" | "name" | "payload">, log: BotLog): BotLog {
  const scope = readScope(payload);
  const repository = scope && `${scope.owner}/${scope.repo}`;
  return log.with({ delivery: id, event: name, repository, pullRequest: scope?.pullRequest, run: scope?.run });
}
