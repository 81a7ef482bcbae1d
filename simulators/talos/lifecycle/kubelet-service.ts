import type { Machine } from "../state/machine.ts";

const stopMs = 1000;
const startMs = 3000;
const healthyMs = 1000;
/** From a crash until Talos starts the kubelet again. */
const crashPauseMs = 5000;
const crashMessage = 'Error running Containerd(kubelet), going to restart forever: task "kubelet" failed: exit code 1';

/** Restarts the kubelet when its KubeletSpec changes, and again and again while it is broken. */
export function followKubelet(machine: Machine): () => void {
  let running = machine.kubeletRunning ? machine.kubeletSpec : undefined;
  /** Set while a crashed kubelet waits for its next start, or a broken one for its next crash. */
  let cancelLoop: (() => void) | undefined;

  const crash = () => {
    cancelLoop = machine.later(crashPauseMs, startBroken);
    machine.setService("kubelet", "Waiting", false, crashMessage);
    machine.changed();
  };
  const startBroken = () => {
    const lifetimeMs = machine.broken.lifetimeMs("kubelet");
    machine.setService("kubelet", "Running", lifetimeMs > 0);
    if (lifetimeMs === 0) return crash();

    cancelLoop = machine.later(lifetimeMs, crash);
    machine.changed();
  };

  return machine.onChange(() => {
    running = machine.kubeletRunning ? (running ?? machine.kubeletSpec) : undefined;
    const isBroken = machine.broken.has("kubelet");
    if (!isBroken || machine.power !== "on" || machine.stage !== "running") {
      cancelLoop?.();
      cancelLoop = undefined;
    }
    if (machine.stage !== "running") return;

    const isOutdated = running !== undefined && running !== machine.kubeletSpec;
    if (isBroken && machine.kubeletRunning && cancelLoop === undefined) crash();
    else if (!isBroken && (hasCrashed(machine) || isOutdated)) restart(machine);
  });
}

function hasCrashed({ services }: Machine): boolean {
  return services.some(({ id, state, healthy }) => id === "kubelet" && state === "Waiting" && healthy === false);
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
