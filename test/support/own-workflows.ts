/** Reads the workflows of this repository. */
import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { parse } from "yaml";

interface Workflow {
  readonly on: object;
  readonly jobs: Readonly<Record<string, Job>>;
}

interface Job {
  readonly needs?: string | readonly string[];
  readonly if?: string;
  readonly environment?: unknown;
  readonly permissions?: object;
  readonly strategy?: { readonly matrix: Readonly<Record<string, readonly string[]>> };
  readonly uses?: string;
  readonly steps?: readonly { readonly name?: string; readonly if?: string; readonly run?: string }[];
}

/** The file names, without their extension. */
export const workflowNames = readdirSync(".github/workflows").map((file) => basename(file, ".yaml"));

export function readWorkflow(name: string): Workflow {
  return parse(readFileSync(`.github/workflows/${name}.yaml`, "utf8"));
}

/** Finds the script of the step with this name, in any workflow. */
export function scriptOf(name: string): string {
  const step = workflowNames
    .flatMap((workflow) => Object.values(readWorkflow(workflow).jobs))
    .flatMap(({ steps = [] }) => steps)
    .find((one) => one.name === name);
  if (step?.run === undefined) throw new Error(`there is no step "${name}"`);
  return step.run;
}
