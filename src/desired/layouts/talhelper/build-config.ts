/**
 * Builds the config that talhelper would generate for one node in talconfig.yaml.
 *
 * Until the last step, a secret variable is a mark: a token with its name that survives merging (see variables.ts).
 */

import type { Note } from "../../../shared/errors.ts";
import { generateConfig } from "../../../talos/generate/generate-config.ts";
import type { SecretsBundle } from "../../../talos/generate/secrets-bundle.ts";
import { applyPatches } from "../../../talos/merge/apply-patches.ts";
import { readPatchDocuments } from "../../../talos/merge/parse-patch.ts";
import { buildMap } from "../../../talos/tree/build-map.ts";
import {
  type ConfigNode,
  type ConfigPath,
  mapChildren,
  mapScalars,
  nodeAt,
  scalarAt,
  withText,
} from "../../../talos/tree/config-node.ts";
import { documentId, type MachineConfig } from "../../../talos/tree/machine-config.ts";
import { refusal, startPositionOf } from "../../config/remarks.ts";
import { adaptReferences } from "../../sops/adapt-references.ts";
import { requiredAt } from "../topf/topf-file.ts";
import { fieldPatches } from "./field-patches.ts";
import { type TalhelperNode, withNodeValues } from "./read-node.ts";
import { type Patch, type PatchEntry, type PatchScope, readPatch } from "./read-patch.ts";
import { flagAt, type Talconfig, talconfigItemsAt } from "./talconfig.ts";
import { hasMark } from "./variables.ts";
import { kubernetesVersion, talosVersion, versionContract } from "./versions.ts";

/** A patch, with the configs before and after applying it. Both configs still contain marks. */
export interface PatchStep {
  readonly patch: Patch;
  readonly before: MachineConfig;
  readonly after: MachineConfig;
  readonly notes: readonly Note[];
}

/** talhelper merges with the Talos library that it was built with. */
const mergeRules = { talosVersion: "v1.14.0" };

/** Builds a node's config as talhelper would, with references for secrets. Patch errors go to `talconfig.remarks`. */
export async function buildConfig(
  node: TalhelperNode,
  bundle: SecretsBundle,
  talconfig: Talconfig,
): Promise<{ readonly config: MachineConfig; readonly steps: readonly PatchStep[] }> {
  const { remarks } = talconfig;
  const steps: PatchStep[] = [];
  let config = generate(node, bundle, talconfig);
  const apply = (patch: Patch) => {
    const step = applyPatch(config, patch, talconfig);
    steps.push(step);
    config = step.after;
  };

  // Later patches override earlier ones, so the user's patches come after those that are converted from fields.
  await remarks.attempt(node.declaration, async () => (await fieldPatches(node, talconfig)).forEach(apply));
  await remarks.attempt(node.declaration, () => legacyFieldPatches(node, talconfig).forEach(apply));
  for (const source of patchEntries(node, talconfig.root))
    await remarks.attempt(source.entry, async () => apply(await readPatch(source, node, talconfig)));

  return { config: await withoutMarks(config, node, talconfig), steps };
}

function generate({ role, image }: TalhelperNode, bundle: SecretsBundle, talconfig: Talconfig): MachineConfig {
  const { root, file, variables } = talconfig;
  const endpoint = requiredAt(root, "endpoint", scalarAt);
  return generateConfig({
    role,
    bundle,
    talosVersion: versionContract(talconfig),
    kubernetesVersion: kubernetesVersion(talconfig),
    clusterName: requiredAt(root, "clusterName", scalarAt),
    endpoint: withText(endpoint, variables.withReferences(endpoint.text)),
    installImage: withText(talosVersion(talconfig), image),
    origin: { file },
  });
}

function applyPatch(before: MachineConfig, patch: Patch, talconfig: Talconfig): PatchStep {
  const documents = patch.documents.map((root) => withPlainKeys(root, talconfig));
  const parsed = readPatchDocuments(documents, documents[0]?.origin?.file ?? talconfig.file);
  const isJsonPatch = parsed.kind !== "strategic";
  const untouchedDocuments = isJsonPatch ? before.documents.slice(1) : [];
  if (untouchedDocuments.length > 0)
    talconfig.remarks.warn(
      "patch_outdated",
      documents[0] ?? {},
      "The latest talhelper rejects this JSON patch, because the config has several documents. It is applied to the first document",
      "Write it as a strategic merge patch.",
    );

  const target = { documents: before.documents.filter((document) => !untouchedDocuments.includes(document)) };
  const { config, notes } = applyPatches(target, [parsed], mergeRules);
  return { patch, before, after: { documents: [...config.documents, ...untouchedDocuments] }, notes };
}

