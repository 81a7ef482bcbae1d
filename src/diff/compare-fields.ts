/**
 * Compares the desired and live state of nodes field by field. Values are keyed hashes, so they are safe to store.
 *
 * A field is a config value, such as `machine.sysctls."vm.swappiness"`, or a version. A whole list is one field.
 */

import type { Node } from "../desired/cluster/cluster.ts";
import type { DesiredState } from "../desired/config/desired-node.ts";
import { once } from "../shared/memoize.ts";
import { type Component, componentPlaces, imagePlace } from "../talos/images/kubernetes-images.ts";
import { type ConfigNode, scalarAt } from "../talos/tree/config-node.ts";
import { type ConfigDocument, documentKey, type MachineConfig, resolvedKey } from "../talos/tree/machine-config.ts";
import { Secret } from "../talos/tree/secret.ts";
import { pairDocuments } from "./compare-configs.ts";
import { compareImages } from "./compare-images.ts";
import { componentsOf, desiredVersionOf, readVersion } from "./compare-kubernetes.ts";
import { parseLiveConfig } from "./compare-node.ts";
import { canonicalText } from "./compare-trees.ts";
import type { NodeConfigs } from "./digest-plan.ts";
import { isInstallOf, pendingInstall } from "./install-record.ts";
import type { KeyedHash } from "./keyed-hash.ts";
import { type Leaf, leavesOf } from "./leaves-of.ts";
import { hasProposal } from "./limit-guesses.ts";
import type { LiveNode } from "./live-nodes.ts";

/** The value of a field that isn't set. */
export const unset = "";

/** Returns the text by which a field is compared. It can contain secrets. */
export const leafText = (leaf: Leaf | undefined): string => (leaf ? canonicalText(leaf.value) : unset);

export interface ComparedField {
  /** Identifies the field across all nodes. */
  readonly id: string;
  /** The display name. Redact it before showing it, because it can contain text from the node. */
  readonly name: string;
  readonly part: "talos" | "kubernetes" | "config";
  /** For a version field: the desired release, such as `Talos v1.13.9`. Redact it before showing it. */
  readonly release?: string;
  /** One change of the value can combine several edits, as in a list or free text. */
  readonly isCompound?: boolean;
  /** The desired value, with its secrets resolved. */
  readonly wanted: string;
  /** Like `wanted`, but with references in place of secrets from a store, so only a commit can change this value. */
  readonly written: string;
  /** The active value, followed by the value staged for the next boot if the two differ. */
  readonly live: readonly string[];
}

/** A field before hashing. Its `plainId` and values can contain secrets, so it must not leave this file. */
type PlainField = Omit<ComparedField, "id"> & { readonly plainId: string };

export interface NodeFields {
  readonly node: Node;
  readonly fields: readonly ComparedField[];
}

/**
 * Lists all fields, changed or not, of each node whose desired and live state are both known.
 *
 * @param limitsGuesses may be false only if the result is never shown. See limit-guesses.ts.
 */
export function compareFields(
  configs: readonly NodeConfigs[],
  hash: KeyedHash,
  { limitsGuesses = true } = {},
): readonly NodeFields[] {
  const hashField = createFieldHasher(hash);
  return configs.flatMap(({ desired, live }) =>
    desired && live ? { node: desired.node, fields: listFields(desired, live, limitsGuesses).map(hashField) } : [],
  );
}

/** Checks whether a sync would change the field. */
export const isChange = ({ wanted, live }: ComparedField): boolean => live.some((value) => value !== wanted);

const schematicName = "the schematic";

/** Checks whether the field is the schematic that the node has booted. */
export const isSchematic = ({ name }: ComparedField): boolean => name === schematicName;

/** Checks whether the field describes the booted system, and isn't a part of the config. */
export const isOfSystem = (field: ComparedField): boolean => isSchematic(field) || field.name === versionName("Talos");

const versionName = (of: "Talos" | Component) => `the version of ${of}`;

/** Returns the field for a version that was given in a command, as if Git had specified that version. */
export function versionChange(of: "Talos" | Component, version: string, hash: KeyedHash): ComparedField {
  return createFieldHasher(hash)(versionField(of, version, [unset]));
}

