/** Answers the read-only commands. */

import type { Command } from "../../chatops/command.ts";
import { selectorsOf } from "../../chatops/command-table.ts";
import { selectNodes } from "../../chatops/select-nodes.ts";
import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import type { DesiredNode } from "../../desired/config/desired-node.ts";
import { openRenderContext } from "../../desired/config/open-render-context.ts";
import { desireNodes } from "../../desired/layouts/desire-nodes.ts";
import { identifyNodes } from "../../desired/layouts/identify-nodes.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import { openFactory, openInspectAccess } from "../../open-cluster.ts";
import { answerRights } from "../../report/answers/answer-permission.ts";
import { composeHistory } from "../../report/answers/history-list.ts";
import type { SafeAnswer } from "../../report/answers/render-answers.ts";
import { aboutCluster, completeHints, inComment } from "../../report/complete-hint.ts";
import { composeEtcd, composeHealth, composeStatus } from "../../report/health/compose-health.ts";
import { inspectCluster } from "../../report/inspect/inspect-cluster.ts";
import { readHistory } from "../../report/inspect/read-history.ts";
import { UserError } from "../../shared/errors.ts";
import { type CommandContext, requirePermission } from "../command/command-context.ts";
import type { Job } from "../job/open-job.ts";
import type { Selection } from "../job/repository.ts";

type Named<Name extends Command["name"]> = Command & { readonly name: Name };

/** Answers `whoami`, once for each cluster. */
export async function describePermissions(context: CommandContext, redactor: Redactor): Promise<readonly SafeAnswer[]> {
  const settings = await context.settings();
  const rightsIn = (cluster: Cluster) => context.rightsOf(context.event.author, cluster);
  return Promise.all(
    settings.clusters.map(async (cluster) => answerRights(cluster, await rightsIn(cluster), redactor)),
  );
}

/** Answers `render` or `schematic`. Reads neither secrets nor nodes. */
export async function describeNode(
  command: Named<"render" | "schematic">,
  context: CommandContext,
  redactor: Redactor,
): Promise<SafeAnswer> {
  const selection = await selectAuthorized(command, context);
  const { config, image, node, schematic } = await renderSelected(selection, context.repository.signal);
  redactor.addSource(config, "proposed");
  // Earlier workflow steps may have rendered secrets into these files.
  if (selection.files.revision === "working-tree") redactor.expectRendered();

  const name = redactor.text(node.name);
  if (command.name === "render") {
    return { kind: "config", node: name, documents: config.documents.map(({ root, id }) => redactor.tree(root, id)) };
  }

  return {
    kind: "schematic",
    node: name,
    schematic: schematic && { id: redactor.text(schematic.id), file: redactor.text(schematic.file) },
    image: image === undefined ? undefined : redactor.text(image),
  };
}

async function renderSelected({ clusters, files, selectors }: Selection, signal: AbortSignal): Promise<DesiredNode> {
  const cluster = requireOne(clusters);
  const context = await openRenderContext(files, { signal });
  const nodes = selectNodes(cluster.name, await identifyNodes(cluster, context), selectors);

  const rendered = requireOne(await desireNodes(cluster, nodes, context, { concurrency: 1 }));
  if (rendered.kind === "failed") throw rendered.error;
  return rendered.desired;
}

function requireOne<T extends { readonly name: string }>(matches: readonly T[]): T {
  const [only, another] = matches;
  if (only !== undefined && another === undefined) return only;

  const names = matches.slice(0, 10).map(({ name }) => name);
  throw new UserError("This command needs exactly one node", {
    code: "input_invalid",
    hint: `Specify one of ${names.join(", ")}. With several clusters, use <cluster>/<node>.`,
  });
}

const compose = { status: composeStatus, health: composeHealth, "etcd status": composeEtcd } as const;

/** Answers `status`, `health` or `etcd status` from the live cluster. */
export async function inspect(
  command: Named<keyof typeof compose>,
  context: CommandContext,
  { connector, publisher: { redactor } }: Job,
): Promise<SafeAnswer> {
  const { filesAt, signal } = context.repository;
  const cluster = await context.clusterOf(command);
  await requirePermission(command, cluster, context);

  const { sha, settingsSha: defaultBranchSha, trusted } = await context.target();
  // A fork must not be able to change the addresses of nodes.
  const files = filesAt(trusted ? sha : defaultBranchSha);
  const defaultBranch = filesAt(defaultBranchSha);
  const request = { cluster, files, defaultBranch, selectors: nodesOf(command), runsChecks: command.name === "health" };
  const openAccess = async (nodes: readonly Node[]) => openInspectAccess(cluster, nodes, connector.optionsFor(cluster));
  // Never send a pull request's schematic to the Image Factory from here.
  const factory = files.revision === defaultBranchSha ? await openFactory(cluster) : undefined;
  const ports = { openAccess, factory, redactor, now: Date.now() };
  const subject = aboutCluster(cluster);
  const report = completeHints(await inspectCluster(request, ports, { signal }), subject, inComment);
  return { kind: "pieces", pieces: compose[command.name](report, subject) };
}

/** Answers `history`. It uses only the default branch. */
export async function reportHistory(
  command: Named<"history">,
  context: CommandContext,
  { connector, publisher: { redactor, links } }: Job,
): Promise<SafeAnswer> {
  const cluster = await context.clusterOf(command);
  await requirePermission(command, cluster, context);

  const files = context.repository.filesAt((await context.target()).settingsSha);
  const openAccess = (nodes: readonly Node[]) => openInspectAccess(cluster, nodes, connector.optionsFor(cluster));
  const request = { cluster, files, selectors: command.nodes };
  const report = await readHistory(request, { openAccess, redactor }, context.repository);
  return { kind: "pieces", pieces: composeHistory(report, links) };
}

/**
 * Selects the clusters that have a command's nodes, and checks the requester's permission.
 *
 * A read-only command can span clusters. The requester needs permission in each of them.
 */
export async function selectAuthorized(command: Command, context: CommandContext): Promise<Selection> {
  const options = { readsSettingsChange: command.name === "diff" };
  const selection = await context.repository.select(await context.target(), nodesOf(command), options);
  const wanted = command.cluster ?? context.event.cluster;
  const clusters = selection.clusters.filter(({ name }) => wanted === undefined || name === wanted);
  if (clusters.length === 0) {
    const hint = `Specify one of ${selection.clusters.map(({ name }) => name).join(", ")}.`;
    throw new UserError(`Cannot find these nodes in cluster ${wanted}`, { code: "cluster_unknown", hint });
  }

  for (const cluster of clusters) await requirePermission(command, cluster, context);
  return { ...selection, clusters };
}

function nodesOf(command: Command): readonly string[] {
  const selectors = selectorsOf(command);
  return selectors.length === 0 ? ["all"] : selectors;
}
