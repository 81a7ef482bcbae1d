/** Plans use the default branch's settings, which can't find the files that a migration has moved. */
import { describe, expect, it } from "vitest";
import { pullRequestEvent } from "../../simulators/github/event-payloads.ts";
import { openPull, settings, startActionScene } from "../support/action-scene.ts";
import { exampleFiles } from "../support/example-files.ts";
import { readFolder } from "../support/render-repository.ts";

describe.each([
  { job: "live", hasTalosconfig: true },
  { job: "offline", hasTalosconfig: false },
])("the $job diff of a pull request that moves the Talos files", ({ hasTalosconfig }) => {
  const talconfig = "talos/talconfig.yaml";
  const talhelper = `clusters: { main: { config: { talhelper: ${talconfig} } } }\n`;

  /** Returns the comment on a pull request that deletes `path`. `before` is pushed to the default branch first. */
  async function commentOnMove(path: string, before: Record<string, string | null>, newSettings?: string) {
    const scene = await startActionScene();
    scene.world.push(scene.repository, "main", { ...readFolder("test/fixtures/talhelper"), ...before });
    const issue = openPull(scene, { path: "talos/topf.yaml", change: () => "nodes: []\n", branch: "move" });
    scene.world.push(scene.repository, "move", { [path]: null, ...(newSettings && { [settings]: newSettings }) });
    const run = await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }), { hasTalosconfig });
    expect(run.exitCode).toBe(1);
    return issue.comments[0]?.body;
  }

  it.each([
    { path: talconfig, before: { [settings]: talhelper } },
    { path: "talos/machineconfig.yaml.j2", before: { [settings]: exampleFiles[settings] ?? "" } },
  ])("suggests a local diff if only the old settings need $path", async ({ path, before }) => {
    const body = await commentOnMove(path, before, talhelper.replace(/talhelper: \S+/, "topf: talos/topf.yaml"));
    expect(body).toContain(
      "plans use the default branch's settings. To use the new settings, run `talos-chatops diff`",
    );
    expect(body).not.toContain("talos-chatops init");
  });

  it("suggests `init` if the settings haven't changed", async () => {
    expect(await commentOnMove(talconfig, { [settings]: talhelper })).toContain("talos-chatops init");
  });
});
