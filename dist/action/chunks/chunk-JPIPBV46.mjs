import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  readEnvironment
} from "./chunk-WXHCVWCQ.mjs";
import {
  commandIn
} from "./chunk-PCH6J7ON.mjs";
import {
  isApprovable
} from "./chunk-YAPXMYYT.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/action/command/approval-policy.ts
function choosePolicy(cluster, risk, event) {
  const kind = risk === "destroy" ? cluster.approvals.destroy : cluster.approvals.change;
  if (kind === "none") return { kind };
  if (kind === "cli") {
    throw new UserError(`Command not run: ${cluster.name} allows destructive commands only from the CLI`, {
      code: "approval_unavailable",
      hint: "Run it with talos-chatops in a terminal."
    });
  }
  if (kind === "comment") {
    if (event.request !== void 0) return { kind };
    throw unavailable("approval by comment works only for commands given to the bot", risk);
  }
  if (cluster.environment !== void 0) return { kind, environment: cluster.environment };
  throw unavailable(`the settings name no environment for ${cluster.name}`, risk);
}
function environmentOf(policy) {
  return policy.kind === "environment" ? policy.environment : "";
}
function requireOwnReview(policy, number, { lines }) {
  const earlier = lines.slice(0, number - 1).map(commandIn);
  if (policy.kind !== "environment" || !earlier.some((command) => command && isApprovable(command))) return;
  throw new UserError("Command not run: a review can approve only the first operation in a comment", {
    code: "approval_shared",
    hint: "Post this command in a separate comment."
  });
}
async function requireReviewers(environment, risk, { github, signal }) {
  const protection = await readEnvironment(github, environment, { signal });
  if (protection.kind === "unknown") throw environmentUnreadable(environment);
  if (protection.kind === "missing") throw unavailable(`the environment ${environment} doesn't exist`, risk);
  if (protection.reviewers === 0) throw unavailable(`the environment ${environment} has no required reviewers`, risk);
  if (protection.limitsBranches) return [];
  return [`Workflows on any branch can use ${environment}. Limit it to the default branch.`];
}
function environmentUnreadable(environment) {
  return new UserError(`Cannot verify approvals: the job's token can't read the environment ${environment}`, {
    code: "approval_unavailable",
    hint: "Add `actions: read` to the job's permissions."
  });
}
function unavailable(reason, risk) {
  const setting = risk === "destroy" ? "destroy" : "change";
  const hint = [
    "Use an environment with required reviewers (in a private repository, this needs GitHub Enterprise).",
    `Or use the bot and set \`approvals: { ${setting}: comment }\`, so that a second person comments \`/talos approve\`.`,
    ...setting === "change" ? ["Or set `approvals: { change: none }` to run changes without approval."] : []
  ].join(" ");
  return new UserError(`Nobody can approve this command: ${reason}`, { code: "approval_unavailable", hint });
}

export {
  choosePolicy,
  environmentOf,
  requireOwnReview,
  requireReviewers,
  environmentUnreadable
};
