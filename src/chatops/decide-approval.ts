/** Finds the request that `/talos approve` or `/talos reject` refers to, and decides whether the decision is valid. */

import type { Problem } from "../shared/errors.ts";
import type { ApprovalRecord } from "./approval-record.ts";
import type { ApprovalCommand, CommandScope } from "./command.ts";
import type { PermissionDecision } from "./decide-permission.ts";
import { shortDigest } from "./format-command.ts";
import type { Identity } from "./permission.ts";
import { retryHint } from "./refusals.ts";
import type { BotRequest, RequestRecord } from "./request-record.ts";
import type { PendingEnvironment } from "./request-snapshot.ts";

export interface WaitingRequest {
  readonly request: Pick<BotRequest, "id" | "record">;
  readonly digest: string;
  readonly approvalMode: "comment" | "environment";
  readonly pending: readonly PendingEnvironment[];
  /** The existing decision, if any. */
  readonly approval: ApprovalRecord | undefined;
  /** Whether the approver may run the request's command. */
  readonly right: PermissionDecision;
}

export interface ApprovalAttempt {
  readonly command: ApprovalCommand & Pick<CommandScope, "cluster">;
  readonly person: Identity;
  readonly comment: { readonly id: number; readonly number: number; readonly createdAt: string };
  /** The pull request's current head. An issue has none. */
  readonly headSha?: string;
  readonly lastPushAt?: string;
  readonly now: string;
}

export type ApprovalResult =
  | { readonly kind: "counts"; readonly waiting: WaitingRequest; readonly decision: ApprovalRecord["decision"] }
  /** A redelivery: this comment is already recorded. */
  | { readonly kind: "known"; readonly waiting: WaitingRequest }
  | ApprovalRefusal;

export interface ApprovalRefusal extends Problem {
  readonly kind: "refused";
  readonly code:
    | "approval_elsewhere"
    | "head_moved"
    | "nothing_to_decide"
    | "permission_denied"
    | "plan_changed"
    | "request_expired"
    | "self_approval"
    | "approval_ambiguous"
    | "already_decided";
}

/**
 * Decides whether an approval or rejection counts, and for which request. It records nothing.
 *
 * @param waiting the planned requests on the pull request's head
 */
export function decideApproval(attempt: ApprovalAttempt, waiting: readonly WaitingRequest[]): ApprovalResult {
  const { comment } = attempt;
  const known = waiting.find(
    ({ approval }) => approval?.commentId === comment.id && approval.number === comment.number,
  );
  if (known !== undefined) return { kind: "known", waiting: known };

  const target = findTarget(attempt, waiting);
  if ("kind" in target) return target;
  return refuse(attempt, target) ?? { kind: "counts", waiting: target, decision: decisionOf(attempt.command) };
}

function decisionOf({ name }: ApprovalCommand): ApprovalRecord["decision"] {
  return name === "approve" ? "approved" : "rejected";
}

/** Finds the one request that the command's digest and cluster refer to. */
function findTarget(
  { command: { plan, name, cluster }, person }: ApprovalAttempt,
  all: readonly WaitingRequest[],
): WaitingRequest | ApprovalRefusal {
  const waiting = cluster === undefined ? all : all.filter(({ request }) => request.record.cluster === cluster);
  const named = plan === undefined ? waiting : waiting.filter(({ digest }) => digest.startsWith(plan.toLowerCase()));
  // Prefer undecided plans. A decided one only matches so that the reply can say who decided it.
  const open = named.filter(({ approval }) => approval === undefined);
  const [first, second] = open.length > 0 ? open : named;
  if (first === undefined) {
    if (waiting.length === 0) {
      return refusal("nothing_to_decide", `There is nothing to ${name}: this commit has no pending plan`);
    }
    return refusal("plan_changed", "No pending plan has this id", `Choose a pending plan: ${list(waiting)}.`);
  }

  if (second === undefined || open.length === 0) return first;
  if (open.every(({ digest }) => digest === first.digest)) {
    // No digest can tell these apart, so a requester has to withdraw one.
    if (name === "reject") {
      const withdrawn = open.findLast(({ request }) => request.record.requester.id === person.id);
      if (withdrawn) return withdrawn;
    }

    const hint = `Ask a requester to withdraw one with \`/talos reject ${shortDigest(first.digest)}\`.`;
    return refusal("approval_ambiguous", "Several requests have this plan", hint);
  }
  return refusal("approval_ambiguous", "Several plans are pending", `Choose one: ${list(open, name)}.`);
}

