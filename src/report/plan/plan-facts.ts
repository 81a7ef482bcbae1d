/** The facts about a plan that all output formats share. */

import { changesOnlyInstaller } from "../../diff/changes-only-installer.ts";
import { absentCode } from "../../diff/note-absent.ts";
import type {
  SafeChange,
  SafeImage,
  SafeNodeDiff,
  SafeNote,
  SafePlan,
  SafeText,
} from "../../diff/redaction/redacted.ts";
import { componentPlaces } from "../../talos/images/kubernetes-images.ts";
import { parseTalosVersion } from "../../talos/images/talos-version.ts";
import { formatPath } from "../../talos/tree/config-node.ts";
import { type DocumentId, formatDocumentId } from "../../talos/tree/machine-config.ts";
import { controllerCode, isRefusedByTalos } from "../../talos/validation/finding.ts";
import { listNames } from "../text/node-tables.ts";

/** Checks whether the node's config can't be built, or Talos or one of its controllers would refuse it. */
export function isInvalid(node: SafeNodeDiff): boolean {
  return node.kind === "invalid" || (node.kind === "changed" && node.notes.some(isRefused));
}

const isRefused = (note: SafeNote) =>
  isRefusedByTalos(note) || (note.code === controllerCode && note.severity === "error");

/** Checks whether the node's Talos has to be upgraded, or a staged upgrade discarded. */
export function needsUpgrade(node: SafeNodeDiff): node is SafeNodeDiff & { readonly image: SafeImage } {
  return "image" in node && node.image !== undefined && node.image.upgrade !== "none";
}

/** Checks whether the node's config or image differs from the repository. */
export function differs(node: SafeNodeDiff): boolean {
  return node.kind === "changed" || needsUpgrade(node);
}

/** The codes of notes that are short enough to describe the change in the headline. */
export const topicCodes = ["talos_change", "kubernetes_change", "secrets_reencrypted", "secrets_bundle_moved"];

/** Checks whether a note says what the change is. A diff shows such notes first. */
export function isHighlight({ code }: SafeNote): boolean {
  const nodeCodes = ["node_added", "node_removed", "node_renamed"];
  return [...topicCodes, ...nodeCodes, "fields_moved", "same_configs", "tuppr_version"].includes(code);
}

/** Counts the changes in all documents of a node. */
export function countChanges(node: Extract<SafeNodeDiff, { kind: "changed" }>): number {
  return node.documents.reduce((sum, document) => sum + document.changes.length, 0);
}

/** Checks whether the node's config changes need a reboot. An upgrade doesn't count. */
export function needsReboot(node: SafeNodeDiff): node is Extract<SafeNodeDiff, { kind: "changed" }> {
  return node.kind === "changed" && node.reboot.kind !== "none";
}

/** Groups the nodes that `describe` gives the same text. Drops those with an empty text. */
export function groupNodes<Diff extends SafeNodeDiff>(nodes: readonly Diff[], describe: (node: Diff) => string) {
  return [...Map.groupBy(nodes, describe)]
    .filter(([text]) => text !== "")
    .map(([text, members]) => ({ text, kind: members[0]?.kind, names: members.map((node) => node.name) }));
}

export interface NodeNames {
  /** For a title: the names, "all 12 nodes", "11 nodes, all but k8s-5" or a count. */
  readonly short: string;
  /** All names, if `short` is only a count. */
  readonly list?: string;
}

const maxNames = 6;
const maxExceptions = 3;

/**
 * Names some of the plan's nodes as briefly as possible.
 *
 * @param write escapes a name for the output format
 */
export function nameNodes(
  nodes: readonly SafeText[],
  plan: SafePlan,
  write: (name: SafeText) => string = (name) => name,
): NodeNames {
  const named = new Set(nodes);
  const others = plan.nodes.filter((node) => !named.has(node.name)).map((node) => node.name);
  if (others.length === 0 && nodes.length > 1 && !plan.uncompared) return { short: `all ${nodes.length} nodes` };

  const names = listNames(nodes, write);
  if (nodes.length <= maxNames) return { short: names };
  if (others.length <= maxExceptions && !plan.uncompared) {
    return { short: `${nodes.length} nodes, all but ${others.map(write).join(", ")}` };
  }
  return { short: `${nodes.length} nodes`, list: names };
}

/** The image fields that hold a version. Outside the v1alpha1 document, a field starts with its document's kind. */
const talosImageField = /^(machine\.install|Unattended\w+\.installer)\.image$/;
const kubernetesImageFields = new Set(
  Object.values(componentPlaces).flatMap(({ kind, section }) => [`${kind}.image`, `${section}.image`]),
);

