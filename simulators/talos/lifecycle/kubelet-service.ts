import type { Machine } from "../state/machine.ts";

const stopMs = 1000;
const startMs = 3000;
const healthyMs = 1000;

/** Restarts the kubelet when its KubeletSpec changes, and keeps it down while it is broken. */
export function followKubelet(machine: Machine): () => void {
  let running = machine.kubeletRunning ? machine.kubeletSpec : undefined;
  return machine.onChange(() => {
    const wanted = machine.kubeletSpec;
    running = machine.kubeletRunning ? (running ?? wanted) : undefined;
    if (machine.stage !== "running") return;

    const isBroken = machine.broken.has("kubelet");
    const hasCrashed = machine.services.some(
      ({ id, state, healthy }) => id === "kubelet" && state === "Waiting" && healthy === false,
    );
    const isOutdated = running !== undefined && running !== wanted;
    if (isBroken && machine.kubeletRunning) crash(machine);
    else if (!isBroken && (hasCrashed || isOutdated)) restart(machine);
  });
}

function crash(machine: Machine): void {
  machine.setService("kubelet", "Waiting", false, "exit code 1");
  machine.changed();
}

function restart(machine: Machine): void {
  machine.setService("kubelet", "Stopping");
  machine.changed();
  machine.later(stopMs, () => {
    machine.setService("kubelet", "Finished");
    machine.setService("kubelet", "Preparing");
    machine.changed();
    machine.later(startMs, () => {
      machine.setService("kubelet", "Running");
      machine.changed();
      machine.later(healthyMs, () => {
        machine.setService("kubelet", "Running", true);
        machine.changed();
      });
    });
  });
}
