import { expect, test } from "vitest";
import { renderComment } from "../../src/report/plan/render-comment.ts";
import { jobManifest } from "../support/job-manifest.ts";
import { diff } from "../support/plan-modes.ts";

const path = ".github/rotate-secret.yaml";

test.each(["pull request", "offline"] as const)("a plan (%s) shows all of a changed Job", async (mode) => {
  const before = jobManifest("rotate");
  const after = `${before}          command: [sh, -c, token=reboot]\n`;
  const [comment] = renderComment(await diff(mode, { [path]: after }, { [path]: before }), {});

  expect(comment).toMatch(/^## .*1 file changes/m);
  expect(comment).toContain(path);
  expect(comment).toContain("token=reboot");
});
