/** The nunjucks tokenizer, with minijinja's rules for whitespace, comments, raw blocks, numbers and strings. */
import lexer, { type Token, type Tokenizer } from "nunjucks/src/lexer.js";
import { TemplateError, unsupported } from "./template-error.ts";
import { resolveEscapes, trimEnd, trimLineEnd, trimStart, withoutLastNewline } from "./text.ts";

export interface WhitespaceRules {
  readonly trimBlocks: boolean;
  readonly lstripBlocks: boolean;
}

const BaseTokenizer = lexer.lex("").constructor as typeof Tokenizer; // nunjucks doesn't export the class

// `([-+]?)` captures a tag's whitespace control: `-` trims the adjacent text, `+` keeps it, and with "",
// `WhitespaceRules` decide. Patterns with `g` search ahead, and those with `y` match only at the current position.
const tagStart = /(\{[{%#])([-+]?)/g;
const tagEnd = /([-+]?)([%}]\})/y;
const commentEnd = /([-+]?)#\}/g;
const rawStart = /\{%[-+]?[ \t\n\f\r]*raw[ \t\n\f\r]*([-+]?)%\}/y;
const rawEnd = /\{%([-+]?)[ \t\n\f\r]*endraw[ \t\n\f\r]*([-+]?)%\}/g;
const codeTokens = [
  [lexer.TOKEN_WHITESPACE, /[ \t\n\f\r]+/y],
  [lexer.TOKEN_SYMBOL, /[a-z_]\w*/iy],
  [lexer.TOKEN_OPERATOR, /\/\/|\*\*|[=!<>]=|[-+*/%.,:~|=><()[\]{}]/y],
  // In `1.name`, the dot starts an attribute.
  [lexer.TOKEN_FLOAT, /\d[\d_]*(?:(?:\.(?=e[-+\d])|\.\d[\d_]*)?e[-+]?[\d_]*|\.(?![a-z_])[\d_]*)/iy],
  [lexer.TOKEN_INT, /0x[\da-f_]*|(?:0[bo]|\d)[\d_]*/iy],
  [lexer.TOKEN_STRING, /"[^"\\]*(?:\\.[^"\\]*)*"|'[^'\\]*(?:\\.[^'\\]*)*'/sy],
] as const;

/** Splits a template into tokens for the parser, and applies whitespace control. */
export class TemplateTokenizer extends BaseTokenizer {
  readonly #rules: WhitespaceRules;
  /** The delimiter that ends the current tag. */
  #closing: "%}" | "}}" | undefined;
  #openBrackets = 0;

  constructor(source: string, rules: WhitespaceRules) {
    if (source.includes("\0")) throw unsupported("a NUL character in a template", "Save the file as UTF-8.");
    super(withoutLastNewline(source));
    this.#rules = rules;
  }

  override nextToken(): Token | null {
    while (!this.isFinished()) {
      const token = this.#closing === undefined ? this.#textOrTag() : (this.#tagEnd() ?? this.#code());
      if (token !== undefined) return token;
    }
    return null;
  }

  /** Skips `count` characters at once. nunjucks moves one character at a time, which is slow. */
  override forwardN(count: number): void {
    const skipped = this.str.slice(this.index, this.index + count);
    const lastNewline = skipped.lastIndexOf("\n");
    this.index += count;
    this.colno = lastNewline === -1 ? this.colno + count : count - lastNewline - 1;
    if (lastNewline !== -1) this.lineno += skipped.split("\n").length - 1;
  }

  #textOrTag(): Token | undefined {
    const tag = this.#match(tagStart);
    if (tag === null) return this.#take(lexer.TOKEN_DATA, this.str.slice(this.index));

    const [written, opening = "", control] = tag;
    if (tag.index === this.index) return opening === "{#" ? this.#comment(written) : this.#tag(opening, written);

    const characterBeforeIndent = trimLineEnd(this.str.slice(0, tag.index)).at(-1) ?? "\n";
    return this.#text(tag.index, control, { mayStrip: opening !== "{{" && "\r\n".includes(characterBeforeIndent) });
  }

  /**
   * Takes the text up to the tag at `end`.
   * @param control that tag's `-`, `+` or ""
   * @param mayStrip whether `lstripBlocks` can remove that tag's indentation
   */
  #text(end: number, control: string | undefined, { mayStrip }: { mayStrip: boolean }): Token {
    const text = this.str.slice(this.index, end);
    if (control === "-") return this.#take(lexer.TOKEN_DATA, text, trimEnd(text));

    const stripsIndent = control === "" && mayStrip && this.#rules.lstripBlocks;
    const stripped = stripsIndent ? trimLineEnd(text) : text;
    const tagStartsLine = stripped === "" || stripped.endsWith("\n");
    return this.#take(lexer.TOKEN_DATA, text, tagStartsLine ? stripped : text);
  }

  #comment(opening: string): undefined {
    const end = this.#match(commentEnd, opening.length);
    if (end === null) throw new TemplateError("the comment is not closed", "Add #}.").at(this);
    this.#skipTag(end, end[1]);
  }

  #tag(opening: string, written: string): Token {
    const raw = this.#match(rawStart);
    if (raw !== null) return this.#raw(raw);

    this.#closing = opening === "{%" ? "%}" : "}}";
    return this.#take(opening === "{%" ? lexer.TOKEN_BLOCK_START : lexer.TOKEN_VARIABLE_START, written, opening);
  }

  #raw(start: RegExpExecArray): Token {
    const end = this.#match(rawEnd);
    if (end === null) throw new TemplateError("the raw block is not closed", "Add {% endraw %}.").at(this);

    const [, controlBeforeEnd, controlAfterEnd] = end;
    this.#skipTag(start, start[1]);
    const token = this.#text(end.index, controlBeforeEnd, { mayStrip: true });
    this.#skipTag(end, controlAfterEnd);
    return token;
  }

  #tagEnd(): Token | undefined {
    const end = this.#match(tagEnd);
    const [written = "", control, closing] = end ?? [];
    // Inside brackets, `}}` closes maps instead of the tag, as in `{{ {"a": {"b": 1}} }}`.
    if (end === null || closing !== this.#closing || this.#openBrackets !== 0) return undefined;

    const token = this.#take(lexer.TOKEN_OPERATOR, written, closing);
    this.#skipTag(end, control);
    this.#closing = undefined;
    return token;
  }

  /** Moves past the end of a tag and the whitespace that it removes. */
  #skipTag(tag: RegExpExecArray, control: string | undefined): void {
    this.forwardN(tag.index + tag[0].length - this.index);
    const rest = this.str.slice(this.index);
    if (control === "-") this.forwardN(rest.length - trimStart(rest).length);

    const trimsNewline = control === "" && tag[0] !== "}}" && this.#rules.trimBlocks;
    if (trimsNewline) this.forwardN(/^\r?\n?/.exec(rest)?.[0].length ?? 0);
  }

  #code(): Token {
    for (const [type, pattern] of codeTokens) {
      const written = this.#match(pattern)?.[0];
      if (written === undefined) continue;
      if ("([{".includes(written)) this.#openBrackets++;
      if (")]}".includes(written)) this.#openBrackets--;
      return this.#take(type, written, tokenValue(type, written));
    }

    const character = this.str.charAt(this.index);
    if (`"'`.includes(character)) throw new TemplateError("the string is not closed").at(this);
    if (character > "\x7f") throw unsupported("a non-ASCII character in a name", "Write map['key'].").at(this);
    throw new TemplateError(`unexpected character ${JSON.stringify(character)}`).at(this);
  }

  #match(pattern: RegExp, offset = 0): RegExpExecArray | null {
    pattern.lastIndex = this.index + offset;
    return pattern.exec(this.str);
  }

  #take(type: string, written: string, value = written): Token {
    const token = { type, value, lineno: this.lineno, colno: this.colno };
    this.forwardN(written.length);
    return token;
  }
}

function tokenValue(type: string, written: string): string {
  if (type === lexer.TOKEN_STRING) return resolveEscapes(written.slice(1, -1));
  if (type !== lexer.TOKEN_INT && type !== lexer.TOKEN_FLOAT) return written;

  const digits = written.replaceAll("_", "");
  if (written.endsWith("_") || Number.isNaN(Number(digits))) throw new TemplateError(`invalid number ${written}`);
  if (type === lexer.TOKEN_INT && BigInt(digits) >= 2n ** 127n) throw unsupported("an integer of more than 127 bits");
  return digits;
}
