import { ParseError, type Span } from "./parsed-command.ts";

export interface Word extends Span {
  /** The word without its quotes. The span includes the quotes. */
  readonly text: string;
  /** The whole word is in quotes, so it is never read as a flag. */
  readonly quoted: boolean;
}

/** The accepted closing quotes for each opening quote. Phones insert curly quotes. */
const closingQuotesByOpening: Readonly<Record<string, string>> = { '"': '"', "'": "'", "“": '”"“', "‘": "’'‘" };

/** Splits at white space. A quote opens only at the start of a word or after its first `=`, so `don't` is one word. */
export function splitWords(line: string): readonly Word[] {
  const words: Word[] = [];
  const token = /\S+/g;

  for (let match = token.exec(line); match !== null; match = token.exec(line)) {
    const word = readWord(line, match[0], match.index);
    words.push(word);
    token.lastIndex = word.offset + word.length;
  }
  return words;
}

/** Reads the word that begins with `token`. A quote, at its start or after `name=`, can extend it past spaces. */
function readWord(line: string, token: string, offset: number): Word {
  const quoteIndex = closingQuotesByOpening[token.charAt(0)] ? 0 : token.indexOf("=") + 1;
  const closingQuotes = closingQuotesByOpening[token.charAt(quoteIndex)];
  if (closingQuotes === undefined) return { text: token, offset, length: token.length, quoted: false };

  const { text, end } = readQuoted(line, offset + quoteIndex, closingQuotes);
  if (/\S/.test(line.charAt(end))) {
    throw new ParseError("quote_open", "A space must follow the closing quote", { offset: end - 1, length: 1 });
  }
  return { text: token.slice(0, quoteIndex) + text, offset, length: end - offset, quoted: quoteIndex === 0 };
}

function readQuoted(line: string, start: number, closingQuotes: string): { text: string; end: number } {
  let text = "";
  for (let position = start + 1; position < line.length; position++) {
    const character = line.charAt(position);
    if (closingQuotes.includes(character)) return { text, end: position + 1 };
    if (character === "\\") position++;
    text += line.charAt(position);
  }
  throw new ParseError("quote_open", "This quote is never closed", { offset: start, length: line.length - start });
}
