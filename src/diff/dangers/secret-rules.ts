/**
 * Rules for changes that can expose a secret.
 *
 * A *reference* points into a secret store, such as `op://talos/ca/key`. A *place* is a field's path, with `*` for any
 * list index. `live` only has references in an offline diff, where it is the base revision. A node has plain values.
 *
 * A finding is published, so it must not depend on whether a secret equals text that a pull request controls.
 * Otherwise, the author could use the finding to *confirm a guess*.
 */

import { posix } from "node:path";
import { unescape as percentDecode } from "node:querystring";
import type { ClusterKeys } from "../../desired/config/desired-node.ts";
import { findField } from "../../talos/fields/find-field.ts";
import { resolvesFromGit } from "../../talos/references/find-references.ts";
import { type ConfigNode, type ConfigPath, type ScalarNode, scalarsWithPaths } from "../../talos/tree/config-node.ts";
import type { DocumentId, MachineConfig } from "../../talos/tree/machine-config.ts";
import { hasPlaceholder } from "../../talos/tree/placeholder.ts";
import { Secret } from "../../talos/tree/secret.ts";
import { compareConfigs } from "../compare-configs.ts";
import { listKeptLines } from "../compare-forms.ts";
import { documentPlace, isInProgram, placeBelow } from "../redaction/classify-path.ts";
import type { ConfigPair, ConfigRule } from "./config-rule.ts";
import { nameReference, writtenPieces } from "./read-host.ts";
import { valuesAt, type WatchedValue, withDocumentPlaces } from "./watched-value.ts";

/** The tokens that every node has. */
const tokenPlaces = ["machine.token", "cluster.token", "cluster.secret"];

/** The private keys that only control plane nodes need. */
const privateKeyPlaces = [
  ...["machine.ca.key", "cluster.ca.key", "cluster.etcd.ca.key", "cluster.aggregatorCA.key"],
  ...["cluster.serviceAccount.key", "cluster.secretboxEncryptionSecret", "cluster.aescbcEncryptionSecret"],
  ...["KubeAPIServerCAConfig:issuingCA.key", "KubeAggregatorCAConfig:issuingCA.key", "EtcdCAConfig:issuingCA.key"],
  ...["secretbox", "aescbc", "aesgcm"].map(
    (provider) => `KubeEtcdEncryptionConfig:config.resources.*.providers.*.${provider}.keys.*.secret`,
  ),
];

/** The places of the cluster's keys and tokens, in the syntax of `valuesAt`. */
export const clusterKeyPlaces = [...tokenPlaces, ...privateKeyPlaces];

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
    find: (pair) => listChangedUses(pair).filter(createClusterKeyTest(pair)).map(toWatchedValue),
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

/** Lists the references in changed values, except in the fields for the keys and tokens that the node's role needs. */
function listChangedUses({ live, desired, role }: ConfigPair): readonly SecretUse[] {
  const expectedPlaces = withDocumentPlaces(role === "worker" ? tokenPlaces : clusterKeyPlaces);
  const uses = compareConfigs(desired, live).flatMap(({ id, changes }) =>
    changes.flatMap((change) =>
      listUses(id, change.desired, change.path).map((use) => ({ ...use, replaces: change.live })),
    ),
  );
  return uses.filter((use) => !expectedPlaces.includes(placeOf(use)));
}

function listUses(id: DocumentId, tree: ConfigNode | undefined, treePath: ConfigPath): readonly SecretUse[] {
  return scalarsWithPaths(tree, treePath).flatMap(({ node, path }) =>
    writtenPieces(node).flatMap(({ text, reference }) =>
      reference === undefined || hasPlaceholder(reference) ? [] : { id, path, node, reference, text },
    ),
  );
}

/** Returns the place of a reference, in the syntax of `valuesAt`. */
function placeOf({ id, path }: SecretUse): string {
  const steps = path.map((step) => (typeof step === "number" ? "*" : step)).join(".");
  return id.kind === undefined ? steps : `${id.kind}:${steps}`;
}

function toWatchedValue({ id, path, node, reference }: SecretUse): WatchedValue {
  return { text: "", place: "", at: { id, path }, origin: node.origin, subject: nameReference(reference) };
}

/** The shortest key to search for. A shorter key could occur in another secret by chance. */
const minKeyLength = 16;

/**
 * Returns a test for whether a reference points to one of the cluster's keys or tokens.
 * Values are compared too, because a store can have two names for one secret, such as a title and an id.
 */
