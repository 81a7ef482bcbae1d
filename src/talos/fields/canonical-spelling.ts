import { unescape as percentDecode } from "node:querystring";
import type { Field } from "./field.ts";
import { parseBoolean, parseByteSize, parseDuration, parseNumber } from "./parse-scalar.ts";

/** Normalizes a scalar so that equivalent values compare equal: `90s` becomes `1m30s`. Invalid text is unchanged. */
export function canonicalSpelling(text: string, field: Field): string {
  if (field.trimmed) return text.replace(/^[\t\n\v\f\r]+/, "");
  if (field.kind === "enum") return field.values.find((value) => value.toLowerCase() === text.toLowerCase()) ?? text;
  return normalizers[field.kind]?.(text) ?? text;
}

/**
 * Normalizes a key or certificate to PEM without whitespace.
 *
 * The root document stores keys as base64, and typed documents store plain PEM. In an offline diff, both are secret
 * references that differ only by `|b64dec`.
 */
export function normalizePemKey(text: string): string {
  const bytes = Buffer.from(text, "base64");
  const decoded = bytes.toString("base64") === text.replace(/\s/g, "") ? bytes.toString("latin1") : text;
  return decoded.replace(/\s/g, "").replace(/\|b64dec$/, "");
}

/** Returns the canonical spelling of Go's zero value for a scalar field. */
export function zeroSpelling(field: Field): string {
  return field.zero ?? zeros[field.kind] ?? "";
}

type ByKind<T> = Readonly<Partial<Record<Field["kind"], T>>>;

const zeros: ByKind<string> = {
  bool: "false",
  int: "0",
  "file-mode": "0o0",
  duration: "0s",
  "routing-table": "unspec",
};

/** The normalizer for each field type. A result of undefined keeps the original text. */
const normalizers: ByKind<(text: string) => string | undefined> = {
  bool: (text) => parseBoolean(text)?.toString(),
  int: (text) => parseInteger(text)?.toString(),
  "file-mode": (text) => parseInteger(text)?.toString(8).replace(/^/, "0o"),
  duration: normalizeDuration,
  "byte-size": normalizeSize,
  "byte-size-or-percent": normalizeSize,
  "size-condition": (text) => text.trim(),
  base64: normalizeBase64,
  "base64-certificate": normalizeBase64,
  "base64-key": normalizeBase64,
  ip: normalizeAddress,
  cidr: normalizeAddress,
  "ip-port": normalizeAddress,
  mac: normalizeMac,
  "routing-table": (text) => /^[a-z]+$/i.exec(text)?.[0].toLowerCase(),
  "port-range": normalizePorts,
  url: normalizeUrl,
};

function parseInteger(text: string): number | undefined {
  const number = parseNumber(text);
  return Number.isSafeInteger(number) ? number : undefined;
}

/**
 * Writes a duration as Go does.
 * @see https://pkg.go.dev/time#Duration.String
 */
function normalizeDuration(text: string): string | undefined {
  const seconds = parseDuration(text);
  if (seconds === undefined) return undefined;
  return seconds < 0 ? `-${formatSeconds(-seconds)}` : formatSeconds(seconds);
}

function formatSeconds(seconds: number): string {
  const ns = Math.round(seconds * 1e9);
  if (ns === 0) return "0s";
  if (ns < 1e3) return `${ns}ns`;
  if (ns < 1e6) return `${ns / 1e3}µs`;
  if (ns < 1e9) return `${ns / 1e6}ms`;

  const minutes = Math.floor(ns / 60e9);
  const rest = ((ns % 60e9) / 1e9).toFixed(9).replace(/\.?0+$/, "");
  return `${Math.floor(minutes / 60)}h${minutes % 60}m${rest}s`.replace(/^0h(0m)?/, "");
}

const sizeUnits = ["TiB", "TB", "GiB", "GB", "MiB", "MB", "KiB", "kB", "B"];

/** Writes a size in the largest unit that is exact with one decimal place. */
function normalizeSize(text: string): string | undefined {
  const bytesOf = (size: string) => Math.floor(parseByteSize(size) ?? Number.NaN);
  const bytes = bytesOf(text);
  return sizeUnits
    .filter((unit) => unit === "B" || bytes >= bytesOf(`1${unit}`))
    .map((unit) => `${Number((bytes / bytesOf(`1${unit}`)).toFixed(1))}${unit}`)
    .find((size) => bytesOf(size) === bytes);
}

function normalizeBase64(text: string): string {
  return text.replace(/[\r\n]/g, "");
}

/** Compresses a leading IPv6 address: `FD00:0::1/64` becomes `fd00::1/64`. IPv4 doesn't parse, and is unchanged. */
function normalizeAddress(text: string): string {
  return text.replace(
    /(?<=^\[?)[\da-f:.]+/i,
    (address) => URL.parse(`http://[${address}]`)?.hostname.slice(1, -1) ?? address,
  );
}

function normalizeMac(text: string): string | undefined {
  const digits = text.replaceAll(":", "").toLowerCase();
  return /^[\da-f]+$/.test(digits) ? digits.replace(/..(?!$)/g, "$&:") : undefined;
}

/** `80-80` becomes `80`. */
function normalizePorts(text: string): string | undefined {
  if (!/^\d+-\d+$/.test(text)) return parseInteger(text)?.toString();
  return [...new Set(text.split("-").map(Number))].join("-");
}

/**
 * Formats a URL as Go does. Returns undefined for an unknown scheme, or if the URL contains a secret reference.
 *
 * Go re-escapes the credentials and the path. Unlike JavaScript's `URL`, Go preserves the host, a default port and
 * `..`.
 */
function normalizeUrl(text: string): string | undefined {
  const [, scheme, user, host, path = "", rest = ""] =
    /^(https?|tcp|udp|grpc):\/\/(?:([^/?#]*)@)?([^/?#]*)([^?#]*)(.*)$/is.exec(text) ?? [];
  const hasSecretReference = text.split("://").length > 2;
  if (scheme === undefined || hasSecretReference) return undefined;

  const login = user === undefined ? "" : `${normalizeLogin(user)}@`;
  // Go keeps a path that is validly escaped. Otherwise, it escapes the whole path, including `!'()*[]`.
  const needsEscaping = /[^\w.~$&+,;=:@/!'()*[\]%-]/.test(path);
  const escapedPath = needsEscaping ? reescape(path, /[^\w.~$&+,;=:@/-]+/g) : path;
  return `${scheme.toLowerCase()}://${login}${host}${escapedPath}${rest.replace(/#$/, "")}`;
}

function normalizeLogin(user: string): string {
  const [name = "", ...password] = user.split(":").map((part) => reescape(part, /[^\w.~$&+,;=-]+/g));
  return password.length > 0 ? `${name}:${password.join("%3A")}` : name;
}

/** Decodes percent escapes, and then escapes exactly the characters that match `reserved`. */
function reescape(text: string, reserved: RegExp): string {
  const decoded = percentDecode(text);
  // Bytes that aren't UTF-8 all decode to this character.
  if (decoded.includes("\ufffd")) return text;
  return decoded.replace(reserved, (part) => Buffer.from(part).toString("hex").toUpperCase().replace(/../g, "%$&"));
}
