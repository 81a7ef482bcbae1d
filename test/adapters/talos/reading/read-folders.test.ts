import type { MessageInitShape } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { describe, expect, onTestFinished, test } from "vitest";
import { createAuthority } from "../../../../simulators/certificates/authority.ts";
import type { JsonObject } from "../../../../simulators/kubernetes/objects/json.ts";
import { connectTalos } from "../../../../src/adapters/talos/connect-talos.ts";
import type { FileInfoSchema } from "../../../../src/adapters/talos/proto/machine/machine_pb.ts";
import { connectNodes, nodeOf } from "../../../support/connect-nodes.ts";
import { startFreeCluster } from "../../../support/start-cluster.ts";
import { startTalosServer, talosconfigFor } from "../talos-server.ts";

const abortable = { signal: new AbortController().signal };

describe("folders() on a simulated node", () => {
  async function startWithStorage(roles = ["os:admin"]) {
    const cluster = await startFreeCluster({
      nodes: [
        { name: "m1", role: "controlplane" },
        { name: "w1", role: "worker" },
      ],
    });
    const { kubernetes } = cluster;
    kubernetes.apply({
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: "replicas.longhorn.io" },
      spec: {
        group: "longhorn.io",
        scope: "Namespaced",
        names: { kind: "Replica", plural: "replicas" },
        versions: [{ name: "v1beta2", served: true, storage: true }],
      },
    });
    const replicas: readonly (JsonObject & { volumeName: string })[] = [
      { volumeName: "default-disk", nodeID: "w1" },
      { volumeName: "fifth-level", nodeID: "w1", diskPath: "/var/mnt/a/b" },
      { volumeName: "sixth-level", nodeID: "w1", diskPath: "/var/mnt/a/b/c" },
      { volumeName: "other-node", nodeID: "m1" },
    ];
    for (const spec of replicas) {
      kubernetes.apply({
        apiVersion: "longhorn.io/v1beta2",
        kind: "Replica",
        metadata: { name: spec.volumeName },
        spec,
      });
    }
    const monitor = kubernetes.apply({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "rook-ceph-mon-b-0", labels: { app: "rook-ceph-mon" } },
      spec: { nodeName: "w1", containers: [{ name: "mon", image: "ceph" }] },
    });

    const { machines } = await connectNodes(cluster, { roles, endpoints: [cluster.node("m1").endpoint] });
    return { cluster, monitor, list: () => machines.folders(nodeOf(cluster, "w1"), abortable) };
  }

  const replicasIn = (folders: readonly string[]) =>
    folders.filter((path) => path.includes("/replicas/")).map((path) => path.replace(/-[0-9a-f]{8}$/, ""));

  test.for(["os:reader", "os:operator"])("lists five levels below /var for %s", async (role) => {
    const { monitor, list } = await startWithStorage([role]);
    const folders = await list();

    expect(replicasIn(folders)).toEqual([
      "/var/lib/longhorn/replicas/default-disk",
      "/var/mnt/a/b/replicas/fifth-level",
    ]);
    expect(folders).toContain("/var/lib/rook/mon-b/data");
    expect(folders).toContain(`/var/log/pods/default_rook-ceph-mon-b-0_${monitor.metadata.uid}`);
    expect(folders).not.toContain("/var");
  });

  test("only finds the replicas in /var/mnt after EPHEMERAL was wiped", async () => {
    const { cluster, list } = await startWithStorage();
    const { machine } = cluster.node("w1");
    machine.disk.wipeEphemeral();
    machine.changed();

    expect(replicasIn(await list())).toEqual(["/var/mnt/a/b/replicas/fifth-level"]);
  });
});

describe("folders() and a faulty listing", () => {
  type Entry = MessageInitShape<typeof FileInfoSchema>;

  const standard = ["/var/log", "/var/log/pods"];
  const mounted = ["/var", ...standard].map((name) => ({ name }));
  const failed = (name: string, reason: string) => ({ name, error: `open ${name}: ${reason}` });

  async function listFrom(files: () => AsyncIterable<Entry> | Iterable<Entry>, limits = {}) {
    const authority = createAuthority();
    await using server = await startTalosServer({ authority, files });
    const text = talosconfigFor([server.endpoint], { authority });
    const talos = await connectTalos({ talosconfig: { text }, now: () => new Date(), limits });
    onTestFinished(() => talos.close());
    return await talos.machines.folders({ name: "m1", role: "controlplane", address: "127.0.0.1" }, abortable);
  }

  test("leaves out a folder that vanished during the walk", async () => {
    const vanished = failed("/var/log/pods/gone", "no such file or directory");
    expect(await listFrom(() => [...mounted, vanished])).toEqual(standard);
  });

  test("keeps an unreadable folder on the last level", async () => {
    const last = failed("/var/mnt/a/b/replicas/pvc-1-0a1b2c3d", "input/output error");
    expect(await listFrom(() => [...mounted, last])).toEqual([...standard, last.name]);
  });

  test.for<[string, readonly Entry[], string]>([
    ["no entries", [], "node_busy"],
    ["a /var without EPHEMERAL", [{ name: "/var" }, { name: "/var/lib" }], "node_busy"],
    ["an unreadable folder", [...mounted, failed("/var/mnt/a/b/replicas", "input/output error")], "node_failed"],
    ["a vanished root", [failed("/var", "no such file or directory")], "node_failed"],
    ["an aborted walk", [...mounted, { error: "context canceled" }], "node_failed"],
    ["an error from the endpoint", [...mounted, { metadata: { error: "connection reset" } }], "node_failed"],
    ["too much text", [...mounted, ...Array(70).fill({ name: `/var/${"a".repeat(500_000)}` })], "node_failed"],
  ])("throws for %s", async ([, entries, code]) => {
    await expect(listFrom(() => entries)).rejects.toMatchObject({ code });
  });

  test("throws if the stream fails halfway", async () => {
    const listing = listFrom(function* () {
      yield* mounted;
      throw new ConnectError("closing", Code.Unavailable);
    });
    await expect(listing).rejects.toMatchObject({ code: "unreachable" });
  });

  test("throws if the walk hangs", async () => {
    async function* hang() {
      yield* mounted;
      await new Promise(() => undefined);
    }
    await expect(listFrom(hang, { listMs: 500 })).rejects.toMatchObject({ code: "unreachable" });
  });
});
