import { describe, expect, it } from "vitest";
import type { ApprovalRecord } from "../../src/chatops/approval-record.ts";
import {
  type ApprovalAttempt,
  type ApprovalRefusal,
  decideApproval,
  type WaitingRequest,
} from "../../src/chatops/decide-approval.ts";
import type { RequestRecord } from "../../src/chatops/request-record.ts";

const headSha = "a".repeat(40);
const digest = "3f9a1c2e".repeat(8);
const otherDigest = "77aa0011".repeat(8);

const record: RequestRecord = {
  version: 1,
  command: "reboot talos-m01",
  risk: "change",
  cluster: "main",
  pullRequest: 7,
  headSha,
  requester: { id: 11, login: "alice" },
  origin: { kind: "comment", commentId: 900, number: 1 },
  requestedAt: "2026-11-02T10:00:00Z",
  expiresAt: "2026-11-02T14:00:00Z",
};

const allowed = { kind: "allowed", rule: 1, reason: "Rule 1" } as const;
const denied = { kind: "denied", rule: 1, reason: "Rule 1 asks for more" } as const;
const pending = [{ environment: "talos-main", reviewers: ["carol"], waitMinutes: 0 }];

function waits(more: Partial<WaitingRequest> = {}, id = 4711): WaitingRequest {
  return {
    request: { id, record },
    digest,
    approvalMode: "comment",
    pending: [],
    approval: undefined,
    right: allowed,
    ...more,
  };
}

const approval: ApprovalRecord = {
  version: 1,
  decision: "approved",
  request: 4711,
  digest,
  person: { id: 13, login: "carol" },
  commentId: 901,
  number: 1,
  at: "2026-11-02T10:06:00Z",
};

const bob = { id: 12, login: "bob" };
const alice = record.requester;
const comment = { id: 950, number: 1, createdAt: "2026-11-02T10:10:00Z" };

function question(more: Partial<ApprovalAttempt> = {}): ApprovalAttempt {
  return {
    command: { name: "approve", plan: "3f9a1c2e" },
    person: bob,
    comment,
    headSha,
    lastPushAt: "2026-11-02T09:00:00Z",
    now: "2026-11-02T10:10:02Z",
    ...more,
  };
}

interface Case extends Partial<ApprovalAttempt> {
  readonly name: string;
  readonly waiting?: readonly WaitingRequest[];
}

const approve = (plan: string) => ({ name: "approve", plan }) as const;
const reject = { name: "reject" } as const;
const destroying = { request: { id: 4711, record: { ...record, risk: "destroy" } } } as const;
const two = [waits(), waits({ digest: otherDigest }, 4712)];

const counting: readonly (Case & { readonly request?: number })[] = [
  { name: "another person's approval" },
  { name: "one of several, named", command: approve("77aa00"), waiting: two, request: 4712 },
  { name: "a digest in upper case", command: approve("77AA00"), waiting: two, request: 4712 },
  { name: "the only undecided plan", waiting: [waits({ approval }), waits({}, 4712)], request: 4712 },
  {
    name: "an approval of a destructive plan, with its digest",
    waiting: [waits(destroying)],
    command: approve("3f9a1c"),
  },
  { name: "a rejection of a destructive plan", waiting: [waits(destroying)], command: reject },
  { name: "a branch whose pushes are not known", lastPushAt: undefined },
  { name: "a rejection", command: reject },
  { name: "a rejection by the requester", command: reject, person: alice },
  {
    name: "a rejection by a requester who lost permission",
    command: reject,
    person: alice,
    waiting: [waits({ right: denied })],
  },
  {
    name: "a rejection of a plan that waits for an environment",
    command: reject,
    waiting: [waits({ approvalMode: "environment" })],
  },
  {
    name: "a requester's rejection of their duplicate",
    person: alice,
    command: reject,
    waiting: [waits({}, 4710), waits()],
  },
  { name: "a rejection after a push", command: reject, lastPushAt: comment.createdAt },
];

