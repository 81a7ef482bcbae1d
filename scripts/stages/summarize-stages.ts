/** Writes the end of a run: the costliest files, the time of each stage, every failure, and the command that repeats only those. */
import { cutText, durationText, plural } from "../../src/shared/plain-text.ts";
import type { StageResult } from "./run-stage.ts";

/** Summarizes the stages that took `tookMs` together. */
export function summarizeStages(results: readonly StageResult[], tookMs: number): string {
  const failed = results.filter(({ passed }) => !passed);
  const times = results.map(({ stage, passed, tookMs }) => row(passed ? "✓" : "✗", stage.name, tookMs));
  const sections = [listCostliest(results), [...times, row(" ", "in all", tookMs)], countTests(results)];
  if (failed.length > 0) {
    sections.push(["Failures:", ...failed.flatMap(listFailures).map((line) => `  ${line}`)]);
    sections.push(["To repeat only these, run:", `  .ci/run ${failed.flatMap(wordsToRepeat).join(" ")}`]);
  }
  return sections.flatMap((lines) => (lines.length === 0 ? [] : lines.join("\n"))).join("\n\n");
}

const maxCostliest = 20;

function listCostliest(results: readonly StageResult[]): readonly string[] {
  const lines = results
    .flatMap(({ tests }) => tests?.files ?? [])
    .toSorted((a, b) => b.tookMs - a.tookMs)
    .slice(0, maxCostliest)
    .map(({ file, tests, tookMs }) => `  ${durationText(tookMs).padEnd(17)}${file} (${plural(tests, "test")})`);
  return lines.length === 0 ? [] : ["The costliest files:", ...lines];
}

function row(mark: string, name: string, tookMs: number): string {
  return `${mark} ${name.padEnd(17)}${durationText(tookMs)}`;
}

function countTests(results: readonly StageResult[]): readonly string[] {
  const reports = results.flatMap(({ tests }) => tests ?? []);
  const passed = reports.reduce((sum, report) => sum + report.passed, 0);
  const failed = reports.flatMap(({ failures }) => failures).length;
  return reports.length === 0 ? [] : [`Tests: ${passed} passed, ${failed} failed`];
}

function listFailures({ stage, tests }: StageResult): readonly string[] {
  const failures = tests?.failures ?? [];
  if (failures.length === 0) return [`${stage.name}: see its output above`];
  return failures.flatMap(({ file, title, error }) => [
    `${stage.name}: ${file}${title === undefined ? "" : ` > ${title}`}`,
    ...quoteError(error),
  ]);
}

/** Returns the first three lines of an error, indented. For a property test, they include the seed and the failing case. */
function quoteError(error: string): readonly string[] {
  return error.split("\n", 3).map((line) => `  ${cutText(line, 300)}`);
}

/** A stage that names no failed file, such as one with an unhandled error, is repeated as it was. */
function wordsToRepeat({ stage, tests }: StageResult): readonly string[] {
  const files = new Set(tests?.failures.map(({ file }) => file).toSorted());
  return [stage.name, ...(files.size === 0 ? stage.args : files)];
}
