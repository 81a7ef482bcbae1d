/** Compares two revisions without reading any node or secret. */

import { selectNodes } from "../../chatops/select-nodes.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { configsOf, type Desired, type DesiredResult, desireNodes } from "../../desired/layouts/desire-nodes.ts";
import { clusterAt, discoverNodes, fileNameOf, keepNewNodes } from "../../desired/layouts/discover-nodes.ts";
import { readOrEmpty } from "../../desired/layouts/read-texts.ts";
import { alignCiphertext } from "../../desired/sops/align-ciphertext.ts";
import { collectKeys } from "../../diff/dangers/secret-rules.ts";
import { isBrokenAt } from "../../diff/files/find-file-errors.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { Note, UserError } from "../../shared/errors.ts";
import { type ConfigNode, scalarsOf } from "../../talos/tree/config-node.ts";
import { placeholderNames } from "../../talos/tree/placeholder.ts";
import { type Compared, chooseNodes, desireOptions, openOffline, type Revision } from "../open-revision.ts";
import type { PlanPorts, PlanRequest } from "../plan-request.ts";
import { renderInFittingForm } from "./choose-form.ts";
import { compareSides } from "./compare-sides.ts";
import { noteGaps, noteUncompared } from "./note-gaps.ts";
import { pairNodes } from "./pair-nodes.ts";

export interface BaseComparison {
  readonly compared: readonly Compared[];
  readonly notes: readonly Note[];
  /** The number of nodes that were skipped because of a build failure that the change didn't cause. */
  readonly uncompared: number;
  /** The names of the placeholders in the head's configs. */
  readonly placeholders: readonly string[];
}

/** Renders the selected nodes of both revisions and compares them, including added, removed and renamed nodes. */
export async function compareWithBase(
  request: PlanRequest & { readonly base: RepositoryFiles },
  head: Revision,
  ports: PlanPorts,
  redactor: Redactor,
): Promise<BaseComparison> {
  const { signal } = head.context;
  const baseCluster = request.baseCluster ?? (await withoutNewNodes(request, { signal }));
  // Each node raises the diff's time and memory limit. Nodes borrowed from the untrusted head must not raise it.
  ports.allowNodes?.(baseCluster.detected?.isBorrowed ? 0 : baseCluster.nodes.length);
  const base = await openOffline(baseCluster, withCiphertextOf(request.files, request.base), ports, signal);

  const headNames = new Set(head.nodes.map(({ name }) => name));
  const allNodes = [...head.nodes, ...base.nodes.filter(({ name }) => !headNames.has(name))];
  if (allNodes.length === 0) return { compared: [], notes: noteGaps(head.cluster), uncompared: 0, placeholders: [] };

  const options = desireOptions(ports, selectNodes(request.cluster.name, allNodes, request.selectors).length);
  const render = (revision: Revision) => {
    const { cluster, nodes, context } = chooseNodes(revision, request, allNodes);
    return desireNodes(cluster, nodes, context, options);
  };
  const { headNodes, baseNodes, notes } = await renderInFittingForm(head, base, render);

  // A GitHub failure says nothing about the revision, so fail the plan instead of skipping the node.
  for (const result of [...headNodes, ...baseNodes]) {
    if (result.kind === "failed" && result.error.code === "github_failed") throw result.error;
  }

  redactor.addVisible(allNodes.map(({ name }) => name));
  const configs = configsOf([...headNodes, ...baseNodes]);
  // Even the head counts as trusted here, because an offline diff has no live secret that its author could guess.
  for (const config of configs) redactor.addSource(config, "trusted");

  const clusters = {
    head: head.cluster,
    base: base.cluster,
    baseNodes,
    keys: collectKeys(configs),
    writtenErrors: await findWrittenErrors(headNodes, head),
  };
  const results = pairNodes(headNodes, baseNodes).map((sides) => compareSides(sides, clusters));
  const uncompared = results.filter((result) => "cause" in result);
  return {
    compared: results.filter((result) => "diff" in result),
    notes: [...notes, ...noteUncompared(uncompared), ...noteGaps(head.cluster)],
    uncompared: uncompared.length,
    placeholders: listPlaceholders(headNodes),
  };
}

/** Returns the base's cluster, without the nodes whose files exist only in the head. */
async function withoutNewNodes(
  { cluster, files, base }: PlanRequest & { readonly base: RepositoryFiles },
  options: { readonly signal: AbortSignal },
) {
  if (cluster.findsNodes || cluster.detected) return clusterAt(cluster, base, options);

  // Ignore optional patches, because adding such a patch doesn't make a node new.
  const config = { ...cluster.config, patches: cluster.config.patches.filter(({ optional }) => !optional) };
  const { nodes } = await discoverNodes(config, files, options);
  const added = (await keepNewNodes(nodes, config, base, options)).map(fileNameOf);
  return { ...cluster, nodes: cluster.nodes.filter((node) => !added.includes(fileNameOf(node))) };
}

/** Returns a view of the base in which a file that was only re-encrypted equals the head's. */
function withCiphertextOf(head: RepositoryFiles, base: RepositoryFiles): RepositoryFiles {
  const read: RepositoryFiles["read"] = async (path, options) => {
    const baseText = await base.read(path, options);
    if (!baseText?.includes("ENC[")) return baseText;

    const headText = await readOrEmpty(head, path, options?.signal);
    return alignCiphertext(path, baseText, headText ?? "") ?? baseText;
  };
  return { ...base, read };
}

/** Finds the errors that a file has as it is written, so that no unknown value can have caused them. */
async function findWrittenErrors(results: readonly Desired[], { context }: Revision): Promise<ReadonlySet<UserError>> {
  const written = new Set<UserError>();
  for (const error of results.flatMap((result) => (result.kind === "failed" ? result.error : []))) {
    const { file, line } = error.location ?? {};
    if (error.code !== "config_invalid" || file === undefined || line === undefined) continue;
    if (isBrokenAt(line, file, (await context.files.read(file)) ?? "")) written.add(error);
  }
  return written;
}

/** Lists the names of the placeholders in the configs that could be built. */
export function listPlaceholders(results: readonly DesiredResult[]): readonly string[] {
  const documents = configsOf(results).flatMap((config) => config.documents);
  const namesIn = (root: ConfigNode) => scalarsOf(root).flatMap(({ text }) => placeholderNames(text));
  return [...new Set(documents.flatMap(({ root }) => namesIn(root)))];
}
