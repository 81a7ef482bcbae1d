import type { TextFormat } from "../fields/field.ts";
import { isGoIp, parseByteSize, parseCidr, parseDuration, parseHostPort, parseUrl } from "../fields/parse-scalar.ts";
import type { Format } from "./config-value.ts";

/** Builds a format from a pattern. `name` completes "… must be". */
export const matching = (pattern: RegExp, name: string): Format => ({ name, test: (text) => pattern.test(text) });

const parsedBy = (parse: (text: string) => unknown, name: string): Format => ({
  name,
  test: (text) => parse(text) !== undefined,
});

const isPort = (text: string) => /^\d+$/.test(text) && Number(text) <= 65535;
const isIpOrCidr = (text: string) => isGoIp(text) || parseCidr(text) !== undefined;
const isSize = (text: string) => parseByteSize(text.replace(/^-/, "")) !== undefined;

/** What a redacted config has in place of a private key. */
const redactedKey = "******";

const base64: Format = {
  name: "base64",
  hint: "Encode the whole value, or use a secret reference.",
  test(text) {
    const joined = text.replace(/[\r\n]/g, "");
    return joined.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(joined);
  },
};

function pem(type: string, name: string): Format {
  const block = new RegExp(`^-----BEGIN (${type})----- *\\r?\\n([^-]*)-----END \\1-----`, "gm");
  return {
    name,
    test: (text) => [...text.matchAll(block)].some(([, , body = ""]) => base64.test(body.replace(/\s/g, ""))),
  };
}

/** The text formats that the field table names. */
export const formats: Readonly<Record<TextFormat, Format>> = {
  base64,
  "base64-32": {
    name: "32 bytes in base64",
    test: (text) => base64.test(text) && Buffer.from(text, "base64").length === 32,
  },
  "base64-certificate": base64,
  "base64-key": { ...base64, test: (text) => text === redactedKey || base64.test(text) },
  "pem-certificate": pem("CERTIFICATE", "a PEM certificate"),
  "pem-key": pem("[A-Z0-9 ]+", "a PEM key"),
  "byte-size": { name: "a size like 10GiB", test: isSize },
  "byte-size-or-percent": {
    name: "a size like 10GiB or 50%",
    test: (text) => isSize(text) || Number(/^-?([\d.]+)%$/.exec(text)?.[1]) <= 100,
  },
  "size-condition": parsedBy(
    (text) => parseByteSize(text.trim().replace(/^([<>]=?|==)\s*/, "")),
    "a size like 4GB or >= 1TB",
  ),
  duration: parsedBy(parseDuration, "a duration like 30s, 5m or 24h"),
  cidr: parsedBy(parseCidr, "an IP address with a prefix length, like 192.168.5.0/24"),
  ip: { name: "an IP address without a prefix length", test: isGoIp },
  "ip-or-cidr": { name: "an IP address like 192.168.5.10/24", test: isIpOrCidr },
  "subnet-filter": {
    name: "a subnet like 10.0.0.0/8 or !10.0.0.3/32",
    test: (text) => isIpOrCidr(text.replace(/^!/, "")),
  },
  mac: {
    name: "hex pairs like 2e:3c:4d:5e:6f:70",
    test: (text) => text.replaceAll(":", "").replace(/[\da-f]{2}/gi, "") === "",
  },
  "routing-table": {
    name: "main, local, default, unspec or a number from 1 to 252",
    test: (text) => /^(main|local|default|unspec)$/i.test(text) || (/^[1-9]\d*$/.test(text) && Number(text) <= 252),
  },
  "host-port": parsedBy(parseHostPort, "a host and a port, like example.com:4000"),
  "ip-port": {
    name: "an IP address and a port, like 192.168.5.10:51820",
    test(text) {
      const { host = "", port = "" } = parseHostPort(text) ?? {};
      return isGoIp(host) && isPort(port);
    },
  },
  "port-range": {
    name: "a port or a range like 20-25",
    test: (text) => text.split("-").length <= 2 && text.split("-").every((port) => isPort(port.trim())),
  },
  url: parsedBy(parseUrl, "a URL like https://example.com:6443"),
};

/** Builds an extra constraint for a `url` field. Malformed URLs pass, because the `url` format reports them. */
export function urlWith(part: string, test: (url: NonNullable<ReturnType<typeof parseUrl>>) => boolean): Format {
  return {
    name: `a URL with ${part}`,
    test(text) {
      const url = parseUrl(text);
      return url === undefined || test(url);
    },
  };
}

/** Builds a format that requires one of these URL schemes. */
export const urlScheme = (...schemes: string[]) =>
  urlWith(`the scheme ${alternatives(schemes)}`, ({ scheme }) => schemes.includes(scheme));
export const urlWithHost = urlWith("a host", ({ host }) => host !== "");
export const urlWithoutPath = urlWith("no path", ({ path }) => path === "" || path === "/");
export const endpointUrl = urlWith(
  "a scheme and a host, like https://example.com:6443",
  ({ scheme, host, port }) => scheme !== "" && host !== "" && (port === "" || (isPort(port) && Number(port) > 0)),
);

/** Joins names like `a, b or c`. */
export function alternatives(names: readonly string[]): string {
  return names.join(", ").replace(/, (?!.*, )/, " or ");
}
