/** Approvals of the bot's requests: a second person's comment, or a review of the environment. */

import { describe, expect, it } from "vitest";
import { reasonText } from "../../src/report/request/reason-text.ts";
import { statesIn } from "../support/comment-facts.ts";
import { startWhole, type WholeRequest, type WholeScene } from "../support/whole-scene.ts";

const byComment = (text: string) => `${text}    approvals: { change: comment, destroy: comment }\n`;
const reboots = ({ cluster }: WholeScene) => cluster.writes().filter(({ method }) => method.includes("Reboot")).length;

/** Comments a command and waits for the plan. */
async function ask(scene: WholeScene, body: string): Promise<WholeRequest & { readonly digest: string }> {
  const request = await scene.requestOf(scene.say(body));
  await scene.until(() => request.check.output.summary?.includes("/talos approve"));
  const digest = (await scene.notesOf(request)).at(-1)?.digest ?? "";
  return { ...request, digest: digest.slice(0, 32) };
}

describe.concurrent("approvals", () => {
  it("by comment need a second person who has permission and names the plan", async () => {
    const scene = await startWhole({ settings: byComment });
    const { repository, runsOf, say, world } = scene;
    const answer = (body: string, author?: string) => scene.answered(say(body, { ...(author && { author }) }));
    world.setRole(repository, "dave", "triage");
    expect(await answer("/talos approve 00000000000000000000000000000000", "bob")).toContain("nothing_to_decide");
    const comment = say("/talos apply talos-m03");
    const request = await scene.requestOf(comment);
    await scene.until(() => request.check.output.summary?.includes("/talos approve"));
    const digest = (await scene.notesOf(request)).at(-1)?.digest?.slice(0, 32) ?? "";
    expect(scene.answersTo(comment).join()).toContain(`/runs/${request.check.id})`);
    expect(scene.answersTo(comment).join()).not.toContain(digest);
    expect(request.check.output.summary).toMatch(
      new RegExp(`/talos approve ${digest}.*## Plan.*^\\+ *mtu: "?9000`, "ms"),
    );
    expect(request.check).toMatchObject({ status: "in_progress" });

    expect(await answer("/talos approve", "bob")).toContain("argument_missing");
    expect(await answer(`/talos approve ${digest}`, "alice")).toContain("self_approval");
    expect(await answer(`/talos approve ${digest}`, "dave")).toContain("permission_denied");
    expect(await answer(`/talos approve ${digest}`, "mallory")).toContain("permission_denied");
    expect(await answer("/talos approve 00000000000000000000000000000000", "bob")).toContain("plan_changed");
    expect(scene.cluster.writes()).toEqual([]);
    expect(runsOf(request)).toHaveLength(1);

    const accepted = await answer(`/talos approve ${digest}`, "carol");
    expect(accepted).toContain(digest);
    expect(accepted).not.toContain("[!CAUTION]");
    expect(await scene.concluded(request)).toBe("success");
    expect(request.check.output.summary).toContain("**carol**");
    expect(runsOf(request)).toHaveLength(2);
    expect((await scene.notesOf(request)).at(-1)).toMatchObject({ phase: "operate", outcome: "succeeded" });
    const { activeConfig } = scene.cluster.node("talos-m03").machine;
    expect(Buffer.from(activeConfig ?? []).toString("utf8")).toMatch(/mtu: "?9000/);
    expect(await answer(`/talos approve ${digest}`, "bob")).toContain("already_decided");
    scene.expectNoSecrets();
  });

  it("by comment can be rejected, and apply to only one plan", async () => {
    const scene = await startWhole({ settings: byComment });
    const first = await ask(scene, "/talos reboot talos-m02");
    scene.say(`/talos reject ${first.digest} --reason "not today"`, { author: "bob" });
    expect(await scene.concluded(first)).toBe("neutral");
    expect(first.check.output.summary).toContain("**bob**");
    const plan = scene.issue.comments.find(({ body }) => body.includes("## `/talos reboot talos-m02`"))?.body;
    expect(plan).toMatch(/🛑 [^\n]*\*\*bob\*\*.*<!-- plan -->/s);
    expect(plan).not.toContain("/talos approve");

    const second = await ask(scene, "/talos apply talos-m03");
    const node = scene.cluster.node("talos-m03");
    const live = Buffer.from(node.machine.activeConfig ?? []).toString("utf8");
    node.setConfig(live.replace("mtu: 1500", "mtu: 1492"));
    const word = scene.say(`/talos approve ${second.digest}`, { author: "bob" });
    expect(await scene.concluded(second)).not.toBe("success");
    expect(second.check.output.title).toContain(reasonText("plan_changed").text);
    expect(second.check.output.summary).toContain("plan_changed");
    expect((await scene.notesOf(second)).at(-1)).toMatchObject({ phase: "operate", outcome: "refused" });
    const said = await scene.answered(word);
    expect(statesIn(said)).toContain("plan-changed");
    expect(said).toMatch(/^\+\s*mtu: 1500/m);
    await scene.settled();
    expect(reboots(scene)).toBe(0);
    scene.expectNoSecrets();
  });
});
