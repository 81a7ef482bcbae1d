/** Returns the variables with which a program's diff starts with so many seconds of its limit used. */
export function withSpentCpu(seconds: number): Readonly<Record<string, string>> {
  return { NODE_OPTIONS: `--import=${new URL("spent-cpu.ts", import.meta.url)}`, SPENT_SECONDS: String(seconds) };
}
