/** MachineService.List, for /var. See Talos v1.13.9, v1alpha1_server.go (`List`) and pkg/archiver/walker.go. */
import { posix } from "node:path";
import { Code, ConnectError, type ServiceImpl } from "@connectrpc/connect";
import {
  type ListRequest,
  ListRequest_Type,
  type MachineService,
} from "../../../src/adapters/talos/proto/machine/machine_pb.ts";
import type { Machine } from "../state/machine.ts";

const standardFolders = [
  "/var/lib/cni",
  "/var/lib/containerd",
  "/var/lib/kubelet/seccomp/profiles",
  "/var/log/audit/kube",
  "/var/log/containers",
  "/var/log/pods",
  "/var/mnt",
];

/** Creates the method. The simulated file system only has directories. */
export function createListMethod(machine: Machine): Pick<ServiceImpl<typeof MachineService>, "list"> {
  return {
    list: async function* (request) {
      const root = posix.resolve("/", request.root);
      const folders = foldersOf(machine);
      if (!folders.includes(root)) throw new ConnectError(`lstat ${root}: no such file or directory`, Code.Unknown);
      if (request.types.length > 0 && !request.types.includes(ListRequest_Type.DIRECTORY)) return;

      yield { name: root, relativeName: "." };
      for (const name of folders.filter((folder) => folder.startsWith(`${root}/`))) {
        const relativeName = posix.relative(root, name);
        if (relativeName.split("/").length <= maxDepthOf(request)) yield { name, relativeName };
      }
    },
  };
}

/** Lists every folder of the machine, with parents before their children. */
function foldersOf(machine: Machine): readonly string[] {
  const workloads = machine.cluster.workloadFolders?.(machine) ?? [];
  return [...new Set([...standardFolders, ...etcdFolders(machine), ...workloads].flatMap(withParents))].sort();
}

function etcdFolders({ services, disk, etcdEnabled }: Machine): readonly string[] {
  if (!etcdEnabled && !disk.etcdData && !services.some(({ id }) => id === "etcd")) return [];
  return [disk.etcdData ? "/var/lib/etcd/member" : "/var/lib/etcd"];
}

function withParents(folder: string): readonly string[] {
  return folder === "/" ? [] : [...withParents(posix.dirname(folder)), folder];
}

/** Without `recurse`, Talos ignores the depth and lists the root's children. */
function maxDepthOf({ recurse, recursionDepth }: ListRequest): number {
  if (!recurse) return 1;
  return recursionDepth > 0 ? recursionDepth : Infinity;
}
