import { describe, expect, it } from "vitest";
import { cancelledOutcome, outcomeOfError } from "../../../src/action/job/outputs.ts";
import { outcomeOfOperate } from "../../../src/action/operate-phase/report-outcome.ts";
import { outcomeOfPlan } from "../../../src/action/plan-phase/command-result.ts";
import { presentFailure } from "../../../src/action/plan-phase/present-diff.ts";
import { formatRunNote, parseRunNote } from "../../../src/chatops/run-note.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { quietJob } from "../../support/quiet-job.ts";

const digest = "a".repeat(64);
const error = (code: UserError["code"]) => new UserError("Cannot", { code });

describe("outcomeOfError()", () => {
  it.each([
    { code: "permission_denied", outcome: "refused" },
    { code: "request_expired", outcome: "refused" },
    { code: "github_failed", outcome: "failed" },
    { code: "kubernetes_unreachable", outcome: "failed" },
    { code: "timeout", outcome: "failed" },
  ] as const)("maps $code to $outcome", ({ code, outcome }) => {
    expect(outcomeOfError(error(code))).toEqual({ outcome, code });
  });

  it("omits the message of a bug", () => {
    expect(outcomeOfError(new TypeError("secret"))).toEqual({ outcome: "failed", code: "bug" });
  });

  it.each([
    { phase: "plan", outcome: "failed" },
    { phase: "operate", outcome: "cancelled" },
  ] as const)("reports a cancelled $phase phase as $outcome", ({ phase, outcome }) => {
    expect(cancelledOutcome(phase)).toEqual({ outcome, code: "cancelled" });
  });
});

describe("outcomeOfPlan()", () => {
  it("returns the command's outcome, by default answered", () => {
    const planned = { outcome: "planned", approval: "comment", digest } as const;
    expect(outcomeOfPlan({ outcome: planned }, [])).toEqual(planned);
    expect(outcomeOfPlan({}, [])).toEqual({ outcome: "answered" });
  });

  it("fails if there is no plan or the answer can't be posted", () => {
    const failed = presentFailure(error("template_invalid"), quietJob().publisher);
    expect(outcomeOfPlan({ diffs: [failed] }, [])).toEqual({
      outcome: "failed",
      code: "template_invalid",
    });
    const unseen = [error("github_failed")];
    expect(outcomeOfPlan({}, unseen)).toEqual({ outcome: "failed", code: "github_failed" });
  });
});

describe("outcomeOfOperate()", () => {
  it("includes the reason, in a note that the bot can read", () => {
    const outcome = outcomeOfOperate({ state: "refused", error: error("plan_changed") }, digest);
    expect(outcome).toEqual({ outcome: "refused", code: "plan_changed", digest });
    const note = { version: 1, request: 4711, phase: "operate", ...outcome } as const;
    expect(parseRunNote(formatRunNote(note))).toEqual(note);
  });
});
