/** Durations in simulated milliseconds. */
export interface Timing {
  /** Cordon and drain by the node itself. */
  readonly drainMs: number;
  /** Stopping all pods. */
  readonly cleanupMs: number;
  /** How much longer than that a running API server takes. It may use all of its grace period, which is 30 seconds. */
  readonly apiServerGraceMs: number;
  /** Stopping the services that use the disk. Stopping the rest takes as long. */
  readonly stopMs: number;
  /** From the end of one kernel to the start of the next, by kexec. */
  readonly kexecMs: number;
  /** A reboot through the firmware, after a power cycle or without kexec. */
  readonly firmwareMs: number;
  /** From the start of the kernel to a loaded configuration. */
  readonly initializeMs: number;
  /** From a stored configuration being loaded until apid listens, since Talos 1.13. */
  readonly apiMs: number;
  /** Starting all services, until the boot sequence is over. */
  readonly startMs: number;
  /** From running until the static pods and the Node are ready. */
  readonly readyMs: number;
  /** Pulling an image that is not there yet. */
  readonly pullMs: number;
  readonly installMs: number;
  readonly wipeMs: number;
  /** From the loss of etcd's leader to the next one. */
  readonly electionMs: number;
  /** Rewriting the file of one etcd member. */
  readonly defragmentMs: number;
  /** From a learner to a voting member. */
  readonly promotionMs: number;
  /** From a fatal error to the reboot that it leads to. */
  readonly fatalMs: number;
}

/** Slightly faster than small hardware: a reboot takes 30 seconds. */
export const usualTiming: Timing = {
  drainMs: 3000,
  cleanupMs: 3000,
  apiServerGraceMs: 0,
  stopMs: 2000,
  kexecMs: 6000,
  firmwareMs: 25_000,
  initializeMs: 3000,
  apiMs: 2000,
  startMs: 8000,
  readyMs: 5000,
  pullMs: 6000,
  installMs: 8000,
  wipeMs: 3000,
  electionMs: 1500,
  defragmentMs: 4000,
  promotionMs: 16_000,
  fatalMs: 10_000,
};

/** Real nodes took between 4 and 47 seconds to shut down. With this timing, a control plane node takes 47. */
export const slowShutdown: Partial<Timing> = { cleanupMs: 13_000, apiServerGraceMs: 30_000 };
