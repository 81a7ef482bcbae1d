/** Runs one stage, and reads what has failed in it. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { constants, setPriority, tmpdir } from "node:os";
import { join, relative } from "node:path";
import type { JsonTestResults } from "vitest/node";
import type { Stage } from "./choose-stages.ts";

export interface StageResult {
  readonly stage: Stage;
  readonly passed: boolean;
  readonly tookMs: number;
  /** Undefined for a check, or if Vitest has ended without a report. */
  readonly tests?: TestReport;
}

export interface TestReport {
  readonly passed: number;
  /** From the start of its first test to the end of its last. Other files run beside it. */
  readonly files: readonly { readonly file: string; readonly tests: number; readonly tookMs: number }[];
  readonly failures: readonly TestFailure[];
}

interface TestFailure {
  readonly file: string;
  /** Undefined if the file has failed outside a test, for example in an import. */
  readonly title?: string;
  /** The error's message, which may be followed by a stack trace. */
  readonly error: string;
}

/** Runs a check. Its output is printed in one piece when it ends, because other checks run beside it. */
export async function runCheck(stage: Stage, { hasLowPriority = false } = {}): Promise<StageResult> {
  const startedAt = performance.now();
  const child = spawn("npm", ["run", "--silent", stage.name], { stdio: ["ignore", "pipe", "pipe"] });
  if (hasLowPriority && child.pid) setPriority(child.pid, constants.priority.PRIORITY_LOW);

  const output: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk: Buffer) => output.push(chunk));
  const [code] = await once(child, "close");

  console.log(`── ${stage.name}\n${Buffer.concat(output)}`);
  return { stage, passed: code === 0, tookMs: performance.now() - startedAt };
}

/** Runs a stage of tests, which print their progress. It fails if it has run no test. */
export async function runTests(stage: Stage): Promise<StageResult> {
  const startedAt = performance.now();
  const folder = mkdtempSync(join(tmpdir(), "talos-chatops-report-"));
  const file = join(folder, "report.json");
  const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${file}`];

  console.log(`── ${stage.name}`);
  const child = spawn("npm", ["run", "--silent", stage.name, "--", ...reporters, ...stage.args], { stdio: "inherit" });
  const [code] = await once(child, "close");

  const tests = existsSync(file) ? readReport(file) : undefined;
  rmSync(folder, { recursive: true });
  const hasTested = tests !== undefined && tests.passed > 0;
  return { stage, passed: code === 0 && hasTested, tookMs: performance.now() - startedAt, tests };
}

function readReport(path: string): TestReport {
  const { numPassedTests, testResults }: JsonTestResults = JSON.parse(readFileSync(path, "utf8"));
  const failures = testResults
    .filter(({ status }) => status === "failed")
    .flatMap(({ name, message, assertionResults }) => {
      const file = relative(".", name);
      const failed = assertionResults.filter(({ status }) => status === "failed");
      if (failed.length === 0) return [{ file, error: message }];
      return failed.map((test) => ({ file, title: test.fullName, error: test.failureMessages?.[0] ?? "" }));
    });
  const files = testResults.map(({ name, assertionResults, startTime, endTime }) => ({
    file: relative(".", name),
    tests: assertionResults.length,
    tookMs: endTime - startTime,
  }));
  return { passed: numPassedTests, files, failures };
}
