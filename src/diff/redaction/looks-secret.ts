/** Heuristics for values that aren't known to be secret. */

const minRandomLength = 20;

/** Checks whether a token is hex, base64 or base36 noise. */
export function looksRandom(token: string): boolean {
  if (token.length < minRandomLength) return false;
  return isNoise(token) || token.split(/[/.]/).some((piece) => piece !== token && isNoise(piece));
}

function isNoise(token: string): boolean {
  const symbols = token.replace(/[-_/+=.]/g, "");
  if (symbols.length < minRandomLength) return false;
  if (symbols.length >= 32 && /[0-9]/.test(symbols) && /^([0-9a-f]+|[0-9A-F]+)$/.test(symbols)) return true;
  // Ignore trailing digits, so that `nodeCIDRMaskSizeIPv4` counts as words, like `apidCheckExtKeyUsage`.
  const name = symbols.replace(/(?<![0-9])[0-9]+$/, "");
  return classChanges(name) / symbols.length >= minChangeRate(token, name);
}

/** Returns the rate of `classChanges` at which a token counts as random. It is lower for single-case or long tokens. */
function minChangeRate(token: string, name: string): number {
  const hasDigit = /[0-9]/.test(name);
  if (hasDigit && /^([0-9a-z]+|[0-9A-Z]+)$/.test(token)) return 0.15;
  if (hasDigit) return 0.3;
  return name.length < 28 ? 0.45 : 0.36;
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

const secretName =
  /token|secret|passw|passphrase|pwd|credential|private[-_]?key|api[-_]?key|access[-_]?key|auth[-_]?key|psk|preshared|bearer/i;
/** Short words count only at the end of a name: `vendor.pass` and `encryptionKey`, but not `bypass` or `key-file`. */
const secretLastWord =
  /(?<![a-z]|(?:public|topology|label)[-_]?)(?:pass|passcode|pw|pin|md5|md5sig|basic|(?:basic)?auth|login|creds?|salt|hmac|community|cookie|(?:enc|encryption|license)?key)[0-9]?$/i;
/** Names whose value is secret even if it is only a number, as in `pin=1234`. */
const numericSecretName = /(?:pass(?:w(?:or)?d|code|phrase)?|pwd?|pin|md5|psk|secret|token|key)$/i;
const camelCaseBoundary = /(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g;

/** Checks whether the name of a key, flag or variable suggests a secret. */
export function namesSecret(name: string): boolean {
  return secretName.test(name) || secretLastWord.test(name.replace(camelCaseBoundary, "-"));
}

/** Checks whether a value is secret because of its name. `token-ttl=3600` isn't, but `pass=123456` is. */
export function isNamedSecret(name: string, value: string): boolean {
  return namesSecret(name) && (!isHarmless(value) || (numericSecretName.test(name) && /^[0-9]{4}/.test(value)));
}

/** Matches only the end of a name, because a name such as `secretName` or `token-file` merely points to a secret. */
const passwordWord =
  /(?:pass(?:w(?:or)?d|phrase)?|token|secret|psk|(?<![a-z])pin|(?:api|auth|access|private|encryption)[-_]?key)$/i;

/** Checks for a word or passphrase without a URL, path or flag, which can be hidden without hindering a review. */
export function isOpaqueWord(text: string): boolean {
  if (/^\w[\w ]*$/.test(text)) return true;
  return /^(?![-/])[^\s"'`|;&<>(){}[\],$]+$/.test(text) && !text.includes("://");
}

/** A stricter `isNamedSecret` for text that an approver has to see, whose author controls both name and value. */
export function isPassword(name: string, value: string): boolean {
  return passwordWord.test(name) && isOpaqueWord(value) && isNamedSecret(name, value);
}

const harmless: readonly RegExp[] = [
  /^(true|false|yes|no|on|off|none|null|enabled|disabled|always|never|auto)$/i,
  // numbers, versions, sizes, durations
  /^[-+]?[0-9]{1,6}(\.[0-9]{1,6}){0,3}(%|[a-z]{1,3})?$/i,
  /^([0-9]{1,6}(\.[0-9]+)?(ns|us|ms|s|m|h))+$/,
  // absolute paths
  /^(\/[a-z0-9._*-]+)+\/?$/,
];

/** Checks for a boolean-like word, a number with an optional unit, a version or an absolute path. */
function isHarmless(value: string): boolean {
  return value.length <= 100 && harmless.some((pattern) => pattern.test(value)) && !looksRandom(value);
}

const addressFormats: readonly RegExp[] = [
  // IPv4 and IPv6, with an optional prefix length and port
  /^[0-9]{1,3}(\.[0-9]{1,3}){3}(\/[0-9]{1,2})?(:[0-9]{1,5})?$/,
  /^\[?(?=.*:.*:)[0-9a-f:]{2,39}\]?(\/[0-9]{1,3})?(:[0-9]{1,5})?$/,
  // host names and plain URLs
  /^([a-z][a-z0-9+.-]{0,20}:\/\/)?(\*?\.)?([a-z0-9-]{1,63}\.)+[a-z]{2,24}(:[0-9]{1,5})?(\/[a-z0-9._/-]*)?$/,
];
const shortWord = /^[A-Za-z]{0,11}$/;

/** Checks for addresses, hostnames, plain URLs and short words, which are too common to redact everywhere. */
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
