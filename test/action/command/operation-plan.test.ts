import { describe, expect, it } from "vitest";
import { requireWholePlan } from "../../../src/action/command/operation-plan.ts";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import type { OperationPlanView } from "../../../src/report/operation/operation-plan.ts";
import { changedNode, plan } from "../../support/plans.ts";
import { quietJob } from "../../support/quiet-job.ts";

/** A plan with one long line. */
function openPlan(words: number) {
  const { publisher } = quietJob({ GITHUB_REPOSITORY: "acme/home-ops", "INPUT_GITHUB-TOKEN": "unused-token" });
  const redactor = createRedactor();
  const desired = `machine: { sysctls: { a: ${"word ".repeat(words)}last-word } }`;
  const view: OperationPlanView = {
    ...redactor.data({
      command: "apply all",
      offer: "apply all",
      requester: "carol",
      nodes: [],
      findings: [],
      consequences: [],
    }),
    risk: "change",
    plan: redactor.plan(plan([changedNode("a", { live: "machine: {}", desired })])),
    next: { kind: "starts" },
  };
  return { publisher, check: () => requireWholePlan(view, redactor, publisher) };
}

const unseen = expect.objectContaining({ code: "plan_unseen" });

describe("requireWholePlan()", () => {
  it("accepts a plan that is too long for comments, but fits into the job summary", () => {
    expect(openPlan(60_000).check).not.toThrow();
  });

  it("refuses a plan that would be cut off in the job summary", () => {
    expect(openPlan(200_000).check).toThrow(unseen);
  });

  it("refuses a plan that would be withheld", () => {
    const { check, publisher } = openPlan(1);
    publisher.log.credentials.learnValue("last-word");
    expect(check).toThrow(unseen);
  });
});
