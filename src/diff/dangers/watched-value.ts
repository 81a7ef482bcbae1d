/** Reads normalized values from a config, so that rules don't depend on a value's document or spelling. */

import { once } from "../../shared/memoize.ts";
import { canonicalSpelling, normalizePemKey } from "../../talos/fields/canonical-spelling.ts";
import type { Field } from "../../talos/fields/field.ts";
import { childField, findField } from "../../talos/fields/find-field.ts";
import { placeInDocument } from "../../talos/forms/spellings.ts";
import {
  type ConfigNode,
  type ConfigPath,
  childrenOf,
  isNull,
  nodeAt,
  type Origin,
  revealScalar,
} from "../../talos/tree/config-node.ts";
import { type DocumentId, formatDocumentId, type MachineConfig } from "../../talos/tree/machine-config.ts";

/** A value that a rule compares between the live and the desired config. */
export interface WatchedValue {
  /** The normalized value. It can be a secret, so compare it but never display it. */
  readonly text: string;
  /** The field's display name, such as `machine.files[]`. */
  readonly place: string;
  /** What the value belongs to, such as a volume. The value is ignored unless both configs have this scope. */
  readonly scope?: string;
  readonly origin?: Origin;
  /** The config node that `text` was read from. */
  readonly node?: ConfigNode;
  /** The exact location, with map keys and list indexes. Only safe to display for a desired value. */
  readonly at?: { readonly id: DocumentId; readonly path: ConfigPath };
  /** The host, name or reference to display, as written in Git. */
  readonly subject?: string;
}

export interface FoundValue extends WatchedValue {
  readonly node: ConfigNode;
  readonly field: Field | undefined;
}

type Parent = Omit<FoundValue, "text">;

/**
 * Finds the non-empty values at places such as `machine.files.*` or `SideroLinkConfig:apiUrl`. `*` is every item, and
 * `SideroLinkConfig:` is the whole document.
 *
 * A place in the root document stands for both forms: `cluster.clusterName` also finds that of a KubeClusterConfig.
 */
export function valuesAt({ documents }: MachineConfig, ...places: readonly string[]): readonly FoundValue[] {
  const found: FoundValue[] = [];
  for (const place of withDocumentPlaces(places)) {
    const { kind, path, title } = once(parsedPlaces, place, () => parsePlace(place));
    for (const { id, root } of documents) {
      if (id.kind !== kind) continue;
      const fullTitle = kind === undefined ? title : `${formatDocumentId(id)} ${title}`.trim();
      collectValues({ node: root, field: findField(kind), place: fullTitle, at: { id, path: [] } }, path, found);
    }
  }
  return found;
}

/** Returns the places, plus the multi-document equivalent of each place in the root document. */
export function withDocumentPlaces(places: readonly string[]): readonly string[] {
  return places.flatMap((place) =>
    // `KubeClusterConfig.clusterName` becomes `KubeClusterConfig:clusterName`.
    once(equivalentPlaces, place, () => [place, placeInDocument(place)?.replace(".", ":") ?? []].flat()),
  );
}

/** Caches by place, because the rules read the same few hundred places for every node. */
const equivalentPlaces = new Map<string, readonly string[]>();
const parsedPlaces = new Map<string, ReturnType<typeof parsePlace>>();

function parsePlace(place: string) {
  const [path = "", kind] = place.split(":").toReversed();
  return { kind, path: splitPath(path), title: path.replaceAll(".*", "[]") };
}

const splitPath = (path: string): readonly string[] => (path === "" ? [] : path.split("."));

/** Finds the non-empty values at a path below `parent`. The results inherit the parent's `place`. */
export function valuesBelow(parent: Parent, path: string): readonly FoundValue[] {
  const found: FoundValue[] = [];
  collectValues(parent, splitPath(path), found);
  return found;
}

function collectValues({ node, field, place, at }: Parent, path: readonly string[], found: FoundValue[]): void {
  const [key] = path;
  if (key === undefined) {
    const text = comparable(node, field);
    if (text !== "") found.push({ text, place, at, origin: node.origin, node, field });
    return;
  }

  const children = key === "*" ? childrenOf(node) : [[key, nodeAt(node, key)] as const];
  for (const [step, child] of children) {
    if (child === undefined) continue;
    const below = at && { id: at.id, path: [...at.path, step] };
    collectValues({ node: child, field: childField(field, step), place, at: below }, path.slice(1), found);
  }
}

/** Returns the text of the first value at a path below `parent`. It may be a secret. */
export function textBelow(parent: FoundValue, path: string): string | undefined {
  return valuesBelow(parent, path)[0]?.text;
}

/** Checks whether one of these places has this value. */
export function hasValue(config: MachineConfig, text: string, ...places: readonly string[]): boolean {
  return valuesAt(config, ...places).some((value) => value.text === text);
}

/** Writes a value as text that doesn't depend on its spelling. It reveals secrets. */
function comparable(node: ConfigNode, field: Field | undefined): string {
  if (isNull(node)) return "";
  if (node.kind === "list") return node.items.map((item) => comparable(item, childField(field, 0))).join();
  if (node.kind === "map") {
    const entries = [...node.entries].map(([key, child]) => [key, comparable(child, childField(field, key))]);
    return JSON.stringify(entries.filter(([, text]) => text !== "").sort());
  }

  const text = revealScalar(node);
  if (field === undefined) return text;
  if (field.kind === "cel") return text.replace(/\s/g, "").replaceAll("'", '"');
  const isKey = field.shown === "certificate" || /^(base64|pem)-(certificate|key)$/.test(field.kind);
  return isKey ? normalizePemKey(text) : canonicalSpelling(text, field);
}
