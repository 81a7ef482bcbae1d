import { isReference, resolvesFromGit } from "../../talos/references/find-references.ts";
import { type ConfigNode, childrenOf, type ScalarNode } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { Secret } from "../../talos/tree/secret.ts";
import { SubtreeCache } from "../../talos/tree/subtree-cache.ts";
import { documentPlace, namingKeys, type Place, placeBelow, placeholderKind } from "./classify-path.ts";
import { valueKey } from "./config-sources.ts";
import type { KnownSecrets } from "./known-secrets.ts";
import { isNamedSecret } from "./looks-secret.ts";
import { piecesOf, scalarText, writtenText } from "./placeholders.ts";
import { argumentSecrets } from "./redact-unknown.ts";
import { urlSecrets } from "./redact-url.ts";

/** Learns the values of a live or approved config that must not appear anywhere else. */
export function learnConfig(config: MachineConfig, secrets: KnownSecrets): void {
  allowImageDigests(config, secrets);
  visitNewScalars(config, secrets.learnedTrees, (node, place) => {
    if (!(node.value instanceof Secret)) return learnPlainValue(node, place, secrets);

    learnSecret(scalarText(node), place, secrets);
    for (const { text, reference } of piecesOf(node)) if (reference !== undefined) learnSecret(text, place, secrets);
  });
}

/**
 * Learns the resolved secrets of an unapproved config.
 *
 * Its author can encrypt any value for `ref+sops`. So a value from the repository is only recorded as proposed, and
 * isn't redacted from messages, unless a node already has it at the same place.
 *
 * Call `learnConfig` for the live configs first, because it fills `secrets.liveValues`.
 */
export function learnProposed(config: MachineConfig, secrets: KnownSecrets): void {
  visitNewScalars(config, new SubtreeCache(), (node, place) => {
    for (const { text, reference } of piecesOf(node)) {
      if (reference === undefined) continue;

      const isLive = secrets.liveValues.has(valueKey(scalarText(node), place));
      if (resolvesFromGit(reference) && !isLive) secrets.addProposed(text);
      else learnSecret(text, place, secrets);
    }
  });
}

/** Marks the digests and schematic ids in a config's images as public. */
export function allowImageDigests(config: MachineConfig, secrets: KnownSecrets): void {
  visitNewScalars(config, secrets.searchedTrees, (node, { key }) => {
    if (key === "image") for (const [digest] of writtenText(node).matchAll(imageDigest)) secrets.addPublic(digest);
  });
}

/** Visits each scalar with its place, but skips subtrees that were already visited at the same place. */
function visitNewScalars(
  { documents }: MachineConfig,
  visited: SubtreeCache<void>,
  visit: (node: ScalarNode, place: Place) => void,
): void {
  const walk = (node: ConfigNode, place: Place): void => {
    visited.get(node, `${place.class} ${place.path}`, () => {
      if (node.kind === "scalar") visit(node, place);
      for (const [step, child] of childrenOf(node)) walk(child, placeBelow(place, step));
    });
  };

  for (const { root, id } of documents) walk(root, documentPlace(id));
}

function learnSecret(value: string, place: Place, secrets: KnownSecrets): void {
  // A plain word in an ordinary setting (`clusterName: ak://talos/NAME`) is too common to redact everywhere.
  const isWord = place.class === undefined && /^[A-Za-z]{0,11}$/.test(value);
  secrets.addSecret(value, placeholderKind(place), { key: place.key, isWord });
  for (const credential of urlSecrets(value)) secrets.addSuspect(credential);
  if (place.key === "hostname") secrets.addHostname(value);
}

function learnPlainValue(node: ScalarNode, place: Place, secrets: KnownSecrets): void {
  const text = scalarText(node);
  if (typeof node.value === "boolean" || text === "") return;

  const isFirstTime = secrets.markSeen(text, place.path);
  if (!isFirstTime || isReference(text)) return;

  // A live config has no references. If Git has a reference here instead of this text, assume that it gave the text.
  const wasResolved = secrets.sources.hasReferenceAt(place) && !secrets.sources.hasTrustedValue(text, place);
  if (wasResolved) secrets.liveValues.add(valueKey(text, place));
  if (wasResolved || place.class === "secret") learnSecret(text, place, secrets);
  for (const suspect of suspects(text, place)) secrets.addSuspect(suspect);
}

/** Matches schematic ids and image digests, which notes have to display too. */
const imageDigest = /\b[0-9a-f]{64}\b/g;

/** Returns the parts of a value that may be secret. None in a `secret` field, whose value is learned as a whole. */
function suspects(text: string, place: Place): readonly string[] {
  switch (place.class) {
    case "text":
      return [text, ...urlSecrets(text)];
    case "opaque":
      return namingKeys.has(place.key) ? [] : [text, ...urlSecrets(text)];
    case "url":
      return urlSecrets(text);
    case "arguments":
      return argumentSecrets(text, place.key);
    case undefined:
      return isNamedSecret(place.key, text) ? [text] : urlSecrets(text);
    case "secret":
    case "certificate":
    case "public":
      return [];
    default:
      return place.class satisfies never;
  }
}
