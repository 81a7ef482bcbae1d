/** Computes the effective config: the settings that Talos ends up using, as typed documents. See form.ts. */

import { roleOfType } from "../role.ts";
import { type MapNode, nodeAt, revealTextAt } from "../tree/config-node.ts";
import { type MachineConfig, rootDocument, toDocument } from "../tree/machine-config.ts";
import type { FormPair, Source } from "./form.ts";
import { kubernetesForms } from "./kubernetes-forms.ts";
import { linkForms } from "./link-forms.ts";
import { systemForms } from "./system-forms.ts";
import { without } from "./values.ts";

export const formPairs: readonly FormPair[] = [...systemForms, ...linkForms, ...kubernetesForms];

/**
 * Root document fields that are ignored by every Talos release that supports both forms.
 * Only `persist: false` is rejected. See Talos v1.12.0, pkg/machinery/config/types/v1alpha1/v1alpha1_validation.go.
 */
const ignoredFields = [
  "version",
  "persist",
  "machine.features.rbac",
  "machine.features.apidCheckExtKeyUsage",
  "machine.install.bootloader",
  "cluster.apiServer.disablePodSecurityPolicy",
];

/** Lists the form pairs for comparing these configs. A lossy pair is included only if a config uses its fields. */
export function pairsFor(...configs: readonly MachineConfig[]): readonly FormPair[] {
  const isUsed = (field: string) => configs.some((config) => nodeAt(rootDocument(config)?.root, field) !== undefined);
  return formPairs.filter(({ isLossy, fields }) => !isLossy || fields.some(isUsed));
}

/**
 * Normalizes a config so that equivalent configs are equal, whether they use root fields or typed documents.
 *
 * The result includes Talos' defaults and isn't a valid config. It can contain secrets, so use it only for comparison.
 * @param pairs the settings to normalize. Other settings are left unchanged, except that `ignoredFields` are dropped.
 */
export function effectiveConfig(config: MachineConfig, pairs: readonly FormPair[]): MachineConfig {
  const root = rootDocument(config);
  const source = sourceOf(config);

  // The fields and documents of all `pairs` are removed, so a worker loses the control plane settings that it ignores.
  const pairsForRole = pairs.filter((pair) => source.isControlPlane || !pair.isControlPlaneOnly);
  const remainingRoot = root && {
    ...root,
    root: without(root.root, ...ignoredFields, ...pairs.flatMap(({ fields }) => fields)),
  };
  const kinds = new Set(pairs.flatMap((pair) => pair.kinds));
  const unpairedDocuments = config.documents.filter(({ id }) => id.kind !== undefined && !kinds.has(id.kind));
  const normalized = pairsForRole.flatMap((pair) => pair.read(source)).map(toDocument);
  return { documents: [remainingRoot ?? [], normalized, unpairedDocuments].flat() };
}

/** Returns the effective settings, including defaults and root fields. `kind` must have a `singleDocumentPair`. */
export function effectiveSettings(config: MachineConfig, kind: string): MapNode | undefined {
  return formPairs.find(({ kinds }) => kinds.includes(kind))?.read(sourceOf(config))[0];
}

function sourceOf(config: MachineConfig): Source {
  const root = rootDocument(config)?.root;
  return {
    root,
    isControlPlane: roleOfType(revealTextAt(root, "machine.type")) !== "worker",
    documents: (kind) =>
      config.documents.flatMap(({ id, root }) => (id.kind === kind ? without(root, "apiVersion") : [])),
  };
}
