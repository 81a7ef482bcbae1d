/**
 * The record of `/talos approve` or `/talos reject`. Each one is a separate check run of the bot's App, so two
 * decisions can't overwrite each other.
 */
import * as z from "zod/mini";
import { formatJsonBlock, readJsonBlock } from "./request-record.ts";

const id = z.int().check(z.positive());

const schema = z.strictObject({
  version: z.literal(1),
  decision: z.enum(["approved", "rejected"]),
  /** Id of the request's check run. */
  request: id,
  /** The plan that the approver saw. */
  digest: z.string().check(z.regex(/^[0-9a-f]{64}$/)),
  person: z.strictObject({ id, login: z.string().check(z.minLength(1)) }),
  commentId: id,
  /** Position of the command in the comment, from 1. */
  number: id,
  at: z.iso.datetime(),
});

export type ApprovalRecord = z.output<typeof schema>;

export interface StoredApproval {
  /** The check run's id. For each request, the lowest id wins. */
  readonly id: number;
  readonly appId: number;
  readonly sha: string;
  readonly key: string;
  readonly record: ApprovalRecord;
}

/** Builds the check run's `external_id`, which is the same if a comment is delivered twice. */
export function approvalKey({ request, commentId, number }: Omit<ApprovalRecord, "version">): string {
  return `approval-${request}-${commentId}-${number}`;
}

/** Formats a decision as the text of its check run. */
export function formatApproval(record: ApprovalRecord): string {
  return formatJsonBlock("Approval", record);
}

/** Reads a decision from a check run's text. Returns undefined if it has no valid one. */
export function parseApproval(text: string | null | undefined): ApprovalRecord | undefined {
  const result = z.safeParse(schema, readJsonBlock(text));
  return result.success ? result.data : undefined;
}
