/**
 * Defines form pairs. Many Talos settings have two forms: a field of the root (v1alpha1) document, and a newer typed
 * document. For example, `machine.sysctls` is equivalent to `params` in a `SysctlConfig`.
 *
 * A form pair reads one group of settings from either form into the same normalized documents. Comparing those
 * documents shows whether migrating between the forms changes what Talos does.
 */

import type { Feature } from "../releases.ts";
import { buildScalar, type MapData } from "../tree/build-map.ts";
import { type ConfigNode, isEmpty, type MapNode, mapChildren, nodeAt } from "../tree/config-node.ts";
import { build, flagOf, isOn, overlay, revealText, withValue } from "./values.ts";

export interface FormPair {
  /** The document kinds that `read` consumes and returns. */
  readonly kinds: readonly string[];
  /** The result also depends on whether documents of these kinds exist. */
  readonly affectedByKinds?: readonly string[];
  /** The paths in the root document that `read` consumes. */
  readonly fields: readonly string[];
  /** Limits the pair to Talos versions with this feature. */
  readonly since?: Feature;
  /** Workers ignore these settings. */
  readonly isControlPlaneOnly?: true;
  /** `read` hides some differences between typed documents, so the pair is used only if a config sets `fields`. */
  readonly isLossy?: true;
  /**
   * Moving back to the root fields needs a reboot: Talos undoes the document at once, but reads the fields at boot.
   * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/files/etc_file_config.go.
   */
  readonly needsBootToMoveBack?: true;
  /** Where each root field goes in the document. Set only by `singleDocumentPair`. */
  readonly moves?: readonly FieldMove[];
  /**
   * Returns the settings as typed documents with Talos' defaults, whichever form the config uses.
   * A behavior without a document field is returned as a pseudo-document. See `implicitBehavior`.
   */
  readonly read: (source: Source) => readonly MapNode[];
}

/** The config that a form pair reads. */
export interface Source {
  readonly isControlPlane: boolean;
  readonly root: MapNode | undefined;
  readonly documents: (kind: string) => readonly MapNode[];
}

/** Maps the root field `from` to the document field `to`. `addresses` wraps each list item as `{ address }`. */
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

interface SingleOptions extends Pick<FormPair, "affectedByKinds" | "isControlPlaneOnly"> {
  /** Root fields that the callbacks below read, but that have no direct equivalent in the document. */
  readonly alsoReads?: readonly string[];
  /** Checks whether the root document enables these settings when the typed document is missing. Default: true. */
  readonly isEnabledInRoot?: (root: MapNode | undefined) => boolean;
  /** Returns the defaults that apply only when the typed document is missing. */
  readonly rootDefaults?: (source: Source) => MapData;
  /** The defaults of both forms. */
  readonly defaults?: MapData;
  /** Normalizes values that can be written in several equivalent ways. */
  readonly normalize?: (settings: MapNode, source: Source) => MapNode;
}

/** Declares a pair with a single, unnamed document. If `enabled` is false, the other settings are dropped. */
export function singleDocumentPair(kind: string, moves: readonly FieldMove[], options: SingleOptions = {}): FormPair {
  const { alsoReads = [], isEnabledInRoot = () => true, rootDefaults, defaults, normalize, ...pairOptions } = options;
  const read = (source: Source) => {
    const [document] = source.documents(kind);
    if (document === undefined && !isEnabledInRoot(source.root)) return [];

    const formDefaults = document === undefined ? rootDefaults?.(source) : undefined;
    // Later layers override earlier ones.
    const settings = overlay(
      build({ kind, ...defaults }),
      build(formDefaults ?? {}),
      moveFields(source.root, moves),
      document,
    );
    if (flagOf(settings, "enabled") === false) return [build({ kind, enabled: nodeAt(settings, "enabled") })];
    return [normalize?.(settings, source) ?? settings];
  };
  return { kinds: [kind], fields: [...moves.map(({ from }) => from), ...alsoReads], moves, ...pairOptions, read };
}

/** Builds a map with the fields of `parent` at their new paths. Skips missing, empty and zero values. */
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
  /** Converts the root document's entries to documents, without the `kind` key. */
  readonly fromRoot: (root: MapNode | undefined) => readonly MapData[];
  /**
   * A document overrides the root entry with the same name. Otherwise, Talos uses both.
   * See Talos v1.14.0-rc.1, pkg/machinery/config/container/container.go.
   */
  readonly replaces?: true;
  readonly defaults?: MapData;
  /** Normalizes values that can be written in several equivalent ways. */
  readonly normalize?: (settings: MapNode) => MapNode;
}

/** Declares a pair with one document per name, such as `KernelModuleConfig`. */
export function namedDocumentsPair(kind: string, fields: readonly string[], options: NamedOptions): FormPair {
  const { fromRoot, defaults = {}, normalize = (settings) => settings, replaces, isControlPlaneOnly } = options;
  const read = ({ root, documents }: Source) => {
    const all = [...fromRoot(root).map(build), ...documents(kind)];
    const normalized = all.map((settings) => normalize(overlay(build({ kind, ...defaults }), settings)));
    return replaces ? lastOfEachName(normalized) : normalized;
  };
  return { kinds: [kind], fields, isControlPlaneOnly, read };
}

/** Keeps the last document of each name. Secret names never match, or a pull request could use them to test guesses. */
function lastOfEachName(documents: readonly MapNode[]): readonly MapNode[] {
  const keyOf = (document: MapNode) => {
    const name = nodeAt(document, "name");
    const isPlainName = name?.kind === "scalar" && name.text === revealText(name);
    // As a key, the document itself equals no other.
    return isPlainName ? name.text : document;
  };
  return [...new Map(documents.map((document) => [keyOf(document), document])).values()];
}

/**
 * Declares a Talos behavior that is either active or not, and that has no document field.
 *
 * While active, the behavior appears in the effective config as an empty pseudo-document whose kind is `title`.
 */
export function implicitBehavior(
  title: string,
  options: Partial<FormPair>,
  isActive: (source: Source) => boolean,
): FormPair {
  return {
    kinds: [title],
    fields: [],
    ...options,
    read: (source) => (isActive(source) ? [build({ kind: title })] : []),
  };
}