function createClusterKeyTest({ live, desired, keys }: ConfigPair): (use: SecretUse) => boolean {
  const keyPaths = [...collectKeys([live, desired]).references, ...(keys?.references ?? [])].map(secretPath);
  const encoded = (keys?.values ?? []).map((key) => key.reveal()).filter(({ length }) => length >= minKeyLength);
  // The filter `b64dec` turns a key into PEM.
  const values = encoded.flatMap((value) => [value, Buffer.from(value, "base64").toString()]);

  return ({ reference, text }) => {
    const path = secretPath(reference);
    const overlapsKey = keyPaths.some((keyPath) => keyPath.startsWith(path) || path.startsWith(keyPath));
    if (overlapsKey) return true;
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
  const steps = scheme === "sops" ? sopsKeySteps(path) : splitSteps(path);
  const names = steps.map((step) => step.replace(/\.json$/, "")).filter(Boolean);
  return `${scheme}/${posix.normalize(names.join("/"))}/`;
}

/** Returns the keys after the `#`, without list indexes. */
function sopsKeySteps(path: string): readonly string[] {
  const [, keyPath = ""] = path.split("#");
  return splitSteps(keyPath).filter((step) => !/^\d+$/.test(step));
}

function splitSteps(path: string): readonly string[] {
  const steps = percentDecode(path).toLowerCase().split(/[/#:]/);
  return steps.filter((step) => step !== "" && step !== ".");
}

/** Finds references that are used in a new place, except for cluster keys, certificates and the cluster ID. */
function findNewSecrets(pair: ConfigPair): readonly WatchedValue[] {
  const isClusterKey = createClusterKeyTest(pair);
  const isPublic = (use: SecretUse) => idPlaces.includes(placeOf(use)) || isCertificate(use);
  const uses = listChangedUses(pair).filter((use) => !isClusterKey(use) && !isPublic(use));
  if (uses.length === 0) return [];

  const baseUses = new Set(listAllUses(pair.live).map(identifyUse));
  const defaultBranchUses = pair.trusted && new Set(listAllUses(pair.trusted).map(identifyUse));
  const unchangedLines = listKeptLines(pair.desired, pair.live);
  const isExistingUse = (use: SecretUse) => {
    if (baseUses.has(identifyUse(use)) || unchangedLines.has(use.node.origin)) return true;
    if (use.replaces?.kind !== "scalar") return false;

    // The value is edited, and may have held this secret before. For a pull request, which is when `trusted` is set,
    // searching the live value could confirm a guess. Check the default branch instead.
    if (defaultBranchUses) return defaultBranchUses.has(identifyUse(use));
    const isResolved = use.node.value instanceof Secret;
    return isResolved && use.replaces.text.includes(use.text);
  };
  return uses.filter((use) => !isExistingUse(use)).map(toWatchedValue);
}

/** Checks whether the reference is in a field for a certificate, or in a list of certificates. */
function isCertificate({ id, path }: SecretUse): boolean {
  return path.some((_, index) => findField(id.kind, path.slice(0, index + 1))?.shown === "certificate");
}

/**
 * Finds new SOPS-encrypted values in manifests, files and pods.
 *
 * Only Git can show that such a value is unchanged. A live config has no references, and searching its values could
 * confirm a guess.
 */
function findUnreadable(pair: ConfigPair): readonly WatchedValue[] {
  const isInProgramField = ({ id, path }: SecretUse) => isInProgram(path.reduce(placeBelow, documentPlace(id)));
  const uses = listChangedUses(pair).filter((use) => use.reference.startsWith("ref+sops:") && isInProgramField(use));
  if (uses.length === 0) return [];

  const inBase = new Set(listAllUses(pair.live).map(({ reference }) => reference));
  const unchangedLines = listKeptLines(pair.desired, pair.live);
  return uses
    .filter(({ reference, node }) => !inBase.has(reference) && !unchangedLines.has(node.origin))
    .map(toWatchedValue);
}

function listAllUses({ documents }: MachineConfig): readonly SecretUse[] {
  return documents.flatMap(({ id, root }) => listUses(id, root, []));
}

/** Identifies a secret and its place. Editing an encrypted value or renaming its file doesn't change the result. */
function identifyUse(use: SecretUse): string {
  return JSON.stringify([nameReference(use.id.name ?? ""), placeOf(use), secretPath(use.reference)]);
}
