import { diffArrays } from "diff";

export interface SignedLine {
  readonly sign: " " | "-" | "+";
  readonly text: string;
}

/** `diffArrays` is quadratic in the number of edits, so a text with more edits is compared in parts. */
const maxEditLength = 600;

/** Finds the edits that turn the live lines of a multi-line text into the desired ones. */
export function compareLines(live: readonly string[], desired: readonly string[]): readonly SignedLine[] {
  const parts = diffArrays([...live], [...desired], { maxEditLength });
  if (parts === undefined) return compareInParts(live, desired);

  return parts.flatMap(({ added, removed, value }) => {
    if (removed) return withSign("-", value);
    return withSign(added ? "+" : " ", value);
  });
}

/** Gives all lines the same sign. */
export function withSign(sign: SignedLine["sign"], lines: readonly string[]): readonly SignedLine[] {
  return lines.map((text) => ({ sign, text }));
}

/** Splits both texts at a line that they have in common, and compares the lines before it and after it. */
function compareInParts(live: readonly string[], desired: readonly string[]): readonly SignedLine[] {
  const anchor = findAnchor(live, desired);
  if (anchor === undefined) return [...withSign("-", live), ...withSign("+", desired)];

  return [
    ...compareLines(live.slice(0, anchor.live), desired.slice(0, anchor.desired)),
    { sign: " ", text: anchor.text },
    ...compareLines(live.slice(anchor.live + 1), desired.slice(anchor.desired + 1)),
  ];
}

/**
 * Finds a line near the middle of both texts that most likely stays in place.
 *
 * Like Git's histogram diff, it prefers the rarest lines, because a frequent line such as `metadata:` says little about
 * its position.
 */
function findAnchor(live: readonly string[], desired: readonly string[]) {
  const [inLive, inDesired] = [positionsOf(live), positionsOf(desired)];
  const common = [...inLive].flatMap(([text, positions]) => {
    const others = inDesired.get(text);
    if (others === undefined) return [];
    return { text, count: positions.length + others.length, live: middleOf(positions), desired: middleOf(others) };
  });

  const lowestCount = common.reduce((lowest, { count }) => Math.min(lowest, count), Number.POSITIVE_INFINITY);
  const rarest = common.filter(({ count }) => count === lowestCount);
  return rarest[Math.floor(rarest.length / 2)];
}

function positionsOf(lines: readonly string[]): ReadonlyMap<string, readonly number[]> {
  return Map.groupBy(lines.keys(), (index) => lines[index] ?? "");
}

function middleOf(positions: readonly number[]): number {
  return positions[Math.floor(positions.length / 2)] ?? 0;
}
