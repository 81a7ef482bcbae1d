import { expect, it } from "vitest";
import { describeRights } from "../../src/chatops/explain-permission.ts";

it("describeRights() requires another person to review a destructive command", () => {
  const person = { id: 1, login: "octocat", role: "admin", teams: [] } as const;
  const rules = [{ commands: ["change", "destroy"], role: "admin" }] as const;

  expect(describeRights(person, { rules, approvals: { change: "none", destroy: "environment" } }).approvals).toEqual([
    { risk: "change", approval: { kind: "none" } },
    { risk: "destroy", approval: { kind: "environment", byAnother: true } },
  ]);
});
