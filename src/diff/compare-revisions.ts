import type { DesiredNode } from "../config/desired-node.ts";
import type { MachineConfig } from "../config/tree/machine-config.ts";
import { type Note, UserError } from "../shared/errors.ts";
import { compareConfigs, forecastReboot } from "./compare-configs.ts";
import { compareDesiredImages, talosVersionOf } from "./compare-desired-images.ts";
import { compareSecrets } from "./compare-secrets.ts";
import type { ChangedNode, DocumentDiff, NodeDiff } from "./node-diff.ts";
import { noteChanges, withoutOldWarnings } from "./offline-notes.ts";

const nothing: MachineConfig = { documents: [] };

/**
 * Compares one node between two revisions, offline: the base takes the place of the live node.
 *
 * Secret references are compared unresolved. At least one revision has the node. If the base can't be rendered, the
 * whole config counts as new.
 */
export function compareRevisions(head: DesiredNode | undefined, base: DesiredNode | UserError | undefined): NodeDiff {
  if (head === undefined) {
    if (base === undefined || base instanceof UserError) throw new Error("no revision has the node");
    return { ...describeWhole(base, compareConfigs(nothing, base.config), [removed]), presence: "removed" };
  }
  if (base === undefined || base instanceof UserError) {
    const why = base === undefined ? added : unbuiltBase(base);
    const whole = describeWhole(head, compareConfigs(head.config, nothing), [
      ...withoutOldWarnings(head.notes, []),
      why,
    ]);
    return { ...whole, presence: base === undefined ? "added" : undefined };
  }

  return compareBoth(head, base);
}

function compareBoth(head: DesiredNode, base: DesiredNode): NodeDiff {
  const { node } = head;
  const secrets = compareSecrets(head.config, base.config);
  const documents = compareConfigs(head.config, secrets.base);
  const image = compareDesiredImages(head, base);

  const notes = withoutOldWarnings(head.notes, base.notes);
  const isSame = documents.length === 0 && image === undefined && secrets.notes.length === 0;
  if (isSame) return { kind: "unchanged", node, notes };

  // Offline, assume that the node runs the base's version.
  const version = talosVersionOf(base);
  return {
    kind: "changed",
    node,
    documents,
    image,
    reboot: version === undefined ? { kind: "none" } : forecastReboot(documents, version),
    notes: [...notes, ...secrets.notes, ...noteChanges(head, { ...base, config: secrets.base }, documents)],
  };
}

const added: Note = { code: "node_added", severity: "info", message: "Added to the repository" };

const removed: Note = {
  code: "node_removed",
  severity: "info",
  message: "Removed from the repository",
  hint: "This doesn't reset the machine or shut it down.",
};

/** Returns the diff of a node that is added or removed, which reboots nothing. */
function describeWhole({ node }: DesiredNode, documents: readonly DocumentDiff[], notes: readonly Note[]): ChangedNode {
  return { kind: "changed", node, documents, reboot: { kind: "none" }, notes };
}

function unbuiltBase({ message, location }: UserError): Note {
  return {
    code: "base_invalid",
    severity: "info",
    message: `The whole config is shown as new, because the base cannot be built: ${message}`,
    location,
  };
}
