import { maxBodyBytes } from "../../simulators/github/comments.ts";

/** Builds the longest comment that GitHub accepts, by repeating `unit` between a start and an end. */
export function longestComment(start: string, unit: string, end = ""): string {
  const count = Math.floor((maxBodyBytes - Buffer.byteLength(start + end)) / Buffer.byteLength(unit));
  return start + unit.repeat(count) + end;
}

/** Pieces of syntax that make parsers backtrack or nest when they are repeated. */
export const hostileUnits = [
  ...["[^", "<", "<!--", "<br>", "<div>", "<pre ", "`", "~", "> ", "- ", "-", "1.", "_", "@a", '"', "\\", "&nbsp;"],
  ...[" ", "\n", " \r\n", "\u2028", "\u0001", "\u00a0", "\u200b", " \u2014a", "\n--a", "\n/talos abort", " a --b\n"],
];

export const hostileComments = [
  // As HTML, this is longer than the longest possible string.
  longestComment(`/talos\n\n[a]: /${"€".repeat(12_000)}\n\n`, "[a] "),
  longestComment("/talos\n\n> a\n\n[^a]: x\n\n", "[^"),
  // Each position of the last line nearly matches the fence.
  longestComment(`/talos\n${"~".repeat(87_000)}\n${"~".repeat(86_999)}a`, "~").slice(0, 261_005),
  ...hostileUnits.map((unit) => longestComment("/talos abort\n", unit)),
];

/** Builds a reply from Outlook, which appends the original message without `>`. */
export function outlookReply(text: string, original: string): string {
  return [text, "", "_".repeat(32), "From: mallory", "Subject: Re: Change the nodes", "", original].join("\r\n");
}