function list(waiting: readonly WaitingRequest[], name?: string): string {
  return waiting
    .map(({ digest, request }) => {
      const short = shortDigest(digest);
      return `\`${name === undefined ? short : `/talos ${name} ${short}`}\` for ${request.record.command}`;
    })
    .join(", ");
}

/** Returns the reason why a decision doesn't count, if there is one. */
function refuse(attempt: ApprovalAttempt, target: WaitingRequest): ApprovalRefusal | undefined {
  const { person, command, now } = attempt;
  const { request, approval, right } = target;
  const { record } = request;
  const isRequester = person.id === record.requester.id;

  // A requester can always reject their own request.
  const isWithdrawal = isRequester && command.name === "reject";
  if (right.kind === "denied" && !isWithdrawal) {
    return refusal("permission_denied", `You may not ${command.name} ${record.command}. ${right.reason}`);
  }
  if (approval !== undefined) return alreadyDecided(record, approval);
  if (Date.parse(now) >= Date.parse(record.expiresAt)) {
    return refusal("request_expired", `The request ${record.command} has expired`, retryHint);
  }
  return command.name === "reject" ? undefined : refuseApproval(attempt, target, isRequester);
}

/** Builds the refusal for a second decision on a request. */
export function alreadyDecided({ command }: RequestRecord, { decision, person }: ApprovalRecord): ApprovalRefusal {
  return refusal("already_decided", `${command} was already ${decision} by ${person.login}`);
}

/** Applies the rules that hold for an approval, but not for a rejection. */
function refuseApproval(
  { comment, headSha, lastPushAt }: ApprovalAttempt,
  { approvalMode, pending, request: { record } }: WaitingRequest,
  isRequester: boolean,
): ApprovalRefusal | undefined {
  if (approvalMode === "environment") return refusal("approval_elsewhere", ...whereToApprove(pending));
  if (isRequester) {
    return refusal("self_approval", `You requested ${record.command}, so another person must approve it`);
  }

  // GitHub's times are whole seconds, so a push in the same second may be later than the comment.
  const isPushedSince = lastPushAt !== undefined && Date.parse(lastPushAt) >= Date.parse(comment.createdAt);
  if (isPushedSince || (headSha ?? record.headSha) !== record.headSha) {
    return refusal("head_moved", "The branch has changed since the plan was made", retryHint);
  }

  // An older comment was about an earlier request, even if the digest is the same.
  const predatesRequest = Date.parse(comment.createdAt) < Date.parse(record.requestedAt);
  if (predatesRequest) {
    return refusal(
      "nothing_to_decide",
      "Your approval is older than the plan",
      "Review the plan, then approve it again.",
    );
  }
  return undefined;
}

function whereToApprove(pending: readonly PendingEnvironment[]): readonly [message: string, hint: string] {
  const places = pending.map(({ environment, reviewers }) =>
    reviewers.length === 0 ? environment : `${environment} (${reviewers.join(", ")})`,
  );
  const where = places.length === 0 ? "its environment" : `the environment ${places.join(", ")}`;

  return [
    `A comment can't approve this plan: it needs a reviewer of ${where}`,
    "Ask a reviewer to select Review deployments in the workflow run.",
  ];
}

function refusal(code: ApprovalRefusal["code"], message: string, hint?: string): ApprovalRefusal {
  return { kind: "refused", code, message, hint };
}
