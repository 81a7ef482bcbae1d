/**
 * Compares a node's head and base revisions (its "sides"). Only problems that the head introduces are errors.
 *
 * A *detected* cluster has no settings, so its layout is a guess, and `doubts` lists the open questions. A node that
 * may have failed because of a wrong guess is skipped with the cause `limit`, instead of being reported as invalid.
 */

import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import type { ClusterKeys, DesiredNode } from "../../desired/config/desired-node.ts";
import { builtOf, type Desired } from "../../desired/layouts/desire-nodes.ts";
import { findGrantsOfNew } from "../../diff/dangers/find-dangers.ts";
import { explainGrant } from "../../diff/dangers/find-grants.ts";
import type { NodeDiff } from "../../diff/node-diff.ts";
import { alignUnknown } from "../../diff/offline/align-unknown.ts";
import { talosVersionOf } from "../../diff/offline/compare-desired-images.ts";
import { compareRevisions } from "../../diff/offline/compare-revisions.ts";
import { excuseOldErrors } from "../../diff/offline/excuse-old-errors.ts";
import { type ErrorCode, type Note, UserError } from "../../shared/errors.ts";
import { scalarsOf } from "../../talos/tree/config-node.ts";
import { hasPlaceholder, isStandIn } from "../../talos/tree/placeholder.ts";
import { type Compared, invalid } from "../open-revision.ts";
import { listUnknownNames, type UncomparedNode } from "./note-gaps.ts";
import type { NodeSides } from "./pair-nodes.ts";

interface ClusterSides {
  readonly head: Cluster;
  readonly base: Cluster;
  readonly baseNodes: readonly Desired[];
  /** The cluster's keys from both revisions. */
  readonly keys: ClusterKeys;
  /** The head's errors that are in the files as written, and can't be caused by an unknown value. */
  readonly writtenErrors: ReadonlySet<UserError>;
}

/** Compares a node's head with its base, or says why that isn't possible. */
export function compareSides({ name, head, base }: NodeSides, clusters: ClusterSides): Compared | UncomparedNode {
  if (head?.kind === "failed") {
    const { error } = head;
    if (isToolLimitation(error, clusters.head)) return { name, cause: "limit", error };
    if (base?.kind === "failed") return { name, cause: "both", error };
    return isHeadsFault(error, base, clusters) ? invalid(name, error) : { name, cause: "limit", error };
  }
  if (base?.kind === "failed") {
    const { error } = base;
    if (head === undefined) return { name, cause: "removed", error };

    const mayBeToolLimitation = isToolLimitation(error, clusters.base) || hasMoreGaps(clusters.base, clusters.head);
    return { name, cause: mayBeToolLimitation ? "limit" : "repaired", error };
  }

  if (head === undefined) return { diff: compareRevisions(undefined, base?.desired), configs: { name } };

  const error = findContradiction(head.desired, base?.desired, clusters.head);
  if (error !== undefined) return { name, cause: "limit", error };

  const desired = { ...head.desired, keys: clusters.keys };
  const diff = base ? compareExisting(desired, base.desired, clusters.head) : compareNew(desired, clusters);
  return { diff, configs: { name, desired: head.desired } };
}

/** Returns an error if a node's role mismatch comes from a wrongly detected layout instead of from the change. */
function findContradiction(head: DesiredNode, base: DesiredNode | undefined, { detected }: Cluster) {
  const mismatchOf = ({ notes }: DesiredNode) => notes.find(({ code }) => code === "role_mismatch");
  const mismatch = mismatchOf(head);
  if (detected === undefined || mismatch === undefined) return undefined;

  const isLayoutsFault = base === undefined ? detected.doubts.length > 0 : mismatchOf(base) !== undefined;
  const message = "The detected layout gives it the machine.type of another role";
  return isLayoutsFault ? new UserError(message, { code: "layout_unknown", location: mismatch.location }) : undefined;
}

const toolLimitationCodes: readonly ErrorCode[] = [
  "template_unsupported",
  "factory_failed",
  "file_too_large",
  "layout_unknown",
];

/** Checks whether an error may be a limitation of talos-chatops that the repository's own tools don't have. */
function isToolLimitation({ code, location }: UserError, { detected }: Cluster): boolean {
  // A detected cluster has no settings to be wrong, but `.minijinja.toml` is the user's own file, with the same code.
  const lacksSetting = detected !== undefined && code === "settings_invalid" && location?.file !== ".minijinja.toml";
  return lacksSetting || toolLimitationCodes.includes(code);
}

/** Checks whether the change has broken the node, instead of an old error or a wrong guess about the layout. */
function isHeadsFault(error: UserError, nodeInBase: Desired | undefined, clusters: ClusterSides): boolean {
  const { head, base, baseNodes, writtenErrors } = clusters;
  const isNewNode = nodeInBase === undefined;
  const isOldError = baseNodes.some((node) => node.kind === "failed" && node.error.message === error.message);
  if (isNewNode && isOldError) return false;
  if (head.detected === undefined) return true;

  // A talconfig lists its files explicitly, so a missing file isn't a detection mistake.
  const isNewTalconfig = baseNodes.length === 0 && head.config.talhelper !== undefined;
  if (isNewTalconfig && error.code === "file_missing") return true;

  // The detected layout is only trusted if it builds at least one node of the base.
  const wasUnderstood = baseNodes.some(({ kind }) => kind === "built");
  return wasUnderstood && (writtenErrors.has(error) || !hasMoreGaps(head, base));
}