const refused: readonly (Case & { readonly code: ApprovalRefusal["code"] })[] = [
  { name: "nothing", waiting: [], code: "nothing_to_decide" },
  { name: "another plan", command: approve("000000"), code: "plan_changed" },
  { name: "a rejection that names neither of two", command: reject, waiting: two, code: "approval_ambiguous" },
  {
    name: "a digest that matches two plans",
    waiting: [waits(), waits({}, 4712)],
    command: approve("3f9a1c"),
    code: "approval_ambiguous",
  },
  { name: "oneself", person: alice, code: "self_approval" },
  { name: "the requester under a new login", person: { ...alice, login: "alicia" }, code: "self_approval" },
  { name: "an approver without permission", waiting: [waits({ right: denied })], code: "permission_denied" },
  {
    name: "a rejection without permission",
    command: reject,
    waiting: [waits({ right: denied })],
    code: "permission_denied",
  },
  { name: "an approval of a decided plan", waiting: [waits({ approval })], code: "already_decided" },
  { name: "a rejection of a decided plan", command: reject, waiting: [waits({ approval })], code: "already_decided" },
  { name: "an expired request", now: record.expiresAt, code: "request_expired" },
  {
    name: "a plan that waits for reviewers",
    waiting: [waits({ approvalMode: "environment", pending })],
    code: "approval_elsewhere",
  },
  { name: "a push in the second of the comment", lastPushAt: comment.createdAt, code: "head_moved" },
  { name: "another head", headSha: "b".repeat(40), code: "head_moved" },
  {
    name: "an approval that is older than the request",
    command: approve("3f9a1c2e"),
    comment: { ...comment, createdAt: "2026-11-02T09:59:59Z" },
    code: "nothing_to_decide",
  },
];

describe("decideApproval()", () => {
  it.each(counting)("counts $name", ({ name: _, waiting = [waits()], request = 4711, ...more }) => {
    expect(decideApproval(question(more), waiting)).toMatchObject({
      kind: "counts",
      decision: more.command?.name === "reject" ? "rejected" : "approved",
      waiting: { request: { id: request } },
    });
  });

  it.each(refused)("refuses $name", ({ name: _, code, waiting = [waits()], ...more }) => {
    expect(decideApproval(question(more), waiting)).toMatchObject({ kind: "refused", code });
  });

  it("recognizes a recorded comment, whatever has changed since", () => {
    const own = { ...approval, person: bob, commentId: comment.id };
    const waiting = [waits({ approval: own, right: denied }), waits({}, 4712)];
    expect(decideApproval(question({ now: record.expiresAt, lastPushAt: comment.createdAt }), waiting)).toMatchObject({
      kind: "known",
      waiting: { request: { id: 4711 } },
    });
  });
});

describe("decideApproval() with several requests", () => {
  const inStaging = waits({ request: { id: 4712, record: { ...record, cluster: "staging" } } });

  it("decides only for the cluster that the comment names", () => {
    const command = { ...approve("3f9a1c2e"), cluster: "staging" };
    expect(decideApproval(question({ command }), [waits(), inStaging])).toMatchObject({ waiting: inStaging });
  });

  it.each<Case>([
    { name: "a requester's approval of equal plans", person: alice, waiting: [waits(), waits({}, 4712)] },
    { name: "another person's rejection of equal plans", command: reject, waiting: [waits(), waits({}, 4712)] },
    { name: "a requester's rejection of different plans", command: reject, person: alice, waiting: two },
  ])("doesn't choose one for $name", ({ waiting = [], ...attempt }) => {
    expect(decideApproval(question(attempt), waiting)).toMatchObject({ code: "approval_ambiguous" });
  });

  it("lets a requester without permission withdraw, and nothing else", () => {
    const decide = (command: ApprovalAttempt["command"]) =>
      decideApproval(question({ command, person: alice }), [waits({ right: denied })]);
    expect([decide(reject), decide(approve("3f9a1c2e"))]).toMatchObject([
      { kind: "counts" },
      { code: "permission_denied" },
    ]);
  });

  it("doesn't take another line of the deciding comment for the recorded one", () => {
    const secondLine = { ...comment, id: approval.commentId, number: 2 };
    expect(decideApproval(question({ comment: secondLine }), [waits({ approval })])).toMatchObject({
      code: "already_decided",
    });
  });
});
