import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { text } from "node:stream/consumers";

export interface Summary {
  readonly runs: number;
  readonly p50: number;
  readonly p99: number;
}

/** Median and 99th percentile by nearest rank. */
export function summarise(values: readonly number[]): Summary {
  const sorted = [...values].sort((a, b) => a - b);
  const rank = (share: number) => sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? Number.NaN;
  return { runs: sorted.length, p50: rank(0.5), p99: rank(0.99) };
}

export interface Usage {
  readonly tookMs: number;
  /** All threads, user and system. */
  readonly cpuMs: number;
  readonly memoryMiB: number;
}

const bareNodeArgs = ["-e", "0"];

/** Runs Node several times and returns the medians. */
export async function measureProcess(args: readonly string[], runs: number, exitCode = 0): Promise<Usage> {
  const results: Usage[] = [];
  for (let run = 0; run < runs; run++) results.push(await runOnce(args, exitCode));
  return medianUsage(results);
}

/**
 * Alternates between Node with `args` and a bare Node, and returns the medians of both.
 *
 * Use it for a short process, where a few seconds of load could otherwise slow down only one of the two.
 */
export async function measureWithBaseline(args: readonly string[], runs: number) {
  const work: Usage[] = [];
  const baseline: Usage[] = [];
  for (let run = 0; run < runs; run++) {
    work.push(await runOnce(args));
    baseline.push(await runOnce(bareNodeArgs));
  }
  return { work: medianUsage(work), baseline: medianUsage(baseline) };
}

function medianUsage(results: readonly Usage[]): Usage {
  const median = (key: keyof Usage) => summarise(results.map((result) => result[key])).p50;
  return { tookMs: median("tookMs"), cpuMs: median("cpuMs"), memoryMiB: median("memoryMiB") };
}

/** The usual baseline. Measure it next to the work, so that both see the same load. */
export const measureBareNode = () => measureProcess(bareNodeArgs, 9);

async function runOnce(args: readonly string[], exitCode = 0): Promise<Usage> {
  const started = performance.now();
  const preload = ["--require", join(import.meta.dirname, "print-usage.cjs")];
  const child = spawn(process.execPath, [...preload, ...args], { stdio: ["ignore", "ignore", "pipe"] });
  const [output, [code]] = await Promise.all([text(child.stderr), once(child, "close")]);
  if (code !== exitCode) throw new Error(`${args.join(" ")} exited with ${code}: ${output}`);
  const usage: NodeJS.ResourceUsage = JSON.parse(output.slice(output.lastIndexOf("\n")));
  const cpuMs = (usage.userCPUTime + usage.systemCPUTime) / 1000;
  return { tookMs: performance.now() - started, cpuMs, memoryMiB: usage.maxRSS / 1024 };
}

export interface Measurement {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  /** The value may be at most `times` the baseline `of`. For a real time, the baseline must come from the same run. */
  readonly budget?: { readonly times: number; readonly of: number };
  readonly detail?: string;
}

/** Prints a measurement. Returns false if it is over its budget. */
export function report({ name, value, unit, budget, detail }: Measurement): boolean {
  const isWithin = budget === undefined || value <= budget.times * budget.of;
  const ratio = budget && `${formatRatio(value / budget.of)} × baseline (budget: ${budget.times})`;
  const columns = [
    name.padEnd(48),
    `${value.toFixed(1).padStart(9)} ${unit}`,
    ratio,
    !isWithin && "OVER BUDGET",
    detail,
  ];
  console.log(columns.filter(Boolean).join("  "));
  return isWithin;
}

const formatRatio = (ratio: number) => ratio.toFixed(ratio < 2 ? 2 : 1);
