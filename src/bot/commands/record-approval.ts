/** Handles `/talos approve` and `/talos reject`: checks the decision, records it once, and follows the request. */

import { readLastPush } from "../../adapters/github/commits.ts";
import { createApproval, listApprovals } from "../../adapters/github/request-store.ts";
import type { Thread } from "../../adapters/github/thread.ts";
import type { ApprovalRecord } from "../../chatops/approval-record.ts";
import { authorizeCommand, type Rights } from "../../chatops/authorize-command.ts";
import type { ApprovalCommand } from "../../chatops/command.ts";
import {
  type ApprovalRefusal,
  alreadyDecided,
  decideApproval,
  type WaitingRequest,
} from "../../chatops/decide-approval.ts";
import type { PermissionDecision } from "../../chatops/decide-permission.ts";
import { parseCommand } from "../../chatops/parse-command.ts";
import type { Identity } from "../../chatops/permission.ts";
import { requestProgress } from "../../chatops/request-progress.ts";
import type { BotRequest, RequestRecord } from "../../chatops/request-record.ts";
import type { Settings } from "../../desired/cluster/cluster.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import { UserError } from "../../shared/errors.ts";
import type { BotRepository } from "../github/repository.ts";
import { findRequests, pushedHeads } from "../requests/find-requests.ts";
import type { Follower } from "../requests/follower.ts";
import { readSnapshot } from "../requests/read-snapshot.ts";

export interface ApprovalComment {
  readonly id: number;
  /** Position of the command in the comment, from 1. */
  readonly number: number;
  readonly createdAt: string;
  readonly author: Identity;
  readonly pull: Thread;
  readonly settings: Settings;
  /** The author's permissions, by cluster name. */
  readonly rights: ReadonlyMap<string, Rights>;
}

export type ApprovalAnswer =
  | { readonly kind: "recorded"; readonly message: string; readonly hint: string }
  | ApprovalRefusal;

/**
 * Records an approval or rejection if it counts, and lets the follower act on it.
 *
 * Repeating the call for the same comment changes nothing and gives the same answer.
 */
export async function recordApproval(
  repo: BotRepository,
  { command, comment }: { readonly command: ApprovalCommand; readonly comment: ApprovalComment },
  follower: Follower,
  clock: Clock,
): Promise<ApprovalAnswer> {
  const [plans, head] = await Promise.all([listPlans(repo, comment, clock), readHead(repo, comment.pull)]);
  const now = new Date(clock.now()).toISOString();
  const result = decideApproval({ command, person: comment.author, comment, ...head, now }, plans);

  for (const { request } of plans) {
    const isExpired = Date.parse(request.record.expiresAt) <= Date.parse(now);
    if (isExpired && request.status !== "completed") await follower.follow(repo, request.id);
  }

  if (result.kind === "refused") return result;
  const { waiting } = result;
  const approval = result.kind === "known" ? waiting.approval : await store(repo, waiting, result.decision, comment);
  if (approval === undefined) throw new Error("GitHub doesn't list the recorded approval");

  await follower.follow(repo, waiting.request.id);
  const { record } = waiting.request;
  const isFromThisCommand = approval.commentId === comment.id && approval.number === comment.number;
  if (!isFromThisCommand) return alreadyDecided(record, approval);

  const hint =
    approval.decision === "approved" ? "It starts after the plan is verified again." : "Nothing was changed.";
  return { kind: "recorded", message: `${record.command} is ${approval.decision}`, hint };
}

/** On an issue, the action compares the approved plan with that of the default branch's head. */
async function readHead(repo: BotRepository, { isIssue, headRef, headSha }: Thread) {
  return isIssue ? {} : { headSha, lastPushAt: (await readLastPush(repo.github, headRef, repo))?.at };
}

