/** Runs a workflow from `examples/workflows` in a playground, as alice. */

import { readFileSync } from "node:fs";
import { parse, stringify } from "yaml";
import type { EventPayload } from "../simulators/github/event-payloads.ts";
import { type JobResult, type RunnerOptions, runWorkflow } from "../simulators/runner/run-workflow.ts";
import { type Playground, playgroundStore, readShippedAction } from "./start-playground.ts";

export interface ExampleOptions extends Partial<RunnerOptions> {
  /** Also runs the jobs that report a lost runner. */
  readonly closes?: boolean;
}

export async function runExampleWorkflow(
  name: string,
  event: EventPayload,
  { bundles, cluster, repository, server, world }: Playground & { readonly bundles: string },
  { closes = false, ...options }: ExampleOptions = {},
): Promise<readonly JobResult[]> {
  const action = await readShippedAction(bundles);
  const workflow = {
    text: keepMainJobs(readExampleWorkflow(name), { closes }),
    path: `.github/workflows/${name}.yaml`,
    secrets: { TALOSCONFIG: cluster.talosconfig, ...playgroundStore },
  };
  const actor = world.addUser("alice");
  return runWorkflow(workflow, event, { repository, apiUrl: server.url, world, action, actor, ...options });
}

export function readExampleWorkflow(name: string): string {
  return readFileSync(new URL(`../examples/workflows/${name}.yaml`, import.meta.url), "utf8");
}

/** Removes the jobs that only admit, wait and report, because each one costs a process. Every author is then admitted. */
export function keepMainJobs(text: string, { closes = false } = {}): string {
  const { jobs, ...workflow } = parse(text);
  const { admit, watch, wait, close, report, ...main } = jobs;
  if (admit) main.plan.if = main.plan.if.replace("needs.admit.outputs.author == 'admitted'", `(${admit.if})`);

  return stringify({ ...workflow, jobs: closes ? { ...main, close, report } : main });
}
