/** Attacks and accidents between comment and node. Each is refused with a reason, and no node changes. */

import { describe, expect, it } from "vitest";
import type { TokenPermissions } from "../../simulators/github/state.ts";
import { statesIn } from "../support/comment-facts.ts";
import { startWhole, type WholeScene } from "../support/whole-scene.ts";

const workflow = ".github/workflows/talos-chatops.yaml";

/** Dispatches with a user's token or a workflow's token. */
async function dispatch(
  { issue, repository, server, world }: WholeScene,
  { by, ref = "main", inputs }: { by: string; ref?: string; inputs: Readonly<Record<string, string>> },
): Promise<void> {
  const permissions: TokenPermissions = { actions: "write", metadata: "read" };
  const { value } =
    by === "github-actions[bot]"
      ? world.addWorkflowToken(repository, permissions)
      : world.addToken({ actor: world.addUser(by), permissions, repositories: [repository] });
  const answer = await fetch(`${server.url}/repos/acme/home-ops/actions/workflows/talos-chatops.yaml/dispatches`, {
    method: "POST",
    headers: { authorization: `Bearer ${value}` },
    body: JSON.stringify({ ref, inputs: { "pull-request": String(issue.number), ...inputs } }),
  });
  expect(answer.status).toBe(204);
}

describe.concurrent("the bot refuses", () => {
  it("a command that is edited while it waits for a review", async () => {
    const scene = await startWhole({ speed: 200 });
    const { issue, say, world } = scene;

    const edited = say("/talos reboot talos-m02");
    const request = await scene.requestOf(edited);
    const run = await scene.inReview(request);
    world.editComment(edited, "/talos reboot all");
    expect(await scene.concluded(request)).toBe("cancelled");
    await scene.settled();
    expect(request.check.output.summary).toContain("comment_changed");
    await scene.until(() => run.status === "completed");

    expect(statesIn(issue.comments.map(({ body }) => body))).not.toContain("needs-approval");
    expect(scene.cluster.writes()).toEqual([]);
    scene.expectNoSecrets();
  });

  it("runs that it didn't start, and re-runs", async () => {
    const scene = await startWhole({ speed: 200 });
    const { issue, repository, runner, say, world } = scene;
    const request = await scene.requestOf(say("/talos status"));
    expect(await scene.concluded(request)).toBe("success");
    await scene.settled();
    const [run] = scene.runsOf(request);
    if (run === undefined) throw new Error("it had a run");
    world.rerun(run, "alice");
    await scene.settled();
    const again = runner.finished.filter(({ attempt }) => attempt === 2).map(({ job, state }) => `${job} ${state}`);
    expect(again.filter((job) => !job.endsWith(" skipped"))).toEqual(["plan failed"]);
    expect(again).toContain("operate skipped");
    expect(issue.comments.at(-1)?.body).toContain("rerun_refused");
    expect(request.check.conclusion).toBe("success");
    const said = issue.comments.length;

    // A user and a branch's workflow each dispatch a run for a waiting request.
    const change = await scene.requestOf(say("/talos reboot talos-m02"));
    const own = await scene.inReview(change);
    const inputs = { "request-id": String(change.check.id), command: "reboot talos-m02" };
    await dispatch(scene, { by: "carol", inputs });
    await scene.until(() => scene.runsOf(change).at(-1)?.status === "completed");
    expect(summaryOf(scene)).toContain("request_unknown");
    world.push(repository, "raise-buffers-too", { [workflow]: fileOf(scene, workflow) });
    await dispatch(scene, { by: "github-actions[bot]", ref: "raise-buffers-too", inputs });
    await scene.until(() => scene.runsOf(change).length === 3 && scene.runsOf(change).at(-1)?.status === "completed");
    expect(summaryOf(scene)).toContain("ref_refused");
    await dispatch(scene, { by: "carol", inputs: { "request-id": "1", command: "reboot talos-m02" } });
    await scene.until(() =>
      [...repository.runs.values()].every(({ id, status }) => id === own.id || status === "completed"),
    );
    expect(summaryOf(scene)).toContain("request_unknown");
    expect(change.check.status).toBe("in_progress");
    expect(issue.comments.slice(said).map(({ user }) => user.login)).toEqual(["alice", "github-actions[bot]"]);
    await scene.approve(change);
    expect(await scene.concluded(change)).toBe("success");

    world.rerequestCheckRun(change.check, "alice");
    await scene.settled();
    expect(issue.comments.at(-1)?.body).toContain("rerun_refused");
    expect(scene.runsOf(change)).toHaveLength(3);
    expect(scene.cluster.writes().filter(({ method }) => method.includes("Reboot"))).toHaveLength(1);
    scene.expectNoSecrets();
  });
});

const summaryOf = ({ runner }: WholeScene) =>
  runner.finished.findLast(({ step }) => step !== undefined)?.step?.summary ?? "";

function fileOf({ repository }: WholeScene, path: string): string {
  const main = repository.objects.files(repository.branches.get("main") ?? "");
  return main[path]?.content.toString("utf8") ?? "";
}
