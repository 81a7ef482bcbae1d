/** Matches a PEM block with any content, which hides the most. A truncated block extends to the end of the text. */
export const pem = /-----BEGIN ([A-Z0-9 ]+)-----[\s\S]*?(?:-----END [A-Z0-9 ]+-----|$)/g;
/** Whitespace, or `\n` as it is written in a quoted string. Repeating a group for each space would overflow the stack. */
const gap = String.raw`(?=\s|\\n)\s*(?:\\n\s*)*`;
/** At least 16 characters. They are spelled out, because `{16,}` needs stack space for each of them in every line. */
const pemLine = `${gap}${"[A-Za-z0-9+/=]".repeat(16)}+`;
/** An optional short line, an optional PGP checksum, and the closing line. */
const pemEnd = `${gap}(?:[A-Za-z0-9+/=]{1,15}${gap})?(?:=[A-Za-z0-9+/]{4}${gap})?-----END [A-Z0-9 ]+-----`;
/** Like `pem`, but the match ends at the first text that isn't base64, so that it can't hide code from a reviewer. */
export const strictPem = new RegExp(`-----BEGIN ([A-Z0-9 ]+)-----(?:${pemLine})*(?:${pemEnd})?`, "g");

/** A little less than the usual 64 characters. */
const minPemLineLength = 56;

/** Checks for a complete PEM block, in which only the last line is short. A trailing PGP checksum is ignored. */
export function isWholePem(block: string): boolean {
  const armorOrChecksum = /-----[A-Z0-9 ]+-----|(?<=\s|\\n)=[A-Za-z0-9+/]{4}(?=\s|\\n)/g;
  const lines = block
    .replace(armorOrChecksum, "")
    .split(/\s+|\\n/)
    .filter(Boolean);
  const fullLines = lines.length === 1 ? lines : lines.slice(0, -1);
  const isWholeBase64 = lines.join("").length % 4 === 0;
  return block.includes("-----END") && isWholeBase64 && fullLines.every(({ length }) => length >= minPemLineLength);
}

/** Checks whether base64 text decodes to nothing but PEM blocks, because a script can start like a key. */
export function decodesToPem(base64: string): boolean {
  return Buffer.from(base64, "base64").toString().replace(strictPem, "").trim() === "";
}
