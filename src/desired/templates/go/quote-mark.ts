/**
 * A template can't escape a secret that it quotes, because it only has a placeholder. So it appends a mark that
 * contains an escape sequence. After the YAML is parsed, the mark shows whether the quotes are part of the value:
 *
 *     Template                   Parsed value                 The secret is inserted
 *     a: {{ quote .token }}      TOKEN|quote&                 unchanged, because YAML consumed the quotes
 *     a: x={{ quote .token }}    x="TOKEN\u007cquote&"        escaped, because it is still in quotes
 */
const escapedPipe = "\\u007c";

export const quoteMark = `${escapedPipe}quote&`;

/** Matches the mark in a parsed value, whether YAML decoded it or not. `toJson` writes its `&` as `\u0026`. */
export const quoteMarkPattern = /(?:\||\\u007c)quote(?:&|\\u0026)/;

/** Checks whether the quotes around a marked secret are part of the parsed value. */
export const isStillQuoted = (parsedMark: string): boolean => parsedMark.startsWith(escapedPipe);
