import { setTimeout } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import type { Node } from "../../src/desired/cluster/cluster.ts";
import type { NodeReading } from "../../src/health/observation.ts";
import { observeCluster } from "../../src/health/observe-cluster.ts";
import type { Abortable } from "../../src/health/probes.ts";
import { node, observedCluster, silent } from "../support/observed-cluster.ts";

const names = ["talos-m01", "talos-m02", "talos-w01", "talos-w02", "talos-w03"];
const whole = observedCluster(names, { readings: { "talos-w02": silent } });

function probes(during: () => void = () => undefined) {
  let [now, most] = [0, 0];
  const readings = new Map<string, NodeReading>(whole.nodes.map((one) => [one.node.name, one.reading]));
  return {
    most: () => most,
    nodes: {
      access: whole.access,
      machineStatus: async () => undefined,
      observe: async ({ name }: { name: string }) => {
        now += 1;
        most = Math.max(most, now);
        during();
        await new Promise(setImmediate);
        now -= 1;
        return readings.get(name) ?? silent;
      },
    },
    kubernetes: {
      observe: async () => whole.kubernetes,
      resources: async () => [],
      askKubelet: async () => ({ kind: "read" as const, text: "ok" }),
      isServing: async () => true,
      reachesEndpoint: async () => true,
      admits: async () => true,
      podsIn: async () => [],
      hasPath: async () => false,
      askPod: async () => undefined,
      leaderLease: async () => undefined,
    },
  };
}

describe("observeCluster()", () => {
  test("reads every node, in order, a bounded number at a time", async () => {
    const ports = probes();
    const { signal } = new AbortController();
    expect(
      await observeCluster(
        names.map((name) => node(name)),
        ports,
        { signal, concurrency: 2 },
      ),
    ).toEqual(whole);
    expect(ports.most()).toBe(2);
  });

  test.each([
    { etcd: undefined, kind: "problem" },
    { etcd: "with a leader", kind: "read" },
  ])("gives $kind for a slow Kubernetes if all etcd services fail, with a status $etcd", async ({ etcd, kind }) => {
    const ports = probes();
    const observeNode = async (one: Node): Promise<NodeReading> => {
      const reading = await ports.nodes.observe(one);
      if (reading.kind !== "read") return reading;
      const etcdState = { kind: "running", isHealthy: false } as const;
      return { ...reading, facts: { ...reading.facts, etcdState, etcd: etcd ? reading.facts.etcd : undefined } };
    };
    const observeSlowly = ({ signal }: Abortable) => setTimeout(200, whole.kubernetes, { signal });

    const { kubernetes } = await observeCluster(
      [node("talos-m01"), node("talos-m02")],
      { nodes: { ...ports.nodes, observe: observeNode }, kubernetes: { ...ports.kubernetes, observe: observeSlowly } },
      new AbortController(),
    );

    expect(kubernetes.kind).toBe(kind);
  });

  test("ends with the signal's reason", async () => {
    const stop = new AbortController();
    const reason = new Error("stopped");
    const observing = observeCluster(
      names.map((name) => node(name)),
      probes(() => stop.abort(reason)),
      { signal: stop.signal },
    );
    await expect(observing).rejects.toBe(reason);
  });
});
