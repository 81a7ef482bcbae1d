import { stat } from "node:fs/promises";
import { isAbsolute, resolve } from "node:path";
import { createDiffLimit, type DiffLimit } from "../../adapters/clock/create-diff-limit.ts";
import { openMergeBase } from "../../adapters/workspace/git.ts";
import { openWorkspace } from "../../adapters/workspace/open-workspace.ts";
import { withoutIgnored } from "../../adapters/workspace/without-ignored.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import { defaultSettingsPath } from "../../desired/cluster/cluster.ts";
import type { Revisions } from "../../desired/cluster/repository-files.ts";
import { readSettingsText } from "../../desired/settings/read-settings-text.ts";
import type { SafePlan } from "../../diff/redaction/redacted.ts";
import { openFactory, openPlanAccess } from "../../open-cluster.ts";
import { planChanges } from "../../plan/plan-changes.ts";
import { completeHints } from "../../report/complete-hint.ts";
import { needsUpgrade } from "../../report/plan/plan-facts.ts";
import { renderTerminal } from "../../report/plan/render-terminal.ts";
import { resultJson } from "../../report/plan/result-json.ts";
import { isBroken, summarizePlan } from "../../report/plan/summarize-plan.ts";
import { UserError } from "../../shared/errors.ts";
import { withLateOptimization } from "../../shared/with-late-optimization.ts";
import { withSteadyHeap } from "../../shared/with-steady-heap.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { confirmBranch } from "../terminal/confirm-branch.ts";
import { clusterOptions, openRepository, type Repository, readCluster } from "../terminal/open-repository.ts";
import { progressLine } from "../terminal/output.ts";
import { showError } from "../terminal/show-error.ts";

/** Prints how the desired configs differ from the live nodes, or from `--base`. */
export function run(call: CommandCall): Promise<ExitCode> {
  const limit = createDiffLimit({ signal: call.signal, report: (error) => showError(error, call.output) });
  return limit.run(() => showDiff(call, limit));
}

async function showDiff(call: CommandCall, limit: DiffLimit): Promise<ExitCode> {
  const { output } = call;
  const repository = await openRepository(call);
  const revisions = await openRevisions(call, repository);
  const planned = revisions
    ? await withLateOptimization(() => planOffline(call, repository, revisions, limit))
    : [await withSteadyHeap(() => planLive(call, repository, limit))];

  const plans = completeHints(planned, output.subject, output.reader);
  if (output.json) for (const plan of plans) output.writeJson(resultJson(plan));
  else output.write(plans.map((plan) => renderTerminal(plan, output.terminal)).join("\n"));

  const codes = plans.map(exitCode);
  if (codes.includes(1)) return 1;
  return codes.includes(2) ? 2 : 0;
}

function selectionOf({ args }: CommandCall) {
  const selectors = args.length === 0 ? ["all"] : args;
  return { selectors, command: `diff ${selectors.join(" ")}` };
}

async function planLive(call: CommandCall, repository: Repository, { allowNodes }: DiffLimit): Promise<SafePlan> {
  const { files } = repository;
  const cluster = await readCluster(call, repository, call.args);
  const confirmed = await confirmBranch(call, repository, cluster);

  const openAccess = (nodes: readonly Node[]) => openPlanAccess(cluster, files, nodes, clusterOptions(call, confirmed));
  const ports = { allowNodes, factory: await openFactory(cluster), onProgress: progressLine(call.output), openAccess };
  return (await planChanges({ cluster, files, ...selectionOf(call) }, ports, call)).safe;
}

/** Compares two revisions for the selected cluster. Without a settings file, compares every detected cluster. */
async function planOffline(
  call: CommandCall,
  repository: Repository,
  { base, head }: Revisions,
  { allowNodes }: DiffLimit,
) {
  const isUnconfigured =
    call.options.text("config") === undefined &&
    (await readSettingsText(repository.files, defaultSettingsPath, call)) === undefined;
  const pairs = isUnconfigured
    ? await detectPairs(call, { base, head })
    : [{ cluster: await readCluster(call, repository, call.args) }];

  const plans: SafePlan[] = [];
  for (const pair of pairs) {
    const ports = { allowNodes, factory: await openFactory(pair.cluster), onProgress: progressLine(call.output) };
    plans.push((await planChanges({ ...pair, files: head, base, ...selectionOf(call) }, ports, call)).safe);
  }
  return plans;
}

async function detectPairs(call: CommandCall, revisions: Revisions) {
  const { pairClusters } = await import("../../desired/settings/pair-clusters.ts");
  const { selectors } = selectionOf(call);
  const pairs = await pairClusters(revisions, { name: call.options.text("cluster"), selectors, signal: call.signal });
  if (pairs.length === 1 || !call.output.json) return pairs;

  throw new UserError(`Cannot write ${pairs.length} clusters as one JSON plan`, {
    code: "cluster_unknown",
    hint: `Select one of ${pairs.map(({ cluster }) => cluster.name).join(", ")} with --cluster.`,
  });
}

/** Returns 1 if any node can't be compared or something is broken, 2 if one differs, and 0 otherwise. */
function exitCode(plan: SafePlan): ExitCode {
  const { nodes } = plan;
  const { files: changedFileCount } = summarizePlan(plan);
  if (isBroken(plan) || nodes.some((node) => node.kind === "unreachable")) return 1;
  return changedFileCount > 0 || nodes.some((node) => node.kind !== "unchanged" || needsUpgrade(node)) ? 2 : 0;
}

/** Opens the base and head revisions to compare. Returns undefined without `--base`. */
async function openRevisions(call: CommandCall, { root, files }: Repository): Promise<Revisions | undefined> {
  const baseOption = call.options.text("base");
  if (baseOption === undefined) return undefined;

  const folder = resolve(call.directory, baseOption);
  const isFolder = (await stat(folder).catch(() => undefined))?.isDirectory();
  // If a branch and a folder have the same name, the branch wins. Write ./name for the folder.
  const isWrittenAsPath = isAbsolute(baseOption) || baseOption.startsWith(".");
  if (isFolder && isWrittenAsPath) return { base: await openWorkspace(folder), head: files };

  const revision = await openMergeBase(root, baseOption).catch((error: unknown) => {
    if (isFolder && error instanceof UserError) return undefined;
    throw error;
  });
  if (revision !== undefined) return { base: revision, head: await withoutIgnored(root, files) };
  if (isFolder) return { base: await openWorkspace(folder), head: files };
  throw new UserError(`Cannot compare with ${JSON.stringify(baseOption)}: it is neither a Git revision nor a folder`, {
    code: "input_invalid",
    hint: "In a shallow clone, fetch the revision first.",
  });
}
