import { expect, test } from "vitest";
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { planChanges } from "../../src/plan/plan-changes.ts";
import { memoryFiles } from "../support/memory-files.ts";

const settings = "clusters:\n  main:\n    config: { base: talos/base.yaml, patches: ['talos/{role}/{node}.yaml'] }\n";
const config = "version: v1alpha1\nmachine:\n  type: worker\n";

function repositoryWith(nodes: number) {
  const patchOf = (index: number) => `machine: { network: { hostname: w${index} } }\n`;
  const patches = Array.from({ length: nodes }, (_, index) => [`talos/worker/w${index}.yaml`, patchOf(index)]);
  return { ".github/talos-chatops.yaml": settings, "talos/base.yaml": config, ...Object.fromEntries(patches) };
}

test("an offline diff raises its limit for the nodes of the base, but not for those that the head adds", async () => {
  const [base, head] = [repositoryWith(2), repositoryWith(5)];
  const files = memoryFiles(head, "1".repeat(40));
  const cluster = chooseCluster(await readSettings(files), {});
  const request = { cluster, files, base: memoryFiles(base), selectors: ["all"], command: "diff all" };
  const allowed: number[] = [];
  await planChanges(request, { allowNodes: (count) => allowed.push(count) }, { signal: new AbortController().signal });

  expect(allowed).toEqual([2]);
});
