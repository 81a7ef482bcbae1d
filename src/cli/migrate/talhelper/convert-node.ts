/** Converts one node of talconfig.yaml to topf patches, and computes the config that the patches must produce. */

import { refusal } from "../../../desired/config/remarks.ts";
import { buildConfig, type PatchStep } from "../../../desired/layouts/talhelper/build-config.ts";
import type { TalhelperNode } from "../../../desired/layouts/talhelper/read-node.ts";
import type { PatchScope } from "../../../desired/layouts/talhelper/read-patch.ts";
import { splitComments } from "../../../desired/layouts/talhelper/split-comments.ts";
import { entriesOf, isEncrypted, type Talconfig } from "../../../desired/layouts/talhelper/talconfig.ts";
import { mark } from "../../../desired/layouts/talhelper/variables.ts";
import { requiredAt } from "../../../desired/layouts/topf/topf-file.ts";
import type { SecretsBundle } from "../../../talos/generate/secrets-bundle.ts";
import { buildMap } from "../../../talos/tree/build-map.ts";
import { type ConfigNode, comparisonKey, nodeAt, scalarAt } from "../../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../../talos/tree/machine-config.ts";
import { parseYaml } from "../../../talos/tree/parse-yaml.ts";
import { checkResult, checkSource } from "./check-reencoding.ts";
import type { Comments } from "./comments.ts";
import { diffMaps } from "./diff-maps.ts";

/** A talconfig, with the comments of its files. */
export interface Source extends Talconfig {
  readonly comments: Comments;
}

export interface TopfPatch {
  /** The file's name, without a number and `.yaml`. */
  readonly name: string;
  /** The widest scope that the patch may have: all nodes, one role or one node. */
  readonly scope: PatchScope;
  /** The patch as YAML, with a placeholder for each variable. See `mark`. */
  readonly text: string;
  readonly documents: readonly ConfigNode[];
}

export interface ConvertedNode extends TalhelperNode {
  /** The patches, in the order in which talhelper applies them. */
  readonly patches: readonly TopfPatch[];
  readonly config: MachineConfig;
}

/** Builds a node's config as talhelper would, and converts its patches. Reports failed patches to `remarks`. */
export async function convertNode(node: TalhelperNode, bundle: SecretsBundle, source: Source): Promise<ConvertedNode> {
  const { remarks, comments } = source;
  checkDeclaration(node);

  const { config, steps } = await buildConfig(node, bundle, source);
  checkResult(config, remarks);

  const patches = imagePatches(node, source);
  for (const step of steps.filter(({ patch }) => patch.text?.trim() !== ""))
    await remarks.attempt(step.patch.sources[0] ?? {}, () => patches.push(convertPatch(step, source)));

  const { id, written } = node.schematic;
  const schematic = { id, text: written && comments.encode([written], [written]) };
  return { ...node, schematic, patches, config };
}

function checkDeclaration({ declaration, host }: TalhelperNode): void {
  const address = requiredAt(declaration, "ipAddress", scalarAt);
  if (address.text.includes(","))
    throw refusal(address, "A node has several addresses", "Write one node for each machine.");

  if (/^\w[\w.-]*$/.test(host)) return;
  throw refusal(
    scalarAt(declaration, "hostname") ?? declaration,
    "Cannot name a folder after this hostname",
    "Write the part before the first dot as plain text.",
  );
}

/** Matches `factory.talos.dev/metal-installer-secureboot/<schematic id>:<version>`. */
const factoryInstaller = /^(.+)\/([\w-]+)-installer(-secureboot)?\/([^/]+)$/;

/** Returns topf's settings for a node's install image, without defaults. Undefined if topf can't describe it. */
export function imageSettings({ image, schematic }: TalhelperNode) {
  const [, factory, platform, secureboot, idAndTag] = factoryInstaller.exec(image) ?? [];
  const topfEndings = [schematic.id, mark(".SchematicID")].map((id) => `${id}:${mark(".TalosVersion")}`);
  if (idAndTag === undefined || !topfEndings.includes(idAndTag)) return undefined;

  const settings: { factory?: string; platform?: string; secureboot?: boolean } = {};
  if (factory !== "factory.talos.dev") settings.factory = factory;
  if (platform !== "metal") settings.platform = platform;
  if (secureboot) settings.secureboot = true;
  return settings;
}

