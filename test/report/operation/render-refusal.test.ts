import { describe, it } from "vitest";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { renderRefusal } from "../../../src/report/render-error.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { expectGolden } from "../expect-golden.ts";
import { context, safe } from "./operation-cases.ts";

const redactor = createRedactor();

describe("renderRefusal()", () => {
  it("says that nothing was changed, why, and what to do", () => {
    const error = new UserError("Command not run: its comment was edited", {
      code: "comment_changed",
      hint: "Post the command again in a new comment.",
    });
    const refusal = { command: safe("upgrade talos-m02"), cluster: safe("main"), error: redactor.error(error) };
    expectGolden("operation-refused.md", renderRefusal(refusal, context));
  });
});
