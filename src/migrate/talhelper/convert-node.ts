/** One node of talconfig.yaml comes in. Its patches and the config that talhelper generates for it go out. */
import { findField } from "../../config/fields/find-field.ts";
import { generateConfig } from "../../config/generate/generate-config.ts";
import type { SecretsBundle } from "../../config/generate/secrets-bundle.ts";
import { applyPatches } from "../../config/merge/apply-patches.ts";
import { readPatchDocuments } from "../../config/merge/parse-patch.ts";
import { refusal } from "../../config/remarks.ts";
import { adaptReferences } from "../../config/sops/adapt-references.ts";
import { fieldPatches } from "../../config/talhelper/field-patches.ts";
import { type TalhelperNode, talosVersion, withNodeValues } from "../../config/talhelper/read-node.ts";
import { type Patch, type PatchScope, readPatch, topicOf } from "../../config/talhelper/read-patch.ts";
import {
  entriesOf,
  flagAt,
  type Talconfig,
  talconfigItemsAt,
  talconfigPlainAt,
} from "../../config/talhelper/talconfig.ts";
import { hasMark } from "../../config/talhelper/variables.ts";
import { requiredAt } from "../../config/topf/topf-file.ts";
import { buildMap, type MapData } from "../../config/tree/build-map.ts";
import {
  type ConfigNode,
  childrenOf,
  equalNodes,
  mapScalars,
  nodeAt,
  scalarAt,
  withText,
} from "../../config/tree/config-node.ts";
import { documentId, type MachineConfig } from "../../config/tree/machine-config.ts";
import { checkResult } from "./check-reencoding.ts";
import { splitComments, startPositionOf } from "./comments.ts";

export interface ConvertedNode extends TalhelperNode {
  /** In talhelper's order. */
  readonly patches: readonly Patch[];
  readonly config: MachineConfig;
}

/** talhelper merges with the Talos library that it was built with. */
const mergeRules = { talosVersion: "v1.14.0" };

/** Builds a node's config as talhelper would, and collects its patches. A patch that fails goes to the remarks. */
export async function convertNode(
  node: TalhelperNode,
  bundle: SecretsBundle,
  talconfig: Talconfig,
): Promise<ConvertedNode> {
  const { remarks } = talconfig;
  const patches: Patch[] = [];
  let config = generate(node, bundle, talconfig);

  const apply = (patch: Patch) => {
    patch.documents.forEach(refuseSecretKeys);
    const parsed = readPatchDocuments(patch.documents, patch.documents[0]?.origin?.file ?? talconfig.file);
    const others = parsed.kind === "strategic" ? [] : config.documents.slice(1);
    if (others.length > 0)
      remarks.warn(
        "patch_outdated",
        patch.documents[0] ?? {},
        "The last talhelper refuses this JSON patch, because the config has several documents. It is applied to the first",
        "Your nodes have a config from an older talhelper or talosVersion. Read the live diff before you apply.",
      );

    const target = { documents: config.documents.filter((document) => !others.includes(document)) };
    const next = { documents: [...applyPatches(target, [parsed], mergeRules).config.documents, ...others] };
    if (patch.text.trim() !== "") {
      const strategic = parsed.kind === "strategic" ? patch : toStrategic(patch, config, next, talconfig);
      patches.push(strategic);
    }
    config = next;
  };

  await remarks.attempt(node.declaration, async () => (await fieldPatches(node, talconfig)).forEach(apply));
  for (const source of patchEntries(node, talconfig.root))
    await remarks.attempt(source.entry, async () => apply(await readPatch(source, node, talconfig)));

  checkResult(config, remarks);
  return { ...node, patches, config: await withoutMarks(config, node, talconfig) };
}

function refuseSecretKeys(node: ConfigNode): void {
  for (const [key, child] of childrenOf(node)) {
    if (hasMark(String(key)))
      throw refusal(
        { origin: startPositionOf(child) },
        "A key needs a variable that is encrypted or not set",
        "Set the variable in talenv.yaml. Only values can be secrets.",
      );
    refuseSecretKeys(child);
  }
}

