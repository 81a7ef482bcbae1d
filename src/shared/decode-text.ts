/** Turns the bytes of a user's file into text, wherever the file comes from. */

import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { type ErrorCode, UserError } from "./errors.ts";

/** Says why bytes were refused. It continues "the file…". */
export const notText = "isn't text in UTF-8, or in UTF-16 with a byte order mark";

/**
 * Decodes a file that consists of lines, such as a config or a key. A CR without an LF becomes an LF.
 *
 * @param file the name for the message, which is also its location
 * @throws UserError with `code` if the file isn't text
 */
export function decodeFile(bytes: Uint8Array, file: string, code: ErrorCode = "input_invalid"): string {
  const text = decodeText(bytes);
  if (text !== undefined) return withoutLoneCr(text);
  throw new UserError(`Cannot read ${file}: it ${notText}`, { code, hint: "Save it as UTF-8.", location: { file } });
}

/**
 * Decodes UTF-8, or the encoding that a byte order mark names. Returns undefined if the bytes aren't text.
 *
 * Text has no NUL. Otherwise UTF-16 without a byte order mark would pass as UTF-8, with a NUL after each letter.
 */
export function decodeText(bytes: Uint8Array): string | undefined {
  try {
    const text = new TextDecoder(getBOMEncoding(bytes) ?? "utf-8", { fatal: true }).decode(bytes);
    return text.includes("\0") ? undefined : text;
  } catch {
    return undefined;
  }
}

/** Replaces each CRLF with an LF. With `core.autocrlf`, Git checks out an unchanged file with other line ends. */
export function withUnixLineEnds(text: string): string {
  return text.replaceAll("\r\n", "\n");
}

/** Replaces each CR that ends a line on its own with an LF. All offsets stay the same. */
export function withoutLoneCr(text: string): string {
  return text.replace(/\r(?!\n)/g, "\n");
}
