import { singleLine, visibleText } from "../shared/plain-text.ts";

const maxHintLength = 700;

/** Cuts a hint to the length of a notice. It keeps whole sentences, because half a command is worse than none. */
export function shortenHint(hint: string): string | undefined {
  const line = singleLine(visibleText(hint));
  if (line.length <= maxHintLength) return line || undefined;

  const end = line.lastIndexOf(". ", maxHintLength);
  return end < 0 ? undefined : line.slice(0, end + 1);
}
