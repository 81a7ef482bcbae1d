/** Finds the changes of one file that grant access, as far as the file alone tells. */

import type { Note } from "../../shared/errors.ts";
import { nodeAt, scalarsOf } from "../../talos/tree/config-node.ts";
import { explainGrant, findGrants } from "../dangers/find-grants.ts";
import { listPatches } from "./list-patches.ts";
import type { WrittenFile } from "./read-talos-file.ts";

/** A value that starts with `${`, `#{` or `{{`. */
const templatedValue = /^([$#]\{|\{\{)/;

/** Returns a note for each grant that the head adds. Values that a template fills in are skipped. */
export function noteGrants(head: WrittenFile, base: WrittenFile): readonly Note[] {
  const [desired, live] = [listPatches(head), listPatches(base)];
  // Skip a new, complete config: without a base, the cluster's own keys and hosts can't be recognized.
  if (live.documents.length === 0 && desired.documents.some(({ root }) => nodeAt(root, "machine.ca"))) return [];

  const scalars = head.template ? desired.documents.flatMap(({ root }) => scalarsOf(root)) : [];
  const templatedScalars = scalars.filter(({ text }) => templatedValue.test(text));
  const templatedLines = new Set(templatedScalars.flatMap(({ origin }) => origin?.line ?? []));
  const notes = findGrants({ live, desired, hostname: "" }).map(explainGrant);
  return notes.filter(({ location }) => !templatedLines.has(location?.line ?? 0));
}
