import type { SafeLocation, SafeNote, SafePlan, SafeText } from "../../diff/redaction/redacted.ts";
import { formatLocation } from "../../shared/errors.ts";
import { isLarge } from "../text/node-tables.ts";

export interface SharedNote {
  readonly note: SafeNote;
  /** Empty for a note on the whole plan. */
  readonly nodes: readonly SafeText[];
  /** The source locations, which can differ between nodes. */
  readonly locations: readonly SafeLocation[];
}

const severities = ["error", "warning", "info"] as const;

/** Collects all notes, most severe first. A note that several nodes share appears once. */
export function collectNotes(plan: SafePlan): readonly SharedNote[] {
  const all = [
    ...[...plan.notes, ...(plan.files ?? []).flatMap(({ notes }) => notes)].map((note) => ({ note, nodes: [] })),
    ...plan.nodes.flatMap(({ name, notes }) => notes.map((note) => ({ note, nodes: [name] }))),
  ];
  // Ignore the hint of `grants_access`: for an invalid node it offers no `--allow`, but the grant is the same.
  const hintOf = ({ code, hint }: SafeNote) => (code === "grants_access" ? "" : hint);
  const alike = Map.groupBy(all, ({ note }) => JSON.stringify([note.code, note.severity, note.message, hintOf(note)]));

  const shared = [...alike.values()].flatMap((entries) => {
    const nodes = [...new Set(entries.flatMap((entry) => entry.nodes))];
    const places = entries.flatMap(({ note }) => note.location ?? []);
    const locations = [...new Map(places.map((place) => [formatLocation(place), place])).values()];
    return entries.slice(0, 1).map(({ note }) => ({ note: withNodeNames(note, nodes), nodes, locations }));
  });
  return shared.sort((a, b) => severities.indexOf(a.note.severity) - severities.indexOf(b.note.severity));
}

/** Fills in `<nodes>` in a note's hint. This happens after grouping, because node names would make the notes differ. */
function withNodeNames(note: SafeNote, nodes: readonly SafeText[]): SafeNote {
  if (note.hint === undefined || nodes.length === 0 || isLarge(nodes)) return note;
  return { ...note, hint: note.hint.replace("<nodes>", nodes.join(" ")) as SafeText }; // all parts are redacted
}
