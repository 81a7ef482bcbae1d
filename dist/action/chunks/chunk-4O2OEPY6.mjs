import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  openSigner,
  signComment
} from "./chunk-EEYSR2QJ.mjs";
import {
  isInvalid
} from "./chunk-NXK2SKNF.mjs";
import {
  redactionFailed
} from "./chunk-JNLGE3O2.mjs";

// src/action/plan-phase/sign-plan.ts
function signPlan(diff, pullRequest) {
  if (diff.kind !== "planned") return diff;
  const { safe, evidence } = diff.result;
  const isComplete = findUncompared(safe).length === 0 && !diff.summary.includes(redactionFailed);
  const signer = isComplete && openSigner(evidence);
  return signer ? { ...diff, comment: signComment(diff.comment, { cluster: safe.cluster, pullRequest }, signer) } : diff;
}
function findUncompared({ nodes }) {
  return nodes.filter((node) => isInvalid(node) || node.kind === "unreachable" || node.kind === "withheld");
}

export {
  signPlan,
  findUncompared
};
