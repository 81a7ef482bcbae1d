import { expect, it } from "vitest";
import { keepFailure, planMarker, replaceStatus } from "../../src/report/operation/command-status.ts";

const planned = (plan: string) => `## needs approval\n\n${planMarker}\n\n${plan}\n\n<sub>digest</sub>\n`;

it("replaceStatus() keeps the plan once, however often the status changes", () => {
  const comment = planned("<details>diff\n\n</details>");
  const done = replaceStatus(comment, "## done");
  expect(done).toMatch(/^## done\n\n<details><summary>Plan.*diff.*digest/s);
  expect(replaceStatus(replaceStatus(comment, "## running").replaceAll("\n", "\r\n"), "## done")).toBe(done);
});

it("replaceStatus() drops a plan that leaves no room for the status", () => {
  const text = replaceStatus(planned("p".repeat(60_000)), "s".repeat(60_000));
  expect(text.length).toBeLessThan(65_000);
  expect(text).toContain("edit history");
});

it("keepFailure() keeps each failure once, through later updates, and no other status", () => {
  const status = (state: string, text: string) => `## \`/talos reboot m1\` on \`main\`: ${state}\n\n${text}`;
  const updates = [
    status("❌ failed", "first"),
    status("🔄 running", "busy"),
    status("🛑 interrupted", "second"),
    status("🔄 running", "busy"),
    status("✅ done", "last"),
  ];

  const comment = updates.reduce((found, next) => replaceStatus(keepFailure(found), next), "\n<!-- plan -->\n\nsteps");

  expect(comment.match(/first|second|busy|last|steps/g)).toEqual(["last", "second", "first", "steps"]);
});
