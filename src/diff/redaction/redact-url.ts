/**
 * Finds credentials by their position in a URL, because a short password doesn't look like a secret.
 *
 * | Part | URL | Redacted |
 * |---|---|---|
 * | login | `https://me:pw@host` | `https://<secret>@host` |
 * | token in the path | `https://host/hooks/plum` | `https://host/hooks/<secret>` |
 * | each query value | `https://host?ref=main&plum` | `https://host?ref=<secret>&<secret>` |
 * | fragment | `https://host#plum` | `https://host#<secret>` |
 *
 * The text must start with the URL's scheme, or with a login. `find-shapes.ts` searches all other text.
 */
import { notAPort } from "./find-shapes.ts";
import type { Scrubber } from "./known-secrets.ts";
import type { ValueMatch } from "./match-values.ts";

/**
 * Returns the parts of a URL that may hold a credential, so that they can be redacted in other text too.
 *
 * For example, `https://me:p%21@host` gives `me:p!` and `p!`, because an error may quote only the decoded password.
 */
export function urlSecrets(text: string): readonly string[] {
  const credentials = findCredentials(text).filter((part) => !mayBeNodeName(part, text));
  const passwords = findLogins(text).map(({ start, end }) => passwordOf(text.slice(start, end)));
  return [...credentials.map(({ value }) => value), ...passwords];
}

/** Redacts a setting that may be a URL. */
export function redactUrl(text: string, secrets: Scrubber): string {
  return secrets.replace(text, "setting", findCredentials(text));
}

/** Checks for a path segment such as `talos001`. It is redacted in its URL, but may be a node's name elsewhere. */
function mayBeNodeName({ start, value }: ValueMatch, text: string): boolean {
  return text[start - 1] === "/" && /^[a-z-]+\d+$/.test(value);
}

/** Returns the decoded password of a login. A login without a colon is a token, and is returned whole. */
function passwordOf(login: string): string {
  return decode(login.slice(login.indexOf(":") + 1));
}

// `new URL()` can't replace these patterns: it rewrites the text, and doesn't tell where each part was.
const scheme = "[a-z][a-z0-9+.-]*://";
/** Ends at the last `@` before the path, so the login of `https://me:p@w@host` is `me:p@w`. */
const optionalLogin = "(?:(?<login>[^/?#]*)@)?";
const hostAndPath = "(?<hostAndPath>[^?#]*)";
const optionalQuery = "(?:[?](?<query>[^#]*))?";
const optionalFragment = "(?:#(?<fragment>.*))?";
const url = new RegExp(`^${scheme}${optionalLogin}${hostAndPath}${optionalQuery}${optionalFragment}$`, "dis");

/** A bracket starts an IPv6 address, and a comma starts the next URL of a list. */
const user = "[^/?#:[,]*";
const unescapedPassword = "[^@/?#]*[/?#][^@]*";
/** A login whose password has a plain `/`, `?` or `#`. In `https://me:p#w@host`, `url` takes `me:p` for the host. */
const unescapedLogin = new RegExp(`^${scheme}(?<login>${user}:${notAPort("[^@,]*")}${unescapedPassword})@`, "di");

/** A proxy needs no scheme: `me:pw@host:3128`. An image such as `app:v1@sha256:…` isn't one. */
const bareLogin = /^(?<login>[^\s:/@]+:(?!\/\/)\S+)@(?!sha\d+:)[\w.:[\]-]+\/?$/d;

type UrlPart = "login" | "hostAndPath" | "query" | "fragment";

const wholePart = /(?<value>.+)/dgs;
const pathSegment = /(?<value>[^/]+)/dg;
/** `name=value`, or only a value. */
const queryParameter = /(?:[^&=]*=)?(?<value>[^&]*)/dg;
/** Base64 such as `?aHVudGVyMjI=` reads like a name without a value. Unlike `?uuid=`, it looks generated. */
const paddedParameter = /(?:^|&)(?<value>[^&=]+={1,2})(?=&|$)/dg;

function findCredentials(text: string): readonly ValueMatch[] {
  const match = url.exec(text);
  if (match === null) return findLogins(text);

  return [
    ...findLogins(text),
    ...findValues(match, "hostAndPath", pathSegment).filter(isToken),
    ...findValues(match, "query", queryParameter),
    ...findValues(match, "query", paddedParameter).filter(({ value }) => looksGenerated(value)),
    ...findValues(match, "fragment", wholePart),
  ];
}

function findLogins(text: string): readonly ValueMatch[] {
  const matches = [url, unescapedLogin, bareLogin]
    .map((pattern) => pattern.exec(text))
    .filter((match) => match !== null);
  return matches.flatMap((match) => findValues(match, "login", wholePart));
}

/** Finds each non-empty `value` of a pattern in one part of a URL. The positions count from the start of the URL. */
function findValues(match: RegExpExecArray, part: UrlPart, pattern: RegExp): readonly ValueMatch[] {
  const text = match.groups?.[part] ?? "";
  const [offset] = match.indices?.groups?.[part] ?? [0];

  return [...text.matchAll(pattern)].flatMap(({ indices }) => {
    const [start, end] = indices?.groups?.["value"] ?? [0, 0];
    if (start === end) return [];
    return { start: offset + start, end: offset + end, value: decode(text.slice(start, end)) };
  });
}

const gitHosts = new Set(["github.com", "raw.githubusercontent.com", "gitlab.com"]);
const manifestFile = /\.(?:ya?ml|json)$/;
const tokenLabel = /^(?:token|key|apikey|secret|pass|password|hooks?|webhooks?)$/i;

/**
 * Guesses whether a segment of the path is a token. The first of `segments` is the host. The first rule that fits wins:
 *
 * | Segment | Example | Token? |
 * |---|---|---|
 * | the host | `server01` | no |
 * | the owner or name of a repository | `github.com/onedr0p/cluster01` | no |
 * | follows a label | `host/hooks/plum` | yes |
 * | a manifest | `host/cluster01.yaml` | no |
 * | has a word that looks generated | `host/my-hunter2` | yes |
 * | any other | `host/plum` | no |
 */
function isToken({ value: segment }: ValueMatch, index: number, segments: readonly ValueMatch[]): boolean {
  const isHost = index === 0;
  const isRepository = index <= 2 && gitHosts.has(segments[0]?.value ?? "");
  if (isHost || isRepository) return false;

  const followsLabel = index > 1 && tokenLabel.test(segments[index - 1]?.value ?? "");
  return followsLabel || (!manifestFile.test(segment) && segment.split(/[-_.]/).some(looksGenerated));
}

/** Words that have digits but aren't tokens, such as `v1alpha1`, `sha256` and `myk8slab`. */
const technicalWords = [/^v\d+(?:alpha|beta|rc)\d*$/, /^(?:alpha|beta|sha|aarch|riscv|oauth|route)\d+$/, /k8s/];
/** Three quick changes to upper case, as in `aBcdEFgH`. The words in `getNodeConfigFile` are too long for that. */
const alternatingCase = /(?:[a-z]{1,2}[A-Z]{1,3}){3}/;

const minTokenLength = 6;
/** Words of at least this length are left to find-shapes.ts, which knows which digests are public. */
const minDigestLength = 40;

function looksGenerated(word: string): boolean {
  if (word.length < minTokenLength || word.length >= minDigestLength) return false;
  if (technicalWords.some((pattern) => pattern.test(word))) return false;

  const hasLettersAndDigits = /[a-z]/i.test(word) && /\d/.test(word);
  return hasLettersAndDigits || alternatingCase.test(word);
}

/** Decodes escapes such as `%21`. A part with an invalid escape stays as it is. */
function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
