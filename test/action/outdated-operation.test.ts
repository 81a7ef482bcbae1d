/** What the dashboard, the nightly run and the CLI advise for an unfinished operation whose change was reverted. */

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { readSections } from "../../src/action/dashboard/read-sections.ts";
import { followUp } from "../../src/action/plan-phase/follow-up.ts";
import { defaultSettingsPath } from "../../src/desired/cluster/cluster.ts";
import { callCli } from "../support/call-cli.ts";
import { base, raise, startCliScene } from "../support/cli-scene.ts";
import { editFile } from "../support/example-repository.ts";
import { readFolder } from "../support/render-repository.ts";
import { startRequestScene } from "../support/request-scene.ts";

/** A change is on the default branch, and its sync from the CLI has failed to cordon a node. */
async function failSync() {
  const { cluster, root, reach } = await startCliScene({ drift: { "gpu-1": { version: "v1.13.1" } } });
  const { world, repository, server, run } = await startRequestScene();
  const git = (line: string) =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...line.split(" ")], { cwd: root });
  const settings = { [defaultSettingsPath]: readFileSync(join(root, defaultSettingsPath), "utf8") };
  const push = () => world.push(repository, "main", { ...readFolder(root), ...settings });

  for (const line of ["init -q -b main", "add -A", "commit -qm first"]) git(line);
  await editFile(join(root, base), raise);
  git("commit -qam change");
  push();
  const timestamp = new Date(Date.now() - 3_600_000).toISOString();
  for (const activity of repository.activity) Object.assign(activity, { timestamp });

  cluster.kubernetes.addFault({ kind: "error", code: 403, verbs: ["patch"], resources: ["nodes"] });
  await callCli(["sync", "gpu-1", "--yes", ...reach]);

  return {
    server,
    revert() {
      git("revert --no-edit HEAD");
      push();
    },
    planInCli: async () => (await callCli(["continue", ...reach])).stdout,
    async readAdvice() {
      const sha = repository.branches.get("main") ?? expect.unreachable();
      const job = run({ INPUT_TALOSCONFIG: cluster.talosconfig, GITHUB_SHA: sha });
      const [main = expect.fail("no cluster")] = (await job.repository.settingsAt(sha)).clusters;
      const notify = vi.spyOn(job.publisher, "notify");

      const { nodes } = await readSections(main, sha, job);
      await followUp(main, false, job);
      const dashboard = nodes?.split("\n").find((line) => line.includes("status stuck"));
      return { dashboard, reminder: notify.mock.lastCall?.[0].hint };
    },
  };
}

const firstCommandIn = (text = "") => /`\/talos (sync|continue|abort)`/.exec(text)?.[1];

it("the dashboard and the nightly reminder advise `sync` instead of `continue` after a revert", async () => {
  const { revert, readAdvice } = await failSync();
  expect(Object.values(await readAdvice()).map(firstCommandIn)).toEqual(["continue", "continue"]);

  revert();

  for (const advice of Object.values(await readAdvice())) {
    expect(advice).toContain("The default branch has changed");
    expect(firstCommandIn(advice)).toBe("sync");
    expect(advice).not.toContain("continue");
  }
});

it("the dashboard and the nightly reminder say so if they can't check the default branch", async () => {
  const { server, readAdvice } = await failSync();
  server.faults.add({ path: /\/activity/, fault: { kind: "status", status: 403 }, times: Infinity });

  const unchecked = expect.stringContaining("couldn't be checked");
  expect(await readAdvice()).toEqual({ dashboard: unchecked, reminder: unchecked });
});

it("the CLI's `continue` warns if the checkout has a revert", async () => {
  const { revert, planInCli } = await failSync();
  expect(await planInCli()).not.toContain("resume_outdated");

  revert();

  const plan = await planInCli();
  expect(plan).toContain("resume_outdated");
  expect(plan).toContain(`- ${base}`);
});
