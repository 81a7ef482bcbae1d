/**
 * Heuristics for values that aren't known to be secret.
 *
 * `looksRandom` judges a value alone. `namesSecret`, `isNamedSecret` and `isPassword` use its name, and each matches
 * less than the one before. Widening any of these hides more text. Widening `isHarmless` or `isOrdinary` shows more.
 */

const minRandomLength = 20;

/** Checks whether a token, or a part of it between slashes or dots, is hex, base64 or base36 noise. */
export function looksRandom(token: string): boolean {
  if (token.length < minRandomLength) return false;
  return isNoise(token) || token.split(/[/.]/).some((piece) => piece !== token && isNoise(piece));
}

function isNoise(token: string): boolean {
  const symbols = token.replace(/[-_/+=.]/g, "");
  if (symbols.length < minRandomLength) return false;
  const isLongHex = symbols.length >= 32 && /[0-9]/.test(symbols) && /^([0-9a-f]+|[0-9A-F]+)$/.test(symbols);
  if (isLongHex) return true;

  // Ignore trailing digits, so that `nodeCIDRMaskSizeIPv4` counts as words, like `apidCheckExtKeyUsage`.
  const stem = symbols.replace(/(?<![0-9])[0-9]+$/, "");
  return classChanges(stem) / symbols.length >= minChangeRate(token, stem);
}

/**
 * Returns the `classChanges` per character at which a token counts as random. A lower rate hides more.
 * Tokens without digits need the highest rates, because camel case changes class twice for each word.
 */
function minChangeRate(token: string, stem: string): number {
  const hasDigit = /[0-9]/.test(stem);
  if (!hasDigit) return stem.length < 28 ? 0.45 : 0.36;

  // Base36 has only two classes, so even random text changes class less often.
  const isBase36 = /^([0-9a-z]+|[0-9A-Z]+)$/.test(token);
  return isBase36 ? 0.15 : 0.3;
}

/** Counts changes between lower case, upper case and digits. Random text has one every second character. */
function classChanges(text: string): number {
  let changes = 0;
  let last = characterClass(text.charCodeAt(0));
  for (let index = 1; index < text.length; index += 1) {
    const next = characterClass(text.charCodeAt(index));
    if (next !== last) changes += 1;
    last = next;
  }
  return changes;
}

const codeOf9 = 57;
const codeOfZ = 90;

function characterClass(code: number): "digit" | "upper" | "lower" {
  if (code <= codeOf9) return "digit";
  return code <= codeOfZ ? "upper" : "lower";
}

const secretWords = [
  ...["token", "secret", "passw", "passphrase", "pwd", "credential", "psk", "preshared", "bearer"],
  "(?:private|api|access|auth)[-_]?key",
].join("|");
const secretWordAnywhere = new RegExp(secretWords, "i");
const shortSecretWords = [
  ...["pass", "passcode", "pw", "pin", "md5", "md5sig", "basic", "(?:basic)?auth", "login", "creds?", "salt", "hmac"],
  ...["community", "cookie", "(?:enc|encryption|license)?key"],
].join("|");
/** Short words count only as a name's last word: `vendor.pass`, but not `bypass` or `key-file`. Nor `public-key`. */
const secretLastWord = new RegExp(`(?<![a-z]|(?:public|topology|label)[-_]?)(?:${shortSecretWords})[0-9]?$`, "i");
/** Names whose value is secret even if it is only a number of four or more digits, as in `pin=1234`. */
const numericSecretName = /(?:pass(?:w(?:or)?d|code|phrase)?|pwd?|pin|md5|psk|secret|token|key)$/i;
const camelCaseBoundary = /(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g;

/** Checks whether the name of a key, flag or variable suggests a secret. */
export function namesSecret(name: string): boolean {
  return secretWordAnywhere.test(name) || secretLastWord.test(name.replace(camelCaseBoundary, "-"));
}

/** Checks whether a value is secret because of its name. `token-ttl=3600` isn't, but `pass=123456` is. */
export function isNamedSecret(name: string, value: string): boolean {
  if (!namesSecret(name)) return false;

  const isNumericSecret = numericSecretName.test(name) && /^[0-9]{4}/.test(value);
  return isNumericSecret || !isHarmless(value);
}

/** Matches only the end of a name, because a name such as `secretName` or `token-file` merely points to a secret. */
const passwordWord =
  /(?:pass(?:w(?:or)?d|phrase)?|token|secret|psk|(?<![a-z])pin|(?:api|auth|access|private|encryption)[-_]?key)$/i;

/** Checks for a word or passphrase without a URL, path or flag, which can be hidden without hindering a review. */
export function isOpaqueWord(text: string): boolean {
  const isPlainWords = /^\w[\w ]*$/.test(text);
  if (isPlainWords) return true;

  const isFlagPathOrUrl = /^[-/]/.test(text) || text.includes("://");
  const hasShellSyntax = /[\s"'`|;&<>(){}[\],$]/.test(text);
  return text !== "" && !isFlagPathOrUrl && !hasShellSyntax;
}

/** A stricter `isNamedSecret` for text that an approver has to see, whose author controls both name and value. */
export function isPassword(name: string, value: string): boolean {
  return passwordWord.test(name) && isOpaqueWord(value) && isNamedSecret(name, value);
}

const harmlessFormats: readonly RegExp[] = [
  /^(true|false|yes|no|on|off|none|null|enabled|disabled|always|never|auto)$/i,
  // numbers, versions, sizes, durations
  /^[-+]?[0-9]{1,6}(\.[0-9]{1,6}){0,3}(%|[a-z]{1,3})?$/i,
  /^([0-9]{1,6}(\.[0-9]+)?(ns|us|ms|s|m|h))+$/,
  // absolute paths
  /^(\/[a-z0-9._*-]+)+\/?$/,
];

/** Checks for a boolean-like word, a number with an optional unit, a version or an absolute path. */
function isHarmless(value: string): boolean {
  return value.length <= 100 && harmlessFormats.some((pattern) => pattern.test(value)) && !looksRandom(value);
}

const addressFormats: readonly RegExp[] = [
  // IPv4 and IPv6, with an optional prefix length and port
  /^[0-9]{1,3}(\.[0-9]{1,3}){3}(\/[0-9]{1,2})?(:[0-9]{1,5})?$/,
  /^\[?(?=.*:.*:)[0-9a-f:]{2,39}\]?(\/[0-9]{1,3})?(:[0-9]{1,5})?$/,
  // host names and plain URLs
  /^([a-z][a-z0-9+.-]{0,20}:\/\/)?(\*?\.)?([a-z0-9-]{1,63}\.)+[a-z]{2,24}(:[0-9]{1,5})?(\/[a-z0-9._/-]*)?$/,
];
const shortWord = /^[A-Za-z]{0,11}$/;

/**
 * Checks for a list of addresses, hostnames, plain URLs or short words, which are too common to redact everywhere.
 * Short words count only in an item of at most two words, so `correct horse battery` isn't ordinary.
 */
export function isOrdinary(value: string): boolean {
  return value.split(/[,;]\s*|\n/).every((item) => {
    const parts = item.split(/\s+/);
    return parts.every((part) => isOrdinaryPart(part) || (parts.length <= 2 && shortWord.test(part)));
  });
}

/** Checks for a single boolean-like word, number, path, address, hostname or plain URL. */
export function isOrdinaryPart(part: string): boolean {
  if (part.length > 200 || looksRandom(part)) return false;
  return isHarmless(part) || addressFormats.some((pattern) => pattern.test(part));
}
