/** Finds the changes of one file that grant access, as far as the file alone tells. */

import type { Note } from "../../shared/errors.ts";
import { nodeAt, scalarsOf } from "../../talos/tree/config-node.ts";
import { explainGrant, findGrants } from "../dangers/find-grants.ts";
import { listPatches } from "./list-patches.ts";
import type { WrittenFile } from "./read-talos-file.ts";

/** Notes what the head's documents grant that the base's don't. A value that a template fills in is unknown. */
export function noteGrants(head: WrittenFile, base: WrittenFile): readonly Note[] {
  const [desired, live] = [listPatches(head), listPatches(base)];
  // A new file with a whole config has the keys and hosts of its cluster, and nothing tells which those are.
  if (live.documents.length === 0 && desired.documents.some(({ root }) => nodeAt(root, "machine.ca"))) return [];

  const scalars = head.isTemplate ? desired.documents.flatMap(({ root }) => scalarsOf(root)) : [];
  const unknown = new Set(
    scalars.flatMap(({ text, origin }) => (/^([$#]\{|\{\{)/.test(text) ? (origin?.line ?? []) : [])),
  );
  const notes = findGrants({ live, desired, hostname: "" }).map(explainGrant);
  return notes.filter(({ location }) => !unknown.has(location?.line ?? 0));
}
