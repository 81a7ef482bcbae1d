/**
 * Finds *pending* changes: the changes in a pull request's live diff that the default branch would make too.
 * When in doubt, a change is attributed to the pull request.
 */
import type { DesiredState } from "../desired/config/desired-node.ts";
import { documentKey } from "../talos/tree/machine-config.ts";
import { compareConfigs } from "./compare-configs.ts";
import { canonicalText } from "./compare-trees.ts";
import type { Change, DocumentDiff, NodeDiff } from "./node-diff.ts";

/** Marks the changes and the upgrade that the base would make too. Both revisions have unresolved secret references. */
export function markPending(diff: NodeDiff, head: DesiredState, base: DesiredState): NodeDiff {
  if (diff.kind !== "changed" && diff.kind !== "unchanged") return diff;
  if (head.node.address !== base.node.address) return diff;

  const isUpgradePending = imageOf(head) === imageOf(base);
  if (diff.kind === "unchanged" || !head.config || !base.config) return { ...diff, isUpgradePending };

  const edited = compareConfigs(head.config, base.config);
  const documents = diff.documents.map((document) => {
    const edits = edited.filter((other) => mayBeSame(document, other)).flatMap(({ changes }) => changes);
    const isFromHead = (change: Change) => isEncrypted(change) || edits.some((edit) => overlaps(change, edit));
    return { ...document, changes: document.changes.map((change) => ({ ...change, isPending: !isFromHead(change) })) };
  });
  return { ...diff, documents, isUpgradePending };
}

/** Checks whether a pull request changes the config or image of a node that the base has at the same address. */
export function editsNode(head: DesiredState, base: DesiredState): boolean {
  if (head.node.address !== base.node.address) return false;
  if (imageOf(head) !== imageOf(base)) return true;
  return head.config !== undefined && base.config !== undefined && compareConfigs(head.config, base.config).length > 0;
}

const imageOf = ({ image, versions, schematic }: DesiredState) =>
  `${image ?? versions?.talos?.version} ${schematic?.id}`;

const hasReference = (name: string | number | undefined) => typeof name === "string" && name.includes("://");

/**
 * Checks whether two diffs may be about the same document.
 *
 * A name can be a secret, which only one side has resolved.
 */
function mayBeSame({ id }: DocumentDiff, { id: unresolved }: DocumentDiff): boolean {
  return hasReference(unresolved.name) ? id.kind === unresolved.kind : documentKey(id) === documentKey(unresolved);
}

/** Checks for a value from SOPS. A pull request can change such a value without changing its reference. */
function isEncrypted({ desired }: Change): boolean {
  return desired !== undefined && canonicalText(desired, "names").includes("ref+sops:");
}

/**
 * Checks whether two changes may touch the same value: one path leads into the other, or both lead into one list.
 *
 * For example, `machine.sysctls` overlaps `machine.sysctls.a`, which doesn't overlap `machine.sysctls.b`.
 * `machine.files[0]` overlaps `machine.files[2]`, because the items can have other positions on the node. A key that is
 * a secret reference may stand for any key.
 */
function overlaps({ path }: Change, { path: unresolvedPath }: Change): boolean {
  for (const [depth, step] of path.entries()) {
    const otherStep = unresolvedPath[depth];
    if (otherStep === undefined || typeof step === "number") return true;
    if (step !== otherStep) return hasReference(otherStep);
  }
  return true;
}
