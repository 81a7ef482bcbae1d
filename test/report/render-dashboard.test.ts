import { expect, it } from "vitest";
import { renderDashboard } from "../../src/report/dashboard/render-dashboard.ts";
import { statusLine } from "../../src/report/dashboard/status-line.ts";
import { operateScene } from "../support/world/operate-scene.ts";

const poolCheck = "    checks: [{ apiVersion: v1, kind: Pool, expr: status.ok }]\n";

async function firstLine(settings: string, nodes: string) {
  const { cluster } = (await operateScene({ settings })).request("sync");
  return renderDashboard(cluster, { nodes, git: "In sync." }, "", {}).split("\n")[0];
}

it("renderDashboard() requires no action if all is well, and there are no health checks", async () => {
  expect(await firstLine("", "All ready.")).toBe("✅ **No action required.**");
});

it.each([
  { name: "all is well", nodes: "All ready." },
  { name: "a user has locked the cluster", nodes: statusLine("locked", "alice locked the cluster.") },
])("renderDashboard() doesn't vouch for health checks if $name", async ({ nodes }) => {
  const line = await firstLine(poolCheck, nodes);

  expect(line).not.toMatch(/no action/i);
  expect(line).toMatch(/^✅ .*doesn't monitor your health checks.*`\/talos health`/);
});
