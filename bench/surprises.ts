/** What it costs a command's plan to find out which changes come from its pull request. */
import assert from "node:assert/strict";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openWorkspace } from "../src/adapters/workspace/open-workspace.ts";
import type { RepositoryFiles } from "../src/desired/cluster/repository-files.ts";
import { readSettings } from "../src/desired/settings/read-settings.ts";
import { openCluster } from "../src/open-cluster.ts";
import { type OperationSpec, prepareOperation } from "../src/operations/operate.ts";
import { recordedCommand } from "../src/operations/recorded-command.ts";
import { writeFleet } from "./fleet.ts";
import { report, summarise } from "./measure.ts";
import { startFleet } from "./start-fleet.ts";

const { signal } = new AbortController();
const runs = 7;

export async function benchSurprises(): Promise<boolean> {
  console.log("\nsurprises (baseline: the same plan of a sync, without a pull request)");
  return [await measure(3), await measure(100)].every(Boolean);
}

async function measure(count: number): Promise<boolean> {
  const { root, stop } = await startFleet(writeFleet(count));
  const base = await openWorkspace(root);
  const files = withSysctl(base);
  const [settings] = (await readSettings(base, { signal })).clusters;
  assert(settings);

  const cluster = { ...settings, approvals: { ...settings.approvals, change: "none" as const } };
  const talosconfig = { path: join(root, "talosconfig") };
  const options = { talosconfig, environment: {}, root, currentFolder: root, temporaryFolder: tmpdir(), signal };
  const { read: access, close } = await openCluster(cluster, files, options);

  const merged = { cluster, files, command: recordedCommand({ command: "sync" }), commandText: "sync", requester: "" };
  const places = {
    open: { spec: { ...merged, defaultBranch: base }, head: undefined },
    merged: { spec: merged, head: { cluster, files } },
  };
  const time = async (spec: OperationSpec) => {
    const startedAt = performance.now();
    const { findings, nodes } = await prepareOperation(spec, { access }, { signal });
    assert(nodes.every(({ unchanged }) => !unchanged) && !findings.some(({ code }) => code === "unexpected_change"));
    return performance.now() - startedAt;
  };

  try {
    const results: boolean[] = [];
    for (const [place, { spec, head }] of Object.entries(places)) {
      const readPullRequest = async () => ({ base: { cluster, files: base }, head });
      const [baseline, work]: [number[], number[]] = [[], []];
      for (let run = 0; run < runs; run++) {
        baseline.push(await time(spec));
        work.push(await time({ ...spec, readPullRequest }));
      }
      const budget = { times: 1.2, of: summarise(baseline).p50 };
      results.push(report({ name: `${count} nodes, ${place}`, value: summarise(work).p50, unit: "ms", budget }));
    }
    return results.every(Boolean);
  } finally {
    close();
    await stop();
  }
}

function withSysctl(files: RepositoryFiles): RepositoryFiles {
  return { ...files, read: async (...args) => (await files.read(...args))?.replace('"8192"', '"16384"') };
}
