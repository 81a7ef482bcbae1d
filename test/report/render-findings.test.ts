import { describe, expect, it } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import type { GateFinding } from "../../src/health/gate.ts";
import { composeFindings, terminalFindings } from "../../src/report/render-findings.ts";

describe("a failing check with many objects", () => {
  const evidence = Array.from({ length: 150 }, (_, index) => `volume ${index} is degraded`);
  const finding: GateFinding = { code: "check_false", severity: "warning", message: "The check is failing", evidence };

  it.each([
    { consent: undefined, listsAll: false },
    { consent: "failing-checks" as const, listsAll: true },
  ])("only lists them all if they are accepted: $consent", ({ consent, listsAll }) => {
    const findings = createRedactor().data([{ ...finding, consent }]);
    const pieces = composeFindings(findings).map(({ text }) => text);
    const texts = [pieces.join(""), terminalFindings(findings, { color: false, width: 100 }).join("")];
    expect(texts.map((text) => evidence.every((line) => text.includes(line)))).toEqual([listsAll, listsAll]);
    // A piece is never split, so its size must not depend on the number of objects.
    expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThan(2_000);
  });
});
