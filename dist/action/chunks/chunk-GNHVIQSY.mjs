import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  memoize
} from "./chunk-XBFSCTQ6.mjs";

// src/config/secrets/find-references.ts
var wellKnownSchemes = ["ak", "op", "env"];
var knownSchemes = [
  ...wellKnownSchemes,
  ...["1password", "akeyless", "bitwarden", "bw", "bws", "conjur", "doppler", "gopass", "infisical", "keeper"],
  ...["bao", "onepassword", "onepasswordconnect", "openbao", "pass", "sops", "vault"],
  ...["akv", "awssecrets", "awssm", "awsssm", "azkv", "azurekeyvault", "gcpsecrets", "gcpsm", "gsm", "ssm"]
];
function configuredSchemes({ file, commands }) {
  return [...wellKnownSchemes, "ref+sops", ...file ? ["file"] : [], ...Object.keys(commands)];
}
function findReferences({ text, quoted }, schemes) {
  if (!text.includes("://")) return [];
  if (schemes.includes("op") && (quoted ? quotedOnePassword : plainOnePassword).test(text)) {
    return [{ ...parseReference(text, schemes), index: 0, end: text.length }];
  }
  return [...text.matchAll(patternOf(schemes.join(" ")))].map(({ 0: written, groups, index }) => ({
    ...parseReference(groups?.["vals"] ?? groups?.["braced"] ?? groups?.["plain"] ?? written, schemes),
    ...groups?.["filter"] && { filter: groups["filter"] },
    index,
    end: index + written.length
  }));
}
var anyScheme = [...knownSchemes, "file"];
function isReference(text) {
  const [first] = findReferences({ text, quoted: false }, anyScheme);
  const hasParameters = /\?(?!version=[\da-f]{8}#)|@/.test(text);
  return first?.index === 0 && first.scheme !== "ref+echo" && !hasParameters && first.end === text.length;
}
var quotedOnePassword = /^op:\/\/[\w. -]*[\w.-](?:\/[\w. -]*[\w.-]){2,3}(?:\?[\w=&-]+)?$/;
var plainOnePassword = /^op:\/\/(?:[\w. -]+\/){2}[\w.-]+$/;
var bracedOnePassword = /\{\{ *(?<braced>op:\/\/[\w./?=& -]*[\w.-]) *\}\}/.source;
var vals = /(?:secret)?(?<vals>ref\+[a-z0-9]+:\/\/[\w./#?=&%:@~-]+)\+?/.source;
var paths = /* @__PURE__ */ new Map([
  ["ak", /[\w/.-]+/],
  ["op", /[\w/.-]+(?:\?[\w=&-]+)?/],
  ["env", /[A-Za-z_]\w*/],
  // file:///… is an ordinary URL.
  ["file", /(?!\/)[\w/.-]+/]
]);
var commandPath = /[\w/.#%+=~-]+/;
var patternOf = memoize((schemes) => {
  const plain = (schemes.match(/\S+/g) ?? []).map(
    (scheme) => `${scheme.replace(/[.+]/g, "\\$&")}://${(paths.get(scheme) ?? commandPath).source}`
  );
  const reference = `${vals}|${bracedOnePassword}|(?<![A-Za-z0-9]\\+?)(?<plain>${plain.join("|")})`;
  return new RegExp(`(?:${reference})(?:\\|(?<filter>b64dec|quote))?`, "g");
});
function parseReference(written, schemes) {
  const isOnePassword = !schemes.includes("ref+op") && /^ref\+op:\/\/[\w/.-]+$/.test(written);
  const text = isOnePassword || written.startsWith("ref+env://") ? written.slice("ref+".length) : written;
  const scheme = text.slice(0, text.indexOf("://"));
  return { scheme, path: text.slice(scheme.length + 3), text };
}

export {
  wellKnownSchemes,
  knownSchemes,
  configuredSchemes,
  findReferences,
  anyScheme,
  isReference
};