/** Returns a patch that sets the install image, unless topf's own settings can describe the image. */
function imagePatches(node: TalhelperNode, { comments, file }: Source): TopfPatch[] {
  if (imageSettings(node)) return [];

  const image = node.image.replace(node.schematic.id, mark(".SchematicID"));
  const documents = [buildMap({ machine: { install: { image } } }, { file })];
  return [{ name: "install-image", scope: "all", documents, text: comments.encode(documents) }];
}

function convertPatch({ patch, before, after }: PatchStep, source: Source): TopfPatch {
  const { comments, remarks } = source;
  const { scope, documents, sources, text, file } = patch;
  const named = { name: patch.name ?? topicOf(documents[0]), scope, documents };
  if (text === undefined) return { ...named, text: comments.encode(documents, sources) };
  if (file && isEncrypted(text)) return { ...named, text: copyEncrypted(text, file) };

  if (file) checkSource(text, file, remarks);
  const converted = { ...named, text: comments.encode([], sources) + withFinalNewline(text) };
  const isJsonPatch = documents[0]?.kind === "list";
  return isJsonPatch ? toStrategic(converted, before, after, source) : converted;
}

/** Returns a SOPS patch unchanged, because an edit would break its MAC. Throws if the patch has variables. */
function copyEncrypted(text: string, file: string): string {
  const variableOutsideComment = /^[^#]*(\$[\w{$]|\{\{)/;
  const index = text.split("\n").findIndex((line) => variableOutsideComment.test(line));
  if (index < 0) return text;
  throw refusal(
    { origin: { file, line: index + 1 } },
    "An encrypted patch has a variable or a template",
    "Move that part to a plain patch.",
  );
}

/**
 * Appends a missing final newline, unless the YAML's meaning would change.
 *
 * After a block scalar, the newline would become part of the value, so the header `|` or `>` becomes `|-` or `>-`.
 */
function withFinalNewline(text: string): string {
  if (text.endsWith("\n")) return text;

  const meaningOf = (candidate: string) => parseYaml(candidate, { file: "" }).map(comparisonKey).join();
  const upToLastBlockHeader = /^(.*[:-] [|>])\n/s;
  const candidates = [`${text}\n`, `${text.replace(upToLastBlockHeader, "$1-\n")}\n`];
  return candidates.find((candidate) => meaningOf(candidate) === meaningOf(text)) ?? text;
}

/** Names a patch after its kind, or else the first key of its first section, in kebab-case. */
function topicOf(root: ConfigNode | undefined): string {
  const [section] = Object.values(entriesOf(root));
  const name = scalarAt(root, "kind")?.text.replace(/Config$/, "") ?? Object.keys(entriesOf(section))[0] ?? "";
  return name.replace(/(?<=[a-z])(?=[A-Z])|\W+/g, "-").toLowerCase();
}

/**
 * Converts a JSON patch to a strategic merge patch, with one document for deletions and one for additions.
 *
 * Talos rejects JSON patches for multi-document configs. See Talos v1.13.9,
 * pkg/machinery/config/configpatcher/json6902.go.
 */
function toStrategic(
  patch: TopfPatch,
  before: MachineConfig,
  after: MachineConfig,
  { comments, file }: Source,
): TopfPatch {
  const operations = patch.documents.flatMap((list) => (list.kind === "list" ? list.items : []));
  // `copy` and `move` could put a key from an unencrypted secrets bundle into the patch.
  const copy = operations.find((operation) => nodeAt(operation, "from"));
  if (copy) throw refusal(copy, "Cannot convert copy or move in a JSON patch", "Use add and remove.");

  // Deletions must come first, because some values are replaced by deleting them and adding them again.
  const { deletions, additions } = diffMaps(before.documents[0]?.root, after.documents[0]?.root, []);
  const documents = [deletions, additions].flatMap((data) => (data ? buildMap(data, { file }) : []));
  const heading = splitComments(patch.text).flatMap(({ isComment, text }) => (isComment ? `${text}\n` : []));
  return {
    ...patch,
    name: patch.name || topicOf(documents[0]),
    documents,
    text: heading.join("") + comments.encode(documents),
  };
}
