/** Runs a workflow from `examples/workflows` in a playground, as alice. */
import { readFileSync } from "node:fs";
import type { EventPayload } from "../simulators/github/event-payloads.ts";
import { type JobResult, type RunnerOptions, runWorkflow } from "../simulators/runner/run-workflow.ts";
import { type Playground, playgroundStore, readShipped } from "./start-playground.ts";

export async function runExampleWorkflow(
  name: string,
  event: EventPayload,
  { bundles, cluster, repository, server, world }: Playground & { readonly bundles: string },
  options?: Partial<RunnerOptions>,
): Promise<readonly JobResult[]> {
  const { action, workflowText } = await readShipped(bundles);
  const workflow = {
    // The job `watch` only waits for a runner.
    text: readExampleWorkflow(name).replace(/^ {2}watch:\n( {4}.*\n)+/m, ""),
    called: workflowText("") ?? "",
    path: `.github/workflows/${name}.yaml`,
    secrets: { TALOSCONFIG: cluster.talosconfig, ...playgroundStore },
  };
  const actor = world.addUser("alice");
  return runWorkflow(workflow, event, { repository, apiUrl: server.url, world, action, actor, ...options });
}

export function readExampleWorkflow(name: string): string {
  return readFileSync(new URL(`../examples/workflows/${name}.yaml`, import.meta.url), "utf8");
}
