import { groupOf } from "../../desired/cluster/node-group.ts";
import type { DesiredNode } from "../../desired/config/desired-node.ts";
import type { Note } from "../../shared/errors.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { compareConfigs } from "../compare-configs.ts";
import { forecastReboot } from "../forecast-reboot.ts";
import type { ChangedNode, DocumentDiff, NodeDiff } from "../node-diff.ts";
import { compareDesiredImages, talosVersionOf } from "./compare-desired-images.ts";
import { compareSecrets } from "./compare-secrets.ts";
import { noteChanges, withoutOldWarnings } from "./note-changes.ts";

const emptyConfig: MachineConfig = { documents: [] };

/**
 * Compares one node between two revisions, offline: the base takes the place of the live node.
 *
 * Secret references are compared unresolved. At least one revision has the node, maybe under another name.
 */
export function compareRevisions(head: DesiredNode | undefined, base: DesiredNode | undefined): NodeDiff {
  if (head !== undefined && base !== undefined) return compareBoth(head, base);

  if (head !== undefined) {
    const notes = [...withoutOldWarnings(head.notes, []), noteAdded(head)];
    return { ...describeWhole(head, compareConfigs(head.config, emptyConfig), notes), presence: "added" };
  }
  if (base === undefined) throw new Error("no revision has the node");
  return { ...describeWhole(base, compareConfigs(emptyConfig, base.config), [removedNote]), presence: "removed" };
}

function compareBoth(head: DesiredNode, base: DesiredNode): NodeDiff {
  const { node } = head;
  const secrets = compareSecrets(head.config, base.config);
  const documents = compareConfigs(head.config, secrets.base);
  const image = compareDesiredImages(head, base);

  // Names such as `worker-192.0.2.21` are compared by their group, `worker`, so a new address isn't a rename.
  const isRenamed = (groupOf(node) ?? node.name) !== (groupOf(base.node) ?? base.node.name);
  const notes = [...(isRenamed ? [renamedFrom(base)] : []), ...withoutOldWarnings(head.notes, base.notes)];
  const isSame = documents.length === 0 && image === undefined && secrets.notes.length === 0;
  if (isSame && !isRenamed) return { kind: "unchanged", node, notes };

  // Offline, assume that the node runs the base's version.
  const version = talosVersionOf(base);
  return {
    kind: "changed",
    node,
    documents,
    image,
    presence: isRenamed ? "renamed" : undefined,
    reboot: version === undefined ? { kind: "none" } : forecastReboot(documents, version),
    notes: [...notes, ...secrets.notes, ...noteChanges(head, { ...base, config: secrets.base }, documents)],
  };
}

function renamedFrom({ node }: DesiredNode): Note {
  return { code: "node_renamed", severity: "info", message: `Renamed from ${node.name}` };
}

function noteAdded({ node }: DesiredNode): Note {
  return { code: "node_added", severity: "info", message: "New node", hint: joinHint(node.name) };
}

/** Returns the instructions for adding a node that is new in Git to the cluster. */
export function joinHint(name: string): string {
  return `Once the node is on the default branch, boot its machine from the Talos ISO, and run \`join ${name}\`.`;
}

const removedNote: Note = {
  code: "node_removed",
  severity: "info",
  message: "Removed from the repository",
  hint: "This doesn't reset the machine or shut it down.",
};

/** Returns the diff of a node that is added or removed, which reboots nothing. */
function describeWhole({ node }: DesiredNode, documents: readonly DocumentDiff[], notes: readonly Note[]): ChangedNode {
  return { kind: "changed", node, documents, reboot: { kind: "none" }, notes };
}
