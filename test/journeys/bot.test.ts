/** End to end: a comment or label changes a node, through the real bot, workflows and action. */
import { describe, expect, it } from "vitest";
import { startWhole, type WholeScene } from "../support/whole-scene.ts";

const bot = "talos-chatops[bot]";
const names = ({ requests }: WholeScene) => requests().map(({ check }) => `${check.name}: ${check.conclusion}`);

describe.concurrent("the bot", () => {
  it("runs and removes command labels, using the commit that was labelled", async () => {
    const scene = await startWhole({ speed: 200 });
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
});

/** The text outside code. */
function answeredCode(markdown: string): string {
  return markdown.replace(/```[\s\S]*?```/g, "").replace(/`[^`\n]*`/g, "");
}
