/** Each function sets up one situation, and returns the messages that the product writes in it. */

import { describePlan } from "../../../src/action/plan-phase/describe-plan.ts";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import type { Notice } from "../../../src/operations/ports/notifier.ts";
import { composeNodes } from "../../../src/report/dashboard/compose-nodes.ts";
import {
  composeAccess,
  composeGit,
  composeOperations,
  composeSnapshot,
} from "../../../src/report/dashboard/compose-sections.ts";
import { renderDashboard } from "../../../src/report/dashboard/render-dashboard.ts";
import { renderDrift } from "../../../src/report/notice/describe-drift.ts";
import { buildPlanView } from "../../../src/report/operation/operation-plan.ts";
import { renderOperationPlan } from "../../../src/report/operation/render-operation-plan.ts";
import { renderProgress } from "../../../src/report/operation/render-progress.ts";
import { renderComment } from "../../../src/report/plan/render-comment.ts";
import { renderReadiness } from "../../../src/report/render-readiness.ts";
import { inspect } from "../../../test/support/world/inspect.ts";
import { Rook } from "../../../test/support/world/rook.ts";
import { changing, revision, runCommand, startCluster } from "./example-cluster.ts";

export interface Example {
  /** Markdown. */
  readonly comment: string;
  readonly notice?: Notice;
}

const hugepages = (count: number) => ({ machine: `  sysctls:\n    vm.nr_hugepages: "${count}"\n` });
const configChange = changing(hugepages(1024), hugepages(2048));

export async function diff(): Promise<Example> {
  const plan = await (await startCluster(configChange)).prepare("sync", { revision });
  const { redactor } = plan;
  const forecast = { ...describePlan(plan, { command: "sync" }), onMerge: "plan" } as const;
  return { comment: renderComment({ ...plan.safe, command: redactor.text("diff all") }, { forecast }).join("") };
}

export async function plan(): Promise<Example> {
  const commandText = "upgrade talos-m02";
  const prepared = await (await startCluster()).prepare(commandText, { revision });
  const next = { kind: "approval", environment: prepared.redactor.text("talos-main"), warnings: [] } as const;
  const view = buildPlanView(prepared, { commandText, requester: "alice", risk: "change", next });
  return { comment: renderOperationPlan(view, {}).join("") };
}

export async function running(): Promise<Example> {
  const scene = await startCluster();
  let comment = "";
  await runCommand(scene, "upgrade all", (progress) => {
    const step = progress.nodes[1]?.steps.at(-1);
    if (step?.name === "wait" && step.state === "running")
      comment = renderProgress(progress, { now: scene.world.time.now() });
  });
  return { comment };
}

export async function succeeded(): Promise<Example> {
  return runCommand(await startCluster(), "sync");
}

export async function scheduled(): Promise<Example> {
  const settings = '    windows: [{ days: [sat], from: "02:00", to: "05:00", timezone: Europe/Berlin }]\n';
  return runCommand(await startCluster({ settings }), "sync");
}

export async function paused(): Promise<Example> {
  const scene = await startCluster();
  new Rook(scene.world).crashed.add("talos-m03");
  await scene.world.time.elapse(120_000);
  return runCommand(scene, "upgrade talos-m02");
}

export async function failed(): Promise<Example> {
  return runCommand(await startCluster({ faults: { "talos-m02": "never-returns" } }), "sync");
}

export async function rolledBack(): Promise<Example> {
  const scene = await startCluster(configChange);
  scene.world.defects = ({ config }) => (Buffer.from(config).includes("2048") ? [{ part: "node" }] : []);
  return runCommand(scene, "sync");
}

export async function aborted(): Promise<Example> {
  const scene = await startCluster();
  return runCommand(scene, "upgrade all", ({ nodes }) => {
    if (nodes[0]?.steps.at(-1)?.name === "wait") scene.world.lease?.abort.abort("alice");
  });
}

export function drift(): Example {
  return { comment: renderDrift({ nodes: ["talos-m02"], people: ["alice"] }, {}) };
}

export async function dashboard(): Promise<Example> {
  const scene = await startCluster();
  const { history, snapshot } = await runCommand(scene, "sync");
  const { safe, redactor } = await scene.prepare("sync", { revision });
  const { cluster } = scene.request("sync");
  const context = { cluster, redactor, now: scene.world.time.now(), isPublished: false };
  const sections = {
    nodes: composeNodes(await inspect(scene, "status"), {}, context),
    git: composeGit({ plan: safe, drift: "clean", differences: [] }, context),
    operations: composeOperations(redactor.data({ operations: history }), context),
    snapshot: snapshot && composeSnapshot(redactor.data(snapshot), context),
    talosconfig: composeAccess({ expires: new Date("2027-11-01"), isDue: false }, context.now),
  };
  return { comment: renderDashboard(cluster, sections, "", {}) };
}

/** The real checks need a workflow job, so their results are sample data. */
export function firstRun(): Example {
  const checks = [
    { subject: "Configs", summary: "3 of 3 nodes rendered successfully", problems: [] },
    { subject: "Talos API", summary: "3 of 3 nodes responded", problems: [] },
    { subject: "Kubernetes API", summary: "3 of 3 API servers responded", problems: [] },
  ];
  const clusters = createRedactor().data([{ name: "main", checks, otherEnvironment: "talos-main" }]);
  return { comment: renderReadiness(clusters, { workflowUrl: "" }) };
}
