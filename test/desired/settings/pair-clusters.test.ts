import { describe, expect, test } from "vitest";
import type { Cluster } from "../../../src/desired/cluster/cluster.ts";
import { pairClusters } from "../../../src/desired/settings/pair-clusters.ts";
import type { Files } from "../../support/diff-without-settings.ts";
import { memoryFiles } from "../../support/memory-files.ts";

const addresses = { fig: "192.0.2.11", plum: "192.0.2.12", elm: "192.0.2.13" };

const topf = (folder: string, name: string, ...nodes: (keyof typeof addresses)[]): Files => ({
  [`${folder}/topf.yaml`]: `clusterName: ${name}
clusterEndpoint: https://192.0.2.10:6443
kubernetesVersion: v1.35.2
nodes: [${nodes.map((host) => `{ host: ${host}, ip: ${addresses[host]}, role: control-plane }`)}]
`,
});

const patches = {
  "talos/nodes/fig.yaml": "machine:\n  type: worker\n",
  "talos/nodes/plum.yaml": "machine:\n  type: worker\n",
};
const withRecipe = {
  ...patches,
  justfile: "apply node:\n  talosctl apply-config -f talos/machineconfig.yaml -p @talos/nodes/{{ node }}.yaml\n",
  "talos/machineconfig.yaml": "version: v1alpha1\nmachine:\n  token: op://a/b/c\ncluster:\n  clusterName: garden\n",
};

function pair(base: Files, head: Files) {
  const revisions = { base: memoryFiles(base, "a".repeat(40)), head: memoryFiles(head, "b".repeat(40)) };
  return pairClusters(revisions, { selectors: ["all"], signal: new AbortController().signal });
}

const nodeNames = ({ nodes }: Cluster) => nodes.map(({ name }) => name);

describe("pairClusters()", () => {
  const west = topf("west", "west", "fig");
  const sameFile = topf("west", "orchard", "plum");
  const sameName = topf("sunset", "west", "plum");
  const sameNode = topf("north", "north", "fig");
  const unrelated = topf("east", "east", "elm");

  test.each([
    { name: "the file over the name", head: { ...sameName, ...sameFile }, file: "west/topf.yaml" },
    { name: "the name over a node", head: { ...sameNode, ...sameName }, file: "sunset/topf.yaml" },
    { name: "a node over nothing", head: { ...unrelated, ...sameNode }, file: "north/topf.yaml" },
    { name: "the only cluster over none", head: unrelated, file: "east/topf.yaml" },
  ])("prefers $name", async ({ head, file }) => {
    const pairs = await pair(west, head);
    const matched = pairs.filter(({ baseCluster }) => baseCluster.config.base === "west/topf.yaml");
    expect(matched.map(({ cluster }) => cluster.config.base)).toEqual([file]);
  });

  test.each<{ name: string; base: Files; head: Files; sides: string[][] }>([
    { name: "a syntax error", base: west, head: { "west/topf.yaml": "nodes: [" }, sides: [["fig"], ["fig"]] },
    { name: "only the patches", base: withRecipe, head: patches, sides: [[], []] },
    { name: "Terraform", base: west, head: { "talos.tf": 'resource "talos_machine_secrets" "a" {}' }, sides: [[], []] },
    { name: "nothing", base: withRecipe, head: {}, sides: [["fig", "plum"], []] },
    {
      name: "a manifest in place of a patch",
      base: withRecipe,
      head: { ...withRecipe, "talos/nodes/plum.yaml": "apiVersion: v1\nkind: Pod\n" },
      sides: [["fig"], ["fig"]],
    },
  ])("chooses the nodes to compare if the head has $name", async ({ base, head, sides }) => {
    const pairs = await pair(base, head);
    expect(pairs.map(({ baseCluster, cluster }) => [baseCluster, cluster].map(nodeNames))).toEqual([sides]);
  });

  const westWithPlum = topf("west", "west", "fig", "plum");

  test.each([
    { name: "gains", before: west, nodes: ["elm"], moves: ["Moved to the cluster west: plum"] },
    { name: "already had", before: westWithPlum, nodes: ["elm", "plum"], moves: undefined },
  ])("tells a move from a removal if another cluster $name the address", async ({ before, nodes, moves }) => {
    const base = { ...topf("east", "east", "elm", "plum"), ...before };
    const [east] = await pair(base, { ...topf("east", "east", "elm"), ...westWithPlum });

    expect(east?.baseCluster.nodes).toMatchObject(nodes.map((name) => ({ name })));
    expect(east?.cluster.detected?.moves).toEqual(moves);
  });
});
