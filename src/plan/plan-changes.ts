/** The entry point for diffs. It changes nothing, and returns a redacted plan with a digest. */

import { findOptionalWorkers } from "../desired/cluster/optional-workers.ts";
import { type RepositoryFiles, recordReads } from "../desired/cluster/repository-files.ts";
import { hasConfigs } from "../desired/cluster/require-configs.ts";
import { hasConfig } from "../desired/config/desired-node.ts";
import { templateNotes } from "../desired/layouts/desire-nodes.ts";
import { grantCode } from "../diff/dangers/find-grants.ts";
import { settingCode } from "../diff/describe-forms.ts";
import { digestPlan } from "../diff/digest-plan.ts";
import type { NodeDiff } from "../diff/node-diff.ts";
import type { Plan } from "../diff/plan.ts";
import { createRedactor, type Redactor } from "../diff/redaction/create-redactor.ts";
import { type Product, UserError } from "../shared/errors.ts";
import { dropStandingTemplateNotes } from "./drop-standing-notes.ts";
import { noteFollowedKeys } from "./followed-versions.ts";
import { noteConfigOwner } from "./note-config-owner.ts";
import { noteNewNodes } from "./note-new-nodes.ts";
import { noteUnusedFiles } from "./note-unused-files.ts";
import { compareByFile, compareJobs, type FileComparison } from "./offline/compare-by-file.ts";
import { compareVersions } from "./offline/compare-versions.ts";
import { type BaseComparison, compareWithBase } from "./offline/compare-with-base.ts";
import { noteUnreadable } from "./offline/note-unreadable.ts";
import { findUnreadMoves, noteMoves, withMoves } from "./offline/unread-moves.ts";
import { type Compared, chooseNodes, openOffline, openRevision, type Revision } from "./open-revision.ts";
import type { PlanPorts, PlanRequest, PlanResult } from "./plan-request.ts";
import { withoutProposedUploads } from "./without-proposed-uploads.ts";

export type { PlanAccess, PlanPorts, PlanProgress, PlanRequest, PlanResult } from "./plan-request.ts";

/**
 * Compares the desired configs with the live nodes, or with `request.base`, and redacts the result.
 *
 * A node's failure is part of the plan. A throw means that there is no plan.
 */
export async function planChanges(
  request: PlanRequest,
  ports: PlanPorts,
  { signal }: { readonly signal: AbortSignal },
): Promise<PlanResult> {
  const { command, cluster } = request;
  const reads = new Map<string, string | undefined>();
  const files = recordReads(request.files, reads);
  const base = request.base && recordReads(request.base, reads);
  const isLive = base === undefined;
  const redactor = createRedactor(ports);
  if (ports.mayBeRendered) redactor.expectRendered();
  if (cluster.detected && isLive) throw new Error("a detected cluster must not reach nodes or secrets");

  // The node count of a live diff can be trusted, because forks don't get live diffs.
  if (isLive) ports.allowNodes?.(cluster.nodes.length);
  const openHead = isLive ? openRevision : openOffline;
  const head = await openHead(cluster, files, withoutProposedUploads(ports, request), signal);
  redactor.addVisible([cluster.name, command, ...head.nodes.map(({ name }) => name)]);

  const planning = { request, head, ports, redactor, reads };
  const comparison = await (isLive ? compareLive(planning) : compareOffline(planning, base));

  const configs = comparison.compared.map((node) => node.configs);
  const diffs = comparison.compared.map(({ diff }) => diff);
  const onTemplates = await dropStandingTemplateNotes(templateNotes(cluster, head.context), request, diffs, { signal });
  const plan: Plan = {
    cluster: cluster.name,
    revision: files.revision,
    command,
    mode: isLive ? "live" : "offline",
    nodes: diffs,
    uncompared: comparison.uncompared,
    files: comparison.files,
    detected: cluster.detected && { isOnlyCluster: !cluster.neighborPaths?.length },
    isVersionsOnly: !hasConfigs(cluster) || undefined,
    digest: digestPlan({ revision: files.revision, command, nodes: configs }),
    notes: [...onTemplates, ...(await noteNewNodes(request, diffs, { signal })), ...comparison.notes],
  };

  // Keep notes that only quote Git visible, because redacting them would confirm a guessed secret.
  const notes = [...plan.nodes, ...(plan.files ?? [])].flatMap((diff) => ("notes" in diff ? diff.notes : []));
  // A note about a setting has a `subject` if it quotes the node's live config.
  const quotingOnlyGit = notes.filter(({ code, subject }) => code === grantCode || (code === settingCode && !subject));
  redactor.addVisible([...new Set(quotingOnlyGit.map(({ message }) => message))]);

  const editedNodes = comparison.compared.filter(({ isEdited }) => isEdited).map(({ diff }) => diff.node.name);
  // An offline plan's configs may hold placeholders, so they don't leave this function.
  return { plan, safe: redactor.plan(plan), configs: isLive ? configs : [], editedNodes, redactor };
}

