/** A config comes in, in either form or a mix of both. What Talos makes of it goes out, in the form of documents. */

import { type MapNode, nodeAt, revealTextAt } from "../tree/config-node.ts";
import { type ConfigDocument, documentId, type MachineConfig, rootDocument } from "../tree/machine-config.ts";
import type { FormPair, Source } from "./form.ts";
import { kubernetesForms } from "./kubernetes-forms.ts";
import { linkForms } from "./link-forms.ts";
import { systemForms } from "./system-forms.ts";
import { without } from "./values.ts";

export const formPairs: readonly FormPair[] = [...systemForms, ...linkForms, ...kubernetesForms];

/** No release that has both forms reads these. */
const ignoredFields = [
  "version",
  "persist",
  "machine.features.rbac",
  "machine.features.apidCheckExtKeyUsage",
  "machine.install.bootloader",
  "cluster.apiServer.disablePodSecurityPolicy",
];

/** Lists the pairs by which these configs are compared. */
export function pairsFor(...configs: readonly MachineConfig[]): readonly FormPair[] {
  const isUsed = (field: string) => configs.some((config) => nodeAt(rootDocument(config)?.root, field) !== undefined);
  return formPairs.filter(({ isLossy, fields }) => !isLossy || fields.some(isUsed));
}

/**
 * Rewrites a config so that two configs are equal if Talos does the same with them, whichever form they have.
 * The result has Talos' defaults and isn't a valid config. Its values can be secrets, so only compare them.
 *
 * @param pairs what to rewrite. The rest stays as it is.
 */
export function effectiveConfig(config: MachineConfig, pairs: readonly FormPair[]): MachineConfig {
  const root = rootDocument(config);
  const source = sourceOf(config);

  const read = pairs.filter((pair) => source.isControlPlane || !pair.isControlPlaneOnly);
  const rest = root && {
    ...root,
    root: without(root.root, ...ignoredFields, ...pairs.flatMap(({ fields }) => fields)),
  };
  const kinds = new Set(pairs.flatMap((pair) => pair.kinds));
  const others = config.documents.filter(({ id }) => id.kind !== undefined && !kinds.has(id.kind));
  return { documents: [rest ?? [], read.flatMap((pair) => pair.read(source)).map(toDocument), others].flat() };
}

/** Reads the settings of one kind of document, with Talos' defaults, in whichever form the config has them. */
export function effectiveSettings(config: MachineConfig, kind: string): MapNode | undefined {
  return formPairs.find(({ kinds }) => kinds.includes(kind))?.read(sourceOf(config))[0];
}

function sourceOf(config: MachineConfig): Source {
  const root = rootDocument(config)?.root;
  return {
    root,
    isControlPlane: !["worker", "join"].includes(revealTextAt(root, "machine.type") ?? ""),
    documents: (kind) =>
      config.documents.flatMap(({ id, root }) => (id.kind === kind ? without(root, "apiVersion") : [])),
  };
}

const toDocument = (root: MapNode): ConfigDocument => ({ id: documentId(root), root });
