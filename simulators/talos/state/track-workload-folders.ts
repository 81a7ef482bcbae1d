/** Derives the folders that pods create on a machine from the objects of the simulated Kubernetes. */
import { createHash } from "node:crypto";
import { posix } from "node:path";
import { podKind } from "../../kubernetes/objects/built-in-kinds.ts";
import { asObject, asText } from "../../kubernetes/objects/json.ts";
import type { KubeObject } from "../../kubernetes/objects/kube-object.ts";
import type { ObjectStore } from "../../kubernetes/objects/object-store.ts";
import type { Machine } from "./machine.ts";

const replicaKind = { group: "longhorn.io", plural: "replicas" };

/**
 * Returns a function that lists a machine's folders. It reads the store, so it works without an API server.
 *
 * Objects outlive a wipe of EPHEMERAL, so their folders are hidden from then on. User volumes in /var/mnt are kept.
 */
export function trackWorkloadFolders(store: ObjectStore, machines: readonly Machine[]) {
  const wipedFolders = new Map<Machine, ReadonlySet<string>>();
  for (const machine of machines) {
    let { wipes } = machine.disk;
    machine.onChange(({ disk }) => {
      if (disk.wipes === wipes) return;
      wipes = disk.wipes;
      wipedFolders.set(machine, new Set(foldersOn(machine, store).filter((path) => !path.startsWith("/var/mnt/"))));
    });
  }

  return (machine: Machine) => foldersOn(machine, store).filter((path) => !wipedFolders.get(machine)?.has(path));
}

function foldersOn({ nodeName }: Machine, store: ObjectStore): readonly string[] {
  const pods = store.list(podKind).filter(({ spec }) => asObject(spec)["nodeName"] === nodeName);
  const replicas = store.list(replicaKind).filter(({ spec }) => asObject(spec)["nodeID"] === nodeName);
  return [...pods.flatMap(podFolders), ...replicas.map(replicaFolder)];
}

function podFolders({ metadata: { namespace, name, uid, labels = {} } }: KubeObject): readonly string[] {
  const logs = `/var/log/pods/${namespace}_${name}_${uid}`;
  if (labels["app"] !== "rook-ceph-mon") return [logs];

  const id = labels["ceph_daemon_id"] ?? labels["mon"] ?? /^rook-ceph-mon-([a-z]+)/.exec(name)?.[1] ?? "a";
  return [logs, `/var/lib/rook/mon-${id}/data`];
}

function replicaFolder({ metadata, spec }: KubeObject): string {
  const { diskPath, volumeName } = asObject(spec);
  const suffix = createHash("sha256").update(metadata.uid).digest("hex").slice(0, 8);
  return posix.resolve("/", asText(diskPath) || "/var/lib/longhorn/", "replicas", `${asText(volumeName)}-${suffix}`);
}