/** Checks whether one side has an unknown value or an open question that the other doesn't have. */
function hasMoreGaps(side: Cluster, other: Cluster): boolean {
  const gapsOf = (cluster: Cluster) => [...listUnknownNames(cluster), ...(cluster.detected?.doubts ?? [])];
  const shared = gapsOf(other);
  return gapsOf(side).some((gap) => !shared.includes(gap));
}

/** Describes an added node. Errors are excused if other nodes already had them, or if the layout is uncertain. */
function compareNew(head: DesiredNode, { head: cluster, baseNodes }: ClusterSides) {
  const others = baseNodes.flatMap(builtOf);
  const oldNotes = others.flatMap(({ notes }) => notes);
  const isDoubtful = baseNodes.length === 0 && (cluster.detected?.doubts.length ?? 0) > 0;
  const notes = excuseOldErrors(head.notes, oldNotes).map((note) => (isDoubtful ? errorAsWarning(note) : note));

  // Only warn of the access that the new node grants beyond what an existing node already does.
  const peer = others.find(({ node }) => node.role === head.node.role) ?? others[0];
  const grants = peer ? findGrantsOfNew(head, { config: peer.config, schematic: peer.schematic?.text }) : [];
  return compareRevisions({ ...head, notes: [...grants.map(explainGrant), ...notes] }, undefined);
}

function errorAsWarning(note: Note): Note {
  return note.severity === "error" ? { ...note, severity: "warning" } : note;
}

function compareExisting(rendered: DesiredNode, base: DesiredNode, cluster: Cluster): NodeDiff {
  const excusedNotes = excuseOldErrors(rendered.notes, base.notes);
  const isVersionUncertain = mayRunNewerTalos(rendered, base, cluster);
  const head = { ...rendered, notes: isVersionUncertain ? excusedNotes.map(versionErrorAsWarning) : excusedNotes };
  const diff = compareRevisions(head, base);
  if (diff.kind === "invalid") return diff;

  // A difference from an unknown value may not be a change, so don't derive warnings or reboots from it.
  const alignedBase = alignUnknown(base.config, head.config);
  const certainDiff = alignedBase === base.config ? diff : compareRevisions(head, { ...base, config: alignedBase });
  const notes = "notes" in certainDiff ? certainDiff.notes : [];
  const reboot = certainDiff.kind === "changed" ? certainDiff.reboot : ({ kind: "none" } as const);
  // The Talos version is the exception: keep a note such as "Talos 1.13.9 → unknown".
  const isTalosChange = ({ code }: Note) => code === "talos_change";
  const talosChangeNotes = notes.some(isTalosChange) ? [] : diff.notes.filter(isTalosChange);
  const nodeNotes = [...noteAddress(head.node, base.node), ...noteLostBundle(head, base, cluster)];
  const allNotes = [...notes, ...talosChangeNotes, ...nodeNotes];
  return diff.kind === "changed" ? { ...diff, reboot, notes: allNotes } : { ...diff, notes: allNotes };
}

/** Checks whether the Talos version comes only from an unchanged install image, which upgrades may leave outdated. */
function mayRunNewerTalos(head: DesiredNode, base: DesiredNode, { detected }: Cluster): boolean {
  return detected !== undefined && head.talosVersion === undefined && talosVersionOf(head) === talosVersionOf(base);
}

const versionCodes = ["talos_too_old", "kubernetes_unsupported"];

function versionErrorAsWarning(note: Note): Note {
  if (note.severity !== "error" || !versionCodes.includes(note.code)) return note;

  const hint = "This Talos version comes from the install image. Check what the nodes run, and update the image.";
  return { ...note, severity: "warning", hint };
}

/** Notes a changed node address, which the config may not show. A node's address defaults to its name. */
function noteAddress(head: Node, base: Node): readonly Note[] {
  const hasNone = [head, base].every(({ name, address }) => address === name);
  const isUnknown = [head, base].some(({ address }) => hasPlaceholder(address));
  if (hasNone || isUnknown || head.address === base.address) return [];

  const message = `The address of ${head.name} changes from ${base.address} to ${head.address}`;
  return [{ code: "address_changed", severity: "info", message }];
}

/** Reports that the head removes the configured secrets bundle. Skips detected clusters, where it may be intended. */
function noteLostBundle(head: DesiredNode, base: DesiredNode, { detected }: Cluster): readonly Note[] {
  // Without a bundle, the config is rendered with stand-ins for its secrets.
  const findStandIn = ({ config }: DesiredNode) =>
    config.documents.flatMap(({ root }) => scalarsOf(root)).find(({ text }) => isStandIn(text));
  if (detected || findStandIn(base)) return [];

  const standIn = findStandIn(head);
  if (standIn === undefined) return [];

  const message = "Without its secrets bundle, the node's config can't be built";
  const hint = "Restore the file, or change the settings first.";
  return [{ code: "secret_missing", severity: "error", message, hint, location: standIn.origin }];
}