/** Checks whether a change only sets an image whose new version or schematic a highlight names. */
export function isExplained(kind: string | undefined, change: SafeChange, node: SafeNodeDiff): boolean {
  const field = fieldOf(kind, change);
  if (change.kind !== "changed") return false;
  if (talosImageField.test(field)) return needsUpgrade(node);
  return kubernetesImageFields.has(field) && node.notes.some(({ code }) => code === "kubernetes_change");
}

/** Checks whether the node's config gets a new image for a Kubernetes component. */
export function changesKubernetes(node: SafeNodeDiff): boolean {
  if (node.kind !== "changed") return false;
  const fields = node.documents.flatMap(({ id, changes }) => changes.map((change) => fieldOf(id.kind, change)));
  return fields.some((field) => kubernetesImageFields.has(field));
}

const fieldOf = (kind: string | undefined, { path }: SafeChange) => [kind ?? [], path].flat().join(".");

/** Says why a sync would reboot the node, if it would. */
export function rebootCause(node: SafeNodeDiff): "upgrade" | "config" | undefined {
  if (needsUpgrade(node)) return "upgrade";
  return needsReboot(node) ? "config" : undefined;
}

/** Lists the nodes that a sync would reboot. */
export function listRebooting(nodes: readonly SafeNodeDiff[]): readonly SafeNodeDiff[] {
  return nodes.filter((node) => rebootCause(node) !== undefined);
}

/** Describes an upgrade in a few words. Headlines aren't escaped, so a tag that isn't a version becomes "unknown". */
export function nameUpgrade({ upgrade, liveVersion, desiredVersion }: SafeImage): string {
  if (upgrade === "discard") return "A staged upgrade is discarded";
  if (upgrade === "schematic") return "New Talos image";
  return `Talos ${versionText(liveVersion)} → ${versionText(desiredVersion)}`;
}

function versionText(tag = ""): string {
  return parseTalosVersion(tag) === undefined ? "unknown" : tag.replace(/^v/, "");
}

/** Checks whether a node differs from Git, or has the right config stored but not in effect. */
export function hasDrifted(node: SafeNodeDiff): boolean {
  return differs(node) || node.kind === "withheld" || !isInEffect(node);
}

const isInEffect = ({ notes }: SafeNodeDiff) => notes.every(({ code }) => code !== "config_not_in_effect");

/** Checks whether a note is about a change from an earlier operation that a user still has to activate. */
export const isStillInactive = ({ code, severity }: SafeNote) =>
  code === "change_still_inactive" && severity === "warning";

/** Checks whether a node has such a change. That isn't drift, because no sync would activate it. */
export const awaitsActivation = ({ notes }: SafeNodeDiff) => notes.some(isStillInactive);

/** Checks whether a node matches Git except for the installer image in its config, as is normal after `upgrade`. */
export function lacksOnlyInstaller(node: SafeNodeDiff): boolean {
  return node.kind === "changed" && changesOnlyInstaller(node.documents) && isInEffect(node) && !needsUpgrade(node);
}

/** Names the fields that change on a node, without those that only repeat a new version. */
export function listChangedFields(node: SafeNodeDiff): readonly string[] {
  if (node.kind !== "changed") return [];
  return node.documents.flatMap(({ id, changes }) =>
    changes.filter((change) => !isExplained(id.kind, change, node)).map(({ path }) => nameField(id, path)),
  );
}

/** Writes `machine.certSANs`, or the field of another document after that document's name. */
export function nameField(id: DocumentId, path: SafeChange["path"]): string {
  return `${id.kind === undefined ? "" : formatDocumentId(id)} ${formatPath(path)}`.trim();
}

/** Checks whether a node is unreachable, and isn't a worker that the settings allow to be absent. */
export function isMissing({ kind, notes }: SafeNodeDiff): boolean {
  return kind === "unreachable" && !notes.some(({ code }) => code === absentCode);
}

/** Checks whether a node is known to run what Git says. */
export function isMatch(node: SafeNodeDiff): boolean {
  return node.kind === "unchanged" && !hasDrifted(node) && node.notes.every(({ code }) => code !== "effect_unreadable");
}

/** Checks whether a node matches Git, or is off as the settings allow. */
export const isSettled = (node: SafeNodeDiff): boolean =>
  isMatch(node) || (node.kind === "unreachable" && !isMissing(node));