/**
 * Returns a function that hashes the id and values of a field. Hashes are cached, because nodes share most fields.
 * 72 bits are enough, because nobody can search for a collision without the key.
 */
function createFieldHasher(hash: KeyedHash) {
  const cache = new Map<string, string>();
  const shortHash = (text: string) =>
    once(cache, text, () => Buffer.from(hash("field", text), "hex").toString("base64", 0, 9));

  return ({ plainId, ...field }: PlainField): ComparedField => {
    const id = shortHash(plainId);
    const hashValue = (value: string) => (value === unset ? unset : shortHash(`${id} ${value}`));
    const live = [...new Set(field.live)].map(hashValue);
    return { id, ...field, wanted: hashValue(field.wanted), written: hashValue(field.written), live };
  };
}

function listFields(desired: DesiredState, live: LiveNode, limitsGuesses: boolean): readonly PlainField[] {
  const { config, persistent } = parseLiveConfig(desired.node, live);
  const liveConfigs = persistent ? [config, persistent] : [config];

  const guesses = desired.config && limitsGuesses ? findGuesses(desired.config, config) : [];
  const kubernetes = componentsOf({ node: desired.node, config }).flatMap((component) => {
    const wanted = desiredVersionOf(desired, component).desired;
    const running = liveConfigs.map((one) => readVersion(imagePlace(one, component).node) ?? unset);
    // A config without an image asks for Talos' default. With neither a config nor a version, Git asks for nothing.
    return wanted || desired.config ? versionField(component, wanted ?? unset, running) : [];
  });
  return [
    ...talosFields(desired, live),
    ...kubernetes,
    ...(desired.config ? configFields(desired.config, liveConfigs, guesses) : []),
  ];
}

function versionField(of: "Talos" | Component, wanted: string, live: readonly string[]): PlainField {
  const name = versionName(of);
  const [part, product] = of === "Talos" ? (["talos", "Talos"] as const) : (["kubernetes", "Kubernetes"] as const);
  const release = wanted === unset ? undefined : `${product} ${wanted}`;
  return { plainId: name, name, part, release, wanted, written: wanted, live };
}

/**
 * Returns the fields for the Talos version and the schematic. Each defaults to the live value if Git doesn't set it.
 * If no upgrade is needed, the live version is wanted, because a custom build's version can differ from its tag.
 */
function talosFields(desired: DesiredState, live: LiveNode): readonly PlainField[] {
  const image = compareImages(desired, live);
  const { upgrade, desiredVersion = live.version, liveSchematic = unset, desiredSchematic = liveSchematic } = image;
  const needsVersion = upgrade === "version" || upgrade === "version-and-schematic";
  const needsSchematic = upgrade === "schematic" || upgrade === "version-and-schematic";

  const install = pendingInstall(live);
  // Include a staged install of the desired version too, so a later commit doesn't mistake it for a manual change.
  const staged = install && (!isInstallOf(install, desired) || needsVersion) ? [install.version] : [];

  const version = versionField("Talos", desiredVersion, [live.version, ...staged]);
  const name = schematicName;
  const wanted = needsSchematic ? desiredSchematic : liveSchematic;
  return [
    needsVersion ? version : { ...version, wanted: live.version },
    { plainId: name, name, part: "talos", wanted, written: desiredSchematic, live: [liveSchematic] },
  ];
}

const partByImageField = new Map<string, PlainField["part"]>([
  ["machine.install.image", "talos"],
  ["UnattendedInstallConfig installer.image", "talos"],
  ...Object.values(componentPlaces)
    .flatMap(({ kind, section }) => [`${kind} image`, `${section}.image`])
    .map((name) => [name, "kubernetes"] as const),
]);

/** Lists a pull request's documents without a live counterpart. Their names could be guesses at a secret name. */
function findGuesses(desired: MachineConfig, live: MachineConfig): readonly ConfigDocument[] {
  const pairs = pairDocuments(desired, live);
  return desired.documents.filter((one) => !pairs.has(one) && hasProposal(one.root.entries.get("name")));
}

