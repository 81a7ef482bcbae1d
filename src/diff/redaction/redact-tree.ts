/** Copies documents with redacted keys and values, and without origins. */
import type { ConfigNode, ConfigPath, ListNode, MapNode, ScalarNode } from "../../talos/tree/config-node.ts";
import type { DocumentId } from "../../talos/tree/machine-config.ts";
import { Secret } from "../../talos/tree/secret.ts";
import { canonicalText } from "../compare-trees.ts";
import type { DocumentDiff } from "../node-diff.ts";
import { documentPlace, isInProgram, type Place, placeBelow } from "./classify-path.ts";
import { findCertainShapes } from "./find-shapes.ts";
import type { KnownSecrets } from "./known-secrets.ts";
import { asOld, placeholder, replaceRanges, scalarText, showUnknown } from "./placeholders.ts";
import { redactLive } from "./redact-live.ts";
import { redactUnknown } from "./redact-unknown.ts";
import { redactWritten } from "./redact-written.ts";
import type { SafeText, SafeTree } from "./redacted.ts";

/** Redacts a desired document. If it comes from Git, the result depends only on what is written there. */
export function redactTree(document: MapNode, id: DocumentId, secrets: KnownSecrets): SafeTree {
  return redactDesired(document, documentPlace(id), secrets) as SafeTree;
}

function redactDesired(node: ConfigNode, place: Place, secrets: KnownSecrets): ConfigNode {
  if (node.kind === "list") {
    return { kind: "list", items: node.items.map((item) => redactDesired(item, placeBelow(place, 0), secrets)) };
  }
  if (node.kind === "map") {
    return toMap(node, (key, value) => [
      redactKey(key, place, secrets),
      redactDesired(value, placeBelow(place, key), secrets),
    ]);
  }

  // Without any config from Git, as in the `redact` command, the document may have resolved secrets anywhere.
  const isFromGit = secrets.sources.hasConfigs || node.value instanceof Secret;
  return toScalar(node, isFromGit ? redactWritten(node, place, secrets) : redactUnknown(node, place, secrets));
}

/** Redacts a live document. A value looks like the desired one at its path if, and only if, they are equal. */
export function redactLiveTree(root: MapNode, document: DocumentDiff, secrets: KnownSecrets): SafeTree {
  const changeKey = (kind: string, path: ConfigPath) => JSON.stringify([kind, ...path]);
  const changes = new Set(document.changes.map(({ kind, path }) => changeKey(kind, path)));
  return redact(root, document.desired, documentPlace(document.id), []) as SafeTree;

  function redact(live: ConfigNode, desired: ConfigNode | undefined, place: Place, path: ConfigPath): ConfigNode {
    if (live.kind === "list") return redactList(live, desired?.kind === "list" ? desired.items : [], place, path);
    if (live.kind === "scalar")
      return redactPair(live, desired?.kind === "scalar" ? desired : undefined, place, secrets);

    return toMap(live, (key, value) => {
      const desiredValue = desired?.kind === "map" ? desired.entries.get(key) : undefined;
      const redactedKey = desiredValue ? redactKey(key, place, secrets) : asOld(redactLiveKey(key, place, secrets));
      // The kind identifies the document, so it is shown even if Git has no such document.
      if (path.length === 0 && key === "kind") return [key, redactDesired(value, placeBelow(place, key), secrets)];
      return [redactedKey, redact(value, desiredValue, placeBelow(place, key), [...path, key])];
    });
  }

  /** Redacts a live list, pairing its items with the desired items in the same way as the diff. */
  function redactList(live: ListNode, desired: readonly ConfigNode[], place: Place, path: ConfigPath): ListNode {
    const hasChange = (kind: "added" | "removed", index: number) => changes.has(changeKey(kind, [...path, index]));
    const noDesiredItem = -1;

    // An addition has its desired index, and a removal its live index. The remaining items pair up in order.
    // From live [a, b] to desired [b, c], 0 is removed and 1 is added, so live item 1 pairs with desired item 0.
    const keptIndexes = [...desired.keys()].filter((index) => !hasChange("added", index)).values();
    const items = live.items.map((item, liveIndex) => {
      const index = hasChange("removed", liveIndex) ? noDesiredItem : (keptIndexes.next().value ?? noDesiredItem);
      return redact(item, desired[index], placeBelow(place, 0), [...path, index]);
    });
    return { kind: "list", items };
  }
}

function redactPair(live: ScalarNode, desired: ScalarNode | undefined, place: Place, secrets: KnownSecrets) {
  const redactedDesired = desired && redactDesired(desired, place, secrets);
  if (desired && redactedDesired && canonicalText(live) === canonicalText(desired)) return redactedDesired;

  // Keep the change visible even if a pull request uses the text of a placeholder as its new value.
  const redactedLive = toScalar(live, redactLive(live, desired, place, secrets));
  const looksUnchanged =
    redactedDesired !== undefined && canonicalText(redactedLive) === canonicalText(redactedDesired);
  return looksUnchanged ? toScalar(live, `<old> ${redactedLive.text}`) : redactedLive;
}

/** Copies a scalar, replacing its value with the redacted text. */
export function toScalar(node: ScalarNode, redacted: string): ScalarNode {
  const { value, text, quoted } = node;
  const displayText = showUnknown(redacted);
  const isUnredacted = !(value instanceof Secret) && displayText === scalarText(node);
  if (isUnredacted) return { kind: "scalar", value, text, quoted };
  return { kind: "scalar", value: displayText, text: displayText, quoted: false };
}

/** Copies a map with redacted entries. Keys that collide after redaction are numbered, so that no entry is lost. */
export function toMap(
  map: MapNode,
  redact: (key: string, value: ConfigNode) => readonly [string, ConfigNode],
): MapNode {
  const entries = new Map<string, ConfigNode>();
  for (const entry of map.entries) {
    let [key, value] = redact(...entry);
    while (entries.has(key)) key += ` (${entries.size + 1})`;
    entries.set(key, value);
  }
  return { kind: "map", entries };
}

/** Redacts a key of the map at `place`. Users choose the keys of registries, labels, pods and unknown kinds. */
export function redactKey(key: string, place: Place, secrets: KnownSecrets): SafeText {
  if (place.field?.hidesKeys && !secrets.sources.hasConfigs) return placeholder() as SafeText;
  // A reviewer has to see what a manifest, file or pod does, so a key there isn't hidden for merely looking random.
  if (isInProgram(place)) return replaceRanges(key, [...findCertainShapes(key), ...secrets.find(key)]) as SafeText;
  return secrets.replace(key, "setting") as SafeText;
}

/** Redacts a key that only the node has. A secret in it stays hidden, even if a pull request has guessed it. */
export function redactLiveKey(key: string, place: Place, secrets: KnownSecrets): SafeText {
  if (place.field?.hidesKeys && !secrets.sources.trustedTexts.has(key)) return placeholder() as SafeText;
  return secrets.forLive.replace(key, "setting") as SafeText;
}
