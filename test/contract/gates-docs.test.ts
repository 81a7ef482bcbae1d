import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

const page = readFileSync("docs/reference/gates.md", "utf8");
const [union = ""] = /type GateCode =[^;]+/.exec(readFileSync("src/health/gate.ts", "utf8")) ?? [];

test("docs/reference/gates.md has a row with severity, cause and fix for every gate code, and for no other code", () => {
  const codes = [...union.matchAll(/"(\w+)"/g)].map(([, code]) => code);
  const rows = [...page.matchAll(/^\| `(\w+)` \| (?:error|warning).* \| .+ \| .+ \|$/gm)].map(([, code]) => code);
  expect(codes).toContain("etcd_quorum");
  expect(new Set(rows)).toEqual(new Set(codes));
});
