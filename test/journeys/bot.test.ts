/** The built bot and action together, when a request is repeated, forged, withdrawn or needs no runner. */

import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { startBotProcess } from "../../playground/start-bot-process.ts";
import { mintToken } from "../../simulators/github/apps.ts";
import type { Token } from "../../simulators/github/state.ts";
import { atEnd } from "../support/at-end.ts";
import { bundles } from "../support/bundles.ts";
import { statesIn } from "../support/comment-facts.ts";
import { startWhole, type WholeRequest, type WholeScene } from "../support/whole-scene.ts";

/** Dispatches the workflow for a request with another command, and returns the run's jobs when it is complete. */
async function forgeDispatch({ runner, runsOf, server }: WholeScene, request: WholeRequest, token: Token) {
  const response = await fetch(`${server.url}/repos/acme/home-ops/actions/workflows/talos-chatops.yaml/dispatches`, {
    method: "POST",
    headers: { authorization: `Bearer ${token.value}` },
    body: JSON.stringify({ ref: "main", inputs: { "request-id": String(request.id), command: "reboot talos-m03" } }),
  });
  expect(response.status).toBe(204);

  await runner.settled();
  const run = runsOf(request).at(-1);
  expect(run?.status).toBe("completed");
  return runner.finished.filter(({ runId, state }) => runId === run?.id && state !== "skipped");
}

describe.concurrent("with the bot", () => {
  it("a comment runs once, despite a duplicate delivery, a crash and forged dispatches", async () => {
    const scene = await startWhole({ speed: 200 });
    const { app, cluster, repository, server, world } = scene;
    server.webhooks.faults.add({ event: "issue_comment", fault: { kind: "duplicate" } });
    // GitHub starts the run, but the bot is killed before it gets the response.
    server.faults.add({ path: /\/dispatches$/, fault: { kind: "drop-answer" }, onHit: () => void scene.bot.kill() });
    const comment = scene.say("/talos reboot talos-m02");
    await scene.until(() => scene.runsOf(comment).length > 0);

    const restarted = await startBotProcess({ main: join(bundles, "bot", "index.mjs"), app, apiUrl: server.url });
    atEnd(async () => void (await restarted.stop()));
    await scene.approve(comment);
    expect(await scene.concluded(comment)).toBe("success");
    await scene.until(() => restarted.log.some((line) => line.includes('"outcome":"duplicate"')));
    expect(scene.runsOf(comment)).toHaveLength(1);

    const byWriter = await forgeDispatch(scene, comment, world.addWorkflowToken(repository, { actions: "write" }));
    expect(byWriter).toMatchObject([{ job: "plan", step: { summary: expect.stringContaining("request_unknown") } }]);
    const withStolenKey = await forgeDispatch(scene, comment, mintToken(world.state, world.install(app, repository)));
    expect(withStolenKey).toMatchObject([{ job: "plan", state: "done" }]);

    expect(cluster.writes().filter(({ method }) => method.includes("Reboot"))).toMatchObject([{ node: "talos-m02" }]);
    expect(statesIn(scene.answersTo(comment))).toEqual(["done 1/1"]);
    scene.expectNoSecrets();
  });

  it("a typo starts no run, and a comment that is deleted before its approval changes nothing", async () => {
    const scene = await startWhole({ speed: 200 });
    expect(await scene.answered(scene.say("/talos reboot talos-m04"))).toContain("node_unknown");
    expect(scene.repository.runs.size).toBe(0);

    const comment = scene.say("/talos reboot talos-m02");
    await scene.inReview(comment);
    scene.world.deleteComment(comment);
    await scene.approve(comment);
    expect(await scene.concluded(comment)).toBe("failure");

    const bodies = scene.issue.comments.map(({ body }) => body);
    expect(bodies.join()).toContain("comment_changed");
    expect(statesIn(bodies)).not.toContain("needs-approval");
    expect(scene.cluster.writes()).toEqual([]);
    scene.expectNoSecrets();
  });
});
