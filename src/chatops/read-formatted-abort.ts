/**
 * Recognizes an abort that is formatted, as it is in our own hints. Other commands only run as plain text.
 *
 * A mistaken abort costs a `continue`, but a lost one can reboot every node. So any reason may follow the abort, unless
 * it reads like a sentence about aborting.
 */

/** Limits the search, because anyone can comment. */
const maxLength = 500;

/** Struck-through text, and the marks for code, bold, italics and paragraphs. */
const markup = /~~.*?~~|[`*“”]|(?<!\w)_+|_+(?!\w)|<\/?(?:code|b|strong|em|i|kbd|p|div)>/gi;
/** Mentions, the label of an edit and a "please". */
const opening = /^(?:\s*(?:edit|update)(?: ?\d)?:)?(?:\s*@[\w/[\]-]+[,:]?)*\s*(?:please,? +)?/i;
/** A quote, a list item or an indented code block holds someone else's text, or an example. */
const foreignText = /^(?:\s*(?:>|[-+*] )| {4}|\t)/;

/** These describe the command even after a colon or a dash, as in a list of commands. */
const describingVerbs = "stops|aborts|cancels|discards|ends|finishes|means|leaves|lets|releases";
/** After a colon or a dash, these start a reason, as in "`/talos abort` - takes too long". */
const ambiguousVerbs = "works|fails|takes|seems|waits|makes";
const otherVerbs =
  "is|was|does|did|has|had|will|won|would|can|cannot|could|should|may|might|must|stopped|worked|failed";
const adverb = "(?:(?:[a-z]+ly|just|also|always|never|still) +)?";
/** What follows the command in "`/talos abort` stops the rollout", "`/talos abort` if it hangs" or a question. */
const sentence = new RegExp(
  [
    String.raw`^(?:['’]s|\s*\?)`,
    String.raw`^\s*[:—–-]?\s+${adverb}(?:${describingVerbs})\b`,
    String.raw`^\s+${adverb}(?:${ambiguousVerbs})\b`,
    String.raw`^\s+(?:${otherVerbs})(?:n?['’]t)?\b`,
    String.raw`^\s+(?:if|when|in case|on a|or +/talos)\b`,
  ].join("|"),
  "i",
);

/** Returns a line without its formatting and its opening, such as a mention. */
export function withoutFormatting(line: string): string {
  return line.slice(0, maxLength).replace(markup, "").replace(opening, "").trim();
}

/** Returns the abort that a line holds as plain text, with its flags and reason. */
export function readFormattedAbort(line: string): string | undefined {
  if (foreignText.test(line)) return undefined;

  const [, command, flag = "", rest = ""] =
    /^(\/talos +(?:abort|cancel))\b(?:[,:]? +(--cluster[ =]+\S+))?(.*)/i.exec(withoutFormatting(line)) ?? [];
  return command === undefined || sentence.test(rest) ? undefined : `${command} ${flag} ${rest}`;
}