interface Planning {
  readonly request: PlanRequest;
  readonly head: Revision;
  readonly ports: PlanPorts;
  readonly redactor: Redactor;
  /** The files of both revisions that have been read so far. It grows while the nodes are rendered. */
  readonly reads: ReadonlyMap<string, unknown>;
}

interface Comparison extends FileComparison {
  readonly compared: readonly Compared[];
  readonly uncompared?: number;
}

async function compareLive({ request, head, ports, redactor, reads }: Planning): Promise<Comparison> {
  const { optional, notes } = readOptionalWorkers(request, head);
  const chosen = { ...chooseNodes(head, request, head.nodes), allNodes: head.nodes };
  // Imported here, so that an offline diff doesn't load it.
  const { compareWithLive } = await import("./compare-with-live.ts");
  const compared = await compareWithLive(request, chosen, ports, redactor, optional);

  const coverage = coverageOf(compared, reads);
  const unused = await noteUnusedFiles(request, coverage, head.context);
  const upgraded = listUpgraded(coverage.nodes);
  const owner = await noteConfigOwner(request.cluster, upgraded, head.context);
  // If the plan mentions no version, say which keys set the versions. The user may have edited another key.
  const mentionsVersion = upgraded.length > 0 || unused.some(({ code }) => code === "version_differs");
  const followed = mentionsVersion ? [] : noteFollowedKeys(request.cluster);
  const files = await compareJobs(request, head.context);
  return { compared, files, notes: [...notes, ...unused, ...owner, ...followed] };
}

function listUpgraded(diffs: readonly NodeDiff[]): readonly Product[] {
  const products: Product[] = [];
  if (diffs.some((diff) => "image" in diff && diff.image?.upgrade !== "none")) products.push("Talos");
  if (diffs.some((diff) => diff.kind === "changed" && diff.kubernetes?.length)) products.push("Kubernetes");
  return products;
}

function coverageOf(compared: readonly Compared[], reads: Planning["reads"]) {
  const built = compared.flatMap(({ configs }) => configs.desired ?? []).filter(hasConfig);
  return { nodes: compared.map(({ diff }) => diff), built, read: new Set(reads.keys()) };
}

/**
 * Finds the optional workers. An error becomes a warning, because a pull request can remove a worker that the default
 * branch's settings still list.
 */
function readOptionalWorkers({ cluster }: PlanRequest, { nodes }: Revision) {
  try {
    return { optional: findOptionalWorkers(cluster, nodes), notes: [] };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;

    const { code, message, hint } = error;
    return { optional: { excluded: [], mayBeOff: [] }, notes: [{ code, severity: "warning", message, hint } as const] };
  }
}

async function compareOffline(planning: Planning, base: RepositoryFiles): Promise<Comparison> {
  const { request, head, reads } = planning;
  const comparison: Partial<BaseComparison> & Pick<Comparison, "notes"> = hasConfigs(request.cluster)
    ? await compareConfigs(planning, base)
    : { notes: await compareVersions(request, { head: head.context.files, base }, head.context.signal) };
  const { compared = [], notes, uncompared = 0, placeholders } = comparison;

  const coverage = { ...coverageOf(compared, reads), isPartial: uncompared > 0, placeholders };
  const byFile = await compareByFile(request, coverage, head.context);
  // Unlike `base`, the request's own revisions don't add to `reads`.
  const revisions = { head: request.files, base: request.base ?? base };
  const unreadable = await noteUnreadable(coverage.built, revisions, head.context.signal);
  return { ...byFile, compared, uncompared, notes: [...unreadable, ...notes, ...byFile.notes] };
}

/**
 * Compares the configs of both revisions, and repeats the comparison if `findUnreadMoves` finds moved patches.
 *
 * Two passes are needed, because only the first pass shows which files the nodes read.
 */
async function compareConfigs(
  { request, head, ports, redactor, reads }: Planning,
  base: RepositoryFiles,
): Promise<BaseComparison> {
  const first = await compareWithBase({ ...request, base }, head, ports, redactor);
  const moves = await findUnreadMoves(request, new Set(reads.keys()), head.context);
  if (moves.length === 0) return first;

  const quiet = { ...ports, onProgress: undefined, allowNodes: undefined };
  const second = await compareWithBase({ ...request, base: withMoves(base, moves) }, head, quiet, redactor);
  return { ...second, notes: [...second.notes, noteMoves(moves)] };
}
