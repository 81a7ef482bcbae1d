import { expect, it } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { renderReadiness } from "../../src/report/render-readiness.ts";

it("renderReadiness() says that the health checks haven't run", () => {
  const checks = [{ subject: "Talos API", summary: "3 of 3 nodes responded", problems: [] }];
  const comment = renderReadiness(createRedactor().data([{ name: "main", checks }]), { workflowUrl: "" });

  expect(comment).toMatch(/don't include your cluster's health checks.*`\/talos health`/);
});
