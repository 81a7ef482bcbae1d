/**
 * Reads a response's body, and shortens the texts in a list while they arrive.
 *
 * Anyone can write a comment, review, issue or pull request of 262,144 bytes, and JSON needs six bytes for a control
 * character. A page of 100 such items has 157 MB, and the REST API can't leave out their texts.
 * https://github.com/dead-claudia/github-limits/issues/13
 */

/** Our own texts fit: they have at most 65,536 characters of up to three bytes. A command starts its comment. */
const maxStringBytes = 3 * 65_536;

const [quote, backslash, openingBracket, letterU] = [0x22, 0x5c, 0x5b, 0x75];

/** Where a chunk of JSON has ended. */
interface Position {
  isInString: boolean;
  /** The bytes that were kept of the current string. */
  length: number;
  /** The rest of the current string is left out. */
  isCut: boolean;
  /** The bytes that the current escape, such as `\u001b`, still has. */
  escapeBytes: number;
}

/** Returns the body. If it is a JSON array, each string ends with the character that reaches `maxStringBytes`. */
export async function readBody({ body }: Response): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  const position = { isInString: false, length: 0, isCut: false, escapeBytes: 0 };
  let isList: boolean | undefined;

  for await (const chunk of body ?? []) {
    isList ??= chunk[0] === openingBracket;
    if (position.isCut && isInsideString(chunk)) position.escapeBytes = 0;
    else parts.push(isList ? shorten(chunk, position) : chunk);
  }
  return Buffer.concat(parts);
}

/** Checks quickly that a chunk neither ends the current string, nor escapes the next chunk's first byte. */
function isInsideString({ buffer, byteOffset, length }: Uint8Array): boolean {
  const bytes = Buffer.from(buffer, byteOffset, length);
  return length > 0 && !bytes.includes(quote) && bytes.at(-1) !== backslash;
}

/** Returns the bytes of a chunk that aren't past the limit of their string. Overwrites `chunk` and `position`. */
function shorten(chunk: Uint8Array, position: Position): Uint8Array {
  let { isInString, length, isCut, escapeBytes } = position;
  let kept = 0;

  for (let index = 0; index < chunk.length; index++) {
    const byte = chunk[index] ?? 0;
    if (escapeBytes > 0) {
      escapeBytes = byte === letterU ? 4 : escapeBytes - 1;
    } else if (byte === quote) {
      isInString = !isInString;
      isCut = false;
      length = 0;
    } else if (isInString) {
      isCut ||= length >= maxStringBytes && startsCharacter(byte);
      if (byte === backslash) escapeBytes = 1;
    }
    if (isCut) continue;

    chunk[kept++] = byte;
    length++;
  }

  Object.assign(position, { isInString, length, isCut, escapeBytes });
  // A copy, because a view would keep the whole chunk in memory.
  return new Uint8Array(chunk.subarray(0, kept));
}

/** In UTF-8, the later bytes of a character start with the bits 10. */
const startsCharacter = (byte: number) => byte >> 6 !== 0b10;
