import { describe, it } from "vitest";
import { startDemo } from "../../../playground/demo/start-demo.ts";
import { suggestNext } from "../../../playground/demo/suggest-next.ts";
import { atEnd } from "../../support/at-end.ts";
import { bundles } from "../../support/bundles.ts";

describe.concurrent("the demo's accidents", () => {
  it.for([
    { scenario: "runner-killed", shows: /🛑.*talos continue/s, failed: ["upgrade"], sign: "❌" },
    { scenario: "budget", shows: /default\/postgres/, failed: ["drain"], sign: "⏸️" },
    { scenario: "node-down", shows: /node_timeout/, failed: ["wait"], sign: "❌" },
    { scenario: "rollback", shows: /node_rolled_back/, failed: ["wait"], sign: "❌" },
    { scenario: "manual-change", shows: /🔀/, failed: [], sign: "✋" },
  ])("$scenario stops the upgrade, and its repair finishes it", async (accident, { expect }) => {
    const { scenario, shows, failed, sign } = accident;
    const demo = await startDemo({ bundles, speed: 100, scenario, port: 0 });
    atEnd(demo.close);
    const scene = demo.scene();
    const { issue, jobs, node, repository } = scene;
    const post = async (path: string, form: object) => {
      const request = { method: "POST", headers: { origin: demo.url }, body: JSON.stringify(form) };
      expect(await (await fetch(`${demo.url}${path}`, request)).text()).toBe("");
    };
    const approve = async () => {
      const waiting = () => [...repository.runs.values()].find(({ status }) => status === "waiting")?.id;
      await expect.poll(waiting).toBeDefined();
      await post("/reviews", { run: waiting(), environment: "talos-homelab", person: "bob", state: "approved" });
    };

    await approve();
    await expect.poll(() => suggestNext(scene).button).toBe(scene.accident?.repairLabel);
    const [progress, notice] = issue.comments.slice(-2).map(({ body }) => body);
    expect(progress).toMatch(shows);
    expect(notice).toMatch(new RegExp(`${sign} @alice @bob \\*\\*.*upgrade talos-m02 .*homelab`));
    expect(await (await fetch(demo.url)).text()).toMatch(
      new RegExp(`<figure>.*<b>${sign} .*upgrade talos-m02 .*homelab`),
    );
    expect(jobs.stepsOf(node.name).flatMap(({ name, state }) => (state === "done" ? [] : [name]))).toEqual(failed);

    await post("/next", { author: "alice" });
    // A blocked drain is a pause, so its approval still counts.
    if (scenario !== "budget") await approve();
    await expect.poll(() => suggestNext(scene).title).toBe("talos-m02 is upgraded");
    expect(node.machine).toMatchObject({ version: "v1.11.5", isUp: true, unschedulable: false });
    if (scenario !== "node-down") return;

    await post("/next", { author: "alice" });
    await expect.poll(() => issue.comments.at(-1)?.body).toContain("`/talos history talos-m02`");
    expect(issue.comments.at(-1)?.body).toMatch(/✅ `continue: upgrade talos-m02`.*❌ `upgrade talos-m02`/s);
  });

  it("a merged bad flag reaches one node, which goes back", async ({ expect }) => {
    const demo = await startDemo({ bundles, speed: 100, scenario: "bad-flag", port: 0 });
    atEnd(demo.close);
    const scene = demo.scene();
    const { cluster, issue } = scene;
    const configs = cluster.nodes.map(({ config }) => Buffer.from(config ?? []).toString());

    suggestNext(scene).act?.();
    await expect.poll(() => suggestNext(scene).button).toBe("Check the cluster's health");

    const changed = [...new Set(cluster.writes().map(({ node }) => node))];
    expect(suggestNext(scene).title).toBe(`${changed.join()} was rolled back`);
    const report = issue.comments.find(({ body }) => body.includes("canary_failed"))?.body;
    expect(report).toContain("unknown flag: --no-such-flag");
    expect(report).toMatch(/\| ❌ failed \|.* ❌ \d/s);
    expect(cluster.nodes.map(({ config }) => Buffer.from(config ?? []).toString())).toEqual(configs);
    expect(cluster.nodes.map(({ machine }) => machine.broken.size)).toEqual([0, 0, 0]);
  });
});
