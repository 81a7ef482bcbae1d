/** A form pair is a group of settings that Talos reads from the root document, or from documents of their own. */

import type { Feature } from "../releases.ts";
import { buildScalar, type MapData } from "../tree/build-map.ts";
import { type ConfigNode, isEmpty, type MapNode, mapChildren, nodeAt, type ScalarNode } from "../tree/config-node.ts";
import { build, flagOf, isOn, overlay, textOf, withValue } from "./values.ts";

export interface FormPair {
  /** The kinds of document that it reads and returns. */
  readonly kinds: readonly string[];
  /** Other kinds that change the result by being there. */
  readonly needs?: readonly string[];
  /** The fields of the root document that it reads. */
  readonly fields: readonly string[];
  /** Set if only a Talos with this feature does it. */
  readonly since?: Feature;
  /** Workers ignore it. */
  readonly isControlPlaneOnly?: true;
  /** What it returns hides some changes between documents. So it is only for configs that use its fields. */
  readonly isLossy?: true;
  /** Talos undoes a removed document at once, but reads the fields only at boot. */
  readonly needsBootToMoveBack?: true;
  /** For a single document: where each field goes. */
  readonly moves?: readonly FieldMove[];
  /**
   * Returns the settings as documents, whichever form the config has, with Talos' defaults.
   * What no document can say is a document without fields, whose kind describes it in words.
   */
  readonly read: (source: Source) => readonly MapNode[];
}

export interface Source {
  readonly isControlPlane: boolean;
  readonly root: MapNode | undefined;
  readonly documents: (kind: string) => readonly MapNode[];
}

export type FieldMove = { readonly from: string } & (
  | { readonly kind: "same" | "negated" | "addresses"; readonly to: string }
  /** The document has no such field, and behaves as if it had this value. */
  | { readonly kind: "implied"; readonly value: string }
);

/** Declares a field that keeps its value. */
export const same = (from: string, to: string): FieldMove => ({ kind: "same", from, to });
/** Declares fields that keep their names and values. */
export const keep = (parent: string, ...keys: string[]) => keys.map((key) => same(`${parent}.${key}`, key));
/** Declares that `disabled` becomes `enabled`. */
export const enabled = (parent: string): FieldMove => ({ kind: "negated", from: `${parent}.disabled`, to: "enabled" });
/** Declares a field whose value the document implies. */
export const implied = (from: string, value = "true"): FieldMove => ({ kind: "implied", from, value });

interface SingleOptions extends Pick<FormPair, "needs" | "isControlPlaneOnly"> {
  /** Fields that the functions below read, and that have no place in the document. */
  readonly alsoReads?: readonly string[];
  /** Without the document: whether the root document has these settings. Default: always. */
  readonly inRoot?: (root: MapNode | undefined) => boolean;
  /** Without the document: what Talos adds to the root document's fields. */
  readonly rootAdds?: (source: Source) => MapData;
  /** The defaults of both forms. */
  readonly defaults?: MapData;
  /** Gives one spelling to what has several. */
  readonly spell?: (settings: MapNode, source: Source) => MapNode;
}

/** Declares settings that have one document without a name. Of a component that is off, only that counts. */
export function single(kind: string, moves: readonly FieldMove[], options: SingleOptions = {}): FormPair {
  const { alsoReads = [], inRoot = () => true, rootAdds, defaults = {}, spell, ...marks } = options;
  const read = (source: Source) => {
    const [document] = source.documents(kind);
    if (document === undefined && !inRoot(source.root)) return [];

    const added = document === undefined ? rootAdds?.(source) : undefined;
    const settings = overlay(
      build({ kind, ...defaults }),
      build(added ?? {}),
      moveFields(source.root, moves),
      document,
    );
    if (flagOf(settings, "enabled") === false) return [build({ kind, enabled: nodeAt(settings, "enabled") })];
    return [spell?.(settings, source) ?? settings];
  };
  return { kinds: [kind], fields: [...moves.map(({ from }) => from), ...alsoReads], moves, ...marks, read };
}

/** Copies the fields that `parent` sets to their new places. */
export function moveFields(parent: ConfigNode | undefined, moves: readonly FieldMove[]): MapNode {
  return moves.reduce((moved, move) => {
    const value = nodeAt(parent, move.from);
    if (value === undefined || move.kind === "implied" || isBlank(value)) return moved;
    return withValue(moved, move.to, convert(value, move));
  }, build({}));
}

const isBlank = (value: ConfigNode) => (value.kind === "scalar" ? ["", "0"].includes(value.text) : isEmpty(value));

function convert(value: ConfigNode, { kind }: FieldMove): ConfigNode {
  if (kind === "addresses" && value.kind === "list") return mapChildren(value, (address) => build({ address }));
  return kind === "negated" ? buildScalar(!isOn(value), value.origin) : value;
}

interface NamedOptions extends Pick<FormPair, "isControlPlaneOnly"> {
  /** Returns the documents that the root document stands for, without their kind. */
  readonly fromRoot: (root: MapNode | undefined) => readonly MapData[];
  /** A document replaces the root document's entry of its name. Otherwise, Talos reads both. */
  readonly replaces?: true;
  readonly defaults?: MapData;
  /** Gives one spelling to what has several. */
  readonly spell?: (settings: MapNode) => MapNode;
}

/** Declares settings that have a document for each name. */
export function named(kind: string, fields: readonly string[], options: NamedOptions): FormPair {
  const { fromRoot, defaults = {}, spell = (settings) => settings, replaces, isControlPlaneOnly } = options;
  const read = ({ root, documents }: Source) => {
    const all = [...fromRoot(root).map(build), ...documents(kind)];
    const spelled = all.map((settings) => spell(overlay(build({ kind, ...defaults }), settings)));
    return replaces ? lastOfEachName(spelled) : spelled;
  };
  return { kinds: [kind], fields, isControlPlaneOnly, read };
}

/** It reads no secret, or a pull request could test its own names against one. */
function lastOfEachName(documents: readonly MapNode[]): readonly MapNode[] {
  const isHidden = (name: ScalarNode | undefined) => name !== undefined && name.text !== textOf(name);
  const keyOf = (document: MapNode) => {
    const name = nodeAt(document, "name");
    return name?.kind === "scalar" && !isHidden(name) ? name.text : document;
  };
  return [...new Map(documents.map((document) => [keyOf(document), document])).values()];
}

/** Declares something that is on or off, and that no document has a field for. */
export function behaviour(title: string, reads: Partial<FormPair>, isActive: (source: Source) => boolean): FormPair {
  return { kinds: [title], fields: [], ...reads, read: (source) => (isActive(source) ? [build({ kind: title })] : []) };
}
