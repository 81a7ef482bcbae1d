import type { Cluster } from "../../desired/cluster/cluster.ts";
import { programsOf, storesOf } from "../../desired/cluster/runner-needs.ts";
import { withoutComments } from "../../desired/recipes/read-recipes.ts";
import { installStep, renderingJobs } from "../../shared/install-step.ts";
import type { SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

/** Plans manual steps for the programs and variables that the jobs need, unless a workflow already mentions them. */
export function planRunnerNeeds(clusters: readonly Cluster[], { workflows }: SetupState): readonly SetupStep[] {
  const named = new Set(workflows.flatMap(({ text }) => withoutComments(text).split(/[^\w/-]+/)));
  const lacking = (names: readonly string[]) => [...new Set(names)].filter((name) => !named.has(name));

  // The generated workflows install `op`, 1Password's CLI.
  const programs = lacking(clusters.flatMap(programsOf)).filter((program) => program !== "op");
  const variables = lacking(clusters.flatMap((cluster) => storesOf(cluster).environment ?? []));
  return [...programs.map(planProgram), ...(variables.length > 0 ? [planVariables(variables)] : [])];
}

function planProgram(program: string): SetupStep {
  return {
    title: `Make ${program} and its credentials available to the jobs ${renderingJobs}`,
    manual: "If it isn't installed on your runner, add this as the first step (docs/guides/secrets.md):",
    command: installStep(program),
  };
}

function planVariables(names: readonly string[]): SetupStep {
  const [name] = names;
  return {
    title: `Pass the variables ${names.join(", ")} to the jobs ${renderingJobs}`,
    manual: "Store each as a secret next to TALOSCONFIG, and add it under env in the talos-chatops step:",
    command: `${name}: \${{ secrets.${name} }}`,
  };
}
