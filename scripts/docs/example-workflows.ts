import { defaultDiffName, renderWorkflow, type WorkflowValues } from "../../src/cli/setup/workflows/render-workflow.ts";
import { dailySync } from "../../src/desired/cluster/sync-schedule.ts";
import { publisher } from "../../src/shared/publisher.ts";

/** A repository that uses everything. A commit can't contain its own id, so the pin is all zeros. */
export const exampleValues: WorkflowValues = {
  action: `${publisher}@${"0".repeat(40)} # main`,
  runner: "talos",
  commands: { path: ".github/workflows/talos-chatops.yaml", permissions: {} },
  branch: "main",
  paths: ["talos/**", ".github/talos-chatops.yaml"],
  diffPaths: ["**"],
  diffName: defaultDiffName,
  secrets: [
    "TALOSCONFIG",
    "TEAM_TOKEN",
    "AKEYLESS_ACCESS_ID",
    "AKEYLESS_ACCESS_KEY",
    "OP_CONNECT_TOKEN",
    "OP_SERVICE_ACCOUNT_TOKEN",
    "SOPS_AGE_KEY",
    "S3_ACCESS_KEY_ID",
    "S3_SECRET_ACCESS_KEY",
  ],
  hasEnvironments: true,
  hasBot: false,
  hasBackups: true,
  canRestore: true,
  usesOidc: true,
  installsOp: false,
  syncs: [dailySync],
};

export const exampleWorkflows: Readonly<Record<string, () => string>> = {
  "examples/workflows/diff-only.yaml": () => renderWorkflow("diff", exampleValues),
  "examples/workflows/chatops.yaml": () => renderWorkflow("commands", exampleValues),
  "examples/workflows/bot.yaml": () => renderWorkflow("commands", { ...exampleValues, hasBot: true }),
  "examples/workflows/schedule.yaml": () => renderWorkflow("schedule", exampleValues),
  "examples/workflows/sync.yaml": () => renderWorkflow("sync", exampleValues),
};