/** Throws if a map key contains a secret or unset variable. An offline diff uses a stand-in word instead. */
function withPlainKeys(node: ConfigNode, talconfig: Talconfig): ConfigNode {
  if (node.kind === "scalar") return node;
  if (node.kind === "list") return mapChildren(node, (item) => withPlainKeys(item, talconfig));

  const entries = [...node.entries].map(([key, child]) => {
    if (hasMark(key) && !talconfig.allowsPlaceholders)
      throw refusal(
        { origin: startPositionOf(child) },
        "A key needs a variable that is encrypted or not set",
        "Set the variable in talenv.yaml. Only values can be secrets.",
      );
    return [talconfig.variables.withStandIns(key), withPlainKeys(child, talconfig)] as const;
  });
  return { ...node, entries: new Map(entries) };
}

/**
 * Converts the fields that only older versions of talhelper support into patches, for an offline diff.
 *
 * Throws outside an offline diff, because only the user knows whether those fields were applied to the nodes.
 */
function legacyFieldPatches({ declaration, section }: TalhelperNode, talconfig: Talconfig): readonly Patch[] {
  const toPatch = (map: ConfigNode | undefined, key: string): readonly Patch[] => {
    const value = nodeAt(map, key);
    if (value === undefined) return [];

    const place = { origin: startPositionOf(value) };
    if (!talconfig.allowsPlaceholders)
      throw refusal(place, `talhelper no longer supports ${key}`, "Move it to patches or schematic.");

    const origin = place.origin ?? { file: talconfig.file };
    const root = key === "extensions" ? buildMap({ machine: { install: { extensions: value } } }, origin) : value;
    return [{ scope: "node", documents: [root], sources: [value] }];
  };

  const keys = ["extensions", "inlinePatch", "configPatches"];
  return [declaration, section].flatMap((map) => keys.flatMap((key) => toPatch(map, key)));
}

/** Lists a node's patches and extra manifests in the order in which they are applied. */
function patchEntries({ declaration, section }: TalhelperNode, root: ConfigNode): readonly PatchEntry[] {
  const entriesAt = (map: ConfigNode | undefined, key: string, scope: PatchScope) =>
    talconfigItemsAt(map, key).map((entry) => ({ entry, scope, isManifest: key === "extraManifests" }));
  // An override flag drops the role's list only if the node has a list of its own.
  const inherited = (key: string, overrideFlag: string) =>
    flagAt(declaration, overrideFlag) && nodeAt(declaration, key) ? [] : entriesAt(section, key, "role");
  return [
    ...inherited("patches", "overridePatches"),
    ...entriesAt(declaration, "patches", "node"),
    ...entriesAt(root, "patches", "all"),
    ...entriesAt(declaration, "extraManifests", "node"),
    ...inherited("extraManifests", "overrideExtraManifests"),
  ];
}

/** Replaces the remaining marks in a config with values and secret references. */
async function withoutMarks(
  { documents }: MachineConfig,
  node: TalhelperNode,
  talconfig: Talconfig,
): Promise<MachineConfig> {
  const { variables, allowsPlaceholders } = talconfig;
  const expand = (text: string, path: ConfigPath) => {
    const nodeText = withNodeValues(text, node, talconfig);
    // The install image is read before secrets are resolved, so it can't have a reference.
    const isImage = path.join(".") === "machine.install.image";
    return isImage && allowsPlaceholders ? variables.withPlaceholders(nodeText) : variables.withReferences(nodeText);
  };

  const roots = documents.map(({ root }) =>
    mapScalars(root, (value, path) => (hasMark(value.text) ? withText(value, expand(value.text, path)) : value)),
  );
  const adapted = await adaptReferences(roots, talconfig);
  return { documents: adapted.flatMap((root) => (root.kind === "map" ? { id: documentId(root), root } : [])) };
}
