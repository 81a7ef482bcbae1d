import { readFileSync } from "node:fs";
import { parse } from "yaml";

interface Job {
  readonly needs?: string | readonly string[];
  readonly if?: string;
  readonly environment?: string;
  readonly permissions: object;
  readonly steps: readonly { readonly name?: string; readonly run?: string }[];
}

/** The jobs of the release workflow, by id. */
export const jobs: Record<string, Job> = parse(readFileSync(".github/workflows/release.yaml", "utf8")).jobs;

/** Finds the script of the step with this name. */
export function scriptOf(name: string): string {
  const step = Object.values(jobs)
    .flatMap(({ steps }) => steps)
    .find((one) => one.name === name);
  if (step?.run === undefined) throw new Error(`there is no step "${name}"`);
  return step.run;
}
