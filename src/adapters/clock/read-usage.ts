import type { Usage } from "../../shared/diff-budget.ts";

/** Reads the CPU time and the peak memory of this process. */
export function readUsage(): Usage {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  return { cpuMs: (userCPUTime + systemCPUTime) / 1000, memoryBytes: maxRSS * 1024 };
}
