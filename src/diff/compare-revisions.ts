import type { DesiredNode } from "../config/desired-node.ts";
import { parseImageReference, readInstallImage } from "../config/images/image-reference.ts";
import { parseTalosVersion } from "../config/images/talos-version.ts";
import type { MachineConfig } from "../config/tree/machine-config.ts";
import { type Note, UserError } from "../shared/errors.ts";
import { compareConfigs, forecastReboot } from "./compare-configs.ts";
import { checkImageChange } from "./compare-images.ts";
import { compareKubernetes, describeKubernetesChanges } from "./compare-kubernetes.ts";
import { warnOfDangers } from "./dangers/find-dangers.ts";
import { describeInactive } from "./describe-inactive.ts";
import type { DocumentDiff, NodeDiff } from "./node-diff.ts";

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
    return describeWhole(base, compareConfigs(nothing, base.config), [removed]);
  }
  if (base === undefined || base instanceof UserError) {
    const why = base === undefined ? added : unbuiltBase(base);
    return describeWhole(head, compareConfigs(head.config, nothing), [...head.notes, why]);
  }

  const { node, notes } = head;
  const documents = compareConfigs(head.config, base.config);
  if (documents.length === 0) return { kind: "unchanged", node, notes };

  // Offline, assume that the node runs the version in the base's install image.
  const version = readInstallImage(base.config)?.tag;
  const reboot = version === undefined ? ({ kind: "none" } as const) : forecastReboot(documents, version);
  const inactive = describeInactive(documents, { role: node.role, version: version ?? "" });
  return {
    kind: "changed",
    node,
    documents,
    reboot,
    notes: [...notes, ...inactive, ...checkDangers(head, base), ...checkVersions(head, base.config)],
  };
}

function checkDangers(head: DesiredNode, { node, config, image, schematic }: DesiredNode): readonly Note[] {
  const { tag: version = "", installer } = parseImageReference(image ?? "") ?? {};
  const booted = {
    version,
    platform: installer?.platform,
    schematicId: installer?.schematic,
    schematic: schematic?.text,
  };
  return warnOfDangers(head, { ...booted, config, hostname: node.name }, { config: true, image: head.image !== image });
}

function checkVersions(head: DesiredNode, base: MachineConfig): readonly Note[] {
  const { tag: version = "", reference = "" } = readInstallImage(base) ?? {};
  const current = { version, secureBoot: reference.includes("-secureboot") };
  return [
    ...(parseTalosVersion(version) === undefined ? [] : checkImageChange(head, current)),
    ...describeKubernetesChanges(compareKubernetes(head, base).filter(({ live }) => live !== undefined)),
  ];
}

const added: Note = { code: "node_added", severity: "info", message: "The node is new: the base does not have it" };

const removed: Note = {
  code: "node_removed",
  severity: "info",
  message: "The node is removed from the repository. This doesn't reset it or shut it down",
};

/** Returns the diff of a node that is added or removed, which reboots nothing. */
function describeWhole({ node }: DesiredNode, documents: readonly DocumentDiff[], notes: readonly Note[]): NodeDiff {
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
