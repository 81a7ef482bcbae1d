import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  environmentOf
} from "./chunk-JPIPBV46.mjs";
import {
  outcomeOfError
} from "./chunk-IVDTT4DL.mjs";

// src/action/plan-phase/command-result.ts
function scheduled(operation, policy) {
  const approval = policy.kind === "environment" ? "environment" : "none";
  return {
    operation: { ...operation, environment: environmentOf(policy) },
    outcome: { outcome: "planned", approval, digest: operation.digest }
  };
}
function awaitingComment(digest) {
  return { outcome: { outcome: "planned", approval: "comment", digest } };
}
function outcomeOfPlan({ outcome, diffs }, [problem]) {
  if (outcome !== void 0) return outcome;
  const failed = diffs?.find((diff) => diff.kind === "failed");
  if (failed !== void 0) return { ...outcomeOfError(failed.error), outcome: "failed" };
  return problem === void 0 ? { outcome: "answered" } : { outcome: "failed", code: problem.code };
}

export {
  scheduled,
  awaitingComment,
  outcomeOfPlan
};
