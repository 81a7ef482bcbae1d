/** The arguments of `.ci/run` come in. The stages to run go out, the cheap ones first. */
import { existsSync } from "node:fs";
import { findSampledFiles } from "../../test/support/journey-files.ts";

/** One npm script, with its arguments. */
export interface Stage {
  readonly name: string;
  /** For Vitest, such as files or `--shard=1/4`. */
  readonly args: readonly string[];
}

/** These run Vitest, which uses all cores. From the quickest to the slowest. */
const testStages = ["test", "test:sample", "test:real", "test:journeys"];

/** Checks whether the stage runs Vitest. */
export function isTest({ name }: Stage): boolean {
  return testStages.includes(name);
}

/**
 * Reads a list of stages and groups. Flags and paths are arguments of the tests before them. No word means `all`.
 *
 * @param scripts the names of the scripts in package.json. Each `check:*` is a stage.
 * @throws Error for any other word. Vitest would take a mistyped stage for a filter, and pass without it.
 */
export function chooseStages(words: readonly string[], scripts: readonly string[]): readonly Stage[] {
  const checks = scripts.filter((name) => name.startsWith("check:"));
  const known = [...checks, "docs:build", ...testStages];
  const groups = new Map([
    ["check", checks],
    ["quick", [...checks, "test", "test:sample"]],
    ["all", known.filter((name) => name !== "test:sample")],
  ]);

  const stages: { name: string; args: string[] }[] = [];
  for (const word of words.length === 0 ? ["all"] : words) {
    const last = stages.at(-1);
    const names = groups.get(word) ?? known.filter((name) => name === word);
    if (names.length > 0) stages.push(...names.map((name) => ({ name, args: [] })));
    else if (last !== undefined && isTest(last) && isArgument(word, last)) last.args.push(word);
    else throw new Error(`Unknown stage or path ${word}. The stages are: ${[...groups.keys(), ...known].join(", ")}`);
  }
  return withoutRepeatedFiles(stages).toSorted((a, b) => known.indexOf(a.name) - known.indexOf(b.name));
}

/** Excludes the files that `test` would only sample, if `test:journeys` runs them in full anyway. */
function withoutRepeatedFiles(stages: readonly Stage[]): readonly Stage[] {
  const isWhole = (stage: Stage, name: string) => stage.name === name && stage.args.length === 0;
  if (!stages.some((stage) => isWhole(stage, "test:journeys"))) return stages;

  const args = findSampledFiles().map((file) => `--exclude=${file}`);
  return stages.map((stage) => (isWhole(stage, "test") ? { ...stage, args } : stage));
}

function isArgument(word: string, { args }: Stage): boolean {
  const isTestName = args.at(-1) === "-t";
  return word.startsWith("-") || isTestName || existsSync(word);
}
