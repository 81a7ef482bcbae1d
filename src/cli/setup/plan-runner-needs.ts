import type { Cluster } from "../../desired/cluster/cluster.ts";
import { programsOf, storesOf } from "../../desired/cluster/runner-needs.ts";
import { withoutComments } from "../../desired/recipes/read-recipes.ts";
import { installStep, renderingJobs } from "../../shared/install-step.ts";
import type { SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

/** Lists the programs and variables that only you can give to the jobs, unless a workflow already names them. */
export function planRunnerNeeds(clusters: readonly Cluster[], { workflows }: SetupState): readonly SetupStep[] {
  const named = new Set(workflows.flatMap(({ text }) => withoutComments(text).split(/[^\w/-]+/)));
  const lacking = (names: readonly string[]) => [...new Set(names)].filter((name) => !named.has(name));

  const programs = lacking(clusters.flatMap(programsOf)).filter((program) => program !== "op");
  const variables = lacking(clusters.flatMap((cluster) => storesOf(cluster).environment ?? []));
  return [...programs.map(planProgram), ...(variables.length > 0 ? [planVariables(variables)] : [])];
}

function planProgram(program: string): SetupStep {
  return {
    title: `Give the jobs ${renderingJobs} the program ${program}, and its credentials`,
    manual: "Unless your runner has it, put this step first (docs/guides/secrets.md):",
    command: installStep(program),
  };
}

function planVariables(names: readonly string[]): SetupStep {
  const [name] = names;
  return {
    title: `Give the jobs ${renderingJobs} the variables ${names.join(", ")}`,
    manual: "Store each as a secret beside TALOSCONFIG, and add it under env in the step of talos-chatops:",
    command: `${name}: \${{ secrets.${name} }}`,
  };
}
