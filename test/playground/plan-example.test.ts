import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { livePlanFooter } from "../support/comment-facts.ts";

describe("npm run example", () => {
  test("prints the comment that a pull request of the example would get", async () => {
    const { stdout, stderr } = await promisify(execFile)(process.execPath, ["playground/plan-example.ts"]);
    expect(stderr).toMatch(/^simulated cluster main: .+\n\n$/);
    expect(stdout).toMatch(livePlanFooter);

    const diffs = stdout.match(/^```diff\n.*?^```\n/gms) ?? [];
    await expect(diffs.join("\n")).toMatchFileSnapshot("plan-example.md");
  });
});
