/** Rules for changes that can expose a secret. */
import { posix } from "node:path";
import { unescape as percentDecode } from "node:querystring";
import type { ClusterKeys } from "../../desired/config/desired-node.ts";
import { findField } from "../../talos/fields/find-field.ts";
import { type ConfigNode, type ConfigPath, childrenOf, type ScalarNode } from "../../talos/tree/config-node.ts";
import type { DocumentId, MachineConfig } from "../../talos/tree/machine-config.ts";
import { hasPlaceholder } from "../../talos/tree/placeholder.ts";
import { Secret } from "../../talos/tree/secret.ts";
import { compareConfigs } from "../compare-configs.ts";
import { listKeptLines } from "../compare-forms.ts";
import { resolvesFromGit } from "../limit-guesses.ts";
import { documentPlace, isInProgram, placeBelow } from "../redaction/classify-path.ts";
import type { ConfigPair, ConfigRule } from "./config-rule.ts";
import { nameReference, writtenPieces } from "./read-host.ts";
import { valuesAt, type WatchedValue, withDocumentPlaces } from "./watched-value.ts";

/** The tokens that every node has. */
const tokenPlaces = ["machine.token", "cluster.token", "cluster.secret"];

/** The private keys that only control plane nodes need. */
const keyPlaces = [
  ...["machine.ca.key", "cluster.ca.key", "cluster.etcd.ca.key", "cluster.aggregatorCA.key"],
  ...["cluster.serviceAccount.key", "cluster.secretboxEncryptionSecret", "cluster.aescbcEncryptionSecret"],
  ...["KubeAPIServerCAConfig:issuingCA.key", "KubeAggregatorCAConfig:issuingCA.key", "EtcdCAConfig:issuingCA.key"],
  ...["secretbox", "aescbc", "aesgcm"].map(
    (provider) => `KubeEtcdEncryptionConfig:config.resources.*.providers.*.${provider}.keys.*.secret`,
  ),
];

/** The places of the cluster's keys and tokens, in the syntax of `valuesAt`. */
export const clusterKeyPlaces = [...tokenPlaces, ...keyPlaces];

const idPlaces = withDocumentPlaces(["cluster.id"]);

export const unreadableRule: ConfigRule = {
  change: "An unreadable encrypted value in a changed manifest, file or pod",
  reason: "Anyone with the public key can write it, and it can add whole lines. Decrypt it before you approve.",
  find: findUnreadable,
};

export const secretRules: readonly ConfigRule[] = [
  {
    consent: "access",
    change: "A cluster key outside its usual field",
    reason: "With one of the cluster's keys or tokens, anyone can join the cluster or take it over.",
    find: (pair) => listChanged(pair).filter(isClusterKey(pair)).map(toValue),
  },
  {
    change: "A secret in a new place",
    reason: "The node may send the secret to another host, or show it to more people.",
    find: findNewSecrets,
  },
  unreadableRule,
];

/**
 * Collects the cluster's own keys and tokens.
 *
 * @param written configs from Git, which give their references
 * @param live configs of nodes, which give their values
 */
export function collectKeys(written: readonly MachineConfig[], live: readonly MachineConfig[] = []): ClusterKeys {
  const read = (config: MachineConfig) => valuesAt(config, ...clusterKeyPlaces).map(({ node }) => node);
  const references = written
    .flatMap(read)
    .flatMap(writtenPieces)
    .flatMap(({ reference }) => reference ?? []);
  const values = live.flatMap(read).flatMap((node) => (node.kind === "scalar" ? node.text : []));
  return {
    references: [...new Set(references)],
    values: [...new Set(values)].map((value) => new Secret(value, [])),
  };
}

/** One reference in a config. */
interface SecretUse {
  readonly id: DocumentId;
  readonly path: ConfigPath;
  readonly node: ScalarNode;
  readonly reference: string;
  /** What the reference resolves to. Offline, the reference itself. */
  readonly text: string;
  /** The live value that this one replaces. */
  readonly replaces?: ConfigNode;
}

/** Lists the references in the values that change, apart from those in the fields for the cluster's keys. */
function listChanged({ live, desired, role }: ConfigPair): readonly SecretUse[] {
  const expectedPlaces = withDocumentPlaces(role === "worker" ? tokenPlaces : clusterKeyPlaces);
  const uses = compareConfigs(desired, live).flatMap(({ id, changes }) =>
    changes.flatMap((change) =>
      listUses(id, change.desired, change.path).map((use) => ({ ...use, replaces: change.live })),
    ),
  );
  return uses.filter((use) => !expectedPlaces.includes(placeOf(use)));
}

function listUses(id: DocumentId, node: ConfigNode | undefined, path: ConfigPath): readonly SecretUse[] {
  if (node === undefined) return [];
  if (node.kind !== "scalar")
    return [...childrenOf(node)].flatMap(([step, child]) => listUses(id, child, [...path, step]));

  return writtenPieces(node).flatMap(({ text, reference }) =>
    reference === undefined || hasPlaceholder(reference) ? [] : { id, path, node, reference, text },
  );
}

