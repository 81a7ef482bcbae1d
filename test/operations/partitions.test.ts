import { describe, expect, it } from "vitest";
import { clusterToRecover } from "../support/world/cluster-to-recover.ts";

const volume = (kind: string, name: string) =>
  `---\napiVersion: v1alpha1\nkind: ${kind}\nname: ${name}\nprovisioning: { minSize: 4GB }\n`;
const volumes = [volume("VolumeConfig", "ETCD"), volume("VolumeConfig", "KUBELET"), volume("UserVolumeConfig", "data")];
const dedicated = { version: "v1.14.0", config: `machine: {}\n${volumes.join("")}` };
const allAtOnce = ["control-planes-down", "quorum-lost", "went-undrained", "write-before-gate"] as const;

describe("operate() on nodes with an ETCD partition", () => {
  it.each([
    { line: "reset m2", lost: [], wipes: "STATE and EPHEMERAL and ETCD and KUBELET" },
    { line: "reset m2 --partitions EPHEMERAL,LOG", lost: [], wipes: "EPHEMERAL and ETCD" },
    { line: "reset m2 --partitions ETCD,u-data", lost: [], wipes: "ETCD and u-data" },
    {
      line: "reset-cluster --confirm main",
      lost: [],
      wipes: "STATE and EPHEMERAL and ETCD and KUBELET",
      violations: allAtOnce,
    },
    { line: "restore latest --confirm main", lost: ["m1", "m3"], wipes: "ETCD" },
  ])("$line wipes $wipes", async ({ line, lost, wipes, violations = [] }) => {
    const { world, operate } = await clusterToRecover({ ...dedicated, lost, violations });
    const process = world.process("laptop");
    const etcdData = new Map<string, unknown>();
    process.afterWrite = (what) => etcdData.set(what, world.at("m2").etcdData ?? "wiped");

    const result = await operate(line, { process });
    expect(result?.progress.state).toBe("succeeded");
    expect(result?.prepared.nodes.find(({ node }) => node.name === "m2")?.summary).toContain(`wipes ${wipes},`);
    expect(etcdData.get("reset m2")).toBe("wiped");
  });

  it.each(["EPHEMERAL,u-typo", "LOG"])("refuses the partitions %s in the plan", async (labels) => {
    const { prepare } = await clusterToRecover(dedicated);
    const { findings } = await prepare(`reset w1 --partitions ${labels}`);
    expect(findings).toMatchObject([{ code: "partition_unknown", severity: "error" }]);
  });
});
