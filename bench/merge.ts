/** GitHub API calls for one merge that upgrades three nodes, through the example workflows and the action's bundle. */
import { join } from "node:path";
import { startPlayground } from "../playground/start-playground.ts";
import { beforeUpdate, openRenovatePull } from "../test/support/open-renovate-pull.ts";
import { report } from "./measure.ts";

const bundles = join(import.meta.dirname, "..", "dist");

export async function benchMerge(): Promise<boolean> {
  console.log("\nGitHub API calls per merge (baseline: the pull request's plan; a workflow may make 1,000 per hour)");
  const settings = (text: string) => `${text}    onMerge: sync\n`;
  const { signal } = new AbortController();
  const playground = await startPlayground({ bundles, drift: beforeUpdate, speed: 200, settings, signal });
  const { bot, cluster, server } = playground;
  const callsOf = async (run: () => Promise<unknown>) => {
    const before = server.requests.length;
    await run();
    return server.requests.slice(before);
  };
  try {
    await bot.stop();
    const pull = await openRenovatePull(playground, bundles);
    const plan = (await callsOf(pull.plan)).length;
    const merge = await callsOf(() => pull.merge("squash"));
    if (cluster.nodes.some(({ machine }) => machine.booted.version !== "v1.11.5")) throw new Error("the sync failed");
    const idle = (await callsOf(pull.schedule)).length;
    const updates = merge.filter(({ method }) => method === "PATCH").length;
    const unit = "calls";
    return [
      report({ name: "plan", value: plan, unit }),
      report({
        name: "merge, without progress updates",
        value: merge.length - updates,
        unit,
        budget: { times: 5.25, of: plan },
      }),
      report({ name: "progress updates", value: updates, unit, detail: "at most one every 5 s" }),
      report({ name: "scheduled run with nothing to do", value: idle, unit, budget: { times: 1.5, of: plan } }),
    ].every(Boolean);
  } finally {
    await playground.stop();
  }
}
