import { describe, expect, it } from "vitest";
import { startBotScene } from "../support/bot-scene.ts";
import { changeMtu, node, openPull } from "../support/drive-action.ts";
import { byComment, letBobWrite, outputs, shown, states } from "../support/request-results.ts";

describe.concurrent("the bot's requests", () => {
  it("aren't executed if the approval is for another plan than the posted one", async () => {
    const scene = await startBotScene({ settings: byComment });
    letBobWrite(scene);
    const first = await scene.request("/talos apply talos-m02");
    await scene.approve(first.request, { ...first.notes[0], digest: "0".repeat(64) } as (typeof first.notes)[number]);
    const second = await scene.runNext(first.request);
    expect(outputs(second)).toMatchObject({ outcome: "refused" });
    expect(second.comments.join()).toContain("plan_changed");
    expect(second.notes.at(-1)).toMatchObject({ outcome: "refused", code: "plan_changed" });
    expect(scene.cluster.writes()).toEqual([]);
  });

  it("are refused with an explanation when the requester has lost permission", async () => {
    const code = "permission_denied";
    const scene = await startBotScene();
    const before = () => scene.world.setRole(scene.repository, "alice", "read");
    const answer = await scene.request("/talos reboot talos-m02", { before });
    expect(states(answer)).toEqual(["plan failed", "operate skipped"]);
    expect(shown(answer)).toContain(code);
    expect(answer.notes).toMatchObject([{ phase: "plan", outcome: "refused", code }]);
  });

  it("are refused after a review when the comment was edited", async () => {
    const code = "comment_changed";
    const scene = await startBotScene();
    const meanwhile = () => {
      const comment = scene.issue.comments.find(({ user }) => user.type === "User") ?? expect.unreachable();
      scene.world.editComment(comment, "/talos reboot all");
    };
    const answer = await scene.request("/talos reboot talos-m02", { meanwhile });
    expect(states(answer)).toEqual(["plan done", "operate failed"]);
    expect(outputs(answer)).toMatchObject({ outcome: "refused" });
    expect(JSON.parse(outputs(answer)["result"] ?? "")).toMatchObject({ state: "refused", error: { code } });
    expect(answer.notes.at(-1)).toMatchObject({ phase: "operate", outcome: "refused", code });
    expect(shown(answer)).toContain(code);
    expect(scene.cluster.writes()).toEqual([]);
  });

  it("are refused with an explanation for a fork", async () => {
    const scene = await startBotScene();
    const { bot, cluster, repository, world } = scene;
    const issue = openPull(scene, {
      head: world.fork(repository, "mallory"),
      ...{ branch: "theirs", change: changeMtu, path: node },
    });
    const comment = world.comment(issue, { author: "alice", body: "/talos apply talos-m02" });
    const answer = await scene.runNext(await bot.record(issue, comment));
    expect(answer.notes).toMatchObject([{ outcome: "refused", code: "fork_refused" }]);
    expect(issue.comments.at(-1)?.body).toContain("fork_refused");
    expect(cluster.nodes.flatMap(({ calls }) => calls)).toEqual([]);
  });
});
