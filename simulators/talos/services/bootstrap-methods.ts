/** The MachineService methods that bootstrap etcd or restore it from a snapshot. */
import { Code, ConnectError, type ServiceImpl } from "@connectrpc/connect";
import type { MachineService } from "../../../src/adapters/talos/proto/machine/machine_pb.ts";
import { bootstrapEtcd, interruptFirstWrite, requestBootstrap } from "../lifecycle/etcd-member.ts";
import { etcdPhaseOf } from "../state/etcd-phase.ts";
import { hasMembershipController } from "../state/etcd-settings.ts";
import { hashProblem } from "../state/etcd-snapshot.ts";
import type { Machine } from "../state/machine.ts";
import { isAtLeast } from "../version-profile.ts";
import { recordWrite } from "./record-write.ts";
import { requireControlPlane } from "./require-control-plane.ts";

type BootstrapMethods = Pick<ServiceImpl<typeof MachineService>, "bootstrap" | "etcdRecover">;

export function createBootstrapMethods(machine: Machine): BootstrapMethods {
  return {
    bootstrap: ({ recoverEtcd, recoverSkipHashCheck }) => {
      recordWrite(machine, "Bootstrap", { recoverEtcd });
      refuseBootstrap(machine);
      const failure = recoverEtcd ? restoreFailure(machine, recoverSkipHashCheck) : undefined;
      const recovery = { failure, snapshot: recoverEtcd ? machine.disk.etcdUpload : undefined };
      const flags = { recovers: recoverEtcd, skipsHashCheck: recoverSkipHashCheck };
      if (hasMembershipController(machine)) requestBootstrap(machine, flags, recovery);
      else bootstrapEtcd(machine, recovery);
      return { messages: [{}] };
    },
    etcdRecover: async (pieces) => {
      recordWrite(machine, "EtcdRecover");
      requireControlPlane(machine, "etcd recover");
      const chunks: Uint8Array[] = [];
      for await (const { bytes } of pieces) chunks.push(bytes);
      machine.disk.etcdUpload = Buffer.concat(chunks);
      return { messages: [{}] };
    },
  };
}

/** Bootstrap answers OK even then. The failure shows only in the etcd service, or in the membership status. */
function restoreFailure({ disk: { etcdUpload } }: Machine, skipHashCheck: boolean): string | undefined {
  if (etcdUpload === undefined)
    return "error verifying snapshot: stat /var/lib/etcd.snapshot: no such file or directory";
  const problem = skipHashCheck ? undefined : hashProblem(etcdUpload);
  return problem && `error recovering from the snapshot: ${problem}`;
}

const refused = (code: Code, message: string) => new ConnectError(message, code);

function refuseBootstrap(machine: Machine): void {
  const hasContainers = machine.services.some(({ id, state }) => id === "cri" && state === "Running");
  if (!hasContainers) throw refused(Code.FailedPrecondition, "bootstrap is not available yet");
  if (machine.role === "worker" && !isAtLeast(machine.profile, "1.12")) {
    throw refused(Code.FailedPrecondition, "bootstrap can only be performed on a control plane node");
  }
  requireControlPlane(machine, "bootstrap");
  if (machine.faults.has("time-not-synced")) throw refused(Code.FailedPrecondition, "time is not in sync yet");
  if (hasMembershipController(machine)) refuseRequest(machine);
  else refuseOverData(machine);
}

function refuseOverData(machine: Machine): void {
  if (machine.disk.etcdData) throw refused(Code.AlreadyExists, "etcd data directory is not empty");
  if (interruptFirstWrite(machine)) throw refused(Code.Unknown, "etcd data directory is not empty");
}

/** See Talos v1.15.0, internal/pkg/etcd/requests.go. */
function refuseRequest(machine: Machine): void {
  const phase = etcdPhaseOf(machine) ?? "preparing";
  if (phase === "preparing") throw refused(Code.FailedPrecondition, "etcd is not ready yet");
  if (phase === "left") throw refused(Code.FailedPrecondition, "etcd member left the cluster");
  if (phase !== "joining") throw refused(Code.AlreadyExists, "etcd data directory is not empty");
}
