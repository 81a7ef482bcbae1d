/** One bot for several clusters. */
import { describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { startSimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { watchCluster } from "../support/watch-cluster.ts";
import { startWhole } from "../support/whole-scene.ts";

const labSettings = `  lab:
    context: lab
    environment: talos-lab
    config: { base: lab/machine.yaml.j2 }
    nodes:
      lab-1: { address: 192.168.9.1, role: controlplane }
      lab-2: { address: 192.168.9.2, role: worker }
`;

function joinTalosconfigs(one: string, other: string): string {
  const [first, second] = [one, other].map((text) => parse(text));
  return stringify({ ...first, contexts: { ...first.contexts, ...second.contexts } });
}

describe.concurrent("the bot with several clusters and runners", () => {
  it("takes commands for two clusters, each with its own environment", async () => {
    const lab = await startSimulatedCluster({
      name: "lab",
      speed: 200,
      nodes: [
        { name: "lab-1", role: "controlplane", address: "192.168.9.1" },
        { name: "lab-2", role: "worker", address: "192.168.9.2" },
      ],
    });
    const watched = watchCluster(lab);
    const scene = await startWhole({
      settings: (text) => `${text}${labSettings}`,
      files: { "lab/machine.yaml.j2": "version: v1alpha1\nmachine: { type: worker }\n" },
      talosconfig: (own) => joinTalosconfigs(own, lab.talosconfig),
    });
    const { repository, world } = scene;
    world.addEnvironment(repository, "talos-lab", { reviewers: [world.addUser("carol")], branches: "protected" });
    const inLab = scene.say("/talos reboot lab/lab-2");
    const inMain = scene.say("/talos reboot main/talos-m02");
    const run = await scene.inReview(inLab);
    world.review(run, "talos-lab", "carol", "approved");
    expect(await scene.concluded(inLab)).toBe("success");
    const { gates } = await scene.inReview(inMain);
    expect(gates).toMatchObject([{ environment: { name: "talos-main" }, state: "waiting" }]);
    expect(scene.cluster.writes()).toEqual([]);
    expect(lab.writes().some(({ method, node }) => method.includes("Reboot") && node === "lab-2")).toBe(true);
    scene.expectNoSecrets();
    await watched();
  });
});
