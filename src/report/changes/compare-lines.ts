import { diffArrays } from "diff";

export interface SignedLine {
  readonly sign: " " | "-" | "+";
  readonly text: string;
}

/** Finds the edits that turn the live lines of a multi-line text into the desired ones. */
export function compareLines(live: readonly string[], desired: readonly string[]): readonly SignedLine[] {
  return findFewestEdits(live, desired) ?? compareInParts(live, desired);
}

/** Gives all lines the same sign. */
export function withSign(sign: SignedLine["sign"], lines: readonly string[]): readonly SignedLine[] {
  return lines.map((text) => ({ sign, text }));
}

/** The time of `diffArrays` grows with the square of the edits, and at most with the product of the two lengths. */
const maxEdits = 600;

/** Returns undefined if that would take too long. */
function findFewestEdits(live: readonly string[], desired: readonly string[]): readonly SignedLine[] | undefined {
  const isSmall = live.length * desired.length <= maxEdits ** 2;
  const maxEditLength = isSmall ? live.length + desired.length : maxEdits;
  return diffArrays([...live], [...desired], { maxEditLength })?.flatMap(({ added, removed, value }) => {
    if (removed) return withSign("-", value);
    return withSign(added ? "+" : " ", value);
  });
}

/** The positions of an unchanged line. */
interface Anchor {
  readonly live: number;
  readonly desired: number;
}

/** Compares only the lines between anchors, like the patience diff of `git diff --patience`. */
function compareInParts(live: readonly string[], desired: readonly string[]): readonly SignedLine[] {
  const ends = [...keepInOrder(findAnchors(live, desired)), { live: live.length, desired: desired.length }];
  return ends.flatMap((end, index) => {
    const previous = ends[index - 1] ?? { live: -1, desired: -1 };
    const [old, next] = [live.slice(previous.live + 1, end.live), desired.slice(previous.desired + 1, end.desired)];
    const part = findFewestEdits(old, next) ?? [...withSign("-", old), ...withSign("+", next)];
    return [...part, ...withSign(" ", live.slice(end.live, end.live + 1))];
  });
}

/** Pairs the lines that occur equally often in both texts, in the order of the live text. */
function findAnchors(live: readonly string[], desired: readonly string[]): readonly Anchor[] {
  const positionsOf = (lines: readonly string[]) => Map.groupBy(lines.keys(), (index) => lines[index]);
  const inDesired = positionsOf(desired);
  const anchors = [...positionsOf(live)].flatMap(([text, positions]) => {
    const others = inDesired.get(text);
    if (others?.length !== positions.length) return [];
    return positions.map((position, occurrence) => ({ live: position, desired: others[occurrence] ?? 0 }));
  });
  return anchors.sort((a, b) => a.live - b.live);
}

/** Drops the anchors of moved lines, by finding the longest increasing subsequence of the desired positions. */
function keepInOrder(anchors: readonly Anchor[]): readonly Anchor[] {
  // `tails[n]` is the anchor with the lowest position that ends a subsequence of length n + 1.
  const tails: Anchor[] = [];
  const predecessors = new Map<Anchor, Anchor | undefined>();
  for (const anchor of anchors) {
    const length = tails.findLastIndex(({ desired }) => desired < anchor.desired) + 1;
    predecessors.set(anchor, tails[length - 1]);
    tails[length] = anchor;
  }

  const longest: Anchor[] = [];
  for (let anchor = tails.at(-1); anchor !== undefined; anchor = predecessors.get(anchor)) longest.push(anchor);
  return longest.reverse();
}
