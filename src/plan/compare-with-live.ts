/**
 * Renders and reads the nodes in parallel, resolves the secrets, then compares each node.
 *
 * `request.defaultBranch` is set if the files aren't trusted, as in a pull request. Their configs are then *proposed*.
 */

import pMap from "p-map";
import type { Cluster, Node } from "../desired/cluster/cluster.ts";
import { isBranchApproval } from "../desired/cluster/is-branch-approval.ts";
import type { OptionalWorkers } from "../desired/cluster/optional-workers.ts";
import {
  configsOf,
  type DesiredResult,
  desireStates,
  nodeConcurrency,
  resolveDesired,
} from "../desired/layouts/desire-nodes.ts";
import type { IdentifiedNode } from "../desired/layouts/identify-nodes.ts";
import { isNode } from "../desired/layouts/identify-nodes.ts";
import { markReferences } from "../desired/secrets/resolve-secrets.ts";
import { type SecretStore, storesAt } from "../desired/secrets/secret-store.ts";
import { compareNode, parseLiveConfig } from "../diff/compare-node.ts";
import { fitToNode } from "../diff/fit-to-node.ts";
import { createProposalMarker } from "../diff/limit-guesses.ts";
import type { LiveNodes, LiveReading } from "../diff/live-nodes.ts";
import { editsNode, markPending } from "../diff/mark-pending.ts";
import type { NodeDiff } from "../diff/node-diff.ts";
import type { Redactor } from "../diff/redaction/create-redactor.ts";
import { ignoreUserError, type Note, UserError } from "../shared/errors.ts";
import { isSchematicId, parseImageReference } from "../talos/images/image-reference.ts";
import {
  createSchematicLookup,
  type SchematicFacts,
  type SchematicLookup,
} from "../talos/schematic/create-schematic-lookup.ts";
import { desireForRunning, followsRunningVersion } from "./desire-for-running.ts";
import { dropStandingNotes } from "./drop-standing-notes.ts";
import { noteMembership, observeForUnconfigured } from "./note-membership.ts";
import { noteNotInEffect } from "./note-not-in-effect.ts";
import { type Compared, desireOptions, invalid, openBase, type Revision } from "./open-revision.ts";
import type { PlanPorts, PlanRequest } from "./plan-request.ts";
import { readStillInactive } from "./read-still-inactive.ts";
import { readKeyHolder, renderControlPlane, withKeys } from "./with-keys.ts";

/** Compares each node's desired and live configs, and registers the secrets of both with the redactor. */
export async function compareWithLive(
  request: PlanRequest,
  { cluster, nodes, context, allNodes }: Revision & { readonly allNodes: Revision["nodes"] },
  ports: PlanPorts,
  redactor: Redactor,
  optional: OptionalWorkers,
): Promise<readonly Compared[]> {
  const { openAccess } = ports;
  if (openAccess === undefined) throw new Error("a live plan needs access to nodes");

  const firstRendered = Promise.withResolvers<void>();
  const building = desireStates(cluster, nodes, context, desireOptions(ports, nodes.length, firstRendered.resolve));
  // If no node renders, don't contact nodes or stores, unless a node may still render for the Talos that it runs.
  const hasRenderedNode = await Promise.race([
    firstRendered.promise.then(() => true),
    building.then((built) => built.some(isBuilt)),
  ]);
  const usesRunningVersion = followsRunningVersion(request);
  if (!hasRenderedNode && !usesRunningVersion)
    return (await building).map((result) => learnAndCompare(result, undefined, redactor));

  const access = openAccess(allNodes.filter(isNode));
  try {
    const [builtForGitVersion, readings, base, inactiveNotesOf] = await Promise.all([
      building,
      access.then(({ liveNodes }) => readLiveNodes(nodes, liveNodes, ports, context.signal)),
      access.then(({ stores }) => learnDefaultBranch(request, stores, ports, redactor, context.signal)),
      access.then((opened) => readStillInactive(nodes.filter(isNode), opened, context)),
    ]);

    const isProposed = request.defaultBranch !== undefined;
    // After a push, `base` is the previous commit, and the files themselves are the trusted revision.
    const baseOfProposal = isProposed ? base : undefined;
    const withReferences = usesRunningVersion
      ? await desireForRunning(request, { cluster, nodes, context }, builtForGitVersion, readings)
      : builtForGitVersion;
    const { stores, liveNodes } = await access;
    const marked = isProposed ? markProposals(withReferences, baseOfProposal?.built ?? []) : withReferences;
    const resolved = await resolveDesired(marked, stores, context.signal);

    // The diff has to recognize the cluster's keys, and only control plane configs have them all.
    const keySources = baseOfProposal?.built ?? (await renderControlPlane(withReferences, context, cluster));
    const readingOf = async (node: Node) => readings.get(node.name) ?? liveNodes.read(node, context);
    const liveKeyHolder = await readKeyHolder([...withReferences, ...keySources], readingOf);
    const withImages = resolved.map((result) => fitResult(result, readings.get(result.name), cluster));
    const withSecrets = withKeys(withImages, { others: keySources, live: liveKeyHolder, isProposed });

    const configs = { withReferences, withSecrets, readings, stores, isProposed };
    const diffs = await learnAndCompareAll(configs, redactor, createSchematicLookup(ports.factory, context));
    const nodeDiffs = diffs.map(({ diff }) => diff);
    const observation = await observeForUnconfigured(nodeDiffs, allNodes.filter(isNode), await access, context);
    const withAllNotes = diffs.map((node) => ({
      ...node,
      diff: withNotes(
        noteMembership(node.diff, { optional, observation, isProposed }),
        inactiveNotesOf(node.configs.name),
      ),
    }));
    const compared = await dropStandingNotes(withAllNotes, {
      heads: byName(builtForGitVersion),
      bases: base && byName(base.built),
      isStepFromBase: request.marksPending === true || request.beforePush !== undefined,
    });

    // `marksPending` is set for the diff of a pull request.
    if (baseOfProposal && request.marksPending)
      return await withDefaultBranch(compared, withReferences, baseOfProposal, request, stores);
    return await noteNotInEffect(compared, await access, redactor, context);
  } finally {
    access.then(({ close }) => close()).catch(() => undefined);
  }
}

