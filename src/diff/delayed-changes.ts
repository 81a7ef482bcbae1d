/** Finds changes that only take effect after a later event, such as a reboot or an upgrade. */

import { type DelayRule, delayRules, type Trigger } from "../talos/changes/delay-rules.ts";
import { hasFeature } from "../talos/releases.ts";
import { type ConfigPath, scalarsWithPaths } from "../talos/tree/config-node.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import { compareConfigs } from "./compare-configs.ts";
import type { Change, DocumentDiff } from "./node-diff.ts";

export interface Delay {
  readonly waitsFor: Trigger;
  /** The field as `delayRules` spells it, so it contains no text from a config. */
  readonly field: string;
  readonly reason?: DelayRule["reason"];
  readonly change: Change;
}

/** Lists the delayed changes of a diff. Every field of an added or removed subtree counts as changed. */
export function findDelays(
  documents: readonly DocumentDiff[],
  talosVersion: string,
  etcdAddresses?: readonly string[],
): readonly Delay[] {
  if (documents.length === 0) return [];

  const transition = { live: sideOf(documents, "live"), desired: sideOf(documents, "desired"), etcdAddresses };
  const touches = documents.flatMap((document) => document.changes.map((change) => touchedBy(document, change)));
  const rules = delayRules
    .filter(({ fields }) => touches.some((isTouched) => fields.some(isTouched)))
    .filter(({ until }) => until === undefined || !hasFeature(talosVersion, until))
    .filter(({ when }) => when === undefined || when(transition));
  return documents.flatMap((document) => document.changes.flatMap((change) => delaysOf(document, change, rules)));
}

function delaysOf(document: DocumentDiff, change: Change, rules: readonly DelayRule[]): readonly Delay[] {
  const touchesAny = touchedBy(document, change);
  const applicableRules = rules.filter((rule) => !isExemptAsNew(rule, document, change));
  return applicableRules.flatMap(({ waitsFor, fields, key, reason }) => {
    const touches = key === undefined ? touchesAny : touchedBy(document, change, key);
    return fields.filter(touches).map((field) => ({ waitsFor, field, reason, change }));
  });
}

/** Checks whether a rule's `unlessNew` exempts the change, which then takes effect immediately. */
function isExemptAsNew({ fields, unlessNew }: DelayRule, document: DocumentDiff, change: Change): boolean {
  // Removing a volume's document takes effect immediately, just like adding one.
  if (unlessNew === "document") return document.kind !== "changed";
  if (unlessNew === undefined || change.kind !== "added") return false;
  if (unlessNew === "value") return true;

  // A new parent is added as a whole, so the path ends above the field: at `modules[0]`, not `modules[0].parameters`.
  const lastKeys = fields.map((field) => field.replace(/.*\./, ""));
  return !lastKeys.some((key) => change.path.includes(key));
}

/** Returns the changed documents as they are on one side of a diff. */
export function sideOf(documents: readonly DocumentDiff[], side: "desired" | "live"): MachineConfig {
  return { documents: documents.flatMap(({ id, [side]: root }) => (root === undefined ? [] : { id, root })) };
}

/**
 * Returns a test for whether the change affects a field, given in the syntax of `DelayRule.fields`.
 * @param key only counts values whose last path segment matches
 */
export function touchedBy({ id: { kind } }: DocumentDiff, change: Change, key?: RegExp): (field: string) => boolean {
  const path = kind === undefined ? change.path : [kind, ...change.path];
  const leaves = [change.desired, change.live]
    .flatMap((node) => scalarsWithPaths(node, path))
    .filter((leaf) => key === undefined || key.test(String(leaf.path.at(-1))));
  // Inside a field, even an empty map is a setting, such as the `tpm: {}` of an encryption key.
  const isInside = (field: string) => key === undefined && covers(field, path.slice(0, -1));
  return (field) => isInside(field) || leaves.some((leaf) => covers(field, leaf.path));
}

/** Lists the values in a field, given in the syntax of `DelayRule.fields`. Formatting and key order don't affect it. */
export function valuesOf(config: MachineConfig, field: string): readonly string[] {
  const normalized = sideOf(compareConfigs(config, { documents: [] }), "desired");
  return normalized.documents
    .flatMap(({ id: { kind, name }, root }) =>
      scalarsWithPaths(root, kind === undefined ? [] : [kind])
        .filter(({ path }) => covers(field, path))
        .map(({ path, node }) => JSON.stringify([name, path, node.text])),
    )
    .toSorted();
}

function covers(field: string, path: ConfigPath): boolean {
  return field.split(".").every((step, depth) => step === "*" || step === path[depth]);
}
