/**
 * Finds secrets by their appearance (*shape*), without knowing their values. There are three levels:
 *
 * - `findShapes` finds the most. It is for messages and live values, where a miss can publish a secret.
 * - `findWrittenShapes` is for values in Git, where hiding too much would keep a change from its reviewer.
 * - `findCertainShapes` finds the least. It is for manifests, files and pods in Git, where any word can be code.
 */

import { isOpaqueWord, isPassword, looksRandom } from "./looks-secret.ts";
import { decodesToPem, isWholePem, pem, strictPem } from "./pem.ts";

/** A range of text that looks like a secret. */
export interface Shape {
  readonly start: number;
  readonly end: number;
  readonly kind: "secret" | "certificate";
}

export interface ShapeOptions {
  /** The kind of text. UUIDs stay visible in a `setting`, where they identify hardware. */
  readonly context: "setting" | "text";
  readonly isPublic: (token: string) => boolean;
}

const shortestShape = "a://b@";

/** Finds PEM blocks, known token formats, credentials and random-looking tokens. Nested matches are dropped. */
export function findShapes(text: string, options: ShapeOptions): readonly Shape[] {
  if (text.length < shortestShape.length) return [];

  const shapes = [
    ...findPem(text, pem),
    ...findFormats(text, [...likelyFormats, urlUser, unescapedLogin, ...namedFormats]),
    ...findRandom(text, options),
  ];
  shapes.sort((a, b) => a.start - b.start || b.end - a.end);

  // Keep shapes that partly overlap, or a shape that ends inside a key would leave the rest of the key visible.
  let end = 0;
  return shapes.filter((shape) => {
    if (shape.end <= end) return false;
    end = shape.end;
    return true;
  });
}

/**
 * Finds the secrets in text from Git: PEM blocks, and whole words that are tokens, random or named like a password.
 *
 * A part of a word never counts, or a writer could hide a host, an image or a path by making it look random.
 */
export function findWrittenShapes(text: string, isPublic: ShapeOptions["isPublic"]): readonly Shape[] {
  const isHash = ({ start, end }: Shape) => /^[0-9a-f]+$/.test(text.slice(start, end));
  const random = findRandom(text, { context: "setting", isPublic }).filter((shape) => !isHash(shape));

  const words = [...findFormats(text, likelyFormats), ...random, ...findPasswords(text)].filter(isWholeWordOf(text));
  const opaque = [...words, ...findFormats(text, [urlUser])].filter(({ start, end }) =>
    isOpaqueWord(text.slice(start, end)),
  );
  return [...findPem(text, strictPem), ...opaque];
}

/** Finds PEM blocks, also in base64, and whole words that have the prefix and the alphabet of a known kind of token. */
export function findCertainShapes(text: string): readonly Shape[] {
  const encoded = findFormats(text, [encodedPem]).filter(({ start, end }) => decodesToPem(text.slice(start, end)));
  // `findFormats` calls every match a secret. `shapeAt` recognizes the certificates among them.
  const tokens = [...findFormats(text, certainFormats), ...encoded].map(({ start, end }) =>
    shapeAt(start, text.slice(start, end)),
  );
  const blocks = findPem(text, strictPem).filter(({ start, end }) => isWholePem(text.slice(start, end)));
  return [...blocks, ...tokens.filter(isWholeWordOf(text))];
}

