/** Looks up what the changes of a diff wait for. */

import { type DelayRule, delayRules, type Trigger } from "../talos/changes/delay-rules.ts";
import { hasFeature } from "../talos/releases.ts";
import type { ConfigNode, ConfigPath } from "../talos/tree/config-node.ts";
import type { Change, DocumentDiff } from "./node-diff.ts";

export interface Delay {
  readonly waitsFor: Trigger;
  /** From the table, so it has no text from a config. */
  readonly field: string;
}

/** Returns what a change waits for. An added or removed branch counts with all its fields. */
export function findDelays(document: DocumentDiff, change: Change, talosVersion: string): readonly Delay[] {
  const touches = touchedBy(document, change);
  const applies = ({ fields, unlessNew, until }: DelayRule) => {
    if (until !== undefined && hasFeature(talosVersion, until)) return false;
    // A volume whose document is removed is unmounted at once, too.
    if (unlessNew === "document") return document.kind === "changed";
    const isInField = fields.some((field) => change.path.includes(field.replace(/.*\./, "")));
    if (unlessNew === "parent") return change.kind !== "added" || isInField;
    return unlessNew !== "value" || change.kind !== "added";
  };
  return delayRules
    .filter(applies)
    .flatMap(({ waitsFor, fields }) => fields.filter(touches).map((field) => ({ waitsFor, field })));
}

/** Returns a test for whether the change has a value in a field, which is written as in `DelayRule.fields`. */
export function touchedBy({ id: { kind } }: DocumentDiff, change: Change): (field: string) => boolean {
  const path = kind === undefined ? change.path : [kind, ...change.path];
  const leaves = [change.desired, change.live].flatMap((node) => (node ? leafPaths(node, path) : []));
  return (field) => leaves.some((leaf) => covers(field, leaf));
}

function leafPaths(node: ConfigNode, path: ConfigPath): readonly ConfigPath[] {
  if (node.kind === "scalar") return [path];

  const children = node.kind === "map" ? [...node.entries] : [...node.items.entries()];
  return children.flatMap(([step, child]) => leafPaths(child, [...path, step]));
}

function covers(field: string, path: ConfigPath): boolean {
  return field.split(".").every((step, depth) => step === "*" || step === path[depth]);
}
