/** Translates field paths between the root document and typed documents, so rules list each setting only once. */

import { formPairs } from "./effective-config.ts";

/** Each root field with its full path in a document: from `machine.sysctls` to `SysctlConfig.params`. */
const moves = formPairs.flatMap(({ kinds: [document], moves = [] }) =>
  moves.flatMap((move) => (move.kind === "implied" ? [] : { ...move, to: `${document}.${move.to}` })),
);
const directions = moves.flatMap(({ from, to }) => [
  { from, to },
  { from: to, to: from },
]);

const isWithin = (field: string, parent: string) =>
  field === parent || (field[parent.length] === "." && field.startsWith(parent));
const overlaps = (one: string, other: string) => isWithin(one, other) || isWithin(other, one);

/**
 * Extends a rule's `fields` with the equivalent paths in the other form (see form.ts), including those of children.
 *
 * For example, `machine.kubelet` adds `KubeletConfig.image` and `KubeNodeConfig.nodeIP`, among others.
 */
export function withBothForms<Rule extends { readonly fields: readonly string[] }>(rule: Rule): Rule {
  const { fields } = rule;
  const others = fields.flatMap((field) =>
    directions.filter(({ from }) => overlaps(field, from)).map(({ from, to }) => translate(field, from, to)),
  );
  const missing = others.filter((other) => !fields.some((field) => isWithin(other, field)));
  return { ...rule, fields: [...fields, ...new Set(missing)] };
}

/** Translates a field that is within `from`. A field that contains `from` covers all of `to`. */
function translate(field: string, from: string, to: string): string {
  return isWithin(field, from) ? to + field.slice(from.length) : to;
}

/**
 * Returns the typed document path for a root field, or undefined if the value can't be moved unchanged.
 * For example, `machine.kubelet.extraConfig.maxPods` becomes `KubeletConfig.config.maxPods`.
 */
export function placeInDocument(field: string): string | undefined {
  const move = moves.find(({ kind, from }) => kind === "same" && isWithin(field, from));
  return move && translate(field, move.from, move.to);
}
