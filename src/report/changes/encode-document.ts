import type { SafeDocumentDiff } from "../../diff/redaction/redacted.ts";
import type { ConfigNode, MapNode } from "../../talos/tree/config-node.ts";
import { encodeYaml } from "../../talos/tree/encode-yaml.ts";
import { type OutlineLine, outlineYaml } from "./outline-yaml.ts";

export interface EncodedDocument {
  readonly live: readonly OutlineLine[];
  readonly desired: readonly OutlineLine[];
}

/** Unchanged branches of the root document are pruned down to this depth (`machine.sysctls`). */
const prunedLevels = 2;

/** Encodes both sides of a document as YAML lines. */
export function encodeDocument(document: SafeDocumentDiff): EncodedDocument {
  const { live, desired } = document;
  if (live === undefined || desired === undefined) return { live: encode(live), desired: encode(desired) };
  const isRootDocument = document.id.kind === undefined;
  const levels = isRootDocument ? prunedLevels : 0;
  const [liveBranches, desiredBranches] = differingBranches(live, desired, levels);
  return { live: encodePruned(liveBranches, live), desired: encodePruned(desiredBranches, desired) };
}

/** Encodes a pruned document. Writes `machine:` instead of `machine: {}` if pruning emptied the section. */
function encodePruned(branches: MapNode, whole: MapNode): readonly OutlineLine[] {
  return encode(branches).map((line) => {
    const section = line.path.length === 1 ? whole.entries.get(String(line.path[0])) : undefined;
    const hasKeys = section?.kind === "map" && section.entries.size > 0;
    return hasKeys ? { ...line, text: line.text.replace(/ \{\}$/, "") } : line;
  });
}

function encode(root: MapNode | undefined): readonly OutlineLine[] {
  if (root === undefined || root.entries.size === 0) return [];
  // The tree is already redacted, so `secret` is never called.
  return outlineYaml(encodeYaml(root, { secret: () => "<secret>" }));
}

/** Removes the branches that are equal on both sides, down to a depth of `levels`. */
function differingBranches(live: MapNode, desired: MapNode, levels: number): [MapNode, MapNode] {
  if (levels === 0) return [live, desired];
  const liveEntries = new Map(live.entries);
  const desiredEntries = new Map(desired.entries);
  for (const [key, a] of live.entries) {
    const b = desired.entries.get(key);
    if (isEqual(a, b)) {
      liveEntries.delete(key);
      desiredEntries.delete(key);
    } else if (a.kind === "map" && b?.kind === "map" && a.entries.size > 0 && b.entries.size > 0) {
      const [liveBranch, desiredBranch] = differingBranches(a, b, levels - 1);
      liveEntries.set(key, liveBranch);
      desiredEntries.set(key, desiredBranch);
    }
  }
  return [
    { kind: "map", entries: liveEntries },
    { kind: "map", entries: desiredEntries },
  ];
}

function isEqual(a: ConfigNode, b: ConfigNode | undefined): boolean {
  if (a.kind === "scalar") return b?.kind === "scalar" && a.value === b.value && a.text === b.text;
  if (a.kind === "list") {
    if (b?.kind !== "list" || a.items.length !== b.items.length) return false;
    return a.items.every((item, index) => isEqual(item, b.items[index]));
  }
  if (b?.kind !== "map" || a.entries.size !== b.entries.size) return false;
  return [...a.entries].every(([key, value]) => isEqual(value, b.entries.get(key)));
}
