/** End to end: a comment or label changes a node, through the real bot, workflows and action. */
import { describe, expect, it } from "vitest";
import type { Comment } from "../../simulators/github/state.ts";
import { startWhole, type WholeScene } from "../support/whole-scene.ts";

const bot = "talos-chatops[bot]";
const reactions = ({ reactions: all }: Comment) => all.map(({ content, user }) => `${user.login} ${content}`);
const names = ({ requests }: WholeScene) => requests().map(({ check }) => `${check.name}: ${check.conclusion}`);

describe.concurrent("the bot", () => {
  it("runs and removes command labels, using the commit that was labelled", async () => {
    const scene = await startWhole();
    const { cluster, issue, repository, world } = scene;
    const head = issue.pull?.headSha;
    world.addLabel(issue, "talos/diff", "alice");
    world.addLabel(issue, "talos/upgrade/talos-m02", "alice");
    world.addLabel(issue, "talos/reset/talos-m02", "alice");
    world.addLabel(issue, "talos/reboot/talos-m02", "mallory");
    world.addLabel(issue, "enhancement", "alice");
    await scene.until(() => scene.requests().length === 2);
    await scene.settled();
    expect([...issue.labels]).toEqual(["enhancement"]);
    const upgrade = scene.requests().find(({ record }) => record.command.startsWith("upgrade"));
    if (upgrade === undefined) throw new Error("the upgrade wasn't requested");
    expect(upgrade.record).toMatchObject({ headSha: head, origin: { kind: "label" }, requester: { login: "alice" } });
    const said = issue.comments.map(({ body }) => body).join("\n");
    expect(said).toContain("label_refused");
    expect(said).toContain("permission_denied");
    await scene.approve(upgrade);
    expect(await scene.concluded(upgrade)).toBe("success");
    expect(cluster.node("talos-m02").machine.booted.version).toBe("v1.11.5");
    expect(names(scene).toSorted()).toEqual(["talos diff: success", "talos upgrade talos-m02: success"]);
    // A later push starts nothing.
    world.push(repository, issue.pull?.headRef ?? "", { "later.yaml": "1" });
    await scene.settled();
    expect(scene.requests()).toHaveLength(2);
    scene.expectNoSecrets();
  });

  it("answers commands that need no runner", async () => {
    const scene = await startWhole();
    const { issue, repository, say, world } = scene;
    const answer = (body: string, options?: Parameters<typeof say>[1]) => scene.answered(say(body, options));

    const help = await answer("/talos help");
    expect(help).toContain("/talos upgrade");
    expect(await answer("/talos whoami")).toMatch(/\*\*alice\*\* \(.*\bwrite\b/);
    const typo = await answer("/talos upgade talos-m02");
    expect(typo).toContain("/talos upgade talos-m02\n       ^^^^^^");
    expect(typo).toContain("upgrade");
    const unknown = await answer("/talos reboot talos-m04");
    expect(unknown).toContain("node_unknown");
    expect(unknown).toMatch(/talos-m0[123]/);
    const hostile = await answer(
      "/talos reboot `</details>@alice\u202e<img src=x onerror=1>\u001b[31m` ::set-output name=x::y",
    );
    expect(hostile).not.toBe("");
    expect(["\u202e", "\u001b"].filter((character) => hostile.includes(character))).toEqual([]);
    expect(answeredCode(hostile)).not.toContain("<img");
    // Quoted commands and comments from bots are ignored.
    expect(await answer("> /talos reboot talos-m02\n\n```\n/talos reboot talos-m02\n```")).toBe("");
    world.comment(issue, { author: bot, body: `${help}\n/talos reboot talos-m02` });
    say(`<!-- talos-chatops answer 1 -->\n/talos reboot talos-m02`);
    world.comment(issue, { author: "renovate[bot]", body: "/talos upgrade all" });
    await scene.settled();
    expect([...repository.runs.values()]).toEqual([]);
    expect(scene.requests()).toEqual([]);
    scene.expectNoSecrets();
  });

  it("takes one operation per comment, besides read-only commands", async () => {
    const scene = await startWhole();
    const comment = scene.say("/talos status\n/talos reboot talos-m02\n");
    await scene.until(() => scene.requestsOf(comment).length === 2);
    const [status, second] = scene.requestsOf(comment);
    if (status === undefined || second === undefined) throw new Error("there are two");
    expect(await scene.concluded(status)).toBe("success");
    await scene.inReview(second);
    expect(reactions(comment)).not.toContain(`${bot} +1`);
    const [run] = scene.runsOf(second);
    if (run === undefined) throw new Error("it waits for a review");
    scene.world.review(run, "talos-main", "bob", "rejected");
    expect(await scene.concluded(second)).not.toBe("success");
    await scene.settled();
    expect(reactions(comment)).toContain(`${bot} -1`);
    const other = scene.say("/talos reboot talos-m02\n/talos reboot talos-m03\n/talos status");
    const answer = await scene.answered(other);
    expect(answer).toContain("several_operations");
    expect(scene.requestsOf(other).map(({ check }) => check.name)).toEqual(["talos status"]);
    scene.expectNoSecrets();
  });

  it("aborts a running operation on request", async () => {
    const scene = await startWhole();
    const machines = ["talos-m02", "talos-m03"].map((name) => scene.cluster.node(name).machine);
    for (const { faults } of machines) faults.set({ kind: "never-returns" });
    const request = await scene.requestOf(scene.say("/talos reboot talos-m02 talos-m03"));
    await scene.approve(request);
    await scene.until(() => machines.some(({ apiUp }) => !apiUp));
    const abort = await scene.requestOf(scene.say("/talos abort"));
    expect(await scene.concluded(abort)).toBe("success");
    for (const { faults } of machines) faults.repair();
    expect(await scene.concluded(request)).toBe("cancelled");
    expect(await scene.notesOf(request)).toMatchObject([{ outcome: "planned" }, { outcome: "cancelled" }]);
    await scene.settled();
    expect(scene.cluster.writes().filter(({ method }) => method.includes("Reboot"))).toHaveLength(1);
    const rest = await scene.requestOf(scene.say("/talos continue"));
    await scene.approve(rest);
    expect(await scene.concluded(rest)).toBe("success");
    expect(scene.cluster.writes().filter(({ method }) => method.includes("Reboot"))).toHaveLength(2);
    scene.expectNoSecrets();
  });
});

/** The text outside code. */
function answeredCode(markdown: string): string {
  return markdown.replace(/```[\s\S]*?```/g, "").replace(/`[^`\n]*`/g, "");
}
