import { expect, test } from "vitest";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { withRedactedErrors } from "../../../src/operations/engine/redact-cluster-text.ts";
import { failedCall, UserError } from "../../../src/shared/errors.ts";

const code = "kubernetes_failed";

test.for([
  { error: failedCall("No luck with winter-2025", "denied winter-2025", { code }), start: "No luck with winter-2025" },
  { error: new UserError("Cannot use winter-2025: denied winter-2025", { code }), start: "Cannot use <value>" },
])("withRedactedErrors() keeps only the lead of an error, whatever its words: $start", async ({ error, start }) => {
  const redactor = createRedactor();
  redactor.learnValue("winter-2025");
  const port = withRedactedErrors({ call: () => Promise.reject(error) }, redactor, []);

  await expect(port.call()).rejects.toMatchObject({ code, message: `${start}: denied <value>` });
});
