import type { Note } from "../../shared/errors.ts";

const maxShown = 3;

/**
 * Drops the errors that the base also has, and mentions the first `maxShown` of them as info notes.
 * Each error of the base excuses only one: if the base has an error once and the head twice, one remains.
 */
export function excuseOldErrors(notes: readonly Note[], baseNotes: readonly Note[]): readonly Note[] {
  const isError = ({ severity }: Note) => severity === "error";
  const unmatched = Map.groupBy(baseNotes.filter(isError), keyOf);
  const takeMatch = (note: Note) => unmatched.get(keyOf(note))?.pop();
  const { old = [], others = [] } = Object.groupBy(notes, (note) =>
    isError(note) && takeMatch(note) ? "old" : "others",
  );

  const remarks = old.slice(0, maxShown).map(({ message, location }): Note => {
    return { code: "error_in_base", severity: "info", message: `Already in the base: ${message}`, location };
  });
  return [...others, ...remarks];
}

/** A list index (`[2]`), a location (` (all.yaml:7)`) or a patch version (the `.9` of `v1.13.9`). */
const unstableDetail = /\[\d+\]| \([^()\s]+:\d+\)|(?<=\bv?1\.\d+)\.\d+/g;

/** Identifies an error, ignoring what unrelated edits can change. */
function keyOf({ code, message }: Note): string {
  return `${code} ${message.replace(unstableDetail, "")}`;
}
