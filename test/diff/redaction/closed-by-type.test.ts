import { describe, expect, it } from "vitest";
import type { Plan } from "../../../src/diff/plan.ts";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import type {
  SafeError,
  SafeLocation,
  SafeNote,
  SafePlan,
  SafeText,
  SafeTree,
} from "../../../src/diff/redaction/redacted.ts";
import { renderComment } from "../../../src/report/plan/render-comment.ts";
import { renderTerminal } from "../../../src/report/plan/render-terminal.ts";
import { resultJson } from "../../../src/report/plan/result-json.ts";
import { renderErrorComment } from "../../../src/report/render-error.ts";
import { plan } from "../../support/plans.ts";

// The compiler is the test: `tsc` fails when one of these lines has no error any more.
function refusedByTheCompiler(given: Plan, error: Error): void {
  // @ts-expect-error a comment needs a redacted plan
  renderComment(given, {});
  // @ts-expect-error so does the terminal
  renderTerminal(given, { color: false, width: 80 });
  // @ts-expect-error so does JSON output
  resultJson(given);
  // @ts-expect-error an error's own text has not been redacted
  renderErrorComment(error, {});
  // @ts-expect-error a plain string isn't safe
  const text: SafeText = "ak://talos/MACHINE_TOKEN";
  // @ts-expect-error a template literal of safe texts is a plain string again
  const joined: SafeText = `${text} ${text}`;
  // @ts-expect-error a tree must come from the redactor
  const tree: SafeTree = { kind: "map", entries: new Map() };
  // @ts-expect-error the message of a note is text as well
  const note: SafeNote = { code: "a", severity: "info", message: joined.trim() };
  // @ts-expect-error and so is the name of a file
  const location: SafeLocation = { file: "talos/a.yaml" };
  // @ts-expect-error a user error is redacted by redactor.error
  const safe: SafeError = { kind: "user", code: "config_invalid", message: `${location.file}${note.code}${tree.kind}` };
  // @ts-expect-error a redacted plan is not made by hand
  const whole: SafePlan = { ...given, digest: safe.kind };
  expect(whole).toBeDefined();
}

describe("SafePlan", () => {
  it("can be created only by the redactor", () => {
    expect(refusedByTheCompiler).toBeTypeOf("function");
    expect(renderComment(createRedactor().plan(plan([])), {})).toHaveLength(1);
  });
});
