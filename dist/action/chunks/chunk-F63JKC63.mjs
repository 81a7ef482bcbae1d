import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  environmentUnreadable
} from "./chunk-JPIPBV46.mjs";
import {
  listApprovals
} from "./chunk-V2J4GNAV.mjs";
import {
  readDeploymentReviews,
  readEnvironment
} from "./chunk-WXHCVWCQ.mjs";
import {
  commandIn,
  commentChanged,
  planChanged,
  readCommentLines
} from "./chunk-PCH6J7ON.mjs";
import {
  authorizeCommand
} from "./chunk-DYEVXMOF.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/action/command/require-approval.ts
async function requireApproval(policy, subject, context) {
  if (policy.kind === "comment") {
    const approval = await findCommentApproval(subject, context);
    if (approval === void 0) throw approvalMissing("nobody has approved it");
    return [approval.person.login];
  }
  await readUnlessRejected(context);
  return policy.kind === "none" ? [] : requireReview(policy.environment, subject.risk, context);
}
async function findCommentApproval({ command, cluster, digest }, context) {
  const request = context.event.request?.stored.record;
  const approval = await readUnlessRejected(context);
  if (approval === void 0 || request === void 0) return void 0;
  const { person } = approval;
  if (person.id === request.requester.id) throw approvalMissing("only its requester approved it");
  await verifyApprovalComment(approval, request, context.repository);
  const decision = authorizeCommand(command, cluster, await context.rightsOf(person, cluster));
  if (decision.kind !== "allowed") {
    throw new UserError(`${person.login} may not approve ${command.name} on ${cluster.name}. ${decision.reason}`, {
      code: "permission_denied",
      hint: "Ask a person with permission for this command to approve it."
    });
  }
  if (digest !== void 0 && digest !== approval.digest) throw planChanged("a different plan was approved");
  return approval;
}
async function readUnlessRejected({ event, repository: { github, signal } }) {
  if (event.request === void 0) return void 0;
  const { stored, appId } = event.request;
  const [first] = await listApprovals(github, { sha: stored.sha, appId, request: stored.id }, { signal });
  if (first?.record.decision === "rejected") throw approvalMissing(`${first.record.person.login} has rejected it`);
  return first?.record;
}
async function verifyApprovalComment(approval, request, repository) {
  const { commentId, number, person, digest } = approval;
  const comment = { id: commentId, position: number, since: request.requestedAt };
  const [line] = await readCommentLines(comment, { author: person, pullRequest: request.pullRequest }, repository);
  const command = commandIn(line);
  if (command?.name === "approve" && digest.startsWith(command.plan)) return;
  throw commentChanged(`${person.login}'s comment doesn't approve this plan`);
}
async function requireReview(environment, risk, { event, repository }) {
  const { github, run, signal } = repository;
  const reviews = await readDeploymentReviews(github, { runId: Number(run.id), environment }, { signal });
  if (reviews === void 0) throw environmentUnreadable(environment);
  const approvers = reviews.filter(({ state }) => state === "approved");
  if (approvers.length === 0) throw approvalMissing(`no reviewer of ${environment} approved it`);
  const requester = event.request?.stored.record.requester ?? event.author;
  const isSelfReview = approvers.every(({ id }) => id === requester.id);
  if (isSelfReview && (risk === "destroy" || !await allowsSelfReview(environment, repository))) {
    throw approvalMissing("only its requester approved it");
  }
  return [...new Set(approvers.map(({ login }) => login))];
}
async function allowsSelfReview(environment, { github, signal }) {
  const protection = await readEnvironment(github, environment, { signal });
  return protection.kind === "found" && !protection.preventsSelfReview;
}
function approvalMissing(reason) {
  return new UserError(`Command not run: ${reason}`, {
    code: "approval_missing",
    hint: "Post the command in a new comment, and ask another person to approve it."
  });
}

export {
  requireApproval,
  findCommentApproval,
  approvalMissing
};
