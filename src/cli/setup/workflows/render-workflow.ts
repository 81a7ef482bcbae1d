/** Renders the workflows that `setup` writes. The files in examples/workflows come from here too. */

import { join } from "node:path";
import nunjucks, { type Environment } from "nunjucks";
import { stringify } from "yaml";
import { isSelfHosted, readWorkflow, secretsEnvironment, tunnelStep } from "../../../adapters/github/read-workflow.ts";
import type { ScheduleEntry } from "../../../desired/cluster/sync-schedule.ts";
import { type WorkflowCall, widest } from "../../../shared/workflow-call.ts";
import { versionVariable, workflowVersion } from "../../../shared/workflow-version.ts";
import { packageRoot } from "../find-action.ts";
import { tailscaleSecrets } from "../runner.ts";

/** The kind of a workflow, which is also the name of its template. */
export type Purpose = "diff" | "commands" | "schedule" | "sync";

/** The template inputs. A workflow only includes the jobs, permissions and secrets that these values require. */
export interface WorkflowValues {
  /** The value of `uses:`, including the version comment. */
  readonly action: string;
  readonly runner: string;
  /** Set if the runner joins a Tailscale network. */
  readonly tailscale?: { readonly pingAddress?: string };
  /** The path and current permissions of the commands workflow. The user may have edited the permissions. */
  readonly commands: WorkflowCall;
  readonly branch: string;
  /** The files that can affect a node. */
  readonly paths: readonly string[];
  /** The files whose changes trigger the offline diff. */
  readonly diffPaths: readonly string[];
  /** The name of the offline diff's workflow, which the live diff waits for. */
  readonly diffName: string;
  /** The names of the secrets that the settings need. */
  readonly secrets: readonly string[];
  readonly hasEnvironments: boolean;
  readonly hasBot: boolean;
  readonly hasBackups: boolean;
  /** Passes the snapshot key to the job, so that the user only has to add that secret when a restore is needed. */
  readonly canRestore: boolean;
  readonly usesOidc: boolean;
  /** The settings use 1Password's CLI. */
  readonly installsOp: boolean;
  /** The schedule for syncing merges that were postponed. */
  readonly syncs: readonly ScheduleEntry[];
}

/** The id of the step that installs 1Password's CLI. */
export const opStep = "talos-1password";

export const defaultDiffName = "Talos config diff";

/** The default schedule of each task. The templates identify a task by the minute of its cron expression. */
export const taskCrons = { drift: "17 5 * * *", snapshot: "43 2 * * *" } as const;

/** Renders one workflow as YAML. */
export function renderWorkflow(purpose: Purpose, values: WorkflowValues): string {
  const { secrets } = values;
  const passedAsInputs = ["TALOSCONFIG", "TEAM_TOKEN", ...tailscaleSecrets];
  const variables = secrets.filter((name) => !passedAsInputs.includes(name));
  const urlVariables = variables.filter((name) => /^TALOS_\w+_URL$/.test(name));

  return openTemplates().render(`${purpose}.njk`, {
    ...values,
    variables,
    urlVariables,
    backupVariables: [...variables.filter((name) => name.startsWith("S3_")), ...urlVariables],
    usesTeams: secrets.includes("TEAM_TOKEN"),
    isSelfHosted: isSelfHosted([values.runner]),
    called: purpose === "sync" && describeCall(values),
    tunnelStep,
    opStep,
    crons: taskCrons,
    environment: secretsEnvironment,
    version: workflowVersion,
    versionVariable,
  });
}

/** Returns the commands workflow's path, and the permissions that the sync workflow must grant to call it. */
function describeCall(values: WorkflowValues): WorkflowCall {
  const { path, permissions } = values.commands;
  const rendered = readWorkflow(path, renderWorkflow("commands", values));
  return { path, permissions: widest([permissions, rendered?.permissions ?? {}]) };
}

function openTemplates(): Environment {
  const loader = new nunjucks.FileSystemLoader(join(packageRoot, "src/cli/setup/workflows/templates"));
  const tags = {
    blockStart: "<%",
    blockEnd: "%>",
    variableStart: "<<",
    variableEnd: ">>",
    commentStart: "<#",
    commentEnd: "#>",
  };

  return new nunjucks.Environment(loader, { tags, autoescape: false, throwOnUndefined: true })
    .addFilter("yaml", (text: string) => stringify(text, { lineWidth: 0 }).trim())
    .addFilter("list", (items: readonly string[]) => `[${items.map((item) => JSON.stringify(item)).join(", ")}]`);
}
