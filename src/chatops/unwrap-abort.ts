/**
 * Recognizes an abort that is formatted, as it is in our own hints. Other commands only run as plain text.
 *
 * A mistaken abort costs a `continue`, but a lost one can reboot every node. So only text that reads like a sentence about
 * aborting doesn't count.
 */

/** Limits the search, because anyone can comment. A longer reason is cut off. */
const maxLength = 500;

const mentions = String.raw`(?:@[\w/[\]-]+[,:]? +)*`;
/** Backticks, bold, italics or their HTML, in any combination. A list item or a quote is someone else's text. */
const marks = String.raw`(?:[\x60*_]|<\/?(?:code|b|strong|em|i|kbd)>)`;
const formattedAbort = new RegExp(
  String.raw`^ {0,3}${marks}*${mentions}${marks}*(?:(?<=\x60) )?(?=\/talos +(?:abort|cancel)(?![a-z\d]))(?<text>.*)`,
  "i",
);
const anyMark = /[\x60*]|(?<![a-z\d])_|_(?![a-z\d])|<\/?(?:code|b|strong|em|i|kbd)>/gi;

/** A command that is the subject of a sentence, as in "`/talos abort` stops the rollout", or part of a question. */
const sentence =
  /^\S+ +\w+(?: +--cluster[ =]\S+)? +(?:(?!this|yes|oops|pls|thanks|failed)[a-z]+(?:s|ed|n['’]t)|can|cannot|could|did|may|might|must|should|will|would|also|always|just|never|only|still|and|or|to|if)\b|\?\s*$/i;

/** A code block, and nothing else. Captures its only line. */
const onlyCodeBlock = /^ {0,3}(`{3,}|~{3,})\w*\n\s*(?<line>\/talos .*)\n\s*\1\s*$/i;

/** Replaces a comment's first line with the plain abort that it holds. Any other comment is returned as it is. */
export function unwrapAbort(comment: string): string {
  const text = comment.replace(/^\s*\n/, "");
  const blockLine = text.length > maxLength ? undefined : onlyCodeBlock.exec(text)?.groups?.["line"];
  const [firstLine = ""] = text.split("\n", 1);

  const line = (blockLine ?? firstLine).slice(0, maxLength);
  const abort = formattedAbort.exec(line)?.groups?.["text"]?.replace(anyMark, "").trim();
  const isPlain = /^ {0,3}\/talos/i.test(firstLine);
  if (abort === undefined || isPlain || sentence.test(abort)) return comment;
  return blockLine === undefined ? abort + text.slice(firstLine.length) : abort;
}
