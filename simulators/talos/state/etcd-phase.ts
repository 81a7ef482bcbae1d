/** A machine's etcd membership. See Talos v1.15.0, internal/app/machined/pkg/controllers/etcd/membership.go. */
import type { etcdPhases } from "../resources/spec-shapes.ts";
import { hasEtcdAddress } from "./etcd-settings.ts";
import type { Machine } from "./machine.ts";

/** Returns the phase in the machine's EtcdMembershipStatus, or undefined while it has no such resource. */
export function etcdPhaseOf(machine: Machine): keyof typeof etcdPhases | undefined {
  const { role, inMaintenance, etcdEnabled, etcdProcess, services, disk } = machine;
  if (role !== "controlplane" || inMaintenance) return undefined;
  if (etcdProcess.hasLeft) return "left";

  const isListed = services.some(({ id }) => id === "etcd");
  if (!etcdEnabled && !isListed) return hasEtcdAddress(machine) ? "preparing" : undefined;
  if (!disk.etcdData) return etcdProcess.isLaunched ? "member" : "joining";
  return machine.etcd.members.some(({ address, learner }) => learner && address === machine.address)
    ? "learner"
    : "member";
}

/** A learner gets its ID when it joins. A member reports its ID once it is healthy. */
export function knowsMemberId(machine: Machine): boolean {
  const isHealthy = machine.services.some(({ id, healthy }) => id === "etcd" && healthy);
  return isHealthy || machine.etcdProcess.wasHealthy === true || etcdPhaseOf(machine) === "learner";
}