function withNotes(diff: NodeDiff, notes: readonly Note[]): NodeDiff {
  const isCompared = diff.kind === "changed" || diff.kind === "unchanged";
  return isCompared ? { ...diff, notes: [...diff.notes, ...notes] } : diff;
}

/** The readings by node name. A node that couldn't be identified has none. */
type Readings = ReadonlyMap<string, LiveReading | undefined>;

interface ConfigsToCompare {
  readonly withReferences: readonly DesiredResult[];
  readonly withSecrets: readonly DesiredResult[];
  readonly readings: Readings;
  readonly stores: readonly SecretStore[];
  readonly isProposed: boolean;
}

/**
 * Compares the nodes, and passes their configs to the redactor in the order that `Redactor` requires: Git's text
 * without secret values, then the live configs, then the resolved configs. Call it after `learnDefaultBranch`.
 */
async function learnAndCompareAll(
  { withReferences, withSecrets, readings, stores, isProposed }: ConfigsToCompare,
  redactor: Redactor,
  lookUp: SchematicLookup,
): Promise<readonly Compared[]> {
  const source = isProposed ? "proposed" : "trusted";
  for (const config of configsOf(withReferences)) redactor.addSource(markReferences(config, stores), source);
  redactor.addVisible([...withReferences, ...withSecrets].flatMap(renderedTexts));

  const nodes = await Promise.all(
    withSecrets.map(async (result) => {
      const reading = readings.get(result.name);
      return { result, reading, schematic: await lookUpSchematic(result, reading, lookUp) };
    }),
  );
  const compared = nodes.map(({ result, reading, schematic }) => learnAndCompare(result, reading, redactor, schematic));

  for (const config of configsOf(withSecrets)) redactor.learnProposed(config);
  return compared;
}

const isBuilt = ({ kind }: DesiredResult): boolean => kind === "built";

function fitResult(result: DesiredResult, reading: LiveReading | undefined, { factory }: Cluster): DesiredResult {
  if (result.kind === "failed" || reading?.kind !== "read") return result;
  return { ...result, desired: fitToNode(result.desired, reading.live, factory) };
}

function markProposals(heads: readonly DesiredResult[], trusted: readonly DesiredResult[]): readonly DesiredResult[] {
  const mark = createProposalMarker(configsOf(trusted));
  return heads.map((result) => {
    if (result.kind === "failed" || result.desired.config === undefined) return result;
    return { ...result, desired: { ...result.desired, config: mark(result.desired.config) } };
  });
}

/**
 * Lists the texts from a node's rendering that are safe to show.
 *
 * These messages can only quote the repository, because rendering reads no secrets and store errors never quote any.
 */
function renderedTexts(result: DesiredResult): readonly string[] {
  const messages = result.kind === "failed" ? [result.error] : result.desired.notes;
  const texts = messages.flatMap(({ message, hint = "", location }) => [message, hint, location?.file ?? ""]);
  return result.kind === "failed" ? texts : [...texts, result.desired.node.address];
}

/**
 * Renders the default branch (after a push, its previous commit), and shows the redactor its secret references.
 *
 * Removing a reference from a template must not reveal the live value at that position. All nodes are rendered, because
 * a node may have been renamed. If any node fails to render, all unknown values are hidden.
 */
