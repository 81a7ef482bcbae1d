import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  isIp,
  parseByteSize,
  parseCidr,
  parseDuration,
  parseHostPort,
  parseNumber,
  parseUrl
} from "./chunk-I7QBXICL.mjs";
import {
  existsIn,
  findField,
  firstUnknownVersion
} from "./chunk-EDCMZW7G.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";

// src/config/validation/formats.ts
var matching = (pattern, name) => ({ name, test: (text) => pattern.test(text) });
var parsedBy = (parse, name) => ({
  name,
  test: (text) => parse(text) !== void 0
});
var isPort = (text) => /^\d+$/.test(text) && Number(text) <= 65535;
var isIpOrCidr = (text) => isIp(text) || parseCidr(text) !== void 0;
var isSize = (text) => parseByteSize(text.replace(/^-/, "")) !== void 0;
var base64 = {
  name: "base64",
  hint: "Encode the whole value, or use a secret reference.",
  test(text) {
    const joined = text.replace(/[\r\n]/g, "");
    return joined.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(joined);
  }
};
function pem(type, name) {
  const block = new RegExp(`^-----BEGIN (${type})----- *\\r?\\n([^-]*)-----END \\1-----`, "gm");
  return {
    name,
    test: (text) => [...text.matchAll(block)].some(([, , body = ""]) => base64.test(body.replace(/\s/g, "")))
  };
}
var formats = {
  base64,
  "base64-32": {
    name: "32 bytes in base64",
    test: (text) => base64.test(text) && Buffer.from(text, "base64").length === 32
  },
  "base64-certificate": base64,
  "base64-key": { ...base64, test: (text) => text === "******" || base64.test(text) },
  "pem-certificate": pem("CERTIFICATE", "a PEM certificate"),
  "pem-key": pem("[A-Z0-9 ]+", "a PEM key"),
  "byte-size": { name: "a size like 10GiB", test: isSize },
  "byte-size-or-percent": {
    name: "a size like 10GiB or 50%",
    test: (text) => isSize(text) || Number(/^-?([\d.]+)%$/.exec(text)?.[1]) <= 100
  },
  "size-condition": parsedBy(
    (text) => parseByteSize(text.trim().replace(/^([<>]=?|==)\s*/, "")),
    "a size like 4GB or >= 1TB"
  ),
  duration: parsedBy(parseDuration, "a duration like 30s, 5m or 24h"),
  cidr: parsedBy(parseCidr, "an IP address with a prefix length, like 192.168.5.0/24"),
  ip: { name: "an IP address without a prefix length", test: isIp },
  "ip-or-cidr": { name: "an IP address like 192.168.5.10/24", test: isIpOrCidr },
  "subnet-filter": {
    name: "a subnet like 10.0.0.0/8 or !10.0.0.3/32",
    test: (text) => isIpOrCidr(text.replace(/^!/, ""))
  },
  mac: { name: "hex pairs like 2e:3c:4d:5e:6f:70", test: (text) => /^([\da-f]{2})*$/i.test(text.replaceAll(":", "")) },
  "routing-table": {
    name: "main, local, default, unspec or a number from 1 to 252",
    test: (text) => /^(main|local|default|unspec)$/i.test(text) || /^[1-9]\d*$/.test(text) && Number(text) <= 252
  },
  "host-port": parsedBy(parseHostPort, "a host and a port, like example.com:4000"),
  "ip-port": {
    name: "an IP address and a port, like 192.168.5.10:51820",
    test(text) {
      const { host = "", port = "" } = parseHostPort(text) ?? {};
      return isIp(host) && isPort(port);
    }
  },
  "port-range": {
    name: "a port or a range like 20-25",
    test: (text) => text.split("-").length <= 2 && text.split("-").every((port) => isPort(port.trim()))
  },
  url: parsedBy(parseUrl, "a URL like https://example.com:6443")
};
function urlWith(part, test) {
  return {
    name: `a URL with ${part}`,
    test: (text) => [parseUrl(text)].every((url) => url === void 0 || test(url))
  };
}
var urlScheme = (...schemes) => urlWith(`the scheme ${alternatives(schemes)}`, ({ scheme }) => schemes.includes(scheme));
var urlWithHost = urlWith("a host", ({ host }) => host !== "");
var urlWithoutPath = urlWith("no path", ({ path }) => path === "" || path === "/");
var endpointUrl = urlWith(
  "a scheme and a host, like https://example.com:6443",
  ({ scheme, host, port }) => scheme !== "" && host !== "" && (port === "" || isPort(port) && Number(port) > 0)
);
function alternatives(names) {
  return names.join(", ").replace(/, (?!.*, )/, " or ");
}

