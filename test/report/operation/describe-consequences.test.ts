import { describe, expect, it } from "vitest";
import type { OperationCommand } from "../../../src/chatops/command.ts";
import type { KubernetesPod } from "../../../src/health/observation.ts";
import { describeConsequences } from "../../../src/report/operation/describe-consequences.ts";
import { observedCluster } from "../../support/observed-cluster.ts";

const flags = { dryRun: false, acceptDowntime: false, withoutLock: false };

const reset = (node: string, more: object = {}): OperationCommand => ({
  ...flags,
  name: "reset",
  node,
  partitions: ["STATE", "EPHEMERAL"],
  graceful: true,
  reboot: true,
  ...more,
});

const shutdown = (node: string): OperationCommand => ({ ...flags, name: "shutdown", node, force: false });

function pod(name: string, more: Partial<KubernetesPod> = {}): KubernetesPod {
  return {
    ...{ namespace: "media", name, uid: name, node: "talos-m2", phase: "Running", ready: true },
    ...{ labels: {}, owner: "ReplicaSet", mirror: false, deleting: false, images: {} },
    ...more,
  };
}

const { owner: _, ...orphan } = pod("alone");

const three = ["talos-m1", "talos-m2", "talos-m3"];

describe("describeConsequences()", () => {
  it.each([
    { control: ["talos-m2"], text: "etcd goes from 1 member to 0: it loses quorum and the Kubernetes API stops." },
    { control: three.slice(0, 2), text: "etcd goes from 2 members to 1: it can't tolerate another failure." },
    { control: three, text: "etcd goes from 3 members to 2: it can't tolerate another failure." },
    {
      control: [...three, "talos-m4", "talos-m5"],
      text: "etcd goes from 5 members to 4: it tolerates 1 more failure.",
    },
  ])("counts what is left of $control.length members", ({ control, text }) => {
    expect(describeConsequences(reset("talos-m2"), observedCluster(control))).toContain(text);
  });

  it("counts the member as removed after a reset with --no-graceful", () => {
    const lines = describeConsequences(reset("talos-m2", { graceful: false }), observedCluster(three));
    expect(lines).toContain("etcd goes from 3 members to 2: it can't tolerate another failure.");
  });

  it("counts a member that stays, but is off, against the quorum", () => {
    const lines = describeConsequences(shutdown("talos-m2"), observedCluster(three.slice(0, 2)));
    expect(lines).toContain("etcd runs on 1 of 2 members: it loses quorum and the Kubernetes API stops.");
  });

  it("counts evicted pods and names those without a controller", () => {
    const pods = [
      pod("web"),
      orphan,
      pod("agent", { owner: "DaemonSet" }),
      pod("static", { mirror: true }),
      pod("done", { phase: "Succeeded" }),
      pod("elsewhere", { node: "talos-m1" }),
    ];
    const lines = describeConsequences(reset("main/talos-m2"), observedCluster(three, { kubernetes: { pods } }));
    expect(lines).toContain("2 pods will be removed from talos-m2.");
    expect(lines).toContain("These pods have no controller and won't be recreated: media/alone.");
  });

  it("names what is wiped, and what is lost with it", () => {
    const lines = describeConsequences(
      reset("w1", { partitions: ["EPHEMERAL"], reboot: false, graceful: false }),
      observedCluster(["talos-m1", "w1"]),
    );
    expect(lines).toEqual([
      "Wipes partition EPHEMERAL on w1.",
      "Wiping EPHEMERAL deletes the pods' local data: host paths, local volumes and container images.",
      "w1 halts afterwards.",
    ]);
  });

  it("says that the virtual IP moves", () => {
    const observation = observedCluster(three, { facts: { "talos-m2": { virtualAddresses: ["10.0.0.10"] } } });
    expect(describeConsequences(shutdown("talos-m2"), observation)).toContain(
      "It holds 10.0.0.10, which moves to another control plane node.",
    );
  });

  it("is empty for an operation that isn't destructive", () => {
    const upgrade: OperationCommand = { ...flags, name: "upgrade", nodes: ["all"], stage: false };
    expect(describeConsequences(upgrade, observedCluster(three))).toEqual([]);
  });
});
