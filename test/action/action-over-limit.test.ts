import { describe, expect, it } from "vitest";
import { commentEvent, pullRequestEvent } from "../../simulators/github/event-payloads.ts";
import { type ActionScene, comment, openPull, startActionScene } from "../support/action-scene.ts";
import { withSpentCpu } from "../support/with-spent-cpu.ts";

const options = { environment: withSpentCpu(60), hasPostStep: true };

/** The diff waits for its files, so it can't end before the limit is noticed. */
async function startSlow(): Promise<ActionScene> {
  const scene = await startActionScene();
  scene.server.faults.add({ path: /trees/, fault: { kind: "slow", delayMs: 600_000 }, times: 99 });
  return scene;
}

describe.concurrent("a diff over its limit", () => {
  it("fails the step, the check run and the comment of a pull request", async () => {
    const scene = await startSlow();
    const issue = openPull(scene);
    const run = await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }), options);

    expect(run).toMatchObject({ exitCode: 1, post: { exitCode: 0 } });
    expect(JSON.parse(run.outputs["result"] ?? "").errors).toMatchObject([{ error: { code: "diff_too_large" } }]);
    expect(run.summary).toContain("diff_too_large");
    expect([...scene.repository.checkRuns.values()]).toMatchObject([{ status: "completed", conclusion: "failure" }]);
    expect(issue.comments).toMatchObject([{ body: expect.stringContaining("diff_too_large") }]);
  });

  it("replies to `/talos diff`, and leaves no check run open", async () => {
    const scene = await startActionScene();
    await scene.cluster.node("talos-m03").setFault({ kind: "hang" });
    const { issue, event } = comment(scene, "/talos diff");

    expect(await scene.run(event, options)).toMatchObject({ exitCode: 1, post: { exitCode: 0 } });
    expect([...scene.repository.checkRuns.values()].filter(({ status }) => status !== "completed")).toEqual([]);
    expect(issue.comments.at(-1)?.body).toContain("diff_too_large");
  });

  it("ends `/talos render` of a small file whose aliases make a huge text", async () => {
    const scene = await startActionScene();
    const copies = Array.from({ length: 900 }, (_, index) => `{ name: m${index}, contents: *text }`);
    const manifests = `[{ name: first, contents: &text "${"a\\n".repeat(8000)}" }, ${copies.join(", ")}]`;
    const issue = openPull(scene, { change: (text) => `${text}cluster:\n  inlineManifests: ${manifests}\n` });
    const said = scene.world.comment(issue, { author: "alice", body: "/talos render talos-m02" });
    const event = commentEvent({ ...scene.from, sender: scene.world.addUser("alice") }, { issue, comment: said });

    expect(await scene.run(event, { hasPostStep: true })).toMatchObject({ exitCode: 1, post: { exitCode: 0 } });
    expect(issue.comments.at(-1)?.body).toContain("diff_too_large");
  });
});
