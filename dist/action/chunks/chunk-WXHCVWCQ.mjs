import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitApi,
  ignoreStatus,
  lookUp,
  openApi
} from "./chunk-BB7ZNWSR.mjs";

// src/adapters/github/environment.ts
async function readEnvironment(github, name, options) {
  const found = await lookUpEnvironment(github, name, options);
  if (found.kind !== "found") return { kind: found.kind === "missing" ? "missing" : "unknown" };
  const { reviewers, preventsSelfReview, policy } = found.value;
  return { kind: "found", reviewers: reviewers.length, preventsSelfReview, limitsBranches: Boolean(policy) };
}
async function lookUpEnvironment(github, name, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.getEnvironment({ ...repo, environment_name: name });
  return lookUp(call, `read the environment ${name}`, (data) => {
    const reviews = (data.protection_rules ?? []).flatMap((rule) => "reviewers" in rule ? [rule] : []);
    return {
      reviewers: reviews.flatMap(({ reviewers = [] }) => reviewers.map(({ reviewer }) => nameOf(reviewer))),
      preventsSelfReview: reviews.some((rule) => rule.prevent_self_review === true),
      policy: data.deployment_branch_policy,
      // Octokit's types don't have this field yet.
      adminsBypass: "can_admins_bypass" in data ? data.can_admins_bypass === true : void 0
    };
  });
}
function nameOf(reviewer) {
  if (reviewer === void 0) return "?";
  if ("login" in reviewer) return String(reviewer.login);
  return "slug" in reviewer ? `team ${String(reviewer.slug)}` : "?";
}
async function readDeploymentReviews(github, { runId, environment }, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.actions.getReviewsForRun({ ...repo, run_id: runId }).catch(ignoreStatus(403, 404));
  const response = await awaitApi(call, "look up who approved the run", "actions: read");
  const matches = ({ name }) => name?.toLowerCase() === environment?.toLowerCase();
  return response?.data.filter(({ environments }) => environment === void 0 || environments.some(matches)).flatMap(
    ({ state, user: { login, id } }) => state === "approved" || state === "rejected" ? { state, login, id } : []
  );
}

export {
  readEnvironment,
  readDeploymentReviews
};
