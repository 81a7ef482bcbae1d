import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  decryptSops
} from "./chunk-5ZTS3YCB.mjs";
import "./chunk-QR3WH4G5.mjs";
import "./chunk-KXC3JVE5.mjs";
import "./chunk-6PCKZ6UX.mjs";
import {
  require_node_querystring
} from "./chunk-JV3HATGO.mjs";
import {
  parseSopsFile,
  scalarBelow,
  versionOf
} from "./chunk-5IB6UIN2.mjs";
import "./chunk-MIKBBPY2.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-B73IJ7CN.mjs";
import "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/config/sops/look-up-sops.ts
var import_node_path = __toESM(require_node_path(), 1);
var import_node_querystring = __toESM(require_node_querystring(), 1);
async function lookUpSops(references, access) {
  const places = references.map(parsePlace);
  const names = [...new Set(places.map(({ file }) => file))];
  const opened = new Map(await Promise.all(names.map(async (file) => [file, await open(file, access)])));
  return places.map(({ file, version, steps }) => {
    const documents = opened.get(file);
    if (documents === void 0) return { kind: "missing", reason: `there is no file ${file}` };
    const index = documents.encrypted.map((root) => scalarBelow(root, steps)).findIndex((node) => node !== void 0 && (version === void 0 || versionOf(node) === version));
    const value = scalarBelow(documents.decrypted[index], steps)?.text;
    return value === void 0 ? { kind: "missing", reason: `${file} has no single value at that path` } : { kind: "found", value, exact: value };
  });
}
function parsePlace({ path }) {
  const [address = "", pointer = ""] = path.split("#");
  return {
    file: import_node_path.posix.normalize((0, import_node_querystring.unescape)(address.replace(/\?.*/, ""))),
    version: /[?&]version=(\w+)/.exec(address)?.[1],
    steps: pointer.replace(/^\//, "").split("/").map((step) => (0, import_node_querystring.unescape)(step))
  };
}
async function open(file, { files, keys, signal }) {
  const text = await files.read(file, { signal });
  if (text === void 0) return void 0;
  const source = parseSopsFile(text, file);
  return { encrypted: source.documents, decrypted: await decryptSops(source, keys) };
}
export {
  lookUpSops
};
