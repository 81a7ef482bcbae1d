/** String rules where minijinja, which is written in Rust, differs from JavaScript. */
import { TemplateError } from "./template-error.ts";

/** Rust counts U+0085 as whitespace, but not U+FEFF. */
export const whitespace = /[^\S\ufeff]|\x85/;

/** Removes leading whitespace, as Rust defines it. */
export function trimStart(text: string): string {
  let start = 0;
  while (whitespace.test(text.charAt(start))) start++;
  return text.slice(start);
}

/** Removes trailing whitespace, as Rust defines it. */
export function trimEnd(text: string): string {
  let end = text.length;
  while (whitespace.test(text.charAt(end - 1))) end--;
  return text.slice(0, end);
}

/** Removes trailing whitespace from the last line only. */
export function trimLineEnd(text: string): string {
  let end = text.length;
  while (whitespace.test(text.charAt(end - 1)) && !"\r\n".includes(text.charAt(end - 1))) end--;
  return text.slice(0, end);
}

/** Removes one final line ending: LF, CRLF or CR. */
export function withoutLastNewline(text: string): string {
  return text.replace(/\n$/, "").replace(/\r$/, "");
}

/** Compares code points. JavaScript compares UTF-16 units, which puts emoji before U+FF00. */
export function compareText(left: string, right: string): number {
  let at = 0;
  while (at < left.length && left[at] === right[at]) at++;
  return (left.codePointAt(at) ?? -1) - (right.codePointAt(at) ?? -1);
}

/** Resolves the escapes of a string literal. An unknown escape keeps its backslash. */
export function resolveEscapes(text: string): string {
  const resolved = text.replace(/\\(u[\da-fA-F]{4}|x[\da-fA-F]{2}|[0-7]{1,3}|.)/gs, (sequence, body: string) => {
    // `\u` or `\x` without enough digits, or an octal value above 255.
    if (/^([ux]|[4-7]..)$/.test(body)) throw new TemplateError(`invalid escape ${sequence} in a string`);
    if (/^[ux]/.test(body)) return String.fromCharCode(Number.parseInt(body.slice(1), 16));
    if (/^[0-7]/.test(body)) return String.fromCharCode(Number.parseInt(body, 8));
    if ("bfnrt".includes(body)) return JSON.parse(`"${sequence}"`);
    return `"'/\\`.includes(body) ? body : sequence;
  });

  if (!resolved.isWellFormed()) throw new TemplateError("invalid escape \\u in a string");
  return resolved;
}