/** The requests of an issue are on the heads that the default branch had at their time. */
async function listCommits(repo: BotRepository, { pull, settings, createdAt }: ApprovalComment) {
  const since = new Date(Date.parse(createdAt) - (settings.bot?.expiresSeconds ?? 0) * 1000).toISOString();
  return [...new Set([pull.headSha, ...(pull.isIssue ? await pushedHeads(repo, pull, since) : [])])];
}

/** Lists the plans that wait for a decision or already have one. */
async function listPlans(repo: BotRepository, comment: ApprovalComment, clock: Clock) {
  const { number } = comment.pull;
  const shas = await listCommits(repo, comment);
  const [requests, ...lists] = await Promise.all([
    findRequests(repo, shas),
    ...shas.map((sha) => listApprovals(repo.github, { sha, appId: repo.appId }, repo)),
  ]);
  const approvals = lists.flat();

  const plans: (WaitingRequest & { readonly request: BotRequest })[] = [];
  // Another pull request can have the same head. The approver hasn't seen its plans.
  for (const request of requests.filter(({ record }) => record.risk !== "read" && record.pullRequest === number)) {
    const approval = approvals.find(({ record }) => record.request === request.id)?.record;
    const plan = await readPlan(repo, request, approval, clock.now());
    if (plan !== undefined) plans.push({ ...plan, request, approval, right: authorize(request.record, comment) });
  }
  return plans;
}

/** Reads a request's digest and kind of approval. Returns undefined unless its plan is waiting, expired or decided. */
async function readPlan(repo: BotRepository, request: BotRequest, approval: ApprovalRecord | undefined, now: number) {
  if (request.status === "completed" || request.runId === undefined) {
    return approval && ({ digest: approval.digest, approvalMode: "comment", pending: [] } as const);
  }

  const { snapshot } = await readSnapshot(repo, request, now);
  const note = snapshot.notes.find(({ phase, outcome }) => phase === "plan" && outcome === "planned");
  const digest = approval?.digest ?? note?.digest;
  const progress = requestProgress(request.record, snapshot);
  const isWaiting = ["awaits-approval", "in-review", "approved"].includes(progress.kind);
  const isExpired = progress.kind === "ended" && progress.outcome === "expired";
  if (digest === undefined || !(isWaiting || isExpired || approval)) return undefined;

  const approvalMode = note?.approval === "comment" ? "comment" : "environment";
  return { digest, approvalMode, pending: snapshot.pending } as const;
}

/** Decides whether the approver may run the request's command under the current settings. */
function authorize(record: RequestRecord, { settings, rights }: ApprovalComment): PermissionDecision {
  const denied = (reason: string) => ({ kind: "denied", rule: undefined, reason }) as const;
  const cluster = settings.clusters.find(({ name }) => name === record.cluster);
  const approverRights = cluster && rights.get(cluster.name);
  const parsed = parseCommand(record.command);
  if (cluster === undefined || approverRights === undefined) return denied("Its cluster is no longer in the settings");
  if (parsed.kind === "problem") return denied("It is no longer a valid command");

  try {
    return authorizeCommand(parsed.command, cluster, approverRights);
  } catch (error) {
    if (error instanceof UserError) return denied("Its nodes no longer exist");
    throw error;
  }
}

/**
 * Writes a decision as a check run.
 *
 * @returns the decision that counts. If two people decide at once, the first record wins.
 */
async function store(
  repo: BotRepository,
  { request, digest }: WaitingRequest,
  decision: ApprovalRecord["decision"],
  { id: commentId, number, author, createdAt: at }: ApprovalComment,
): Promise<ApprovalRecord> {
  const person = { id: author.id, login: author.login };
  const record: ApprovalRecord = { version: 1, decision, request: request.id, digest, person, commentId, number, at };
  const sha = request.record.headSha;
  const created = await createApproval(repo.github, { sha, record }, repo);
  repo.log.info("recorded a decision", { request: request.id, decision });

  const query = { sha, appId: repo.appId, request: request.id, known: [created] };
  const [first] = await listApprovals(repo.github, query, repo);
  return (first ?? created).record;
}
