import { CST, Lexer } from "yaml";

export interface InvisibleCharacter {
  /** Such as "it contains a no-break space (U+00A0)". It never quotes the text. */
  readonly reason: string;
  readonly hint: string;
  readonly offset: number;
}

/** Looks like a space or like nothing, but is a letter to YAML. Omits the joiners, which emoji and some scripts need. */
const invisible = /(?! )[\p{Z}\u0085\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff]/u;

/**
 * Ends a comment for Talos, but not for our parser, so the text after it would be dropped.
 * YAML 1.1 has these line breaks, and 1.2 doesn't: https://yaml.org/spec/1.2.2/#54-line-break-characters
 */
const oldLineBreak = /[\u0085\u2028\u2029](?=\s*\S)/;

/** A block text often holds a manifest or a script, in which such an indent is just as wrong. */
const invisibleInIndent = new RegExp(`^ *${invisible.source}`, "mu");

/** Between two words, another kind of space is just text, as in "10 km". */
const invisibleInPlain = new RegExp(`(?!(?<=[\\p{L}\\p{N}])\\p{Zs}[\\p{L}\\p{N}])${invisible.source}`, "u");

/** A Markdown code fence. A rendered page hides it, but it comes along when the page's source is copied. */
const fence = /^(?:```|~~~)/m;

/** Matches a quoted value or a comment in an env file, or else captures an invisible character. */
const invisibleInEnv = new RegExp(`=[ \\t]*(?:"[^"]*"|'[^']*')|(?<=^|[ \\t])#.*|(${invisibleInPlain.source})`, "gmu");

/** What to look for in the tokens that may contain invisible characters. */
const patterns: ReadonlyMap<string | null, RegExp | undefined> = new Map([
  ["plain", invisibleInPlain],
  ["comment", oldLineBreak],
  ["block-text", invisibleInIndent],
  ["single-quoted-scalar", undefined],
  ["double-quoted-scalar", undefined],
  ["byte-order-mark", undefined],
]);

const names: Readonly<Record<string, string>> = {
  "00A0": "a no-break space",
  "202F": "a narrow no-break space",
  "200B": "a zero-width space",
  FEFF: "a byte order mark",
};

/**
 * Finds the first invisible character that changes what YAML means, as in text that was pasted from a web page.
 *
 * For example, a no-break space in an indent becomes part of the key, and one before `#` makes the comment part of the
 * value. Quoted values can contain any character, and so can a block text after its indent.
 *
 * It also finds a Markdown code fence around the text.
 */
export function findInvisible(text: string): InvisibleCharacter | undefined {
  if (!invisible.test(text) && !fence.test(text)) return undefined;

  for (const { type, source, offset } of listTokens(text)) {
    const isFence = type === "plain" && source.search(fence) === 0 && (offset === 0 || text[offset - 1] === "\n");
    if (isFence) return { reason: "it contains a Markdown code fence", hint: "Remove the fence's lines.", offset };

    const pattern = patterns.has(type) ? patterns.get(type) : invisible;
    const match = pattern?.exec(source);
    // Each pattern ends with the character.
    if (match) return describe(text, offset + match.index + match[0].length - 1);
  }
  return undefined;
}

/** Finds the first invisible character in an env file that is neither in quotes nor in a comment. */
export function findInvisibleInEnv(text: string): InvisibleCharacter | undefined {
  const match = text.matchAll(invisibleInEnv).find(([, character]) => character !== undefined);
  return match && describe(text, match.index);
}

/** Splits YAML into tokens. It builds no tree, so it also works for text that is invalid or too large to parse. */
function* listTokens(text: string) {
  let offset = 0;
  let nextScalar = "plain";
  let isScalar = false;

  for (const source of new Lexer().lex(text)) {
    const type: string | null = isScalar ? nextScalar : CST.tokenType(source);
    // The lexer announces a plain value or a block text with a marker. No marker is part of the text.
    isScalar = type === "scalar";
    if (isScalar || type === "doc-mode" || type === "flow-error-end") continue;

    if (type === "block-scalar-header") nextScalar = "block-text";
    if (type === "block-text") nextScalar = "plain";
    yield { type, source, offset };
    offset += source.length;
  }
}

function describe(text: string, offset: number): InvisibleCharacter {
  const code = text.charCodeAt(offset).toString(16).toUpperCase().padStart(4, "0");
  return {
    reason: `it contains ${names[code] ?? "an invisible character"} (U+${code})`,
    hint: "Remove the character, or replace it with a normal space. If it belongs to a value, put the value in quotes.",
    offset,
  };
}