/** @param liveConfigs the node's active config, followed by its config on disk if the two differ */
function configFields(
  { documents }: MachineConfig,
  liveConfigs: readonly MachineConfig[],
  guesses: readonly ConfigDocument[],
): readonly PlainField[] {
  // A guess gets an id that no live field has, so a right guess looks the same as a wrong one.
  const desiredLeaves = leavesOf(documents, (one) =>
    guesses.includes(one) ? `guess ${documentKey(one.id)}` : resolvedKey(one),
  );
  const liveLeaves = liveConfigs.map((config) => leavesOf(config.documents, resolvedKey));

  // The desired leaves come last, so `value` is the desired value whenever there is one.
  const allLeaves = new Map([...liveLeaves, desiredLeaves].flatMap((side) => [...side]));
  const fields = [...allLeaves].map(([id, { name, value }]) => {
    const wanted = leafText(desiredLeaves.get(id));
    const live = liveLeaves.map((side) => leafText(side.get(id)));
    const field = {
      plainId: id,
      name,
      part: partByImageField.get(name) ?? "config",
      wanted,
      live,
      written: wanted === unset ? unset : writtenText(value),
    };
    return { ...field, isCompound: wanted !== unset && canCombineEdits(value, field) };
  });
  return [
    ...fields,
    ...documents.filter((one) => !guesses.includes(one)).flatMap((one) => secretNameField(one, liveConfigs)),
  ];
}

/** Returns false only for a single word or number, and for an image of which at most the version changes. */
function canCombineEdits(value: ConfigNode, { part, wanted, live }: PlainField): boolean {
  if (value.kind !== "scalar" || value.value instanceof Secret) return true;

  if (part === "config") return /\W/.test(value.text);

  // The other parts are images, quoted by `canonicalText`: `"registry.k8s.io/kube-proxy:v1.34.3"`.
  const withoutTag = (image: string) => image.replace(/:v[\d.]+"$/, "");
  return live.some((image) => withoutTag(image) !== withoutTag(wanted));
}

/**
 * Returns an extra field for a document's name, if the name comes from a secret store.
 *
 * For example, a RegistryAuthConfig has `name: ak://talos/REGISTRY`, and someone changes that secret. The ids of the
 * document's fields contain the name, so they all look as if a commit had added them. The id of the extra field
 * contains only the reference. The field therefore differs from the node without a commit, and the sync requires
 * confirmation.
 */
function secretNameField(document: ConfigDocument, liveConfigs: readonly MachineConfig[]): readonly PlainField[] {
  const name = scalarAt(document.root, "name");
  if (!(name?.value instanceof Secret) || !name.value.references.some(isFromStore)) return [];

  const wanted = resolvedKey(document);
  const live = liveConfigs.map(({ documents }) => (documents.map(resolvedKey).includes(wanted) ? wanted : unset));
  const written = writtenText(name);
  const { kind } = document.id;
  return [{ plainId: `${kind} ${written}`, name: `${kind} name`, part: "config", wanted, written, live }];
}

/** Writes a tree as `canonicalText` does, but without the values that come from a secret store. */
function writtenText(node: ConfigNode): string {
  if (node.kind === "list") return `[${node.items.map(writtenText)}]`;
  if (node.kind === "map") {
    return `{${[...node.entries].map(([key, value]) => `${JSON.stringify(key)}:${writtenText(value)}`).sort()}}`;
  }
  if (!(node.value instanceof Secret) || !node.value.references.some(isFromStore)) return canonicalText(node);

  const pieces = node.value.revealPieces();
  const isSplit = pieces.some(({ reference }) => reference);
  // If no piece is marked as the secret, any of the text can come from the store.
  if (!isSplit) return JSON.stringify(node.value.references);
  return JSON.stringify(pieces.map(({ text, reference }) => (reference && isFromStore(reference) ? reference : text)));
}

/** Checks for a reference to an external store. SOPS doesn't count, because its values only change with a commit. */
const isFromStore = (reference: string) => !reference.includes("ref+sops:");
