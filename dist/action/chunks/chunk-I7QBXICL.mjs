import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/config/fields/parse-scalar.ts
function parseBoolean(text) {
  if (/^([Tt]rue|TRUE|[Yy]es|YES|[Oo]n|ON|[Yy])$/.test(text)) return true;
  return /^([Ff]alse|FALSE|[Nn]o|NO|[Oo]ff|OFF|[Nn])$/.test(text) ? false : void 0;
}
function parseNumber(text) {
  const [, sign, digits] = /^([-+]?)([\d.]\S*)$/.exec(text) ?? [];
  const number = Number(digits?.replaceAll("_", "").replace(/^0(?=[0-7]+$)/, "0o"));
  if (Number.isNaN(number)) return void 0;
  return sign === "-" ? -number : number;
}
var unitSeconds = {
  ns: 1e-9,
  us: 1e-6,
  \u00B5s: 1e-6,
  \u03BCs: 1e-6,
  ms: 1e-3,
  s: 1,
  m: 60,
  h: 3600
};
function parseDuration(text) {
  const unsigned = text.replace(/^[-+]/, "");
  if (unsigned === "0") return 0;
  const parts = [...unsigned.matchAll(/(\d+(?:\.\d*)?|\.\d+)([nuµμm]?s|m|h)/gy)];
  if (unsigned === "" || parts.map(([part]) => part).join("") !== unsigned) return void 0;
  const seconds = parts.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (unitSeconds[unit] ?? 0), 0);
  return text.startsWith("-") ? -seconds : seconds;
}
function parseByteSize(text) {
  const [, digits, prefix = " ", binary] = /^([\d.,]+)\s*(?:([kmgtpe])(i)?)?b?$/.exec(text.trimEnd().toLowerCase()) ?? [];
  const bytes = Number(digits?.replaceAll(",", "")) * (binary ? 1024 : 1e3) ** " kmgtpe".indexOf(prefix);
  return bytes < 2 ** 64 ? bytes : void 0;
}
function isIp(text) {
  if (!text.includes(":")) return isIpAddress(text) && !/\b0\d/.test(text);
  const address = text.replace(/%[^%/]+$/, "");
  return isIpAddress(address.replace(/(?<=:)[\d.]{7,15}$/, (tail) => isIp(tail) ? "0:0" : tail));
}
function parseCidr(text) {
  const [, address = "", length] = /^([^/%]+)\/(0|[1-9]\d*)$/.exec(text) ?? [];
  const family = address.includes(":") ? 6 : 4;
  const hostBits = (family === 4 ? 32 : 128) - Number(length);
  return isIp(address) && hostBits >= 0 ? { address, family, length: Number(length), hostBits } : void 0;
}
function parseHostPort(text) {
  const [, ipv6, host = "", port] = /^(?:\[([^[\]]*)\]|([^:[\]]*)):([^:[\]]*)$/.exec(text) ?? [];
  return port === void 0 ? void 0 : { host: ipv6 ?? host, port };
}
function parseUrl(text) {
  const [, scheme = "", authority = "", path = ""] = /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)/i.exec(text) ?? [];
  const [, host, port = ""] = /^(?:[^\s]*@)?(\[[^\]@]+\]|[^\s:@[\\^`{|}]*)(?::(\d*))?$/.exec(authority) ?? [];
  const isMalformed = new RegExp("\\p{Cc}", "u").test(text) || /%(?![\da-f]{2})/i.test(authority + path);
  if (host === void 0 || isMalformed || scheme === "" && /^[^/]*:/.test(path)) return void 0;
  return { scheme: scheme.toLowerCase(), host, port, path };
}
function isIpAddress(text) {
  return parseAddress(text) !== void 0;
}
function isInPrefix(address, prefix) {
  const [network = "", length = ""] = prefix.split("/");
  const [one, other] = [parseAddress(address), parseAddress(network)];
  if (one === void 0 || other === void 0 || one.bits !== other.bits || !/^\d{1,3}$/.test(length)) return false;
  const ignored = BigInt(one.bits - Number(length));
  return ignored >= 0n && one.value >> ignored === other.value >> ignored;
}
function parseAddress(text) {
  return text.includes(":") ? parseIpv6(text) : parseIpv4(text);
}
function parseIpv4(text) {
  const parts = text.split(".");
  if (parts.length !== 4 || !parts.every((part) => /^\d{1,3}$/.test(part) && Number(part) <= 255)) return void 0;
  return { value: parts.reduce((value, part) => value << 8n | BigInt(part), 0n), bits: 32 };
}
function parseIpv6(text) {
  const halves = text.split("::");
  if (halves.length > 2) return void 0;
  const [head = [], tail = []] = halves.map((half) => half === "" ? [] : half.split(":"));
  const missing = 8 - head.length - tail.length;
  if (halves.length === 1 ? missing !== 0 : missing < 1) return void 0;
  const groups = [...head, ...Array.from({ length: missing }, () => "0"), ...tail];
  if (!groups.every((group) => /^[0-9A-Fa-f]{1,4}$/.test(group))) return void 0;
  return { value: groups.reduce((value, group) => value << 16n | BigInt(`0x${group}`), 0n), bits: 128 };
}
function hasHostBits(prefix) {
  const [, network = "", length] = /^([^/]*)\/(\d{1,3})$/.exec(prefix) ?? [];
  const address = parseAddress(network);
  return address !== void 0 && BigInt.asUintN(Math.max(address.bits - Number(length), 0), address.value) !== 0n;
}

export {
  parseBoolean,
  parseNumber,
  parseDuration,
  parseByteSize,
  isIp,
  parseCidr,
  parseHostPort,
  parseUrl,
  isIpAddress,
  isInPrefix,
  hasHostBits
};