/** Returns a test for whether a shape has a delimiter, or the edge of the text, on both sides. */
function isWholeWordOf(text: string) {
  return ({ start, end }: Shape) =>
    /^[\s"'=:,([{]?$/.test(text.charAt(start - 1)) && /^[\s"'&,)\]}]?$/.test(text.charAt(end));
}

/** `name=`, `name: ` or `"name": "`. Captures the name. */
const assignedName = String.raw`(?<![\w.-])([\w.-]+)["']?[ \t]*[:=][ \t]*["']?`;
/** A value has several words only after a quote or `: `. In a shell, the words after `name=value` are a command. */
const severalWords = String.raw`(?<=["']|: )\w[\w ]{0,200}(?=["']|$)`;
const oneWord = String.raw`[^\s"'&,]{1,200}`;
/** The value is captured in a lookahead, so that it is searched too, as in `args=token=abc`. */
const assignment = new RegExp(`${assignedName}(?=(${severalWords}|${oneWord}))`, "gm");

function findPasswords(text: string): Shape[] {
  return [...text.matchAll(assignment)].flatMap(({ 0: before, 1: name = "", 2: value = "", index }) =>
    isPassword(name, value) ? shapeAt(index + before.length, value) : [],
  );
}

function findPem(text: string, pattern: RegExp): Shape[] {
  if (!text.includes("-----BEGIN")) return [];
  return [...text.matchAll(pattern)].map((match) => ({
    start: match.index,
    end: match.index + match[0].length,
    kind: match[1] === "CERTIFICATE" ? "certificate" : "secret",
  }));
}

/** The start of base64 of `-----BEGIN CERTIFICATE` */
const encodedCertificate = "LS0tLS1CRUdJTiBDRVJUSUZJQ0FUR";

/** The base64 of `-----BEGIN `, and what follows. */
const encodedPem = /\b(LS0tLS1CRUdJTi[A-Za-z0-9+/]{40,}={0,2})/dg;

/** Token formats that can't be mistaken for a name, host or path. The first group of each pattern is the secret. */
const certainFormats: readonly RegExp[] = [
  // JWT and JWE. The limit on the header's length prevents quadratic search time.
  /\b(eyJ[\w-]{8,1024}(?:\.[\w-]*){1,3}\.[\w-]{20,})/dg,
  /\b(AGE-SECRET-KEY-(?:PQ-)?1[0-9A-Z]{20,})/dgi,
  // Talos machine and trustd tokens, Kubernetes bootstrap tokens
  /(?<![\w.-])(?=\w{6}\.[a-z]{0,15}[0-9])([a-z0-9]{6}\.[a-z0-9]{16})(?![\w.-])/dg,
  // GitHub, npm, Docker Hub and AWS
  /\b((?:gh[pousr]|npm)_[^\W_]{36,}|github_pat_[^\W_]{22}_[^\W_]{59}|dckr_pat_[\w-]{27}|(?:AKIA|ASIA)[0-9A-Z]{16})/dg,
  // Tailscale
  /\b(tskey-(?:auth|api|client)-\w{8,}-\w{20,})/dg,
];

const likelyFormats: readonly RegExp[] = [
  ...certainFormats,
  // Looser forms of the patterns above
  /(?<![\w.-])(?=[a-z.]{0,22}[0-9])([a-z0-9]{6}\.[a-z0-9]{16})(?![\w.-])/dg,
  /\b(gh[pousr]_\w{20,}|github_pat_\w{20,}|dckr_pat_[\w-]{20,}|npm_\w{30,})/dg,
  /\b(eyJ[\w-]{8,1024}(?:\.[\w-]*){2,4})/dg,
  // GitLab, Tailscale, Slack, Google, Vault and OpenAI
  /\b(glpat-[\w-]{20,}|tskey-[\w-]{10,}|xox[abeoprs]-[\w-]{10,}|AIza[\w-]{30,}|hv[sbr]\.[\w-]{20,}|sk-[\w-]{20,})/dg,
];

/** Captures `me:pw` in `https://me:pw@host`. */
const urlUser = /\b[a-z][a-z0-9+.-]{0,20}:\/\/([^\s/?#@]+)@/dgi;

/** A domain or an IPv4 address, unlike the `main` or `v1.2` in `app@main` and `app@v1.2`. */
const dottedHost = String.raw`(?:[\w.-]+\.[a-z]{2,}|\d+(?:\.\d+){3})(?!\.?[\w-])`;
/** Such as `proxy:3128`, unlike the digest in `app@sha256:0a1b…`. */
const hostWithPort = String.raw`(?!sha(?:256|512):)[\w.-]+:\d+`;
const ipv6Host = String.raw`\[[\w:.%-]+\]`;
const recognizableHost = `(?:${dottedHost}|${hostWithPort}|${ipv6Host})`;
const passwordText = String.raw`[^\s@"',]{1,200}`;
/**
 * Builds a lookahead that tells the start of a password from a port.
 *
 * Digits before a `/` are a port, as in `https://host:8443/app@main`, unless a host follows the `@`.
 */
export const notAPort = (password: string) => String.raw`(?:(?!\d+[/?#,])|(?=${password}@${recognizableHost}))`;
/** Matches URL credentials with an unescaped `/`, `?` or `#`, but not `host:port`. See also redact-url.ts. */
const unescapedLogin = new RegExp(
  String.raw`\b[a-z][a-z0-9+.-]{0,20}://([\w.~%-]{1,100}:${notAPort(passwordText)}${passwordText})@`,
  "dgi",
);

const secretNames = [
  ...["token", "secret", "passw(?:or)?d", "passphrase", "pwd", "(?<![a-z])(?:pass|pw|md5)", "credentials?"],
  "(?:private|api|access|auth|encryption)[-_]?key",
].join("|");
const notUrlOrKeyword = String.raw`(?![a-z][a-z0-9+-]*:\/\/)(?!true\b|false\b|null\b)`;

const namedFormats: readonly RegExp[] = [
  // Authorization: Bearer value
  /\b(?:authorization["']?\s*[:=]\s*["']?)?(?:bearer|basic)\s+([\w.~+/=-]{12,})/dgi,
  // name=value, "name": "value", ?name=value
  new RegExp(String.raw`(?:${secretNames})["']?(?:\s*=\s*|"\s*:\s*)["']?(${notUrlOrKeyword}[^\s"'&,;<>]{4,})`, "dgi"),
];

/** Finds the first group of each match. Each pattern needs the flags `dg`: without `d`, nothing is found. */
function findFormats(text: string, patterns: readonly RegExp[]): Shape[] {
  // matchAll() copies its pattern, which costs far more than searching a short text.
  return patterns
    .filter((format) => text.search(format) >= 0)
    .flatMap((format) =>
      [...text.matchAll(format)].flatMap((match) => {
        const range = match.indices?.[1];
        return range === undefined ? [] : [{ start: range[0], end: range[1], kind: "secret" as const }];
      }),
    );
}

const token = /[A-Za-z0-9+/_-]{20,}={0,2}/g;
const uuid = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
/** Matches the start of a secret reference just before a token. The `//` may already be part of the token. */
const reference = /(?:ak|op|env|file):(?:\/\/[^\s"']*)?$/;

function findRandom(text: string, options: ShapeOptions): Shape[] {
  if (text.length < 20) return [];
  return [...text.matchAll(token)].flatMap((match) => {
    const [found] = match;
    const before = text.slice(Math.max(0, match.index - 200), match.index);
    if (before.endsWith("sha256:") || reference.test(before)) return [];
    if (uuid.test(found)) return options.context === "text" ? [shapeAt(match.index, found)] : [];
    return randomPieces(found, options).map(([offset, piece]) => shapeAt(match.index + offset, piece));
  });
}

/**
 * Returns the random-looking parts of a token as `[offset, text]`.
 * The token is only split at slashes if one segment is public, because base64 contains slashes too.
 */
function randomPieces(found: string, options: ShapeOptions): [number, string][] {
  if (options.isPublic(found)) return [];
  if (!found.split("/").some(options.isPublic)) return looksRandom(found) ? [[0, found]] : [];
  const pieces = [...found.matchAll(/[^/]+/g)].filter(([piece]) => looksRandom(piece) && !options.isPublic(piece));
  return pieces.map((match) => [match.index, match[0]]);
}

function shapeAt(start: number, found: string): Shape {
  const kind = found.startsWith(encodedCertificate) ? "certificate" : "secret";
  return { start, end: start + found.length, kind };
}