/** Returns the place of a reference, in the syntax of `valuesAt`. */
function placeOf({ id, path }: SecretUse): string {
  const steps = path.map((step) => (typeof step === "number" ? "*" : step)).join(".");
  return id.kind === undefined ? steps : `${id.kind}:${steps}`;
}

function toValue({ id, path, node, reference }: SecretUse): WatchedValue {
  return { text: "", place: "", at: { id, path }, origin: node.origin, subject: nameReference(reference) };
}

/** The shortest key to search for. A shorter key could occur in another secret by chance. */
const minKeyLength = 16;

/**
 * Returns a test for whether a reference points to one of the cluster's keys or tokens.
 * Values are compared too, because a store can have two names for one secret, such as a title and an id.
 */
function isClusterKey({ live, desired, keys }: ConfigPair): (use: SecretUse) => boolean {
  const references = [...collectKeys([live, desired]).references, ...(keys?.references ?? [])].map(secretPath);
  const encoded = (keys?.values ?? []).map((key) => key.reveal()).filter(({ length }) => length >= minKeyLength);
  // The filter `b64dec` turns a key into PEM.
  const values = encoded.flatMap((value) => [value, Buffer.from(value, "base64").toString()]);

  return ({ reference, text }) => {
    const path = secretPath(reference);
    if (references.some((key) => key.startsWith(path) || path.startsWith(key))) return true;
    // Comparing a key with a value that a pull request controls could confirm a guess.
    return !resolvesFromGit(reference) && values.some((value) => text.includes(value));
  };
}

/**
 * Normalizes a reference to a path, so that the path of a JSON secret is a prefix of the paths of its keys.
 * For example, `ak://Talos/keys.json#/ca` becomes `ak/talos/keys/ca/`.
 *
 * For SOPS, only the key path counts: a file can be copied, but a value only decrypts under its original key path.
 */
function secretPath(reference: string): string {
  const [, scheme = "", path = ""] = /^(?:ref\+)?(.*?):\/\/(.*)/s.exec(nameReference(reference)) ?? [];
  const isSops = scheme === "sops";
  const steps = percentDecode(isSops ? (path.split("#")[1] ?? "") : path)
    .toLowerCase()
    .split(/[/#:]/);
  const names = steps.filter((step) => !/^\.?$/.test(step) && !(isSops && /^\d+$/.test(step)));
  return `${scheme}/${posix.join(...names.map((name) => name.replace(/\.json$/, "")))}/`;
}

/** Finds references that are used in a new place, except for cluster keys, certificates and the cluster ID. */
function findNewSecrets(pair: ConfigPair): readonly WatchedValue[] {
  const isKey = isClusterKey(pair);
  const isIdentity = (use: SecretUse) =>
    idPlaces.includes(placeOf(use)) || findField(use.id.kind, use.path)?.shown === "certificate";
  const uses = listChanged(pair).filter((use) => !isKey(use) && !isIdentity(use));
  if (uses.length === 0) return [];

  const [inBase, inTrusted] = [placesIn(pair.live), pair.trusted && placesIn(pair.trusted)];
  const unchangedLines = listKeptLines(pair.desired, pair.live);
  const isExistingUse = (use: SecretUse) => {
    if (inBase.has(keyOf(use)) || unchangedLines.has(use.node.origin)) return true;
    if (use.replaces?.kind !== "scalar") return false;
    // A live config has no references, and searching its value could confirm a guess. For a pull request, check the
    // trusted config from Git instead.
    if (inTrusted) return inTrusted.has(keyOf(use));
    return use.node.value instanceof Secret && use.replaces.text.includes(use.text);
  };
  return uses.filter((use) => !isExistingUse(use)).map(toValue);
}

/**
 * Finds new SOPS-encrypted values in manifests, files and pods.
 *
 * Only Git can show that such a value is unchanged. A live config has no references, and searching its values could
 * confirm a guess.
 */
function findUnreadable(pair: ConfigPair): readonly WatchedValue[] {
  const isInProgramField = ({ id, path }: SecretUse) => isInProgram(path.reduce(placeBelow, documentPlace(id)));
  const uses = listChanged(pair).filter((use) => use.reference.startsWith("ref+sops:") && isInProgramField(use));
  if (uses.length === 0) return [];

  const inBase = new Set(
    pair.live.documents.flatMap(({ id, root }) => listUses(id, root, [])).map((use) => use.reference),
  );
  const unchangedLines = listKeptLines(pair.desired, pair.live);
  return uses.filter(({ reference, node }) => !inBase.has(reference) && !unchangedLines.has(node.origin)).map(toValue);
}

function placesIn({ documents }: MachineConfig): ReadonlySet<string> {
  return new Set(documents.flatMap(({ id, root }) => listUses(id, root, [])).map(keyOf));
}

/** Identifies a secret and its place. Editing an encrypted value or renaming its file doesn't change the result. */
function keyOf(use: SecretUse): string {
  return JSON.stringify([nameReference(use.id.name ?? ""), placeOf(use), secretPath(use.reference)]);
}