async function learnDefaultBranch(
  { beforePush, defaultBranch = beforePush, ...request }: PlanRequest,
  stores: readonly SecretStore[],
  ports: PlanPorts,
  redactor: Redactor,
  signal: AbortSignal,
): Promise<RenderedRevision | undefined> {
  if (defaultBranch === undefined) return undefined;

  try {
    const { cluster, nodes, context } = await openBase(request.cluster, defaultBranch, ports, signal);
    const built = await desireStates(cluster, nodes, context);
    for (const config of configsOf(built)) redactor.addSource(markReferences(config, stores), "trusted");
    if (!built.every(isBuilt)) redactor.hideUnknown();
    return { cluster, nodes, context, built };
  } catch (error) {
    // A broken default branch must not block the plan that fixes it.
    if (!(error instanceof UserError)) throw error;
    redactor.hideUnknown();
    return undefined;
  }
}

type RenderedRevision = Revision & { readonly built: readonly DesiredResult[] };

/**
 * Marks the changes that the default branch would make too, and the nodes that the pull request changes.
 * If a reviewer can approve the sync by merging, also sets `configs.base` to the default branch's desired state.
 */
async function withDefaultBranch(
  compared: readonly Compared[],
  heads: readonly DesiredResult[],
  trusted: RenderedRevision,
  request: PlanRequest,
  stores: readonly SecretStore[],
): Promise<readonly Compared[]> {
  const readings = new Map(
    compared.map(({ configs: { name, live } }) => [name, live && { kind: "read" as const, live }]),
  );

  const bases = followsRunningVersion(request)
    ? await desireForRunning(request, trusted, trusted.built, readings)
    : trusted.built;

  const [headOf, baseOf] = [byName(heads), byName(bases)];
  const hasUnreachable = compared.some(({ diff }) => diff.kind === "unreachable");
  const marked = compared.map(({ diff, configs }): Compared => {
    const [head, base] = [headOf.get(configs.name), baseOf.get(configs.name)];
    if (!head || !base) return { diff, configs };
    return { diff: markPending(diff, head, base), configs, isEdited: hasUnreachable && editsNode(head, base) };
  });
  const { cluster } = request;
  const needsReviewedMerge = cluster.onMerge === "sync" && !isBranchApproval(cluster);
  if (!needsReviewedMerge) return marked;

  // Resolve the default branch's secrets separately, because a pull request can change them, as in a SOPS file.
  const { files, signal } = trusted.context;
  const resolved = byName((await resolveDesired(bases, storesAt(files, stores), signal).catch(ignoreUserError)) ?? []);
  return marked.map(({ configs, ...rest }) => {
    const base = [...resolved.values()].find(({ node }) => node.address === configs.desired?.node.address);
    const fitted = base && configs.live && fitToNode(base, configs.live, cluster.factory);
    return { ...rest, configs: { ...configs, base: fitted } };
  });
}

function byName(desired: readonly DesiredResult[]) {
  return new Map(
    desired.flatMap((result) => (result.kind === "built" ? [[result.name, result.desired] as const] : [])),
  );
}

async function readLiveNodes(
  nodes: readonly IdentifiedNode[],
  liveNodes: LiveNodes,
  ports: PlanPorts,
  signal: AbortSignal,
): Promise<Readings> {
  const read = async (node: IdentifiedNode): Promise<[string, LiveReading | undefined]> => {
    if ("error" in node) return [node.name, undefined];
    const reading = await liveNodes.read(node, { signal });
    ports.onProgress?.({ step: "read", node: node.name, total: nodes.length });
    return [node.name, reading];
  };
  return new Map(await pMap(nodes, read, { concurrency: nodeConcurrency, signal }));
}

/** Reads a node's new schematic from the factory, if the repository has only its id. */
async function lookUpSchematic(result: DesiredResult, reading: LiveReading | undefined, lookUp: SchematicLookup) {
  if (result.kind === "failed" || reading?.kind !== "read") return undefined;

  const { image = "", schematic } = result.desired;
  const schematicId = parseImageReference(image)?.installer?.schematic ?? "";
  if (!isSchematicId(schematicId) || schematicId === schematic?.id) return undefined;
  return lookUp<SchematicFacts>({ schematicId }, reading.live.schematicId);
}

/** Compares one node, and lets the redactor learn the secrets of its live configs. */
function learnAndCompare(
  result: DesiredResult,
  reading: LiveReading | undefined,
  redactor: Redactor,
  schematic?: SchematicFacts,
): Compared {
  if (result.kind === "failed") return invalid(result.name, result.error);

  const { name, desired } = result;
  if (reading === undefined) throw new Error(`${name} was not read`);
  if (reading.kind === "problem") {
    const { node, notes } = desired;
    return { diff: { kind: "unreachable", node, problem: reading.problem, notes }, configs: { name, desired } };
  }

  try {
    const { live } = reading;
    const liveConfig = parseLiveConfig(desired.node, live);
    for (const config of [liveConfig.config, liveConfig.persistent]) if (config !== undefined) redactor.learn(config);
    return { diff: compareNode(desired, live, liveConfig, schematic), configs: { name, desired, live } };
  } catch (error) {
    if (error instanceof UserError) return invalid(name, error);
    throw error;
  }
}
