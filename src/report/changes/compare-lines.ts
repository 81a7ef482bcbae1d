import { diffArrays } from "diff";
import { formatPath } from "../../talos/tree/config-node.ts";
import type { OutlineLine } from "./outline-yaml.ts";

export interface LinePart {
  readonly kind: "equal" | "removed" | "added";
  readonly lines: readonly OutlineLine[];
}

/** `diffArrays` is quadratic in the edit length. Larger edits use the linear fallback. */
const maxEditLength = 600;

/** Finds the edits that turn the live lines into the desired ones. */
export function compareLines(live: readonly OutlineLine[], desired: readonly OutlineLine[]): readonly LinePart[] {
  if (live.length === 0 || desired.length === 0) return [part("removed", live), part("added", desired)].flat();
  const edit = diffArrays([...live], [...desired], { maxEditLength, comparator: (a, b) => a.text === b.text });
  if (edit === undefined) return compareByPath(live, desired);
  return edit.flatMap(({ added, removed, value }) => {
    if (removed) return part("removed", value);
    return part(added ? "added" : "equal", value);
  });
}

function part(kind: LinePart["kind"], lines: readonly OutlineLine[]): readonly LinePart[] {
  return lines.length === 0 ? [] : [{ kind, lines }];
}

/** Compares the lines in linear time. Lines match if they have the same path, text and order on both sides. */
function compareByPath(live: readonly OutlineLine[], desired: readonly OutlineLine[]): readonly LinePart[] {
  const inLive = new Set(live.map(identify));
  const inDesired = new Set(desired.map(identify));
  // If both lines exist on the other side, they were reordered. The live line is then removed, and added again later.
  const isRemovalNext = (liveLine: OutlineLine, desiredLine: OutlineLine | undefined) =>
    desiredLine === undefined || !inDesired.has(identify(liveLine)) || inLive.has(identify(desiredLine));

  const parts: { kind: LinePart["kind"]; lines: OutlineLine[] }[] = [];
  const add = (kind: LinePart["kind"], line: OutlineLine) => {
    const last = parts.at(-1);
    if (last?.kind === kind) last.lines.push(line);
    else parts.push({ kind, lines: [line] });
  };

  let [liveAt, desiredAt] = [0, 0];
  for (let step = 0; step < live.length + desired.length; step += 1) {
    const [liveLine, desiredLine] = [live[liveAt], desired[desiredAt]];
    if (liveLine !== undefined && desiredLine !== undefined && identify(liveLine) === identify(desiredLine)) {
      add("equal", desiredLine);
      liveAt += 1;
      desiredAt += 1;
    } else if (liveLine !== undefined && isRemovalNext(liveLine, desiredLine)) {
      add("removed", liveLine);
      liveAt += 1;
    } else if (desiredLine !== undefined) {
      add("added", desiredLine);
      desiredAt += 1;
    }
  }
  return parts;
}

function identify(line: OutlineLine): string {
  return `${formatPath(line.path)}\n${line.text}`;
}
