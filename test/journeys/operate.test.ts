import { describe, expect, it } from "vitest";
import { operate } from "../../src/operations/operate.ts";
import { openOperator } from "../support/open-operator.ts";
import { startCluster } from "../support/start-cluster.ts";
import { cordoned, imageOf, placeOf, signals, versions } from "../support/upgrade-scene.ts";

describe("operate() on simulated machines", () => {
  it("upgrades three control plane nodes and a worker, one at a time", async () => {
    const cluster = await startCluster();
    const place = await placeOf(cluster);
    const operator = await openOperator(place, "laptop");
    const request = operator.request(`upgrade all --image ${imageOf("v1.13.9")} --allow kubernetes-version`);
    const result = await operate(request, operator.ports, undefined, signals);
    operator.close();
    expect(result.progress.reason).toBeUndefined();
    expect(result.progress.nodes.map(({ name }) => name)).toEqual(["talos-w01", "talos-m02", "talos-m03", "talos-m01"]);
    expect(versions(cluster)).toEqual(["v1.13.9", "v1.13.9", "v1.13.9", "v1.13.9"]);
    expect(await cordoned(place)).toEqual([]);
  });
});