function generate({ role, image }: TalhelperNode, bundle: SecretsBundle, talconfig: Talconfig): MachineConfig {
  const { root, file, variables } = talconfig;
  const version = talosVersion(talconfig);
  const endpoint = requiredAt(root, "endpoint", scalarAt);
  return generateConfig({
    role,
    bundle,
    talosVersion: version,
    kubernetesVersion: requiredAt(root, "kubernetesVersion", talconfigPlainAt),
    clusterName: requiredAt(root, "clusterName", scalarAt),
    endpoint: withText(endpoint, variables.withReferences(endpoint.text)),
    installImage: withText(version, image),
    origin: { file },
  });
}

function patchEntries({ declaration, section }: TalhelperNode, root: ConfigNode) {
  const from = (map: ConfigNode | undefined, key: string, scope: PatchScope) =>
    talconfigItemsAt(map, key).map((entry) => ({ entry, scope, isManifest: key !== "patches" }));
  const inherited = (key: string, override: string) =>
    flagAt(declaration, override) && nodeAt(declaration, key) ? [] : from(section, key, "role");
  return [
    ...inherited("patches", "overridePatches"),
    ...from(declaration, "patches", "node"),
    ...from(root, "patches", "all"),
    ...from(declaration, "extraManifests", "node"),
    ...inherited("extraManifests", "overrideExtraManifests"),
  ];
}

/**
 * Converts a JSON patch to a strategic merge patch.
 *
 * JSON patches don't work with several documents. Their effect is written as deletions, then additions.
 */
function toStrategic(patch: Patch, before: MachineConfig, after: MachineConfig, { comments, file }: Talconfig): Patch {
  const operations = patch.documents.flatMap((list) => (list.kind === "list" ? list.items : []));
  // These could copy a key of a plain secrets bundle into a patch.
  const copy = operations.find((operation) => nodeAt(operation, "from"));
  if (copy) throw refusal(copy, "Cannot convert copy or move in a JSON patch", "Use add and remove.");

  const documents = effectOf(before.documents[0]?.root, after.documents[0]?.root, []).flatMap((data) =>
    data ? buildMap(data, { file }) : [],
  );
  const heading = splitComments(patch.text).flatMap(({ isComment, text }) => (isComment ? `${text}\n` : []));
  return {
    ...patch,
    name: patch.name || topicOf(documents[0]),
    documents,
    text: heading.join("") + comments.encode(documents),
  };
}

/** Returns two patches that turn one map into the other: deletions, then additions. An empty one is undefined. */
function effectOf(
  before: ConfigNode | undefined,
  after: ConfigNode | undefined,
  path: readonly string[],
): readonly (MapData | undefined)[] {
  const old = entriesOf(before);
  const now = entriesOf(after);
  const effects = Object.keys({ ...old, ...now }).map((key) => ({
    key,
    parts: changeOf(old[key], now[key], [...path, key]),
  }));
  return [0, 1].map((index) => {
    const entries = effects.flatMap(({ key, parts }) => (parts[index] ? [[key, parts[index]] as const] : []));
    return entries.length > 0 ? Object.fromEntries(entries) : undefined;
  });
}

/** Returns the deletion and the addition that turn one value into the other. */
function changeOf(
  old: ConfigNode | undefined,
  now: ConfigNode | undefined,
  path: readonly string[],
): readonly MapData[string][] {
  if (equalNodes(old, now)) return [];

  const rule = findField(undefined, path)?.merge;
  const overwrites = (now && rule === "replace") || (now?.kind === "scalar" && now.value);
  if (old === undefined || overwrites) return [undefined, now];
  if (old.kind === "map" && now?.kind === "map") return effectOf(old, now, path);
  if (old.kind === "list" && now?.kind === "list" && !rule) {
    const onlyAppends = old.items.every((item, index) => equalNodes(item, now.items[index]));
    if (onlyAppends) return [undefined, now.items.slice(old.items.length)];
  }
  return [{ $patch: "delete" }, now];
}

async function withoutMarks(
  { documents }: MachineConfig,
  node: TalhelperNode,
  talconfig: Talconfig,
): Promise<MachineConfig> {
  const expand = (text: string) => talconfig.variables.withReferences(withNodeValues(text, node, talconfig));
  const roots = documents.map(({ root }) =>
    mapScalars(root, (value) => (hasMark(value.text) ? withText(value, expand(value.text)) : value)),
  );
  const adapted = await adaptReferences(roots, talconfig);
  return { documents: adapted.flatMap((root) => (root.kind === "map" ? { id: documentId(root), root } : [])) };
}
