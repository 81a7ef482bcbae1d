/** What ntfy shows for a merge, where a tap leads, and that the next step works from there. */

import { describe, expect, it } from "vitest";
import { timeLapseVariables } from "../../simulators/process/spawn-node.ts";
import { startHttpService } from "../../simulators/services/start-http-service.ts";
import { atEnd } from "../support/at-end.ts";
import { nightly } from "../support/dashboard.ts";
import { type PendingUpgradeOptions, shortWait, startPendingUpgrade } from "./support/start-pending-upgrade.ts";

const hourMs = 3_600_000;
const clockIn = (hours: number) => new Date(Date.now() + hours * hourMs).toISOString().slice(11, 16);

async function start(options: PendingUpgradeOptions) {
  const ntfy = await startHttpService(() => ({ status: 200 }));
  atEnd(ntfy.close);
  const targets = ["{ type: ntfy, also: [started] }"];
  const scene = await startPendingUpgrade({ ...options, targets, environment: { TALOS_NTFY_URL: ntfy.url } });

  const shown = () =>
    ntfy.requests.map(({ query, text }) => ({ title: query.get("title"), tap: query.get("click"), text }));
  const tap = expect.stringMatching(new RegExp(`/(issues|pull)/${scene.pull.issue.number}(#|$)`));
  return { scene, shown, tap };
}

describe.concurrent("the phone", () => {
  it("says that the cluster serves without a dead node, and only once, even after abort", async () => {
    const { scene, shown, tap } = await start(shortWait);
    scene.node.machine.faults.set({ kind: "never-returns" });

    await scene.upgrade("merge");

    expect(shown()).toEqual([
      { title: expect.stringContaining("started"), tap, text: expect.stringMatching(/cluster is available/) },
      { title: expect.stringContaining("talos-m02"), tap, text: expect.stringMatching(/still available/) },
    ]);

    await scene.bot.stop();
    await scene.pull.say("/talos abort", scene.runner);
    const { lock } = JSON.parse((await scene.cli("status", "--json")).stdout);
    expect(lock).toMatchObject({ unfinished: "sync", state: expect.stringContaining("alice") });

    await scene.pull.schedule(scene.runner, nightly);
    expect([shown().length, scene.mentions().length]).toEqual([2, 1]);
  });

  it("gives the reason of a blocked merge", async () => {
    const { scene, shown, tap } = await start({});
    await scene.pull.plan();
    await scene.cluster.node("talos-m03").setFault({ kind: "refuse" });

    // The run waits 90 seconds for the node.
    const environment = { ...scene.runner.environment, ...timeLapseVariables(30) };
    await scene.pull.merge("squash", { ...scene.runner, environment });

    expect(shown()).toEqual([
      { title: expect.stringContaining("blocked"), tap, text: expect.stringContaining("talos-m03") },
    ]);
  });

  it("and status say when an approved sync starts, and not that it has started", async () => {
    const from = clockIn(3);
    const { scene, shown, tap } = await start({
      settings: [`windows: [{ from: "${from}", to: "${clockIn(5)}", timezone: UTC }]`],
    });

    await scene.upgrade("merge");

    const { lock } = JSON.parse((await scene.cli("status", "--json")).stdout);
    expect(lock.state).toMatch(new RegExp(`^scheduled, starts \\w+day ${from}`));
    expect(shown()).toMatchObject([{ title: expect.stringContaining(lock.state), tap }]);
  });
});
