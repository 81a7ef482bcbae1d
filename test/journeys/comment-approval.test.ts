/** A second user approves a plan by commenting the ID from its job summary, with and without the bot. */

import { describe, expect, it } from "vitest";
import { approvalBy, approvalCommandIn, statesIn } from "../support/comment-facts.ts";
import { startChatops } from "../support/start-chatops.ts";
import { startWhole, type WholeScene } from "../support/whole-scene.ts";

const byComment = (text: string) => `${text}    approvals: { change: comment }\n`;
const rebooted = ({ cluster }: Pick<WholeScene, "cluster">) =>
  cluster.writes().flatMap(({ method, node }) => (method.includes("Reboot") ? node : []));

describe.concurrent("approval by comment", () => {
  it("without the bot, needs a second user and works only once", async () => {
    const scene = await startChatops({ speed: 200, settings: byComment });
    const say = (body: string, author: string) =>
      scene.answer(scene.say(body, { author, role: "write" }), { approver: undefined });

    const planned = await say("/talos reboot talos-m02", "alice");
    const approve = approvalCommandIn(planned.jobs[0]?.step?.summary);
    expect(statesIn(planned.comments)).toEqual(["needs-approval"]);
    expect(planned.comments.join()).not.toContain(approve);

    expect((await say(approve, "alice")).comments.join()).toMatch(new RegExp(`${approve}.*self_approval`, "s"));
    expect(scene.cluster.writes()).toEqual([]);

    const { comments } = await say(approve, "bob");
    expect(statesIn(comments), comments.join()).toEqual(["done 1/1"]);
    expect(comments.join()).toContain(approvalBy("bob"));

    expect((await say(approve, "carol")).comments.join()).toContain("nothing_to_decide");
    expect(rebooted(scene)).toEqual(["talos-m02"]);
  });

  it("with the bot, approves a label's plan", async () => {
    const scene = await startWhole({ speed: 200, settings: byComment });
    const approve = await scene.approvalCommandFor(scene.label("talos/reboot/talos-m02"));
    const plan = scene.issue.comments.at(-1);
    expect(statesIn(plan?.body)).toEqual(["needs-approval"]);
    expect([...scene.issue.labels]).toEqual([]);
    expect(scene.cluster.writes()).toEqual([]);

    const approval = scene.say(approve, { author: "bob" });
    expect(await scene.concluded(approval), scene.answersTo(approval).join()).toBe("success");
    expect(statesIn(plan?.body)).toEqual(["done 1/1"]);
    expect(plan?.body).toContain(approvalBy("bob"));
    expect(rebooted(scene)).toEqual(["talos-m02"]);
    scene.expectNoSecrets();
  });
});
