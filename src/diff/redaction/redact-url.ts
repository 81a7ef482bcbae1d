import type { Scrubber } from "./known-secrets.ts";
import type { ValueMatch } from "./match-values.ts";

const url = /^[a-z][a-z0-9+.-]*:\/\/(?:([^/?#]*)@)?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/dis;

/** Returns the parts of a URL that may hold a credential. */
export function urlSecrets(text: string): readonly string[] {
  const user = url.exec(text)?.[1];
  const password = user ? [decode(user.slice(user.indexOf(":") + 1))] : [];
  // A segment like `talos001` may be a node's name, which has to stay readable elsewhere.
  const isName = ({ start, value }: ValueMatch) => text[start - 1] === "/" && /^[a-z-]+\d+$/.test(value);
  return [...findCredentials(text).flatMap((part) => (isName(part) ? [] : [part.value])), ...password];
}

/** Redacts a setting that may be a URL. */
export function redactUrl(text: string, secrets: Scrubber): string {
  return secrets.replace(text, "setting", findCredentials(text));
}

/** Finds user and password, tokens in the path, query values and the fragment. */
function findCredentials(text: string): readonly ValueMatch[] {
  const match = url.exec(text);
  if (match === null) return [];

  const parts = (group: number, pattern: RegExp) =>
    [...(match[group] ?? "").matchAll(pattern)].map(({ 0: whole, 1: part = whole, index }) => {
      const end = (match.indices?.[group]?.[0] ?? 0) + index + whole.length;
      return { start: end - part.length, end, value: decode(part) };
    });

  const tokens = parts(2, /[^/]+/g).filter(isToken);
  const query = parts(3, /(?:[^&=]*=)?([^&]*)/g);
  return [...parts(1, /.+/gs), ...tokens, ...query, ...parts(4, /.+/gs)].filter(({ value }) => value !== "");
}

const beforeToken = /^(?:token|(?:api)?key|secret|pass(?:word)?|(?:web)?hooks?)$/i;
const wordWithDigits = /^(?:v\d+(?:alpha|beta|rc)\d*|(?:alpha|beta|sha|aarch|riscv|oauth|route)\d+)$|k8s/;

/** Judges a path segment; the first of `segments` is the host. Long tokens are found by their shape instead. */
function isToken({ value: segment }: ValueMatch, index: number, segments: readonly ValueMatch[]): boolean {
  // The owner and the name of a repository are public.
  const isRepository = index <= 2 && /^(?:github|raw\.githubusercontent|gitlab)\.com$/.test(segments[0]?.value ?? "");
  if (index === 0 || isRepository || /\.(?:ya?ml|json)$/.test(segment)) return false;
  if (index > 1 && beforeToken.test(segments[index - 1]?.value ?? "")) return true;
  const words = segment
    .split(/[-_.]/)
    .filter((word) => word.length >= 6 && word.length < 40 && !wordWithDigits.test(word));
  return words.some((word) => (/\d/.test(word) && /[a-z]/i.test(word)) || /(?:[a-z]{1,2}[A-Z]{1,3}){3}/.test(word));
}

/** Decoded, a secret is recognised elsewhere too. */
function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