// src/config/validation/check-fields.ts
function checkFields(value, isActive = true) {
  const { field, node } = value;
  if (field === void 0 || node === void 0 || field.kind === "any") return;
  const shape = shapeOf(field, value);
  if (node.kind !== shape)
    value.error("type_wrong", `must be ${shapes[shape].name}, not ${shapes[node.kind].name}`, shapes[shape].hint);
  else if (field.kind === "object") checkObject(value, field.fields, isActive && !isSwitchedOff(value));
  else if (node.kind !== "scalar") for (const child of value.children) checkFields(child, isActive);
  else if (!value.isSecret) checkScalar(value, node, field, isActive);
  if (field.kind === "string-or-list" && shape === "list") requireVersion(value, "1.13", "as a list");
}
var shapes = {
  map: { name: "a map", hint: "Indent its keys below it, one per line." },
  list: { name: "a list", hint: "Start each item with a dash, on its own line." },
  scalar: { name: "a single value", hint: "Write it on one line, or as a block after |." }
};
function shapeOf({ kind }, { node }) {
  if (kind === "object" || kind === "map") return "map";
  return kind === "list" || kind === "string-or-list" && node?.kind === "list" ? "list" : "scalar";
}
function isSwitchedOff(section) {
  if (section.kind !== "v1alpha1") return section.kind === "KubeProxyConfig" && section.at("enabled").flag === false;
  if (["kubespan", "kubernetesTalosAPIAccess", "discovery"].includes(section.key)) return !section.at("enabled").flag;
  return section.all("ignore", "disabled").some(({ flag }) => flag);
}
function checkObject(value, fields, isActive) {
  const isTypedDocument = value.path.length === 0 && value.document.id.kind !== void 0;
  for (const child of value.children) {
    if (isTypedDocument && (child.key === "apiVersion" || child.key === "kind")) continue;
    if (child.field === void 0) reportUnknown(child, "key_unknown", "is an unknown key", suggestKey(child, fields));
    else if (requireVersion(child, child.field.since)) checkFields(child, isActive);
  }
  const isEmptySection = typeof value.path.at(-1) === "string" && !value.isSet;
  if (!isActive || isEmptySection) return;
  for (const [key, field] of fields) if (field.required) value.at(key).require();
}
function reportUnknown(value, code, problem, hint) {
  if (value.since(firstUnknownVersion)) value.warn(code, `${problem} before Talos ${firstUnknownVersion}`, hint);
  else value.error(code, problem, hint);
}
function requireVersion(value, version, usage = "") {
  if (version === void 0 || !value.before(version)) return true;
  value.error(
    "talos_too_old",
    `${usage} needs Talos ${version}, but the config is for ${value.validation.talosVersion}`.trim(),
    "Upgrade Talos first. The version comes from talosVersion in the settings, or else from the install image."
  );
  return false;
}
var maxSuggestions = 100;
function suggestKey({ key, kind, validation }, siblings) {
  if (validation.notes.length >= maxSuggestions) return void 0;
  const names = [...siblings].filter(([, field]) => existsIn(field, validation.talosVersion)).map(([name]) => name);
  const nearest = nearestName(key, names);
  if (nearest !== void 0) return `Did you mean ${nearest}?`;
  const places = placesOf(key, findField(kind)).map((place) => place.slice(1));
  if (places.length > 0 && places.length <= 3) return `Move it to ${alternatives(places)}.`;
  return names.length > 0 && names.length <= 10 ? `Use ${alternatives(names)}.` : "Remove it, or check its indentation.";
}
function placesOf(key, field) {
  if (field?.kind === "list") return placesOf(key, field.item).map((place) => `[]${place}`);
  if (field?.kind !== "object") return [];
  return [...field.fields].flatMap(
    ([name, child]) => (name === key ? [""] : placesOf(key, child)).map((place) => `.${name}${place}`)
  );
}
function checkScalar(value, { text, quoted }, field, isActive) {
  switch (field.kind) {
    case "bool":
      if (value.flag === void 0 || quoted && value.is("true", "false"))
        value.error("type_wrong", "must be true or false, without quotes");
      break;
    case "file-mode":
      checkNumber(value, quoted, { min: 0, max: 2 ** 32 - 1 });
      break;
    case "int":
      checkNumber(value, quoted, field);
      break;
    case "enum":
      if (isActive) checkEnum(value, field.values);
      break;
    case "duration":
    case "routing-table":
    case "size-condition":
      value.expect(formats[field.kind]);
      break;
    default:
      if (isActive && isTextFormat(field.kind) && (text !== "" || typeof value.path.at(-1) === "number"))
        value.expect(formats[field.kind]);
  }
}
var isTextFormat = (kind) => kind in formats;
function checkNumber(value, quoted, { min, max }) {
  if (quoted || !Number.isInteger(parseNumber(value.text)))
    value.error("type_wrong", "must be a whole number, without quotes");
  else if (value.number < min || value.number > max)
    value.invalid(Number.isFinite(max) ? `between ${min} and ${max}` : `at least ${min}`);
}
var stringEnums = /^(v1alpha1 (?!nodeAddress)|Kube|ContainerConfig |VolumeConfig name|BondConfig failOverMac)/;
function checkEnum(value, names) {
  const isString = stringEnums.test(`${value.kind} ${value.key}`);
  if (value.text === "" && (isString || value.kind === "v1alpha1") && typeof value.path.at(-1) === "string") return;
  if (names.some((name) => isString ? name === value.text : value.is(name.toLowerCase()))) return;
  const nearest = nearestName(value.text, names);
  reportUnknown(value, "value_invalid", `must be ${alternatives(names)}`, nearest && `Did you mean ${nearest}?`);
}

export {
  matching,
  formats,
  urlWith,
  urlScheme,
  urlWithHost,
  urlWithoutPath,
  endpointUrl,
  alternatives,
  checkFields,
  reportUnknown,
  requireVersion
};
