/** Renders and validates the nodes of a cluster offline, for `validate`, `init` and `setup`. */

import { selectNodes } from "../../chatops/select-nodes.ts";
import type { Cluster, JobSetting } from "../../desired/cluster/cluster.ts";
import { parseJob } from "../../desired/config/parse-job.ts";
import { type DesiredResult, desireStates, templateNotes } from "../../desired/layouts/desire-nodes.ts";
import { discoverNodes, fileNameOf } from "../../desired/layouts/discover-nodes.ts";
import { identifyNodes } from "../../desired/layouts/identify-nodes.ts";
import { layoutOf } from "../../desired/layouts/table.ts";
import { checkStores } from "../../desired/secrets/resolve-secrets.ts";
import { warnOfBootDangers } from "../../diff/dangers/find-dangers.ts";
import { paint } from "../../report/text/terminal.ts";
import { type Note, UserError } from "../../shared/errors.ts";
import type { CommandCall } from "./command.ts";
import { openContext, type Repository } from "./open-repository.ts";
import { errorLines, errorObject, formatNote } from "./show-error.ts";

export interface ValidationFinding {
  readonly cluster: string;
  readonly nodes: readonly DesiredResult[];
  /** Notes about the whole cluster. */
  readonly notes: readonly Note[];
}

/** Renders and validates the nodes that the arguments select (default: all). It contacts no node. */
export async function checkCluster(
  call: CommandCall,
  cluster: Cluster,
  repository: Repository,
): Promise<ValidationFinding> {
  const { output, args } = call;
  const context = await openContext(call, cluster, repository);
  const selectors = args.length === 0 ? ["all"] : args;
  const nodes = selectNodes(cluster.name, await identifyNodes(cluster, context), selectors);

  const built = await desireStates(cluster, nodes, context, {
    onRendered: (node) => output.progress(`rendered ${node}`),
  });

  const notes = [
    ...templateNotes(cluster, context),
    ...(await strayFiles(cluster, repository)),
    ...(cluster.jobs ?? []).flatMap(checkJob),
  ];
  return { cluster: cluster.name, nodes: built.map((node) => withStoreAndBootWarnings(node, cluster)), notes };
}

/**
 * Adds warnings about secret stores and about configs that may not boot.
 *
 * Rendering doesn't add these, because the offline diff works without stores and only warns about new boot risks.
 */
function withStoreAndBootWarnings(node: DesiredResult, { secrets }: Cluster): DesiredResult {
  if (node.kind === "failed") return node;

  const { config, notes } = node.desired;
  return {
    ...node,
    desired: {
      ...node.desired,
      notes: [...notes, ...(config ? checkStores(config, secrets) : []), ...warnOfBootDangers(node.desired)],
    },
  };
}

function checkJob(job: JobSetting): readonly Note[] {
  try {
    parseJob(job);
    return [];
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const { message, hint, location } = error;
    return [{ code: "job_invalid", severity: "error", message, hint, location }];
  }
}

/** Finds node patches whose node isn't listed in the settings. */
async function strayFiles(cluster: Cluster, { files }: Repository): Promise<readonly Note[]> {
  const listed = new Set(cluster.nodes.map(fileNameOf));
  const { nodes } = await discoverNodes(cluster.config, files);
  return nodes
    .filter((node) => !listed.has(fileNameOf(node)))
    .map(({ name }) => ({
      code: "node_unlisted",
      severity: "warning",
      message: `There is ${layoutOf(cluster.config).hasNodeList ? "an entry" : "a patch"} for ${name}, but cluster ${cluster.name} doesn't list that node`,
      hint: "Run `talos-chatops init` to add it to nodes, or remove the file.",
    }));
}

/** Checks whether the node didn't render, or has a note that is an error. */
export function hasFailed(node: DesiredResult): boolean {
  return node.kind === "failed" || node.desired.notes.some(({ severity }) => severity === "error");
}

/** Returns the desired states of the nodes that rendered. */
export function listBuilt({ nodes }: ValidationFinding) {
  return nodes.flatMap((node) => (node.kind === "built" ? node.desired : []));
}

/** Returns a node's notes. A node that didn't render has none. */
export function notesOf(node: DesiredResult): readonly Note[] {
  return node.kind === "built" ? node.desired.notes : [];
}

/** Converts a cluster's result to the data for `--json`. */
export function describeFinding({ cluster, nodes, notes }: ValidationFinding) {
  return { cluster, nodes: nodes.map(describeNode), notes };
}

function describeNode(node: DesiredResult) {
  if (node.kind === "built") return { name: node.name, ok: !hasFailed(node), notes: node.desired.notes };
  return { name: node.name, ok: false, error: errorObject(node.error) };
}

/** Formats a cluster's result for the terminal. `passed` is the label of a node without errors. */
export function formatFinding({ cluster, nodes, notes }: ValidationFinding, color: boolean, passed = "ok"): string {
  const details = (node: DesiredResult) => {
    const notes = notesOf(node).map((note) => formatNote(note, color));
    return (node.kind === "failed" ? errorLines(node.error, { color, stack: false }) : notes).join("\n");
  };
  const state = (node: DesiredResult) =>
    hasFailed(node) ? paint("failed", "red", { color }) : paint(passed.padEnd(6), "green", { color });

  // Details that consecutive nodes share are printed once, below the last of them.
  const lines = nodes.flatMap((node, index) => {
    const next = nodes[index + 1];
    const text = details(node);
    const isShared = text === "" || (next !== undefined && details(next) === text);
    return [`  ${state(node)}  ${node.name}`, ...indent(isShared ? [] : [text])];
  });
  return `${[`${cluster}:`, ...lines, ...notes.map((note) => `  ${formatNote(note, color)}`)].join("\n")}\n`;
}

function indent(lines: readonly string[]): readonly string[] {
  return lines.flatMap((line) => line.split("\n")).map((line) => `          ${line}`);
}
