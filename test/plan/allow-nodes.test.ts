import { expect, test } from "vitest";
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import { pairClusters } from "../../src/desired/settings/pair-clusters.ts";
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

function topfWith(nodes: number) {
  const nodeOf = (index: number) => `  - { host: n${index}, ip: 10.0.0.${index + 1}, role: control-plane }\n`;
  const list = Array.from({ length: nodes }, (_, index) => nodeOf(index)).join("");
  return `clusterName: a\nclusterEndpoint: https://10.0.0.1:6443\nkubernetesVersion: 1.35.0\ntalosVersion: v1.13.4\nnodes:\n${list}`;
}

test.each([
  { name: "is detected", text: topfWith(2), count: 2 },
  { name: "isn't detected", text: "clusterName: a\n", count: 0 },
])("without settings, no node of the head raises the limit if the base $name", async ({ text, count }) => {
  const base = memoryFiles({ "talos/topf.yaml": text });
  const files = memoryFiles({ "talos/topf.yaml": topfWith(5) }, "1".repeat(40));
  const options = { selectors: ["all"], signal: new AbortController().signal };
  const allowed: number[] = [];
  for (const pair of await pairClusters({ base, head: files }, options)) {
    const request = { ...pair, files, base, selectors: ["all"], command: "diff all" };
    await planChanges(request, { allowNodes: (count) => allowed.push(count) }, options);
  }

  expect(allowed).toEqual([count]);
});
