/** The reset sequence: leave etcd, stop, wipe, then reboot or halt. */

import { hasMembershipController } from "../state/etcd-settings.ts";
import type { Machine } from "../state/machine.ts";
import { etcdPartitionOf } from "../state/partitions.ts";
import { fail } from "./boot.ts";
import { leaveEtcd, leaveRetryMs, tryToLeave } from "./etcd-member.ts";
import { haltPhase, rebootPhase, stopBusPhase } from "./power.ts";
import type { Phase } from "./sequencer.ts";
import { brief, cleanupPhase, drainPhase, phase, stopAllPhases } from "./stop-phases.ts";

export interface ResetPlan {
  readonly graceful: boolean;
  readonly reboot: boolean;
  /** `disk` wipes the system, its config and its data. */
  readonly system: "disk" | "nothing" | readonly string[];
  readonly userDisks: readonly string[];
  readonly actorId: string;
}

export function reset(machine: Machine, plan: ResetPlan): void {
  const whenFailed = () => fail(machine);
  const phases = resetPhases(machine, plan);
  machine.sequencer.start({ name: "reset", phases, actorId: plan.actorId, whenFailed });
}

function resetPhases(machine: Machine, { graceful, reboot, system, userDisks }: ResetPlan): readonly Phase[] {
  const keepsBoot = Array.isArray(system) && system.length > 0;
  return [
    ...(graceful && !machine.inMaintenance ? [drainPhase(machine, { tolerant: true })] : []),
    cleanupPhase(machine, graceful ? "removeAllPods" : "stopAllPods"),
    stopBusPhase,
    ...(graceful && machine.role === "controlplane" ? [leavePhase(machine)] : []),
    brief("preReset", "sendResetSignal"),
    ...stopAllPhases(machine, { kexec: keepsBoot }),
    brief("forceCleanup", "forceCleanup"),
    ...wipePhases(machine, system),
    ...(userDisks.length > 0 ? [wipeUserDisksPhase(machine, userDisks)] : []),
    reboot ? rebootPhase(machine, { kexec: keepsBoot }) : haltPhase(machine),
  ];
}

const leaveTimeoutMs = 300_000;

/** Since Talos 1.15, the task waits for the membership controller, which keeps trying. */
function awaitLeavePhase(machine: Machine): Phase {
  let problem: string | undefined;
  let isOver = false;
  const attempt = (leftMs: number) => {
    problem = tryToLeave(machine);
    isOver = problem === undefined || leftMs <= 0;
    if (isOver) machine.changed();
    else machine.later(leaveRetryMs, () => attempt(leftMs - leaveRetryMs));
  };
  return phase("leave", {
    name: "leaveEtcd",
    ms: 0,
    begin: () => machine.later(machine.timing.stopMs, () => attempt(leaveTimeoutMs)),
    until: () => isOver,
    end: () =>
      problem && `failed to leave cluster: failed to leave etcd cluster: ${problem}: context deadline exceeded`,
  });
}

function leavePhase(machine: Machine): Phase {
  if (hasMembershipController(machine)) return awaitLeavePhase(machine);

  return phase("leave", {
    name: "leaveEtcd",
    ms: machine.timing.stopMs,
    end: () => {
      // As `LeaveEtcd` in Talos 1.14. Only a healthy service publishes its member's ID (controllers/etcd/member.go).
      const service = machine.services.find(({ id }) => id === "etcd");
      if (!machine.disk.etcdData || !["Running", "Stopping", "Failed"].includes(service?.state ?? "")) return undefined;
      if (!service?.healthy)
        return "failed to leave cluster: failed to get local etcd member ID: context deadline exceeded";
      const refusal = leaveEtcd(machine);
      return refusal === undefined ? undefined : `failed to leave cluster: ${refusal}`;
    },
  });
}

function wipePhases(machine: Machine, system: ResetPlan["system"]): readonly Phase[] {
  const { disk, timing } = machine;
  const wiping = (name: string, task: string, wipe: () => void): Phase =>
    phase(name, {
      name: task,
      ms: timing.wipeMs,
      end: () => {
        wipe();
        machine.changed();
        return undefined;
      },
    });
  if (system === "nothing") return [];
  if (system === "disk") return [wiping("reset", "resetSystemDisk", () => wipeEverything(machine))];
  if (system.length === 0) return [];
  return [
    wiping("resetSpec", "resetSystemDiskSpec", () => {
      const keepsEtcd = disk.etcdData && !system.includes(etcdPartitionOf(disk.config));
      if (system.includes("META")) disk.meta = new Map();
      if (system.includes("STATE")) disk.wipeState();
      if (system.includes("EPHEMERAL")) wipeEphemeral(machine);
      disk.etcdData = keepsEtcd;
    }),
  ];
}

function wipeEverything(machine: Machine): void {
  machine.disk.wipe();
  wipeEphemeral(machine);
}

function wipeEphemeral(machine: Machine): void {
  machine.disk.wipeEphemeral();
  machine.imageStore.forget(["cri", "system"]);
}

function wipeUserDisksPhase(machine: Machine, devices: readonly string[]): Phase {
  return phase("resetUserDisks", {
    name: "resetUserDisks",
    ms: machine.timing.wipeMs,
    end: () => {
      machine.wipedDisks = [...machine.wipedDisks, ...devices];
      return undefined;
    },
  });
}
