/** Decides what the two sides of a node amount to. Only what the head breaks is an error. */

import type { Cluster } from "../cluster/cluster.ts";
import type { Desired } from "../config/desire-nodes.ts";
import type { DesiredNode } from "../config/desired-node.ts";
import { compareRevisions } from "../diff/compare-revisions.ts";
import { excuseOldErrors } from "../diff/excuse-old-errors.ts";
import { alignSecrets, alignUnknown, findStandIn } from "../diff/unknown-values.ts";
import type { ErrorCode, Note, UserError } from "../shared/errors.ts";
import { listUnknownNames, type UncomparedNode } from "./note-gaps.ts";
import { type Compared, invalid } from "./open-revision.ts";
import type { NodeSides } from "./pair-nodes.ts";

interface ClusterSides {
  readonly head: Cluster;
  readonly base: Cluster;
  readonly baseNodes: readonly Desired[];
}

/** Compares a node's head with its base, or says why that isn't possible. */
export function compareSides({ name, head, base }: NodeSides, clusters: ClusterSides): Compared | UncomparedNode {
  if (head?.kind === "failed") {
    const { error } = head;
    if (isOwnLimit(error, clusters.head)) return { name, cause: "limit", error };
    if (base?.kind === "failed") return { name, cause: "both", error };
    return isHeadsFault(error, base, clusters) ? invalid(name, error) : { name, cause: "limit", error };
  }
  if (base?.kind === "failed") {
    const { error } = base;
    if (head === undefined) return { name, cause: "removed", error };
    return { name, cause: isOwnLimit(error, clusters.base) ? "limit" : "repaired", error };
  }

  if (head === undefined) return { diff: compareRevisions(undefined, base?.desired), evidence: { name } };
  const diff = base ? compareBoth(head.desired, base.desired, clusters.head) : compareNew(head.desired, clusters);
  return { diff, evidence: { name, desired: head.desired } };
}

const ownLimits: readonly ErrorCode[] = ["template_unsupported", "factory_failed", "layout_unknown"];

/** Checks whether the repository's own tools may have no such problem. */
function isOwnLimit({ code, location }: UserError, { detected }: Cluster): boolean {
  const lacksSetting = detected !== undefined && code === "settings_invalid" && location?.file !== ".minijinja.toml";
  return lacksSetting || ownLimits.includes(code);
}

function isHeadsFault(error: UserError, builtBase: Desired | undefined, clusters: ClusterSides): boolean {
  const { head, base, baseNodes } = clusters;
  const isOldError = baseNodes.some((node) => node.kind === "failed" && node.error.message === error.message);
  if (builtBase === undefined && isOldError) return false;
  if (head.detected === undefined) return true;

  // Only a base that builds shows that the layout was understood.
  const wasUnderstood = baseNodes.some(({ kind }) => kind === "built");
  return wasUnderstood && !hasNewGaps(head, base);
}

/** Checks whether the head has an unknown value or an open question that the base doesn't have. */
function hasNewGaps(head: Cluster, base: Cluster): boolean {
  const gapsOf = (cluster: Cluster) => [...listUnknownNames(cluster), ...(cluster.detected?.doubts ?? [])];
  const old = gapsOf(base);
  return gapsOf(head).some((gap) => !old.includes(gap));
}

/** A new node isn't to blame for an error that the other nodes had, or if no node shows that the layout is right. */
function compareNew(head: DesiredNode, { head: cluster, baseNodes }: ClusterSides) {
  const oldNotes = baseNodes.flatMap((node) => (node.kind === "built" ? node.desired.notes : []));
  const isDoubtful = baseNodes.length === 0 && (cluster.detected?.doubts.length ?? 0) > 0;
  const notes = excuseOldErrors(head.notes, oldNotes).map((note) => (isDoubtful ? withoutError(note) : note));
  return compareRevisions({ ...head, notes }, undefined);
}

function withoutError(note: Note): Note {
  return note.severity === "error" ? { ...note, severity: "warning" } : note;
}

function compareBoth(written: DesiredNode, oldNode: DesiredNode, cluster: Cluster) {
  const head = { ...written, notes: excuseOldErrors(written.notes, oldNode.notes) };
  const base = { ...oldNode, config: alignSecrets(oldNode.config, head.config) };
  const diff = compareRevisions(head, base);
  if (diff.kind === "invalid") return diff;

  // Whether a value differs from an unknown one is unknown too, so no danger follows from that.
  const known = alignUnknown(base.config, head.config);
  const judged = known === base.config ? diff : compareRevisions(head, { ...base, config: known });
  const notes = [...("notes" in judged ? judged.notes : []), ...noteBundle(head, oldNode, cluster)];
  if (head.node.name === base.node.name) return { ...diff, notes };

  const renamed: Note = { code: "node_renamed", severity: "info", message: `Renamed from ${base.node.name}` };
  return { ...diff, notes: [renamed, ...notes] };
}

/** Reports a secrets bundle that only one side has. Reviewed settings need it for every other command. */
function noteBundle(head: DesiredNode, base: DesiredNode, { detected }: Cluster): readonly Note[] {
  const [lost, gained] = [findStandIn(head.config), findStandIn(base.config)];
  if (Boolean(lost) === Boolean(gained)) return [];

  const code = "bundle_unknown";
  if (gained) return [{ code, severity: "info", message: "The secrets bundle is new, so secrets weren't compared" }];

  const message = "The secrets bundle is now missing or unreadable, so secrets weren't compared";
  return [{ code, severity: detected ? "warning" : "error", message, location: lost?.origin }];
}
