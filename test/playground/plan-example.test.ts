import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";

describe("npm run example", () => {
  test("prints the comment that a pull request of the example would get", async () => {
    const { stdout, stderr } = await promisify(execFile)(process.execPath, ["playground/plan-example.ts"]);
    expect(stderr).toMatch(/^simulated cluster main: .+\n\n$/);
    const stable = stdout.replace(/plan id `[0-9a-f]+`/, "plan id `…`");
    await expect(stable).toMatchFileSnapshot("plan-example.md");
  });
});
